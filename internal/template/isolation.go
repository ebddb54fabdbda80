package template

import (
	"fmt"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Isolation decides which obsolete objects an instance keeps while other objects fail.
type Isolation struct {
	namespaces sets.Set[string] // of the failed objects; "" stands for the cluster
	children   bool             // a child instance or Template has failed
	family     Family
}

// NewIsolation returns the isolation of the failed objects of an instance.
func NewIsolation(failed sets.Set[manifest.ID], family Family) Isolation {
	i := Isolation{namespaces: sets.New[string](), family: family}
	for id := range failed {
		i.children = i.children || id.GVK().Group == instanceKind.Group
		i.namespaces.Insert(NamespaceOf(id))
	}
	return i
}

// NamespaceOf returns the namespace of an object, or the name of a Namespace.
func NamespaceOf(id manifest.ID) string {
	if id.GVK() == namespaceKind {
		return id.Name
	}
	return id.Namespace
}

// IsBinding reports whether id is a RoleBinding or ClusterRoleBinding.
func IsBinding(id manifest.ID) bool { return id.GVK().Group == rbacv1.GroupName && !isRole(id) }

// IsGrant reports whether deleting an object revokes access and deletes no data, so that no other failure may delay it.
func (f Family) IsGrant(o manifest.Object) bool {
	if o.Unstructured().GetAnnotations()[templates.AnnotationGrant] != "true" {
		return IsBinding(o.ID())
	}
	impact, err := f.Impact(o)
	return err == nil && len(impact.Data) == 0
}

// Grants returns the objects for which IsGrant is true.
func (f Family) Grants(objects manifest.Set) manifest.Set {
	return slices.DeleteFunc(slices.Clone(objects), func(o manifest.Object) bool { return !f.IsGrant(o) })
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
	default:
		return id.Namespace == "" || i.namespaces.HasAny("", id.Namespace)
	}
}

// KeepsFields reports whether a partial object keeps its obsolete fields, which may refer to an object that is kept.
func (i Isolation) KeepsFields(id manifest.ID) bool {
	return i.namespaces.HasAny("", NamespaceOf(id)) && !IsBinding(id)
}

// Prunable returns the obsolete objects that the instance does not keep.
func (i Isolation) Prunable(obsolete manifest.Set) manifest.Set {
	return slices.DeleteFunc(slices.Clone(obsolete), i.Keeps)
}

// Revocations returns the obsolete grants that no desired object can be meant to replace. owned are the live objects.
func (f Family) Revocations(obsolete, desired, owned manifest.Set) manifest.Set {
	applied := map[manifest.ID]manifest.Object{}
	for _, o := range owned {
		applied[o.QualifiedID()] = o
	}
	pending := sets.New[string]() // the namespaces in which a grant may be waiting to be applied
	for _, o := range desired {
		id := o.QualifiedID()
		if live, exists := applied[id]; IsInstance(id) && !exists {
			pending.Insert("")
		} else if f.IsGrant(o) && (!exists || describeGrant(live) != describeGrant(o)) {
			pending.Insert(id.Namespace)
		}
	}
	return slices.DeleteFunc(f.Grants(obsolete), func(o manifest.Object) bool {
		id := o.QualifiedID()
		return pending.HasAny("", id.Namespace) || (id.Namespace == "" && len(pending) > 0)
	})
}

// describeGrant identifies the content of a grant, without the fields that the API server defaults.
func describeGrant(o manifest.Object) string {
	if !IsBinding(o.ID()) {
		return o.Unstructured().GetAnnotations()[addons.AnnotationApplied]
	}
	var binding rbacv1.RoleBinding
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, &binding) // a malformed one differs from any that is live
	parts := []string{binding.RoleRef.Kind, binding.RoleRef.Name}
	for _, s := range binding.Subjects {
		parts = append(parts, s.Kind, s.Namespace, s.Name)
	}
	return fmt.Sprintf("%q", parts)
}

// Requirements returns the objects that AnnotationRequires names.
func Requirements(o manifest.Object) []string {
	return strings.Fields(strings.ReplaceAll(o.Unstructured().GetAnnotations()[templates.AnnotationRequires], ",", " "))
}

// checkIsolation validates the annotations that control what a failure holds back, since a misspelled one protects nothing.
func checkIsolation(rendered manifest.Set) error {
	names := make(sets.Set[string], len(rendered))
	for _, o := range rendered {
		names.Insert(o.QualifiedID().String())
	}
	for _, o := range rendered {
		if grant, ok := o.Unstructured().GetAnnotations()[templates.AnnotationGrant]; ok && grant != "true" && grant != "false" {
			return fmt.Errorf("%s: annotation %s must be true or false", o.QualifiedID(), templates.AnnotationGrant)
		}
		if !names.HasAll(Requirements(o)...) {
			return fmt.Errorf("%s: annotation %s must name rendered objects, as Kind/namespace/name or Kind/name", o.QualifiedID(), templates.AnnotationRequires)
		}
	}
	return nil
}
