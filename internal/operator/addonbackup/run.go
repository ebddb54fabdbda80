package addonbackup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/operator"
)

// run is one reconcile of a task.
type run struct {
	*Controller
	task  *v1alpha1.ZaentrumBackupTask
	addon *v1alpha1.ZaentrumAddon // nil if it does not exist or is being deleted
}

// step is the work of a phase. See failure.go for its results.
type step struct {
	do      func(*run, context.Context) error
	timeout time.Duration
}

const (
	shortTimeout = 15 * time.Minute
	copyTimeout  = 12 * time.Hour
	retryDelay   = 5 * time.Second // multiplied by the number of failures
	maxMessage   = 1024
)

var steps = map[v1alpha1.BackupPhase]step{
	"":                          {(*run).begin, shortTimeout},
	v1alpha1.BackupReading:      {(*run).read, shortTimeout},
	v1alpha1.BackupPlanned:      {(*run).awaitConfirmation, time.Hour},
	v1alpha1.BackupPending:      {(*run).awaitTurn, copyTimeout},
	v1alpha1.BackupPreparing:    {(*run).prepare, shortTimeout},
	v1alpha1.BackupPrecopying:   {(*run).precopy, copyTimeout},
	v1alpha1.BackupStopping:     {(*run).stopAndCapture, shortTimeout},
	v1alpha1.BackupSaving:       {(*run).save, copyTimeout},
	v1alpha1.BackupRecording:    {(*run).record, shortTimeout},
	v1alpha1.BackupPruning:      {(*run).prune, 2 * time.Hour},
	v1alpha1.BackupProvisioning: {(*run).provision, shortTimeout},
	v1alpha1.BackupReplacing:    {(*run).replace, copyTimeout},
	v1alpha1.BackupStaging:      {(*run).stage, copyTimeout},
	v1alpha1.BackupReverting:    {(*run).revert, copyTimeout},
	v1alpha1.BackupBlocked:      {(*run).awaitExit, math.MaxInt64},
	v1alpha1.BackupCleaning:     {(*run).clean, 2 * time.Hour},
	v1alpha1.BackupChecking:     {(*run).check, copyTimeout},
	v1alpha1.BackupSyncing:      {(*run).sync, shortTimeout},
	v1alpha1.BackupApplying:     {(*run).apply, shortTimeout},
	v1alpha1.BackupStarting:     {(*run).start, shortTimeout},
}

// id identifies the task, and the backup that it takes.
func (r *run) id() string { return shortID(r.task.UID) }

func (r *run) in(phases ...v1alpha1.BackupPhase) bool {
	return slices.Contains(phases, r.task.Status.Phase)
}

func (r *run) restores() bool { return r.task.Spec.Action == v1alpha1.ActionRestore }

func (r *run) aborted() bool { return r.task.Status.Restore != nil && r.task.Status.Restore.Aborted }

// elapsed is the duration of the current phase.
func (r *run) elapsed() time.Duration {
	return r.now().Sub(cmp.Or(r.task.Status.Since, r.task.CreationTimestamp).Time)
}

func (r *run) warn(format string, args ...any) {
	if text := display.Fit(fmt.Sprintf(format, args...), maxMessage); !slices.Contains(r.task.Status.Warnings, text) {
		r.task.Status.Warnings = append(r.task.Status.Warnings, text)
	}
}

// pollInterval is short at the start of a phase, since most phases are.
func (r *run) pollInterval() time.Duration {
	return min(max(r.elapsed()/40, 250*time.Millisecond), 5*time.Second)
}

// advance runs steps until one has to wait.
func (r *run) advance(ctx context.Context) error {
	for status := &r.task.Status; !status.Phase.Finished(); {
		if r.task.DeletionTimestamp == nil {
			if err := r.setFinalizer(ctx, true); err != nil {
				return err
			}
		}
		before := r.task.DeepCopy()
		if r.restores() && status.Restore == nil {
			if r.adoptRestore(); status.Attempt == 1 { // it starts again, with the addon running
				status.StoppedAt = nil
				if err := r.releaseStop(ctx); err != nil {
					return err
				}
			}
			return r.saveStatus(ctx, before)
		}
		result := r.runStep(ctx)
		failed, _ := errors.AsType[*failure](result)
		if result != nil && failed == nil {
			status.Message = display.Fit(display.OneLine(result.Error()), maxMessage)
			if r.aborted() {
				status.Message = "the restore has failed: " + status.Message
			}
			return r.saveStatus(ctx, before)
		}
		if err := r.transition(ctx, failed); err != nil {
			return err
		}
		if err := r.saveStatus(ctx, before); err != nil {
			return err
		}
		r.recordResult()
	}
	if err := r.cleanUp(ctx); err != nil {
		return err
	}
	return r.setFinalizer(ctx, false)
}

