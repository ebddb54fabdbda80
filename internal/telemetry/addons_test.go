package telemetry

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestAddons_BackupMetrics(t *testing.T) {
	addon := func(name string, backups *v1alpha1.AddonBackups) v1alpha1.ZaentrumAddon {
		return v1alpha1.ZaentrumAddon{Name: name, Status: v1alpha1.ZaentrumAddonStatus{Backups: backups}}
	}
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(&addons{from: []Addons{{
		Leading: func() bool { return true }, MissingPermissions: func() int { return 0 },
		List: func(context.Context) ([]v1alpha1.ZaentrumAddon, error) {
			return []v1alpha1.ZaentrumAddon{
				addon("unconfigured", nil),
				addon("healthy", &v1alpha1.AddonBackups{Last: &v1alpha1.Backup{Time: metav1.Unix(100, 0)}, DueAt: new(metav1.Unix(200, 0))}),
				addon("failing", &v1alpha1.AddonBackups{FailedAt: new(metav1.Unix(300, 0)), Repository: v1alpha1.RepositoryHealth{DamagedAt: &metav1.Time{}}}),
			}, nil
		},
	}}})
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var queries string
	for _, file := range []string{"alerts.yaml", "dashboard.json"} {
		text, err := os.ReadFile("../../deploy/monitoring/" + file)
		if err != nil {
			t.Fatal(err)
		}
		queries += string(text)
	}
	got := map[string]float64{}
	for _, family := range families {
		name, ok := strings.CutPrefix(family.GetName(), "zae_addon_backup_")
		if !ok {
			continue
		}
		if !strings.Contains(queries, family.GetName()) {
			t.Errorf("neither the dashboard nor an alert uses %s", family.GetName())
		}
		for _, metric := range family.GetMetric() {
			got[metric.GetLabel()[0].GetValue()+" "+name] = metric.GetGauge().GetValue()
		}
	}
	want := map[string]float64{
		"healthy last_success_timestamp_seconds": 100, "healthy due_timestamp_seconds": 200, "healthy failed": 0,
		"failing last_success_timestamp_seconds": 0, "failing failed": 1,
		"healthy repository_damaged": 0, "failing repository_damaged": 1,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("metrics (-want +got):\n%s", diff)
	}
}
