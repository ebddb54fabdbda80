package portal_test

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/web"
)

const (
	pageAt     = apitype.PathSettingsPage
	pageScript = pageAt + "/assets/index-C0ffee00.js"
	document   = `<!doctype html><title>addons</title><script type="module" src="/portal/settings/addons/assets/index-C0ffee00.js"></script>`
)

var script = strings.Repeat("export const settings = 'page';\n", 200)

// withPage provides files laid out like a Vite build.
func withPage(o *portal.Options) {
	o.Page = fstest.MapFS{
		"index.html":               {Data: []byte(document)},
		"assets/index-C0ffee00.js": {Data: []byte(script)},
		"assets/index-C0ffee00.css": {
			Data: []byte(":root{color-scheme:light dark}"),
		},
		"favicon.svg": {Data: []byte(`<svg xmlns="http://www.w3.org/2000/svg"/>`)},
		".keep":       {},
	}
}

func withHeader(name, value string) func(*http.Request) {
	return func(r *http.Request) { r.Header.Set(name, value) }
}

// asABrowser mimics a navigation: no token, and gzip accepted.
func asABrowser(r *http.Request) {
	r.Header.Del("Authorization")
	r.Header.Set("Accept-Encoding", "gzip, deflate, br, zstd")
	r.Header.Set("Sec-Fetch-Site", "cross-site") // as after the redirect from the issuer
	r.Header.Set("Sec-Fetch-Mode", "navigate")
}

func TestPage_SecurityHeaders(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	r := b.do(http.MethodGet, pageAt, nil, asABrowser)
	if r.status != http.StatusOK || string(r.body) != document {
		t.Fatalf("got %s", r)
	}
	for name, want := range map[string]string{
		"Content-Type": "text/html; charset=utf-8",
		"Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
			"manifest-src 'self'; connect-src 'self' " + b.issuer.url + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; " +
			"require-trusted-types-for 'script'; trusted-types 'none'",
		"X-Content-Type-Options": "nosniff", "X-Frame-Options": "DENY", "Referrer-Policy": "no-referrer",
		"Cross-Origin-Opener-Policy": "same-origin", "Cross-Origin-Resource-Policy": "same-origin", "Cache-Control": "no-store",
	} {
		if got := r.header.Get(name); got != want {
			t.Errorf("%s is %q", name, got)
		}
	}
}

func TestPage_LoopbackAddressLeadsToLocalhostOrigin(t *testing.T) {
	t.Parallel()
	const origin = "http://zae.localhost:8080"
	b := newClusterlessFixture(t, withPage, func(o *portal.Options) { o.PublicOrigin = origin })
	r := b.do(http.MethodGet, "/", nil, asABrowser)
	if got := r.header.Get("Location"); got != origin+apitype.PathHomePage {
		t.Errorf("got %s with the location %q", r, got)
	}
}

func TestPagePolicy_UsesIssuerOrigin(t *testing.T) {
	t.Parallel()
	for issuer, connect := range map[string]string{
		"https://media.example.org/auth/realms/zaentrum": "connect-src 'self' https://media.example.org;",
		"https://id.example.org:8443":                    "connect-src 'self' https://id.example.org:8443;",
		"":                                               "connect-src 'self';",
	} {
		offline := roundTripper(func(*http.Request) (*http.Response, error) { return nil, errors.New("offline") })
		b := newClusterlessFixture(t, withPage, func(o *portal.Options) { o.Auth.Issuer, o.Auth.Transport = issuer, offline })
		if got := b.do(http.MethodGet, pageAt, nil, asABrowser).header.Get("Content-Security-Policy"); !strings.Contains(got, connect) {
			t.Errorf("%q: %s", issuer, got)
		}
	}
}

