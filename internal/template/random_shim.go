package template

import "zaentrum.io/zae/internal/kube/manifest"

// Keys is Resolve for Secrets that are indexed as by StoredByID, and of which none is inherited.
func (r Random) Keys(_, live map[manifest.ID]map[string]any) *Keys {
	secrets := map[manifest.ID]manifest.Object{}
	for id, tree := range live {
		secrets[id] = manifest.Object{Tree: map[string]any{"data": tree["data"]}}
	}
	return r.Resolve("", secrets)
}

// UseKeys is Keys.Apply.
func (RandomObject) UseKeys(tree map[string]any, keys *Keys) { keys.Apply(manifest.Object{Tree: tree}) }
