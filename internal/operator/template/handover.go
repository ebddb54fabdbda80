package template

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// Obsolete data that another instance renders is orphaned at once. A root instance and its descendants form a family, whose
// members adopt each other's orphaned data. For example, a Namespace that moves from one tenant's child instance to
// another's is not deleted. Plans list that data as orphaned, and a child that loses no other data is pruned without a grace
// period. While an instance cannot render, its family deletes no data, since that may have moved to it. A pruned child then
// loses its other objects, and stays Deleting.

// renderedIDs are the objects that an instance rendered last, and the generation that it has reconciled.
type renderedIDs struct {
	generation int64
	ids        []manifest.ID
	outdated   bool // its last pass failed before it had rendered
}

// publish shares the result of a pass with other instances. ids is nil if the pass rendered nothing.
func (s *instanceState) publish(generation int64, ids []manifest.ID, err error) {
	outdated := ids == nil && err != nil
	if last := s.published.Load(); last != nil && ids == nil {
		ids = last.ids
	}
	s.published.Store(&renderedIDs{generation, ids, outdated})
}

// renderedBy returns the zero value for an instance that this process has not reconciled.
func (r *reconciler) renderedBy(instance client.Object) renderedIDs {
	if s, ok := r.states.Load(client.ObjectKeyFromObject(instance)); ok && s.(*instanceState).uid == instance.GetUID() {
		if published := s.(*instanceState).published.Load(); published != nil {
			return *published
		}
	}
	return renderedIDs{}
}

// handOver orphans the obsolete data that another instance renders, which lets an instance of the same family adopt it.
// It precedes the dry run, because two instances that swap objects each fail until the other has let go.
func (p *pass) handOver(ctx context.Context) error {
	if !slices.ContainsFunc(p.observed.Owned, manifest.Object.IsData) {
		return nil
	}
	obsolete := p.obsolete()
	data := template.UnversionedIDs(slices.DeleteFunc(slices.Clone(obsolete), func(o manifest.Object) bool { return !o.IsData() }))
	if len(data) == 0 {
		return nil
	}
	others, err := p.consultOthers(ctx, data, nil)
	if err != nil {
		return err
	}
	p.unsettled = p.unsettled || others.unsettled
	p.unrendered = others.unrendered
	handed := template.HandedOver(obsolete, others.rendered)
	if err := p.orphan(ctx, handed); err != nil {
		return err
	}
	orphaned := sets.New(qualifiedIDs(handed)...)
	p.observed.Owned = slices.DeleteFunc(p.observed.Owned, func(o manifest.Object) bool { return orphaned.Has(o.QualifiedID()) })
	return nil
}

// otherInstances is what other instances have published about some obsolete data.
type otherInstances struct {
	rendered   sets.Set[manifest.ID] // the unversioned IDs of the data that they rendered last
	unsettled  bool                  // one of them has changed since
	unrendered string                // the key of one in the family that cannot render, and to which any data may have moved
}

// consultOthers reads each instance's result once, so that one that recovers meanwhile is not missed.
func (p *pass) consultOthers(ctx context.Context, data sets.Set[manifest.ID], except sets.Set[types.UID]) (otherInstances, error) {
	instances, err := p.instances(ctx)
	if err != nil {
		return otherInstances{}, err
	}
	out := otherInstances{rendered: sets.New[manifest.ID]()}
	root := p.lineage(ctx, p.instance.Key(), p.instance.Parent())[0]
	for i := range instances {
		other := &instances[i]
		if other.UID == p.instance.UID || other.DeletionTimestamp != nil || except.Has(other.UID) {
			continue
		}
		result := p.renderedBy(other)
		out.unsettled = out.unsettled || result.generation < other.Generation
		if result.outdated && p.lineage(ctx, other.Key(), other.Parent())[0] == root {
			out.unrendered = min(cmp.Or(out.unrendered, other.Key()), other.Key())
		}
		for _, id := range result.ids {
			if data.Has(id.Unversioned()) {
				out.rendered.Insert(id.Unversioned())
			}
		}
	}
	return out, nil
}

// classifyWithHandover is like classify, but also sets the data that the removal would hand over in p.family, so that
// plans, the brake and the grace period do not count it as lost. If in doubt, data counts as lost.
func (p *pass) classifyWithHandover(ctx context.Context, changes *apply.Changeset) (template.Removal, error) {
	removal, err := p.classify(ctx)
	if err != nil {
		return removal, err
	}
	impact, err := p.family.Impact(removal.Deletes...)
	if err != nil {
		return removal, nil //nolint:nilerr // pruning reports the error, so that it does not stop the apply
	}
	if len(impact.Data) == 0 {
		return removal, nil
	}
	data := template.UnversionedIDs(impact.Data)
	outdated := removal.Deletes
	if p.instance.Spec.Suspend {
		outdated = p.observed.Owned // the children are rendered below
	} else if slices.ContainsFunc(changes.Changes, func(c apply.Change) bool { return c.ID.GVK().Group == instanceKind.Group }) {
		return removal, nil // the children may stop rendering the data; their update triggers another pass
	}
	others, err := p.consultOthers(ctx, data, p.family.Descendants(outdated))
	if err != nil {
		return removal, err
	}
	if others.unsettled {
		p.requeue(time.Second)
		return removal, nil
	}
	if p.instance.Spec.Suspend {
		nested, _ := template.FindResources(p.desired) // the dry run reports an invalid child
		maps.Copy(others.rendered, p.renderDescendants(ctx, nested, p.lineage(ctx, p.instance.Key(), p.instance.Parent())).Intersection(data))
	}
	p.family.HandedOver = others.rendered
	return p.classifyObjects(p.obsolete())
}

// renderDescendants returns the unversioned IDs that instances and their descendants would own once they are applied. It
// skips those that fail.
func (p *pass) renderDescendants(ctx context.Context, nested template.Resources, ancestors []string) sets.Set[manifest.ID] {
	ids := sets.New[manifest.ID]()
	for _, child := range nested.Instances {
		key := child.TemplateKey()
		t := nested.Templates[key]
		if t == nil {
			t = new(v1alpha1.Template)
			if err := p.client.Get(ctx, key, t); err != nil {
				continue
			}
		}
		if !slices.Contains(p.TemplateNamespaces, key.Namespace) || t.Spec.Sync == v1alpha1.SyncOnce {
			continue
		}
		result := p.Renderer.Evaluate(ctx, p.source(), t, child, ancestors)
		maps.Copy(ids, result.OwnedIDs())
		if len(result.Nested.Instances) > 0 {
			templates := maps.Clone(nested.Templates)
			maps.Copy(templates, result.Nested.Templates)
			maps.Copy(ids, p.renderDescendants(ctx, template.Resources{Templates: templates, Instances: result.Nested.Instances}, result.Path()))
		}
	}
	return ids
}
