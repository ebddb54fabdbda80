package plan_test

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/chart"
)

func entriesWithID(p *v1alpha1.Plan, id string) []plan.Entry {
	return slices.DeleteFunc(plan.Summarize(p).Entries, func(e plan.Entry) bool { return e.ID != id })
}

func TestEntries_GuardrailWarningIsHiddenOnlyIfKnown(t *testing.T) {
	t.Parallel()
	web := v1alpha1.ObjectRef{Kind: "Deployment", Name: "web"}
	differs := func(d v1alpha1.Difference) v1alpha1.Plan {
		return v1alpha1.Plan{Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{d}}}
	}
	added := v1alpha1.Changes{Added: []v1alpha1.ObjectRef{web}}
	builtin := v1alpha1.PlanChart{Requested: &v1alpha1.AppliedChart{Ref: chart.BuiltinRepository + "/miniflux"}}
	chosenTag := []v1alpha1.PlanInput{{Path: "image.tag", State: v1alpha1.InputSet}}
	chosenRepository := []v1alpha1.PlanInput{{Path: "image.repository", State: v1alpha1.InputSet}}
	otherInputs := []v1alpha1.PlanInput{{Path: "image.tag", State: v1alpha1.InputFromChart}, {Path: "title", State: v1alpha1.InputSet}}
	thirdParty := v1alpha1.PlanChart{Requested: &v1alpha1.AppliedChart{Ref: "oci://example.org/notes"}}
	routeEffect := func(path string) (p v1alpha1.Plan) {
		plan.Add(&p, "a route", v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: v1alpha1.DetailRouteChanged, Path: path})
		return p
	}
	for name, tc := range map[string]struct {
		plan v1alpha1.Plan
		want string
	}{
		"a first install":          {v1alpha1.Plan{Changes: added}, plan.PlaceWarning},
		"a built-in image":         {v1alpha1.Plan{Changes: added, Chart: builtin}, plan.PlaceDetail},
		"a chosen tag":             {v1alpha1.Plan{Changes: added, Chart: builtin, Inputs: chosenTag}, plan.PlaceWarning},
		"a chosen repository":      {v1alpha1.Plan{Changes: added, Chart: builtin, Inputs: chosenRepository}, plan.PlaceWarning},
		"other inputs":             {v1alpha1.Plan{Changes: added, Chart: builtin, Inputs: otherInputs}, plan.PlaceDetail},
		"another chart's image":    {v1alpha1.Plan{Changes: added, Chart: thirdParty}, plan.PlaceWarning},
		"a refused plan":           {v1alpha1.Plan{Violations: []string{"refused"}}, plan.PlaceWarning},
		"a first route":            {routeEffect(""), plan.PlaceWarning},
		"another mode":             {routeEffect("route.mode"), plan.PlaceWarning},
		"other roles":              {routeEffect("route.access"), plan.PlaceUnchanged},
		"another object's warning": {differs(v1alpha1.Difference{ID: v1alpha1.DifferenceNewWarning, To: "pinned-digest"}), plan.PlaceUnchanged},
		"no change":                {v1alpha1.Plan{}, plan.PlaceUnchanged},
		"a new warning":            {differs(v1alpha1.Difference{ID: v1alpha1.DifferenceNewWarning, Object: web, To: "pinned-digest"}), plan.PlaceWarning},
		"another new warning":      {differs(v1alpha1.Difference{ID: v1alpha1.DifferenceNewWarning, Object: web, To: "root-group"}), plan.PlaceUnchanged},
		"no deployed chart":        {differs(v1alpha1.Difference{ID: v1alpha1.DifferenceNotCompared}), plan.PlaceWarning},
		"a truncated comparison":   {v1alpha1.Plan{Comparison: &v1alpha1.Comparison{Omitted: 1}}, plan.PlaceWarning},
	} {
		plan.Add(&tc.plan, "no digest", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailGuardrail, Rule: "pinned-digest", Object: web})
		if got := entriesWithID(&tc.plan, v1alpha1.DetailGuardrail); len(got) != 1 || got[0].Place != tc.want {
			t.Errorf("%s: got %+v, want one entry at %s", name, got, tc.want)
		}
	}
}

