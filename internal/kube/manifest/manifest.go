// Package manifest represents rendered Kubernetes objects: identity, strict YAML decoding and apply order. It accepts
// any kind, preserves unknown fields and never contacts a cluster.
package manifest

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// ID identifies an object.
type ID struct {
	APIVersion string
	Kind       string
	Name       string
	// Namespace is set only by QualifiedID, because all objects of an addon share one namespace.
	Namespace string
}

// String returns Kind/name or Kind/namespace/name.
func (id ID) String() string { return id.Kind + "/" + id.Key() }

// Key returns name or namespace/name.
func (id ID) Key() string {
	if id.Namespace == "" {
		return id.Name
	}
	return id.Namespace + "/" + id.Name
}

// Unversioned returns an ID that is equal for all API versions of an object.
func (id ID) Unversioned() ID {
	id.APIVersion = id.GVK().Group + "/"
	return id
}

// GVK is the group, version and kind. A malformed apiVersion yields an empty group and version.
func (id ID) GVK() schema.GroupVersionKind {
	return schema.FromAPIVersionAndKind(id.APIVersion, id.Kind)
}

// Object is an unstructured object. The same tree is checked and applied, so no field escapes the guardrails.
type Object struct {
	// Source is the chart-relative file the object was rendered from, such as templates/worker.yaml.
	Source string
	Tree   map[string]any
	// OwnsVolume is true for a live object that a PVC is known to name as its owner. See IsData.
	OwnsVolume bool `json:"-"`
}

// ID returns the object's identity. Missing or non-string parts are empty.
func (o Object) ID() ID {
	id := ID{}
	id.APIVersion, _ = o.Tree["apiVersion"].(string)
	id.Kind, _ = o.Tree["kind"].(string)
	if m, ok := o.Tree["metadata"].(map[string]any); ok {
		id.Name, _ = m["name"].(string)
	}
	return id
}

// QualifiedID is like ID but includes the namespace.
func (o Object) QualifiedID() ID {
	id := o.ID()
	id.Namespace = o.Unstructured().GetNamespace()
	return id
}

// Clone returns a deep copy.
func (o Object) Clone() Object {
	return Object{Source: o.Source, Tree: runtime.DeepCopyJSON(o.Tree), OwnsVolume: o.OwnsVolume}
}

// Unstructured wraps the tree without copying it.
func (o Object) Unstructured() *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: o.Tree}
}

// IsTerminating reports whether the object is being deleted.
func (o Object) IsTerminating() bool { return o.Unstructured().GetDeletionTimestamp() != nil }

// Set is an ordered list of objects.
type Set []Object

// Clone returns a deep copy.
func (s Set) Clone() Set {
	out := make(Set, len(s))
	for i, o := range s {
		out[i] = o.Clone()
	}
	return out
}

// Find returns the first object with this identity.
func (s Set) Find(id ID) (Object, bool) {
	for _, o := range s {
		if o.ID() == id {
			return o, true
		}
	}
	return Object{}, false
}

// IDs returns the identities in order.
func (s Set) IDs() []ID {
	ids := make([]ID, len(s))
	for i, o := range s {
		ids[i] = o.ID()
	}
	return ids
}

// applyOrder puts referenced kinds before the kinds that reference them.
var applyOrder = []string{"ServiceAccount", "Secret", "ConfigMap", "PersistentVolumeClaim", "Service", "Deployment", "Job"}

// CompareIDs sorts by apply order, with unknown kinds last, and then by kind, namespace, name and apiVersion.
func CompareIDs(a, b ID) int {
	return cmp.Or(
		cmp.Compare(rank(a.Kind), rank(b.Kind)),
		cmp.Compare(a.Kind, b.Kind),
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.APIVersion, b.APIVersion),
	)
}

func rank(kind string) int {
	if r := slices.Index(applyOrder, kind); r >= 0 {
		return r
	}
	return len(applyOrder)
}

// InApplyOrder returns the set sorted by CompareIDs; objects with the same identity keep their order.
func (s Set) InApplyOrder() Set {
	out := slices.Clone(s)
	slices.SortStableFunc(out, func(a, b Object) int { return CompareIDs(a.ID(), b.ID()) })
	return out
}
