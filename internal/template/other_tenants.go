package template

import (
	"maps"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// withhold finds the keys of other tenants in the namespaces without a volume.
func (p *KeyPlan) withhold(r Random, in KeyInventory) error {
	live, err := in.liveKeysOfOtherTenants(r)
	if err != nil {
		return err
	}
	saved, err := in.savedKeysOfOtherTenants(r)
	if err != nil {
		return err
	}

	for _, key := range slices.Concat(live, saved) {
		passes, err := in.hasVolume(key.Secret.Namespace, true)
		if err != nil {
			return err
		}
		if passes {
			continue
		}

		p.Withheld = append(p.Withheld, key)
		if key.IsLive() {
			delete(p.Live, key.Secret.Unversioned())
			p.edits[key.Secret] = append(p.edits[key.Secret], keyEdit{field: key.Field, from: key.Value})
		}
	}
	return nil
}

// liveKeysOfOtherTenants returns those in the Secrets that the instance is about to take over.
func (in KeyInventory) liveKeysOfOtherTenants(r Random) (keys []SavedKey, _ error) {
	for _, id := range slices.SortedFunc(maps.Keys(r), manifest.CompareIDs) {
		secret := in.Live[id.Unversioned()]
		if annotationsOf(secret)[templatesv1.AnnotationOwner] == in.Instance.Key() {
			continue
		}

		for _, field := range keysOf(secret) {
			key := NewSavedKey(secret, field, in.Now)
			if !in.isOfAnotherTenant(key) || in.isLeftToInstance(secret) {
				continue
			}

			inUse, err := in.Renders(key.Instance, func(other manifest.ID) bool { return other == secretID(other.Namespace, id.Name) })
			if err != nil {
				return nil, err
			}
			key.Shared = key.Shared && !inUse
			key.Name = id.Name
			keys = append(keys, key)
		}
	}
	return keys, nil
}

// isLeftToInstance reports whether the annotations of a Secret ask for it to outlive its tenant.
func (in KeyInventory) isLeftToInstance(secret manifest.Object) bool {
	annotations := secret.Unstructured().GetAnnotations()
	orphaned, _ := Orphaned(annotations) // its owner reports an invalid policy
	return secret.IsData() || orphaned || annotations[templatesv1.AnnotationAdopt] == in.Instance.Key()
}

// savedKeysOfOtherTenants omits those of a tenant that shares the namespace, unless they could return to this instance.
func (in KeyInventory) savedKeysOfOtherTenants(r Random) (keys []SavedKey, _ error) {
	for _, key := range in.Saved {
		if !in.isOfAnotherTenant(key) {
			continue
		}

		if len(r[key.Secret].Generated) == 0 || isForeign(in.Live, key.Secret) {
			stays, err := in.Renders(key.Instance, func(id manifest.ID) bool { return id.Namespace == key.Secret.Namespace })
			if err != nil {
				return nil, err
			}
			if stays {
				continue
			}
		}
		keys = append(keys, key)
	}
	return keys, nil
}

func (in KeyInventory) isOfAnotherTenant(key SavedKey) bool {
	return key.Instance != in.Instance.Key() && key.Tenancy.contradicts(TenancyOf(in.Instance))
}

// isForeign reports whether a Secret exists, but cannot be taken over. live is as in KeyInventory.
func isForeign(live map[manifest.ID]manifest.Object, id manifest.ID) bool {
	secret, exists := live[id.Unversioned()]
	return exists && secret.Tree == nil
}
