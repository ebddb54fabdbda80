package e2e

import (
	"fmt"
	"html"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidc"
)

// localAddon is an isolated addon whose Service leads to a local server.
type localAddon struct {
	name, route string
	// start returns the server's address.
	start func(t *testing.T, publicURL string) string
}

// newPeopleHarness serves addons under appsDomain, and the portal at zaentrum.localhost. A request with the parameter
// "late" finds its session ageing, because it reaches a replica whose sessions last 24 hours instead of 8.
func newPeopleHarness(t *testing.T, appsDomain string, addons ...localAddon) *pageHarness {
	t.Helper()
	return newPeopleHarnessWith(t, oidc.Options{SingleSignOn: true}, appsDomain, addons...)
}

func newPeopleHarnessWith(t *testing.T, provider oidc.Options, appsDomain string, addons ...localAddon) *pageHarness {
	t.Helper()
	front := httptest.NewUnstartedServer(nil)
	t.Cleanup(front.Close)
	_, port, _ := net.SplitHostPort(front.Listener.Addr().String())
	portal, domain := "http://zaentrum.localhost:"+port, appsDomain+":"+port
	apps := []string{"--apps-url", "http://" + domain, "--apps-issuer", portal + "/api/portal/identity"}
	apiArgs := append([]string{"--public-origin", portal}, apps...)
	for _, addon := range addons {
		apiArgs = append(apiArgs, "--resolve", addon.name+"="+addon.start(t, "http://"+addon.name+"."+domain))
	}
	provider.Users = append(oidc.DefaultUsers(), oidc.User{Name: "sam", Subject: "1"}, oidc.User{Name: "samuel", Subject: "1"},
		oidc.User{Name: "second-sam", Username: "sam", Subject: "2"}, oidc.User{Name: "third-sam", Username: "Sam", Subject: "3"})
	h := &pageHarness{ingress: &ingress{url: portal}}
	h.oidcHarness = newOIDCHarnessWith(t, provider, options{
		first: true, timeout: 20 * time.Minute, operatorArgs: apps, apiArgs: apiArgs,
	})
	h.control = serveControl(h)
	late, err := h.AddAPI(h.ctx, "--session-lifetime", "24h")
	h.must(err)
	front.Config.Handler = &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		replica := h.URL
		if _, err := r.In.Cookie("__Host-zae-renewal"); err == nil || r.In.URL.Query().Has("late") {
			replica = late
		}
		r.SetURL(&url.URL{Scheme: "http", Host: strings.TrimPrefix(replica, "http://")})
		r.Out.Host = r.In.Host
	}}
	front.Start()
	token := h.control.token("admin", "zae")
	for _, addon := range addons {
		h.publishWithSignOutPath(addon.name)
		h.apply(fmt.Sprintf("{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s}, "+
			"spec: {chart: {ref: %q, version: 1.0.0}, route: {mode: Isolated, %s}}}", addon.name, h.ref(addon.name), addon.route))
	}
	wait.For(h, "all addons have a tile", func() error {
		tiles, _ := h.request(token, http.MethodGet, "/api/portal/tiles", "").doc["tiles"].([]any)
		return wait.Len(tiles, len(addons))
	})
	return h
}

// publishWithSignOutPath pushes a chart that has only a Service, and the sign-out path of the catalog's Gitea.
func (h *harness) publishWithSignOutPath(name string) {
	const metadata = `{apiVersion: v2, name: %s, version: 1.0.0,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s, zaentrum.io/sign-out-path: /user/logout}}`
	const service = "apiVersion: v1\nkind: Service\nmetadata: {name: %s}\nspec: {selector: {app: %[1]s}, ports: [{port: 80}]}\n"
	_, _, err := h.PushArchive(h.ctx, tarball(h.T,
		tarEntry{name: name + "/Chart.yaml", text: fmt.Sprintf(metadata, name)},
		tarEntry{name: name + "/templates/service.yaml", text: fmt.Sprintf(service, name)},
	), name, "1.0.0")
	h.must(err)
}

