package template

import (
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// A random key may protect data, and may itself grant access. A key that is no longer rendered therefore leaves its Secret
// at once, but is saved first, and returns if it is rendered again.

// AnnotationKeys lists the generated keys of a Secret, separated by spaces, so that they are known once they are no longer
// rendered.
const AnnotationKeys = "templates.zaentrum.io/keys"

// KeyReturnPeriod limits the return of a saved key, so that a reused name revives no old password.
const KeyReturnPeriod = 7 * 24 * time.Hour

// RecordKeys sets AnnotationKeys and AnnotationTenancy on a rendered Secret. An empty record shows that a value is fixed, so
// that a key may replace it; see LacksKey.
func RecordKeys(o manifest.Object, random Random, instance *templatesv1.TemplateInstance) {
	annotations := object.Child(o.Tree, "metadata", "annotations")
	for _, name := range []string{AnnotationKeys, AnnotationTenancy, AnnotationFixedKeys, AnnotationSharedKeys, AnnotationRenamed} {
		delete(annotations, name) // it may have been copied from a source object
	}
	if !object.IsSecret(o.Tree) {
		return
	}

	keys := random[o.QualifiedID()].Generated
	annotations[AnnotationKeys] = strings.Join(keys, " ")
	if len(keys) > 0 {
		annotations[AnnotationTenancy] = string(TenancyOf(instance))
	}
}

func annotationsOf(o manifest.Object) map[string]any {
	return object.Map(object.Map(o.Tree["metadata"])["annotations"])
}

func keyRecord(secret manifest.Object) (keys []string, found bool) {
	record, found := annotationsOf(secret)[AnnotationKeys].(string)
	return strings.Fields(record), found
}

// MayBeMarkedForKeys reports whether a live Secret may have AnnotationData only because version 0.9.0 set that in place of
// AnnotationKeys. The next apply replaces the mark. An obsolete Secret stays data, so that an upgrade releases no held
// deletion.
func MayBeMarkedForKeys(live manifest.Object) bool {
	_, recorded := keyRecord(live)
	return !recorded && object.IsSecret(live.Tree) && annotationsOf(live)[templatesv1.AnnotationData] == "true"
}

// keysOf returns the generated keys that have a value in a Secret, which may be cached. If they are not recorded, any field
// may be one.
func keysOf(secret manifest.Object) []string {
	if !object.IsSecret(secret.Tree) {
		return nil
	}
	keys, _ := keyRecord(secret)
	if MayBeMarkedForKeys(secret) {
		keys = slices.DeleteFunc(slices.Sorted(maps.Keys(object.Map(secret.Tree["data"]))), func(key string) bool {
			return isHashList(decodedKey(secret.Tree, key))
		})
	}
	return slices.DeleteFunc(keys, func(key string) bool { return !apply.HasSecretValue(secret.Tree, key) })
}

// isHashList reports whether each word of a text contains a salted hash, as in an htpasswd file.
func isHashList(text string) bool {
	words := strings.Fields(text)
	return len(words) > 0 && !slices.ContainsFunc(words, func(word string) bool { return !hashPattern().MatchString(word) })
}

// HoldsKeys reports whether an object is a Secret with a generated key.
func HoldsKeys(o manifest.Object) bool { return len(keysOf(o)) > 0 }

// RetiredKeys returns the keys of a live Secret that a render removes or overwrites. want is empty if the Secret is no
// longer rendered.
func (r Random) RetiredKeys(live, want manifest.Object) []string {
	keys := keysOf(live)
	if len(keys) == 0 || want.Tree == nil {
		return keys
	}
	rendered := r[want.QualifiedID()].Generated
	if MayBeMarkedForKeys(live) { // the fields that follow the parameters are not known
		rendered = slices.Collect(maps.Keys(object.Map(AsStored(want)["data"])))
	}
	return slices.DeleteFunc(keys, func(key string) bool { return slices.Contains(rendered, key) })
}

// LacksKey reports whether a Secret, which may be empty or cached, has no generated value in a field. An emptied key does
// not count, because that asks for a new value.
func LacksKey(secret manifest.Object, field string) bool {
	_, present := object.Map(secret.Tree["data"])[field]
	keys, recorded := keyRecord(secret)
	return !present || (recorded && !slices.Contains(keys, field))
}

// LacksKeys is LacksKey for any of the generated keys.
func (o RandomObject) LacksKeys(secret manifest.Object) bool {
	return slices.ContainsFunc(o.Generated, func(key string) bool { return LacksKey(secret, key) })
}

// MayNeedSavedKeys reports whether a Secret lacks a key, or has those of another instance, which may be withheld.
func (o RandomObject) MayNeedSavedKeys(instance string, secret manifest.Object) bool {
	isTakenOver := len(o.Generated) > 0 && annotationsOf(secret)[templatesv1.AnnotationOwner] != instance
	return isTakenOver || o.LacksKeys(secret)
}

// ReturningKeys returns the saved keys that an instance renders again. live is as for Resolve.
func (r Random) ReturningKeys(instance string, live map[manifest.ID]manifest.Object, saved []SavedKey, now time.Time) (returning []SavedKey) {
	saved = slices.DeleteFunc(slices.Clone(saved), func(key SavedKey) bool {
		rendered := slices.Contains(r[key.Secret].Generated, key.Field)
		return isForeign(live, key.Secret) || !rendered || !key.MayReturn(now) || !LacksKey(live[key.Secret.Unversioned()], key.Field)
	})
	if len(saved) == 0 {
		return nil
	}
	slices.SortStableFunc(saved, func(a, b SavedKey) int { return b.Time.Compare(a.Time) })
	keys := r.Resolve(instance, live)
	seen := sets.New[string]()
	for _, key := range saved {
		if !seen.Has(key.String()) && !keys.hasLiveCopy(key.Secret, key.Field) {
			returning = append(returning, key)
		}
		seen.Insert(key.String())
	}
	return returning
}

// hasLiveCopy reports whether a missing key gets its value from the instance's other Secrets.
func (k *Keys) hasLiveCopy(secret manifest.ID, field string) bool {
	return slices.ContainsFunc(k.bySecret[secret], func(key *liveKey) bool {
		shared := slices.ContainsFunc(key.parts, func(part string) bool { return k.shared[part] != "" })
		return key.name == field && key.live == "" && shared
	})
}

// WithKeys returns the live Secrets of an instance as they are once the keys have returned.
func WithKeys(instance string, live map[manifest.ID]manifest.Object, returning []SavedKey) map[manifest.ID]manifest.Object {
	out := maps.Clone(live)
	for _, key := range returning {
		secret := manifest.Object{Tree: map[string]any{}}
		if existing := out[key.Secret.Unversioned()]; existing.Tree != nil {
			secret = existing.Clone()
		}
		key.Restore(instance, secret)
		out[key.Secret.Unversioned()] = secret
	}
	return out
}
