package addonbackup

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/operator"
)

// cpuRequest is small, so that a backup can start on a node that is nearly full.
const cpuRequest = "20m"

var (
	//go:embed job.sh
	resticScript string
	//go:embed volume.sh
	volumeScript string
	//go:embed postgres.sh
	postgresScript string
)

// The steps of the three scripts.
const (
	stepPrepare  = "prepare"
	stepRead     = "read"
	stepReadBack = "read-back"
	stepRecord   = "record"
	stepSync     = "sync"
	stepCheck    = "check"
	stepPrune    = "prune"
	stepSaveDump = "save-dump"
	stepReadDump = "read-dump"

	stepPlace           = "place"
	stepPrecopy         = "precopy"
	stepSaveVolume      = "save-volume"
	stepStageVolume     = "stage-volume"
	stepSwitchVolume    = "switch-volume"
	stepRevertVolume    = "revert-volume"
	stepOverwriteVolume = "overwrite-volume"
	stepUnlock          = "unlock"
	stepCleanVolume     = "clean-volume"

	stepDump           = "dump"
	stepCreateDatabase = "create-database"
	stepStageDump      = "stage-dump"
	stepSwitchDatabase = "switch-database"
	stepRevertDatabase = "revert-database"
	stepOverwriteDump  = "overwrite-dump"
	stepCleanDatabase  = "clean-database"
	stepTryDump        = "try-dump"
)

// stagePrefix starts the names under which volume.sh keeps the copy of the files that is not in use.
const stagePrefix = ".zae-restore-"

const (
	containerRestic    = "restic"
	containerPostgres  = "postgres"
	containerSuperuser = "superuser"
	containerFiles     = "files"
	containerResult    = "result"

	// defaultUser is that of zae's image.
	defaultUser = 65532
)

// emptyPod returns a pod without containers that passes the restricted Pod Security level.
func (r *run) emptyPod(s podSettings) *corev1.PodSpec {
	security := s.SecurityContext.DeepCopy()
	security.RunAsNonRoot, security.Sysctls = new(true), nil
	security.SeccompProfile = &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}
	// Otherwise the kubelet would change the modes of files that are in use.
	security.FSGroupChangePolicy = new(corev1.FSGroupChangeOnRootMismatch)
	pod := &corev1.PodSpec{
		RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
		TerminationGracePeriodSeconds: new(int64(10)), SecurityContext: security, NodeSelector: s.NodeSelector,
		Tolerations: slices.Concat(s.Tolerations, r.options.Pods.Tolerations), HostAliases: r.options.Pods.HostAliases,
	}
	if s.NodeAffinity != nil {
		pod.Affinity = &corev1.Affinity{NodeAffinity: s.NodeAffinity}
	}
	for _, name := range r.options.PullSecrets {
		pod.ImagePullSecrets = append(pod.ImagePullSecrets, corev1.LocalObjectReference{Name: name})
	}
	return pod
}

// newPod returns a pod with one container, which runs a step with restic.
func (r *run) newPod(s podSettings, step string, tags []string, args ...string) *corev1.PodSpec {
	pod := r.emptyPod(s)
	r.addRestic(pod, tags, append([]string{step}, args...)...)
	return pod
}

// addRestic adds the container that has the repository's credentials.
func (r *run) addRestic(pod *corev1.PodSpec, tags []string, args ...string) *corev1.Container {
	c := r.addScript(pod, containerRestic, r.options.ResticImage, resticScript+volumeScript, args...)
	c.EnvFrom = []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: r.options.Secret}}}}
	listed := tagAll
	if r.task.Spec.Addon != "" {
		listed += "," + tagAddon + r.task.Spec.Addon
	}
	setEnv(c, "RESTIC_REPOSITORY", r.options.Repository, "HOST", r.task.Namespace, "TAGS", strings.Join(tags, ","), "LISTED", listed, "TZ", "UTC")
	mount(pod, c, "SECRET", "/etc/restic", corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: r.options.Secret}})
	return c
}