const (
	offlinePage = `<h1>loading</h1><script>
navigator.serviceWorker.register('/sw.js')
fetch('/api/me').then(async (r) => (document.querySelector('h1').textContent = r.ok ? await r.text() : 'status ' + r.status))
</script>`
	// offlineWorker answers every navigation outside /api from its cache.
	offlineWorker = `
self.addEventListener('install', (e) => e.waitUntil(caches.open('v1').then((c) => c.add('/')).then(() => self.skipWaiting())))
self.addEventListener('activate', (e) => e.waitUntil(clients.claim()))
self.addEventListener('fetch', (e) => {
  if (e.request.mode === 'navigate' && !new URL(e.request.url).pathname.startsWith('/api')) e.respondWith(caches.match('/'))
})`
	formPage = `<h1>Hello %s</h1><form method="post" action="/save"><textarea name="t"></textarea><button>Save</button></form>
<a href="/.zae/sign-out">Leave</a>`
)

// startFakeApplication serves a form that checks its origin or, as the addon offline, a page with a service worker.
func startFakeApplication(t *testing.T, publicURL string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user := html.EscapeString(r.Header.Get("Remote-User"))
		media, body := "text/html", fmt.Sprintf(formPage, user)
		switch {
		case r.URL.Path == "/sw.js":
			media, body = "text/javascript", offlineWorker
		case r.URL.Path == "/api/me":
			body = "Hello " + user
		case r.Method == http.MethodPost && r.Header.Get("Origin") == publicURL:
			body = "<h1>" + user + " saved " + html.EscapeString(r.FormValue("t")) + "</h1>"
		case strings.HasPrefix(r.Host, "offline."):
			body = offlinePage
		}
		w.Header().Set("Content-Type", media)
		w.Header().Set("Cache-Control", "no-store")
		_, _ = io.WriteString(w, body)
	}))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func browseSessions(t *testing.T, appsDomain string) {
	t.Helper()
	slow(t)
	addons := []localAddon{{name: "pad", start: startFakeApplication}, {name: "offline", route: "oidcCallbacks: [/api/me]", start: startFakeApplication}}
	h := newPeopleHarness(t, appsDomain, addons...)
	browseWithFirefox(h, strings.Replace(h.ingress.url, "zaentrum.localhost", "pad."+appsDomain, 1))
	h.browse("sessions.test.ts")
}

func browseWithFirefox(h *pageHarness, pad string) {
	f, home := startFirefox(h.harness), h.ingress.url+pagePath+"/home"
	const greeting = "Hello auditor"
	expectHoursLeft := func(want ...time.Duration) {
		h.Helper()
		var got []time.Duration
		sessions, _ := h.request(h.control.token("admin", "zae"), http.MethodGet, "/api/portal/users/auditor", "").doc["sessions"].([]any)
		for _, session := range sessions {
			expires, err := time.Parse(time.RFC3339, session.(map[string]any)["expiresAt"].(string))
			h.must(err)
			got = append(got, time.Until(expires).Round(time.Hour)/time.Hour)
		}
		if !slices.Equal(got, want) {
			h.Errorf("Firefox's sessions last %d hours, want %d", got, want)
		}
	}
	f.open(pad)
	f.click("Sign in as auditor")
	f.waitFor(greeting)
	expectHoursLeft(8)
	f.newTab() // without the portal's tokens, so that the renewal asks the provider
	f.open(pad + "/?late")
	f.waitFor(greeting)
	expectHoursLeft(24)
	f.click("Leave")
	f.waitFor("Signed out of pad")
	expectHoursLeft()

	for range 2 { // the second time, the service worker is installed
		f.open(home)
		f.click("offline")
		f.waitFor(greeting)
		f.until("return navigator.serviceWorker.controller !== null", "a service worker")
		f.open(home)
		f.click("Sign out")
		f.waitFor("Signed out")
		expectHoursLeft()
		f.click("Sign in")
		f.click("Sign in as auditor")
		f.waitFor("Home")
	}
}

func TestPage_SessionsOnOneSite(t *testing.T) { browseSessions(t, "apps.zaentrum.localhost") }

func TestPage_SessionsAcrossSites(t *testing.T) { browseSessions(t, "apps.other.localhost") }

func TestPage_People(t *testing.T) {
	slow(t)
	addons := []localAddon{{"miniflux", "publicPaths: [/js]", startMiniflux}, {"gitea", "publicPaths: [/admin]", startGitea}}
	newPeopleHarness(t, "apps.zaentrum.localhost", addons...).browse("people.test.ts")
}
