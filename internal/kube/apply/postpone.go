package apply

import (
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
)

// Postponing returns a changeset whose Apply leaves some objects as they are, or absent. If the cluster has rejected one
// of them, it still blocks the others.
func (r *Changeset) Postponing(ids []manifest.ID) *Changeset {
	rest := *r
	rest.steps = slices.DeleteFunc(slices.Clone(r.steps), func(s step) bool {
		return s.refusal == nil && slices.Contains(ids, s.id)
	})
	return &rest
}