func TestPagePolicy_IncludesIssuerEndpoints(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	policy := func() string {
		return b.do(http.MethodGet, pageAt, nil, asABrowser).header.Get("Content-Security-Policy")
	}
	b.issuer.setDown(true)
	if got := policy(); !strings.Contains(got, "connect-src 'self' "+b.issuer.url+";") {
		t.Errorf("with the issuer down: %s", got)
	}
	b.issuer.setDown(false)
	b.issuer.mu.Lock()
	b.issuer.overrides = map[string]any{
		"token_endpoint":         "https://token.example.org:8443/realms/a/token?x=y",
		"userinfo_endpoint":      "http://127.0.0.1:9000/userinfo",
		"revocation_endpoint":    "https://*.example.org/revoke",
		"end_session_endpoint":   "https://left.example.org/end",
		"authorization_endpoint": "https://shown.example.org/auth",
	}
	b.issuer.mu.Unlock()
	b.eventually("the endpoints are named", func() error { // discovery is retried once per second
		if got, want := policy(), "connect-src 'self' "+b.issuer.url+" https://token.example.org:8443 http://127.0.0.1:9000;"; !strings.Contains(got, want) {
			return fmt.Errorf("%s\nhas no %s", got, want)
		}
		return nil
	})
}

func TestPagePolicy_SkipsUnsafeEndpoints(t *testing.T) {
	t.Parallel()
	for _, address := range []string{
		"http://id.example.org/token", "https://*/token", "https://a.example.org;script-src/token", "https://a,b/token", "https://user:pass@id.example.org/token",
		"data:text/plain,x", "//id.example.org/token", "https://'unsafe-inline'/token", "https://id.example.org:*/token", "ftp://id.example.org/", "wss://id.example.org/", "token", "",
	} {
		b := newClusterlessFixture(t, withPage)
		b.issuer.mu.Lock()
		b.issuer.overrides = map[string]any{"token_endpoint": address, "userinfo_endpoint": address, "revocation_endpoint": address}
		b.issuer.mu.Unlock()
		got := b.do(http.MethodGet, pageAt, nil, asABrowser).header.Get("Content-Security-Policy")
		if !strings.Contains(got, "connect-src 'self' "+b.issuer.url+";") {
			t.Errorf("%s: %s", address, got)
		}
	}
}

func TestPage_FallsBackToIndex(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	for _, path := range []string{"", "/", "/add", "/example", "/example/upgrade", "/rules/no-host-path", "/callback?code=a&state=b", "/.keep", "/favicon.ico"} {
		if r := b.do(http.MethodGet, pageAt+path, nil, asABrowser); r.status != http.StatusOK || string(r.body) != document {
			t.Errorf("%s: got %s", path, r)
		}
	}
	b.expectProblem(b.do(http.MethodGet, pageAt+"/assets/index-0ld0ld00.js", nil, asABrowser), http.StatusNotFound, "not-found")
	b.expectProblem(b.do(http.MethodGet, pageAt+"/assets/", nil, asABrowser), http.StatusNotFound, "not-found")
	b.expectProblem(b.do(http.MethodGet, "/portal/settings", nil, asABrowser), http.StatusNotFound, "not-found")
	b.expectProblem(b.do(http.MethodGet, pageAt+"x", nil, asABrowser), http.StatusNotFound, "not-found")
	if r := b.do(http.MethodGet, pageAt+"/favicon.svg", nil, asABrowser); r.header.Get("Content-Type") != "image/svg+xml" || r.header.Get("Cache-Control") != "no-cache" {
		t.Errorf("got %s %v", r, r.header)
	}
}

func TestPage_NoPathTraversal(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	for _, path := range []string{
		"/assets/..%2f..%2f..%2fetc%2fpasswd", "/%2e%2e/%2e%2e/etc/passwd", "/..%2fpage.go", "/assets/..%5c..%5cpage.go", "/assets/%00", "/%2fetc%2fpasswd",
	} {
		r := b.do(http.MethodGet, pageAt+path, nil, asABrowser)
		if string(r.body) != document && r.status != http.StatusNotFound {
			t.Errorf("%s: got %s", path, r)
		}
	}
}

