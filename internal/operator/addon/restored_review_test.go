package addon_test

import (
	"encoding/json"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// recordNotes starts a backup of notes, and returns the addon in its record. No pod runs, so the backup never finishes.
func (h *fixture) recordNotes() *v1alpha1.ZaentrumAddon {
	h.Helper()
	h.secret("backups", "", map[string]string{"RESTIC_PASSWORD": "unused"})
	task := &v1alpha1.ZaentrumBackupTask{
		Namespace: h.namespace, Name: "backup",
		Spec: v1alpha1.BackupTaskSpec{Action: v1alpha1.ActionBackup, Addon: "notes"},
	}
	h.must(h.Create(h.Context(), task))
	blob := &corev1.Secret{}
	h.waitFor("the record", func() bool {
		return h.exists(blob, fmt.Sprintf("%s%.8s-record.json.000", v1alpha1.ReservedPrefix, task.UID))
	})
	var record struct{ Addon *v1alpha1.ZaentrumAddon }
	h.must(json.Unmarshal(blob.Data["data"], &record))
	return record.Addon
}

func TestRestoredChart_FollowsAMovedTagOnlyIfTheAddonDid(t *testing.T) {
	t.Parallel()
	for name, reviewed := range map[string]bool{"reviewed": true, "never reviewed": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			lost := newFixture(t, withRepository)
			lost.publishNotes("1.0.0", "saved")
			a := lost.addon("notes", "notes", "1.0.0")
			if reviewed {
				a.Spec.Suspend = true
				lost.create(a, v1alpha1.PhasePlanned)
				lost.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
				lost.waitPhase("notes", v1alpha1.PhaseReady)
			} else {
				lost.create(a, v1alpha1.PhaseReady)
			}
			recorded := lost.recordNotes()

			h := newFixture(t, withRepository)
			h.publishNotes("1.0.0", "saved")
			recorded.Spec.Chart = h.addon("notes", "notes", "1.0.0").Spec.Chart // each fixture has its own registry
			if status := h.restoreRecordedNotes(recorded); status.Phase != v1alpha1.BackupSucceeded {
				t.Fatalf("the restore ended with %+v", status)
			}
			h.waitRendered("saved")

			h.publishNotes("1.0.0", "moved")
			if !reviewed {
				h.backups.Repository = "" // no pod can take a backup before an upgrade
				h.replaceOperator(nil)
				h.waitRendered("moved")
				return
			}
			h.triggerReconcile("notes", 1)
			h.waitMessage("notes", v1alpha1.PhaseReady, "keeping the reviewed content")
			if h.exists(&corev1.ConfigMap{}, "moved") {
				t.Error("the restored addon runs the new content of its tag")
			}
		})
	}
}
