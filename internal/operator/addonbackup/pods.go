package addonbackup

import (
	"cmp"
	"context"
	_ "embed"
	"os"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
)

// cpuRequest is small, so that a backup can start on a node that is nearly full.
const cpuRequest = "20m"

//go:embed job.sh
var script string

// The steps of job.sh.
const (
	stepPrepare       = "prepare"
	stepRead          = "read"
	stepPrecopy       = "precopy"
	stepSaveVolume    = "save-volume"
	stepRestoreVolume = "restore-volume"
	stepRecord        = "record"
	stepPrune         = "prune"
	stepDump          = "dump"
	stepSaveDump      = "save-dump"
	stepReadDump      = "read-dump"
	stepRestoreDump   = "restore-dump"
)

const (
	containerRestic   = "restic"
	containerPostgres = "postgres"
	containerResult   = "result"

	// defaultUser is that of zae's image.
	defaultUser = 65532
)

// podSettings decide where and as whom a Job's pod runs.
type podSettings struct {
	SecurityContext corev1.PodSecurityContext `json:"securityContext"`
	// UnknownUser is true if only the workload's image names its user.
	UnknownUser  bool                `json:"unknownUser,omitempty"`
	NodeSelector map[string]string   `json:"nodeSelector,omitempty"`
	Tolerations  []corev1.Toleration `json:"tolerations,omitempty"`
}

// ownSettings runs a pod as the operator's user, which the platform may have assigned.
func ownSettings() podSettings {
	return podSettings{SecurityContext: corev1.PodSecurityContext{RunAsUser: new(int64(cmp.Or(max(os.Getuid(), 0), defaultUser)))}}
}

func settingsOf(pod *corev1.PodSpec, c *corev1.Container) podSettings {
	s := podSettings{*cmp.Or(pod.SecurityContext, &corev1.PodSecurityContext{}).DeepCopy(), false, pod.NodeSelector, pod.Tolerations}
	if own := c.SecurityContext; own != nil {
		s.SecurityContext.RunAsUser, s.SecurityContext.RunAsGroup = cmp.Or(own.RunAsUser, s.SecurityContext.RunAsUser), cmp.Or(own.RunAsGroup, s.SecurityContext.RunAsGroup)
	}
	return s
}

// mounter returns the first container of a pod that mounts a PVC, or nil.
func mounter(pod *corev1.PodSpec, claim string) *corev1.Container {
	for _, c := range slices.Concat(pod.Containers, pod.InitContainers) {
		for _, v := range pod.Volumes {
			mounted := slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == v.Name })
			if mounted && v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim {
				return &c
			}
		}
	}
	return nil
}

// workloadSettings returns the settings of the first workload that mounts a PVC.
func (r *run) workloadSettings(ctx context.Context, claim string) (podSettings, error) {
	var deployments appsv1.DeploymentList
	var jobs batchv1.JobList
	owned := map[string]string{v1alpha1.LabelAddon: r.task.Spec.Addon}
	if err := cmp.Or(r.list(ctx, &deployments, owned), r.list(ctx, &jobs, owned)); err != nil {
		return podSettings{}, err
	}
	var templates []*corev1.PodSpec
	for i := range deployments.Items {
		templates = append(templates, &deployments.Items[i].Spec.Template.Spec)
	}
	for i := range jobs.Items {
		templates = append(templates, &jobs.Items[i].Spec.Template.Spec)
	}
	var s podSettings
	if i := slices.IndexFunc(templates, func(t *corev1.PodSpec) bool { return mounter(t, claim) != nil }); i >= 0 {
		s = settingsOf(templates[i], mounter(templates[i], claim))
	}
	if s.SecurityContext.RunAsUser != nil {
		return s, nil
	}
	pod, err := r.podUsing(ctx, claim)
	if pod != nil {
		c := mounter(&pod.Spec, claim)
		if settingsOf(&pod.Spec, c).SecurityContext.RunAsUser != nil { // admission assigns it, and will for the Job too
			return s, nil
		}
		for _, status := range pod.Status.ContainerStatuses {
			if status.Name == c.Name && status.User != nil && status.User.Linux != nil {
				s.SecurityContext.RunAsUser, s.SecurityContext.RunAsGroup = &status.User.Linux.UID, &status.User.Linux.GID
				return s, nil
			}
		}
	}
	s.SecurityContext.RunAsUser, s.UnknownUser = ownSettings().SecurityContext.RunAsUser, true
	return s, err
}

