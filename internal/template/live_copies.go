package template

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// LiveCopies finds the retired keys that an instance still uses elsewhere. Saving one in a namespace that the instance
// has left would let the next tenant of that namespace read it.
type LiveCopies struct {
	instance   string
	random     Random
	namespaces sets.Set[string] // in which the instance renders anything
	secrets    manifest.Set     // live, and still rendered with kept keys
}

// LiveCopies indexes the live objects of the instance with this key. rendered includes its partial objects.
func (r Random) LiveCopies(instance string, rendered []manifest.ID, owned manifest.Set) LiveCopies {
	copies := LiveCopies{instance: instance, random: r, namespaces: sets.New[string]()}
	for _, id := range rendered {
		copies.namespaces.Insert(NamespaceOf(id))
	}

	ids := sets.New(rendered...)
	for _, o := range owned {
		if ids.Has(o.QualifiedID()) && r.Keeps(o) {
			copies.secrets = append(copies.secrets, o)
		}
	}
	return copies
}

// Find returns the Secret that makes it unnecessary to save a key. confirm can reject a candidate.
func (c LiveCopies) Find(key SavedKey, confirm func(manifest.ID) bool) (manifest.ID, bool) {
	if c.namespaces.Has(key.Secret.Namespace) {
		return manifest.ID{}, false
	}
	for _, secret := range c.secrets {
		if c.Holds(secret, key) && confirm(secret.QualifiedID()) {
			return secret.QualifiedID(), true
		}
	}
	return manifest.ID{}, false
}

// Holds reports whether a Secret, which may be cached, keeps the value as one of the instance's own keys.
func (c LiveCopies) Holds(secret manifest.Object, key SavedKey) bool {
	hasValue := slices.ContainsFunc(c.random[secret.QualifiedID()].Kept, func(field string) bool {
		return apply.SecretValueIs(secret.Tree, field, key.Value) && !LacksKey(secret, field)
	})
	return hasValue && !secret.IsTerminating() && !FromAnotherInstance(c.instance, secret.Unstructured().GetAnnotations())
}
