package carryover

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

type sources = []v1alpha1.ValuesSource

func secret(name, path string) v1alpha1.ValuesSource {
	return v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-shop-" + name, ValuesKey: path, TargetPath: path}
}

func document(name string) v1alpha1.ValuesSource {
	return v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromConfigMap, Name: "zaentrum-addon-shop-" + name}
}

func TestRestoredSpec_KeepsCurrentSecrets(t *testing.T) {
	old := secret("old", "token")
	current := secret("new", "token")
	for name, tc := range map[string]struct{ revision, spec, want sources }{
		"a rotated secret":       {sources{old}, sources{current}, sources{current}},
		"a cleared secret":       {sources{old}, nil, nil},
		"an added secret":        {nil, sources{current}, sources{current}},
		"the same ConfigMap":     {sources{document("a"), old}, sources{current, document("a")}, sources{current, document("a")}},
		"an earlier ConfigMap":   {sources{old, document("a")}, sources{current, document("b")}, sources{document("a"), current}},
		"no ConfigMap back then": {sources{old}, sources{document("b"), current}, sources{current}},
	} {
		a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{ValuesFrom: tc.spec}}
		spec, notes := RestoredSpec(a, v1alpha1.Installation{ValuesFrom: tc.revision}, CurrentSecrets)
		if !slices.Equal(spec.ValuesFrom, tc.want) || len(notes) > 0 {
			t.Errorf("%s: got %v with the notes %q, want %v", name, spec.ValuesFrom, notes, tc.want)
		}
	}
}

func TestReviewRollback(t *testing.T) {
	closed := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	open := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, PublicPaths: []string{"/api"}}
	old := secret("old", "token")
	current := secret("new", "token")
	// The target is revision 1, and the spec has its sources unless the case sets others.
	for name, tc := range map[string]struct {
		target, deployed v1alpha1.Installation
		spec             sources
		route            *v1alpha1.Route
		sameValue        bool
		neverReady       bool
		want             string
	}{
		"only the release":                {},
		"a rotated secret":                {target: with(old), deployed: with(current), want: v1alpha1.DetailSecretReturns},
		"a secret stored again":           {target: with(old), deployed: with(current), sameValue: true},
		"a cleared secret":                {target: with(old), want: v1alpha1.DetailSecretReturns},
		"an added secret":                 {deployed: with(current), want: v1alpha1.DetailSecretCleared},
		"the same secret":                 {target: with(old), deployed: with(old)},
		"the same value in another input": {target: with(old), deployed: with(secret("new", "apiKey")), sameValue: true, want: v1alpha1.DetailSecretReturns + " " + v1alpha1.DetailSecretCleared},
		"a kept secret":                   {target: with(old), deployed: with(current), spec: sources{current}},
		"a secret set now":                {target: with(old), deployed: with(current), spec: sources{secret("third", "token")}},
		"another binding":                 {target: with(secret("bind.redis.a", "url")), deployed: with(secret("bind.redis.b", "url")), want: v1alpha1.DetailBindingReturns},
		"a failed revision":               {neverReady: true, want: v1alpha1.DetailNeverReady},
		"a second rollback":               {deployed: v1alpha1.Installation{RollbackTo: 7}, want: v1alpha1.DetailRolledBack},
		"a path opened since":             {target: v1alpha1.Installation{Route: closed}, route: open, want: v1alpha1.DetailWiderThanRevision},
		"a path closed since":             {target: v1alpha1.Installation{Route: open}, route: closed},
		"a route that is not known":       {route: open},
	} {
		tc.target.Revision = 1
		tc.target.Ready = !tc.neverReady
		tc.deployed.Revision = 2
		a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{ValuesFrom: tc.target.ValuesFrom, Route: tc.route}}
		if tc.spec != nil {
			a.Spec.ValuesFrom = tc.spec
		}
		a.Name = "shop"
		a.Annotations = map[string]string{v1alpha1.AnnotationRollback: "0:1"}
		a.Status.History = []v1alpha1.Installation{tc.deployed, tc.target}
		var p v1alpha1.Plan
		ReviewRollback(&p, a, func(_, _ v1alpha1.ValuesSource) bool { return tc.sameValue }, factsFor(t, declaresToken, declaresToken))
		if got := detailIDs(&p); got != tc.want {
			t.Errorf("%s: the plan has %q, want %q", name, got, tc.want)
		}
	}
}

func with(source v1alpha1.ValuesSource) v1alpha1.Installation {
	return v1alpha1.Installation{ValuesFrom: sources{source}}
}

func keptAddon(secretKeys ...string) *apitype.AddonChart {
	kept := &v1alpha1.KeptRevision{Version: "1.0.0", ValuesFrom: sources{secret("a", "mail.password"), secret("a", "token")}}
	return &apitype.AddonChart{SecretKeys: secretKeys, Plan: &v1alpha1.Plan{Chart: v1alpha1.PlanChart{Version: "2.0.0"}, Kept: kept}}
}

