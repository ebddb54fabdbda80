package template

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

// renderedIDs are the objects that an instance rendered last, and the generation that it has reconciled.
type renderedIDs struct {
	generation int64
	ids        []manifest.ID
}

// publish shares the result of a pass with other instances. ids is nil if the pass rendered nothing because it failed.
func (s *instanceState) publish(generation int64, ids []manifest.ID) {
	if last := s.published.Load(); last != nil && ids == nil {
		ids = last.ids
	}
	s.published.Store(&renderedIDs{generation, ids})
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
	obsolete, data := p.obsolete(), sets.New[manifest.ID]()
	for _, o := range obsolete {
		if o.IsData() {
			data.Insert(o.QualifiedID().Unversioned())
		}
	}
	if len(data) == 0 {
		return nil
	}
	instances, err := p.instances(ctx)
	if err != nil {
		return err
	}
	renderedElsewhere := sets.New[manifest.ID]()
	for i := range instances {
		if other := &instances[i]; other.UID != p.instance.UID && other.DeletionTimestamp == nil {
			rendered := p.renderedBy(other)
			p.unsettled = p.unsettled || rendered.generation < other.Generation
			for _, id := range rendered.ids {
				if data.Has(id.Unversioned()) {
					renderedElsewhere.Insert(id.Unversioned())
				}
			}
		}
	}
	handed := template.HandedOver(obsolete, renderedElsewhere)
	if err := p.orphan(ctx, handed); err != nil {
		return err
	}
	orphaned := sets.New(qualifiedIDs(handed)...)
	p.observed.Owned = slices.DeleteFunc(p.observed.Owned, func(o manifest.Object) bool { return orphaned.Has(o.QualifiedID()) })
	return nil
}