func TestPage_Caching(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	asset := b.do(http.MethodGet, pageScript, nil, asABrowser)
	if got := asset.header.Get("Cache-Control"); asset.status != http.StatusOK || got != "public, max-age=31536000, immutable" {
		t.Errorf("%d %s", asset.status, got)
	}
	if got := asset.header.Get("Content-Type"); got != "text/javascript; charset=utf-8" {
		t.Error(got)
	}
	for _, path := range []string{pageAt, pageAt + "/", pageAt + "/index.html", pageAt + "/example"} {
		if got := b.do(http.MethodGet, path, nil, asABrowser).header.Get("Cache-Control"); got != "no-store" {
			t.Errorf("%s: %s", path, got)
		}
	}
	for _, path := range []string{pageAt, pageAt + "/example", pageScript, pageAt + "/config.json"} {
		first := b.do(http.MethodGet, path, nil, asABrowser)
		tag := first.header.Get("ETag")
		for given, status := range map[string]int{
			tag: http.StatusNotModified, "W/" + tag: http.StatusNotModified, `"other", ` + tag: http.StatusNotModified, "*": http.StatusNotModified,
			`"other"`: http.StatusOK, "no tag": http.StatusOK,
		} {
			r := b.do(http.MethodGet, path, nil, asABrowser, withHeader("If-None-Match", given))
			if r.status != status || (status == http.StatusNotModified) != (len(r.body) == 0) || r.header.Get("ETag") != tag ||
				r.header.Get("Cache-Control") != first.header.Get("Cache-Control") {
				t.Errorf("%s with %s: %d %v", path, given, r.status, r.header)
			}
		}
	}
}

func TestPage_Gzip(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	tags := map[string]bool{}
	for accept, packed := range map[string]bool{
		"gzip": true, "br, gzip;q=0.5": true, "*": true, "GZIP": true, "identity": false, "gzip;q=0": false, "gzip; q=0, *": false, "*;q=0": false, "gzip;q=x": false,
	} {
		r := b.do(http.MethodGet, pageScript, nil, asABrowser, withHeader("Accept-Encoding", accept))
		if got := r.header.Get("Content-Encoding"); (got == "gzip") != packed || r.header.Get("Vary") != "Accept-Encoding" {
			t.Errorf("%s: %v", accept, r.header)
			continue
		}
		tags[r.header.Get("ETag")] = true
		body := r.body
		if packed {
			if len(body) > len(script)/10 {
				t.Errorf("%d bytes", len(body))
			}
			reader, err := gzip.NewReader(bytes.NewReader(body))
			b.must(err)
			body, err = io.ReadAll(reader)
			b.must(err)
		}
		if string(body) != script {
			t.Errorf("%s: another file", accept)
		}
	}
	if len(tags) != 2 {
		t.Errorf("two forms of a file have %d tags", len(tags))
	}
	if r := b.do(http.MethodGet, pageAt+"/assets/index-C0ffee00.css", nil, asABrowser); r.header.Get("Content-Encoding") != "" || r.header.Get("Vary") != "" {
		t.Errorf("a file that is not smaller is compressed: %v", r.header)
	}
}

func TestPage_Head(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	for _, path := range []string{pageAt, pageScript} {
		get, head := b.do(http.MethodGet, path, nil, asABrowser), b.do(http.MethodHead, path, nil, asABrowser)
		if head.status != http.StatusOK || len(head.body) > 0 {
			t.Errorf("got %s", head)
		}
		for _, name := range []string{"Content-Type", "Content-Length", "ETag", "Cache-Control", "Content-Security-Policy", "Content-Encoding"} {
			if get.header.Get(name) != head.header.Get(name) {
				t.Errorf("%s of %s is %q, and %q with HEAD", name, path, get.header.Get(name), head.header.Get(name))
			}
		}
	}
}

func TestPage_IsReadOnly(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, withPage)
	for _, path := range []string{pageAt, pageAt + "/example", pageScript} {
		for _, method := range []string{http.MethodPost, http.MethodPut, http.MethodDelete, http.MethodPatch, http.MethodOptions} {
			r := b.do(method, path, nil)
			b.expectProblem(r, http.StatusMethodNotAllowed, "malformed")
			if got := r.header.Get("Allow"); got != "GET, HEAD" {
				t.Errorf("%s %s: Allow %q", method, path, got)
			}
		}
		b.expectProblem(b.do(http.MethodPost, path, nil, withHeader("Origin", "https://evil.example.org")), http.StatusForbidden, "forbidden")
	}
	if r := b.do(http.MethodGet, pageAt, nil, withHeader("Origin", "https://evil.example.org")); r.header.Get("Access-Control-Allow-Origin") != "" {
		t.Errorf("another site may read it: %v", r.header)
	}
}

