package view

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

// LastBackupText describes an addon's last complete backup.
func LastBackupText(a *cmdutil.App, backups *v1alpha1.AddonBackups) string {
	text := "none"
	if backups.Last != nil {
		text = a.Since(&backups.Last.Time) + " (" + backups.Last.ID + ")"
		if backups.Last.BeforeLoss != "" {
			text += ", after a database lost its data"
		} else if backups.Last.WasUnhealthy() {
			text += ", while the addon was not healthy"
		}
	}
	if earlier := backups.Predecessor; earlier != nil {
		text += "; an earlier addon of this name was backed up " + a.Since(&earlier.Time) + " (" + earlier.ID + ")"
	}
	switch {
	case len(backups.Missing) > 0:
		text += "; vanished from the repository: " + strings.Join(backups.Missing, ", ")
	case backups.Repository.LostAt != nil:
		text += "; the repository was lost " + a.Since(backups.Repository.LostAt)
	}
	return text
}

func (t *statusTable) addBackups() {
	a := t.app
	doc := t.doc
	if t.details {
		t.addWarning("backup", doc.BackupWarning)
	} else if doc.BackupWarning != "" {
		t.Row("backup", ui.Style(ui.Changed, "off"))
	}
	if doc.Atomic != nil && doc.Atomic.State == v1alpha1.AtomicRolledBack {
		t.Row("data", ui.Advice("not rolled back"+WithDataHint(doc, doc.Atomic.Revision)))
	}

	backups := doc.Backups
	if backups == nil {
		return
	}
	t.Row("last backup", LastBackupText(a, backups))
	if backups.FailedAt != nil {
		t.Row("backup failed", ui.Advice(ui.Style(ui.Bad, a.Since(backups.FailedAt)+": "+backups.Error)))
	}
	if backups.DueAt != nil && a.Process.Now().Sub(backups.DueAt.Time) > apitype.BackupGrace {
		t.Row("backup overdue", ui.Style(ui.Changed, "scheduled "+a.Since(backups.DueAt)))
	}

	switch repository := backups.Repository; {
	case repository.SecretMissingAt != nil:
		t.Row("repository", ui.Style(ui.Bad, "its Secret is missing, or has no RESTIC_PASSWORD"))
	case repository.LostAt != nil:
		t.Row("repository", ui.Advice(ui.Style(ui.Bad, "missing or replaced; to accept that: zae addon backups --check --accept-loss")))
	case repository.DamagedAt != nil:
		t.Row("repository", ui.Advice(ui.Style(ui.Bad, "damage found "+a.Since(repository.DamagedAt)+": "+repository.Error)))
	case repository.Error != "":
		t.Row("repository", ui.Advice(ui.Style(ui.Changed, "cannot be checked: "+repository.Error)))
	case repository.CheckedAt != nil && t.details:
		t.Row("repository", "checked "+a.Since(repository.CheckedAt))
	}

	if cause := backups.Repository.SyncError; cause != "" {
		t.Row("repository", ui.Advice(ui.Style(ui.Changed, "lacks the latest changes: "+cause)))
	}
	if trial := backups.Trial; trial != nil && trial.Error != "" {
		t.Row("trial restore", ui.Advice(ui.Style(ui.Bad, "failed "+a.Since(&trial.Time)+": "+trial.Error)))
	} else if trial != nil && t.details {
		t.Row("trial restore", "passed "+a.Since(&trial.Time)+" ("+trial.Backup+")")
	}

	for _, d := range backups.RetainedDatabases {
		t.Row("old database", ui.Advice(d.Name+" on "+d.Service+"; to delete it: zae addon backups "+doc.Name+" --delete-database "+d.Name))
	}

	t.Field("running task", backups.Task)
}

// WithDataHint returns a clause with the command that restores a revision with its data, or "" if no backup was taken
// before the last upgrade. The revision is 0 if it is unknown. If the status names no backup of the revision, only the
// repository can tell whether it has one, so the clause has the command that lists them.
func WithDataHint(doc *apitype.AddonChart, revision int64) string {
	if doc.Backups == nil || doc.Backups.BeforeUpgrade == nil {
		return ""
	}
	isOfRevision := func(b *v1alpha1.Backup) bool { return b != nil && b.Revision == revision }
	if revision != 0 && !isOfRevision(doc.Backups.BeforeUpgrade) && !isOfRevision(doc.Backups.Last) {
		return "; to look for a backup of that version: zae addon backups " + doc.Name
	}

	hint := "; to roll it back too: zae addon rollback " + doc.Name + " --with-data"
	if revision != 0 { // after this rollback, the default target is another one
		hint += fmt.Sprintf(" --revision %d", revision)
	}
	return hint
}
