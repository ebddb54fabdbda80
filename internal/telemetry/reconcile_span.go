package telemetry

import (
	"context"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	oteltrace "go.opentelemetry.io/otel/trace"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/telemetry/trace"
)

// ReconcileSpan traces one reconcile. It buffers the steps, so that idle reconciles export nothing.
type ReconcileSpan struct {
	tracing *Tracing
	parent  trace.Context // zero if the spec change was not traced
	span    oteltrace.Span

	mu             sync.Mutex
	steps          []step
	wrote          bool
	done, exported bool
}

type step struct {
	name       string
	start, end time.Time
	err        error
}

type spanKey struct{}

// spanOf returns the span in ctx. The result may be nil; recording on a nil span does nothing.
func spanOf(ctx context.Context) *ReconcileSpan {
	p, _ := ctx.Value(spanKey{}).(*ReconcileSpan)
	return p
}

// Begin starts a reconcile span in the trace that created the addon's current generation.
func (t *Operator) Begin(ctx context.Context, a *v1alpha1.ZaentrumAddon) (context.Context, *ReconcileSpan) {
	p := &ReconcileSpan{tracing: t.tracing}
	p.parent, _ = trace.Parse(a.Traceparent())
	ctx = context.WithValue(ctx, spanKey{}, p)
	if p.tracing != nil {
		ctx, p.span = p.tracing.start(ctx, p.parent, "reconcile", oteltrace.WithAttributes(
			attribute.String("k8s.namespace.name", a.Namespace), attribute.String("zae.addon", a.Name), attribute.Int64("zae.generation", a.Generation),
		))
	}
	return ctx, p
}

// TraceOf returns the trace ID of the reconcile in ctx, or "".
func TraceOf(ctx context.Context) string { return spanOf(ctx).trace() }

func (p *ReconcileSpan) trace() string {
	switch {
	case p == nil:
		return ""
	case p.parent.Valid():
		return p.parent.ID()
	case p.span != nil:
		return p.span.SpanContext().TraceID().String()
	}
	return ""
}

func (p *ReconcileSpan) markWritten() {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.wrote = true
}

// step buffers a step, or exports it directly if the reconcile has already ended.
func (p *ReconcileSpan) step(name string, start, end time.Time, err error) {
	if p == nil || p.span == nil {
		return
	}
	s := step{name, start, end, err}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case !p.done:
		p.steps = append(p.steps, s)
	case p.exported:
		p.send(oteltrace.ContextWithSpan(context.Background(), p.span), s)
	default:
		p.send(p.tracing.within(context.Background(), p.parent), s)
	}
}

// End exports the span if the reconcile wrote something or failed. It returns err with the trace ID attached.
func (p *ReconcileSpan) End(phase v1alpha1.Phase, err error) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done = true
	if p.span != nil && (p.wrote || err != nil) {
		p.exported = true
		for _, s := range p.steps {
			p.send(oteltrace.ContextWithSpan(context.Background(), p.span), s)
		}
		p.span.SetAttributes(attribute.String("zae.phase", string(phase)))
		fail(p.span, err)
		p.span.End()
	}
	p.steps = nil
	if id := p.trace(); err != nil && id != "" {
		return &traced{err, id}
	}
	return err
}

func (p *ReconcileSpan) send(ctx context.Context, s step) {
	_, span := p.tracing.tracer.Start(ctx, s.name, oteltrace.WithTimestamp(s.start))
	fail(span, s.err)
	span.End(oteltrace.WithTimestamp(s.end))
}

// fail records only the error's code, because its message could contain a secret.
func fail(span oteltrace.Span, err error) {
	if err != nil {
		code := string(fault.CodeOf(err))
		span.SetStatus(codes.Error, code)
		span.SetAttributes(attribute.String("error.type", code))
	}
}

// traced is an error with a trace ID for the log.
type traced struct {
	error
	id string
}

func (t *traced) Unwrap() error { return t.error }
