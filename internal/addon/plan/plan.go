// Package plan describes what installing an addon would do, by comparing desired and deployed objects.
//
// It does no I/O. A plan holds names, images, ports and sizes, never input values or Secret data. The caller limits its size.
package plan

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// Input is the input to Compute.
type Input struct {
	Chart        v1alpha1.PlanChart
	Schema       string        // the chart's values.schema.json, or empty
	ValuesErrors values.Errors // in report order
	// Desired are the rendered objects in any order. Nil means that rendering failed, and an empty set means that the
	// chart rendered no objects.
	Desired manifest.Set
	// Owned are the live objects that the addon controls.
	Owned manifest.Set
}

// Compute builds the plan. If there are values errors or nothing was rendered, it lists no objects or changes.
func Compute(in Input) *v1alpha1.Plan {
	p := &v1alpha1.Plan{Chart: in.Chart, ValuesSchema: in.Schema}
	for _, e := range in.ValuesErrors {
		addValuesError(p, e)
	}
	if len(in.ValuesErrors) > 0 || in.Desired == nil {
		return p
	}
	desired := in.Desired.InApplyOrder()
	for _, o := range desired {
		p.Objects = append(p.Objects, Ref(o.ID()))
		if isWorkload(o) {
			p.Workloads = append(p.Workloads, workload(o))
		}
	}
	p.Volumes = volumes(desired)
	p.Changes = changes(desired, owned(in.Owned))
	p.DeletesData = Data(p.Changes.Removed)
	return p
}

// IsData reports whether an object of an addon holds data. The data kinds that a chart may render are in the core group.
func IsData(r v1alpha1.ObjectRef) bool {
	return manifest.ID{APIVersion: "v1", Kind: r.Kind}.IsDataKind()
}

// Data returns the objects that hold data.
func Data(objects []v1alpha1.ObjectRef) (data []v1alpha1.ObjectRef) {
	for _, o := range objects {
		if IsData(o) {
			data = append(data, o)
		}
	}
	return data
}

// owned returns the live objects without the addon's values objects, which no chart renders.
func owned(live manifest.Set) manifest.Set {
	return slices.DeleteFunc(slices.Clone(live), func(o manifest.Object) bool {
		return strings.HasPrefix(o.ID().Name, v1alpha1.ReservedPrefix)
	}).InApplyOrder()
}

// key identifies an object regardless of its API version.
type key struct {
	kind schema.GroupKind
	name string
}

func keyOf(o manifest.Object) key {
	id := o.ID()
	return key{id.GVK().GroupKind(), id.Name}
}

func index(set manifest.Set) map[key]manifest.Object {
	out := make(map[key]manifest.Object, len(set))
	for _, o := range set {
		if k := keyOf(o); out[k].Tree == nil {
			out[k] = o
		}
	}
	return out
}

func changes(desired, owned manifest.Set) v1alpha1.Changes {
	var c v1alpha1.Changes
	before := index(owned)
	after := index(desired)
	seen := map[key]bool{}
	for _, o := range desired {
		k := keyOf(o)
		if seen[k] { // a duplicate, which the guardrails report
			continue
		}
		seen[k] = true
		live, ok := before[k]
		if !ok {
			c.Added = append(c.Added, Ref(o.ID()))
			continue
		}
		c.Images = append(c.Images, imageChanges(live, o)...)
	}
	for _, o := range owned {
		if _, ok := after[keyOf(o)]; !ok {
			c.Removed = append(c.Removed, Ref(o.ID()))
		}
	}
	return c
}

// imageChanges compares containers by name. Added and removed containers appear only in the plan's workloads.
func imageChanges(live, desired manifest.Object) []v1alpha1.ImageChange {
	if !isWorkload(desired) {
		return nil
	}
	from := map[string]string{}
	for _, c := range containers(live) {
		from[c.name] = c.image
	}
	var out []v1alpha1.ImageChange
	for _, c := range containers(desired) {
		if old, ok := from[c.name]; ok && old != c.image {
			r := desired.ID()
			out = append(out, v1alpha1.ImageChange{Kind: r.Kind, Name: r.Name, Container: c.name, From: old, To: c.image})
		}
	}
	return out
}

// Ref returns how a plan refers to an object.
func Ref(id manifest.ID) v1alpha1.ObjectRef { return v1alpha1.ObjectRef{Kind: id.Kind, Name: id.Name} }
