package addon

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
)

func TestOnlyProxyConnects(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	alone := v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	withPeer := v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Peers: []v1alpha1.Peer{{}}}
	for name, tc := range map[string]struct {
		directProxy       string
		desired, deployed v1alpha1.Route
		want              bool
	}{
		"no peer":           {"zae", alone, alone, true},
		"a new peer":        {"zae", withPeer, alone, false},
		"a deployed peer":   {"zae", alone, withPeer, false},
		"another namespace": {"other", alone, alone, false},
		"without the flag":  {"", alone, alone, false},
	} {
		addon := &v1alpha1.ZaentrumAddon{Namespace: "zae", Name: "notes"}
		addon.Spec.Route = &tc.desired
		addon.Status.Route = &v1alpha1.RouteStatus{Route: tc.deployed}
		fakeCache := fake.NewClientBuilder().WithScheme(scheme).WithObjects(addon).Build()
		if got := onlyProxyConnects(fakeCache, tc.directProxy)(apply.Owner{Namespace: "zae", Name: "notes"}); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
