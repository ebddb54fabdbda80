package e2e

import (
	"crypto/sha1"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidc"
)

// TestPage_Isolation serves a recording addon under several names, behind two API replicas. The portal and the addons
// are on one site, as they usually are, so SameSite does not separate them.
func TestPage_Isolation(t *testing.T) {
	var addon recordingAddon
	pod, log := httptest.NewServer(&addon), httptest.NewServer(http.HandlerFunc(addon.serveLog))
	t.Cleanup(func() { pod.CloseClientConnections(); pod.Close(); log.Close() })
	front := httptest.NewUnstartedServer(nil)
	t.Cleanup(front.Close)
	_, port, _ := net.SplitHostPort(front.Listener.Addr().String())
	portal := "http://zaentrum.localhost:" + port
	apps := []string{"--apps-url", "http://apps.zaentrum.localhost:" + port, "--apps-issuer", portal + "/api/portal/identity"}
	h := &pageHarness{ingress: &ingress{url: portal}, control: &control{url: log.URL}}
	h.oidcHarness = newOIDCHarnessWith(t, oidc.Options{}, options{
		first: true, operatorArgs: apps,
		apiArgs: append([]string{"--public-origin", portal, "--resolve", "*=" + pod.Listener.Addr().String()}, apps...),
	})
	second, err := h.AddAPI(h.ctx, "--session-lifetime", "5s")
	h.must(err)

	// The replicas take turns, unless a request names one. Only the addon brief gets its sessions from the second.
	var requests atomic.Int32
	front.Config.Handler = &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		useSecond := requests.Add(1)%2 == 0
		if named := r.In.URL.Query().Get("replica"); named != "" {
			useSecond = named == "second"
		}
		if r.In.URL.Path == "/.zae/callback" {
			useSecond = strings.HasPrefix(r.In.Host, "brief.")
		}
		replica := h.URL
		if useSecond {
			replica = second
		}
		r.SetURL(&url.URL{Scheme: "http", Host: strings.TrimPrefix(replica, "http://")})
		r.Out.Host = r.In.Host
	}}
	front.Start()

	routes := map[string]string{"spy": "", "notes": ", publicPaths: [/public]", "brief": "", "staff": ", access: Roles, roles: [zaentrum-admin]"}
	for name, rule := range routes {
		h.publish(name, "1.0.0", "one")
		h.apply(fmt.Sprintf("{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s}, "+
			"spec: {chart: {ref: %q, version: 1.0.0}, route: {mode: Isolated%s}}}", name, h.ref(name), rule))
	}
	token, err := h.provider.Token("admin", "zae")
	h.must(err)
	wait.For(h, "all addons have a tile", func() error {
		tiles, _ := h.request(token, http.MethodGet, "/api/portal/tiles", "").doc["tiles"].([]any)
		return wait.Len(tiles, len(routes))
	})
	h.browse("isolation.test.ts")
}

// recordingAddon is a fake application without any protection of its own. It records every request, lets any origin read
// its responses, accepts every WebSocket, and sets the response headers that the query parameter "set" names.
type recordingAddon struct {
	mu       sync.Mutex
	requests []recordedRequest
}

type recordedRequest struct {
	Host   string      `json:"host"`
	Method string      `json:"method"`
	Target string      `json:"target"`
	Header http.Header `json:"header"`
}

func (a *recordingAddon) serveLog(w http.ResponseWriter, _ *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	_ = json.NewEncoder(w).Encode(a.requests) // the browser's test fails without it
}

func (a *recordingAddon) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	a.requests = append(a.requests, recordedRequest{r.Host, r.Method, r.RequestURI, r.Header})
	a.mu.Unlock()
	if key := r.Header.Get("Sec-Websocket-Key"); key != "" {
		conn, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		defer func() { _ = conn.Close() }()
		accept := sha1.Sum([]byte(key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"))
		_, _ = fmt.Fprintf(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: %s\r\n\r\n",
			base64.StdEncoding.EncodeToString(accept[:]))
		_, _ = io.Copy(io.Discard, conn)
		return
	}
	w.Header().Set("Access-Control-Allow-Origin", r.Header.Get("Origin"))
	w.Header().Set("Access-Control-Allow-Credentials", "true")
	w.Header().Set("Cache-Control", "no-store")
	for _, line := range r.URL.Query()["set"] {
		name, value, _ := strings.Cut(line, ": ")
		w.Header().Add(name, value)
	}
	if strings.HasSuffix(r.URL.Path, ".js") {
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = io.WriteString(w, "document.title = 'script ran'")
		return
	}
	w.Header().Set("Content-Type", "text/html")
	_, _ = io.WriteString(w, `<!doctype html><link rel="icon" href="data:,"><h1>Recorder</h1><script>document.title = 'inline script ran'</script>`)
}
