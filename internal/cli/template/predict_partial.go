package template

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// planPartial adds the changes to objects of which the instance owns only fields.
func (p *predictor) planPartial(ctx context.Context, plan *templatesv1.Plan, after template.Result, ignoreFields []string) error {
	owner := template.FieldOwner(after.Instance.Key())
	ignored, _ := ignore.Parse(ignoreFields) // validated before the render
	_, partial := template.SplitPartial(after.Objects)
	for _, want := range partial {
		id := want.QualifiedID()
		u, err := p.source.listed(ctx, id)
		if err != nil { // the instance waits for a missing object, and the source records any other error
			continue
		}
		live := manifest.Object{Tree: u.Object}
		merged, err := owner.Merge(live, want, template.MergeOptions{Schemas: p.source.schemas, Ignored: ignored})
		if err != nil {
			return errors.New(after.Parameters.Redact(err.Error()))
		}
		fields := redactAll(owner.Changed(live, merged.Object), after)
		if len(fields) > 0 {
			plan.Add(change(templatesv1.ActionUpdate, want, fields))
		} else {
			plan.Unchanged++
		}
	}
	return nil
}

// obsoletePartial returns the objects that have fields of the instance and are no longer rendered.
func (p *predictor) obsoletePartial(ctx context.Context, instance *templatesv1.TemplateInstance, rendered manifest.Set) (obsolete manifest.Set) {
	seen, owner := template.UnversionedIDs(rendered), template.FieldOwner(instance.Key())
	selector := labels.SelectorFromSet(labels.Set{owner.Key(): "true"})
	for _, kind := range template.RenderedKinds(instance) {
		if !kind.Partial {
			continue
		}
		marked, _ := p.source.List(ctx, schema.FromAPIVersionAndKind(kind.APIVersion, kind.Kind), "", selector) // the source records the error
		for _, u := range marked {
			if o := (manifest.Object{Tree: u.Object}); !seen.Has(o.QualifiedID().Unversioned()) {
				seen.Insert(o.QualifiedID().Unversioned())
				obsolete = append(obsolete, o)
			}
		}
	}
	return obsolete
}
