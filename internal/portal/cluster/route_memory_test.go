package cluster

import (
	"log/slog"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestRouteMemory_SurvivesARepeatedTransform(t *testing.T) {
	w := &Watch{client: &Client{}, routes: routeMemory{routes: map[types.UID]knownRoute{}}}
	w.client.Log = slog.New(slog.DiscardHandler)
	transform := func(addon *v1alpha1.ZaentrumAddon) *v1alpha1.ZaentrumAddon {
		cached, err := w.transform(addon)
		if err != nil {
			t.Fatal(err)
		}
		return cached.(*v1alpha1.ZaentrumAddon)
	}
	read := func(generation int64, signInPaths ...string) *v1alpha1.ZaentrumAddon {
		addon := &v1alpha1.ZaentrumAddon{}
		addon.Generation, addon.Spec.Route = generation, &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, SignInPaths: signInPaths}
		return transform(addon)
	}
	read(1, "/admin")
	transform(read(1))
	if got := read(2).Spec.Route.SignInPaths; !slices.Equal(got, []string{"/admin"}) {
		t.Errorf("got the sign-in paths %q, want /admin", got)
	}
}

func TestRouteMemory_NoticesALossWithTheNextGeneration(t *testing.T) {
	admin := []string{"/admin"}
	for name, test := range map[string]struct{ spec, deployed, want []string }{
		"dropped by the CRD":  {nil, nil, admin},
		"omitted by the spec": {nil, admin, nil},
		"lifted":              {[]string{}, nil, nil},
	} {
		memory := routeMemory{routes: map[types.UID]knownRoute{}}
		read := func(generation int64, spec, deployed []string) []string {
			addon := &v1alpha1.ZaentrumAddon{}
			addon.Generation = generation
			addon.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, SignInPaths: spec}
			addon.Status.Route = &v1alpha1.RouteStatus{Mode: v1alpha1.RouteIsolated, SignInPaths: deployed}
			memory.restore(addon, slog.New(slog.DiscardHandler))
			return addon.Spec.Route.SignInPaths
		}
		read(1, admin, admin)
		if got := read(2, test.spec, test.deployed); !slices.Equal(got, test.want) {
			t.Errorf("%s: got the sign-in paths %q, want %q", name, got, test.want)
		}
	}
}
