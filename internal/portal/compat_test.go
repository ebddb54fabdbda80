package portal_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func TestCompat_PlatformShapes(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, byAddress)
	b := newFixture(t, resolving(map[string]*primary{"my-addon": p}), func(o *portal.Options) { o.PlatformCompat = true })
	native := *b
	b.portalURL = "" // the OpenAPI document has only zae's shapes
	want := func(r reply, status int, parts ...string) {
		t.Helper()
		if r.status != status || slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(string(r.body), part) }) {
			t.Errorf("want %d with %s, got %s", status, parts, r)
		}
	}
	get := func(path string, edit ...func(*http.Request)) reply {
		return b.do(http.MethodGet, "/api/portal/"+path, nil, edit...)
	}
	if r := get("addons"); string(r.body) != "[]\n" {
		t.Errorf("got %s", r)
	}
	want(b.do(http.MethodPost, apitype.PathAddons, `{"proxyUrl":"http://my-addon"}`), 202, `"key":"example","tiles":1,"slots":1,"commands":0`, `"refresh":false`)
	want(get("addons"), 200, `"key":"example","proxyUrl":"http://my-addon","version":"3","tiles":1,"slots":1,"refreshAvailable":false`)
	p.serve(`{"service":"example"}`)
	want(get("addons/example"), 200, `"refreshAvailable":true`)
	want(get("addons/other"), 404, `"message":"addon other not found"`)
	want(get("addons", bearer("")), 401)
	want(get("spaces"), 200, `[{"key":"own"`)
	want(get("launchpad"), 200, `"tiles":[{"key":"addon.example.one"`)
	want(get("slots/player"), 200, `[{"key":"example.row"`)
	want(get("slots/search.empty"), 200, `[]`)
	p.serveWith(serveText("script"))
	want(get("apps/ex/main.js", bearer("")), 200, "script")
	want(get("apps/ex/main.js", bearer("invalid")), 401)
	want(b.do(http.MethodPost, apitype.PathApps+"/ex/run", "{}", bearer("")), 401)
	want(b.do(http.MethodDelete, apitype.PathAddons+"/example", nil), 200,
		`"removed":{"tiles":1,"rows":1,"space":"own"},"remainingWorkloads":["my-addon","my-worker"]`)

	b.installExample()
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Plan.Changes.Added = []v1alpha1.ObjectRef{{Kind: "Service", Name: "web"}}
		a.Status.Plan.Changes.Images = []v1alpha1.ImageChange{{Kind: "Deployment", Name: "web", Container: "c", From: "a:1", To: "a:2"}}
	})
	want(get("addon-charts/example"), 200, `"added":["Service/web"],"images":["Deployment/web: a:1 → a:2"]`)
	want(b.do(http.MethodPatch, chartPath("example"), `{"values":null,"values":{}}`), 400, "duplicate")
	b.patchExample(`{"suspend":true, "values" : null }`)
	if values := b.addon("example").Spec.Values; values != nil {
		t.Errorf("the values remain: %s", values.Raw)
	}

	ours := func(r *http.Request) { r.Header.Set(apitype.HeaderShapes, apitype.ShapesNative) }
	want(native.do(http.MethodGet, apitype.PathAddons, nil, ours), 200, `{"addons":[`)
	want(native.do(http.MethodGet, chartPath("example"), nil, ours), 200, `"container":"c"`)
}

func TestMe_DescribesCaller(t *testing.T) {
	t.Parallel()
	for _, adminRole := range []string{"zaentrum-admin", "other"} {
		b := newClusterlessFixture(t, func(o *portal.Options) { o.Auth.AdminRole = adminRole })
		var me apitype.Me
		b.expect(http.MethodGet, apitype.PathMe, nil, http.StatusOK, &me)
		if me.IsAdmin != (adminRole != "other") || me.AdminRole != adminRole || !slices.Contains(me.Roles, "zaentrum-admin") || me.Subject == "" || me.Client == "" {
			t.Errorf("got %+v", me)
		}
		b.expectProblem(b.do(http.MethodGet, apitype.PathMe, nil, bearer("")), 401, "no-bearer")
	}
}

func TestPage_RootRedirects(t *testing.T) {
	t.Parallel()
	handler := newClusterlessFixture(t).portal.Handler()
	for _, path := range []string{"/", "/portal", "/portal/", "/portal/app/"} {
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil))
		if w.Code != http.StatusFound || w.Header().Get("Location") != apitype.PathHomePage {
			t.Errorf("%s: got %d %v", path, w.Code, w.Header())
		}
	}
}
