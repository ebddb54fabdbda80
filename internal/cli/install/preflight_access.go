package install

import (
	"context"
	"fmt"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
)

// checkPermissions checks that the caller may perform every write in the plan, and may write Helm's release Secrets.
func (p *preflight) checkPermissions(ctx context.Context) error {
	type permission = authorizationv1.ResourceAttributes
	verbs := map[templates.Action][]string{
		templates.ActionCreate: {"create", "patch"}, templates.ActionUpdate: {"patch"}, templates.ActionDelete: {"delete"},
		actionAdopt: {"patch"}, actionTakeOver: {"update"},
	}
	needed := sets.New(
		permission{Verb: "create", Resource: "secrets", Namespace: p.Namespace},
		permission{Verb: "update", Resource: "secrets", Namespace: p.Namespace},
	)
	for _, c := range p.planObjects().Changes {
		resource, _ := meta.UnsafeGuessKindToResource(schema.FromAPIVersionAndKind(c.APIVersion, c.Kind)) // the CRD may not exist yet
		for _, verb := range verbs[c.Action] {
			needed.Insert(permission{Verb: verb, Group: resource.Group, Resource: resource.Resource, Namespace: c.Namespace})
		}
	}
	missing := sets.New[string]()
	for need := range needed {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &need}}
		if err := p.Kube.Create(ctx, review); err != nil {
			return err
		}
		if !review.Status.Allowed {
			missing.Insert(strings.TrimSuffix(need.Verb+" "+need.Resource+" in "+need.Namespace, " in "))
		}
	}
	if p.forbidden = len(missing) > 0; p.forbidden {
		p.fail("you lack these permissions:", sets.List(missing)...)
	} else {
		p.pass("permissions")
	}
	return nil
}

// checkAdmission dry-runs the new objects whose namespace exists, to find quota, policy and RBAC escalation errors.
func (p *preflight) checkAdmission(ctx context.Context) error {
	for _, t := range p.targets {
		if p.forbidden || t.state != absent {
			continue
		}
		switch id, err := t.QualifiedID(), p.Kube.Create(ctx, t.Clone().Unstructured(), client.DryRunAll); {
		case meta.IsNoMatchError(err) && id.GVK() != platformKind && id.APIVersion != servicesVersion:
			p.fail(fmt.Sprintf("%s: the cluster does not serve %s", id, id.APIVersion), "install the Prometheus Operator, or set monitoring.enabled=false")
		case apierrors.IsInvalid(err), apierrors.IsForbidden(err), apierrors.IsBadRequest(err):
			p.fail(fmt.Sprintf("the cluster rejects %s: %s", id, err))
		case ignoreAbsent(err) != nil:
			return err
		}
	}
	return nil
}
