package template

import (
	"cmp"
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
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

// relatives answers one instance's questions about the other instances.
type relatives struct {
	instances instanceCache
	results   *results
	census    *sharedCensus
	observer  *observer
	renderer  *renderer
	instance  *templatesv1.TemplateInstance
	status    *templatesv1.TemplateInstanceStatus
}

// loadFamily reads the descendants from the caches. It returns the zero value for an instance without children.
func (r *relatives) loadFamily(ctx context.Context) (template.Family, error) {
	if !r.observer.hasChildren() {
		return template.Family{}, nil
	}
	items, err := r.instances.list(ctx)
	if err != nil {
		return template.Family{}, err
	}

	all := make([]*templatesv1.TemplateInstance, len(items))
	objects := make(map[types.UID]func() (manifest.Set, error), len(items))
	for i := range items {
		all[i] = &items[i]
		objects[items[i].UID] = sync.OnceValues(func() (manifest.Set, error) { return r.observer.objectsOf(ctx, &items[i]) })
	}
	family := template.NewFamily(all, func(i *templatesv1.TemplateInstance) (manifest.Set, error) { return objects[i.UID]() })
	family.Rendered = func(i *templatesv1.TemplateInstance) []manifest.ID { return r.results.get(i).ids }
	return family, nil
}

// consult finds the successors of objects, of which data is a subset. The pass is repeated when the answer may
// have changed. For an instance without children, its cost does not grow with the number of instances.
func (r *relatives) consult(ctx context.Context, objects, data sets.Set[manifest.ID], except sets.Set[types.UID]) (otherInstances, error) {
	version := r.results.subscribe(r.instance.Key())
	current := r.instances.currentView(ctx)
	family := current.familyOf(r.instance)
	var counted census
	var err error
	if r.observer.hasChildren() || r.status.ChildBrake.Engaged {
		counted, err = r.instances.takeCensus(ctx, r.instance.UID, except)
	} else {
		counted, err = r.census.get(version, family, current, func() (census, error) { return r.instances.takeCensus(ctx, "", nil) })
	}
	if err != nil {
		return otherInstances{}, err
	}

	out := counted.describe(family, r.instance)
	if r.instances.rootIsDeleted(ctx, r.instance) { // that asks for the deletions
		out.Unrendered = ""
	}

	// The successors are read last, so that they include those of every result that the census has counted.
	out.successors = map[manifest.ID]string{}
	for id := range objects {
		for _, key := range r.results.renderersOf(id) {
			other := current.instance(key)
			if other == nil || !isActive(other, except) || current.resultOf(other).uid == "" {
				continue
			}
			if data.Has(id) || current.familyOf(other) == family {
				out.successors[id] = lowestKey(out.successors[id], key)
			}
		}
	}

	return out, nil
}

// isActive reports whether an instance may still render something.
func isActive(instance *templatesv1.TemplateInstance, except sets.Set[types.UID]) bool {
	return instance.DeletionTimestamp == nil && !instance.Retired() && !except.Has(instance.UID)
}

// lowestKey keeps messages stable. current may be empty.
func lowestKey(current, key string) string { return min(cmp.Or(current, key), key) }

// instanceView reads the cached instances and their results, by key.
type instanceView struct {
	instance func(key string) *templatesv1.TemplateInstance // nil if it does not exist
	result   func(key string) publishedResult
	template func(client.ObjectKey) templatesv1.ObservedTemplate
	lastMove time.Time
}

// currentView reads each entry when it is needed.
func (c instanceCache) currentView(ctx context.Context) instanceView {
	return instanceView{
		instance: func(key string) *templatesv1.TemplateInstance { return c.get(ctx, key) },
		result:   c.results.byInstanceKey,
		lastMove: c.results.lastMoveTime(),
		template: func(key client.ObjectKey) templatesv1.ObservedTemplate {
			var t templatesv1.Template
			_ = c.client.Get(ctx, key, &t, client.UnsafeDisableDeepCopy) // a missing Template has the zero version
			return versionOf(&t)
		},
	}
}

// snapshotView returns the instances and the results of one moment.
func (c instanceCache) snapshotView(ctx context.Context) (instanceView, map[string]*templatesv1.TemplateInstance, error) {
	results, lastMove := c.results.snapshot()
	items, err := c.list(ctx)
	if err != nil {
		return instanceView{}, nil, err
	}
	instances := make(map[string]*templatesv1.TemplateInstance, len(items))
	for i := range items {
		instances[items[i].Key()] = &items[i]
	}
	var list templatesv1.TemplateList
	if err := c.client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return instanceView{}, nil, err
	}
	versions := map[client.ObjectKey]templatesv1.ObservedTemplate{}
	for i := range list.Items {
		versions[client.ObjectKeyFromObject(&list.Items[i])] = versionOf(&list.Items[i])
	}
	return instanceView{
		instance: func(key string) *templatesv1.TemplateInstance { return instances[key] },
		result:   func(key string) publishedResult { return results[key] },
		template: func(key client.ObjectKey) templatesv1.ObservedTemplate { return versions[key] },
		lastMove: lastMove,
	}, instances, nil
}

func (v instanceView) resultOf(instance *templatesv1.TemplateInstance) publishedResult {
	if result := v.result(instance.Key()); result.uid == instance.UID {
		return result
	}
	return publishedResult{}
}

func (v instanceView) familyOf(instance *templatesv1.TemplateInstance) string {
	root := lineageOf(instance, v.instance)[0]
	return template.FamilyOf(root, v.instance(root))
}

// isCurrent reports whether an instance's result reflects its spec, its Template and its parameter sources.
func (v instanceView) isCurrent(instance *templatesv1.TemplateInstance) bool {
	result := v.resultOf(instance)
	sameSpec := result.generation == instance.Generation && result.retired == instance.Retired()
	sameTemplate := result.template == v.template(instance.TemplateKey()) || (result.outdated && result.template.UID == "")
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
	child := v.result(key)
	return found && (child.uid != written.uid || child.generation < written.generation || child.retired)
}
