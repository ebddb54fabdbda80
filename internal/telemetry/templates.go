package telemetry

import (
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
)

var (
	templateInstances = prometheus.NewDesc("zae_template_instances", "Template instances, by phase.", []string{"phase"}, nil)
	templatesHeld     = prometheus.NewDesc("zae_template_prunes_held", "Instances whose deletions need approval.", nil, nil)
	templateWatches   = prometheus.NewDesc("zae_template_watches", "Shared watches on sources and rendered kinds.", nil, nil)
)

// Templates records the template controller's metrics. It is a prometheus.Collector and safe for concurrent use.
type Templates struct {
	objects *prometheus.CounterVec
	renders *prometheus.HistogramVec
	denials prometheus.Counter
	all     []prometheus.Collector
	gauges  atomic.Pointer[func(chan<- prometheus.Metric)]
}

// NewTemplates returns metrics that the caller must register. charts and workers are called on each scrape.
func NewTemplates(charts func() registry.Stats, workers func() worker.Stats) *Templates {
	t := &Templates{
		objects: newCounterVec("zae_template_objects_total", "Objects applied, reverted, pruned or orphaned, by action and kind.", "action", "kind"),
		renders: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "zae_template_render_duration_seconds",
			Help:    "Duration of renders, by result.",
			Buckets: stepBuckets,
		}, []string{"result"}),
		denials: newCounter("zae_template_admission_denials_total", "Requests denied by strict sync."),
	}
	t.all = []prometheus.Collector{t.objects, t.renders, t.denials, chartStats{charts}, workerStats{workers}}
	return t
}

// Watch sets the sources of the gauges.
func (t *Templates) Watch(instances func() (byPhase map[string]int, held int), watches func() int) {
	t.gauges.Store(new(func(ch chan<- prometheus.Metric) {
		byPhase, held := instances()
		for phase, n := range byPhase {
			ch <- sample(templateInstances, prometheus.GaugeValue, float64(n), phase)
		}
		ch <- sample(templatesHeld, prometheus.GaugeValue, float64(held))
		ch <- sample(templateWatches, prometheus.GaugeValue, float64(watches()))
	}))
}

// Describe implements prometheus.Collector.
func (t *Templates) Describe(ch chan<- *prometheus.Desc) {
	ch <- templateInstances
	ch <- templatesHeld
	ch <- templateWatches
	for _, c := range t.all {
		c.Describe(ch)
	}
}

// Collect implements prometheus.Collector.
func (t *Templates) Collect(ch chan<- prometheus.Metric) {
	if gauges := t.gauges.Load(); gauges != nil {
		(*gauges)(ch)
	}
	for _, c := range t.all {
		c.Collect(ch)
	}
}

// Rendered records one render.
func (t *Templates) Rendered(took time.Duration, err error) {
	t.renders.WithLabelValues(resultOf(err)).Observe(took.Seconds())
}

// Changed counts the objects on which an action was taken.
func (t *Templates) Changed(action string, ids []manifest.ID) {
	for _, id := range ids {
		t.objects.WithLabelValues(action, id.Kind).Inc()
	}
}

// Denied counts a request that the webhook denied.
func (t *Templates) Denied() { t.denials.Inc() }
