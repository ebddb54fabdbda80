package template

import (
	"context"
	"slices"

	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

// replaceable returns the live object to delete and recreate if that resolves a refused update. The API server has
// then already authorized the new role.
func (p *pass) replaceable(r apply.Refusal) (manifest.Object, bool) {
	if r.Reason != "Invalid" || !slices.Equal(r.Paths, []string{"roleRef"}) || !template.Replaces(r.ID, r.Paths) {
		return manifest.Object{}, false
	}
	for _, o := range p.observed.Owned {
		if o.QualifiedID() == r.ID {
			return o, (ownership{}).Controls(p.owner, r.ID, o.Unstructured())
		}
	}
	return manifest.Object{}, false
}

// checkRefusals sets p.replacements, and fails if any other object is refused.
func (p *pass) checkRefusals(refused []apply.Refusal) error {
	failure := refusedError(slices.DeleteFunc(slices.Clone(refused), func(r apply.Refusal) bool {
		live, ok := p.replaceable(r)
		if ok {
			p.replacements = append(p.replacements, live)
		}
		return ok
	}))
	if len(failure) == 0 {
		return nil
	}
	return failure
}

// refusedError lists the objects that the cluster rejects.
type refusedError []apply.Refusal

func (e refusedError) Error() string { return summarize(e) }

// immutable names the objects that only a deletion can update.
func (e refusedError) immutable() (names []string) {
	for _, r := range e {
		if r.Immutable && len(names) < maxListed {
			names = append(names, r.ID.String())
		}
	}
	return names
}

// replace deletes p.replacements. The next pass creates them again.
func (p *pass) replace(ctx context.Context) error {
	if _, err := p.remove(ctx, p.replacements, ownership{deleteAll: true}, "Replaced"); err != nil {
		return err
	}
	return waitingError("replacing " + summarize(qualifiedIDs(p.replacements)) + ", because roleRef cannot be changed")
}
