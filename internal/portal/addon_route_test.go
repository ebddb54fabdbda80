package portal_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func withAppsDomain(o *portal.Options) {
	o.Apps = route.Apps{Scheme: "https", Domain: "apps.example.org", Issuer: "http://zae-api/api/portal/identity"}
}

// routeDeployed sets the status of a Ready addon whose route has been applied.
func routeDeployed(a *v1alpha1.ZaentrumAddon) {
	running(a)
	a.Status.Route = &v1alpha1.RouteStatus{Route: *a.Spec.Route}
}

func TestRoute_Validation(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	reject := func(route, want string) {
		t.Helper()
		for path, body := range map[string]string{
			apitype.PathAddonCharts: fmt.Sprintf(`{"chart":%q,"version":"1.2.0","route":%s}`, exampleRef, route),
			apitype.PathPreviews:    fmt.Sprintf(`{"name":"example","spec":{"chart":{"ref":%q,"version":"1.2.0"},"route":%s}}`, exampleRef, route),
		} {
			if p := b.expectRejected(http.MethodPost, path, body, 400, "invalid"); !strings.Contains(p.Detail+p.Hint, want) {
				t.Errorf("%s %s: got %q, want %q", path, route, p.Detail, want)
			}
		}
		b.expectRejected(http.MethodPatch, chartPath("example"), `{"route":`+route+`}`, 400, "invalid")
	}
	reject(`{"mode":"Isolated"}`, "apps.domain")
	b = b.replica(withAppsDomain)
	for route, want := range map[string]string{
		`{"mode":""}`:                                            "Isolated or Shared",
		`{"mode":"Shared","access":"Public"}`:                    "require the mode Isolated",
		`{"mode":"Isolated","access":"Staff"}`:                   "SignedIn, Roles or Public",
		`{"mode":"Isolated","roles":["staff"]}`:                  "route.roles requires",
		`{"mode":"Isolated","publicPaths":["/api","/a/../b"]}`:   "publicPaths[1]",
		`{"mode":"Isolated","publicPaths":["/.zae"]}`:            "reserved",
		`{"mode":"Isolated","peers":[{}]}`:                       "needs a namespace",
		`{"mode":"Isolated","peers":[{"podLabels":{"a b":""}}]}`: "invalid pod label",
	} {
		reject(route, want)
	}
}

func TestRoute_IsNotPartOfARevision(t *testing.T) {
	t.Parallel()
	b := newFixture(t, withAppsDomain)
	spec := b.installExample()
	const isolate = `{"suspend":true,"route":{"mode":"Isolated","access":"Roles","roles":["staff"]}}`
	b.patchExample(isolate)
	if got := b.getExample().Pending; got == nil || got.Summary != "route" {
		t.Fatalf("the pending change is %+v, want only the route", got)
	}
	if got := b.audit("").Entries[0].Summary; !strings.Contains(got, "route: isolated, for users with the role staff") {
		t.Errorf("the audit entry is %q", got)
	}
	b.postExample("discard")
	b.wantSpec(spec)

	b.patchExample(isolate)
	b.patchExample(`{"suspend":false,"version":"1.3.0"}`)
	route := b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		deployed(a)
		routeDeployed(a)
		a.Status.ValuesSecrets = a.Status.ValuesSecrets[:1]
		a.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionNetworkIsolated, Status: metav1.ConditionFalse, Reason: "NotEnforced", Message: "open", LastTransitionTime: metav1.Now(),
		}}
	}).Spec.Route
	var rollback apitype.Rollback
	b.expect(http.MethodGet, chartPath("example")+"/rollback", nil, http.StatusOK, &rollback)
	b.patchExample(rollback.Patch)
	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{Chart: exampleRef, Version: "1.2.0"}, http.StatusAccepted, &apitype.WriteAnswer{})
	var exported apitype.Resource
	b.expect(http.MethodGet, chartPath("example")+"/resource", nil, http.StatusOK, &exported)
	if doc := b.getExample(); !route.Equal(doc.Route) || !route.Equal(doc.Deployed()) || !route.Equal(exported.Spec.Route) || doc.NetworkWarning != "open" {
		t.Errorf("after a rollback and a create, got %+v and the export %+v", doc, exported.Spec)
	}
	b.must(b.bodyContains(apitype.PathCheck, `{"name":"network","state":"failed"`))
	b.patchExample(`{"clearRoute":true}`)
	if got := b.addon("example").Spec.Route; !got.Equal(&v1alpha1.Route{Mode: v1alpha1.RouteShared}) {
		t.Errorf("the cleared route is %+v, want one that requests the shared mode", got)
	}
}

func TestAtomic_RestoresTheRoute(t *testing.T) {
	t.Parallel()
	isolated := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	staff := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}}
	for name, test := range map[string]struct{ from, to, want *v1alpha1.Route }{
		"to isolated": {nil, isolated, nil},
		"to shared":   {staff, &v1alpha1.Route{Mode: v1alpha1.RouteShared}, staff},
		"less access": {isolated, staff, isolated},
		"more access": {staff, &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic}, staff},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t, withAppsDomain)
			b.installExample()
			if test.from != nil {
				b.patchExample(apitype.PatchRequest{Route: test.from})
				b.setStatus("example", routeDeployed)
			}
			b.patchExample(apitype.PatchRequest{Route: test.to})
			b.installAtomically()
			b.skew.Store(int64(time.Minute))
			b.run()
			b.eventually("the install is rolled back", func() error {
				if spec := b.addon("example").Spec; spec.Chart.Version != "1.2.0" || !spec.Route.Equal(test.want) {
					return fmt.Errorf("the spec is %+v with the route %+v", spec, spec.Route)
				}
				return nil
			})
		})
	}
}

func TestGetAndList_URLAndSetup(t *testing.T) {
	t.Parallel()
	const manifest = `{"service":"example","setup":{"path":"/setup"},"ui":{"tiles":[{"key":"a","target":"/later","ord":2},{"key":"b","target":"/first","ord":1}]}}`
	b := newFixture(t, resolving(map[string]*primary{"example": newPrimary(t, manifest)}))
	b.installExample()
	b.run()
	for _, path := range []string{chartPath("example"), apitype.PathAddons} {
		b.eventually("the first tile is in "+path, func() error { return b.bodyContains(path, `"url":"/portal/app/example/first","hasSetup":true`) })
	}
}
