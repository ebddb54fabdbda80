package template

import (
	"context"
	"maps"
	"slices"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// One edit can make some children drop data while others create some, in any order. A parent therefore stores the count of
// their data whenever they have settled and nothing is obsolete. The next deletions are compared with that count.

// recountDelay spaces out the passes of a parent that only count, because their cost grows with its size.
func recountDelay(parent result) time.Duration {
	return time.Second + time.Duration(len(parent.ids))*delayPerObject
}

func clearBaseline(brake *templatesv1.BrakeStatus) {
	brake.Baseline = 0
	brake.BaselineByKind = nil
}

// refreshBaseline updates the stored count while no data is reported as obsolete.
func (b *childBrake) refreshBaseline(ctx context.Context, family template.Family) {
	brake := &b.status.ChildBrake
	hasObsoleteChildren := b.status.Brake.Engaged ||
		slices.ContainsFunc(family.Children(b.instance), (*templatesv1.TemplateInstance).Retired)
	if hasObsoleteChildren && !b.result.prunes { // it is suspended or cannot render, and so does not report their data
		return
	}

	brake.Baseline = 0
	count := b.countAppliedData(ctx, family)
	if maps.Equal(count, brake.BaselineByKind) {
		return
	}
	if !b.relatives.familyHasFinished(ctx) {
		b.schedule.requeue(recountDelay(*b.result))
		return
	}
	if obsolete, _ := b.childrenData(family); len(obsolete) == 0 { // a child may have finished meanwhile
		brake.BaselineByKind = count
	}
}

// familyHasFinished does not subscribe to the results, because each of a thousand new tenants would then wake the parent.
func (r *relatives) familyHasFinished(ctx context.Context) bool {
	counted, err := r.instances.takeCensus(ctx, r.instance.UID, nil)
	if err != nil { // only on shutdown
		return false
	}
	others := counted.describe(r.instances.currentView(ctx).familyOf(r.instance), r.instance)
	return !others.Unsettled && !others.unfinished
}

// countAppliedData adds up the data that the descendants have published. If there is some, it reads the objects of those
// that this process has reconciled without an apply.
func (b *childBrake) countAppliedData(ctx context.Context, family template.Family) template.DataCount {
	count := template.DataCount{}
	var unapplied []*templatesv1.TemplateInstance
	level := family.Children(b.instance)
	for range templatesv1.MaxDepth {
		var next []*templatesv1.TemplateInstance
		for _, child := range level {
			if !isActive(child, nil) {
				continue
			}
			result := b.results.get(child)
			count.Add(result.data)
			if result.data == nil && result.progress == finished {
				unapplied = append(unapplied, child)
			}
			next = append(next, family.Children(child)...)
		}
		level = next
	}

	if len(count) == 0 && len(b.status.ChildBrake.BaselineByKind) == 0 {
		return nil
	}
	for _, child := range unapplied {
		objects, _ := b.observer.objectsOf(ctx, child) // a smaller total only makes the brake hold sooner
		count.Add(template.CountData(objects))
	}
	return count
}

// startBaseline counts again before a parent drops children with data, because the stored count can lag.
func (b *childBrake) startBaseline(ctx context.Context, family template.Family, plan prune.Plan) {
	brake := &b.status.ChildBrake
	_, nested := plan.ObsoleteData()
	if brake.Baseline > 0 || b.result.verdict.Cleared.IsSuperset(nested) {
		return
	}

	count := b.countChildrenData(ctx, family)
	brake.Baseline = count.Total()
	brake.BaselineByKind = count
}

// countChildrenData returns the amount of data that the children had before the outstanding deletions.
func (b *childBrake) countChildrenData(ctx context.Context, family template.Family) template.DataCount {
	total := template.DataCount{}
	for _, child := range family.Children(b.instance) {
		if reported := b.results.get(child).obsolete.total; len(reported) > 0 {
			total.Add(reported)
			continue
		}
		objects, _ := b.observer.objectsOf(ctx, child) // a smaller total only makes the brake hold sooner
		total.Add(countData(family, objects))
	}
	return total
}

// countData counts the data among live objects and beneath them.
func countData(family template.Family, objects manifest.Set) template.DataCount {
	return template.CountData(slices.Concat(objects, family.ObjectsBeneath(objects...)))
}
