package backup

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// Starting pods takes most of a small backup's time. So the backup before a change stops a small addon at once, and saves its
// data and its record in a single pod. If that fails or is late, the addon starts again, and the task takes an ordinary backup.
//
// The controller cannot check the stop before that pod writes the record. Instead, it keeps the addon stopped until the pod has
// exited or a deadline has passed, and the pod writes no record of data that it has read after that deadline.

const (
	// maxSinglePodBytes limits the size of the addon's previous backup.
	maxSinglePodBytes = 32 << 20
	// singlePodTimeout leaves the addon time to start while the proxy still holds its requests.
	singlePodTimeout = 15 * time.Second
	// singlePodOpenSeconds ends the stop sooner if the storage does not answer.
	singlePodOpenSeconds = 8
	// singlePodPause follows a failure, whose cause may last and would then stop the addon twice for each change.
	singlePodPause = 7 * 24 * time.Hour
)

// suitsSinglePod reports whether a backup is expected to be small, and the repository to work.
func suitsSinglePod(rec *record, summary *v1alpha1.AddonBackups, known *ledger, now time.Time) bool {
	last := summary.Last
	if last == nil || !rec.fitsOnePod() {
		return false
	}
	small := last.Bytes <= maxSinglePodBytes && len(without(rec.Backup.Data, last.Data)) == 0

	health := known.Health
	failing := summary.Failure != nil || health.CheckFailure != nil || known.SyncError != ""
	doubtful := cmp.Or(health.DamagedAt, health.LostAt, known.Repository.MovedAt) != nil
	paused := now.Sub(known.SinglePodFailures[rec.Addon.Name].Time) < singlePodPause
	return small && !failing && !doubtful && !paused
}

// fitsOnePod reports whether one pod can save the data. Two PVCs may need different nodes or users.
func (rec *record) fitsOnePod() bool {
	hasProtected := slices.ContainsFunc(rec.Volumes, func(v volume) bool { return v.Protected })
	readsLiveData := rec.Backup.Live && len(rec.Backup.Data) > 0
	return len(rec.Volumes) <= 1 && len(rec.Services) <= 1 && !hasProtected && !readsLiveData
}

// singlePodID identifies the backup of a single pod. It differs from the ID of an ordinary backup that follows, so that a late
// record never refers to the data of that one.
func (t *taskState) singlePodID() string {
	uid := string(t.task.UID)
	return uid[len(uid)-len(t.id()):]
}

// savesInSinglePod reports whether the task is in the phase in which that pod runs.
func (t *taskState) savesInSinglePod() bool {
	return t.task.Status.SinglePod && t.in(v1alpha1.BackupSaving)
}

// singlePodDeadline is when the addon may start again although the pod has not exited.
func (t *taskState) singlePodDeadline(maxDowntime time.Duration) time.Time {
	status := &t.task.Status
	limit := singlePodTimeout
	if status.StoppedAt != nil {
		limit = min(limit, maxDowntime-status.Since.Sub(status.StoppedAt.Time))
	}
	return status.Since.Add(limit)
}

// singlePodSteps takes a backup in a single pod.
type singlePodSteps struct {
	*taskState
	options   *Options
	ledger    ledgerStore
	objects   objectReader
	blobs     blobStore
	pods      podBuilder
	jobs      jobRunner
	stopper   stopper
	databases databaseJobs
	backup    backupSteps
}

// save completes the backup. The addon stays stopped, so that the change can start its new version instead of the old one.
func (r singlePodSteps) save(ctx context.Context) error {
	rec, err := r.blobs.requireRecord(ctx, blobCurrent)
	if err != nil {
		return err
	}
	if !rec.fitsOnePod() {
		return failf(v1alpha1.BackupInterrupted, "the addon has got another PVC or database meanwhile")
	}

	// The Job is read first, so that the check covers all of its time.
	out, saving := r.run(ctx, r.job(rec))
	if rec.stops() {
		if err := r.stopper.checkStopped(ctx); err != nil {
			return err
		}
	}
	if saving != nil {
		return saving
	}

	r.backup.warnOfUnknownUsers(rec)
	for _, v := range rec.Volumes {
		r.backup.noteUsage(v.part(), out.Filesystem)
	}
	r.backup.noteDowntime()
	return r.backup.complete(ctx, rec, out)
}

