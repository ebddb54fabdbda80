package template

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// A mistake in a shared Template deletes a little of every child, so a parent has a second brake for the data of all its
// children, including those that it prunes. Each instance reports its obsolete data, and deletes it only after the parent
// has counted it in its status, or after an approval.

// obsoleteData is the data that an instance is going to delete.
type obsoleteData struct {
	objects map[types.UID]manifest.ID
	nested  sets.Set[types.UID] // those beneath its own children
	due     sets.Set[types.UID] // those whose grace period has ended
	total   int                 // the data that it had before, so that replacements do not dilute the count
}

// childVerdict is a parent's answer to the obsolete data of its children.
type childVerdict struct {
	held     bool
	cleared  sets.Set[types.UID]
	approved sets.Set[types.UID]
}

// reportObsoleteData adds the data that a removal deletes to the instance's result.
func (p *pass) reportObsoleteData(removal template.Removal) {
	impact, err := p.family.Impact(removal.Deletes...)
	if err != nil { // pruning reports it, and deletes no data
		return
	}
	if len(impact.Data) == 0 {
		p.result.obsolete = obsoleteData{}
		return
	}
	report := obsoleteData{objects: map[types.UID]manifest.ID{}, nested: sets.New[types.UID](), due: p.dueData, total: p.result.obsolete.total}
	for _, o := range impact.Data {
		live := o.Unstructured()
		report.objects[live.GetUID()] = o.QualifiedID()
		if ownerKey(live) != p.instance.Key() {
			report.nested.Insert(live.GetUID())
		}
	}
	if report.total == 0 {
		report.total = p.family.CountData(p.observed.Owned)
	}
	p.result.obsolete = report
}

// parentResult returns false if the instance has no parent.
func (p *pass) parentResult(ctx context.Context) (publishedResult, bool) {
	var parent v1alpha1.TemplateInstance
	if p.instance.Parent() == "" || p.client.Get(ctx, parseKey(p.instance.Parent()), &parent, client.UnsafeDisableDeepCopy) != nil {
		return publishedResult{}, false
	}
	return p.results.get(&parent), true
}

// askParent reports data as due, and returns whether every brake that counts it has cleared it.
func (p *pass) askParent(ctx context.Context, data manifest.Set) bool {
	uids := uidsOf(data)
	p.dueData.Insert(uids...)
	if p.result.obsolete.nested.HasAny(uids...) && !p.result.verdict.cleared.HasAll(uids...) {
		return false
	}
	parent, found := p.parentResult(ctx)
	return !found || parent.verdict.cleared.HasAll(uids...)
}

// deleteApprovedData deletes the objects whose data was approved as that of a parent's children, and returns the rest.
func (p *pass) deleteApprovedData(ctx context.Context, removal template.Removal) (template.Removal, error) {
	if len(p.result.obsolete.objects) == 0 || p.others.unsettled {
		return removal, nil
	}
	parent, _ := p.parentResult(ctx)
	var approved manifest.Set
	for _, o := range removal.Deletes {
		impact, err := p.family.Impact(o)
		if err != nil {
			return removal, err
		}
		uids := uidsOf(impact.Data)
		covered := parent.verdict.approved.HasAll(uids...) || p.result.verdict.approved.HasAll(uids...)
		if len(uids) > 0 && covered {
			approved = append(approved, o)
		}
	}
	if len(approved) == 0 {
		return removal, nil
	}
	if err := p.orphan(ctx, removal.Orphans); err != nil { // the deletions could cascade to them
		return removal, err
	}
	if _, err := p.delete(ctx, approved); err != nil {
		return removal, err
	}
	if p.status.Brake.Engaged { // the approval must not release what the instance's own brake holds
		p.status.Brake = v1alpha1.BrakeStatus(p.brake().Record(p.weigh(ctx, approved), p.Now(), p.BrakeWindow))
	}
	return template.Removal{Deletes: without(removal.Deletes, approved), Releases: removal.Releases}, nil
}

// childrenData returns the obsolete data of all children, and the part of it that is due.
func (p *pass) childrenData() (objects map[types.UID]manifest.ID, due sets.Set[types.UID]) {
	own := p.result.obsolete
	objects = map[types.UID]manifest.ID{}
	for uid := range own.nested {
		objects[uid] = own.objects[uid]
	}
	due = own.due.Intersection(own.nested)
	for _, child := range p.family.Children(p.instance) {
		report := p.results.get(child).obsolete
		maps.Copy(objects, report.objects)
		maps.Copy(due, report.due)
	}
	return objects, due
}

