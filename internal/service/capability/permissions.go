package capability

import (
	"context"
	"fmt"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/base/display"
)

// maxNamedResources keeps a list of missing permissions within a status message.
const maxNamedResources = 4

// Access is a set of verbs on a resource.
type Access struct {
	Namespace string // empty for the whole cluster
	Resource  string // such as deployments.apps
	// Verbs starts with the one that is required. A role may withhold the others, or limit them to some names, so they
	// are only reported with it.
	Verbs []string
}

// ManageAccess returns the access that is needed to create, change and delete objects.
func ManageAccess(namespace string, resources ...string) (all []Access) {
	verbs := []string{"create", "get", "update", "patch", "delete"}
	for _, resource := range resources {
		all = append(all, Access{Namespace: namespace, Resource: resource, Verbs: verbs})
	}
	return all
}

// ReleaseAccess returns the access that a datastore's chart needs in the namespace of its release.
func ReleaseAccess(namespace string) []Access {
	return ManageAccess(namespace, "deployments.apps", "statefulsets.apps", "services", "serviceaccounts", "configmaps",
		"secrets", "persistentvolumeclaims")
}

// MissingAccess describes the part of required that the controller lacks, or returns "".
func (m *Manager) MissingAccess(ctx context.Context, required []Access) (string, error) {
	unrestricted, err := m.allows(ctx, Access{Resource: "*.*"}, "*")
	if err != nil || unrestricted {
		return "", err
	}

	var missing []string
	for _, access := range required {
		denied, err := m.deniedVerbs(ctx, access)
		if err != nil {
			return "", err
		}

		description := strings.Join(denied, "/") + " " + access.Resource
		if len(denied) > 0 && !slices.Contains(missing, description) {
			missing = append(missing, description)
		}
	}
	return display.JoinFirst(missing, maxNamedResources), nil
}

// deniedVerbs returns nothing if the required verb is allowed.
func (m *Manager) deniedVerbs(ctx context.Context, access Access) (denied []string, _ error) {
	for i, verb := range access.Verbs {
		allowed, err := m.allows(ctx, access, verb)
		if err != nil {
			return nil, err
		}

		if !allowed {
			denied = append(denied, verb)
		} else if i == 0 {
			break
		}
	}
	return denied, nil
}

func (m *Manager) allows(ctx context.Context, access Access, verb string) (bool, error) {
	resource := schema.ParseGroupResource(access.Resource)
	review := &authorizationv1.SelfSubjectAccessReview{}
	review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
		Namespace: access.Namespace,
		Verb:      verb,
		Group:     resource.Group,
		Resource:  resource.Resource,
	}
	if err := m.kube.Create(ctx, review); err != nil {
		return false, fmt.Errorf("check the controller's permissions: %w", err)
	}
	return review.Status.Allowed, nil
}

// checkOperatorAccess precedes a change to an operator's release, which Helm would abandon at the first denied request.
// It does not require bind and escalate, because a role can grant the permissions that it holds without them.
func (m *Manager) checkOperatorAccess(ctx context.Context, d *Descriptor) error {
	clusterWide := ManageAccess("",
		"customresourcedefinitions.apiextensions.k8s.io",
		"clusterroles.rbac.authorization.k8s.io",
		"clusterrolebindings.rbac.authorization.k8s.io",
		"mutatingwebhookconfigurations.admissionregistration.k8s.io",
		"validatingwebhookconfigurations.admissionregistration.k8s.io",
	)
	namespaced := ManageAccess(d.Release.Namespace,
		"deployments.apps", "services", "serviceaccounts", "configmaps", "secrets")

	missing, err := m.MissingAccess(ctx, slices.Concat(clusterWide, namespaced))
	if err != nil || missing == "" {
		return err
	}
	return fmt.Errorf("the services controller may not manage operators; manage them yourself, "+
		"or set services.clusterRole=cluster-admin; it is missing permission to %s", missing)
}
