package addon_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	discovery "k8s.io/client-go/kubernetes/typed/discovery/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/wait"
)

func denies(g *operator.APIServerGuard, addr string) bool {
	_, denied := g.Deny(netip.AddrPortFrom(netip.MustParseAddr(addr), 6443))
	return denied
}

// apiServerIPs returns the API server's non-loopback endpoints.
func apiServerIPs(t *testing.T, config *rest.Config) []string {
	t.Helper()
	c, err := discovery.NewForConfig(config)
	if err != nil {
		t.Fatal(err)
	}
	var addrs []string
	wait.For(t, func() error { // they are registered shortly after startup
		slice, err := c.EndpointSlices("default").Get(t.Context(), "kubernetes", metav1.GetOptions{})
		if client.IgnoreNotFound(err) != nil {
			t.Fatal(err)
		}
		for _, e := range slice.Endpoints {
			for _, a := range e.Addresses {
				if !netip.MustParseAddr(a).IsLoopback() {
					addrs = append(addrs, a)
				}
			}
		}
		if len(addrs) == 0 {
			return fmt.Errorf("the API server has only loopback endpoints: %+v", slice.Endpoints)
		}
		return nil
	})
	return addrs
}

func TestAPIServerGuard_DeniesEveryAddress(t *testing.T) {
	t.Parallel()
	config := clustertest.Config(t)
	apiServerIPs(t, config) // wait until they are registered
	g := operator.NewAPIServerGuard(t.Context(), config, "10.0.0.1", slog.New(slog.DiscardHandler))
	for _, addr := range append(apiServerIPs(t, config), "10.0.0.1", "::ffff:10.0.0.1") {
		if why, denied := g.Deny(netip.AddrPortFrom(netip.MustParseAddr(addr), 6443)); !denied || why != "the cluster's API server" {
			t.Errorf("%s is not denied", addr)
		}
	}
	for _, addr := range []string{"10.0.0.2", "127.0.0.1", "198.51.100.7", "::1"} {
		if denies(g, addr) {
			t.Errorf("%s is the API server's", addr)
		}
	}
}

// It asks the guard for its decisions, and connects to none of these addresses.
func TestAPIServerGuard_AllowsOtherPortsOfItsMachine(t *testing.T) {
	t.Parallel()
	config := clustertest.Config(t)
	machine := netip.MustParseAddr(apiServerIPs(t, config)[0])
	own := netip.MustParseAddrPort(strings.Trim(strings.TrimPrefix(config.Host, "https:"), "/")).Port()
	g := operator.NewAPIServerGuard(t.Context(), config, "", slog.New(slog.DiscardHandler))
	for port, want := range map[uint16]bool{own: true, 10250: true, 2379: true, 443: false, 5432: false, 9000: false} {
		if _, denied := netguard.OnPort(port, g.Deny)(machine); denied != want {
			t.Errorf("port %d is denied: %t, want %t", port, denied, want)
		}
	}
}

func TestAPIServerGuard_ParsesConfiguredHost(t *testing.T) {
	t.Parallel()
	ended, cancel := context.WithCancel(t.Context()) // canceled, so that no request is sent
	cancel()
	for host, addr := range map[string]string{
		"https://10.1.2.3:6443":        "10.1.2.3",
		"https://10.1.2.3":             "10.1.2.3",
		"10.1.2.3:6443":                "10.1.2.3",
		"10.1.2.3":                     "10.1.2.3",
		"https://[fd12::3]:6443":       "fd12::3",
		"[fd12::3]:6443":               "fd12::3",
		"[fd12::3]":                    "fd12::3",
		"https://10.1.2.3:6443/prefix": "10.1.2.3",
	} {
		g := operator.NewAPIServerGuard(ended, &rest.Config{Host: host}, "10.96.0.1", slog.New(slog.DiscardHandler))
		if !denies(g, addr) || !denies(g, "10.96.0.1") {
			t.Errorf("%s is not denied", host)
		}
	}
}