func TestInherit_SkipsNamedSecrets(t *testing.T) {
	for name, tc := range map[string]struct {
		secretKeys []string
		values     map[string]any
		want       string
	}{
		"nothing":         {want: "mail.password token"},
		"a secret":        {secretKeys: []string{"token"}, want: "mail.password"},
		"a similar path":  {secretKeys: []string{"tokens"}, want: "mail.password token"},
		"its parent":      {secretKeys: []string{"mail"}, want: "token"},
		"a plain value":   {values: map[string]any{"token": "x"}, want: "mail.password"},
		"a key below it":  {values: map[string]any{"token": map[string]any{"value": "x"}}, want: "mail.password"},
		"an empty group":  {values: map[string]any{"mail": map[string]any{}}, want: "mail.password token"},
		"a plain sibling": {values: map[string]any{"mail": map[string]any{"host": "x"}}, want: "mail.password token"},
	} {
		request := apitype.PreviewRequest{Create: &apitype.CreateRequest{Values: tc.values}, Inherit: &apitype.Inherit{Secrets: true}}
		inherited := Inherit(request, keptAddon(tc.secretKeys...), &v1alpha1.PreviewStatus{}, nil)
		if got := strings.Join(slices.Sorted(maps.Keys(inherited.SecretRefs)), " "); got != tc.want {
			t.Errorf("a request that names %s inherits %q, want %q", name, got, tc.want)
		}
	}
}

func TestInherit_ReportsUnavailableVersion(t *testing.T) {
	request := apitype.PreviewRequest{Create: &apitype.CreateRequest{}, Inherit: &apitype.Inherit{Version: true}}
	for name, preview := range map[string]PreviewFunc{
		"is refused": func(apitype.PreviewRequest) (*apitype.AddonChart, error) { return nil, errors.New("not found") },
		"has no archive": func(apitype.PreviewRequest) (*apitype.AddonChart, error) {
			return &apitype.AddonChart{Message: "not found", Plan: &v1alpha1.Plan{}}, nil
		},
		"has no chart": func(apitype.PreviewRequest) (*apitype.AddonChart, error) {
			return &apitype.AddonChart{Message: "not found"}, nil
		},
	} {
		got := Inherit(request, keptAddon(), &v1alpha1.PreviewStatus{}, preview)
		if want := []string{"cannot use the kept version 1.0.0: not found"}; got.Version != "" || !slices.Equal(got.Notes, want) {
			t.Errorf("if its preview %s: got %+v, want only the note %q", name, got, want)
		}
	}
}

func TestRestrictedRoute_EndsWithTheFirstHealthyRevision(t *testing.T) {
	open := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn, PublicPaths: []string{"/api"}}
	corrected := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}}
	a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{Route: open}}
	a.Status.Plan = &v1alpha1.Plan{SuggestedRoute: open}
	a.Status.History = []v1alpha1.Installation{{}, {}}
	if got := RestrictedRoute(a, corrected); !got.Equal(corrected) {
		t.Errorf("after failed installs: got %+v, want %+v", got, corrected)
	}
	a.Status.History[1].Ready = true
	if got := RestrictedRoute(a, corrected); got != nil {
		t.Errorf("after a healthy revision: got %+v, want nil", got)
	}
}

func TestHasNewerSecrets(t *testing.T) {
	history := []v1alpha1.Installation{
		{Revision: 7, ValuesFrom: sources{secret("old", "token")}},
		{Revision: 6},
		{Revision: 5, ValuesFrom: sources{secret("new", "token")}, RollbackTo: 2},
		{Revision: 4, ValuesFrom: sources{secret("old", "token")}},
		{Revision: 3, ValuesFrom: sources{secret("old", "token")}, RollbackTo: 1},
		{Revision: 2, ValuesFrom: sources{secret("new", "token")}},
		{Revision: 1, ValuesFrom: sources{secret("old", "token")}},
	}
	for name, tc := range map[string]struct {
		deployed, target int
		want             bool
	}{
		"a rollback past a rotation":              {2, 1, false},
		"undoing that rollback":                   {3, 2, true},
		"undoing it after an upgrade":             {4, 2, true},
		"undoing the undo":                        {5, 4, false},
		"after the secret was cleared":            {6, 5, false},
		"after an admin set the old secret again": {7, 5, false},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.Status.History = history[len(history)-tc.deployed:]
		a.Spec.ValuesFrom = a.Status.History[0].ValuesFrom
		if got := HasNewerSecrets(a, history[len(history)-tc.target]); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}

		a.Spec.ValuesFrom = sources{secret("pending", "token")}
		if HasNewerSecrets(a, history[len(history)-tc.target]) {
			t.Errorf("%s: the revision's secrets are newer than one that is not deployed yet", name)
		}
	}
}
