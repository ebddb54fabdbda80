package template

import (
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/manifest"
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

// IsBinding reports whether id is a RoleBinding or ClusterRoleBinding, whose removal no other failure may delay.
func IsBinding(id manifest.ID) bool { return id.GVK().Group == rbacv1.GroupName && !isRole(id) }

// Keeps reports whether a failed object may be the successor of an obsolete one, or may still use it.
func (i Isolation) Keeps(o manifest.Object) bool {
	if len(i.namespaces) == 0 {
		return false
	}
	id := o.QualifiedID()
	switch impact, err := i.family.Impact(o); {
	case err != nil, len(impact.Data) > 0:
		return true
	case IsInstance(id):
		return i.children
	default:
		return !IsBinding(id) && (id.Namespace == "" || i.namespaces.HasAny("", id.Namespace))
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
