package addons

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestBackupsOf_OffersNoneFromALostRepository(t *testing.T) {
	for takenAt, want := range map[int64]bool{1: false, 3: true} {
		addon := &v1alpha1.ZaentrumAddon{}
		addon.Status.Backups = &v1alpha1.AddonBackups{
			Last: &v1alpha1.Backup{Time: metav1.Unix(takenAt, 0)}, Repository: v1alpha1.RepositoryHealth{LostAt: new(metav1.Unix(2, 0))},
		}
		if offered := backupsOf(addon).Last != nil; offered != want {
			t.Errorf("the backup from %d is offered: %t", takenAt, offered)
		}
	}
}
