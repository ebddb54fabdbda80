package addonbackup

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
)

var today = time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)

// backupOf returns the snapshots ID/precopy, ID/pvc/files and ID/record.
func backupOf(id string, daysAgo int, uid types.UID, cause v1alpha1.BackupCause, revision int64) (snapshots []snapshot) {
	rec := &record{Backup: v1alpha1.Backup{ID: id, Addon: "notes", Cause: cause, Revision: revision, Version: "1.0.0", Data: []string{"pvc/files"}, LeftOut: []string{"redis/cache"}}}
	rec.Addon.UID = uid
	for _, tags := range [][]string{partTags("notes", id, partPrecopy), partTags("notes", id, "pvc/files"), recordTags(rec)} {
		s := snapshot{Time: today.AddDate(0, 0, -daysAgo), Host: "media", Tags: tags}
		s.ID, s.Summary.Bytes = id+"/"+s.value(tagPart), 10
		snapshots = append(snapshots, s)
	}
	return snapshots
}

func TestCompleteBackups(t *testing.T) {
	elsewhere := backupOf("other", 0, "a", "Request", 1)
	for i := range elsewhere {
		elsewhere[i].Host = "other"
	}
	snapshots := slices.Concat(backupOf("older", 2, "a", "Request", 1), backupOf("newer", 1, "a", "Upgrade", 2),
		backupOf("interrupted", 0, "a", "Request", 2)[:2], backupOf("damaged", 0, "a", "Request", 2)[2:], elsewhere)
	complete, damaged := completeBackups(snapshots, "media")
	if len(complete) != 2 || complete[1].ID != "older" || !slices.Equal(damaged, []string{"damaged"}) {
		t.Fatalf("got %+v and %v", complete, damaged)
	}
	if b := complete[0]; b.ID != "newer" || b.Bytes != 10 || b.Cause != v1alpha1.CauseUpgrade || b.Revision != 2 || b.Version != "1.0.0" || b.LeftOut[0] != "redis/cache" {
		t.Errorf("got %+v", b)
	}
}

func TestExpiredSnapshots(t *testing.T) {
	a := &v1alpha1.ZaentrumAddon{ObjectMeta: metav1.ObjectMeta{Namespace: "media", Name: "notes", UID: "now"}}
	a.Status.History = []v1alpha1.Installation{{Revision: 5, Ready: true}, {Revision: 4}, {Revision: 3, Ready: true}}
	snapshots := slices.Concat(
		backupOf("before-restore", 40, "now", "Restore", 5)[1:], backupOf("last", 50, "now", "Schedule", 5),
		backupOf("expired", 51, "now", "Schedule", 5)[1:], backupOf("rollback-target", 60, "now", "Request", 3)[1:],
		backupOf("expired-target", 61, "now", "Request", 3)[1:], backupOf("before-upgrade", 70, "now", "Upgrade", 2)[1:],
		backupOf("expired-upgrade", 80, "now", "Upgrade", 1)[1:], backupOf("lost-cluster", 400, "earlier", "Schedule", 9)[1:],
		backupOf("recent", 29, "now", "Restore", 5)[1:], backupOf("running", 1, "now", "Request", 5)[:2], backupOf("abandoned", 3, "now", "Request", 5)[:2],
	)
	got := strings.Join(expiredSnapshots(snapshots, a, Options{Retention: "30d"}.expiry(today), today), " ")
	want := "before-restore/pvc/files before-restore/record last/precopy expired/pvc/files expired/record expired-target/pvc/files expired-target/record " +
		"expired-upgrade/pvc/files expired-upgrade/record abandoned/precopy abandoned/pvc/files"
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
