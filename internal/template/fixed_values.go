package template

import (
	"maps"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// AnnotationFixedKeys lists the keys of a Secret that still have the fixed value that they had before they became random.
const AnnotationFixedKeys = "templates.zaentrum.io/fixed-keys"

// replaceFixed decides about the fields that have become random, and whose live value zae did not generate.
func (p *KeyPlan) replaceFixed(r Random, in KeyInventory) error {
	p.fixed = map[manifest.ID][]string{}
	var candidates []SavedKey
	for _, id := range r.sortedIDs() {
		secret := p.Live[id.Unversioned()]
		for _, field := range r[id].Kept {
			isNew := LacksKey(secret, field)
			isFixed := apply.HasSecretValue(secret.Tree, field) && (isNew || isRecorded(secret, AnnotationFixedKeys, field))
			if !isFixed || slices.ContainsFunc(p.Returning, isKeyOf(id, field)) {
				continue
			}

			replaceable := isNew && in.mayReplaceValues(secret)
			if replaceable {
				besideVolume, err := in.hasVolume(id.Namespace, false)
				if err != nil {
					return err
				}
				replaceable = !besideVolume
			}
			if replaceable {
				candidates = append(candidates, NewSavedKey(secret, field, in.Now))
			} else {
				p.fixed[id] = append(p.fixed[id], field)
			}
		}
	}

	if len(candidates) > 0 {
		p.replaceUnlessCopied(r, in.Instance.Key(), candidates)
	}
	return nil
}

// mayReplaceValues reports whether the instance created a Secret, and can change it.
func (in KeyInventory) mayReplaceValues(secret manifest.Object) bool {
	live := secret.Unstructured()
	isOwn := ManagerOf(secret.QualifiedID(), live) == in.Instance.Key()
	return isOwn && !Adopted(in.Instance, live) && !isImmutable(secret.Tree)
}

// replaceUnlessCopied keeps a fixed value that the field would get back as the copy of one that stays.
func (p *KeyPlan) replaceUnlessCopied(r Random, instance string, candidates []SavedKey) {
	trial := KeyPlan{Secrets: maps.Clone(p.Secrets), edits: map[manifest.ID][]keyEdit{}}
	for _, key := range candidates {
		trial.edit(key.Secret, key.Field, "")
	}

	resolved := r.Resolve(instance, trial.Secrets)
	for _, key := range candidates {
		isCopied := slices.ContainsFunc(resolved.bySecret[key.Secret], func(other *liveKey) bool {
			return other.name == key.Field && other.desired == key.Value
		})
		if isCopied {
			p.fixed[key.Secret] = append(p.fixed[key.Secret], key.Field)
			slices.Sort(p.fixed[key.Secret])
			continue
		}

		p.edit(key.Secret, key.Field, "")
		key.Superseded = true
		p.Replaced = append(p.Replaced, key)
	}
}

// Fixed returns the keys of a Secret that keep a fixed value.
func (p KeyPlan) Fixed(secret templatesv1.RandomFields) []string {
	return p.fixed[SecretOf(secret)]
}

// SecretOf returns the ID that an entry has if it is a Secret.
func SecretOf(fields templatesv1.RandomFields) manifest.ID {
	return manifest.ID{APIVersion: secretKind.Version, Kind: fields.Kind, Namespace: fields.Namespace, Name: fields.Name}
}

func isImmutable(secret map[string]any) bool { return secret["immutable"] == true }
