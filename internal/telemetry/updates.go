package telemetry

import (
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/internal/apitype"
)

// updateMetrics are the API server's metrics for automatic updates.
type updateMetrics struct {
	outcomes *prometheus.CounterVec
	review   *prometheus.GaugeVec

	mu       sync.Mutex
	inReview map[string]string
}

func newUpdateMetrics(registry *prometheus.Registry) *updateMetrics {
	m := &updateMetrics{
		outcomes: newCounterVec("zae_portal_auto_updates_total", "Automatic addon updates, by outcome.", "outcome"),
		review:   newGaugeVec("zae_portal_update_needs_review", "1 for each addon whose automatic update is waiting for review.", "name", "reason"),
	}
	registry.MustRegister(m.outcomes, m.review)
	// An alert on an increase misses a series that starts at 1.
	for _, outcome := range []apitype.AutoUpdateOutcome{
		apitype.AutoUpdateStarted, apitype.AutoUpdateInstalled, apitype.AutoUpdateHeld,
		apitype.AutoUpdateRolledBack, apitype.AutoUpdateFailed, apitype.AutoUpdateInterrupted, apitype.AutoUpdateWithdrawn,
	} {
		m.outcomes.WithLabelValues(string(outcome))
	}
	return m
}

// AutoUpdate counts an outcome of an automatic update.
func (p *Portal) AutoUpdate(outcome apitype.AutoUpdateOutcome) {
	p.updates.outcomes.WithLabelValues(string(outcome)).Inc()
}

// UpdatesInReview replaces the set of updates that are waiting for review, which maps addon names to reasons.
func (p *Portal) UpdatesInReview(reasons map[string]string) {
	m := p.updates
	m.mu.Lock()
	defer m.mu.Unlock()
	for name, reason := range m.inReview {
		if reasons[name] != reason {
			m.review.DeleteLabelValues(name, reason)
		}
	}
	for name, reason := range reasons {
		m.review.WithLabelValues(name, reason).Set(1)
	}
	m.inReview = reasons
}
