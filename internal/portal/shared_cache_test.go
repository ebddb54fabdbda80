package portal_test

import (
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/apitype"
)

// publicFileHeaders are those of an application that does not know that zae protects its files.
var publicFileHeaders = http.Header{
	"Cache-Control":                {"public, max-age=604800", "s-maxage=604800"},
	"Cdn-Cache-Control":            {"max-age=9"},
	"Cloudflare-Cdn-Cache-Control": {"max-age=9"},
	"Edge-Control":                 {"cache-maxage=9s"},
	"Expires":                      {"Thu, 01 Jan 2099 00:00:00 GMT"},
}

// ingressCacheHeaders override Cache-Control in nginx, Fastly and Varnish. No response keeps them.
var ingressCacheHeaders = http.Header{
	"X-Accel-Expires":   {"600"},
	"Surrogate-Control": {"max-age=600"},
}

// respondWith returns a handler that sends the status with all of the headers.
func respondWith(status int, headers ...http.Header) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		for _, header := range headers {
			maps.Copy(w.Header(), header)
		}
		w.WriteHeader(status)
	}
}

// cacheHeaders returns the headers of a response that instruct a cache.
func (r reply) cacheHeaders() http.Header {
	found := http.Header{}
	for name, values := range r.header {
		if strings.HasSuffix(name, "-Control") || strings.HasSuffix(name, "Expires") {
			found[name] = values
		}
	}
	return found
}

// credentials returns a header for each way in which zae identifies a user of the addon notes.
func (h *hostFixture) credentials() map[string]string {
	h.t.Helper()
	h.allowPasswords("notes")
	token := h.staffToken("ada")
	return map[string]string{
		"session":  h.signIn("notes", token),
		"token":    "Authorization: Bearer " + token,
		"password": basicHeader("ada", h.newPassword("ada").Password),
	}
}

func TestSharedCache_ResponsesToUsersArePrivate(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	credentials := h.credentials()
	private := http.Header{"Cache-Control": {"private, max-age=604800"}, "Expires": publicFileHeaders["Expires"]}
	check := func(what string, got reply, status int, want http.Header) {
		t.Helper()
		h.must(got.wantStatus(status))
		if diff := cmp.Diff(want, got.cacheHeaders()); diff != "" {
			t.Errorf("%s, status %d (-want +got):\n%s", what, status, diff)
		}
	}

	for _, status := range []int{http.StatusOK, http.StatusMovedPermanently, http.StatusNotModified, http.StatusNotFound, http.StatusBadGateway} {
		h.app.with(respondWith(status, publicFileHeaders, ingressCacheHeaders))
		for name, credential := range credentials {
			check(name+" on a protected path", h.visit("notes", "GET", "/scan.png", credential), status, private)
			check(name+" on a public path", h.visit("notes", "GET", "/v1/logo.png", credential), status, private)
		}
		check("a stranger on a public path", h.visit("notes", "GET", "/v1/logo.png"), status, publicFileHeaders)

		throughAPI := h.do("GET", apitype.PathApps+"/notes/scan.png", nil, bearer(h.staffToken("ada")))
		check("the API's path", throughAPI, status, http.Header{"Cache-Control": {"no-store"}})
	}

	// A cache may also store a response that has no Cache-Control.
	h.app.with(respondWith(http.StatusOK))
	check("a user, without headers", h.visit("notes", "GET", "/", credentials["session"]), http.StatusOK, http.Header{"Cache-Control": {"private"}})
	check("a stranger, without headers", h.visit("notes", "GET", "/v1"), http.StatusOK, http.Header{})

	// A browser would replace the directives that it has stored.
	h.app.with(respondWith(http.StatusNotModified))
	check("a user, without headers", h.visit("notes", "GET", "/", credentials["session"]), http.StatusNotModified, http.Header{})

	check("zae's refusal", h.visit("notes", "GET", "/scan.png"), http.StatusUnauthorized, http.Header{"Cache-Control": {"no-store"}})
}

func TestSharedCache_ConsoleIsPrivateOnlyWithToken(t *testing.T) {
	t.Parallel()
	app := newBackend(t)
	b := newProxyFixture(t, map[string]string{"example": app.address()})
	app.with(respondWith(http.StatusOK, publicFileHeaders, ingressCacheHeaders))

	private := http.Header{"Cache-Control": {"private, max-age=604800"}, "Expires": publicFileHeaders["Expires"]}
	if diff := cmp.Diff(private, b.do("GET", consoleBase+"/x", nil).cacheHeaders()); diff != "" {
		t.Errorf("with a token (-want +got):\n%s", diff)
	}
	withoutToken := func(r *http.Request) { r.Header.Del("Authorization") }
	if diff := cmp.Diff(publicFileHeaders, b.do("GET", consoleBase+"/x", nil, withoutToken).cacheHeaders()); diff != "" {
		t.Errorf("without a token (-want +got):\n%s", diff)
	}
}
