package telemetry

import (
	"strconv"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/internal/apitype"
)

// problemMetrics exports the latest list of problems.
type problemMetrics struct {
	desc *prometheus.Desc
	list atomic.Value // of []apitype.HealthProblem
}

func newProblemMetrics(registry *prometheus.Registry) *problemMetrics {
	m := &problemMetrics{desc: prometheus.NewDesc("zae_problem", "1 for each current problem.", []string{"kind", "name", "severity", "silenced"}, nil)}
	registry.MustRegister(m)
	return m
}

func (m *problemMetrics) Describe(to chan<- *prometheus.Desc) { to <- m.desc }

func (m *problemMetrics) Collect(to chan<- prometheus.Metric) {
	problems, _ := m.list.Load().([]apitype.HealthProblem)
	for _, p := range problems {
		silenced := strconv.FormatBool(!p.SilencedUntil.IsZero())
		to <- prometheus.MustNewConstMetric(m.desc, prometheus.GaugeValue, 1, p.Kind, p.Object.Name, string(p.Severity), silenced)
	}
}

// Problems replaces the list of problems. The caller must not modify it afterwards.
func (p *Portal) Problems(list []apitype.HealthProblem) { p.problems.list.Store(list) }
