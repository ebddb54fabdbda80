package template

import (
	"cmp"
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// The root instances of one Template and their descendants form a family. They are reconciled in any order, so an object is
// known to be unused only once all of them have rendered their current inputs.

// otherInstances is what the instances have published about some obsolete objects.
type otherInstances struct {
	// successors holds the key of the instance that renders an object, by unversioned ID. Outside the family, only data
	// has a successor.
	successors map[manifest.ID]string

	prune.Relatives
	unfinished bool // a relative has not yet reported its obsolete data
}

// consultOthers finds the successors of objects, of which data is a subset. The pass is repeated when the answer may
// have changed.
func (p *pass) consultOthers(ctx context.Context, objects, data sets.Set[manifest.ID], except sets.Set[types.UID]) (otherInstances, error) {
	view, err := p.viewInstances(ctx)
	if err != nil {
		return otherInstances{}, err
	}
	out := otherInstances{successors: map[manifest.ID]string{}}
	own := view.familyOf(p.instance)
	var family []*v1alpha1.TemplateInstance
	for key, other := range view.instances {
		if other.DeletionTimestamp != nil || other.Retired() || except.Has(other.UID) {
			continue
		}
		result := view.resultOf(other)
		wanted := data
		if view.familyOf(other) == own {
			family = append(family, other)
			wanted = objects
		} else if result.generation < other.Generation {
			out.AnyUnsettled = true
		}
		for _, id := range result.ids {
			if id = id.Unversioned(); wanted.Has(id) {
				out.successors[id] = lowestKey(out.successors[id], key)
			}
		}
	}
	for _, relative := range family {
		result := view.resultOf(relative)
		isSelf := relative.UID == p.instance.UID
		isAlone := isSelf && len(family) == 1
		out.Unsettled = out.Unsettled || view.awaitsChildren(result) || (!isAlone && !view.isCurrent(relative))
		out.unfinished = out.unfinished || result.progress != finished
		if result.outdated {
			out.Unrendered = lowestKey(out.Unrendered, relative.Key())
		}
		// A deleted instance may itself be what its parent waits for.
		if result.unwritten != "" && p.instance.DeletionTimestamp == nil && !isSelf {
			out.Unrendered = lowestKey(out.Unrendered, result.unwritten)
		}
	}
	if p.rootIsDeleted(ctx, p.instance) { // that asks for the deletions
		out.Unrendered = ""
	}
	out.AnyUnsettled = out.AnyUnsettled || out.Unsettled
	return out, nil
}

// lowestKey keeps messages stable. current may be empty.
func lowestKey(current, key string) string { return min(cmp.Or(current, key), key) }

// instanceView holds the cached instances and their results, by key.
type instanceView struct {
	instances map[string]*v1alpha1.TemplateInstance
	results   map[string]publishedResult
	templates map[client.ObjectKey]v1alpha1.ObservedTemplate
	lastMove  time.Time
}

func (p *pass) viewInstances(ctx context.Context) (instanceView, error) {
	results, lastMove := p.results.snapshot(p.instance.Key())
	view := instanceView{
		instances: map[string]*v1alpha1.TemplateInstance{},
		results:   results,
		lastMove:  lastMove,
		templates: map[client.ObjectKey]v1alpha1.ObservedTemplate{},
	}
	instances, err := p.instances(ctx)
	if err != nil {
		return view, err
	}
	for i := range instances {
		view.instances[instances[i].Key()] = &instances[i]
	}
	var templates v1alpha1.TemplateList
	if err := p.client.List(ctx, &templates, client.UnsafeDisableDeepCopy); err != nil {
		return view, err
	}
	for i := range templates.Items {
		view.templates[client.ObjectKeyFromObject(&templates.Items[i])] = versionOf(&templates.Items[i])
	}
	return view, nil
}

func (v instanceView) resultOf(instance *v1alpha1.TemplateInstance) publishedResult {
	if result := v.results[instance.Key()]; result.uid == instance.UID {
		return result
	}
	return publishedResult{}
}

func (v instanceView) familyOf(instance *v1alpha1.TemplateInstance) string {
	root := lineageOf(instance, func(key string) *v1alpha1.TemplateInstance { return v.instances[key] })[0]
	return template.FamilyOf(root, v.instances[root])
}

// isCurrent reports whether an instance's result reflects its spec, its Template and its parameter sources.
func (v instanceView) isCurrent(instance *v1alpha1.TemplateInstance) bool {
	result := v.resultOf(instance)
	sameSpec := result.generation == instance.Generation && result.retired == instance.Retired()
	sameTemplate := result.template == v.templates[instance.TemplateKey()] || (result.outdated && result.template.UID == "")
	return sameSpec && sameTemplate && !result.missesEvent(v.lastMove)
}

// awaitsChildren reports whether a child has not yet rendered the spec that its parent wants, which the cache may not
// show yet.
func (v instanceView) awaitsChildren(parent publishedResult) bool {
	for key := range parent.children {
		if v.awaitsChild(parent, key) {
			return true
		}
	}
	return parent.writesChildren()
}

func (v instanceView) awaitsChild(parent publishedResult, key string) bool {
	written, found := parent.children[key]
	child := v.results[key]
	return found && (child.uid != written.uid || child.generation < written.generation || child.retired)
}
