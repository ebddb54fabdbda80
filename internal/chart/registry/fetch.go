package registry

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"net/netip"
	"path"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/fault"
)

// DefaultTimeout is the default time limit for one fetch.
const DefaultTimeout = 30 * time.Second

// DefaultCacheBytes is the default size of the archive cache.
const DefaultCacheBytes = 512 << 20

// FetcherOptions configure a Fetcher. The zero value pulls anonymously and caches in memory.
type FetcherOptions struct {
	// CacheDir persists archives across restarts. It must not be shared between processes.
	CacheDir string
	// CacheBytes limits the cache size. It defaults to DefaultCacheBytes.
	CacheBytes int64
	// AllowLoopback lists loopback registries (host:port) that may be contacted, even over plain HTTP. For development
	// only.
	AllowLoopback []string
	// Deny optionally forbids more addresses, such as the Kubernetes API server's. It is called concurrently, for every
	// connection.
	Deny func(netip.AddrPort) (why string, denied bool)
	// Timeout limits one fetch, including all its requests. It defaults to DefaultTimeout.
	Timeout time.Duration
	// Proxy applies to all but loopback registries.
	Proxy ProxyOptions
	// UserLogin uses the user's Helm or Docker login for OCI registries, unless RegistryConfig is set.
	UserLogin bool
	// RegistryConfig is the path of a Docker config.json with credentials for OCI registries. The file is read again
	// when a registry rejects them, so it can be rotated without a restart.
	RegistryConfig string
	// Trust optionally lists who must have signed the charts.
	Trust *trust.Policy
	// Builtin optionally has a directory for each chart under BuiltinRepository.
	Builtin fs.FS
	// Now defaults to time.Now.
	Now func() time.Time
	// Sleep waits between retries. It defaults to a timer.
	Sleep func(context.Context, time.Duration) error
	// Random returns the retry jitter in [0, 1). It defaults to rand.Float64.
	Random func() float64

	// Overrides for Push and tests.
	roots    *x509.CertPool
	resolver *net.Resolver
	outside  func(netip.Addr) bool // exempts addresses from netguard.RefuseAddress
}

func (o *FetcherOptions) defaults() {
	if o.CacheBytes <= 0 {
		o.CacheBytes = DefaultCacheBytes
	}
	if o.Timeout <= 0 {
		o.Timeout = DefaultTimeout
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Sleep == nil {
		o.Sleep = sleep
	}
	if o.Random == nil {
		o.Random = rand.Float64
	}
}

// Fetcher downloads and caches chart archives. It is safe for concurrent use.
type Fetcher struct {
	transport *guardedTransport
	cache     *cache
	parsed    chart.LoadCache
	keychain  registryConfig
	userLogin bool
	trust     *trust.Policy
	builtin   func() (map[string]builtinChart, error) // packs them on first use
	timeout   time.Duration
	stats     counts
	now       func() time.Time
	pullers   pullers
	// base is the context for all fetches. A fetch is shared, so one caller must not be able to cancel it.
	base context.Context
	stop context.CancelFunc

	mu      sync.Mutex
	flights map[request]*flight
	closed  bool
	running sync.WaitGroup
}

// flight is an in-progress fetch shared by concurrent callers.
type flight struct {
	done    chan struct{}
	archive *chart.Archive
	err     error
}

// NewFetcher returns a Fetcher, which the caller must close.
func NewFetcher(o FetcherOptions) (*Fetcher, error) {
	o.defaults()
	if _, err := registryConfig(o.RegistryConfig).load(); err != nil {
		return nil, err
	}
	c, err := newGuardedTransport(o)
	if err != nil {
		return nil, err
	}
	store, err := newStore(o.CacheDir, o.CacheBytes, o.Now)
	if err != nil {
		return nil, fmt.Errorf("chart cache: %w", err)
	}
	f := &Fetcher{
		builtin:   sync.OnceValues(func() (map[string]builtinChart, error) { return packBuiltin(o.Builtin) }),
		transport: c,
		cache:     &cache{store: store},
		parsed:    chart.NewLoadCache(),
		keychain:  registryConfig(o.RegistryConfig),
		userLogin: o.UserLogin && o.RegistryConfig == "",
		trust:     o.Trust,
		timeout:   o.Timeout,
		now:       o.Now,
		flights:   map[request]*flight{},
	}
	f.base, f.stop = context.WithCancel(context.Background())
	return f, nil
}

// Close cancels running fetches and waits for them.
func (f *Fetcher) Close() error {
	f.mu.Lock()
	f.closed = true
	f.mu.Unlock()
	f.stop()
	f.running.Wait()
	f.transport.base.CloseIdleConnections()
	return nil
}

// Fetch returns the archive for src. If src pins a digest that is cached for the same reference and version, the
// registry is not contacted. Otherwise the cached archive is revalidated.
//
// Error codes are Invalid (bad src), ChartMissing, Digest, Registry (unavailable and not cached), Chart (not a chart,
// too large or at a forbidden address), Unverified (refused by the trust policy) and Internal.
func (f *Fetcher) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.wait(ctx, src, false)
}

// Resolve is like Fetch, for callers that need only the digest and the signature. Bytes may be nil. It reports an
// archive that the trust policy refuses in Signature, not as an error.
func (f *Fetcher) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.wait(ctx, src, true)
}

func (f *Fetcher) wait(ctx context.Context, src v1alpha1.ChartSource, digestOnly bool) (*chart.Archive, error) {
	req, err := newRequest(src)
	if err != nil {
		return nil, err
	}
	req.digestOnly, req.origin = digestOnly, chart.OriginsIn(ctx).Of(src.Ref)
	req.stored = chart.StoredIn(ctx)
	return f.await(ctx, req)
}

