package compat

import (
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/api/addons"
)

// TestRecordRelease_PendingChange records the fixture.
func TestStoredAddon_PendingChangeKeepsItsAuthor(t *testing.T) {
	forEachRelease(t, "pending-objects.yaml", func(t *testing.T, path string) {
		addon := decodeAddon(t, readObjects(t, path)[0])
		document, err := addons.Document(addon, addons.Registration{})
		must(t, err)
		pending := document.Pending
		if pending == nil {
			t.Fatal("the addon has no pending change")
		}

		containsJSON(t, `{"changes":["chart"],"installable":true,"changedBy":"admin"}`, toJSON(t, pending))
		if pending.ChangedAt == nil {
			t.Fatal("the pending change has no time")
		}
		if age := pending.ChangedAt.Sub(addon.CreationTimestamp.Time); age < 0 || age > time.Hour {
			t.Errorf("the change was saved at %s, want shortly after %s", pending.ChangedAt, addon.CreationTimestamp)
		}
	})
}
