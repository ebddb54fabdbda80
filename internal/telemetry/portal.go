package telemetry

import (
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Portal records the API's metrics. It is safe for concurrent use.
type Portal struct {
	serve         http.Handler
	requests      *prometheus.CounterVec
	seconds       *prometheus.HistogramVec
	registrations *prometheus.CounterVec
	streams       prometheus.Gauge
	streamEnds    *prometheus.CounterVec
	proxied       *prometheus.CounterVec
	proxying      *prometheus.GaugeVec
	registering   prometheus.Gauge
	updates       *updateMetrics
	problems      *problemMetrics
}

// Results of a proxied request.
const (
	ProxyAnswered    = "answered"
	ProxyUnreachable = "unreachable"
	ProxyLate        = "late"
	ProxyFailed      = "failed"  // the app sent an incomplete or invalid response
	ProxyAborted     = "aborted" // the client disconnected
)

// Results of an addon registration.
const (
	RegistrationNew       = "registered"
	RegistrationUnchanged = "unchanged"
	RegistrationFailed    = "failed"
)

// NewPortal returns a Portal with its own Prometheus registry.
func NewPortal() *Portal {
	registry := prometheus.NewRegistry()
	p := &Portal{
		serve:    promhttp.HandlerFor(registry, promhttp.HandlerOpts{}),
		requests: newCounterVec("zae_portal_requests_total", "HTTP requests, by route and status.", "route", "status"),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "zae_portal_request_seconds",
			Help:    "HTTP request duration, by route.",
			Buckets: []float64{.005, .02, .1, .5, 2, 10, 30},
		}, []string{"route"}),
		registrations: newCounterVec("zae_portal_registrations_total", "Attempts to register a chart addon, by result.", "result"),
		streams: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "zae_portal_event_streams",
			Help: "Open event streams.",
		}),
		streamEnds: newCounterVec("zae_portal_event_streams_ended_total", "Closed event streams, by reason.", "reason"),
		proxied:    newCounterVec("zae_portal_proxied_total", "Requests proxied to apps, by route and result.", "route", "result"),
		proxying:   newGaugeVec("zae_portal_proxying", "Proxied requests in flight, including streams and WebSockets, by route.", "route"),
	}

	p.registering = prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "zae_portal_registering",
		Help: "1 if this replica is the leader for addon registration, otherwise 0.",
	})
	registry.MustRegister(p.registering, p.requests, p.seconds, p.registrations, p.streams, p.streamEnds, p.proxied, p.proxying)
	p.updates, p.problems = newUpdateMetrics(registry), newProblemMetrics(registry)
	registry.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))

	for _, result := range []string{RegistrationNew, RegistrationUnchanged, RegistrationFailed} {
		p.registrations.WithLabelValues(result)
	}

	for _, reason := range []string{StreamEnded, StreamGone, StreamExpired, StreamSlow} {
		p.streamEnds.WithLabelValues(reason)
	}
	return p
}

// Registering records whether this replica is the registration leader.
func (p *Portal) Registering(leader bool) { p.registering.Set(oneIf(leader)) }

// Request records a completed request. route must be a pattern, not a URL.
func (p *Portal) Request(route string, status int, took time.Duration) {
	p.requests.WithLabelValues(route, strconv.Itoa(status)).Inc()
	p.seconds.WithLabelValues(route).Observe(took.Seconds())
}

// Streamed counts a closed event stream as a request, without skewing the latency histogram.
func (p *Portal) Streamed(route string, status int) {
	p.requests.WithLabelValues(route, strconv.Itoa(status)).Inc()
}

// Proxying counts a proxied request as in flight until done is called.
func (p *Portal) Proxying(route string) (done func()) {
	open := p.proxying.WithLabelValues(route)
	open.Inc()
	return open.Dec
}

// Proxied records the result of a proxied request.
func (p *Portal) Proxied(route, result string) { p.proxied.WithLabelValues(route, result).Inc() }

// Registration records the result of an addon registration.
func (p *Portal) Registration(result string) { p.registrations.WithLabelValues(result).Inc() }

// Reasons for closing an event stream.
const (
	StreamEnded   = "ended"
	StreamGone    = "gone" // the client disconnected
	StreamExpired = "expired"
	StreamSlow    = "slow"
)

// StreamOpened counts an event stream as open until ended is called.
func (p *Portal) StreamOpened() (ended func(reason string)) {
	p.streams.Inc()
	return func(reason string) {
		p.streams.Dec()
		p.streamEnds.WithLabelValues(reason).Inc()
	}
}

// ServeHTTP serves the metrics.
func (p *Portal) ServeHTTP(w http.ResponseWriter, r *http.Request) { p.serve.ServeHTTP(w, r) }
