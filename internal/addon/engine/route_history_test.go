package engine

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/render/worker"
)

func TestRouteHistory_ChecksOnlyWhatIsNew(t *testing.T) {
	type changes struct{ newChart, isolates, firstGroups bool }
	const digest = "sha256:planned"
	source := v1alpha1.ChartSource{Ref: "oci://registry.example.org/notes", Version: "2.0.0"}
	groups := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Groups: []string{"finance"}}
	deployed := func(charts ...v1alpha1.AppliedChart) *RouteHistory {
		return &RouteHistory{Route: groups, Charts: charts}
	}
	republished := v1alpha1.AppliedChart{Ref: source.Ref, Version: source.Version, Digest: "sha256:other"}

	for name, tc := range map[string]struct {
		request Request
		want    changes
	}{
		"a new addon":          {Request{History: &RouteHistory{}}, changes{true, true, true}},
		"kept groups":          {Request{History: &RouteHistory{}, KeptRoute: groups}, changes{true, true, false}},
		"an offline command":   {Request{}, changes{}},
		"a restore":            {Request{History: &RouteHistory{Restored: true}}, changes{}},
		"an atomic rollback":   {Request{History: &RouteHistory{}, Atomic: &v1alpha1.AtomicRequest{State: v1alpha1.AtomicRollingBack}}, changes{}},
		"a moved tag":          {Request{History: deployed(republished)}, changes{newChart: true}},
		"an earlier revision":  {Request{History: deployed(republished, v1alpha1.AppliedChart{Digest: digest})}, changes{}},
		"an unrecorded digest": {Request{History: deployed(v1alpha1.AppliedChart(source))}, changes{}},
	} {
		tc.request.Chart = source
		facts := tc.request.withChanges(guard.RouteFacts{Spec: groups}, digest)
		if got := (changes{facts.NewChart, facts.Isolates, facts.FirstGroups}); got != tc.want {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

func TestPlannedRoute_KeepsTheRolesOfAnotherChartsPublicData(t *testing.T) {
	blog := &worker.Chart{}
	blog.Facts.Name = "blog"
	blog.Facts.Annotations = map[string]string{v1alpha1.ChartAnnotationAccess: "public"}
	kept := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic, SignInPaths: []string{"/admin"}, Roles: []string{"staff"}}
	r := Request{
		Route:        (*v1alpha1.Route)(nil).Inherit(kept),
		OmitsAccess:  true,
		KeptRoute:    kept,
		KeptRevision: &v1alpha1.KeptRevision{ChartName: "wiki"},
	}

	if got := r.plannedRoute(blog); !got.Equal(r.Route) {
		t.Errorf("got %+v, want %+v", got, r.Route)
	}
}
