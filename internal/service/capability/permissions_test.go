package capability

import (
	"context"
	"slices"
	"strings"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// limitedRole answers access reviews. It allows everything except wildcards and the withheld verbs and resources.
type limitedRole struct {
	client.Client

	withheld []string
}

func (r limitedRole) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	if review, ok := o.(*authorizationv1.SelfSubjectAccessReview); ok {
		request := review.Spec.ResourceAttributes
		withheld := slices.Contains(r.withheld, request.Verb) || slices.Contains(r.withheld, request.Resource)
		review.Status.Allowed = request.Verb != "*" && !withheld
	}
	return nil
}

func TestCheckOperatorAccess(t *testing.T) {
	for withheld, want := range map[string]string{
		"bind escalate":                       "",
		"delete":                              "",
		"statefulsets persistentvolumeclaims": "",
		"clusterroles":                        "create/get/update/patch/delete clusterroles.rbac.authorization.k8s.io",
	} {
		t.Run(withheld, func(t *testing.T) {
			role := limitedRole{withheld: strings.Fields(withheld)}
			m := &Manager{cluster: &cluster{kube: role}}

			var got string
			if err := m.checkOperatorAccess(t.Context(), &Descriptor{}); err != nil {
				_, got, _ = strings.Cut(err.Error(), "missing permission to ")
			}
			if got != want {
				t.Errorf("missing permissions = %q, want %q", got, want)
			}
		})
	}
}
