package telemetry

import (
	"context"
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
)

// stepFetch is measured outside the engine, because a fetch can outlive its reconcile.
const stepFetch engine.Step = "fetch"

// stepBuckets range from a cache read to the fetch timeout.
var stepBuckets = []float64{.001, .005, .02, .1, .5, 2, 10, 30}

// OperatorOptions configures an Operator. All fields are optional.
type OperatorOptions struct {
	Registerer prometheus.Registerer
	Tracing    *Tracing
	// Chart and Worker are called on each scrape.
	Chart  func() registry.Stats
	Worker func() worker.Stats
}

// Operator records the operator's metrics and spans. It is safe for concurrent use.
type Operator struct {
	tracing *Tracing
	addons  *addons

	steps                               *prometheus.HistogramVec
	applied, pruned, reruns, drifts     *prometheus.CounterVec
	saved, skippedRenders, statusWrites prometheus.Counter
}

// NewOperator registers the metrics. It fails if they are already registered.
func NewOperator(o OperatorOptions) (*Operator, error) {
	if o.Registerer == nil {
		o.Registerer = prometheus.NewRegistry()
	}

	t := &Operator{
		tracing: o.Tracing,
		addons:  &addons{},
		steps: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "zae_step_duration_seconds",
			Help:    "Duration of reconcile steps, by step and result.",
			Buckets: stepBuckets,
		}, []string{"step", "result"}),
		applied:        newCounterVec("zae_objects_applied_total", "Objects created or changed, by kind.", "kind"),
		pruned:         newCounterVec("zae_objects_pruned_total", "Objects deleted because the chart no longer renders them, by kind.", "kind"),
		reruns:         newCounterVec("zae_objects_rerun_total", "Jobs recreated because they changed.", "kind"),
		drifts:         newCounterVec("zae_drift_corrections_total", "Objects restored after an external change or deletion, by kind.", "kind"),
		saved:          newCounter("zae_apply_requests_saved_total", "Apply requests skipped because the object was up to date."),
		skippedRenders: newCounter("zae_settled_looks_total", "Reconciles that skipped rendering because no input had changed."),
		statusWrites:   newCounter("zae_status_writes_total", "Writes of an addon's status."),
	}

	for _, step := range append([]engine.Step{stepFetch}, engine.Steps...) {
		for _, result := range []string{resultOK, resultFailed} {
			t.steps.WithLabelValues(string(step), result)
		}
	}

	collectors := []prometheus.Collector{t.steps, t.applied, t.pruned, t.reruns, t.drifts, t.saved, t.skippedRenders, t.statusWrites, t.addons}
	if o.Chart != nil {
		collectors = append(collectors, chartStats{o.Chart})
	}
	if o.Worker != nil {
		collectors = append(collectors, workerStats{o.Worker})
	}

	for _, c := range collectors {
		if err := o.Registerer.Register(c); err != nil {
			return nil, err
		}
	}
	return t, nil
}

// InitKinds initializes the per-kind counters to 0, so that rate() sees their first increase.
func (t *Operator) InitKinds(kinds ...string) {
	for _, kind := range kinds {
		for _, v := range []*prometheus.CounterVec{t.applied, t.pruned, t.drifts} {
			v.WithLabelValues(kind)
		}
	}
	t.reruns.WithLabelValues("Job")
}

const (
	resultOK     = "ok"
	resultFailed = "failed"
)

func resultOf(err error) string {
	if err != nil {
		return resultFailed
	}
	return resultOK
}

// Step starts timing a reconcile step.
func (t *Operator) Step(ctx context.Context, step engine.Step) (end func(error)) {
	start := time.Now()
	return func(err error) {
		now := time.Now()
		if errors.Is(err, context.Canceled) {
			return // shutting down
		}
		t.steps.WithLabelValues(string(step), resultOf(err)).Observe(now.Sub(start).Seconds())
		spanOf(ctx).step(string(step), start, now, err)
	}
}

// Fetch starts timing a chart fetch, which may outlive its reconcile.
func (t *Operator) Fetch(ctx context.Context) (end func(error)) { return t.Step(ctx, stepFetch) }

// Applied records the result of an apply.
func (t *Operator) Applied(ctx context.Context, r apply.Report) {
	count(t.applied, r.Applied)
	count(t.reruns, r.Rerun)
	for _, d := range r.Drifted {
		t.drifts.WithLabelValues(d.ID.Kind).Inc()
	}
	t.saved.Add(float64(len(r.Unchanged)))
	if len(r.Applied)+len(r.Rerun) > 0 {
		spanOf(ctx).markWritten()
	}
}

// Recreated counts objects that were restored after an external deletion.
func (t *Operator) Recreated(ids []manifest.ID) { count(t.drifts, ids) }

// Pruned counts pruned objects.
func (t *Operator) Pruned(ctx context.Context, ids []manifest.ID) {
	count(t.pruned, ids)
	if len(ids) > 0 {
		spanOf(ctx).markWritten()
	}
}

// RenderSkipped counts a reconcile that skipped rendering, and one saved apply request for each of its objects.
func (t *Operator) RenderSkipped(objects int) {
	t.skippedRenders.Inc()
	t.saved.Add(float64(objects))
}

// StatusWritten counts a status patch.
func (t *Operator) StatusWritten(ctx context.Context) {
	t.statusWrites.Inc()
	spanOf(ctx).markWritten()
}

func count(v *prometheus.CounterVec, ids []manifest.ID) {
	for _, id := range ids {
		v.WithLabelValues(id.Kind).Inc()
	}
}
