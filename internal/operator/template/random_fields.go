package template

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// A restart renders new random values, which must not reach the cluster. Outside a Secret's data, a copy of a kept key
// gets the live key. Any other random field keeps its live value for as long as annotationRandom matches.

// stabilizeRandomFields applies these rules to the desired objects, and to the applier.
func (p *pass) stabilizeRandomFields(keys *template.Keys) {
	random := p.state.rendered.random
	stored := p.instance.Status
	stable := stableFields{
		random: random,
		// Tenants cannot read the Template's UID, so they cannot use the digest to guess a secret parameter.
		basis: string(p.template.UID) + p.state.rendered.keys,
		// Version 0.7.0 wrote neither the annotation nor the list of objects.
		upgraded: stored.Applied && len(stored.AppliedObjects) == 0 && stored.ObservedGeneration == p.instance.Generation,
	}
	for _, o := range p.partial.desired {
		keys.Apply(o)
	}
	for _, o := range p.desired {
		if _, found := random[o.QualifiedID()]; found {
			keys.Apply(o)
			stable.stamp(o)
		}
	}
	preserveOthers := p.cluster.Preserve
	p.cluster.Preserve = func(want, live map[string]any) {
		if keys.KeepWithheld(want, live) {
			object.Stamp(manifest.Object{Tree: want})
		}
		stable.preserve(manifest.Object{Tree: want}, manifest.Object{Tree: live})
		preserveOthers(want, live)
	}
}

// stableFields keeps the random fields that are neither keys nor copies of keys.
type stableFields struct {
	random   template.Random
	basis    string
	upgraded bool // the live values are assumed to be current without the annotation
}

func (s stableFields) stamp(o manifest.Object) {
	if digest := s.random[o.QualifiedID()].DigestUnkept(o.Tree, s.basis); digest != "" {
		object.Child(o.Tree, "metadata", "annotations")[annotationRandom] = digest
	}
	object.Stamp(o)
}

func (s stableFields) preserve(want, live manifest.Object) {
	fields := s.random[want.QualifiedID()]
	if len(fields.Unkept) == 0 {
		return
	}
	recorded := live.Unstructured().GetAnnotations()[annotationRandom]
	assumedCurrent := s.upgraded && recorded == ""
	if assumedCurrent || recorded == fields.DigestUnkept(live.Tree, s.basis) {
		fields.CopyUnkept(want.Tree, live.Tree)
		s.stamp(want)
	}
}

// announceRandomChanges warns about new random values. It omits annotations, which usually only restart pods.
func (p *pass) announceRandomChanges(changes []apply.Change, applied []manifest.ID) {
	var changed []string
	for _, change := range changes {
		for _, path := range p.state.rendered.random[change.ID].Unkept {
			written := slices.Contains(change.Fields, path) && slices.Contains(applied, change.ID)
			if written && !strings.Contains(path, "metadata.annotations") {
				changed = append(changed, change.ID.String()+" "+path)
			}
		}
	}
	if len(changed) > 0 {
		message := "wrote a new random value, which may not match a kept key, to " + fault.JoinFirst(changed)
		p.event(corev1.EventTypeWarning, "RandomValueChanged", p.parameters.Redact(message))
	}
}
