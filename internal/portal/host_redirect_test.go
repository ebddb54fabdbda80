package portal_test

import (
	"net/http"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

func TestHost_RedirectsFetchesIfTheChartAsks(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.install("budget", map[string]string{v1alpha1.ChartAnnotationManifest: "{}", v1alpha1.ChartAnnotationRedirectFetches: "true"})
	session := newFakeBrowser("a").open(h.fixture, "budget", h.token).cookie()
	const ownPage, fetch = "Sec-Fetch-Site: same-origin", "Sec-Fetch-Mode: cors"
	if r := h.visit("budget", "POST", "/sync", ownPage, fetch); r.status != http.StatusSeeOther || r.header.Get("Location") != route.SignInPath {
		t.Errorf("a fetch without a session got %s, want a redirect to the sign-in", r)
	}
	h.must(h.visit("budget", "POST", "/sync", ownPage, fetch, session).wantStatus(http.StatusOK))
	h.must(h.visit("budget", "POST", "/sync", "Sec-Fetch-Site: cross-site", fetch).wantStatus(http.StatusForbidden))
	h.must(h.visit("budget", "POST", "/sync").wantStatus(http.StatusUnauthorized))
	h.must(h.visit("notes", "POST", "/sync", ownPage, fetch).wantStatus(http.StatusUnauthorized))
}
