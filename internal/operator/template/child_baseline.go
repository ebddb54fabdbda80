package template

import (
	"context"
	"maps"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"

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

// publishData shares the count of the applied data, and has the ancestors count again if it has changed. One with
// sync: once does not watch its children.
func (p *pass) publishData(ctx context.Context, count template.DataCount) {
	changed := !maps.Equal(count, p.result.data)
	p.result.data = count
	if !changed {
		return
	}

	p.publish()
	lineage := p.lineage(ctx, p.instance)
	for _, key := range lineage[:len(lineage)-1] {
		delay := recountDelay(p.results.byInstanceKey(key).result)
		p.queue.AddAfter(reconcile.Request{NamespacedName: parseKey(key)}, delay)
	}
}

func clearBaseline(brake *templatesv1.BrakeStatus) {
	brake.Baseline = 0
	brake.BaselineByKind = nil
}

// refreshChildBaseline updates the stored count while no data is reported as obsolete.
func (p *pass) refreshChildBaseline(ctx context.Context) {
	brake := &p.status.ChildBrake
	hasObsoleteChildren := p.status.Brake.Engaged ||
		slices.ContainsFunc(p.family.Children(p.instance), (*templatesv1.TemplateInstance).Retired)
	if hasObsoleteChildren && !p.result.prunes { // it is suspended or cannot render, and so does not report their data
		return
	}

	brake.Baseline = 0
	count := p.countAppliedData(ctx)
	if maps.Equal(count, brake.BaselineByKind) {
		return
	}
	if !p.familyHasFinished(ctx) {
		p.requeue(recountDelay(p.result))
		return
	}
	if obsolete, _ := p.childrenData(); len(obsolete) == 0 { // a child may have finished meanwhile
		brake.BaselineByKind = count
	}
}

// familyHasFinished does not subscribe to the results, because each of a thousand new tenants would then wake the parent.
func (p *pass) familyHasFinished(ctx context.Context) bool {
	counted, err := p.takeCensus(ctx, p.instance.UID, nil)
	if err != nil { // only on shutdown
		return false
	}
	others := counted.describe(p.currentView(ctx).familyOf(p.instance), p.instance)
	return !others.Unsettled && !others.unfinished
}

// countAppliedData adds up the data that the descendants have published. If there is some, it reads the objects of those
// that this process has reconciled without an apply.
func (p *pass) countAppliedData(ctx context.Context) template.DataCount {
	count := template.DataCount{}
	var unapplied []*templatesv1.TemplateInstance
	level := p.family.Children(p.instance)
	for range templatesv1.MaxDepth {
		var next []*templatesv1.TemplateInstance
		for _, child := range level {
			if !isActive(child, nil) {
				continue
			}
			result := p.results.get(child)
			count.Add(result.data)
			if result.data == nil && result.progress == finished {
				unapplied = append(unapplied, child)
			}
			next = append(next, p.family.Children(child)...)
		}
		level = next
	}

	if len(count) == 0 && len(p.status.ChildBrake.BaselineByKind) == 0 {
		return nil
	}
	for _, child := range unapplied {
		objects, _ := p.objectsOf(ctx, child) // a smaller total only makes the brake hold sooner
		count.Add(template.CountData(objects))
	}
	return count
}

// startChildBaseline counts again before a parent drops children with data, because the stored count can lag.
func (p *pass) startChildBaseline(ctx context.Context, plan prune.Plan) {
	brake := &p.status.ChildBrake
	_, nested := plan.ObsoleteData()
	if brake.Baseline > 0 || p.result.verdict.Cleared.IsSuperset(nested) {
		return
	}

	count := p.countChildrenData(ctx)
	brake.Baseline = count.Total()
	brake.BaselineByKind = count
}

// countChildrenData returns the amount of data that the children had before the outstanding deletions.
func (p *pass) countChildrenData(ctx context.Context) template.DataCount {
	total := template.DataCount{}
	for _, child := range p.family.Children(p.instance) {
		if reported := p.results.get(child).obsolete.total; len(reported) > 0 {
			total.Add(reported)
			continue
		}
		objects, _ := p.objectsOf(ctx, child) // a smaller total only makes the brake hold sooner
		total.Add(p.countData(objects))
	}
	return total
}

// countData counts the data among live objects and beneath them.
func (p *pass) countData(objects manifest.Set) template.DataCount {
	return template.CountData(slices.Concat(objects, p.family.ObjectsBeneath(objects...)))
}
