package addonbackup

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// begin checks that the task can run.
func (r *run) begin(ctx context.Context) error {
	spec, status := r.task.Spec, &r.task.Status
	if r.addon != nil {
		status.AddonUID, status.Generation = r.addon.UID, r.addon.Generation
	}
	switch {
	case spec.Action == v1alpha1.ActionSkip && (r.addon == nil || r.addon.BackupWait() == "" && !r.upgradeIsBackingUp()):
		return failf(v1alpha1.BackupNotFound, "no change of addon %s is waiting for a backup", spec.Addon)
	case spec.Action == v1alpha1.ActionSkip:
		return nil
	case spec.Action == v1alpha1.ActionBackup && (r.addon == nil || r.addon.Status.LastAppliedChart == nil):
		return failf(v1alpha1.BackupNotFound, "addon %s is not installed", spec.Addon)
	}
	secret := &corev1.Secret{}
	switch found, err := r.get(ctx, r.options.Secret, secret); {
	case err != nil:
		return err
	case !found || len(secret.Data["RESTIC_PASSWORD"]) == 0:
		return failf(v1alpha1.BackupNotConfigured, "Secret %s in namespace %s must have the key RESTIC_PASSWORD, and the storage's credentials", r.options.Secret, r.task.Namespace)
	case secret.Labels[v1alpha1.LabelAddon] != "":
		return failf(v1alpha1.BackupNotConfigured, "Secret %s belongs to an addon; keep the repository's credentials in another one", r.options.Secret)
	}
	return r.putBlob(ctx, blobKey, []byte(rand.Text()))
}

// awaitTurn waits until no other task writes to the repository or uses the addon, and then captures the addon. Tasks take
// turns because pruning needs the repository to itself.
func (r *run) awaitTurn(ctx context.Context) error {
	var tasks v1alpha1.ZaentrumBackupTaskList
	if err := r.list(ctx, &tasks, nil); err != nil {
		return err
	}
	for _, t := range tasks.Items {
		idle := []v1alpha1.BackupPhase{"", v1alpha1.BackupReading, v1alpha1.BackupPlanned, v1alpha1.BackupPending}
		// An undo can last as long as an outage, and a starting addon as long as its services.
		sameAddon, independent := t.Spec.Addon == r.task.Spec.Addon, t.Status.Reason != "" || t.Status.Phase == v1alpha1.BackupStarting
		over := t.Status.Phase.Finished() && len(t.Finalizers) == 0
		if t.UID != r.task.UID && !over && !slices.Contains(idle, t.Status.Phase) && (sameAddon || !independent) {
			return waitf("waiting for the %s of addon %s", strings.ToLower(string(t.Spec.Action)), t.Spec.Addon)
		}
	}
	if r.addonRemoved() {
		return failf(v1alpha1.BackupInterrupted, "the addon was removed")
	}
	if a := r.addon; a != nil {
		r.task.Status.AddonUID, r.task.Status.Generation = a.UID, a.Generation
		switch {
		case a.Stopped():
			return waitf("waiting for the addon to be started")
		case a.AtomicOpen() && a.BackupWait() == "" && r.task.Spec.Cause != v1alpha1.CauseUpgrade:
			return waitf("waiting for the addon's atomic install to end")
		case slices.ContainsFunc(a.Status.Jobs, func(j v1alpha1.JobRun) bool { return !j.Deleted && j.State == v1alpha1.JobRunning }):
			return r.failAfter(time.Hour, "waiting for the addon's Jobs to finish")
		}
	}
	target, err := r.confirmedTarget(ctx)
	if err != nil {
		return err
	}
	current, err := r.capture(ctx, target, nil)
	if err != nil || current.Addon.UID == "" && len(current.Backup.Data)+len(current.Secrets) == 0 {
		return err
	}
	src := current.Addon.Spec.Chart
	src.Digest = current.Digest
	if archive, err := r.addons.Fetch(ctx, src); err != nil {
		current.Backup.LeftOut = append(current.Backup.LeftOut, leftOutChart)
	} else if err := r.putBlob(ctx, blobChart, archive.Bytes); err != nil {
		return err
	}
	if err := r.storeRecord(ctx, blobDraft, current); err != nil || current.stops() {
		return err
	}
	return r.storeRecord(ctx, blobCurrent, current)
}

const leftOutChart = "chart archive"

// failAfter waits until the phase has lasted that long.
func (r *run) failAfter(limit time.Duration, activity string) error {
	if r.now().Sub(r.task.Status.Since.Time) > limit {
		return failf(v1alpha1.BackupTimedOut, "timed out after %s %s", limit, activity)
	}
	return waiting(activity)
}

// simpleJob runs a step that needs none of the addon's data.
func (r *run) simpleJob(step, activity string, args ...string) job {
	return job{step, activity, func(context.Context) (*corev1.PodSpec, error) {
		return r.newPod(ownSettings(), step, nil, args...), nil
	}}
}

func (r *run) prepare(ctx context.Context) error {
	_, err := r.runJobs(ctx, r.simpleJob(stepPrepare, "opening the repository"))
	return err
}

