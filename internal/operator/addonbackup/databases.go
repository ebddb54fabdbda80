package addonbackup

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
)

// server is how a Job reaches a database.
type server struct {
	conninfo, name, owner string
	cluster               string          // the CloudNativePG Cluster, if there is one
	pod                   *corev1.PodSpec // one of its instances, whose image has the tools of the right version
}

// databaseJobs describes the Jobs that use a database, and obtains their credentials.
type databaseJobs struct {
	*taskState
	live    client.Client
	owner   taskOwner
	objects objectReader
	blobs   blobStore
	pods    podBuilder
}

// findServer sets only the cluster and the pod, and neither if the database runs elsewhere.
func (r databaseJobs) findServer(ctx context.Context, ref services.Ref) (found server, _ error) {
	s, err := r.objects.getService(ctx, ref)
	if s == nil || s.Status.Applied == nil {
		return found, err
	}
	cluster, inCluster := strings.CutPrefix(s.Status.Applied.Ref, "Cluster/")
	if !inCluster {
		return found, nil
	}
	found.cluster = cluster
	pods, err := r.objects.activePods(ctx, map[string]string{upstream.LabelCluster: cluster, "cnpg.io/podRole": "instance"})
	if len(pods) > 0 {
		found.pod = &pods[0].Spec
	}
	return found, err
}

// connect returns the server of a service, and stores the password in a blob.
func (r databaseJobs) connect(ctx context.Context, ref services.Ref) (server, error) {
	s, err := r.findServer(ctx, ref)
	if err != nil {
		return s, err
	}
	if s.cluster != "" && s.pod == nil {
		return s, failf(v1alpha1.BackupDatabaseFailed, "service %s has no running server", ref)
	}
	secret := &corev1.Secret{}
	if found, err := r.objects.get(ctx, ref.ConnectionSecretName(), secret); !found {
		return s, cmp.Or[error](err, failf(v1alpha1.BackupDatabaseFailed, "service %s has no connection Secret", ref))
	}
	c, err := connection.Postgres.FromSecret(secret.Data)
	if err == nil {
		s.conninfo, err = connection.PostgresConninfo(c)
	}
	if err != nil {
		return s, failf(v1alpha1.BackupDatabaseFailed, "cannot use the connection of service %s: %v", ref, err)
	}
	s.name, s.owner = c.Database, c.Username
	return s, r.blobs.put(ctx, blobPassword+ref.Name, []byte(c.Password))
}

// databasePod returns a pod without containers that runs as the server does.
func (b podBuilder) databasePod(s server) *corev1.PodSpec {
	if s.pod == nil {
		return b.emptyPod(b.ownSettings())
	}
	pod := b.emptyPod(settingsOf(s.pod, &s.pod.Containers[0]))
	if len(pod.NodeSelector) == 0 && pod.Affinity == nil {
		pod.NodeSelector = b.options.Pods.NodeSelector
	}
	pod.ImagePullSecrets = append(pod.ImagePullSecrets, s.pod.ImagePullSecrets...)
	return pod
}

func (b podBuilder) addPostgres(pod *corev1.PodSpec, name string, s server, args ...string) *corev1.Container {
	image := b.options.PostgresImage
	if s.pod != nil {
		image = s.pod.Containers[0].Image
	}
	c := b.addScript(pod, name, image, postgresScript, args...)
	setEnv(c, "DATABASE", s.conninfo, "NAME", s.name, "OWNER", s.owner)
	return c
}

// addPipe adds the two containers that stream a dump, and returns the one with PostgreSQL's tools.
func (b podBuilder) addPipe(pod *corev1.PodSpec, s server, resticStep, postgresStep string, rec *record, ref services.Ref) *corev1.Container {
	c := b.addRestic(pod, rec.tags(ref.String()), resticStep)
	setEnv(c, "DATA", "/"+ref.Name+".dump")
	mount(pod, c, "PIPE", "/pipe", emptyDir())
	c = b.addPostgres(pod, containerPostgres, s, postgresStep)
	mount(pod, c, "PIPE", "/pipe", emptyDir())
	return c
}

// dumpJob streams a dump between a database and its snapshot, as the application's user.
func (r databaseJobs) dumpJob(resticStep, postgresStep, verb string, rec *record, ref services.Ref) job {
	j := job{step: postgresStep, part: ref.String(), activity: verb + " " + ref.String()}
	if resticStep == stepSaveDump { // a backup that an earlier release began finds its Job by this name
		j.step = resticStep
	}
	j.pod = func(ctx context.Context) (*corev1.PodSpec, error) {
		s, err := r.connect(ctx, ref)
		if err != nil {
			return nil, err
		}
		pod := r.pods.databasePod(s)
		if postgresStep == stepStageDump {
			c := r.pods.addSuperuser(pod, s, stepCreateDatabase)
			held := rec.Contents[j.part]
			setEnv(c, "EXTENSIONS", strings.Join(held.Extensions, " "), "PERMITTED", strings.Join(held.privileged(true), " "))
			if !r.creates(j.part) {
				setEnv(c, "NEEDED_BYTES", fmt.Sprint(cmp.Or(held.DatabaseBytes, held.Bytes)))
			}
			runFirst(pod)
		}
		c := r.pods.addPipe(pod, s, resticStep, postgresStep, rec, ref)
		c.Env = append(c.Env, r.owner.fromBlob("PGPASSWORD", blobPassword+ref.Name))
		return pod, nil
	}
	return j
}

