// Package portal is portal-api, the HTTP door: it manages ZaentrumAddon resources for admins and registers
// the addons that are Ready.
//
// It creates Secrets and never reads one, and it never writes an object of an addon: the resource is all it
// changes. No value of an input or of a Secret, and no text of the API server, which may quote one, reaches
// an answer or a log line.
package portal

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"sync/atomic"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/store"
	"zaentrum.io/zae/internal/telemetry"
)

// Options say how portal-api is set up. Only Registry is required.
type Options struct {
	// Client reaches the cluster, and must not read from a cache: what it reads decides what is written. It is
	// nil outside a cluster. Its scheme is Scheme, or one that holds the same types.
	Client client.WithWatch
	// Namespace is the platform's.
	Namespace string
	// Registry keeps what is registered. The caller closes it, after Run has returned.
	Registry store.Store
	// Auth says whose bearer tokens are believed.
	Auth Auth
	// Page are the files of the settings page, as web.Files has them; nil when the binary was built without it.
	Page fs.FS
	// WebClient is the client that the settings page signs in as; empty means zaentrum-web.
	WebClient string
	// PublicOrigin is where the portal is seen, such as https://media.example.org; slot addresses are made
	// absolute with it.
	PublicOrigin string
	// PlatformServices are the names of the platform's own Services, which no addon may register as its own.
	PlatformServices []string
	// Resolve says where a Service name is reached instead of where the network says: name → host:port. It is
	// for development, where nothing listens behind a Service.
	Resolve map[string]string
	// Deny names addresses that nothing is reached at, beside those that netip knows by itself, such as the API
	// server's, and says what they are. May be nil.
	Deny func(netip.Addr) (why string, denied bool)
	// FetchProxy is the URL of a proxy that chart registries are asked through, and LoopbackRegistries are the host:port of
	// those on a loopback address, for development; as chart.FetcherOptions has them.
	FetchProxy         string
	LoopbackRegistries []string
	// MetricsElsewhere leaves /metrics out of Handler: MetricsServer has them.
	MetricsElsewhere bool
	// Proxy bounds what calls to apps may take.
	Proxy ProxyLimits
	// Audit says how much of the audit is kept.
	Audit AuditLimits
	// Election finds the one replica that registers addons; nil means that there is no other, and this one does.
	Election *Election
	// RefreshInterval is the time after which a registered addon's manifest is read again; 0 means 5 minutes.
	RefreshInterval time.Duration
	// RetryInterval is the time after which a failed registration is tried again, doubled with each failure up
	// to 5 minutes; 0 means one second.
	RetryInterval time.Duration
	// NameInterval is the longest pause between two attempts where a name that the addon wants is taken; 0 means 10 seconds.
	NameInterval time.Duration
	// RequestTimeout bounds the work for one request; 0 means 20 seconds.
	RequestTimeout time.Duration
	// WritesPerSecond and WriteBurst bound how often one caller writes; 0 means 10 a second, and 50 at once.
	WritesPerSecond float64
	WriteBurst      int
	// Streams bounds the event streams that are open at once, StreamsPerCaller those of one caller; 0 means 512 and 32.
	Streams, StreamsPerCaller int
	// Heartbeat is the pause after which an event stream on which nothing happens says so; 0 means 15 seconds.
	Heartbeat time.Duration
	// Tracing sends spans of requests; nil sends none.
	Tracing *telemetry.Tracing
	// Log gets one line per request and one per change of a registration; nil means none.
	Log *slog.Logger
	// Now is the clock; nil means time.Now.
	Now func() time.Time
	// Random is where names of Secrets come from; nil means crypto/rand.
	Random io.Reader
}

// Scheme holds the types that portal-api reads and writes, for the client in Options.
func Scheme() (*runtime.Scheme, error) {
	s := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(s), coordinationv1.AddToScheme(s), corev1.AddToScheme(s), eventsv1.AddToScheme(s), authorizationv1.AddToScheme(s)); err != nil {
		return nil, err
	}
	return s, nil
}

// Server is portal-api. Make one with New.
type Server struct {
	o         Options
	log       *slog.Logger
	now       func() time.Time
	auth      *authenticator
	available *availability
	metrics   *telemetry.Portal
	fetch     *fetcher
	streams   *streams
	listed    *listStreams
	watched   atomic.Pointer[addonWatch] // nil while Run does not run
	own       own
	documents documents
	rates     *rates
	proxy     *proxy
	listings  *listings
	// crossOrigin refuses what the pages of other sites ask for.
	crossOrigin *http.CrossOriginProtection
	audit       *auditor
	page        *page
	handler     http.Handler
}

