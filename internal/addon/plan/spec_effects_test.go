package plan_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

// shown returns each entry as "WHERE: MESSAGE". WHERE is the place, or the title of an alert.
func shown(p *v1alpha1.Plan) (lines []string) {
	for _, e := range plan.Summarize(p).Entries {
		where := e.Place
		if e.Place == plan.PlaceAlert {
			where = e.Alert
		}
		if e.Confirm {
			where += " (confirm)"
		}
		lines = append(lines, where+": "+e.Message)
	}
	return lines
}

func checkShown(t *testing.T, name string, p *v1alpha1.Plan, want []string) {
	t.Helper()
	if diff := cmp.Diff(want, shown(p)); diff != "" {
		t.Errorf("%s (-want +got):\n%s", name, diff)
	}
}

func isolatedRoute(r v1alpha1.Route) *v1alpha1.RouteStatus {
	r.Mode = v1alpha1.RouteIsolated
	return &v1alpha1.RouteStatus{Route: r, URL: "https://notes.example.org"}
}

func TestAddSpecEffects_AccessOfAFirstInstall(t *testing.T) {
	t.Parallel()
	staff := v1alpha1.Route{Access: v1alpha1.AccessRoles, Roles: []string{"staff"}}
	passThrough := staff
	passThrough.PassThrough = true
	for name, tc := range map[string]struct {
		route *v1alpha1.RouteStatus
		want  string
	}{
		"signed-in users": {isolatedRoute(v1alpha1.Route{}), "note: the addon is isolated, for any signed-in user"},
		"a role":          {isolatedRoute(staff), "note: the addon is isolated, for users with the role staff"},
		"no route":        {nil, "Access: the addon is shared: anyone can read its pages, without sign-in"},
		"public access": {
			isolatedRoute(v1alpha1.Route{Access: v1alpha1.AccessPublic}),
			"Access (confirm): the addon is isolated, for anyone, without sign-in",
		},
		"pass-through": {
			isolatedRoute(passThrough),
			"Access (confirm): the addon is isolated, for users with the role staff, pass-through all requests, without sign-in",
		},
	} {
		p := &v1alpha1.Plan{Route: tc.route}
		plan.AddSpecEffects(p, &v1alpha1.ZaentrumAddon{}, 0)
		checkShown(t, name, p, []string{tc.want})
	}
}

func TestAddSpecEffects_RouteChanges(t *testing.T) {
	t.Parallel()
	closed := isolatedRoute(v1alpha1.Route{})
	open := isolatedRoute(v1alpha1.Route{PublicPaths: []string{"/api"}})
	restricted := isolatedRoute(v1alpha1.Route{Access: v1alpha1.AccessRoles, Roles: []string{"editors"}, PublicPaths: open.PublicPaths})
	moved := isolatedRoute(v1alpha1.Route{})
	moved.URL = "https://notes.example.net"
	const stopsWorking = "Address change: https://notes.example.org stops working"
	for name, tc := range map[string]struct {
		deployed, planned *v1alpha1.RouteStatus
		want              []string
	}{
		"an addon that stays isolated": {closed, closed, nil},
		"an addon that stays shared":   {nil, nil, nil},
		"an opened path":               {closed, open, []string{"Wider access (confirm): public paths: none → /api"}},
		"a closed path":                {open, closed, []string{"note: public paths: /api → none"}},
		"another domain":               {closed, moved, []string{stopsWorking}},
		"a role beside a public path": {open, restricted, []string{
			"note: access: any signed-in user → users with the role editors; public paths stay open to anyone: /api",
		}},
		"an addon that becomes shared": {closed, nil, []string{
			"Wider access (confirm): access: any signed-in user → anyone can read its pages, without sign-in",
			"note: mode: isolated → shared",
			stopsWorking,
		}},
		"an addon that becomes isolated": {nil, closed, []string{
			"note: mode: shared → isolated",
			"note: access: anyone can read its pages, without sign-in → any signed-in user",
			"Address change: the portal's origin stops serving the addon, which moves to https://notes.example.org",
		}},
	} {
		a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{LastAppliedChart: &v1alpha1.AppliedChart{}, Route: tc.deployed}}
		p := &v1alpha1.Plan{Route: tc.planned}
		plan.AddSpecEffects(p, a, 0)
		checkShown(t, name, p, tc.want)
	}
}

func TestAddSpecEffects_Revisions(t *testing.T) {
	t.Parallel()
	chart := v1alpha1.AppliedChart{Ref: "oci://example.org/notes", Version: "1.0.0", Digest: "sha256:1"}
	mirrored := v1alpha1.AppliedChart{Ref: "oci://example.net/notes", Version: "1.0.0", Digest: "sha256:1"}
	otherValues := &runtime.RawExtension{Raw: []byte(`{"a": 1}`)}
	records := func(parts string) []string {
		return []string{"records a revision with a change to the " + parts + ", but no object changes"}
	}
	for name, tc := range map[string]struct {
		deployed v1alpha1.Installation
		changes  v1alpha1.Changes
		dropped  int
		want     []string
	}{
		"no change":          {deployed: v1alpha1.Installation{Chart: chart}},
		"another location":   {deployed: v1alpha1.Installation{Chart: mirrored}, want: records("chart's location")},
		"other values":       {deployed: v1alpha1.Installation{Chart: chart, Values: otherValues}, want: records("values")},
		"unknown values":     {deployed: v1alpha1.Installation{Chart: chart, ValuesLeftOut: true}},
		"a chart and values": {deployed: v1alpha1.Installation{Values: otherValues}, want: records("chart and the values")},
		"other sources": {
			deployed: v1alpha1.Installation{Chart: chart, ValuesFrom: []v1alpha1.ValuesSource{{Name: "old"}}},
			want:     records("sources of values"),
		},
		"a change to an object": {
			deployed: v1alpha1.Installation{Chart: chart, Values: otherValues},
			changes:  v1alpha1.Changes{Added: []v1alpha1.ObjectRef{{Kind: "Service", Name: "web"}}},
		},
		"a shorter history": {deployed: v1alpha1.Installation{Chart: chart}, dropped: 1, want: []string{"drops 1 revision from the history"}},
	} {
		a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource(chart)}}
		a.Status.LastAppliedChart = &tc.deployed.Chart
		a.Status.History = []v1alpha1.Installation{tc.deployed}
		p := &v1alpha1.Plan{Chart: v1alpha1.PlanChart{Digest: chart.Digest}, Changes: tc.changes}

		plan.AddSpecEffects(p, a, tc.dropped)
		if diff := cmp.Diff(tc.want, p.Effects); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
