// Package backups implements the endpoints that back up and restore addons. They create ZaentrumBackupTasks, which the
// operator carries out and clients poll.
package backups

import (
	"context"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Handlers holds the endpoints' dependencies.
type Handlers struct {
	Cluster *cluster.Client
}

// BackUp serves POST /api/portal/addon-backups/backup.
func (h *Handlers) BackUp(c *httpx.Call, in apitype.AddonBackupRequest) (apitype.BackupTask, error) {
	return h.create(c, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionBackup, Addon: in.Addon, Live: in.Live, EndJobs: in.EndJobs})
}

// Skip serves POST /api/portal/addon-backups/skip.
func (h *Handlers) Skip(c *httpx.Call, in apitype.AddonSelector) (apitype.BackupTask, error) {
	return h.create(c, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionSkip, Addon: in.Addon})
}

// List serves POST /api/portal/addon-backups/list.
func (h *Handlers) List(c *httpx.Call, in apitype.AddonSelector) (apitype.BackupTask, error) {
	return h.create(c, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionList, Addon: in.Addon, Origin: in.Origin})
}

// Check serves POST /api/portal/addon-backups/check.
func (h *Handlers) Check(c *httpx.Call, in apitype.CheckRepositoryRequest) (none apitype.BackupTask, _ error) {
	if in.ReadPercent < 0 || in.ReadPercent > 100 {
		return none, httpx.Invalid("readPercent must be between 1 and 100")
	}
	return h.create(c, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionCheck, ReadPercent: in.ReadPercent, Accept: in.AcceptLoss})
}

// Verify serves POST /api/portal/addon-backups/verify.
func (h *Handlers) Verify(c *httpx.Call, in apitype.VerifyBackupRequest) (apitype.BackupTask, error) {
	return h.create(c, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionVerify, Addon: in.Addon, Backup: in.Backup})
}

var backupID = lazy.Regexp(`^[0-9a-f]{8}$`)

var retainedDatabase = lazy.Regexp(`^zae_replaced_[0-9a-f]{8}$`)

// DeleteBackup serves POST /api/portal/addon-backups/delete.
func (h *Handlers) DeleteBackup(c *httpx.Call, in apitype.DeleteBackupRequest) (none apitype.BackupTask, _ error) {
	switch {
	case (in.Backup == "") == (in.Database == ""):
		return none, httpx.Invalid("set either backup or database")
	case in.Database != "" && !retainedDatabase().MatchString(in.Database):
		return none, httpx.Invalid("invalid database: only one that a restore has retained, named zae_replaced_ID, can be deleted")
	}
	return h.create(c, v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionDelete, Addon: in.Addon, Backup: in.Backup, Database: in.Database})
}

// PlanRestore serves POST /api/portal/addon-backups/restore.
func (h *Handlers) PlanRestore(c *httpx.Call, in apitype.RestoreRequest) (none apitype.BackupTask, _ error) {
	byID, byRevision := in.Backup != "", in.Revision != 0
	switch {
	case in.Origin != "" && (byID || byRevision || in.BeforeUpgrade):
		return none, httpx.Invalid("origin cannot be combined with backup, beforeUpgrade or revision")
	case in.Revision < 0:
		return none, httpx.Invalid("revision must be at least 1")
	case byID && byRevision, in.BeforeUpgrade && (byID || byRevision):
		return none, httpx.Invalid("backup, beforeUpgrade and revision are mutually exclusive")
	case in.DataOnly && in.From == "" && in.KeepSecrets != nil && !*in.KeepSecrets:
		return none, httpx.Invalid("dataOnly keeps the secret inputs, so keepSecrets cannot be false")
	}
	if err := checkSource(in); err != nil {
		return none, err
	}
	var shared *v1alpha1.SharedData
	if len(in.Shared) > 0 {
		shared = &v1alpha1.SharedData{Databases: in.Shared}
	}
	return h.create(c, v1alpha1.BackupTaskSpec{
		Action:        v1alpha1.ActionRestore,
		Addon:         in.Addon,
		Backup:        in.Backup,
		BeforeUpgrade: in.BeforeUpgrade,
		Revision:      in.Revision,
		Origin:        in.Origin,
		InPlace:       in.InPlace,
		AllowUnsaved:  in.AllowUnsaved,
		DataOnly:      in.DataOnly || in.From != "",
		From:          in.From,
		KeepSecrets:   in.KeepSecrets,
		Shared:        shared,
	})
}

