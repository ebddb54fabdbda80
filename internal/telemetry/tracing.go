package telemetry

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/sdk/resource"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	oteltrace "go.opentelemetry.io/otel/trace"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/telemetry/trace"
)

// Tracing exports spans over OTLP/HTTP. A nil *Tracing is valid and exports nothing.
type Tracing struct {
	provider *sdktrace.TracerProvider
	tracer   oteltrace.Tracer
}

// TracingOptions configures a Tracing.
type TracingOptions struct {
	// Endpoint is the collector's base URL. If empty, the OTEL_EXPORTER_OTLP_* variables are used.
	Endpoint         string
	Service, Version string
	Log              *slog.Logger
}

// TracingEnabled reports whether an endpoint is configured and the environment does not disable tracing.
func TracingEnabled(endpoint string, env func(string) string) bool {
	if strings.EqualFold(env("OTEL_SDK_DISABLED"), "true") || strings.EqualFold(env("OTEL_TRACES_EXPORTER"), "none") {
		return false
	}
	return endpoint != "" || env("OTEL_EXPORTER_OTLP_ENDPOINT") != "" || env("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") != ""
}

// NewTracing sets up tracing without contacting the collector. Spans that cannot be exported are dropped.
func NewTracing(ctx context.Context, o TracingOptions) (*Tracing, error) {
	var options []otlptracehttp.Option
	if o.Endpoint != "" {
		u, err := url.Parse(o.Endpoint)
		if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
			return nil, fault.New(fault.Usage, "invalid OTLP endpoint: expected a URL such as http://host:4318").
				WithHint("set credentials in OTEL_EXPORTER_OTLP_HEADERS")
		}
		options = append(options, otlptracehttp.WithEndpointURL(u.JoinPath("v1", "traces").String()))
	}
	otel.SetLogger(logr.FromSlogHandler(o.Log.Handler())) // reports invalid OTEL_* variables
	out := &sender{log: o.Log}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(error) { out.lost() }))
	exporter, err := otlptracehttp.New(ctx, options...)
	if err != nil {
		return nil, fmt.Errorf("traces: %w", err)
	}
	out.SpanExporter = exporter
	res, err := resource.New(ctx, resource.WithAttributes(
		attribute.String("service.name", o.Service), attribute.String("service.version", o.Version),
	), resource.WithFromEnv(), resource.WithTelemetrySDK())
	if err != nil && !errors.Is(err, resource.ErrPartialResource) { // tolerate a malformed OTEL_RESOURCE_ATTRIBUTES
		return nil, fmt.Errorf("traces: %w", err)
	}
	provider := sdktrace.NewTracerProvider(sdktrace.WithBatcher(out), sdktrace.WithResource(res))
	return &Tracing{provider: provider, tracer: provider.Tracer("zaentrum.io/zae")}, nil
}

const closeTimeout = 5 * time.Second

// Close flushes pending spans.
func (t *Tracing) Close() {
	if t == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	_ = t.provider.Shutdown(ctx) // the exporter has already logged any failure
}

// within returns a context whose spans are children of parent, if it is valid.
func (t *Tracing) within(ctx context.Context, parent trace.Context) context.Context {
	if !parent.Valid() {
		return ctx
	}
	flags := oteltrace.TraceFlags(0).WithSampled(parent.Sampled)
	return oteltrace.ContextWithRemoteSpanContext(ctx, oteltrace.NewSpanContext(oteltrace.SpanContextConfig{
		TraceID:    parent.Trace,
		SpanID:     parent.Span,
		TraceFlags: flags,
		Remote:     true,
	}))
}

func (t *Tracing) start(ctx context.Context, parent trace.Context, name string, o ...oteltrace.SpanStartOption) (context.Context, oteltrace.Span) {
	return t.tracer.Start(t.within(ctx, parent), name, o...)
}

// Request starts a server span, in a new trace if parent is invalid. It returns a new trace context even if tracing is
// disabled.
func (t *Tracing) Request(ctx context.Context, parent trace.Context) (trace.Context, func(route string, status int)) {
	if t == nil {
		return childOrNew(parent), func(string, int) {}
	}
	_, span := t.start(ctx, parent, "request", oteltrace.WithSpanKind(oteltrace.SpanKindServer))
	return trace.OfSpan(span), func(route string, status int) {
		span.SetName(route)
		span.SetAttributes(attribute.String("http.route", route), attribute.Int("http.response.status_code", status))
		if status >= 500 {
			span.SetStatus(codes.Error, "")
		}
		span.End()
	}
}

// Call starts a client span and returns the context to propagate. The returned function ends the span, and takes the
// HTTP status (0 if there is none) and a result. Any result except "" and ProxyAnswered marks the span as failed.
func (t *Tracing) Call(parent trace.Context, name string) (trace.Context, func(status int, result string)) {
	if t == nil || !parent.Valid() {
		return childOrNew(parent), func(int, string) {}
	}
	_, span := t.start(context.Background(), parent, name, oteltrace.WithSpanKind(oteltrace.SpanKindClient))
	return trace.OfSpan(span), func(status int, result string) {
		if status != 0 {
			span.SetAttributes(attribute.Int("http.response.status_code", status))
		}
		if result != "" && result != ProxyAnswered {
			span.SetStatus(codes.Error, result)
			span.SetAttributes(attribute.String("error.type", result))
		}
		span.End()
	}
}

// childOrNew returns a span in parent's trace, or in a new one. Reading from crypto/rand cannot fail.
func childOrNew(parent trace.Context) trace.Context {
	start := trace.New
	if parent.Valid() {
		start = parent.Child
	}
	c, _ := start(rand.Reader)
	return c
}

// sender logs once when exports start failing and once when they recover. It never logs the collector's response.
type sender struct {
	sdktrace.SpanExporter
	log     *slog.Logger
	failing atomic.Bool
}

// ExportSpans handles errors itself, so that the SDK does not log each one.
func (s *sender) ExportSpans(ctx context.Context, spans []sdktrace.ReadOnlySpan) error {
	if err := s.SpanExporter.ExportSpans(ctx, spans); err != nil {
		s.lost()
	} else if s.failing.CompareAndSwap(true, false) {
		s.log.Info("trace export recovered")
	}
	return nil
}

func (s *sender) lost() {
	if s.failing.CompareAndSwap(false, true) {
		s.log.Warn("trace export failed; spans are being dropped")
	}
}
