package operator

import (
	"context"
	"log/slog"
	"maps"
	"net"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	discovery "k8s.io/client-go/kubernetes/typed/discovery/v1"
	"k8s.io/client-go/rest"
)

// APIServerGuard tracks the Kubernetes API server's addresses, from which charts must not be fetched (contract §3): the
// configured host, the Service IP and its endpoints. It is safe for concurrent use.
type APIServerGuard struct {
	config *rest.Config
	hosts  []string
	log    *slog.Logger

	byHost        map[string][]netip.Addr // last successful DNS results
	endpointAddrs []netip.Addr
	lastError     string // last logged reason for failing to read the endpoints

	denied atomic.Pointer[map[netip.Addr]bool]
}

const guardTimeout = 10 * time.Second // per refresh

// NewAPIServerGuard returns a guard with the current addresses. serviceHost is KUBERNETES_SERVICE_HOST, or empty
// outside a cluster. Lookup failures are not fatal.
func NewAPIServerGuard(ctx context.Context, config *rest.Config, serviceHost string, log *slog.Logger) *APIServerGuard {
	g := &APIServerGuard{config: config, log: log, byHost: map[string][]netip.Addr{}}
	for _, host := range []string{serviceHost, hostOf(config.Host)} {
		if host != "" {
			g.hosts = append(g.hosts, host)
		}
	}
	g.refresh(ctx, true)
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
	return "the cluster's API server", (*g.denied.Load())[addr.Unmap()]
}

// maxBackoffTicks caps the backoff after failing to read the endpoints.
const maxBackoffTicks = 12

// Run keeps the addresses current until ctx is canceled. It resolves the hosts on every tick and watches the endpoints,
// falling back to polling with backoff. It must not be called concurrently.
func (g *APIServerGuard) Run(ctx context.Context, every time.Duration) {
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	var events <-chan watch.Event // nil while there is no watch
	var stop func()
	received := false // the current watch has delivered an event
	pause, left := 0, 0
	restart := func() { events, stop = g.watch(ctx); received = false }
	restart()
	defer func() { stop() }()
	for {
		select {
		case e, open := <-events:
			if slice, ok := e.Object.(*discoveryv1.EndpointSlice); ok && open && e.Type != watch.Deleted {
				g.endpointAddrs, g.lastError, received = addressesOf(slice), "", true
				g.publish()
				continue
			}
			stop()
			events, stop = nil, func() {}
			if !open && received { // normal watch timeout; failures are retried on a later tick
				restart()
			}
		case <-ticker.C:
			if left--; events == nil && left < 0 {
				restart()
			}
			known := g.refresh(ctx, events == nil && left < 0)
			switch {
			case events != nil || known:
				pause, left = 0, 0
			case left < 0:
				pause = min(max(1, 2*pause), maxBackoffTicks)
				left = pause
			}
		case <-ctx.Done():
			return
		}
	}
}

// watch returns a nil channel if the endpoints cannot be watched.
func (g *APIServerGuard) watch(ctx context.Context) (<-chan watch.Event, func()) {
	nothing := func() {}
	client, err := discovery.NewForConfig(g.config)
	if err != nil {
		return nil, nothing
	}
	watching, err := client.EndpointSlices(metav1.NamespaceDefault).Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + apiServerEndpoints})
	if err != nil {
		return nil, nothing
	}
	return watching.ResultChan(), watching.Stop
}

const apiServerEndpoints = "kubernetes" // the EndpointSlice in the default namespace

// refresh resolves the hosts, optionally reads the endpoints, and reports whether it read them. A failed lookup keeps
// the previous addresses.
func (g *APIServerGuard) refresh(ctx context.Context, endpoints bool) (known bool) {
	ctx, cancel := context.WithTimeout(ctx, guardTimeout)
	defer cancel()
	for _, host := range g.hosts {
		if addrs, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host); err == nil {
			g.byHost[host] = addrs
		}
	}
	if endpoints {
		if addrs, err := g.endpoints(ctx); err == nil {
			g.endpointAddrs, g.lastError, known = addrs, "", true
		} else if ctx.Err() == nil {
			g.logOnce(err)
		}
	}
	g.publish()
	return known
}

// publish makes the current addresses visible to Deny.
func (g *APIServerGuard) publish() {
	denied := map[netip.Addr]bool{}
	for _, addrs := range g.byHost {
		for _, addr := range addrs {
			denied[addr.Unmap()] = true
		}
	}
	for _, addr := range g.endpointAddrs {
		denied[addr] = true
	}
	// The fetcher has its own policy for loopback addresses.
	maps.DeleteFunc(denied, func(addr netip.Addr, _ bool) bool { return addr.IsLoopback() })
	g.denied.Store(&denied)
}

func (g *APIServerGuard) endpoints(ctx context.Context) ([]netip.Addr, error) {
	client, err := discovery.NewForConfig(g.config)
	if err != nil {
		return nil, err
	}
	slice, err := client.EndpointSlices(metav1.NamespaceDefault).Get(ctx, apiServerEndpoints, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	return addressesOf(slice), nil
}

func addressesOf(slice *discoveryv1.EndpointSlice) []netip.Addr {
	var addrs []netip.Addr
	for _, endpoint := range slice.Endpoints {
		for _, text := range endpoint.Addresses {
			if addr, err := netip.ParseAddr(text); err == nil { // the API server only registers IP addresses
				addrs = append(addrs, addr.Unmap())
			}
		}
	}
	return addrs
}

// logOnce logs a failure to read the endpoints, unless the reason is unchanged.
func (g *APIServerGuard) logOnce(err error) {
	reason := string(apierrors.ReasonForError(err))
	if reason == "" {
		reason = "no response"
	}
	if reason == g.lastError {
		return
	}
	g.lastError = reason
	g.log.Warn("cannot read the API server's endpoints; only its Service IP and configured address are blocked for chart fetches",
		"endpointslice", metav1.NamespaceDefault+"/kubernetes", "reason", reason)
}