func TestAPIServerGuard_RecoversFromMissingPermission(t *testing.T) {
	t.Parallel()
	config := clustertest.Config(t)
	addrs := apiServerIPs(t, config)
	own := rest.CopyConfig(config)
	own.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:zaentrum:zae-operator"}
	log := &lockedBuffer{}
	g := operator.NewAPIServerGuard(t.Context(), own, "10.0.0.1", slog.New(slog.NewJSONHandler(log, nil)))
	if !denies(g, "10.0.0.1") || denies(g, addrs[0]) {
		t.Errorf("Service %t, endpoint %t", denies(g, "10.0.0.1"), denies(g, addrs[0]))
	}
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { g.Run(ctx, 10*time.Millisecond) })
	defer running.Wait()
	defer stop()
	time.Sleep(200 * time.Millisecond)
	if n := strings.Count(log.String(), "cannot read the API server's endpoints"); n != 1 || !strings.Contains(log.String(), "Forbidden") {
		t.Errorf("logged %d times: %s", n, log)
	}

	c, err := client.New(config, client.Options{Scheme: operator.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	const file = "apiserver-endpoints.yaml"
	role, binding := inFile[rbacv1.Role](t, file, "Role")[0], inFile[rbacv1.RoleBinding](t, file, "RoleBinding")[0]
	for _, o := range []client.Object{&role, &binding} {
		if err := c.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := c.Delete(context.Background(), o); err != nil {
				t.Error(err)
			}
		})
	}
	wait.For(t, func() error { return wait.Equal("the endpoint is denied", denies(g, addrs[0]), true) })
	if n := strings.Count(log.String(), "\n"); n != 1 {
		t.Errorf("%d lines: %s", n, log)
	}
}

func TestAPIServerGuard_WatchesEndpoints(t *testing.T) {
	t.Parallel()
	config := rest.CopyConfig(clustertest.Config(t))
	var gets, watches atomic.Int64
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if r.URL.Query().Has("watch") {
				watches.Add(1)
			} else {
				gets.Add(1)
			}
			return next.RoundTrip(r)
		})
	})
	g := operator.NewAPIServerGuard(t.Context(), config, "", slog.New(slog.DiscardHandler))
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { g.Run(ctx, 10*time.Millisecond) })
	defer running.Wait()
	defer stop()
	wait.For(t, func() error { return wait.Equal("watches", watches.Load(), 1) })
	before := gets.Load()
	time.Sleep(500 * time.Millisecond) // fifty ticks
	if n := gets.Load() - before; n > 1 || watches.Load() != 1 {
		t.Errorf("%d reads and %d watches while nothing changed", n, watches.Load())
	}
	if addrs := apiServerIPs(t, config); !denies(g, addrs[0]) {
		t.Errorf("%s is not denied", addrs[0])
	}
}

func TestAPIServerGuard_BacksOffWhenForbidden(t *testing.T) {
	t.Parallel()
	var requested atomic.Int64
	refusing := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requested.Add(1)
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Forbidden","code":403}`)
	}))
	defer refusing.Close()
	g := operator.NewAPIServerGuard(t.Context(), &rest.Config{Host: refusing.URL}, "", slog.New(slog.DiscardHandler))
	const tick = 10 * time.Millisecond
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	begun := time.Now()
	var running sync.WaitGroup
	running.Go(func() { g.Run(ctx, tick) })
	wait.For(t, func() error {
		if n := requested.Load(); n < 4 {
			return fmt.Errorf("got %d requests, want at least 4", n)
		}
		return nil
	})
	time.Sleep(100 * tick)
	stop()
	running.Wait()
	// Each attempt makes two requests: at startup, after 1, 2, 4 and 8 ticks, and then every 12.
	if n, ticks := requested.Load(), int64(time.Since(begun)/tick); n > 2*(1+6+ticks/12)+2 {
		t.Errorf("asked %d times in %d ticks", n, ticks)
	}
}