func (r *run) newContainer(name, image string) corev1.Container {
	c := operator.RestrictedContainer(name, image, cpuRequest)
	if resources := r.options.Pods.Resources; resources != nil {
		c.Resources = *resources.DeepCopy()
	}
	return c
}

// runFirst turns the containers that a pod has so far into init containers.
func runFirst(pod *corev1.PodSpec) {
	pod.InitContainers = append(pod.InitContainers, pod.Containers...)
	pod.Containers = nil
}

// addScript adds a container that runs a script. The pointer is valid until the next one is added.
func (r *run) addScript(pod *corev1.PodSpec, name, image, script string, args ...string) *corev1.Container {
	c := r.newContainer(name, image)
	c.Command = append([]string{"sh", "-c", operator.EscapeVariables(script), "zae"}, args...)
	c.VolumeMounts = []corev1.VolumeMount{{Name: name, MountPath: "/tmp"}}
	setEnv(&c, "WORK", "/tmp", "ID", r.id())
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
	c := r.newContainer(containerResult, r.options.Image)
	c.Args, c.Env = []string{SealCommand, "/tmp/result"}, []corev1.EnvVar{r.fromBlob(KeyVariable, blobKey)}
	c.VolumeMounts = []corev1.VolumeMount{{Name: containerRestic, MountPath: "/tmp"}}
	runFirst(pod)
	pod.Containers = []corev1.Container{c}
	return pod
}

func claimSource(name string, readOnly bool) corev1.VolumeSource {
	return corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: name, ReadOnly: readOnly}}
}

// volumePod runs a step of volume.sh. If the step deletes entries, each of the volume's users unlocks its directories first.
func (r *run) volumePod(step string, rec *record, v volume, deletes []string) *corev1.PodSpec {
	pod := r.emptyPod(v.Pod)
	addFiles := func(name, step string) *corev1.Container {
		return r.addScript(pod, name, r.options.ResticImage, resticScript+volumeScript, append([]string{step}, deletes...)...)
	}
	// A read-only claim also keeps the kubelet from changing the files' group and modes.
	source := claimSource(v.Name, step == stepPrecopy || step == stepSaveVolume)
	mountData := func(c *corev1.Container) { mount(pod, c, "DATA", "/data/"+v.Name, source) }
	if len(deletes) > 0 && len(v.Pod.Users) > 1 {
		mountData(addFiles(stepUnlock, stepUnlock))
		for _, user := range v.Pod.Users {
			c := addFiles(fmt.Sprint(stepUnlock, "-", user), stepUnlock)
			c.SecurityContext.RunAsUser = &user
			mountData(c)
		}
		runFirst(pod)
	}
	switch step {
	case stepSwitchVolume, stepRevertVolume, stepCleanVolume:
		mountData(addFiles(containerFiles, step))
	case stepPrecopy:
		c := r.addRestic(pod, rec.tags(partPrecopy), step)
		mountData(c)
		if r.readsFirstPass() {
			setEnv(c, "READ_BACK", "true")
		}
	default:
		c := r.addRestic(pod, rec.tags(v.part()), append([]string{step}, deletes...)...)
		mountData(c)
		if step == stepSaveVolume && r.readsFirstPass() {
			setEnv(c, "FIRST_PASS", strings.Join(rec.tags(partPrecopy), ","))
		}
		if held, known := rec.Contents[v.part()]; held.OtherOwners || !known || rec.Backup.Installation == "" { // older backups lack the tag
			setEnv(c, "OTHER_OWNERS", "true")
		}
	}
	return pod
}

// volumeJob runs volumePod on the node of the workload. deletes has the patterns of the entries that the step deletes.
func (r *run) volumeJob(step, verb string, rec *record, v volume, deletes ...string) job {
	return job{step: step, part: v.part(), activity: verb + " " + v.part(), pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		pod := r.volumePod(step, rec, v, deletes)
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