// run returns the pod's result as soon as it is in the log, since the kubelet takes up to a second to report an exit.
func (r singlePodSteps) run(ctx context.Context, j job) (result, error) {
	out, saving := r.jobs.runForResult(ctx, j)
	if saving == nil {
		return out, nil
	}

	var pods corev1.PodList
	if err := r.objects.list(ctx, &pods, r.pods.owner.labels()); err != nil {
		return result{}, err
	}
	if isFailure(saving) {
		return result{}, failOnceExited(saving, pods.Items)
	}
	if i := slices.IndexFunc(pods.Items, printsResult); i >= 0 {
		// The script names the repository last, so a result without it is that of a failure.
		if out, err := r.jobs.readResult(ctx, j, &pods.Items[i]); err == nil && out.Repository != "" {
			return out, nil
		}
	}
	return result{}, saving
}

func printsResult(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.Name == containerResult && c.State.Waiting == nil
	})
}

// failOnceExited postpones a failure while a pod could still write the record.
func failOnceExited(failed error, pods []corev1.Pod) error {
	if slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return !operator.HasExited(pod) }) {
		return waiting(failed.Error())
	}
	return failed
}

// abandon starts the addon again, before the task takes an ordinary backup.
func (r singlePodSteps) abandon(ctx context.Context) error {
	if err := r.stopper.undo(ctx); err != nil {
		return err
	}
	r.task.Status.SinglePod = false

	now := r.now()
	return r.ledger.note(ctx, func(l *ledger) {
		maps.DeleteFunc(l.SinglePodFailures, func(_ string, at metav1.Time) bool { return now.Sub(at.Time) >= singlePodPause })
		l.SinglePodFailures[r.task.Spec.Addon] = metav1.NewTime(now)
	})
}

func (r singlePodSteps) job(rec *record) job {
	return job{
		step:     stepSaveAll,
		activity: "saving " + cmp.Or(strings.Join(rec.Backup.Data, " and "), "the resources"),
		pod: func(ctx context.Context) (*corev1.PodSpec, error) {
			return r.pod(ctx, rec.only(func(string) bool { return true }))
		},
	}
}

// pod returns a pod that runs as the workload does if it mounts a PVC. Its containers run side by side, since the kubelet takes
// up to a second to notice the exit of an init container.
func (r singlePodSteps) pod(ctx context.Context, rec *record) (*corev1.PodSpec, error) {
	var database server
	for i := range rec.Services {
		var err error
		if database, err = r.databases.connect(ctx, rec.Services[i].Ref()); err != nil {
			return nil, err
		}
	}

	pod := r.pods.databasePod(database)
	for _, v := range rec.Volumes {
		pullSecrets := pod.ImagePullSecrets
		pod = r.pods.emptyPod(v.Pod)
		pod.ImagePullSecrets = pullSecrets
	}

	restic := r.pods.addRestic(pod, recordTags(rec), stepSaveAll)
	deadline := r.singlePodDeadline(r.options.MaxDowntime)
	setEnv(restic, "DEADLINE", strconv.FormatInt(deadline.Unix(), 10), "OPEN_TIMEOUT", strconv.Itoa(singlePodOpenSeconds))
	if err := r.backup.passRecord(ctx, pod, rec); err != nil {
		return nil, err
	}

	for _, v := range rec.Volumes {
		mount(pod, restic, "VOLUME", rec.mountPath(v), claimSource(v.Name, true))
		setEnv(restic, "VOLUME_TAGS", strings.Join(rec.tags(v.part()), ","))
	}
	for i := range rec.Services {
		ref := rec.Services[i].Ref()
		setEnv(restic, "DUMP", rec.dumpPath(ref), "DUMP_TAGS", strings.Join(rec.tags(ref.String()), ","))
		mount(pod, restic, "PIPE", "/pipe", emptyDir())

		postgres := r.pods.addPostgres(pod, containerPostgres, database, stepDump)
		mount(pod, postgres, "PIPE", "/pipe", emptyDir())
		postgres.Env = append(postgres.Env, r.pods.owner.fromBlob("PGPASSWORD", blobPassword+ref.Name))
	}
	return r.pods.withConcurrentResult(pod), nil
}

// abandonedSnapshots returns the IDs of what a single pod has saved, once an ordinary backup has taken its place.
func (t *taskState) abandonedSnapshots(snapshots []snapshot) (ids []string) {
	if t.task.Status.Attempt == 0 {
		return nil
	}
	for _, s := range snapshots {
		if s.Host == t.task.Namespace && s.value(tagAddon) == t.task.Spec.Addon && s.value(tagBackup) == t.singlePodID() {
			ids = append(ids, s.ID)
		}
	}
	return ids
}