// precopy copies the files while the addon runs, so that only changes are left for the time that it is stopped.
func (r *run) precopy(ctx context.Context) error {
	rec, err := r.requireRecord(ctx, blobDraft)
	if err != nil {
		return err
	}
	var jobs []job
	for _, v := range rec.Volumes {
		if !v.Empty && !slices.Contains(v.Spec.AccessModes, corev1.ReadWriteOncePod) {
			jobs = append(jobs, r.volumeJob(stepPrecopy, "copying", v, partTags(rec.Addon.Name, r.id(), partPrecopy)))
		}
	}
	_, err = r.runJobs(ctx, jobs...)
	return err
}

// stopAndCapture captures the addon again once it is stopped, since values may have changed during the first pass.
func (r *run) stopAndCapture(ctx context.Context) error {
	if r.addonRemoved() {
		return failf(v1alpha1.BackupInterrupted, "the addon was removed")
	}
	if err := r.stop(ctx); err != nil {
		return err
	}
	earlier, err := r.requireRecord(ctx, blobDraft)
	if err != nil {
		return err
	}
	target, err := r.loadRecord(ctx, blobTarget)
	if err != nil {
		return err
	}
	current, err := r.capture(ctx, target, earlier)
	if err != nil {
		return err
	}
	if current.Digest != earlier.Digest {
		return failf(v1alpha1.BackupInterrupted, "the addon's chart was changed meanwhile")
	}
	if slices.Contains(earlier.Backup.LeftOut, leftOutChart) {
		current.Backup.LeftOut = append(current.Backup.LeftOut, leftOutChart)
	}
	return r.storeRecord(ctx, blobCurrent, current)
}

func (r *run) save(ctx context.Context) error {
	rec, err := r.requireRecord(ctx, blobCurrent)
	if err != nil {
		return err
	}
	var jobs []job
	for _, v := range rec.Volumes {
		if !v.Empty {
			jobs = append(jobs, r.volumeJob(stepSaveVolume, "saving", v, partTags(rec.Addon.Name, r.id(), v.part())))
		}
		if v.Pod.UnknownUser && !v.Empty {
			r.warn("the files of %s are read and restored as user %d; set runAsUser in the chart to use the workload's", v.part(), *v.Pod.SecurityContext.RunAsUser)
		}
	}
	for i := range rec.Services {
		ref := rec.Services[i].Ref()
		jobs = append(jobs, r.databaseJob(stepSaveDump, stepDump, "dumping", ref, partTags(rec.Addon.Name, r.id(), ref.String())))
	}
	// The Jobs are read first, so that the check covers all of their time.
	_, err = r.runJobs(ctx, jobs...)
	if rec.stops() {
		if err := r.checkStopped(ctx); err != nil {
			return err
		}
	}
	if stopped := r.task.Status.StoppedAt; err == nil && stopped != nil && !r.restores() {
		r.task.Status.DowntimeSeconds = int32(r.now().Sub(stopped.Time) / time.Second)
	}
	return err
}

// record completes the backup.
func (r *run) record(ctx context.Context) error {
	if !r.restores() {
		if err := r.releaseStop(ctx); err != nil {
			return err
		}
	}
	rec, err := r.requireRecord(ctx, blobCurrent)
	if err != nil {
		return err
	}
	out, err := r.runForResult(ctx, job{stepRecord, "saving the resources", func(ctx context.Context) (*corev1.PodSpec, error) {
		pod := r.newPod(ownSettings(), stepRecord, recordTags(rec))
		blobs, err := r.projectBlobs(ctx, blobCurrent, blobChart)
		mount(pod, &pod.Containers[0], "IN", "/in", corev1.VolumeSource{Projected: blobs})
		setEnv(&pod.Containers[0], "TIME", rec.Backup.Time.UTC().Format(time.DateTime))
		return r.withResult(pod), err
	}})
	if err != nil {
		return err
	}
	complete, _ := completeBackups(out.Snapshots, r.task.Namespace)
	i := slices.IndexFunc(complete, func(b stored) bool { return b.ID == r.id() })
	if i < 0 {
		return failf(v1alpha1.BackupInterrupted, "snapshots of the backup were deleted before it was complete")
	}
	if !r.restores() && !r.addonRemoved() {
		expired := expiredSnapshots(out.Snapshots, r.addon, r.options.expiry(r.now()), r.now())
		if err := r.putBlob(ctx, blobExpired, []byte(strings.Join(expired[:min(len(expired), maxPruned)], " "))); err != nil {
			return err
		}
	}
	r.task.Status.Backup = &complete[i].Backup
	return nil
}

// maxPruned limits the size of a Job. The next backup deletes the rest.
const maxPruned = 1000

func (r *run) prune(ctx context.Context) error {
	expired, err := r.getBlob(ctx, blobExpired)
	if len(expired) > 0 {
		_, err = r.runJobs(ctx, r.simpleJob(stepPrune, "deleting unneeded snapshots", strings.Fields(string(expired))...))
	}
	return err
}
