package template

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// A restart renders new random values, which must not reach the cluster. Outside a Secret's data, a copy of a kept key
// gets the live key. Any other random field keeps its live value for as long as annotationRandom matches.

// stableFields keeps the random fields that are neither keys nor copies of keys.
type stableFields struct {
	random   template.Random
	basis    string
	upgraded bool // the live values are assumed to be current without the annotation
}

func newStableFields(instance *templatesv1.TemplateInstance, desired *render, keysDigest string) stableFields {
	stored := instance.Status
	return stableFields{
		random: desired.random,
		// Tenants cannot read the Template's UID, so they cannot use the digest to guess a secret parameter.
		basis: string(desired.template.UID) + keysDigest,
		// Version 0.7.0 wrote neither the annotation nor the list of objects.
		upgraded: stored.Applied && len(stored.AppliedObjects) == 0 && stored.ObservedGeneration == instance.Generation,
	}
}

// apply writes the live keys to their copies in the desired objects, and records the digest of the other random fields.
func (s stableFields) apply(keys *template.Keys, desired *render) {
	for _, o := range desired.partial {
		keys.Apply(o)
	}
	for _, o := range desired.objects {
		if _, found := s.random[o.QualifiedID()]; found {
			keys.Apply(o)
			s.stamp(o)
		}
	}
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
func (w *writer) announceRandomChanges(changes []apply.Change, applied []manifest.ID) {
	var changed []string
	for _, change := range changes {
		for _, path := range w.rendering.random[change.ID].Unkept {
			written := slices.Contains(change.Fields, path) && slices.Contains(applied, change.ID)
			if written && !strings.Contains(path, "metadata.annotations") {
				changed = append(changed, change.ID.String()+" "+path)
			}
		}
	}
	if len(changed) > 0 {
		message := "wrote a new random value, which may not match a kept key, to " + fault.JoinFirst(changed)
		w.events.record(corev1.EventTypeWarning, "RandomValueChanged", w.events.parameters.Redact(message))
	}
}
