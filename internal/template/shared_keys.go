package template

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// A key that left an instance's namespaces one by one is saved only in the last. It must return to whichever comes back first.

// AnnotationSharedKeys lists the keys of a Secret that have had the same value in a Secret of that name in another
// namespace. A render with only one of those Secrets does not show that.
const AnnotationSharedKeys = "templates.zaentrum.io/shared-keys"

// secretField names a field of the Secrets that have one name, in any namespace.
type secretField struct{ secret, field string }

func (k SavedKey) secretField() secretField { return secretField{k.Secret.Name, k.Field} }

// sharedFields holds the Secrets of each kept key that has the same value wherever it is rendered, even if that is only once.
type sharedFields map[secretField][]manifest.ID

func (r Random) sharedFields() sharedFields {
	fields := sharedFields{}
	first := map[secretField]randomKey{}
	var unshared []secretField
	for _, id := range r.sortedIDs() {
		for _, key := range r[id].keys {
			field := secretField{id.Name, key.name}
			if fields[field] == nil {
				first[field] = key
			}
			if key.isHash || key.rendered != first[field].rendered || key.redrawn != first[field].redrawn {
				unshared = append(unshared, field)
			}
			fields[field] = append(fields[field], id)
		}
	}

	for _, field := range unshared {
		delete(fields, field)
	}
	return fields
}

// RendersElsewhere reports whether a retired key is still rendered in another namespace. It is then saved again when it
// leaves that one, so this copy need not return to others.
func (r Random) RendersElsewhere(key SavedKey) bool {
	for id, o := range r {
		if id.Name == key.Secret.Name && slices.Contains(o.Kept, key.Field) {
			return true
		}
	}
	return false
}

// Sealed returns a shared key with its seal. Anyone who can write the Secrets of one namespace could otherwise choose the
// key of another tenant. salt is the UID of WithheldKeysSecret, which tenants cannot read. Without it, the key is not shared.
func (k SavedKey) Sealed(salt types.UID) SavedKey {
	k.Shared = k.Shared && salt != ""
	k.Seal = object.Hash([]string{string(salt), k.Instance, k.InheritedFrom, k.String(), base64Of(k.Value), k.Time.UTC().Format(time.RFC3339Nano)})
	return k
}

// CheckSeals clears Shared on the keys from tenants' namespaces that the controller has not sealed.
func CheckSeals(keys []SavedKey, salt types.UID) {
	for i, key := range keys {
		if key.Shared && key.Sealed(salt) != key {
			keys[i].Shared = false
		}
	}
}

// isSharedBy reports whether a saved key may return to the other namespaces of the instance with this key.
func (k SavedKey) isSharedBy(instance string) bool {
	return k.Shared && k.FormerOwner(instance) == ""
}

// offer returns copies of the instance's shared keys for the Secrets that have no saved key of their own.
func (s sharedFields) offer(instance string, saved []SavedKey, now time.Time) (offered []SavedKey) {
	saved = slices.DeleteFunc(slices.Clone(saved), func(key SavedKey) bool { return !key.MayReturn(now) })
	newest := map[secretField]SavedKey{}
	for _, key := range saved {
		if key.isSharedBy(instance) && key.Time.After(newest[key.secretField()].Time) {
			newest[key.secretField()] = key
		}
	}

	for field, key := range newest {
		for _, id := range s[field] {
			if !slices.ContainsFunc(saved, isKeyOf(id, key.Field)) {
				key.Secret = id
				offered = append(offered, key)
			}
		}
	}
	return offered
}

// resumed returns the instance's shared keys that it renders, but not in the namespace in which they are saved.
func (s sharedFields) resumed(instance string, saved []SavedKey) []SavedKey {
	return slices.DeleteFunc(slices.Clone(saved), func(key SavedKey) bool {
		secrets := s[key.secretField()]
		return !key.isSharedBy(instance) || len(secrets) == 0 || slices.Contains(secrets, key.Secret)
	})
}

// record returns the values of AnnotationSharedKeys, by Secret.
func (s sharedFields) record(instance string, live map[manifest.ID]manifest.Object, returning []SavedKey) map[manifest.ID][]string {
	records := map[manifest.ID][]string{}
	for field, secrets := range s {
		wasShared := isRecorded(live[secrets[0].Unversioned()], AnnotationSharedKeys, field.field)
		returnsShared := slices.ContainsFunc(returning, func(key SavedKey) bool { return key.secretField() == field && key.isSharedBy(instance) })
		if len(secrets) == 1 && !wasShared && !returnsShared {
			continue
		}
		for _, id := range secrets {
			records[id] = append(records[id], field.field)
		}
	}

	for _, fields := range records {
		slices.Sort(fields)
	}
	return records
}