// runStep runs the current step, unless the task is canceled, and applies the deadlines.
func (r *run) runStep(ctx context.Context) error {
	status, current := &r.task.Status, steps[r.task.Status.Phase]
	finishing := r.aborted() || r.in(v1alpha1.BackupApplying, v1alpha1.BackupStarting, v1alpha1.BackupCleaning)
	if r.task.DeletionTimestamp != nil && !finishing {
		return failf(v1alpha1.BackupCanceled, "the task was canceled")
	}
	if current.do == nil {
		return failf(v1alpha1.BackupInterrupted, "this version of zae does not know the phase %s", status.Phase)
	}
	if r.options.Repository == "" && !finishing {
		return failf(v1alpha1.BackupNotConfigured, "the installation has no backup repository; set addonBackups.repository with zae install")
	}
	if progress := status.Restore; progress != nil && r.elapsed() < time.Duration(progress.Failures)*retryDelay {
		return waitf("waiting to try again: %s", progress.LastError)
	}
	err := r.loadAddon(ctx)
	if err == nil {
		err = current.do(r, ctx)
	}
	if err == nil || isFailure(err) {
		return err
	}
	limited := !r.restores() && r.in(v1alpha1.BackupStopping, v1alpha1.BackupSaving) && status.StoppedAt != nil
	switch {
	case limited && r.now().Sub(status.StoppedAt.Time) > r.options.MaxDowntime:
		return failf(v1alpha1.BackupTimedOut, "the addon was stopped for %s, the limit in addonBackups.maxDowntime; last step: %v", r.options.MaxDowntime, err)
	case r.elapsed() > current.timeout:
		return failf(v1alpha1.BackupTimedOut, "timed out after %s: %v", current.timeout, err)
	}
	return err
}

func (r *run) loadAddon(ctx context.Context) error {
	r.addon = nil
	if r.task.Spec.Action == v1alpha1.ActionList || r.task.Spec.Addon == "" {
		return nil
	}
	a := &v1alpha1.ZaentrumAddon{}
	if err := r.live.Get(ctx, addonKey(r.task), a); err != nil {
		return client.IgnoreNotFound(err)
	}
	if a.DeletionTimestamp == nil {
		r.addon = a
	}
	return nil
}

// addonRemoved reports whether the addon that the task began with no longer exists.
func (r *run) addonRemoved() bool {
	uid := r.task.Status.AddonUID
	return uid != "" && (r.addon == nil || r.addon.UID != uid)
}

// transition moves the status to the next phase. failed is nil if the step succeeded.
func (r *run) transition(ctx context.Context, failed *failure) error {
	status := &r.task.Status
	progress := cmp.Or(status.Restore, &v1alpha1.RestoreProgress{})
	s := state{
		action: r.task.Spec.Action, phase: status.Phase, stops: r.restores(), allowUnsaved: r.task.Spec.AllowUnsaved,
		wasInstalled: status.Plan != nil && status.Plan.DeployedVersion != "",
		failures:     int(progress.Failures), hasFailed: status.Reason != "", aborted: progress.Aborted,
	}
	if failed != nil {
		s.reason = failed.reason
		if err := r.noteFailure(ctx, failed); err != nil {
			return err
		}
		failed = r.explainSafetyBackup(failed)
		status.Attempt++
	} else if r.in(v1alpha1.BackupStaging, v1alpha1.BackupPreparing) {
		draft, err := r.loadRecord(ctx, blobDraft)
		if err != nil {
			return err
		}
		s.hasState = draft != nil || (r.restores() && len(status.Plan.Replaces) > 0)
		s.stops = s.stops || (draft != nil && draft.stops())
	}
	phase, verdict := next(s)
	switch verdict {
	case retry:
		progress.Failures++
		progress.LastError = failed.text()
	case warn:
		r.warn("%s", failed.text())
	case fail, abort:
		status.Reason, status.Error = failed.reason, failed.text()
		progress.Aborted = verdict == abort
		if r.in(v1alpha1.BackupPruning) { // the backup may depend on the damaged data
			status.Backup = nil
		}
	}
	if phase == v1alpha1.BackupFailed && progress.Aborted && r.in(v1alpha1.BackupProvisioning, v1alpha1.BackupCleaning) {
		if err := r.deleteCreatedClaims(ctx); err != nil {
			return err
		}
	}
	if phase != status.Phase {
		progress.Failures = 0
	}
	status.Message = r.describeResult(s, phase)
	status.Phase, status.Since = phase, metav1.NewTime(r.now())
	return nil
}