// checkSource validates the addon whose data a restore copies, if any.
func checkSource(in apitype.RestoreRequest) error {
	switch {
	case in.From == "":
		return nil
	case in.From == in.Addon:
		return httpx.Invalid("from must name another addon").WithHint("to restore the addon's own data, set dataOnly")
	case in.BeforeUpgrade, in.Revision != 0, len(in.Shared) > 0:
		return httpx.Invalid("from cannot be combined with beforeUpgrade, revision or shared")
	}
	return chart.CheckName(in.From)
}

func (h *Handlers) create(c *httpx.Call, spec v1alpha1.BackupTaskSpec) (none apitype.BackupTask, _ error) {
	switch {
	case spec.Backup != "" && !backupID().MatchString(spec.Backup):
		return none, httpx.Invalid("invalid backup ID: it must be 8 hexadecimal digits")
	case spec.Origin != "" && !backupID().MatchString(spec.Origin):
		return none, httpx.Invalid("invalid origin: it must be 8 hexadecimal digits")
	}
	prefix := strings.ToLower(string(spec.Action)) + "-"
	if spec.Addon != "" || (spec.Action != v1alpha1.ActionList && spec.Action != v1alpha1.ActionCheck) {
		if err := chart.CheckName(spec.Addon); err != nil {
			return none, err
		}
		audit.From(c.WriteCtx).SetAddon(spec.Addon)
		prefix = spec.Addon + "-" + prefix
	}
	task := &v1alpha1.ZaentrumBackupTask{Namespace: h.Cluster.Namespace, GenerateName: prefix, Spec: spec}
	if err := h.Cluster.API.Create(c.WriteCtx, task, cluster.FieldManager); err != nil {
		return none, clusterFault(err, "create backup tasks")
	}
	recordTask(c, task)
	return document(task), nil
}

// Get serves GET /api/portal/addon-backups/tasks/{name}.
func (h *Handlers) Get(c *httpx.Call, _ httpx.Empty) (none apitype.BackupTask, _ error) {
	task, err := h.get(c.Ctx, c.Name)
	if err != nil {
		return none, err
	}
	return document(task), nil
}

// Confirm serves POST /api/portal/addon-backups/tasks/{name}/confirm.
func (h *Handlers) Confirm(c *httpx.Call, _ httpx.Empty) (apitype.BackupTask, error) {
	return h.modify(c, func(task *v1alpha1.ZaentrumBackupTask) error {
		switch {
		case task.DeletionTimestamp != nil:
			return fault.New(fault.Deleting, "task %s was canceled", task.Name)
		case task.Spec.Confirmed:
			return nil
		case task.Status.Phase != v1alpha1.BackupPlanned:
			return fault.New(fault.NoPlan, "task %s is not a restore that is waiting for confirmation", task.Name)
		}
		patch := client.MergeFrom(task.DeepCopy())
		task.Spec.Confirmed = true
		metav1.SetMetaDataAnnotation(&task.ObjectMeta, v1alpha1.AnnotationConfirmedBy, audit.From(c.WriteCtx).User())
		return clusterFault(h.Cluster.API.Patch(c.WriteCtx, task, patch, cluster.FieldManager), "patch backup tasks")
	})
}

// GiveUp serves POST /api/portal/addon-backups/tasks/{name}/give-up.
func (h *Handlers) GiveUp(c *httpx.Call, _ httpx.Empty) (apitype.BackupTask, error) {
	return h.modify(c, func(task *v1alpha1.ZaentrumBackupTask) error {
		if phase := task.Status.Phase; phase != v1alpha1.BackupBlocked && phase != v1alpha1.BackupReverting {
			return httpx.Invalid("task %s is not a restore that is blocked", task.Name).WithHint("cancel it instead")
		}
		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"giveUp":true}}`))
		return clusterFault(h.Cluster.API.Patch(c.WriteCtx, task, patch, cluster.FieldManager), "patch backup tasks")
	})
}

// Accept serves POST /api/portal/addon-backups/tasks/{name}/accept.
func (h *Handlers) Accept(c *httpx.Call, _ httpx.Empty) (apitype.BackupTask, error) {
	return h.modify(c, func(task *v1alpha1.ZaentrumBackupTask) error {
		if task.Status.Phase != v1alpha1.BackupUnhealthy || task.DeletionTimestamp != nil {
			return httpx.Invalid("task %s is not a restore that waits for an unhealthy addon", task.Name)
		}
		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"accept":true}}`))
		return clusterFault(h.Cluster.API.Patch(c.WriteCtx, task, patch, cluster.FieldManager), "patch backup tasks")
	})
}

