package plan

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

func TestEffects_ListsObjectsAfterDataAndAccess(t *testing.T) {
	pvc, web := v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: "data"}, v1alpha1.ObjectRef{Kind: "Service", Name: "web"}
	for name, storesLoss := range map[string]bool{"zae": true, "the platform": false} {
		p := &v1alpha1.Plan{Objects: []v1alpha1.ObjectRef{web}}
		p.Changes.Added, p.Changes.Removed = p.Objects, []v1alpha1.ObjectRef{pvc}
		AddGenerated(p, "key")
		addRouteEffect(p, route.Change{Field: "peers"}, "narrower")
		addRouteEffect(p, route.Change{Field: "access", Widens: true}, "wider")
		if storesLoss {
			AddChanges(p, nil, nil)
		}
		var got []string
		for _, e := range Effects(p) {
			got = append(got, string(e.Kind)+" "+e.Subject)
		}
		want := []string{"data " + pvc.String(), "access route.access", "access route.peers", "object " + pvc.String(), "object Service/web", "other key"}
		if !slices.Equal(got, want) {
			t.Errorf("the plan of %s has the effects %q, want %q", name, got, want)
		}
	}
}
