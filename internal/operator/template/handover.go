package template

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// findSuccessors sets p.others and p.family for the obsolete objects and everything beneath them.
func (p *pass) findSuccessors(ctx context.Context, obsolete manifest.Set) error {
	if err := p.loadFamily(ctx); err != nil {
		return err
	}
	ids := template.UnversionedIDs(obsolete).Union(p.family.IDsBeneath(obsolete))
	data := template.DataIn(slices.Concat(obsolete, p.family.ObjectsBeneath(obsolete...)))
	planning := p.instance.Spec.Suspend && len(p.desired) > 0
	outdated := obsolete
	if planning {
		outdated = p.observed.Owned // the children are rendered below
	}
	others, err := p.consultOthers(ctx, ids, template.UnversionedIDs(data), p.family.Descendants(outdated))
	if err != nil {
		return err
	}
	p.others = others
	p.family.HandedOver = sets.KeySet(others.successors)
	if planning {
		nested, _ := template.FindResources(p.desired) // the dry run reports an invalid child
		planned := p.renderDescendants(ctx, nested, p.lineage(ctx, p.instance))
		maps.Copy(p.family.HandedOver, planned.Intersection(ids))
	}
	return nil
}

// describeStaying returns a suffix for the status message, or "".
func (p *pass) describeStaying() string {
	staying := p.pruned.Staying()
	if len(staying) == 0 {
		return ""
	}
	text := "; keeping " + summarize(template.QualifiedIDs(staying))
	if blocker := p.pruned.Blocker(); blocker != "" {
		return text + untilRendered(blocker)
	}
	successors := sets.New[string]()
	for _, o := range slices.Concat(staying, p.family.ObjectsBeneath(staying...)) {
		successors.Insert(p.others.successors[o.QualifiedID().Unversioned()])
	}
	if len(successors.Delete("")) > 0 {
		return fmt.Sprintf("%s for a handover from %s to %s", text, p.instance.Key(), fault.JoinFirst(sets.List(successors)))
	}
	return text + " until the other instances are reconciled"
}

// renderDescendants returns the unversioned IDs that instances and their descendants would own once they are applied. It
// skips those that fail.
func (p *pass) renderDescendants(ctx context.Context, nested template.Resources, ancestors []string) sets.Set[manifest.ID] {
	ids := sets.New[manifest.ID]()
	for _, child := range nested.Instances {
		key := child.TemplateKey()
		t := nested.Templates[key]
		if t == nil {
			t = new(templatesv1.Template)
			if err := p.client.Get(ctx, key, t); err != nil {
				continue
			}
		}
		if !slices.Contains(p.TemplateNamespaces, key.Namespace) || t.Spec.Sync == templatesv1.SyncOnce {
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
