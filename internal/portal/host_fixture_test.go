package portal_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

const (
	appsDomain    = "apps.example.org"
	sessionCookie = "__Host-zae-session"
	appsIssuer    = "http://zae-api.example.svc" + apitype.PathIdentity
)

// hostFixture has two replicas and the isolated addons notes and wiki, which share one fake backend.
type hostFixture struct {
	*fixture
	second *fixture
	app    *backend
	adjust []func(*portal.Options)
	stops  []func() // stop the replicas
}

func newHostFixture(t *testing.T, adjust ...func(*portal.Options)) *hostFixture {
	t.Helper()
	return newHostFixtureOn(t, newMemoryFixture, adjust...)
}

// newHostFixtureOn lets a test that needs the real API server pass newFixture.
func newHostFixtureOn(t *testing.T, start func(*testing.T, ...func(*portal.Options)) *fixture, adjust ...func(*portal.Options)) *hostFixture {
	t.Helper()
	h := &hostFixture{app: newBackend(t)}
	h.app.skipManifest.Store(true)
	h.adjust = append([]func(*portal.Options){func(o *portal.Options) {
		o.Apps = route.Apps{Scheme: "https", Domain: appsDomain, Issuer: appsIssuer}
		o.Resolve = map[string]string{"*": h.app.address()}
		o.Proxy.Recheck = 20 * time.Millisecond
		o.WritesPerSecond = 1000
	}}, adjust...)
	h.fixture = start(t, h.adjust...)
	h.second = h.replica(h.adjust...)
	h.stops = []func(){h.run(), h.second.run()}
	for _, name := range []string{"notes", "wiki"} {
		h.install(name, map[string]string{v1alpha1.ChartAnnotationManifest: "{}"})
	}
	return h
}

// install creates an isolated addon with the public path /v1, and sets its status as the operator would.
func (h *hostFixture) install(name string, annotations map[string]string) {
	h.t.Helper()
	route := v1alpha1.Route{Mode: v1alpha1.RouteIsolated, PublicPaths: []string{"/v1"}}
	h.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Route: &route})
	h.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Route = &v1alpha1.RouteStatus{Route: route}
		maps.Copy(a.Status.Plan.Chart.Annotations, annotations)
	})
	h.waitForRegistration(name, true, "")
	h.onBoth("the public path of "+name, func(b *fixture) error { return b.visit(name, "GET", "/v1").wantStatus(http.StatusOK) })
	h.app.last()
}

// setRoute changes the desired route and, if deployed is true, also the deployed one.
func (h *hostFixture) setRoute(name string, route v1alpha1.Route, deployed bool) {
	h.t.Helper()
	addon := h.addon(name)
	addon.Spec.Route = &route
	h.must(h.cluster.Update(h.t.Context(), addon))
	if deployed {
		h.setStatus(name, func(a *v1alpha1.ZaentrumAddon) { a.Status.Route = &v1alpha1.RouteStatus{Route: route} })
	}
}

func (h *hostFixture) onBoth(what string, check func(*fixture) error) {
	h.t.Helper()
	h.eventually(what, func() error { return errors.Join(check(h.fixture), check(h.second)) })
}

// userToken returns the token of a user who is not an admin.
func (b *fixture) userToken(name string, roles ...string) string {
	return b.issuer.token(map[string]any{
		"sub": "id-" + name, "azp": "zaentrum-web", "preferred_username": name, "email": name + "@example.org", "name": "User " + name,
		"realm_access": map[string]any{"roles": roles},
	})
}

func (r reply) wantStatus(status int) error {
	if r.status != status {
		return fmt.Errorf("got %s, want status %d", r, status)
	}
	return nil
}

// request returns the text of a request to an addon's host. Each header is a whole line.
func request(addon, method, target string, headers ...string) string {
	return fmt.Sprintf("%s %s HTTP/1.1\nHost: %s.%s\n%s\n", method, target, addon, appsDomain, strings.Join(append(headers, ""), "\n"))
}

// visit sends a request to an addon's host, exactly as it is written.
func (b *fixture) visit(addon, method, target string, headers ...string) reply {
	b.t.Helper()
	conn, reader := b.raw(request(addon, method, target, headers...))
	defer func() { _ = conn.Close() }()
	response, err := http.ReadResponse(reader, &http.Request{Method: method})
	b.must(err)
	defer func() { _ = response.Body.Close() }()
	var body []byte
	if response.StatusCode != http.StatusSwitchingProtocols {
		body, err = io.ReadAll(response.Body)
		b.must(err)
	}
	return reply{response.StatusCode, response.Header, body}
}