func TestMarkUnchangedWarnings(t *testing.T) {
	t.Parallel()
	web := v1alpha1.ObjectRef{Kind: "Deployment", Name: "web"}
	same := v1alpha1.Finding{ID: "pinned-digest", Object: web}
	for name, tc := range map[string]struct {
		deployed []v1alpha1.Finding
		want     string
	}{
		"the same warnings": {[]v1alpha1.Finding{same, same}, plan.PlaceUnchanged},
		"another container": {[]v1alpha1.Finding{same}, plan.PlaceWarning},
		"another rule":      {[]v1alpha1.Finding{same, {ID: "root-group", Object: web}}, plan.PlaceWarning},
		"another object":    {[]v1alpha1.Finding{same, {ID: same.ID}}, plan.PlaceWarning},
	} {
		p := &v1alpha1.Plan{Changes: v1alpha1.Changes{Images: []v1alpha1.ImageChange{{Kind: web.Kind, Name: web.Name}}}}
		for range 2 {
			plan.Add(p, "no digest", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailGuardrail, Rule: same.ID, Object: web})
		}
		plan.MarkUnchangedWarnings(p, tc.deployed)
		if got := entriesWithID(p, v1alpha1.DetailGuardrail); len(got) != 1 || got[0].Place != tc.want {
			t.Errorf("%s: got %+v, want one entry at %s", name, got, tc.want)
		}
	}
}

func TestMarkUnchangedWarnings_MarksNoViolation(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{}
	plan.Add(p, "no digest", v1alpha1.PlanDetail{List: v1alpha1.PlanViolations, ID: v1alpha1.DetailGuardrail, Rule: "pinned-digest"})
	plan.MarkUnchangedWarnings(p, []v1alpha1.Finding{{ID: "pinned-digest"}})
	if p.Details[0].Unchanged {
		t.Error("a violation is marked as unchanged")
	}
}

func TestEntries_SuggestedRouteOnlyRestricts(t *testing.T) {
	t.Parallel()
	planned := v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn, PublicPaths: []string{"/feed"}}
	for _, tc := range []struct{ annotation, value, place, route string }{
		{v1alpha1.ChartAnnotationRoles, "staff", plan.PlaceWarning, "isolated, for users with the role staff, public paths /feed"},
		{v1alpha1.ChartAnnotationSignInPaths, "/feed/admin", plan.PlaceWarning, "isolated, for any signed-in user, public paths /feed, sign-in paths /feed/admin"},
		{v1alpha1.ChartAnnotationAccess, "public", plan.PlaceWarning, ""},
		{v1alpha1.ChartAnnotationMode, "shared", plan.PlaceWarning, ""},
		{v1alpha1.ChartAnnotationPublicPaths, "/feed", plan.PlaceDetail, ""},
		{v1alpha1.ChartAnnotationSignInPaths, "not a path", plan.PlaceDetail, ""},
	} {
		difference := v1alpha1.Difference{ID: v1alpha1.DifferenceAccessChanged, Path: "annotations[" + tc.annotation + "]"}
		got := entriesWithID(&v1alpha1.Plan{
			Route:          &v1alpha1.RouteStatus{Route: planned},
			SuggestedRoute: route.ForNewAddon(map[string]string{tc.annotation: tc.value}),
			Comparison:     &v1alpha1.Comparison{Differences: []v1alpha1.Difference{difference}},
		}, difference.ID)[0]
		suggested := ""
		if got.SuggestedRoute != nil {
			suggested = route.Describe(got.SuggestedRoute)
		}
		if got.Place != tc.place || suggested != tc.route {
			t.Errorf("%s=%s: got %s with %q, want %s with %q", tc.annotation, tc.value, got.Place, suggested, tc.place, tc.route)
		}
	}
}