// explainSafetyBackup adds to a failure that it is the backup of the current state that has failed.
func (r *run) explainSafetyBackup(f *failure) *failure {
	saving := r.in(v1alpha1.BackupPreparing, v1alpha1.BackupPrecopying, v1alpha1.BackupSaving, v1alpha1.BackupRecording)
	if !r.restores() || !saving || f.reason == v1alpha1.BackupCanceled || f.reason == v1alpha1.BackupInterrupted {
		return f
	}
	f = failf(f.reason, "the safety backup of the current state failed: %s", f.message)
	if !r.task.Spec.AllowUnsaved {
		f.message += "; to save what can be saved and lose the rest, restore with --allow-unsaved"
	}
	return f
}

// describeResult returns the message with which a phase begins.
func (r *run) describeResult(s state, phase v1alpha1.BackupPhase) string {
	status := &r.task.Status
	switch {
	case phase == v1alpha1.BackupFailed && s.aborted && s.phase == v1alpha1.BackupCleaning:
		return status.Error + "; the data is as it was before the restore"
	case phase == v1alpha1.BackupFailed && status.Backup != nil:
		return status.Error + "; the previous state is in backup " + status.Backup.ID
	case phase == v1alpha1.BackupFailed:
		return status.Error
	case phase != v1alpha1.BackupSucceeded:
		return ""
	case s.action == v1alpha1.ActionRestore:
		return "restored backup " + status.Plan.Backup.ID
	case s.action == v1alpha1.ActionBackup:
		return "created backup " + status.Backup.ID
	case s.action == v1alpha1.ActionCheck:
		return fmt.Sprintf("found no damage in the repository's structure and %d%% of its data", 100/r.shares())
	case s.action == v1alpha1.ActionVerify:
		return "backup " + status.Plan.Backup.ID + " passed the trial restore"
	case s.action == v1alpha1.ActionSync:
		return "saved the users and the removals"
	case s.action == v1alpha1.ActionSkip:
		return "the change of version proceeds without a backup"
	}
	return "found " + display.Count(len(status.Backups), "backup")
}

// recordResult records an event on the addon once a task has finished.
func (r *run) recordResult() {
	if !r.task.Status.Phase.Finished() || r.addon == nil || (r.task.Status.Reason == v1alpha1.BackupCanceled && r.task.Status.StoppedAt == nil) {
		return
	}
	kind, action := corev1.EventTypeNormal, string(r.task.Spec.Action)
	if r.in(v1alpha1.BackupFailed) {
		kind = corev1.EventTypeWarning
	}
	r.events.Eventf(r.addon, r.task, kind, action+string(r.task.Status.Phase), action, "%s", display.Fit(r.task.Status.Message, maxMessage))
}

func (r *run) saveStatus(ctx context.Context, before *v1alpha1.ZaentrumBackupTask) error {
	if equality.Semantic.DeepEqual(before.Status, r.task.Status) {
		return nil
	}
	return r.live.Status().Patch(ctx, r.task, operator.OptimisticPatch(before))
}

func (r *run) setFinalizer(ctx context.Context, present bool) error {
	before := operator.OptimisticPatch(r.task)
	if !operator.SetFinalizer(r.task, v1alpha1.FinalizerBackupTask, present) {
		return nil
	}
	return r.live.Patch(ctx, r.task, before)
}

// cleanUp starts the addon again and deletes the task's objects. A failed Job stays for its log; see expire.
func (r *run) cleanUp(ctx context.Context) error {
	if err := r.releaseStop(ctx); err != nil {
		return err
	}
	if err := r.deleteJobs(ctx); err != nil {
		return err
	}
	if err := r.releaseSuperusers(ctx); err != nil {
		return err
	}
	return r.deleteBlobs(ctx)
}

// objectMeta returns the metadata of an object that is deleted with the task. Its name has the reserved prefix and it has
// no addon label, so no chart can render or read it.
func (r *run) objectMeta(suffix string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: r.task.Namespace, Name: v1alpha1.ReservedPrefix + r.id() + "-" + suffix, Labels: r.labels(),
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumBackupTask, Name: r.task.Name, UID: r.task.UID,
		}},
	}
}

func (r *run) labels() map[string]string { return map[string]string{v1alpha1.LabelBackupTask: r.id()} }

// list lists the objects in the task's namespace that have the labels.
func (r *run) list(ctx context.Context, into client.ObjectList, labels map[string]string) error {
	return r.live.List(ctx, into, client.InNamespace(r.task.Namespace), client.MatchingLabels(labels))
}

// get reads an object in the task's namespace, and reports whether it exists.
func (r *run) get(ctx context.Context, name string, into client.Object) (bool, error) {
	err := r.live.Get(ctx, client.ObjectKey{Namespace: r.task.Namespace, Name: name}, into)
	return err == nil, client.IgnoreNotFound(err)
}
