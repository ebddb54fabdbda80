package template

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// prepare validates rendered objects, sets their namespaces and sorts them into apply order, in place.
func prepare(set manifest.Set, src Source, namespace string, params *Parameters) error {
	scopes := map[schema.GroupVersionKind]bool{}
	for i, o := range set {
		if err := checkMetadata(o); err != nil {
			return fmt.Errorf("%s: object %d: %w", o.Source, i+1, err)
		}
		maps.Copy(scopes, definedKinds(o))
	}

	seen := make(map[manifest.ID]bool, len(set))
	for _, o := range set {
		gvk := o.ID().GVK()
		if _, known := scopes[gvk]; !known {
			var err error
			if scopes[gvk], err = src.Namespaced(gvk); err != nil {
				return fmt.Errorf("%s: %w", o.ID(), err)
			}
		}

		setNamespace(o, scopes[gvk], namespace)
		id := o.QualifiedID().Unversioned()
		if seen[id] {
			return fmt.Errorf("%s is rendered more than once", id)
		}
		seen[id] = true

		if _, err := Orphaned(o.Unstructured().GetAnnotations()); err != nil {
			return fmt.Errorf("%s: %w", id, err)
		}
		if err := checkOwnership(o); err != nil {
			return fmt.Errorf("%s: %w", id, err)
		}
		dropCopiedOwners(o)
		if gvk == instanceKind && params.Sensitive() {
			params.markSensitive(o)
		}
	}

	slices.SortStableFunc(set, func(a, b manifest.Object) int { return Stage(a.ID()) - Stage(b.ID()) })
	return checkIsolation(set)
}

// checkMetadata rejects a missing apiVersion, kind or name. It also rejects fields of the wrong type, which the
// unstructured getters would read as empty.
func checkMetadata(o manifest.Object) error {
	id := o.ID()
	if id.GVK().Version == "" || id.Kind == "" {
		return errors.New("apiVersion and kind are required")
	}
	if id.Name == "" {
		return fmt.Errorf("%s: metadata.name is required and must be a string", id.Kind)
	}
	metadata, _ := o.Tree["metadata"].(map[string]any)
	if _, ok := metadata["namespace"].(string); !ok && metadata["namespace"] != nil {
		return fmt.Errorf("%s: metadata.namespace must be a string; quote it", id)
	}
	for _, field := range []string{"labels", "annotations"} {
		if _, _, err := unstructured.NestedNullCoercingStringMap(metadata, field); err != nil && metadata[field] != nil {
			return fmt.Errorf("%s: metadata.%s must map strings to strings; quote numbers and booleans", id, field)
		}
	}
	return nil
}

// dropCopiedOwners removes the owner references from a copy of a live object, which is one that has a UID. They are those of
// the original, and in another namespace, Kubernetes would delete the copy at once.
func dropCopiedOwners(o manifest.Object) {
	if u := o.Unstructured(); u.GetUID() != "" {
		u.SetOwnerReferences(nil)
	}
}

// setNamespace defaults the namespace of a namespaced object and removes that of a cluster-scoped one.
func setNamespace(o manifest.Object, namespaced bool, fallback string) {
	if u := o.Unstructured(); !namespaced {
		u.SetNamespace("")
	} else if u.GetNamespace() == "" {
		u.SetNamespace(fallback)
	}
}

// definedKinds returns the kinds that o serves if it is a CRD, and whether they are namespaced.
func definedKinds(o manifest.Object) map[schema.GroupVersionKind]bool {
	if o.ID().GVK() != crdKind {
		return nil
	}
	spec := object.Map(o.Tree["spec"])
	group, _ := spec["group"].(string)
	kind, _, _ := unstructured.NestedString(spec, "names", "kind")
	kinds := map[schema.GroupVersionKind]bool{}
	for _, version := range object.Items(spec["versions"]) {
		if version["served"] == true {
			kinds[schema.GroupVersionKind{Group: group, Version: toText(version["name"]), Kind: kind}] = spec["scope"] != "Cluster"
		}
	}
	return kinds
}

// Stage orders objects by dependency: namespaces and CRDs first, and instances last. Objects are applied in that order
// and deleted in reverse.
func Stage(id manifest.ID) int {
	switch id.GVK().GroupKind() {
	case namespaceKind.GroupKind(), crdKind.GroupKind():
		return 0
	case instanceKind.GroupKind():
		return 2
	default:
		return 1
	}
}