// New makes a portal-api. It reaches for nothing: the cluster and the issuer may come up later.
func New(o Options) (*Server, error) {
	if o.Registry == nil {
		return nil, errors.New("portal: a database is required")
	}
	if o.Client != nil {
		if o.Namespace == "" {
			return nil, errors.New("portal: a namespace is required")
		}
		for _, object := range []runtime.Object{
			&v1alpha1.ZaentrumAddon{}, &corev1.Secret{}, &authorizationv1.SelfSubjectAccessReview{},
		} {
			if _, _, err := o.Client.Scheme().ObjectKinds(object); err != nil {
				return nil, fmt.Errorf("portal: the client's scheme lacks %T", object)
			}
		}
	}
	var origin *url.URL
	if o.PublicOrigin != "" {
		u, err := url.Parse(o.PublicOrigin)
		origin = u
		if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || u.Path != "" && u.Path != "/" {
			return nil, errors.New("portal: the public origin must look like https://media.example.org")
		}
	}
	for name, to := range o.Resolve {
		if _, _, err := net.SplitHostPort(to); err != nil {
			return nil, fmt.Errorf("portal: the address for %s must be host:port", name)
		}
	}
	if o.Election != nil {
		if o.Election.Identity == "" {
			return nil, errors.New("portal: leader election requires an identity")
		}
		filled := o.Election.withDefaults()
		o.Election = &filled
	}
	if o.RefreshInterval <= 0 {
		o.RefreshInterval = 5 * time.Minute
	}
	if o.RetryInterval <= 0 {
		o.RetryInterval = time.Second
	}
	if o.NameInterval <= 0 {
		o.NameInterval = 10 * time.Second
	}
	if o.RequestTimeout <= 0 {
		o.RequestTimeout = 20 * time.Second
	}
	if o.WritesPerSecond <= 0 {
		o.WritesPerSecond = 10
	}
	if o.WriteBurst <= 0 {
		o.WriteBurst = 50
	}
	if o.Streams <= 0 {
		o.Streams = 512
	}
	if o.StreamsPerCaller <= 0 {
		o.StreamsPerCaller = 32
	}
	if o.Heartbeat <= 0 {
		o.Heartbeat = 15 * time.Second
	}
	if o.WebClient == "" {
		o.WebClient = "zaentrum-web"
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Random == nil {
		o.Random = rand.Reader
	}
	auth, err := newAuthenticator(o.Auth, o.Now, o.Tracing)
	if err != nil {
		return nil, err
	}
	dial := &dialer{resolve: o.Resolve, deny: o.Deny}
	if o.Client != nil {
		dial.namespace = o.Namespace
	}
	s := &Server{
		o: o, log: o.Log, now: o.Now, auth: auth, metrics: telemetry.NewPortal(),
		available: &availability{client: o.Client, namespace: o.Namespace, now: o.Now},
		fetch:     newFetcher(dial, o.Tracing), crossOrigin: http.NewCrossOriginProtection(),
	}
	if origin != nil {
		if err := s.crossOrigin.AddTrustedOrigin(origin.Scheme + "://" + origin.Host); err != nil {
			return nil, errors.New("portal: the public origin must look like https://media.example.org")
		}
	}
	if s.documents, err = newDocuments(); err != nil {
		return nil, err
	}
	if s.listings, err = newListings(&s.o); err != nil {
		return nil, err
	}
	s.streams, s.listed = newStreams(s), newListStreams(s)
	s.rates = newRates(o.WritesPerSecond, o.WriteBurst, o.Now)
	s.o.Registry = &noting{Store: o.Registry, changed: s.streams.registryChanged}
	s.proxy = newProxy(s, dial, origin, o.Proxy)
	if s.page, err = newPage(s, o.Page); err != nil {
		return nil, err
	}
	routes := s.routes()
	s.audit = newAuditor(s, routes)
	s.handler = s.observed(s.front(s.mux(routes)))
	return s, nil
}

// Handler serves the API. It may be used before Run, and after.
func (s *Server) Handler() http.Handler { return s.handler }

// Close ends the connections that are kept to the issuer and to addons, and all streams. The server can still be used, but
// for new streams.
func (s *Server) Close() {
	s.auth.close()
	s.fetch.close()
	s.proxy.close()
	s.listings.close()
}

// routes is the API: every address with what answers it, in the order in which it is documented.
func (s *Server) routes() []route {
	const charts, chart = apitype.PathAddonCharts, apitype.PathAddonCharts + "/{name}"
	refused := []fault.Code{fault.Conflict, fault.Deleting, fault.Refused, fault.TooLarge, fault.Invalid}
	lastEvent := []parameter{{"Last-Event-ID", "The id of the last event received, to resume a stream."}}
	unbuffered := []parameter{{"X-Accel-Buffering", "Always no, so that proxies do not buffer events."}}
	all := []route{
		endpoint(s, route{
			method: "GET", path: charts, id: "getAvailability", who: admin, status: http.StatusOK,
			summary: "Check whether this server can manage chart addons.",
		}, s.availability),
		endpoint(s, route{
			method: "POST", path: charts, id: "createAddonChart", who: chartAdmin, status: http.StatusAccepted,
			summary: "Create or update a chart addon and suspend it for planning.",
			detail: "Values are replaced. Secret inputs are stored in a new Secret and added to those already set. The plan reflects " +
				"this write once observedGeneration reaches the returned generation.",
			codes: append(refused, fault.NameTaken),
		}, s.createChart),
		endpoint(s, route{
			method: "GET", path: chart, id: "getAddonChart", who: chartAdmin, status: http.StatusOK,
			summary: "Get a chart addon's desired state, plan and deployed state.",
			tells:   []parameter{{"ETag", "Identifies the plan. Pass it in If-Match when installing."}},
		}, s.chart),
		endpoint(s, route{
			method: "PATCH", path: chart, id: "patchAddonChart", who: chartAdmin, status: http.StatusAccepted,
			summary: "Update selected fields of a chart addon.",
			detail: "Changing the chart, version or digest suspends the addon for planning, unless the body sets \"suspend\": false. " +
				"Changing the chart or version clears the digest, unless the body sets one.",
			codes: refused,
		}, s.patchChart),
		endpoint(s, route{
			method: "DELETE", path: chart, id: "deleteAddonChart", who: chartAdmin, status: http.StatusOK,
			summary: "Delete a chart addon, its objects and its registration.",
			detail:  "Pass generation to fail if the addon was installed or changed since you read it.",
			query: []parameter{
				{"keepValues", "Set to true to keep the values Secrets and generated values. Defaults to false."},
				{"generation", "Only delete the addon if it is at this generation."},
			},
			codes: refused,
		}, s.deleteChart),
		endpoint(s, route{
			method: "POST", path: chart + "/install", id: "installAddonChart", who: chartAdmin, status: http.StatusAccepted,
			summary: "Install a chart addon's current plan.",
			detail:  "The body is optional. Pass generation or If-Match to fail if the plan has changed since you read it.",
			header:  []parameter{{"If-Match", "Only install if the plan has one of these ETags. * matches any plan."}},
			codes:   append(refused, fault.NoPlan, fault.PlanBlocked),
		}, s.installChart),
		{
			method: "GET", path: chart + "/events", id: "watchAddonChart", who: chartAdmin, status: http.StatusOK, media: apitype.EventStreamType,
			summary: "Stream a chart addon's current state and changes as server-sent events.",
			header:  lastEvent, tells: unbuffered, codes: []fault.Code{fault.Busy, fault.RateLimited},
			handler: s.chartEvents,
		},
		endpoint(s, route{
			method: "GET", path: chart + "/values-secrets", id: "listValuesSecrets", who: chartAdmin, status: http.StatusOK,
			summary: "List the names, keys and creation times of an addon's values Secrets, for use in secretRefs.",
			detail: "Secret data is never returned. The operator records the list when it plans the addon. Secrets kept from a removed addon " +
				"appear once an addon with the same name exists, even a suspended one.",
		}, s.valuesSecrets),
		endpoint(s, route{
			method: "GET", path: chart + "/resource", id: "getAddonResource", who: chartAdmin, status: http.StatusOK,
			summary: "Export an addon's ZaentrumAddon for kubectl apply or a GitOps repository.",
			detail:  "Secret inputs appear as references, never as values.",
		}, s.resource),
		endpoint(s, route{
			method: "GET", path: chart + "/history", id: "getAddonHistory", who: chartAdmin, status: http.StatusOK,
			summary: "List the revisions an addon can roll back to, newest first.",
			detail: "The operator keeps the last 5 revisions that differ in chart, values or secret references. " +
				"To roll back, send a revision's settings in a PATCH.",
		}, s.history),
		endpoint(s, route{
			method: "GET", path: chart + "/versions", id: "getChartVersions", who: chartAdmin, status: http.StatusOK,
			summary: "List the available versions of an addon's chart, newest first.",
			detail: "portal-api queries the registry itself, and caches the result for a minute or a failure for ten seconds. " +
				"A chart referenced by archive URL has no versions; the response has a note instead.",
			codes: []fault.Code{fault.Registry, fault.ChartMissing, fault.Chart},
		}, s.versions),
		endpoint(s, route{
			method: "GET", path: chart + "/event-log", id: "getAddonEventLog", who: chartAdmin, status: http.StatusOK,
			summary: "List the Kubernetes events the operator recorded for an addon, oldest first.",
			detail:  "By default, a cluster keeps events for one hour.",
		}, s.eventLog),
		endpoint(s, route{
			method: "GET", path: apitype.PathCheck, id: "getCheck", who: admin, status: http.StatusOK,
			summary: "Check chart addon support, the operator and the chart registries.",
			detail: "Only the cluster is queried: the operator is checked through its Lease, and a registry through the operator's last pull. " +
				"A check that cannot be determined has the state unknown.",
			codes: []fault.Code{fault.Malformed},
		}, s.check),
		endpoint(s, route{
			method: "GET", path: apitype.PathAddons, id: "listAddons", who: admin, status: http.StatusOK,
			summary: "List all addons, whether installed from a chart or registered by address.",
		}, s.addons),
		{
			method: "GET", path: apitype.PathAddons + "/events", id: "watchAddons", who: admin, status: http.StatusOK, media: apitype.EventStreamType,
			summary: "Stream the addon list as server-sent events, at most once per second.",
			header:  lastEvent, tells: unbuffered, codes: []fault.Code{fault.Busy, fault.RateLimited},
			handler: s.listEvents,
		},
	}
	all = append(append(append(all, s.addressRoutes()...), s.launchpadRoutes()...), s.auditRoutes()...)
	return append(all,
		endpoint(s, route{
			method: "GET", path: apitype.PathSetup, id: "getSetup", who: admin, status: http.StatusOK,
			summary: "Get a registered addon's setup checklist.",
		}, s.setup),
		endpoint(s, route{
			method: "GET", path: apitype.PathDiscovery, id: "discover", who: anybody, status: http.StatusOK,
			summary: "Get the sign-in settings and the manifests of registered addons.",
			codes:   []fault.Code{fault.Database},
		}, s.discovery),
		route{
			method: "GET", path: apitype.PathOpenAPI + ".json", id: "getOpenAPI", status: http.StatusOK,
			summary: "Get this document as JSON.", handler: s.openAPI("application/json", s.documents.json),
		},
		route{
			method: "GET", path: apitype.PathOpenAPI + ".yaml", id: "getOpenAPIYAML", status: http.StatusOK, media: mediaYAML,
			summary: "Get this document as YAML.", handler: s.openAPI(mediaYAML, s.documents.yaml),
		},
		route{method: "GET", path: "/healthz", id: "getHealth", status: http.StatusOK, media: textPlain, summary: "Check liveness.", handler: s.healthy},
		route{
			method: "GET", path: "/readyz", id: "getReadiness", status: http.StatusOK, media: textPlain,
			out: bodyType[apitype.Readiness](), also: map[int]string{http.StatusServiceUnavailable: "The server is not ready."},
			summary: "Check readiness, as text or as JSON depending on the Accept header.", handler: s.ready,
			query: []parameter{{"verbose", "Include the cluster and issuer checks in the text response."}},
		},
		route{
			method: "GET", path: "/metrics", id: "getMetrics", status: http.StatusOK, media: textPlain, codes: []fault.Code{fault.NotFound},
			summary: "Get Prometheus metrics, unless they are served on a separate address.", handler: s.metricsHere,
		},
	)
}

// HTTPServer is a server for Handler on an address, with limits on time and headers.
func (s *Server) HTTPServer(addr string) *http.Server {
	return &http.Server{
		Addr:              addr,
		Handler:           s.handler,
		ReadHeaderTimeout: 10 * time.Second,
		ReadTimeout:       30 * time.Second,
		WriteTimeout:      s.o.RequestTimeout + 30*time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    64 << 10,
		ErrorLog:          slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}
}

// MetricsServer is a server for the metrics alone, for Options.MetricsElsewhere.
func (s *Server) MetricsServer() *http.Server {
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", s.metrics)
	return &http.Server{
		Handler: mux, ReadHeaderTimeout: 10 * time.Second, ReadTimeout: 10 * time.Second, WriteTimeout: 30 * time.Second,
		IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}
}

// metricsHere answers with the metrics, unless they are served elsewhere.
func (s *Server) metricsHere(w http.ResponseWriter, r *http.Request) {
	if s.o.MetricsElsewhere {
		s.problem(w, r, &httpFault{Fault: fault.New(fault.NotFound, "no such endpoint"), status: http.StatusNotFound})
		return
	}
	s.metrics.ServeHTTP(w, r)
}

func (s *Server) healthy(w http.ResponseWriter, _ *http.Request) { writeText(w, http.StatusOK, "ok\n") }

func writeText(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", textPlain)
	w.WriteHeader(status)
	_, _ = io.WriteString(w, text) // a caller that has gone misses nothing
}