// podUsing returns a scheduled pod of the addon that mounts a PVC, or nil.
func (r *run) podUsing(ctx context.Context, claim string) (*corev1.Pod, error) {
	pods, err := r.activePods(ctx, map[string]string{v1alpha1.LabelAddon: r.task.Spec.Addon})
	if i := slices.IndexFunc(pods, func(p corev1.Pod) bool { return p.Spec.NodeName != "" && mounter(&p.Spec, claim) != nil }); i >= 0 {
		return &pods[i], nil
	}
	return nil, err
}

// newPod returns a pod that passes the restricted Pod Security level, with one container that runs a step with restic.
func (r *run) newPod(s podSettings, step string, tags []string, args ...string) *corev1.PodSpec {
	security := s.SecurityContext.DeepCopy()
	security.RunAsNonRoot, security.Sysctls = new(true), nil
	security.SeccompProfile = &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}
	pod := &corev1.PodSpec{
		RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
		TerminationGracePeriodSeconds: new(int64(10)), SecurityContext: security, NodeSelector: s.NodeSelector, Tolerations: s.Tolerations,
	}
	for _, name := range r.options.PullSecrets {
		pod.ImagePullSecrets = append(pod.ImagePullSecrets, corev1.LocalObjectReference{Name: name})
	}
	c := scriptContainer(pod, containerRestic, r.options.ResticImage, append([]string{step}, args...)...)
	c.EnvFrom = []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: r.options.Secret}}}}
	listed := tagAll
	if r.task.Spec.Addon != "" {
		listed += "," + tagAddon + r.task.Spec.Addon
	}
	setEnv(c, "RESTIC_REPOSITORY", r.options.Repository, "HOST", r.task.Namespace, "TAGS", strings.Join(tags, ","), "LISTED", listed, "TZ", "UTC")
	mount(pod, c, "SECRET", "/etc/restic", corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: r.options.Secret}})
	return pod
}

// scriptContainer adds a container that runs job.sh. The pointer is valid until the next one is added.
func scriptContainer(pod *corev1.PodSpec, name, image string, args ...string) *corev1.Container {
	c := operator.RestrictedContainer(name, image, cpuRequest)
	c.Command = append([]string{"sh", "-c", operator.EscapeVariables(script), "zae"}, args...)
	c.VolumeMounts = []corev1.VolumeMount{{Name: name, MountPath: "/tmp"}}
	setEnv(&c, "WORK", "/tmp")
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: emptyDir()})
	pod.Containers = append(pod.Containers, c)
	return &pod.Containers[len(pod.Containers)-1]
}

func emptyDir() corev1.VolumeSource {
	return corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}
}

// setEnv adds pairs of name and value.
func setEnv(c *corev1.Container, pairs ...string) {
	for pair := range slices.Chunk(pairs, 2) {
		c.Env = append(c.Env, corev1.EnvVar{Name: pair[0], Value: operator.EscapeVariables(pair[1])})
	}
}

// mount mounts a volume, and passes its path in a variable.
func mount(pod *corev1.PodSpec, c *corev1.Container, variable, path string, source corev1.VolumeSource) {
	name := strings.ToLower(variable)
	if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == name }) {
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: source})
	}
	c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: path})
	setEnv(c, variable, path)
}

// withResult makes a pod print the sealed result of its step.
func (r *run) withResult(pod *corev1.PodSpec) *corev1.PodSpec {
	c := operator.RestrictedContainer(containerResult, r.options.Image, cpuRequest)
	c.Args, c.Env = []string{SealCommand, "/tmp/result"}, []corev1.EnvVar{r.fromBlob(KeyVariable, blobKey)}
	c.VolumeMounts = []corev1.VolumeMount{{Name: containerRestic, MountPath: "/tmp"}}
	pod.InitContainers, pod.Containers = pod.Containers, []corev1.Container{c}
	return pod
}

