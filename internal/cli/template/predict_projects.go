package template

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// tenantProjects returns the Argo CD projects that a render gives to tenants.
func tenantProjects(r template.Result) manifest.Set {
	whole, _ := template.SplitPartial(r.Objects)
	return slices.DeleteFunc(slices.Clone(whole), func(o manifest.Object) bool { return !template.IsTenantProject(r.Instance, o) })
}

// planOrphanedProjects adds an update to an instance's plan for each orphan that loses destinations to its projects.
func (p *predictor) planOrphanedProjects(ctx context.Context) {
	var orphans memo[manifest.ID, []obsoleteObject] // by kind
	for i := range p.diffs {
		d := &p.diffs[i]
		for _, project := range d.projects {
			kind := manifest.ID{APIVersion: project.ID().APIVersion, Kind: project.ID().Kind}
			candidates, _ := orphans.get(kind, func() ([]obsoleteObject, error) { return p.orphanedProjects(ctx, kind), nil })
			for _, orphan := range candidates {
				narrowed := template.WithoutDestinations(orphan.Object, project)
				losesAny := len(template.Destinations(narrowed)) < len(template.Destinations(orphan.Object))
				if losesAny && orphan.family == p.familyOf(d.path[0]) {
					d.Plan.Add(change(templatesv1.ActionUpdate, orphan.Object, []string{"spec.destinations"}))
				}
			}
		}
	}
}

// orphanedProjects returns the projects that are orphans after the edit.
func (p *predictor) orphanedProjects(ctx context.Context, kind manifest.ID) (orphans []obsoleteObject) {
	if snapshot, err := p.source.snapshot(ctx, readKey{gvk: kind.GVK()}); err == nil { // a new instance needs no permission to list them
		live, _ := snapshot.List(ctx, kind.GVK(), "", labels.Everything())
		for _, u := range live {
			if root := template.OrphanedBy(u); root != "" {
				orphans = append(orphans, obsoleteObject{manifest.Object{Tree: u.Object}, p.familyOf(root)})
			}
		}
	}

	for _, d := range p.diffs {
		for _, o := range d.pruning.Select(func(d prune.Decision) bool { return d.Outcome() == prune.Orphan && template.IsProject(d.Live) }) {
			orphans = append(orphans, obsoleteObject{o, p.familyOf(d.path[0])})
		}
	}
	return slices.DeleteFunc(orphans, func(o obsoleteObject) bool { return len(p.rendered[o.QualifiedID().Unversioned()]) > 0 })
}
