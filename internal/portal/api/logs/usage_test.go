package logs

import (
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

func TestDiskUsage_Database(t *testing.T) {
	addon := &v1alpha1.ZaentrumAddon{}
	addon.Name = "notes"
	binding := servicesv1.Binding{Path: "database", Service: servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}, Key: "uri"}
	addon.Spec.ValuesFrom = []v1alpha1.ValuesSource{binding.ValuesSource(addon.Name)}
	if got := diskUsage(addon)[0]; got.Unknown == "" {
		t.Errorf("without backups: got %+v, want an unknown usage", got)
	}
	addon.Status.Backups = &v1alpha1.AddonBackups{Databases: []v1alpha1.DatabaseUsage{{Service: "postgres/main", UsedBytes: 3, VolumeBytes: 8}}}
	if got := diskUsage(addon)[0]; got.Unknown != "" || got.UsedBytes != 3 || got.LimitBytes != 8 {
		t.Errorf("got %+v, want 3 of 8 bytes", got)
	}
}
