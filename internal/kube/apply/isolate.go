package apply

import (
	"context"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// isolates reports whether a failed request counts as a refusal of its object. RBAC and webhooks can fail for a single
// namespace, whereas throttling or a lost connection affects every object.
func (c *Cluster) isolates(err error) bool {
	return c.Isolate && (apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) || apierrors.IsInternalError(err))
}

// checkForeign finds out why a create conflicted. It returns the conflict unless the object is foreign.
func (c *Cluster) checkForeign(ctx context.Context, o Owner, s *step) error {
	obs := &Observation{Adoptable: map[manifest.ID]object.Origin{}}
	switch err := c.getLive(ctx, o, s.id, obs); {
	case c.isolates(err):
		s.refusal = new(c.refusal(s.want, nil, err))
	case err != nil:
		return err
	case len(obs.Foreign) == 0:
		return conflictError(s.id)
	default:
		s.foreign = true
	}
	return nil
}

// failed returns the foreign and refused objects.
func (r *Changeset) failed() sets.Set[manifest.ID] {
	ids := sets.New(r.Foreign...)
	for _, refusal := range r.Refused {
		ids.Insert(refusal.ID)
	}
	return ids
}

// isolateFailures moves the steps that must not be applied to Foreign and Refused.
func (r *Changeset) isolateFailures() {
	r.notOwned = r.failed()
	for _, s := range r.steps {
		if s.foreign || (s.refusal != nil && s.live == nil) {
			r.notOwned.Insert(s.id)
		}
	}
	r.steps = slices.DeleteFunc(r.steps, func(s step) bool {
		switch blocked := r.Blocked(s.want); {
		case s.foreign:
			r.Foreign = append(r.Foreign, s.id)
		case blocked != nil:
			r.Refused = append(r.Refused, *blocked)
		case s.refusal != nil:
			r.Refused = append(r.Refused, *s.refusal)
		default:
			return false
		}
		return true
	})
}

// Blocked refuses an object whose Namespace or role is an isolated failure that the owner does not control. Applying it
// could grant access to another owner's namespace or role. It returns nil for any other object.
func (r *Changeset) Blocked(o manifest.Object) *Refusal {
	id := o.QualifiedID()
	dependencies := []manifest.ID{{APIVersion: "v1", Kind: "Namespace", Name: id.Namespace}}
	if ref := object.Map(o.Tree["roleRef"]); ref != nil && id.GVK().Group == rbacv1.GroupName {
		role := manifest.ID{APIVersion: rbacv1.SchemeGroupVersion.String()}
		role.Kind, _ = ref["kind"].(string)
		role.Name, _ = ref["name"].(string)
		if role.Kind == "Role" {
			role.Namespace = id.Namespace
		}
		dependencies = append(dependencies, role)
	}
	if i := slices.IndexFunc(dependencies, r.notOwned.Has); i >= 0 {
		return &Refusal{ID: id, Needs: dependencies[i]}
	}
	return nil
}
