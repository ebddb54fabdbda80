package template

import (
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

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

// IsBinding reports whether id is a RoleBinding or ClusterRoleBinding, whose removal no other failure may delay.
func IsBinding(id manifest.ID) bool { return id.GVK().Group == rbacv1.GroupName && !isRole(id) }

// Keeps reports whether a failed object may be the successor of an obsolete one, or may still use it.
func (i Isolation) Keeps(o manifest.Object) bool {
	if len(i.namespaces) == 0 {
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

// Revocations returns the obsolete bindings that no desired object can be meant to replace. owned are the live objects.
func Revocations(obsolete, desired, owned manifest.Set) manifest.Set {
	applied := map[manifest.ID]manifest.Object{}
	for _, o := range owned {
		applied[o.QualifiedID()] = o
	}
	pending := sets.New[string]() // the namespaces in which a binding may be waiting to be applied
	for _, o := range desired {
		id := o.QualifiedID()
		if live, exists := applied[id]; IsInstance(id) && !exists {
			pending.Insert("")
		} else if IsBinding(id) && (!exists || describeBinding(live) != describeBinding(o)) {
			pending.Insert(id.Namespace)
		}
	}
	return slices.DeleteFunc(slices.Clone(obsolete), func(o manifest.Object) bool {
		id := o.QualifiedID()
		return !IsBinding(id) || pending.HasAny("", id.Namespace) || id.Namespace == "" && len(pending) > 0
	})
}

// describeBinding returns the role and subjects of a binding, without the fields that the API server defaults.
func describeBinding(o manifest.Object) string {
	var binding rbacv1.RoleBinding
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, &binding) // a malformed one differs from any that is live
	parts := []string{binding.RoleRef.Kind, binding.RoleRef.Name}
	for _, s := range binding.Subjects {
		parts = append(parts, s.Kind, s.Namespace, s.Name)
	}
	return fmt.Sprintf("%q", parts)
}
