package apply

import (
	"errors"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/manifest"
)

func TestRefusal_NamesOnlyTheQuota(t *testing.T) {
	const exceeded = "exceeded quota: team, requested: secrets=1, used: secrets=4711, limited: secrets=4711"
	secret := manifest.Object{Tree: map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "x"}}}

	for name, tc := range map[string]struct{ message, hint string }{
		"a quota":                      {exceeded, "; it exceeds ResourceQuota team"},
		"a policy that quotes a value": {"ValidatingAdmissionPolicy 'p' denied request: " + exceeded, ""},
		"another denial":               {"c4n4ry", ""},
	} {
		t.Run(name, func(t *testing.T) {
			err := apierrors.NewForbidden(schema.GroupResource{Resource: "secrets"}, "x", errors.New(tc.message))

			refusal := new(Cluster).refusal(secret, nil, err)
			if want := "Secret/x: not accepted by the cluster (Forbidden)" + tc.hint; refusal.String() != want {
				t.Errorf("got the refusal %q, want %q", refusal, want)
			}
			if refusal.Reason != "Forbidden" {
				t.Errorf("got the reason %q, want Forbidden", refusal.Reason)
			}

			failure := RequestError(err, "create %s", secret.ID())
			if want := "failed to create Secret/x: Forbidden" + tc.hint; failure.Error() != want {
				t.Errorf("got the error %q, want %q", failure, want)
			}
		})
	}
}
