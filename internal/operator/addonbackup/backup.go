package addonbackup

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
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

// awaitTurn waits until nothing else uses the repository or the addon, and then captures the addon.
func (r *run) awaitTurn(ctx context.Context) error {
	others, err := r.otherTasks(ctx)
	if err != nil {
		return err
	}
	if err := r.awaitRepository(others); err != nil || !affectsAddon(r.task) {
		return err
	}
	if err := r.awaitShared(others); err != nil {
		return err
	}
	if r.addonRemoved() {
		return failf(v1alpha1.BackupInterrupted, "the addon was removed")
	}
	if a := r.addon; a != nil {
		r.task.Status.AddonUID, r.task.Status.Generation = a.UID, a.Generation
		if err := r.awaitAddon(); err != nil {
			return err
		}
	}
	target, err := r.confirmedTarget(ctx)
	if err != nil {
		return err
	}
	current, err := r.capture(ctx, target, nil)
	if err != nil {
		return err
	}
	if current.Addon.UID == "" && len(current.Secrets)+len(r.task.Status.Plan.Replaces) == 0 { // a restore has nothing to save
		return nil
	}
	if archive, err := r.fetch(ctx, current, current.Digest); err != nil {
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
	if r.elapsed() > limit {
		return failf(v1alpha1.BackupTimedOut, "timed out after %s %s", limit, activity)
	}
	return waiting(activity)
}

// simpleJob runs a step that needs none of the addon's data.
func (r *run) simpleJob(step, activity string, tags []string, args ...string) job {
	return job{step: step, activity: activity, pod: func(context.Context) (*corev1.PodSpec, error) {
		return r.newPod(r.ownSettings(), step, tags, args...), nil
	}}
}

func (r *run) prepare(ctx context.Context) error {
	if jobs, err := r.precopyJobs(ctx); err != nil || len(jobs) == 1 {
		return err
	}
	return r.runJobs(ctx, r.simpleJob(stepPrepare, "opening the repository", nil))
}

// precopyJobs returns the Jobs of the first pass. A single one also prepares the repository, which saves a Job.
func (r *run) precopyJobs(ctx context.Context) (jobs []job, _ error) {
	rec, err := r.requireRecord(ctx, blobDraft)
	if err != nil || !rec.stops() {
		return nil, err
	}
	for _, v := range rec.Volumes {
		if !v.Empty && !v.exclusive() {
			jobs = append(jobs, r.volumeJob(stepPrecopy, "copying", rec, v))
		}
	}
	if len(jobs) == 1 {
		jobs[0] = jobs[0].with("PREPARE", "true")
	}
	return jobs, nil
}

// readsFirstPass reports whether a safety backup is read back while the addon runs, so that only its changes are left for the
// stop. With spec.allowUnsaved, the task continues even if that fails, so it would prove nothing.
func (r *run) readsFirstPass() bool { return r.restores() && !r.task.Spec.AllowUnsaved }

// precopy copies the files while the addon runs, so that only changes are left for the time that it is stopped.
func (r *run) precopy(ctx context.Context) error {
	jobs, err := r.precopyJobs(ctx)
	if err != nil {
		return err
	}
	return r.runJobs(ctx, jobs...)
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
	if err := r.checkNotShared(ctx, target); err != nil {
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
	for _, v := range rec.Volumes {
		if v.Pod.UnknownUser && !v.Empty {
			r.warn("the files of %s are read and restored as user %d; set runAsUser in the chart to use the workload's", v.part(), *v.Pod.SecurityContext.RunAsUser)
		}
	}
	jobs := jobsFor(rec,
		func(v volume) job { return r.volumeJob(stepSaveVolume, "saving", rec, v) },
		func(s *services.Service) job { return r.dumpJob(stepSaveDump, stepDump, "dumping", rec, s.Ref()) })
	// The Jobs are read first, so that the check covers all of their time.
	err = r.runSaveJobs(ctx, jobs)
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

// runSaveJobs reads a restore's safety backup back, since it may share damaged data with earlier backups. With
// spec.allowUnsaved, it notes the failures in the status.
func (r *run) runSaveJobs(ctx context.Context, jobs []job) error {
	if !r.restores() {
		return r.runJobs(ctx, jobs...)
	}
	for i := range jobs {
		if jobs[i] = jobs[i].with("READ_BACK", "true"); r.task.Spec.AllowUnsaved {
			jobs[i] = jobs[i].with("ALLOW_PARTIAL", "true")
		}
	}
	outcomes, err := r.observeJobs(ctx, jobs...)
	for i, o := range outcomes {
		if !isFailure(o.err) || !r.task.Spec.AllowUnsaved {
			continue
		}
		parts := &r.task.Status.Restore.Unsaved
		if exit := decisiveExit(o.pods); exit != nil && exit.ExitCode == exitPartial {
			parts = &r.task.Status.Restore.PartlySaved
		}
		*parts = distinct(append(*parts, jobs[i].part))
		r.warn("the safety backup is incomplete: %v", o.err)
		outcomes[i].err = nil
	}
	return cmp.Or(err, combine(outcomes))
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
	progress := cmp.Or(r.task.Status.Restore, &v1alpha1.RestoreProgress{})
	rec.Backup.Data = slices.DeleteFunc(rec.Backup.Data, func(part string) bool { return slices.Contains(progress.Unsaved, part) })
	rec.Backup.LeftOut = append(rec.Backup.LeftOut, progress.Unsaved...)
	for _, part := range progress.PartlySaved {
		rec.Backup.LeftOut = append(rec.Backup.LeftOut, "unreadable parts of "+part)
	}
	out, err := r.runForResult(ctx, job{step: stepRecord, activity: "saving the resources", pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		pod := r.newPod(r.ownSettings(), stepRecord, recordTags(rec))
		err := r.mountBlobs(ctx, pod, blobCurrent, blobChart)
		if r.restores() {
			setEnv(&pod.Containers[0], "READ_BACK", "true")
		}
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
		r.warnOfLimits(complete[i], rec)
		if healthOf(r.ledgers.Get(r.task.Namespace, ledgerName)).DamagedAt != nil {
			r.warn("the repository is damaged, and this backup may be too; try it with zae addon backups %s --verify", r.addon.Name)
		}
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
		err = r.runJobs(ctx, r.simpleJob(stepPrune, "deleting unneeded snapshots", nil, strings.Fields(string(expired))...))
	}
	return err
}
