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
	addresses map[string]guarded // the last successful result for each host and for endpointsSource
}

const guardTimeout = 10 * time.Second // per lookup

// NewAPIServerGuard returns a guard with the current addresses. serviceHost is KUBERNETES_SERVICE_HOST, or empty
// outside a cluster. Lookup failures are not fatal.
func NewAPIServerGuard(ctx context.Context, config *rest.Config, serviceHost string, log *slog.Logger) *APIServerGuard {
	g := &APIServerGuard{config: config, log: log, addresses: map[string]guarded{}}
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

// controlPlanePorts are those of etcd, the API server, the kubelet and the other components, including the ports that k3s,
// RKE2, MicroK8s and Talos add.
var controlPlanePorts = []uint16{
	2379, 2380, 2381, 2382, 6443, 6444, 9345, 10248, 10249, 10250, 10255, 10256, 10257, 10258, 10259, 16443, 19001, 25000, 50000, 50001,
}

// Deny reports whether target belongs to the control plane, with a description for error messages. An endpoint's other
// ports are allowed, because on a small cluster that machine also serves registries and databases.
func (g *APIServerGuard) Deny(target netip.AddrPort) (string, bool) {
	const description = "the cluster's API server"
	addr := target.Addr().Unmap()
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, known := range g.addresses {
		samePort := slices.Contains(known.ports, target.Port()) || known.ports == nil || target.Port() == 0
		if samePort && slices.ContainsFunc(known.addrs, func(a netip.Addr) bool { return a.Unmap() == addr }) {
			return description, !addr.IsLoopback() // the fetcher has its own policy for loopback addresses
		}
	}
	return description, false
}

type guarded struct {
	addrs []netip.Addr
	ports []uint16 // nil means all
}

func (g *APIServerGuard) set(source string, addresses guarded) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.addresses[source] = addresses
}

// maxBackoffTicks caps the backoff after failing to read the endpoints.
const maxBackoffTicks = 12

// Run keeps the addresses current until ctx is canceled. It resolves the hosts on every tick and watches the endpoints,
// falling back to polling with backoff. It must not be called concurrently.
func (g *APIServerGuard) Run(ctx context.Context, every time.Duration) {
	pause := every
	endpoints := informer.New(informer.WatchOnly(g.watchEndpoints), informer.Options[*discoveryv1.EndpointSlice]{
		Name:  "endpointslices",
		Quiet: true,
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
			g.set(host, guarded{addrs: addrs})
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

func addressesOf(slice *discoveryv1.EndpointSlice) guarded {
	var addrs []netip.Addr
	for _, endpoint := range slice.Endpoints {
		for _, text := range endpoint.Addresses {
			if addr, err := netip.ParseAddr(text); err == nil { // the API server only registers IP addresses
				addrs = append(addrs, addr)
			}
		}
	}
	ports := slices.Clone(controlPlanePorts)
	for _, p := range slice.Ports {
		if p.Port == nil { // all ports
			return guarded{addrs: addrs}
		}
		ports = append(ports, uint16(*p.Port))
	}
	return guarded{addrs, ports}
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