func TestEntries_PlaceOfAnEffect(t *testing.T) {
	t.Parallel()
	type detail = v1alpha1.PlanDetail
	web := v1alpha1.ObjectRef{Kind: "Deployment", Name: "web"}
	for name, tc := range map[string]struct {
		detail       detail
		firstInstall bool
		want         string
	}{
		"new pods":                       {detail{ID: v1alpha1.DetailRollout, Object: web}, false, plan.PlaceRow},
		"downtime":                       {detail{ID: v1alpha1.DetailPodsStopped, Object: web}, false, plan.PlaceAlert},
		"an earlier secret":              {detail{ID: v1alpha1.DetailSecretReturns, Path: "token"}, false, plan.PlaceAlert},
		"a generated input":              {detail{ID: v1alpha1.DetailGenerated, Path: "key"}, true, plan.PlaceNote},
		"a generated platform value":     {detail{ID: v1alpha1.DetailGenerated, Path: "zaentrum.oidc.clientSecret"}, true, plan.PlaceDetail},
		"the isolation of a new addon":   {detail{ID: v1alpha1.DetailIsolated}, true, plan.PlaceDetail},
		"the isolation of a running one": {detail{ID: v1alpha1.DetailIsolated}, false, plan.PlaceNote},
	} {
		p := &v1alpha1.Plan{Objects: []v1alpha1.ObjectRef{web}}
		if tc.firstInstall {
			p.Changes.Added = p.Objects
		} else {
			p.Changes.Modified = []v1alpha1.ModifiedObject{{Kind: web.Kind, Name: web.Name}}
		}
		tc.detail.List = v1alpha1.PlanEffects
		plan.Add(p, "an effect", tc.detail)

		if got := entriesWithID(p, tc.detail.ID); len(got) != 1 || got[0].Place != tc.want || !got[0].IsEffect() {
			t.Errorf("%s: got %+v, want one effect at %s", name, got, tc.want)
		}
	}
}

func TestEffects_OmitsWarningsAndRemarks(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{
		Warnings:   []string{"a warning"},
		Comparison: &v1alpha1.Comparison{Harmless: true, Differences: []v1alpha1.Difference{{ID: "image-tag", Harmless: true}}},
	}
	if got := slices.Concat(plan.Effects(p), plan.Effects(nil)); len(got) > 0 {
		t.Errorf("got %+v, want no effect", got)
	}
}

// The command for one annotation must not undo another, or widen the route.
func TestEntries_SuggestedRouteHasEveryNewRestriction(t *testing.T) {
	t.Parallel()
	annotations := map[string]string{
		v1alpha1.ChartAnnotationRoles:       "staff",
		v1alpha1.ChartAnnotationSignInPaths: "/admin",
		v1alpha1.ChartAnnotationPasswords:   "true",
	}
	p := &v1alpha1.Plan{
		Chart:          v1alpha1.PlanChart{Annotations: annotations},
		Route:          isolatedRoute(v1alpha1.Route{PublicPaths: []string{"/feed"}}),
		SuggestedRoute: route.ForNewAddon(annotations),
		Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{
			{ID: v1alpha1.DifferenceFieldChanged, Path: "annotations[" + v1alpha1.ChartAnnotationPublicPaths + "]"}, // too long to compare
		}},
	}
	for _, key := range []string{v1alpha1.ChartAnnotationRoles, v1alpha1.ChartAnnotationSignInPaths, v1alpha1.ChartAnnotationPasswords} {
		difference := v1alpha1.Difference{ID: v1alpha1.DifferenceAccessChanged, Path: "annotations[" + key + "]"}
		p.Comparison.Differences = append(p.Comparison.Differences, difference)
	}
	offered := func() (routes []string) {
		for _, e := range entriesWithID(p, v1alpha1.DifferenceAccessChanged) {
			if e.SuggestedRoute != nil {
				routes = append(routes, route.Describe(e.SuggestedRoute))
			}
		}
		return routes
	}

	const want = "isolated, for users with the role staff, public paths /feed, sign-in paths /admin"
	if got := offered(); !slices.Equal(got, []string{want, want}) {
		t.Errorf("got %q, want %q for both restrictions", got, want)
	}
	p.SuggestedRoute = nil
	if got := offered(); got != nil {
		t.Errorf("without a domain for applications: got %q, want no route", got)
	}
}

// The platform's plans have no effects.
func TestDataEffects_NameEveryRemovedPVC(t *testing.T) {
	t.Parallel()
	removed := []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "a"}, {Kind: "PersistentVolumeClaim", Name: "b"}}
	want := []string{"deletes the data in PersistentVolumeClaim/a", "deletes the data in PersistentVolumeClaim/b"}
	if got := plan.DataEffects(&v1alpha1.Plan{Changes: v1alpha1.Changes{Removed: removed}}); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