// navigation holds the headers of a page load that follows a link on another site.
var navigation = []string{"Sec-Fetch-Site: cross-site", "Sec-Fetch-Mode: navigate", "Sec-Fetch-Dest: document"}

// handshake returns the headers of a WebSocket handshake.
func handshake(more ...string) []string {
	return append([]string{"Connection: Upgrade", "Upgrade: websocket"}, more...)
}

// lastCookie returns the response's last Set-Cookie header.
func (r reply) lastCookie() string {
	all := append([]string{""}, r.header["Set-Cookie"]...)
	return all[len(all)-1]
}

// cookie returns the Cookie header with which a browser would answer lastCookie.
func (r reply) cookie() string {
	pair, _, _ := strings.Cut(r.lastCookie(), ";")
	return "Cookie: " + pair
}

// beginSignIn does what a browser and the page do, up to the callback. It returns the callback's path and the browser's cookie.
func (b *fixture) beginSignIn(addon, token, target string) (callback, cookie string) {
	b.t.Helper()
	start := b.visit(addon, "GET", target, navigation...)
	b.must(start.wantStatus(http.StatusFound))
	page, err := url.Parse(start.header.Get("Location"))
	b.must(err)
	if want := "media.example.org" + apitype.PathSettingsPage + "/open/" + addon; page.Host+page.Path != want {
		b.t.Fatalf("redirected to %s, want %s", page, want)
	}
	in := apitype.SessionRequest{Addon: addon, Challenge: page.Query().Get("challenge"), To: page.Query().Get("to")}
	answer := b.do("POST", apitype.PathSessions, in, bearer(token))
	b.must(answer.wantStatus(http.StatusOK))
	_, callback, found := strings.Cut(strings.TrimSuffix(string(answer.body), "\"}\n"), "https://"+addon+"."+appsDomain)
	if !found {
		b.t.Fatalf("the link is not on the addon's host: %s", answer)
	}
	return callback, start.cookie()
}

// signIn returns the Cookie header of a new session.
func (b *fixture) signIn(addon, token string) string {
	b.t.Helper()
	callback, cookie := b.beginSignIn(addon, token, "/")
	done := b.visit(addon, "GET", callback, cookie)
	b.must(done.wantStatus(http.StatusFound))
	return done.cookie()
}

// holdOpen answers a handshake with an echoing socket, and any other request with an endless body.
func holdOpen(w http.ResponseWriter, r *http.Request) {
	if r.Header.Get("Upgrade") == "" {
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
		return
	}
	conn, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer func() { _ = conn.Close() }()
	_, _ = io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
	_, _ = io.CopyBuffer(struct{ io.Writer }{conn}, struct{ io.Reader }{conn}, make([]byte, 64))
}

type openStream struct {
	net.Conn
	reader *bufio.Reader
	body   io.Reader
}

// hold starts a request that holdOpen answers.
func (b *fixture) hold(addon, target string, headers ...string) openStream {
	b.t.Helper()
	conn, reader := b.raw(request(addon, "GET", target, headers...))
	response, err := http.ReadResponse(reader, nil) //nolint:bodyclose // raw closes the connection
	b.must(err)
	switch response.StatusCode {
	case http.StatusSwitchingProtocols:
		return openStream{conn, reader, reader}
	case http.StatusOK:
		return openStream{conn, reader, response.Body}
	}
	b.t.Fatalf("GET %s: %s", target, response.Status)
	return openStream{}
}

func (s openStream) echoes() error {
	if err := s.SetDeadline(time.Now().Add(2 * time.Minute)); err != nil { // that of raw includes the idle time
		return err
	}
	if _, err := io.WriteString(s, "ping\n"); err != nil {
		return err
	}
	_, err := s.reader.ReadString('\n')
	return err
}

// ends waits for the server to end the stream.
func (s openStream) ends() error {
	_, err := io.Copy(io.Discard, s.body)
	if timeout, ok := errors.AsType[net.Error](err); ok && timeout.Timeout() {
		return errors.New("the stream is still open")
	}
	return nil
}
