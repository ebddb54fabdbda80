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
