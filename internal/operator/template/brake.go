package template

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// An instance holds its deletions once they add up, within ten minutes, to more than 10 objects and more than half of its
// objects, counting those of children and each object that loses fields, but not those in terminating namespaces. The count
// survives restarts, and creates and updates continue. Held data stays held until it is rendered again or approved. zae
// template approve deletes exactly the held set. If a restart or an error interrupts that, the rest can be held again and
// needs a new approval.

func (p *pass) brake() template.Brake { return template.Brake(p.status.Brake) }

// approved reports whether the user has approved exactly this removal.
func (p *pass) approved(removal template.Removal, impact template.Impact) bool {
	return len(removal.Counted()) > 0 && p.instance.Annotations[v1alpha1.AnnotationApprovePrune] == digest(removal, impact)
}

// brakeHolds reports whether a removal needs approval.
func (p *pass) brakeHolds(ctx context.Context, removal template.Removal, impact template.Impact) bool {
	impact.Objects += len(removal.Releases)
	if !p.brake().Holds(impact, p.Now()) {
		return false // weigh can send requests, so it runs only if the full count would be held
	}
	impact.Objects = p.weigh(ctx, removal.Counted())
	return p.brake().Holds(impact, p.Now())
}

// baseline returns the size of the instance when the outstanding deletions began. It is remembered, so that objects
// which are created while deletions wait do not make them look like a small share.
func (p *pass) baseline(deletes manifest.Set) int {
	switch {
	case len(deletes) == 0:
		return 0
	case p.status.Brake.Baseline > 0:
		return p.status.Brake.Baseline
	default:
		return p.family.Size(p.instance, slices.AppendSeq(slices.Concat(p.observed.Owned, p.partial.obsolete), maps.Values(p.partial.live)))
	}
}

// weigh returns the number of deletions that the brake counts for the objects. It leaves out whatever Kubernetes deletes
// with a namespace, and a child that has nothing else.
func (p *pass) weigh(ctx context.Context, objects manifest.Set) (n int) {
	for _, o := range objects {
		if p.inDeletedNamespace(ctx, o.QualifiedID()) {
			continue
		}
		beneath := p.family.Beneath(manifest.Set{o})
		deleted := 0
		if child := p.family.Instance(o); child != nil {
			for _, id := range p.results.get(child).ids {
				if p.inDeletedNamespace(ctx, id) {
					deleted++
				}
			}
		}
		if deleted == 0 || deleted < beneath {
			n += 1 + beneath - deleted
		}
	}
	return n
}

// inDeletedNamespace reports whether an object's namespace is terminating or gone. It uses the cache of namespaces if an
// instance reads them anyway, and otherwise one request per namespace and pass.
func (p *pass) inDeletedNamespace(ctx context.Context, id manifest.ID) bool {
	name := template.NamespaceOf(id)
	deleted, known := p.deletedNamespaces[name]
	if known || name == "" {
		return deleted
	}
	if u := p.watches.cachedNamespace(name); u != nil {
		deleted = u.GetDeletionTimestamp() != nil
	} else {
		deleted = p.namespaceDeleted(ctx, name)
	}
	if p.deletedNamespaces == nil {
		p.deletedNamespaces = map[string]bool{}
	}
	p.deletedNamespaces[name] = deleted
	return deleted
}

// digest identifies a set of deletions by UID, so that an old approval never covers recreated objects or new data.
func digest(r template.Removal, impact template.Impact) string {
	uids := uidsOf(r.Counted())
	var nested []types.UID
	if impact.Objects > len(r.Deletes) {
		nested = uidsOf(impact.Data)
		slices.Sort(nested)
	}
	return object.Hash(append(uids, nested...))
}

func (p *pass) describeHeld(r template.Removal, impact template.Impact) *v1alpha1.HeldPrune {
	held := &v1alpha1.HeldPrune{
		Digest: digest(r, impact), Count: len(r.Counted()), Nested: impact.Objects - len(r.Deletes), Data: template.ListData(impact.Data, maxListed),
	}
	for i, o := range first(r.Counted(), maxListed) {
		name := o.QualifiedID().String()
		if i >= len(r.Deletes) {
			name = "fields of " + name
		}
		held.Objects = append(held.Objects, name)
	}
	return held
}

// deleteCounted stores the number of deletions before it makes them, so that a restart cannot reset the count.
func (p *pass) deleteCounted(ctx context.Context, r template.Removal) error {
	objects := r.Counted()
	if len(objects) == 0 {
		return nil
	}
	before := p.brake()
	count := func(objects manifest.Set) {
		p.status.Brake = v1alpha1.BrakeStatus(before.Record(p.weigh(ctx, objects), p.Now(), p.BrakeWindow))
	}
	count(objects)
	if err := p.writeStatus(ctx); err != nil {
		count(nil)
		return err
	}
	deleted, err := p.deleteAndRelease(ctx, r)
	if err != nil { // a deletion that keeps failing must not count on every retry
		count(slices.DeleteFunc(objects, func(o manifest.Object) bool { return !slices.Contains(deleted, o.QualifiedID()) }))
	}
	return err
}
