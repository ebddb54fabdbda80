// Package trace carries a W3C trace context from the CLI through the API to the operator. A parsed context holds only
// IDs, so it is safe to log, regardless of what the client sent.
package trace

import (
	"context"
	"fmt"
	"io"

	"go.opentelemetry.io/otel/propagation"
	oteltrace "go.opentelemetry.io/otel/trace"
)

// Names of HTTP headers.
const (
	// HeaderParent carries the trace context of a request.
	HeaderParent = "Traceparent"
	// HeaderResponse returns the server's trace context, in the same format.
	HeaderResponse = "Traceresponse"
)

// Context identifies a span. The zero value is invalid.
type Context struct {
	Trace   oteltrace.TraceID
	Span    oteltrace.SpanID
	Sampled bool
}

// Parse parses a traceparent header and reports whether it is valid.
func Parse(text string) (Context, bool) {
	ctx := propagation.TraceContext{}.Extract(context.Background(), propagation.MapCarrier{"traceparent": text})
	c := OfSpan(oteltrace.SpanFromContext(ctx))
	return c, c.Valid()
}

// OfSpan returns the context of an OpenTelemetry span.
func OfSpan(span oteltrace.Span) Context {
	sc := span.SpanContext()
	return Context{Trace: sc.TraceID(), Span: sc.SpanID(), Sampled: sc.IsSampled()}
}

// Valid reports whether both IDs are set.
func (c Context) Valid() bool { return c.Trace.IsValid() && c.Span.IsValid() }

// String formats c as a traceparent header, or returns "" if c is invalid.
func (c Context) String() string {
	if !c.Valid() {
		return ""
	}
	return fmt.Sprintf("00-%s-%s-%s", c.Trace, c.Span, oteltrace.TraceFlags(0).WithSampled(c.Sampled))
}

// ID returns the trace ID in hex, or "" if c is invalid.
func (c Context) ID() string {
	if !c.Valid() {
		return ""
	}
	return c.Trace.String()
}

// New starts a sampled trace.
func New(random io.Reader) (Context, error) {
	c := Context{Sampled: true}
	if _, err := io.ReadFull(random, c.Trace[:]); err != nil {
		return Context{}, err
	}
	return c.Child(random)
}

// Child returns a new span in the same trace.
func (c Context) Child(random io.Reader) (Context, error) {
	if _, err := io.ReadFull(random, c.Span[:]); err != nil {
		return Context{}, err
	}
	if !c.Valid() { // the reader returned only zeros
		return Context{}, io.ErrNoProgress
	}
	return c, nil
}

type key struct{}

// With returns a copy of ctx that carries c.
func With(ctx context.Context, c Context) context.Context { return context.WithValue(ctx, key{}, c) }

// From returns the Context that ctx carries, or the zero value.
func From(ctx context.Context) Context {
	c, _ := ctx.Value(key{}).(Context)
	return c
}
