package telemetry

import (
	"os"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/internal/apitype"
)

func TestProblems_AnOutageForInformationRaisesNoAlert(t *testing.T) {
	registry := prometheus.NewPedanticRegistry()
	metrics := newProblemMetrics(registry)
	metrics.list.Store([]apitype.HealthProblem{{Kind: "addon-degraded", Severity: apitype.SeverityInfo, Outage: true}})
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}

	labels := map[string]string{}
	for _, label := range families[0].GetMetric()[0].GetLabel() {
		labels[label.GetName()] = label.GetValue()
	}
	if labels["severity"] != "info" {
		t.Errorf("zae_problem has the labels %v, want the severity info", labels)
	}

	alerts, err := os.ReadFile("../../deploy/monitoring/alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	selectors := strings.Count(string(alerts), "zae_problem")
	withoutInfo := strings.Count(string(alerts), `zae_problem{severity!="info"`)
	if selectors == 0 || withoutInfo != selectors {
		t.Errorf("%d of the alerts' %d selectors of zae_problem exclude the severity info, want all", withoutInfo, selectors)
	}
}
