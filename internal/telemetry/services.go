package telemetry

import (
	"cmp"
	"context"
	"errors"

	"github.com/prometheus/client_golang/prometheus"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/chart"
)

var (
	servicePhase        = prometheus.NewDesc("zae_service_phase", "1 for the current phase of each service.", []string{"namespace", "kind", "name", "mode", "phase"}, nil)
	capabilityReady     = prometheus.NewDesc("zae_capability_ready", "1 if the capability is ready, otherwise 0.", []string{"name", "provenance", "version"}, nil)
	capabilityConsumers = prometheus.NewDesc("zae_capability_consumers", "Services that need the capability.", []string{"name"}, nil)
)

// ServiceSnapshot returns the cached services and capabilities. It is called on each scrape.
type ServiceSnapshot func(context.Context) ([]*services.Service, []services.Capability)

// Services holds the metrics of the services controller.
type Services struct{ events *prometheus.CounterVec }

// NewServices registers the metrics with r, unless r is nil.
func NewServices(r prometheus.Registerer, charts func() chart.Stats, snapshot ServiceSnapshot) (*Services, error) {
	s := &Services{prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "zae_service_events_total", Help: "Events recorded for services and capabilities, by reason.",
	}, []string{"reason"})}
	if r == nil {
		return s, nil
	}
	return s, errors.Join(r.Register(s.events), r.Register(chartStats{charts}), r.Register(serviceCollector{snapshot}))
}

// CountEvent counts a recorded event.
func (s *Services) CountEvent(reason string) { s.events.WithLabelValues(reason).Inc() }

type serviceCollector struct{ snapshot ServiceSnapshot }

func (serviceCollector) Describe(ch chan<- *prometheus.Desc) {
	ch <- servicePhase
	ch <- capabilityReady
	ch <- capabilityConsumers
}

func (c serviceCollector) Collect(ch chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), listTimeout)
	defer cancel()
	all, capabilities := c.snapshot(ctx)
	for _, s := range all {
		phase := cmp.Or(string(s.Status.Phase), string(noPhase))
		ch <- sample(servicePhase, prometheus.GaugeValue, 1, s.Namespace, string(s.Kind), s.Name, string(s.Mode()), phase)
	}
	for _, c := range capabilities {
		var ready float64
		if c.Status.Ready {
			ready = 1
		}
		ch <- sample(capabilityReady, prometheus.GaugeValue, ready, c.Name, c.Status.Provenance, c.Status.InstalledChartVersion)
		ch <- sample(capabilityConsumers, prometheus.GaugeValue, float64(c.Status.Consumers), c.Name)
	}
}
