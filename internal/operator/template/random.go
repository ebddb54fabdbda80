package template

import (
	"slices"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// preserveLiveValues makes the applier keep the ignored fields and the random keys of Secrets.
func (p *pass) preserveLiveValues() {
	// The cluster outlives the pass, so its functions must not refer to p.
	ignored := p.ignored
	ignoreFields := p.template.Spec.IgnoreFields
	random := p.state.rendered.random

	p.cluster.Preserve = nil
	if len(ignored)+len(random) > 0 {
		p.cluster.Preserve = exceptMarks(func(want, live map[string]any) {
			ignored.Preserve(want, live)
			random.Preserve(want, live)
		})
	}
	p.cluster.Replaceable = func(want, live manifest.Object) bool {
		return !random.Keeps(want) && template.Replaceable(want, live, ignoreFields)
	}
}

// noteWritten remembers the Secrets that may hold the keys of this rendering.
func (r *rendering) noteWritten(ids []manifest.ID) {
	for _, id := range ids {
		if len(r.random[id].Kept) > 0 {
			r.written.Insert(id)
		}
	}
}

// wouldRestoreKey reports whether applying the rendering again would bring back a random key that was since removed.
func (r *rendering) wouldRestoreKey(live manifest.Set) bool {
	if len(r.written) == 0 {
		return false
	}
	intact := 0
	for _, o := range live {
		id := o.QualifiedID()
		lacksKey := slices.ContainsFunc(r.random[id].Kept, func(key string) bool { return !apply.HasSecretValue(o.Tree, key) })
		if r.written.Has(id) && !lacksKey {
			intact++
		}
	}
	return intact < len(r.written)
}

// setRandom lists the random fields in the status.
func (p *pass) setRandom() {
	all := p.state.rendered.random.List()
	p.status.Random = first(all, maxListed)
	p.status.RandomOmitted = len(all) - len(p.status.Random)
}

// keptPaths returns the kept keys in the syntax of ignoreFields.
func keptPaths(fields v1alpha1.RandomFields) (paths []string) {
	for _, key := range fields.Kept {
		paths = append(paths, `data["`+key+`"]`)
	}
	return paths
}