// Cancel serves POST /api/portal/addon-backups/tasks/{name}/cancel.
func (h *Handlers) Cancel(c *httpx.Call, _ httpx.Empty) (apitype.BackupTask, error) {
	return h.modify(c, func(task *v1alpha1.ZaentrumBackupTask) error {
		if task.Status.Phase.Finished() {
			return httpx.Invalid("task %s has already finished (%s)", task.Name, task.Status.Phase)
		}
		return h.delete(c.WriteCtx, task)
	})
}

// Delete serves DELETE /api/portal/addon-backups/tasks/{name}. It is not audited, so it only deletes tasks that change
// nothing.
func (h *Handlers) Delete(c *httpx.Call, _ httpx.Empty) (apitype.BackupTask, error) {
	return h.modify(c, func(task *v1alpha1.ZaentrumBackupTask) error {
		onlyPlans := task.Spec.Action == v1alpha1.ActionRestore && !task.Spec.Confirmed
		if task.Spec.Action != v1alpha1.ActionList && !onlyPlans {
			return httpx.Invalid("task %s is not a list or an unconfirmed restore", task.Name).
				WithHint("cancel it instead")
		}
		return h.delete(c.WriteCtx, task)
	})
}

// modify calls write with the current task, and again after a conflict.
func (h *Handlers) modify(c *httpx.Call, write func(*v1alpha1.ZaentrumBackupTask) error) (out apitype.BackupTask, _ error) {
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		task, err := h.get(c.WriteCtx, c.Name)
		if err != nil {
			return err
		}
		recordTask(c, task)
		err = write(task)
		out = document(task)
		return err
	})
	return out, err
}

func (h *Handlers) get(ctx context.Context, name string) (*v1alpha1.ZaentrumBackupTask, error) {
	task := &v1alpha1.ZaentrumBackupTask{}
	err := h.Cluster.API.Get(ctx, client.ObjectKey{Namespace: h.Cluster.Namespace, Name: name}, task)
	return task, clusterFault(err, "get backup tasks")
}

// delete deletes the task unless it has changed since it was read.
func (h *Handlers) delete(ctx context.Context, task *v1alpha1.ZaentrumBackupTask) error {
	err := h.Cluster.API.Delete(ctx, task, client.Preconditions{ResourceVersion: &task.ResourceVersion})
	task.DeletionTimestamp = new(metav1.NewTime(h.Cluster.Now()))
	return clusterFault(err, "delete backup tasks")
}

func document(task *v1alpha1.ZaentrumBackupTask) apitype.BackupTask {
	return apitype.BackupTask{Name: task.Name, Deleting: task.DeletionTimestamp != nil, Spec: task.Spec, Status: task.Status}
}

// recordTask adds the task to the request's audit entry.
func recordTask(c *httpx.Call, task *v1alpha1.ZaentrumBackupTask) {
	note := "task " + task.Name
	if plan := task.Status.Plan; plan != nil {
		note += ", " + describePlan(plan)
	}
	if task.Spec.Action == v1alpha1.ActionDelete {
		note += ", deletes " + task.Spec.Backup + task.Spec.Database
	}
	if task.Spec.Action == v1alpha1.ActionCheck && task.Spec.Accept {
		note += ", accepts the loss of backups"
	}
	if task.Spec.AllowUnsaved {
		note += ", allows unsaved data"
	}
	entry := audit.From(c.WriteCtx)
	entry.SetAddon(task.Spec.Addon)
	entry.SetNote(note)
}

// clusterFault reports a missing CRD or permission as fault.Unavailable. It returns nil for nil.
func clusterFault(err error, action string) error {
	const hint = "apply this release's CRDs and roles, for example with zae install"
	switch {
	case err == nil:
		return nil
	case cluster.IsObjectMissing(err):
		return fault.New(fault.NotFound, "backup task not found: it was canceled, or it finished and has expired")
	case apierrors.IsForbidden(err):
		return fault.New(fault.Unavailable, "addon backups are not available: portal-api is not allowed to %s", action).
			WithHint(hint)
	}
	if err = cluster.Fault(err, action); fault.CodeOf(err) == fault.Unavailable {
		return fault.New(fault.Unavailable, "addon backups are not available: the ZaentrumBackupTask CRD is not installed").
			WithHint(hint)
	}
	return err
}
