package view

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestWithDataHint_NeedsABackupOfTheRevision(t *testing.T) {
	doc := &apitype.AddonChart{Name: "notes"}
	doc.Backups = &v1alpha1.AddonBackups{BeforeUpgrade: &v1alpha1.Backup{Revision: 2}, Last: &v1alpha1.Backup{Revision: 3}}
	for revision, want := range map[int64]string{
		0: "; to roll it back too: zae addon rollback notes --with-data",
		1: "; to look for a backup of that version: zae addon backups notes",
		2: "; to roll it back too: zae addon rollback notes --with-data --revision 2",
		3: "; to roll it back too: zae addon rollback notes --with-data --revision 3",
	} {
		if got := WithDataHint(doc, revision); got != want {
			t.Errorf("revision %d: got %q, want %q", revision, got, want)
		}
	}
}
