package addonview

import (
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
)

// LastBackupText describes an addon's last complete backup.
func LastBackupText(a *cmdutil.App, backups *v1alpha1.AddonBackups) string {
	if backups.Last == nil {
		return "none"
	}
	return a.Since(&backups.Last.Time) + " (" + backups.Last.ID + ")"
}

func addBackupRows(a *cmdutil.App, t *ui.Table, doc *apitype.AddonChart) {
	if doc.Atomic != nil && doc.Atomic.State == v1alpha1.AtomicRolledBack {
		t.Row("data", "not rolled back"+WithDataHint(doc, doc.Atomic.Revision))
	}
	backups := doc.Backups
	if backups == nil {
		return
	}
	t.Row("last backup", LastBackupText(a, backups))
	if backups.FailedAt != nil {
		t.Row("backup failed", ui.Style(ui.Bad, a.Since(backups.FailedAt)+": "+backups.Error))
	}
	if backups.DueAt != nil && a.Process.Now().Sub(backups.DueAt.Time) > apitype.BackupGrace {
		t.Row("backup overdue", ui.Style(ui.Changed, "scheduled "+a.Since(backups.DueAt)))
	}
	switch repository := backups.Repository; {
	case repository.DamagedAt != nil:
		t.Row("repository", ui.Style(ui.Bad, "damage found "+a.Since(repository.DamagedAt)+": "+repository.Error))
	case repository.Error != "":
		t.Row("repository", ui.Style(ui.Changed, "cannot be checked: "+repository.Error))
	case repository.CheckedAt != nil:
		t.Row("repository", "checked "+a.Since(repository.CheckedAt))
	}
	t.Field("running task", backups.Task)
}

// WithDataHint returns a clause with the command that restores a revision with its data, or "" if no backup was taken
// before the last upgrade. The revision is 0 if it is unknown.
func WithDataHint(doc *apitype.AddonChart, revision int64) string {
	if doc.Backups == nil || doc.Backups.BeforeUpgrade == nil {
		return ""
	}
	hint := "; to roll it back too: zae addon rollback " + doc.Name + " --with-data"
	if revision != 0 { // after this rollback, the default target is another one
		hint += fmt.Sprintf(" --revision %d", revision)
	}
	return hint
}