// countChildrenData returns the amount of data that the children had before the outstanding deletions.
func (p *pass) countChildrenData(ctx context.Context) (total int) {
	for _, child := range p.family.Children(p.instance) {
		if reported := p.results.get(child).obsolete.total; reported > 0 {
			total += reported
			continue
		}
		objects, _ := p.objectsOf(ctx, child) // a smaller total only makes the brake hold sooner
		total += p.family.CountData(objects)
	}
	return total
}

// brakeChildren updates status.childBrake and p.heldData, and returns the verdict that holds once the status is stored.
// It keeps the last decision while the children's reports may be incomplete.
func (p *pass) brakeChildren(ctx context.Context) childVerdict {
	last := p.result.verdict
	brake := &p.status.ChildBrake
	if brake.Engaged && !p.instance.Status.Brake.Engaged {
		p.heldData = p.instance.Status.HeldPrune.DeepCopy()
	}
	if !p.hasChildren() && !brake.Engaged {
		return childVerdict{}
	}
	if p.loadFamily(ctx) != nil {
		return last
	}
	objects, due := p.childrenData()
	if len(objects) == 0 && !brake.Engaged {
		brake.Baseline = 0
		return childVerdict{}
	}
	ids := sets.New[manifest.ID]()
	for _, id := range objects {
		ids.Insert(id.Unversioned())
	}
	others, err := p.consultOthers(ctx, ids, ids, p.droppedChildren())
	if err != nil || others.unsettled || others.unfinished {
		return last
	}
	if again, _ := p.childrenData(); !maps.Equal(again, objects) { // a child has finished meanwhile
		p.requeue(coalesceDelay)
		return last
	}
	reported := sets.KeySet(objects)
	verdict := childVerdict{cleared: last.cleared.Intersection(reported), approved: last.approved.Intersection(reported)}
	maps.DeleteFunc(objects, func(uid types.UID, id manifest.ID) bool {
		decided := verdict.cleared.Has(uid) || verdict.approved.Has(uid)
		return decided || others.successors[id.Unversioned()] != ""
	})
	p.heldData = nil
	if len(objects) == 0 {
		if others.unrendered == "" { // otherwise a child may be unable to report its held data
			brake.Engaged = false
			brake.Baseline = 0
		}
		return verdict
	}
	return p.judgeChildrenData(ctx, verdict, objects, due)
}

// droppedChildren returns the children that the instance no longer renders, which are not successors.
func (p *pass) droppedChildren() sets.Set[types.UID] {
	if !p.result.prunes {
		return nil
	}
	rendered := sets.New(p.result.ids...)
	dropped := sets.New[types.UID]()
	for _, child := range p.family.Children(p.instance) {
		id := manifest.ID{APIVersion: v1alpha1.GroupVersion.String(), Kind: instanceKind.Kind, Namespace: child.Namespace, Name: child.Name}
		if !rendered.Has(id) {
			dropped.Insert(child.UID)
		}
	}
	return dropped
}

// judgeChildrenData adds undecided data to a verdict.
func (p *pass) judgeChildrenData(ctx context.Context, verdict childVerdict, objects map[types.UID]manifest.ID, due sets.Set[types.UID]) childVerdict {
	uids := sets.KeySet(objects)
	digest := object.Hash(sets.List(uids))
	if p.instance.Annotations[v1alpha1.AnnotationApprovePrune] == digest {
		p.status.ChildBrake = v1alpha1.BrakeStatus{}
		verdict.approved = verdict.approved.Union(uids)
		return verdict
	}
	brake := template.Brake(p.status.ChildBrake)
	if brake.Baseline == 0 {
		brake.Baseline = p.countChildrenData(ctx)
	}
	counted := sets.New[types.UID]()
	for uid, id := range objects {
		if !p.inDeletedNamespace(ctx, id) {
			counted.Insert(uid)
		}
	}
	brake.Engaged = brake.Engaged || brake.Holds(template.Impact{Objects: len(counted)}, p.Now())
	if brake.Engaged {
		data := template.ListIDs(slices.Collect(maps.Values(objects)), maxListed)
		p.heldData = &v1alpha1.HeldPrune{Digest: digest, Count: data.Count, Objects: slices.Clone(data.Objects), Data: data}
		verdict.held = true
	} else {
		brake = brake.Record(len(counted.Intersection(due)), p.Now(), p.BrakeWindow)
		verdict.cleared = verdict.cleared.Union(uids.Intersection(due))
	}
	p.status.ChildBrake = v1alpha1.BrakeStatus(brake)
	return verdict
}

// publishVerdict lets the children act on a verdict, if the status has stored its count.
func (p *pass) publishVerdict(verdict childVerdict) {
	stored := equality.Semantic.DeepEqual(p.instance.Status.ChildBrake, p.status.ChildBrake)
	if stored && !reflect.DeepEqual(verdict, p.result.verdict) {
		p.result.verdict = verdict
		p.publish()
	}
}
