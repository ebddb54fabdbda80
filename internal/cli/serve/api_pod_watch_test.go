package serve

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/portal/cluster"
)

// fakeKubernetes serves the watches of one Service and its pod over HTTP/2, on an in-memory network.
type fakeKubernetes struct {
	// watchTime ends each watch, as the real server does routinely. delay is how long a request is queued first.
	watchTime, delay time.Duration
	// frozen drops all that clients send, and keeps their connections open.
	frozen atomic.Bool
}

func (k *fakeKubernetes) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !async.Sleep(r.Context(), k.delay) {
		return
	}

	kind, content := "Service", `"spec": {"selector": {"app": "web"}, "ports": [{"port": 80, "protocol": "TCP", "targetPort": 3000}]}`
	if strings.HasSuffix(r.URL.Path, "/pods") {
		kind, content = "Pod", `"status": {"podIPs": [{"ip": "192.0.2.1"}], "conditions": [{"type": "Ready", "status": "True"}]}`
	}

	w.Header().Set("Content-Type", "application/json")
	if r.URL.Query().Has("sendInitialEvents") {
		const event = `{"type": %q, "object": {"apiVersion": "v1", "kind": %q, "metadata": {"resourceVersion": "1", %s}, %s}}`
		metadata := fmt.Sprintf(`"namespace": "zae", "name": "web", "labels": {"app": "web", %q: "web"}`, v1alpha1.LabelAddon)
		_, _ = fmt.Fprintf(w, event, "ADDED", kind, metadata, content)
		_, _ = fmt.Fprintf(w, event, "BOOKMARK", kind, `"annotations": {"k8s.io/initial-events-end": "true"}`, content)
	}
	_ = http.NewResponseController(w).Flush() // the client may have disconnected
	async.Sleep(r.Context(), k.watchTime)
}

type freezingConn struct {
	net.Conn
	frozen *atomic.Bool
}

func (c freezingConn) Write(p []byte) (int, error) {
	if c.frozen.Load() {
		return len(p), nil
	}
	return c.Conn.Write(p)
}

// watch returns a function that reports whether the proxy would connect to the pod instead of its Service.
func (k *fakeKubernetes) watch(t *testing.T) (usesPod func() bool) {
	t.Helper()
	server := httptest.NewTestServer(t, k)
	server.EnableHTTP2 = true
	server.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug) // handshakes fail while it is frozen
	network := server.Client().Transport.(*http.Transport)
	config := &rest.Config{Host: "https://example.com", Insecure: true}
	config.Dial = func(ctx context.Context, kind, address string) (net.Conn, error) {
		conn, err := network.DialTLSContext(ctx, kind, address)
		if err != nil {
			return nil, err
		}
		return freezingConn{conn.(*tls.Conn).NetConn(), &k.frozen}, nil // client-go does its own handshake
	}

	mapper := meta.NewDefaultRESTMapper(nil)
	for _, kind := range []string{"Pod", "Service"} {
		mapper.Add(corev1.SchemeGroupVersion.WithKind(kind), meta.RESTScopeNamespace)
	}
	api, err := podWatchClient(config, client.Options{Mapper: mapper})
	if err != nil {
		t.Fatal(err)
	}

	endpoints := (&cluster.Client{Namespace: "zae", Log: slog.New(slog.NewTextHandler(t.Output(), nil)), Now: time.Now}).NewEndpoints(api)
	go endpoints.Run(t.Context())
	t.Cleanup(func() { time.Sleep(time.Minute) }) // lets client-go's timers expire
	return func() bool {
		synctest.Wait()
		_, ok := endpoints.Pick("web", 80)
		return ok
	}
}

// expectFor checks a condition ten times in each second of the fake clock.
func expectFor(t *testing.T, duration time.Duration, what string, holds func() bool) {
	t.Helper()
	for started := time.Now(); time.Since(started) < duration; time.Sleep(100 * time.Millisecond) {
		if !holds() {
			t.Fatalf("after %s: want that %s", time.Since(started), what)
		}
	}
}

func TestPodWatch_UsesServiceTenSecondsAfterSilentLoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		kubernetes := &fakeKubernetes{watchTime: time.Hour}
		usesPod := kubernetes.watch(t)
		time.Sleep(time.Second)
		expectFor(t, time.Minute, "the proxy uses the pod", usesPod)

		kubernetes.frozen.Store(true)
		time.Sleep(10 * time.Second)
		expectFor(t, 5*time.Minute, "the proxy uses the Service", func() bool { return !usesPod() })

		kubernetes.frozen.Store(false)
		time.Sleep(2 * time.Minute)
		expectFor(t, time.Minute, "the proxy uses the pod again", usesPod)
	})
}

func TestPodWatch_KeepsPodWhileServerIsBusy(t *testing.T) {
	for name, kubernetes := range map[string]*fakeKubernetes{
		"slow renewals":                       {watchTime: time.Minute, delay: 1500 * time.Millisecond},
		"requests slower than a ping timeout": {watchTime: time.Hour, delay: 20 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				usesPod := kubernetes.watch(t)
				time.Sleep(kubernetes.delay + time.Second)
				expectFor(t, 5*time.Minute, "the proxy uses the pod", usesPod)
			})
		})
	}
}