// trialJob loads a dump into a server that exists only in the Job's pod.
func (r databaseJobs) trialJob(rec *record, recorded *services.Service) job {
	ref := recorded.Ref()
	return job{step: stepTryDump, activity: "loading " + ref.String(), pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		s, err := r.findServer(ctx, ref)
		if err != nil {
			return nil, err
		}
		was := cmp.Or(cmp.Or(recorded.Status.Datastore, &services.Datastore{}).Database, &services.Database{})
		s.owner = cmp.Or(was.Owner, "app")
		pod := r.pods.databasePod(s)
		c := r.pods.addPipe(pod, s, stepReadDump, stepTryDump, rec, ref)
		setEnv(c, "EXTENSIONS", strings.Join(rec.Contents[ref.String()].Extensions, " "), "ENCODING", cmp.Or(was.Encoding, "UTF8"))
		if s.pod != nil {
			return pod, nil
		}
		// initdb needs a name for its user.
		mount(pod, c, "PASSWD", "/etc/passwd", corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: r.owner.chunkName(blobPasswd, 0)}})
		c.VolumeMounts[len(c.VolumeMounts)-1].SubPath = chunkKey
		return pod, r.blobs.put(ctx, blobPasswd, fmt.Appendf(nil, "zae:x:%d:0::/tmp:/bin/sh\n", *pod.SecurityContext.RunAsUser))
	}}
}

// superuserJob renames or drops databases on a managed server. It does not use the repository.
func (r databaseJobs) superuserJob(step, verb string, ref services.Ref, args ...string) job {
	return job{step: step, activity: verb + " " + ref.String(), pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		s, err := r.connect(ctx, ref)
		if err != nil {
			return nil, err
		}
		pod := r.pods.databasePod(s)
		r.pods.addSuperuser(pod, s, append([]string{step}, args...)...)
		return pod, r.awaitSuperuser(ctx, ref)
	}}
}

// superuserSecret is the Secret that CloudNativePG keeps while superuser access is enabled.
func (s server) superuserSecret() string { return s.cluster + "-superuser" }

func (b podBuilder) addSuperuser(pod *corev1.PodSpec, s server, args ...string) *corev1.Container {
	s.conninfo += "&user=postgres"
	c := b.addPostgres(pod, containerSuperuser, s, args...)
	c.Env = append(c.Env, fromSecret("PGPASSWORD", s.superuserSecret(), corev1.BasicAuthPasswordKey))
	return c
}

// awaitSuperuser asks the services controller to give the superuser a password until the task ends, and waits for it.
func (r databaseJobs) awaitSuperuser(ctx context.Context, ref services.Ref) error {
	if err := r.setSuperuserAccess(ctx, ref, true); err != nil {
		return err
	}
	s, err := r.findServer(ctx, ref)
	if err != nil {
		return err
	}
	if found, err := r.objects.get(ctx, s.superuserSecret(), &corev1.Secret{}); found || err != nil {
		return err
	}
	return r.failAfter(shortTimeout, "waiting for the services controller to enable superuser access to "+ref.String())
}

func (r databaseJobs) setSuperuserAccess(ctx context.Context, ref services.Ref, enabled bool) error {
	secret := &corev1.Secret{}
	found, err := r.objects.get(ctx, ref.ConnectionSecretName(), secret)
	if requested := secret.Annotations[services.AnnotationSuperuserAccess] == r.id(); !found || requested == enabled {
		return err
	}
	before := operator.OptimisticPatch(secret)
	if enabled {
		metav1.SetMetaDataAnnotation(&secret.ObjectMeta, services.AnnotationSuperuserAccess, r.id())
	} else {
		delete(secret.Annotations, services.AnnotationSuperuserAccess)
	}
	return r.live.Patch(ctx, secret, before)
}

func (r databaseJobs) releaseSuperusers(ctx context.Context) error {
	plan := cmp.Or(r.task.Status.Plan, &v1alpha1.RestorePlan{})
	for _, part := range slices.Concat(plan.Replaces, plan.Creates) {
		if kind, name, _ := strings.Cut(part, "/"); kind+"/" != claimPrefix {
			if err := r.setSuperuserAccess(ctx, services.Ref{Kind: services.KindPostgres, Name: name}, false); err != nil {
				return err
			}
		}
	}
	return nil
}

// canStage reports whether zae can create a second database on a service's server.
func canStage(s *services.Service) bool {
	if s.Mode() != services.ModeManaged {
		return false
	}
	if applied := s.Status.Applied; applied != nil && applied.Mode != services.ModeManaged { // a migration is pending
		return false
	}
	return overridesOf(s)["superuserSecret"] == nil
}

func overridesOf(s *services.Service) (overrides map[string]any) {
	if managed := s.Spec.Managed; managed != nil && managed.Overrides != nil {
		_ = json.Unmarshal(managed.Overrides.Raw, &overrides) // the API server accepted it as an object
	}
	return overrides
}
