package template

import (
	"fmt"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Isolation decides which obsolete objects an instance keeps while other objects fail.
type Isolation struct {
	namespaces sets.Set[string] // of the failed objects; "" stands for the cluster
	secrets    sets.Set[string] // the namespaces of the failed Secrets
	children   bool             // a child instance or Template has failed
	family     Family
}

// NewIsolation returns the isolation of the failed objects of an instance.
func NewIsolation(failed sets.Set[manifest.ID], family Family) Isolation {
	i := Isolation{namespaces: sets.New[string](), secrets: sets.New[string](), family: family}
	for id := range failed {
		i.children = i.children || id.GVK().Group == instanceKind.Group
		i.namespaces.Insert(NamespaceOf(id))
		if id.GVK() == secretKind {
			i.secrets.Insert(id.Namespace)
		}
	}
	return i
}

// IsNamespace reports whether id is a Namespace.
func IsNamespace(id manifest.ID) bool { return id.GVK() == namespaceKind }

// NamespaceOf returns the namespace of an object, or the name of a Namespace.
func NamespaceOf(id manifest.ID) string {
	if id.GVK() == namespaceKind {
		return id.Name
	}
	return id.Namespace
}

// IsRBAC reports whether id is a role or a binding.
func IsRBAC(id manifest.ID) bool { return id.GVK().Group == rbacv1.GroupName }

// IsBinding reports whether id is a RoleBinding or ClusterRoleBinding.
func IsBinding(id manifest.ID) bool { return IsRBAC(id) && !isRole(id) }

// GrantsAccess reports whether an object is a binding or has AnnotationGrant.
func GrantsAccess(o manifest.Object) bool {
	return IsBinding(o.ID()) || o.Unstructured().GetAnnotations()[templatesv1.AnnotationGrant] == "true"
}

// MayGrantAccess reports whether the status must mention an outdated object. That has no effect on pruning.
func MayGrantAccess(o manifest.Object) bool {
	return GrantsAccess(o) || IsRBAC(o.ID()) || IsInstance(o.ID()) || o.ID().Kind == "NetworkPolicy" || HoldsKeys(o)
}

// DeniesAll reports whether an object is a NetworkPolicy without a rule that allows traffic.
func DeniesAll(o manifest.Object) bool {
	spec := object.Map(o.Tree["spec"])
	rules := len(object.Items(spec["ingress"])) + len(object.Items(spec["egress"]))
	return object.Is(o, "networking.k8s.io", "NetworkPolicy") && spec != nil && rules == 0
}

// RestrictsNamespace reports whether an object is a NetworkPolicy, a LimitRange or a quota. A quota that limits Secrets
// does not count, because keeping it could prevent a key from being saved, and so from being revoked.
func RestrictsNamespace(o manifest.Object) bool {
	if object.Is(o, "", "ResourceQuota") {
		limits := object.Map(object.Map(o.Tree["spec"])["hard"])
		return limits["secrets"] == nil && limits["count/secrets"] == nil
	}
	return object.Is(o, "", "LimitRange") || o.ID().Kind == "NetworkPolicy"
}

// IsGrantInstance reports whether a child is marked as a grant.
func IsGrantInstance(instance *templatesv1.TemplateInstance) bool {
	return instance.Annotations[templatesv1.AnnotationGrant] == "true"
}

// IsGrant reports whether deleting an object revokes access and deletes no data, so that no other failure may delay it.
func (f Family) IsGrant(o manifest.Object) bool {
	if IsBinding(o.ID()) {
		return true
	}
	if !GrantsAccess(o) {
		return false
	}
	impact, err := f.Impact(o)
	return err == nil && len(impact.Data) == 0
}

// Keeps reports whether a failed object may be the successor of an obsolete one, or may still use it.
func (i Isolation) Keeps(o manifest.Object) bool {
	if len(i.namespaces) == 0 || i.family.IsGrant(o) {
		return false
	}
	id := o.QualifiedID()
	switch impact, err := i.family.Impact(o); {
	case err != nil:
		return true
	case IsInstance(id): // it may have bindings, so only a failure near its data keeps it
		return i.children || slices.ContainsFunc(impact.Data, func(data manifest.Object) bool {
			return i.namespaces.HasAny("", NamespaceOf(data.QualifiedID())) || NamespaceOf(data.QualifiedID()) == ""
		})
	case len(impact.Data) > 0:
		return true
	case impact.Keys: // they may be access, so only a possible replacement keeps them
		return i.secrets.Has(id.Namespace)
	default:
		return id.Namespace == "" || i.namespaces.HasAny("", id.Namespace)
	}
}

// KeepsFields reports whether a partial object keeps its obsolete fields, which may refer to an object that is kept.
func (i Isolation) KeepsFields(id manifest.ID) bool {
	return i.namespaces.HasAny("", NamespaceOf(id)) && !IsBinding(id)
}

// Requirements returns the objects that AnnotationRequires names.
func Requirements(o manifest.Object) []string {
	return strings.Fields(strings.ReplaceAll(o.Unstructured().GetAnnotations()[templatesv1.AnnotationRequires], ",", " "))
}

// checkIsolation validates the annotations that control what a failure holds back, since a misspelled one protects nothing.
func checkIsolation(rendered manifest.Set) error {
	names := make(sets.Set[string], len(rendered))
	for _, o := range rendered {
		names.Insert(o.QualifiedID().String())
	}
	for _, o := range rendered {
		if grant, ok := o.Unstructured().GetAnnotations()[templatesv1.AnnotationGrant]; ok && grant != "true" && grant != "false" {
			return fmt.Errorf("%s: annotation %s must be true or false", o.QualifiedID(), templatesv1.AnnotationGrant)
		}
		if !names.HasAll(Requirements(o)...) {
			return fmt.Errorf("%s: annotation %s must name rendered objects, as Kind/namespace/name or Kind/name", o.QualifiedID(), templatesv1.AnnotationRequires)
		}
	}
	return nil
}
