package template

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/manifest"
)

// Isolation decides which obsolete objects an instance keeps while other objects fail.
type Isolation struct {
	namespaces sets.Set[string] // of the failed objects; "" stands for the cluster
	kinds      sets.Set[schema.GroupKind]
	applied    sets.Set[manifest.ID] // without version and namespace
}

// NewIsolation returns the isolation of the failed objects among the desired ones.
func NewIsolation(desired []manifest.ID, failed sets.Set[manifest.ID]) Isolation {
	i := Isolation{sets.New[string](), sets.New[schema.GroupKind](), sets.New[manifest.ID]()}
	for id := range failed {
		i.kinds.Insert(id.GVK().GroupKind())
		i.namespaces.Insert(namespaceOf(id))
	}
	for _, id := range desired {
		if len(failed) > 0 && !failed.Has(id) {
			i.applied.Insert(inAnyNamespace(id))
		}
	}
	return i
}

func namespaceOf(id manifest.ID) string {
	if id.GVK() == namespaceKind {
		return id.Name
	}
	return id.Namespace
}

func inAnyNamespace(id manifest.ID) manifest.ID {
	id.Namespace = ""
	return id.Unversioned()
}

// Keeps reports whether a failed object may be the successor of an obsolete one, or may still use it. That is ruled out
// only for an object without data in another namespace. If it has the kind of a failed object it may have been moved,
// unless it is one of several copies and another copy is applied.
func (i Isolation) Keeps(id manifest.ID) bool {
	switch {
	case len(i.namespaces) == 0:
		return false
	case id.IsData(), IsInstance(id), id.Namespace == "", i.namespaces.HasAny("", id.Namespace):
		return true
	default:
		return i.kinds.Has(id.GVK().GroupKind()) && !i.applied.Has(inAnyNamespace(id))
	}
}

// KeepsFields reports whether a partial object keeps its obsolete fields, which may refer to an object that is kept.
func (i Isolation) KeepsFields(id manifest.ID) bool { return i.namespaces.HasAny("", namespaceOf(id)) }

// Prunable returns the obsolete objects that the instance does not keep.
func (i Isolation) Prunable(obsolete manifest.Set) manifest.Set {
	return slices.DeleteFunc(slices.Clone(obsolete), func(o manifest.Object) bool { return i.Keeps(o.QualifiedID()) })
}
