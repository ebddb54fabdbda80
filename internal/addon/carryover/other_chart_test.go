package carryover

import (
	"reflect"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

var internsChart = map[string]string{v1alpha1.ChartAnnotationRoles: "interns"}

func withoutRule(publicPaths ...string) *v1alpha1.Route {
	return &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, PublicPaths: publicPaths}
}

func TestOtherChartRoute_DisjointRolesNeedAChoice(t *testing.T) {
	kept := forRoles("hr", "finance")
	suggested := OtherChartRoute(kept, route.ForNewAddon(internsChart))
	if !reflect.DeepEqual(suggested, withoutRule()) {
		t.Fatalf("the suggestion is %+v, want no access rule", suggested)
	}

	const refusal = "the kept data is limited to users with the role hr or finance, " +
		"and the chart admits only users with the role interns; choose who may use the addon"
	for name, tc := range map[string]struct {
		kept, route *v1alpha1.Route
		want        string
	}{
		"the suggestion":    {kept, suggested, refusal},
		"a public path":     {kept, withoutRule("/hooks"), refusal},
		"the chart's role":  {kept, forRoles("interns"), ""},
		"a kept role":       {kept, forRoles("hr"), ""},
		"any user":          {kept, signedIn(), ""},
		"the shared mode":   {kept, shared, ""},
		"a common role":     {forRoles("hr", "interns"), suggested, ""},
		"data for any user": {signedIn(), suggested, ""},
		"no kept data":      {nil, suggested, ""},
	} {
		if got := route.UnchosenRoles(internsChart, tc.kept, tc.route); got != tc.want {
			t.Errorf("%s: got the refusal %q, want %q", name, got, tc.want)
		}
	}
}

func TestProposedRoutes_AfterAStoredAttempt(t *testing.T) {
	hr := forRoles("hr")
	hrWithHooks := forRoles("hr")
	hrWithHooks.PublicPaths = []string{"/hooks"}

	ownChart := &v1alpha1.Plan{SuggestedRoute: hr}
	ownChartWithHooks := &v1alpha1.Plan{SuggestedRoute: hrWithHooks}
	otherChart := &v1alpha1.Plan{SuggestedRoute: withoutRule(), Chart: v1alpha1.PlanChart{Annotations: internsChart}}
	misspelled := &v1alpha1.Plan{SuggestedRoute: withoutRule()}

	for name, tc := range map[string]struct {
		storedPlan        *v1alpha1.Plan
		storedRoute       *v1alpha1.Route
		next              *v1alpha1.Plan
		first, restricted *v1alpha1.Route
	}{
		"no attempt":                       {nil, nil, otherChart, withoutRule(), nil},
		"a refused attempt":                {otherChart, withoutRule(), otherChart, withoutRule(), nil},
		"an attempt without a rule":        {misspelled, withoutRule(), otherChart, withoutRule(), withoutRule()},
		"the admin chose the chart's role": {otherChart, forRoles("interns"), otherChart, forRoles("interns"), nil},
		"the admin chose the kept role":    {otherChart, hr, otherChart, hr, nil},
		"the kept role was only inherited": {ownChart, hr, otherChart, withoutRule(), nil},
		"an inherited public path":         {ownChartWithHooks, hrWithHooks, otherChart, withoutRule(), hr},
		"back to the data's own chart":     {otherChart, forRoles("interns"), ownChart, hr, nil},
	} {
		stored := &v1alpha1.ZaentrumAddon{}
		stored.Spec.Route = tc.storedRoute
		stored.Status.Plan = tc.storedPlan

		first, restricted := ProposedRoutes(stored, tc.next)
		if !reflect.DeepEqual(first, tc.first) || !reflect.DeepEqual(restricted, tc.restricted) {
			t.Errorf("%s: got %+v and %+v, want %+v and %+v", name, first, restricted, tc.first, tc.restricted)
		}
	}
}
