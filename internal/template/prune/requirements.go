package prune

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// The finalizer of an object may need the objects that its AnnotationRequires names, so those are deleted after it.

// markRequired sets Required on the objects that a terminating object requires, or one that is going to be deleted.
func (in Inventory) markRequired(objects []Object) {
	byName := map[string]*Object{}
	requirements := map[string][]string{}
	for i := range objects {
		o := &objects[i]
		name := o.Live.QualifiedID().String()
		byName[name] = o
		if o.isLost() {
			requirements[name] = template.Requirements(o.Live)
		}
	}

	require := func(o *Object) {
		if o == nil || o.Grant || !o.isLost() {
			return
		}
		o.Required = true
		namespace := manifest.ID{Kind: "Namespace", Name: o.Live.QualifiedID().Namespace} // its deletion would take the object with it
		if holder := byName[namespace.String()]; holder != nil {
			holder.Required = true
		}
	}

	for _, live := range in.Owned {
		if !live.IsTerminating() {
			continue
		}
		for _, name := range template.Requirements(live) {
			require(byName[name])
		}
	}

	for dependent, names := range requirements {
		stage := template.Stage(byName[dependent].Live.ID())
		for _, name := range names {
			// Waiting in a cycle, or against the order of a teardown, would never end.
			o := byName[name]
			if o != nil && template.Stage(o.Live.ID()) <= stage && !leadsTo(requirements, name, dependent, sets.New[string]()) {
				require(o)
			}
		}
	}
}

// leadsTo reports whether from is to, or requires it directly or indirectly.
func leadsTo(requirements map[string][]string, from, to string, visited sets.Set[string]) bool {
	if from == to {
		return true
	}
	if visited.Has(from) {
		return false
	}
	visited.Insert(from)
	return slices.ContainsFunc(requirements[from], func(next string) bool { return leadsTo(requirements, next, to, visited) })
}

// awaitDependents finds the required objects that would otherwise be deleted now. It remembers those that are approved, because
// the digest of the approval no longer matches once their dependents are gone.
func (d *decider) awaitDependents() {
	d.timers.approved = sets.New[types.UID]()
	for i := range d.Objects {
		o := &d.Objects[i]
		if d.Timers.approved.Has(o.UID) {
			d.timers.approved.Insert(o.UID)
		}
		if !o.Required {
			continue
		}

		decision := d.decide(o)
		if decision.Action == Delete {
			d.awaitingDependents.Insert(o)
		}
		if decision.Reason == Approved {
			d.timers.approved.Insert(o.UID)
		}
	}
}
