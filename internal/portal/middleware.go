package portal

import (
	"cmp"
	"errors"
	"log/slog"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/health"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/telemetry/trace"
)

// instrument adds panic recovery, metrics and request logging, and sends requests for an addon's host to the proxy. The
// others get security headers and tracing. It records a request's route, but never its query, headers or body.
func (s *Server) instrument(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := s.o.Now()
		o := &httpx.Recorder{ResponseWriter: w}
		handler, end := next, func(string, int) {}
		switch {
		case s.dex.handles(r): // first, so that no addon can have its origin
			handler = s.dex
		case s.proxy.HandlesHost(r): // the response is the application's own, so zae adds no headers
			handler = http.HandlerFunc(s.proxy.ServeHost)
		default:
			r, end = s.startTrace(w, r)
			httpx.SetSecurityHeaders(w.Header(), s.proxy.Origin)
		}
		defer func() {
			if p := recover(); p != nil {
				if p == http.ErrAbortHandler { //nolint:errorlint // net/http panics with this exact value
					o.Code = "aborted"
					s.recordRequest(o, r, s.o.Now().Sub(start))
					end(routeOf(r), o.Status)
					panic(p)
				}

				// The panic value could contain a secret, so log only its type and the stack.
				failed := fault.Recovered(p, "panic")
				if where, ok := errors.AsType[*fault.Panic](failed); ok {
					s.log.Error("panic", telemetry.KeyTrace, trace.From(r.Context()).ID(), "route", r.Pattern, "type", where.Type, "stack", where.Stack)
				}
				if o.Status == 0 {
					httpx.WriteProblem(s.log, o, r, failed)
				}
			}

			s.recordRequest(o, r, s.o.Now().Sub(start))
			end(routeOf(r), o.Status)
		}()

		handler.ServeHTTP(o, r)
	})
}

// startTrace continues the request's trace or starts a new one, and sets the traceresponse header.
func (s *Server) startTrace(w http.ResponseWriter, r *http.Request) (*http.Request, func(string, int)) {
	var parent trace.Context
	if values := r.Header.Values(trace.HeaderParent); len(values) == 1 {
		parent, _ = trace.Parse(values[0])
	}
	tracing := s.o.Tracing
	if isPolled(r.URL.Path) {
		tracing = nil
	}
	span, end := tracing.Request(r.Context(), parent)
	if span.Valid() {
		w.Header().Set(trace.HeaderResponse, span.String())
	}
	return r.WithContext(trace.With(r.Context(), span)), end
}

func isProbe(path string) bool { return path == "/healthz" || path == "/readyz" || path == "/metrics" }

// isPolled reports whether requests for a path would flood the log and the traces of an idle server.
func isPolled(path string) bool { return isProbe(path) || path == health.AddressProbePath }

func routeOf(r *http.Request) string {
	if r.Pattern == "" || r.Pattern == "/" {
		return "none"
	}
	return r.Pattern
}

func (s *Server) recordRequest(o *httpx.Recorder, r *http.Request, took time.Duration) {
	route := routeOf(r)
	if o.Header().Get("Content-Type") == apitype.EventStreamType {
		s.metrics.Streamed(route, o.Status)
	} else {
		s.metrics.Request(route, o.Status, took)
	}
	level := slog.LevelInfo
	if isPolled(r.URL.Path) {
		level = slog.LevelDebug
	}
	attrs := append(make([]slog.Attr, 0, 7),
		slog.String("route", route), slog.Int("status", o.Status), slog.Int64("bytes", o.Bytes), slog.Int64("ms", took.Milliseconds()))
	if span := trace.From(r.Context()); span.Valid() {
		attrs = append(attrs, slog.String(telemetry.KeyTrace, span.ID()))
	}
	if name := cmp.Or(o.Addon, r.PathValue("name")); httpx.ValidName(name) {
		attrs = append(attrs, slog.String(telemetry.KeyAddon, name))
	}
	if o.Code != "" {
		attrs = append(attrs, slog.String("code", o.Code))
	}
	s.log.LogAttrs(r.Context(), level, "request", attrs...)
}