// volumeJob copies a PVC to or from the snapshot with the tags.
func (r *run) volumeJob(step, verb string, v volume, tags []string) job {
	return job{step: step, activity: verb + " " + v.part(), pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		pod := r.newPod(v.Pod, step, tags)
		// A read-only claim also keeps the kubelet from changing the files' group and modes.
		mount(pod, &pod.Containers[0], "DATA", "/data/"+v.Name, corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: v.Name, ReadOnly: step != stepRestoreVolume},
		})
		user, err := r.podUsing(ctx, v.Name)
		if user != nil { // most volumes attach to only one node
			pod.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{
					{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{user.Spec.NodeName}},
				}}},
			}}}
		}
		return pod, err
	}}
}

// databaseJob streams a dump between a database and the snapshot with the tags.
func (r *run) databaseJob(resticStep, postgresStep, verb string, ref services.Ref, tags []string) job {
	return job{step: resticStep, activity: verb + " " + ref.String(), pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		conninfo, err := r.storeConnection(ctx, ref)
		if err != nil {
			return nil, err
		}
		settings, image, pullSecrets := ownSettings(), r.options.PostgresImage, []corev1.LocalObjectReference(nil)
		server, err := r.serverPod(ctx, ref)
		if err != nil {
			return nil, err
		}
		if server != nil { // its image has the tools of the right version
			settings, image, pullSecrets = settingsOf(server, &server.Containers[0]), server.Containers[0].Image, server.ImagePullSecrets
		}
		pod := r.newPod(settings, resticStep, tags)
		pod.ImagePullSecrets = append(pod.ImagePullSecrets, pullSecrets...)
		setEnv(&pod.Containers[0], "DATA", "/"+ref.Name+".dump")
		mount(pod, &pod.Containers[0], "PIPE", "/pipe", emptyDir())
		c := scriptContainer(pod, containerPostgres, image, postgresStep)
		mount(pod, c, "PIPE", "/pipe", emptyDir())
		setEnv(c, "DATABASE", conninfo)
		c.Env = append(c.Env, r.fromBlob("PGPASSWORD", "password-"+ref.Name))
		return pod, nil
	}}
}

// storeConnection stores a service's password in a blob, and returns the rest of its connection.
func (r *run) storeConnection(ctx context.Context, ref services.Ref) (string, error) {
	secret := &corev1.Secret{}
	if found, err := r.get(ctx, ref.ConnectionSecretName(), secret); !found {
		return "", cmp.Or[error](err, failf(v1alpha1.BackupDatabaseFailed, "service %s has no connection Secret", ref))
	}
	c, err := connection.Postgres.FromSecret(secret.Data)
	conninfo := ""
	if err == nil {
		conninfo, err = connection.PostgresConninfo(c)
	}
	if err != nil {
		return "", failf(v1alpha1.BackupDatabaseFailed, "cannot use the connection of service %s: %v", ref, err)
	}
	return conninfo, r.putBlob(ctx, "password-"+ref.Name, []byte(c.Password))
}

// serverPod returns a pod of the service's CloudNativePG Cluster, or nil if the database runs elsewhere.
func (r *run) serverPod(ctx context.Context, ref services.Ref) (*corev1.PodSpec, error) {
	s, err := r.getService(ctx, ref)
	if s == nil || s.Status.Applied == nil {
		return nil, err
	}
	cluster, inCluster := strings.CutPrefix(s.Status.Applied.Ref, "Cluster/")
	if !inCluster {
		return nil, nil
	}
	pods, err := r.activePods(ctx, map[string]string{upstream.LabelCluster: cluster, "cnpg.io/podRole": "instance"})
	if len(pods) == 0 {
		return nil, cmp.Or[error](err, failf(v1alpha1.BackupDatabaseFailed, "service %s has no running server", ref))
	}
	return &pods[0].Spec, nil
}
