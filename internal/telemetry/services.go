package telemetry

import (
	"cmp"
	"context"
	"errors"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/service/serviceplan"
)

var (
	servicePhase        = prometheus.NewDesc("zae_service_phase", "1 for the current phase of each service.", []string{"namespace", "kind", "name", "mode", "phase"}, nil)
	backupLastSuccess   = prometheus.NewDesc("zae_service_backup_last_success_timestamp_seconds", "When the latest successful backup finished, or 0 if there is none.", []string{"namespace", "name"}, nil)
	backupDue           = prometheus.NewDesc("zae_service_backup_due_timestamp_seconds", "The first scheduled time that no successful backup has followed.", []string{"namespace", "name"}, nil)
	backupHealthy       = prometheus.NewDesc("zae_service_backup_healthy", "1 if the service's BackedUp condition is true, otherwise 0.", []string{"namespace", "name", "reason"}, nil)
	capabilityReady     = prometheus.NewDesc("zae_capability_ready", "1 if the capability is ready, otherwise 0.", []string{"name", "provenance", "version"}, nil)
	capabilityConsumers = prometheus.NewDesc("zae_capability_consumers", "Services that need the capability.", []string{"name"}, nil)
)

// ServiceSnapshot returns the cached services and capabilities. It is called on each scrape.
type ServiceSnapshot func(context.Context) ([]*servicesv1.Service, []servicesv1.Capability)

// Services holds the metrics of the services controller.
type Services struct{ events *prometheus.CounterVec }

// NewServices registers the metrics with r, unless r is nil.
func NewServices(r prometheus.Registerer, charts func() registry.Stats, snapshot ServiceSnapshot) (*Services, error) {
	s := &Services{newCounterVec("zae_service_events_total", "Events recorded for services and capabilities, by reason.", "reason")}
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
	ch <- backupLastSuccess
	ch <- backupDue
	ch <- backupHealthy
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
		collectBackups(ch, s)
	}
	for _, c := range capabilities {
		ch <- sample(capabilityReady, prometheus.GaugeValue, oneIf(c.Status.Ready), c.Name, c.Status.Provenance, c.Status.InstalledChartVersion)
		ch <- sample(capabilityConsumers, prometheus.GaugeValue, float64(c.Status.Consumers), c.Name)
	}
}

func collectBackups(ch chan<- prometheus.Metric, s *servicesv1.Service) {
	if serviceplan.BackedUpCluster(s) == "" {
		return
	}
	status := cmp.Or(s.Status.Backup, &servicesv1.BackupStatus{})
	var last float64
	if status.LastSuccessfulAt != nil {
		last = float64(status.LastSuccessfulAt.Unix())
	}
	ch <- sample(backupLastSuccess, prometheus.GaugeValue, last, s.Namespace, s.Name)
	if status.DueAt != nil {
		ch <- sample(backupDue, prometheus.GaugeValue, float64(status.DueAt.Unix()), s.Namespace, s.Name)
	}
	c := cmp.Or(meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionBackedUp), &metav1.Condition{Reason: "NotStarted"})
	ch <- sample(backupHealthy, prometheus.GaugeValue, oneIf(c.Status == metav1.ConditionTrue), s.Namespace, s.Name, c.Reason)
}
