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

// findSuccessors returns the family and what the others have published, for the obsolete objects and everything beneath them.
func (r *relatives) findSuccessors(ctx context.Context, desired *render, observed observation, obsolete manifest.Set) (template.Family, otherInstances, error) {
	family, err := r.loadFamily(ctx)
	if err != nil {
		return template.Family{}, otherInstances{}, err
	}

	ids := template.UnversionedIDs(obsolete).Union(family.IDsBeneath(obsolete))
	data := template.DataIn(slices.Concat(obsolete, family.ObjectsBeneath(obsolete...)))
	planning := r.instance.Spec.Suspend && len(desired.objects) > 0
	outdated := obsolete
	if planning {
		outdated = observed.Owned // the children are rendered below
	}
	others, err := r.consult(ctx, ids, template.UnversionedIDs(data), family.Descendants(outdated))
	if err != nil {
		return family, otherInstances{}, err
	}

	family.HandedOver = sets.KeySet(others.successors)
	if planning {
		nested, _ := template.FindResources(desired.objects) // the dry run reports an invalid child
		planned := r.renderer.renderDescendants(ctx, nested, r.instances.lineage(ctx, r.instance))
		maps.Copy(family.HandedOver, planned.Intersection(ids))
	}
	return family, others, nil
}

// describeStaying returns a suffix for the status message, or "".
func (s *statusReport) describeStaying(pruned pruning) string {
	staying := pruned.Staying()
	if len(staying) == 0 {
		return ""
	}
	text := "; keeping " + summarize(template.QualifiedIDs(staying))
	if blocker := pruned.Blocker(); blocker != "" {
		return text + untilRendered(blocker)
	}
	successors := sets.New[string]()
	for _, o := range slices.Concat(staying, pruned.family.ObjectsBeneath(staying...)) {
		successors.Insert(pruned.others.successors[o.QualifiedID().Unversioned()])
	}
	if len(successors.Delete("")) > 0 {
		return fmt.Sprintf("%s for a handover from %s to %s", text, s.instance.Key(), fault.JoinFirst(sets.List(successors)))
	}
	return text + " until the other instances are reconciled"
}

// renderDescendants returns the unversioned IDs that instances and their descendants would own once they are applied. It
// skips those that fail.
func (r *renderer) renderDescendants(ctx context.Context, nested template.Resources, ancestors []string) sets.Set[manifest.ID] {
	ids := sets.New[manifest.ID]()
	for _, child := range nested.Instances {
		key := child.TemplateKey()
		t := nested.Templates[key]
		if t == nil {
			t = new(templatesv1.Template)
			if err := r.client.Get(ctx, key, t); err != nil {
				continue
			}
		}
		if !slices.Contains(r.templateNamespaces, key.Namespace) || t.Spec.Sync == templatesv1.SyncOnce {
			continue
		}
		result := r.engine.Evaluate(ctx, r.source(), t, child, ancestors)
		maps.Copy(ids, result.OwnedIDs())
		if len(result.Nested.Instances) > 0 {
			templates := maps.Clone(nested.Templates)
			maps.Copy(templates, result.Nested.Templates)
			maps.Copy(ids, r.renderDescendants(ctx, template.Resources{Templates: templates, Instances: result.Nested.Instances}, result.Path()))
		}
	}
	return ids
}