func (f *Fetcher) await(ctx context.Context, req request) (*chart.Archive, error) {
	fl, err := f.join(req)
	if err != nil {
		return nil, err
	}
	select {
	case <-fl.done:
		return fl.archive, fl.err
	case <-ctx.Done():
		return nil, fault.New(fault.Registry, "chart %s: fetch canceled", req).WithHint(hintWait).WithCause(ctx.Err())
	}
}

// join returns the running fetch for req, starting one if needed.
func (f *Fetcher) join(req request) (*flight, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	if f.closed {
		return nil, errors.New("the chart fetcher is closed")
	}
	if fl, ok := f.flights[req]; ok {
		return fl, nil
	}

	fl := &flight{done: make(chan struct{})}
	f.flights[req] = fl
	f.running.Go(func() {
		ctx, cancel := context.WithTimeout(f.base, f.timeout)
		defer cancel()
		defer func() {
			if p := recover(); p != nil { // a registry response must not crash the process
				fl.archive, fl.err = nil, fault.Recovered(p, "chart %s: internal error while fetching", req)
			}
			f.mu.Lock()
			delete(f.flights, req)
			f.mu.Unlock()
			close(fl.done)
		}()

		var how outcome
		ctx = f.transport.retries.withDeadline(ctx, f.timeout)
		fl.archive, how, fl.err = f.fetch(ctx, req)
		f.stats.count(how, fl.archive)
		if fl.err == nil {
			fl.archive, fl.err = f.applyPolicy(ctx, req, fl.archive)
		}
	})

	return fl, nil
}

// request is a validated chart source.
type request struct {
	ref        chart.Reference
	name       string       // set if ref is a repository index
	index      bool         // the request is for the repository's index itself
	image      string       // set if ref is a container image: its name as the user spelled it
	version    string       // empty for an archive URL
	digest     string       // empty if not pinned
	digestOnly bool         // the caller does not need the bytes
	origin     chart.Origin // set if a repository listed ref
	stored     string       // the archive, if it is stored in the cluster
}

func newRequest(src v1alpha1.ChartSource) (request, error) {
	ref, err := chart.ParseReference(src.Ref)
	if err != nil {
		return request{}, err
	}
	if err := cmp.Or(chart.CheckVersion(src.Version), chart.CheckDigest(src.Digest)); err != nil {
		return request{}, err
	}
	req := request{ref: ref, digest: src.Digest}
	if ref.Scheme == chart.SchemeOCI {
		if ref.Tag != "" {
			return request{}, fault.New(fault.Invalid, "chart %s has a tag in its reference", ref).
				WithHint("move the tag to the version field")
		}
		if src.Version == "" {
			return request{}, chart.NeedsVersion(ref)
		}
		req.version = src.Version
	}
	return req, nil
}

// key is the cache key, which excludes the digest.
func (req request) key() string {
	return req.ref.URL() + "\x00" + path.Join(req.name, chart.TagOf(req.version))
}

// subject names what is requested, at the start of an error.
func (req request) subject() string {
	if req.image != "" {
		return "image " + req.image
	}
	if req.index {
		return "repository index " + req.String()
	}
	return "chart " + req.String()
}

// String returns the reference and version for display.
func (req request) String() string {
	if req.name != "" {
		return strings.TrimSpace(req.name+" "+req.version) + " in " + req.ref.String()
	}
	if req.version == "" {
		return req.ref.String()
	}
	return req.ref.String() + " " + req.version
}

func (f *Fetcher) fetch(ctx context.Context, req request) (*chart.Archive, outcome, error) {
	if req.stored != "" || req.ref.Host == chart.InternalHost {
		return f.fetchWithoutRegistry(req)
	}

	known := f.cache.records(req.key())
	if req.digest != "" {
		for i, r := range known {
			if r.matches(req.digest) {
				if data, ok := f.cache.blob(r.Archive, req); ok {
					if i >= maxRecords/2 { // only records near the end risk eviction
						f.cache.touch(req.key(), r)
					}
					return f.parsed.Archive(data, r.Archive), cached, nil
				}
			}
		}
	}

	var g result
	var err error
	switch {
	case req.name != "":
		g, err = f.fetchIndexed(ctx, req, known)
	case req.ref.Scheme == chart.SchemeOCI:
		g, err = f.fetchOCI(ctx, req, known)
	default:
		g, err = f.fetchHTTPS(ctx, req, known)
	}

	if err != nil {
		fl, outage := f.explain(req, err)
		if outage && req.digest == "" {
			if a := f.staleArchive(known, req, fl); a != nil {
				return a, stale, nil
			}
		}
		return nil, failed, f.withAvailableVersions(ctx, req, known, fl)
	}

	if req.digest != "" && !g.record.matches(req.digest) {
		return nil, failed, digestMismatch(req, g.record)
	}
	if len(known) == 0 || known[0] != g.record {
		f.cache.addRecord(req.key(), g.record)
	}
	return f.parsed.Archive(g.data, g.record.Archive), g.outcome, nil
}

type result struct {
	data    []byte
	record  record
	outcome outcome
}

// staleArchive returns the newest cached archive, or nil if there is none.
func (f *Fetcher) staleArchive(known []record, req request, why *fault.Fault) *chart.Archive {
	for _, r := range known {
		if data, ok := f.cache.blob(r.Archive, req); ok {
			a := f.parsed.Archive(data, r.Archive)
			a.Stale = why.Message
			return a
		}
	}
	return nil
}

func digestMismatch(req request, got record) *fault.Fault {
	what := "archive " + got.Archive
	if got.Manifest != "" {
		what += ", manifest " + got.Manifest
	}
	return fault.New(fault.Digest, "chart %s does not match digest %s (got %s)", req, req.digest, what).
		WithHint("the version was republished or the digest belongs to another chart; review the chart and update the digest")
}
