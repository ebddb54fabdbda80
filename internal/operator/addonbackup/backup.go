package addonbackup

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

const leftOutChart = "chart archive"

// backupSteps takes a backup, which may be a restore's safety backup.
type backupSteps struct {
	*taskState
	cached    cachedState
	options   *Options
	blobs     blobStore
	pods      podBuilder
	jobs      jobRunner
	stopper   stopper
	volumes   volumeJobs
	databases databaseJobs
	capturer  capturer
	planner   planner
}

func (r backupSteps) prepare(ctx context.Context) error {
	if jobs, err := r.precopyJobs(ctx); err != nil || len(jobs) == 1 {
		return err
	}
	return r.jobs.run(ctx, r.pods.simpleJob(stepPrepare, "opening the repository", nil))
}

// precopyJobs returns the Jobs of the first pass. A single one also prepares the repository, which saves a Job.
func (r backupSteps) precopyJobs(ctx context.Context) (jobs []job, _ error) {
	rec, err := r.blobs.requireRecord(ctx, blobDraft)
	if err != nil || !rec.stops() {
		return nil, err
	}
	for _, v := range rec.Volumes {
		if !v.Empty && !v.exclusive() {
			jobs = append(jobs, r.volumes.job(stepPrecopy, "copying", rec, v).withIf(r.readsFirstPass(), "READ_BACK", "true"))
		}
	}
	if len(jobs) == 1 {
		jobs[0] = jobs[0].with("PREPARE", "true")
	}
	return jobs, nil
}

// precopy copies the files while the addon runs, so that only changes are left for the time that it is stopped.
func (r backupSteps) precopy(ctx context.Context) error {
	jobs, err := r.precopyJobs(ctx)
	if err != nil {
		return err
	}
	return r.jobs.run(ctx, jobs...)
}

// stopAndCapture captures the addon again once it is stopped, since values may have changed during the first pass.
func (r backupSteps) stopAndCapture(ctx context.Context) error {
	if r.addonRemoved() {
		return failf(v1alpha1.BackupInterrupted, "the addon was removed")
	}
	if err := r.stopper.stop(ctx); err != nil {
		return err
	}
	earlier, err := r.blobs.requireRecord(ctx, blobDraft)
	if err != nil {
		return err
	}
	target, err := r.blobs.loadRecord(ctx, blobTarget)
	if err != nil {
		return err
	}
	if err := r.planner.checkNotShared(ctx, target); err != nil {
		return err
	}
	current, err := r.capturer.capture(ctx, target, earlier)
	if err != nil {
		return err
	}
	if current.Digest != earlier.Digest {
		return failf(v1alpha1.BackupInterrupted, "the addon's chart was changed meanwhile")
	}
	if slices.Contains(earlier.Backup.LeftOut, leftOutChart) {
		current.Backup.LeftOut = append(current.Backup.LeftOut, leftOutChart)
	}
	return r.blobs.storeRecord(ctx, blobCurrent, current)
}

func (r backupSteps) save(ctx context.Context) error {
	rec, err := r.blobs.requireRecord(ctx, blobCurrent)
	if err != nil {
		return err
	}
	for _, v := range rec.Volumes {
		if v.Pod.UnknownUser && !v.Empty {
			r.warn("the files of %s are read and restored as user %d; set runAsUser in the chart to use the workload's", v.part(), *v.Pod.SecurityContext.RunAsUser)
		}
	}
	jobs := jobsFor(rec,
		func(v volume) job {
			return r.volumes.job(stepSaveVolume, "saving", rec, v).withIf(r.readsFirstPass(), "FIRST_PASS", strings.Join(rec.tags(partPrecopy), ","))
		},
		func(s *services.Service) job {
			return r.databases.dumpJob(stepSaveDump, stepDump, "dumping", rec, s.Ref())
		})
	// The Jobs are read first, so that the check covers all of their time.
	err = r.runSaveJobs(ctx, jobs)
	if rec.stops() {
		if err := r.stopper.checkStopped(ctx); err != nil {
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
func (r backupSteps) runSaveJobs(ctx context.Context, jobs []job) error {
	if !r.restores() {
		return r.jobs.run(ctx, jobs...)
	}
	for i := range jobs {
		if jobs[i] = jobs[i].with("READ_BACK", "true"); r.task.Spec.AllowUnsaved {
			jobs[i] = jobs[i].with("ALLOW_PARTIAL", "true")
		}
	}
	outcomes, err := r.jobs.observe(ctx, jobs...)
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
func (r backupSteps) record(ctx context.Context) error {
	if !r.restores() {
		if err := r.stopper.release(ctx); err != nil {
			return err
		}
	}
	rec, err := r.blobs.requireRecord(ctx, blobCurrent)
	if err != nil {
		return err
	}
	progress := cmp.Or(r.task.Status.Restore, &v1alpha1.RestoreProgress{})
	rec.Backup.Data = slices.DeleteFunc(rec.Backup.Data, func(part string) bool { return slices.Contains(progress.Unsaved, part) })
	rec.Backup.LeftOut = append(rec.Backup.LeftOut, progress.Unsaved...)
	for _, part := range progress.PartlySaved {
		rec.Backup.LeftOut = append(rec.Backup.LeftOut, "unreadable parts of "+part)
	}
	out, err := r.jobs.runForResult(ctx, job{step: stepRecord, activity: "saving the resources", pod: func(ctx context.Context) (*corev1.PodSpec, error) {
		pod := r.pods.newPod(r.pods.ownSettings(), stepRecord, recordTags(rec))
		err := r.blobs.mount(ctx, pod, blobCurrent, blobChart)
		if r.restores() {
			setEnv(&pod.Containers[0], "READ_BACK", "true")
		}
		setEnv(&pod.Containers[0], "TIME", rec.Backup.Time.UTC().Format(time.DateTime))
		return r.pods.withResult(pod), err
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
		if r.cached.repositoryHealth(r.task.Namespace).DamagedAt != nil {
			r.warn("the repository is damaged, and this backup may be too; try it with zae addon backups %s --verify", r.addon.Name)
		}
		expired := expiredSnapshots(out.Snapshots, r.addon, r.options.expiry(r.now()), r.now())
		if err := r.blobs.put(ctx, blobExpired, []byte(strings.Join(expired[:min(len(expired), maxPruned)], " "))); err != nil {
			return err
		}
	}
	r.task.Status.Backup = &complete[i].Backup
	return nil
}

// maxPruned limits the size of a Job. The next backup deletes the rest.
const maxPruned = 1000

func (r backupSteps) prune(ctx context.Context) error {
	expired, err := r.blobs.get(ctx, blobExpired)
	if len(expired) > 0 {
		err = r.jobs.run(ctx, r.pods.simpleJob(stepPrune, "deleting unneeded snapshots", nil, strings.Fields(string(expired))...))
	}
	return err
}