func TestPage_Config(t *testing.T) {
	t.Parallel()
	config := func(b *fixture) (out apitype.PageConfig) {
		b.expect(http.MethodGet, pageAt+"/config.json", nil, http.StatusOK, &out)
		return out
	}
	b := newClusterlessFixture(t, withPage)
	if got := config(b); got != (apitype.PageConfig{Issuer: b.issuer.url, ClientID: "zaentrum-web"}) {
		t.Errorf("%+v", got)
	}
	// The config is also served without an embedded page, for Vite's dev server.
	b = newClusterlessFixture(t, func(o *portal.Options) { o.WebClient = "settings" })
	if got := config(b); got != (apitype.PageConfig{Issuer: b.issuer.url, ClientID: "settings"}) {
		t.Errorf("%+v", got)
	}
}

func TestPage_NotBuiltIn(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	for _, path := range []string{pageAt, pageAt + "/", pageAt + "/example"} {
		r := b.do(http.MethodGet, path, nil, asABrowser)
		if r.status != http.StatusNotImplemented || r.header.Get("Content-Type") != "text/html; charset=utf-8" || r.header.Get("Cache-Control") != "no-store" ||
			!strings.Contains(string(r.body), "built without the page") || !strings.Contains(string(r.body), "PAGE=no") || !strings.Contains(string(r.body), "zae addon") {
			t.Errorf("%s: got %s", path, r)
		}
		if got := r.header.Get("Content-Security-Policy"); !strings.HasPrefix(got, "default-src 'none'") {
			t.Error(got)
		}
	}
	b.expectProblem(b.do(http.MethodGet, pageScript, nil, asABrowser), http.StatusNotFound, "not-found")
}

func TestPage_RequiresIndex(t *testing.T) {
	t.Parallel()
	db, err := store.Open(t.Context(), store.InMemory)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	_, err = portal.New(portal.Options{Store: db, Page: fstest.MapFS{"assets/a.js": {}}})
	if err == nil || !strings.Contains(err.Error(), "index.html") {
		t.Errorf("got %v", err)
	}
}

func TestPage_BuildSatisfiesPolicy(t *testing.T) {
	t.Parallel()
	files, built := web.Files()
	if !built {
		t.Skip("needs the settings page: install Node.js and run make build")
	}
	b := newClusterlessFixture(t, func(o *portal.Options) { o.Page = files })
	r := b.do(http.MethodGet, pageAt, nil, asABrowser, withHeader("Accept-Encoding", "identity"))
	if r.status != http.StatusOK {
		t.Fatalf("got %s", r)
	}
	text := string(r.body)
	for _, no := range []string{"<style", " style=", " onload=", " onclick=", "javascript:"} {
		if strings.Contains(text, no) {
			t.Errorf("the document has %s:\n%s", no, text)
		}
	}
	loaded := 0
	for _, piece := range strings.Split(text, "<")[1:] {
		tag, inside, _ := strings.Cut(piece, ">")
		if strings.HasPrefix(tag, "script") && (!strings.Contains(tag, "src=") || strings.TrimSpace(inside) != "") {
			t.Errorf("an inline script: <%s", piece)
		}
		for _, attribute := range []string{`src="`, `href="`} {
			_, after, found := strings.Cut(tag, attribute)
			if !found {
				continue
			}
			address, _, _ := strings.Cut(after, `"`)
			if strings.HasPrefix(address, "data:") {
				continue
			}
			if u, err := url.Parse(address); err != nil || u.Host != "" {
				t.Errorf("%s is not of this origin", address)
				continue
			}
			if got := b.do(http.MethodGet, address, nil, asABrowser); got.status != http.StatusOK || strings.HasPrefix(got.header.Get("Content-Type"), "text/html") {
				t.Errorf("%s: %d %s", address, got.status, got.header.Get("Content-Type"))
			}
			loaded++
		}
	}
	if loaded < 2 {
		t.Errorf("the document loads %d files:\n%s", loaded, text)
	}
}
