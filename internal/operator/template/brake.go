package template

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

func (p *pass) brake() template.Brake { return template.Brake(p.status.Brake) }

// baseline returns the size of the instance when the outstanding deletions began. It is remembered, so that objects
// which are created while deletions wait do not make them look like a small share.
func (p *pass) baseline(deletes manifest.Set) int {
	switch {
	case len(deletes) == 0:
		return 0
	case p.status.Brake.Baseline > 0:
		return p.status.Brake.Baseline
	default:
		return p.family.Size(p.instance, p.observed.Owned)
	}
}

// digest identifies a set of deletions by UID, so that an old approval never covers recreated objects or new data.
func digest(deletes manifest.Set, impact template.Impact) string {
	var uids, nested []types.UID
	for _, o := range deletes {
		uids = append(uids, o.Unstructured().GetUID())
	}
	if impact.Objects > len(deletes) {
		for _, o := range impact.Data {
			nested = append(nested, o.Unstructured().GetUID())
		}
		slices.Sort(nested)
	}
	return object.Hash(append(uids, nested...))
}

func (p *pass) describeHeld(deletes manifest.Set, impact template.Impact) *v1alpha1.HeldPrune {
	held := &v1alpha1.HeldPrune{
		Digest: digest(deletes, impact), Count: len(deletes), Nested: impact.Objects - len(deletes), Data: p.listData(impact.Data),
	}
	for _, o := range first(deletes, maxListed) {
		held.Objects = append(held.Objects, p.redact(o.QualifiedID().String()))
	}
	return held
}

// deleteCounted stores the number of deletions before it makes them, so that a restart cannot reset the count.
func (p *pass) deleteCounted(ctx context.Context, objects manifest.Set) error {
	if len(objects) == 0 {
		return nil
	}
	before := p.brake()
	count := func(objects manifest.Set) {
		p.status.Brake = v1alpha1.BrakeStatus(before.Record(len(objects)+p.family.Beneath(objects), p.Now(), p.BrakeWindow))
	}
	count(objects)
	if err := p.writeStatus(ctx); err != nil {
		count(nil)
		return err
	}
	deleted, err := p.delete(ctx, objects)
	if err != nil { // a deletion that keeps failing must not count on every retry
		count(slices.DeleteFunc(objects, func(o manifest.Object) bool { return !slices.Contains(deleted, o.QualifiedID()) }))
	}
	return err
}
