package operator

import (
	"cmp"
	"context"
	"log/slog"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	discovery "k8s.io/client-go/kubernetes/typed/discovery/v1"
	"k8s.io/client-go/rest"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/informer"
)

// APIServerGuard tracks the Kubernetes API server's addresses, from which charts must not be fetched: the
// configured host, the Service IP and its endpoints. It is safe for concurrent use.
type APIServerGuard struct {
	config *rest.Config
	hosts  []string
	log    *slog.Logger

	lastError string // last logged reason for failing to read the endpoints

	mu        sync.Mutex
	addresses map[string][]netip.Addr // the last successful result for each host and for endpointsSource
}

const guardTimeout = 10 * time.Second // per lookup

// NewAPIServerGuard returns a guard with the current addresses. serviceHost is KUBERNETES_SERVICE_HOST, or empty
// outside a cluster. Lookup failures are not fatal.
func NewAPIServerGuard(ctx context.Context, config *rest.Config, serviceHost string, log *slog.Logger) *APIServerGuard {
	g := &APIServerGuard{config: config, log: log, addresses: map[string][]netip.Addr{}}
	for _, host := range []string{serviceHost, hostOf(config.Host)} {
		if host != "" {
			g.hosts = append(g.hosts, host)
		}
	}
	g.resolveHosts(ctx)
	g.readEndpoints(ctx)
	return g
}

// hostOf extracts the hostname from rest.Config.Host, which is a URL or host[:port].
func hostOf(address string) string {
	if u, err := url.Parse(address); err == nil && u.Hostname() != "" {
		return u.Hostname()
	}
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return strings.Trim(address, "[]")
}

// Deny reports whether addr belongs to the API server, with a description for error messages.
func (g *APIServerGuard) Deny(addr netip.Addr) (string, bool) {
	const description = "the cluster's API server"
	addr = addr.Unmap()
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, addrs := range g.addresses {
		if slices.ContainsFunc(addrs, func(known netip.Addr) bool { return known.Unmap() == addr }) {
			return description, !addr.IsLoopback() // the fetcher has its own policy for loopback addresses
		}
	}
	return description, false
}

func (g *APIServerGuard) set(source string, addrs []netip.Addr) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.addresses[source] = addrs
}

// maxBackoffTicks caps the backoff after failing to read the endpoints.
const maxBackoffTicks = 12

// Run keeps the addresses current until ctx is canceled. It resolves the hosts on every tick and watches the endpoints,
// falling back to polling with backoff. It must not be called concurrently.
func (g *APIServerGuard) Run(ctx context.Context, every time.Duration) {
	pause := every
	endpoints := informer.New(informer.WatchOnly(g.watchEndpoints), informer.Options[*discoveryv1.EndpointSlice]{
		Name: "endpointslices", Quiet: true,
		OnChange: func(_, slice *discoveryv1.EndpointSlice) {
			if slice != nil {
				g.set(endpointsSource, addressesOf(slice))
			}
		},
		OnState: func(ctx context.Context, err error) {
			if err == nil || (async.Sleep(ctx, pause) && g.readEndpoints(ctx)) {
				pause, g.lastError = every, ""
			} else {
				pause = min(2*pause, maxBackoffTicks*every)
			}
		},
	})
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { endpoints.Run(ctx) })
	for async.Sleep(ctx, every) {
		g.resolveHosts(ctx)
	}
}

const (
	apiServerEndpoints = "kubernetes" // the EndpointSlice in the default namespace
	endpointsSource    = ""           // no host has this name
)

func (g *APIServerGuard) watchEndpoints(ctx context.Context) (watch.Interface, error) {
	client, err := discovery.NewForConfig(g.config)
	if err != nil {
		return nil, err
	}
	return client.EndpointSlices(metav1.NamespaceDefault).Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + apiServerEndpoints})
}

// resolveHosts keeps the previous addresses of a host whose lookup fails.
func (g *APIServerGuard) resolveHosts(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, guardTimeout)
	defer cancel()
	for _, host := range g.hosts {
		if addrs, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host); err == nil {
			g.set(host, addrs)
		}
	}
}

// readEndpoints reports whether it succeeded. A failure keeps the previous addresses.
func (g *APIServerGuard) readEndpoints(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, guardTimeout)
	defer cancel()
	var slice *discoveryv1.EndpointSlice
	client, err := discovery.NewForConfig(g.config)
	if err == nil {
		slice, err = client.EndpointSlices(metav1.NamespaceDefault).Get(ctx, apiServerEndpoints, metav1.GetOptions{})
	}
	if err == nil {
		g.set(endpointsSource, addressesOf(slice))
	} else if ctx.Err() == nil {
		g.logOnce(err)
	}
	return err == nil
}

func addressesOf(slice *discoveryv1.EndpointSlice) []netip.Addr {
	var addrs []netip.Addr
	for _, endpoint := range slice.Endpoints {
		for _, text := range endpoint.Addresses {
			if addr, err := netip.ParseAddr(text); err == nil { // the API server only registers IP addresses
				addrs = append(addrs, addr)
			}
		}
	}
	return addrs
}

// logOnce logs a failure to read the endpoints, unless the reason is unchanged.
func (g *APIServerGuard) logOnce(err error) {
	reason := cmp.Or(string(apierrors.ReasonForError(err)), "no response")
	if reason == g.lastError {
		return
	}
	g.lastError = reason
	g.log.Warn("cannot read the API server's endpoints; only its Service IP and configured address are blocked for chart fetches",
		"endpointslice", metav1.NamespaceDefault+"/kubernetes", "reason", reason)
}
