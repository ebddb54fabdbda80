package template

import (
	"bytes"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// progress is how far an instance has come with the objects that it rendered last.
type progress int

const (
	rendered progress = iota
	applied
	finished
)

// result is what an instance shares with the others. Its slices and maps are never modified.
type result struct {
	uid        types.UID
	generation int64
	template   v1alpha1.ObservedTemplate
	retired    bool
	progress   progress

	objects  []byte        // see rendering
	ids      []manifest.ID // rendered last
	outdated bool          // its last pass failed before it had rendered
	prunes   bool          // it removes the objects that are not in ids

	children  map[string]childVersion // as written, by key
	unwritten string                  // the key of a child that it failed to write

	obsolete obsoleteData
	verdict  prune.Verdict
}

type childVersion struct {
	uid        types.UID
	generation int64
}

// writesChildren reports whether the specs of the instance's children may be about to change.
func (r result) writesChildren() bool {
	return r.progress == rendered && slices.ContainsFunc(r.ids, template.IsInstance)
}

// publishedResult adds what is known about the age of a result.
type publishedResult struct {
	result
	// The first and the last change of a parameter source that the result may not reflect.
	firstEvent, lastEvent time.Time
}

// missesEvent reports whether the result may lack the change that caused the last move. Later changes do not count, so
// that a busy source cannot postpone deletions forever.
func (r publishedResult) missesEvent(lastMove time.Time) bool {
	return !r.firstEvent.IsZero() && !r.firstEvent.After(lastMove)
}

// results holds the last result of each instance, by key. It is not stored: after a restart, deletions wait until it is
// complete again.
type results struct {
	wake func(key string)

	mu       sync.Mutex
	byKey    map[string]publishedResult
	waiters  sets.Set[string]
	lastMove time.Time // when an instance last began or ceased to render an object
}

func newResults(wake func(key string)) *results {
	return &results{wake: wake, byKey: map[string]publishedResult{}, waiters: sets.New[string]()}
}

// get returns the zero value for an instance that this process has not reconciled.
func (r *results) get(instance *v1alpha1.TemplateInstance) publishedResult {
	r.mu.Lock()
	defer r.mu.Unlock()
	if last := r.byKey[instance.Key()]; last.uid == instance.UID {
		return last
	}
	return publishedResult{}
}

// snapshot returns all results of one moment. It wakes the instance with this key at the next change.
func (r *results) snapshot(key string) (_ map[string]publishedResult, lastMove time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.waiters.Insert(key)
	return maps.Clone(r.byKey), r.lastMove
}

// noteEvent records that a parameter source of an instance has changed.
func (r *results) noteEvent(key string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	entry := r.byKey[key]
	entry.lastEvent = time.Now()
	if entry.firstEvent.IsZero() {
		entry.firstEvent = entry.lastEvent
	}
	r.byKey[key] = entry
}

// publish stores the result of the pass that began at start.
func (r *results) publish(key string, next result, start time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	entry := r.byKey[key]
	if entry.missesEvent(r.lastMove) || !reflect.DeepEqual(entry.result, next) {
		r.wakeWaiters()
	}
	if !slices.Equal(entry.ids, next.ids) {
		r.lastMove = time.Now()
	}
	entry.result = next
	entry.firstEvent = start
	if entry.lastEvent.Before(start) {
		entry.firstEvent = time.Time{}
	}
	r.byKey[key] = entry
}

func (r *results) forget(key string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.byKey, key)
	r.waiters.Delete(key)
	r.wakeWaiters()
}

func (r *results) wakeWaiters() {
	for key := range r.waiters {
		r.wake(key)
	}
	clear(r.waiters)
}

func (p *pass) publish() {
	p.result.uid = p.instance.UID
	p.result.generation = p.instance.Generation
	p.result.template = versionOf(&p.template)
	p.result.retired = p.instance.Retired()
	p.results.publish(p.instance.Key(), p.result, p.start)
}

func versionOf(t *v1alpha1.Template) v1alpha1.ObservedTemplate {
	return v1alpha1.ObservedTemplate{UID: t.UID, Generation: t.Generation}
}

// publishRendered precedes the first write, so that no child acts on its new spec while a sibling still has the old one.
func (p *pass) publishRendered() {
	prunes := !p.instance.Spec.Suspend
	objects := p.state.rendered.objects
	if prunes != p.result.prunes || p.result.retired || !bytes.Equal(objects, p.result.objects) {
		p.result.progress = rendered
		p.result.children = nil
		p.result.unwritten = ""
	}
	p.result.objects = objects
	p.result.ids = p.ids
	p.result.outdated = false
	p.result.prunes = prunes
	p.publish()
}

// publishApplied records which versions of its children the instance has written.
func (p *pass) publishApplied(written manifest.Set) {
	p.result.children = map[string]childVersion{}
	for _, o := range written {
		child := o.Unstructured()
		p.result.children[o.QualifiedID().Key()] = childVersion{child.GetUID(), child.GetGeneration()}
	}
	p.result.unwritten = p.firstUnwrittenChild()
	p.childrenPublished = true
	p.result.progress = max(p.result.progress, applied)
	p.publish()
}

func (p *pass) firstUnwrittenChild() string {
	for _, id := range p.ids {
		if _, written := p.result.children[id.Key()]; template.IsInstance(id) && !written {
			return id.Key()
		}
	}
	return ""
}

// publishOutcome completes the result of a pass that ended with err.
func (p *pass) publishOutcome(err error) {
	if p.ids == nil { // nothing was rendered
		p.result.outdated = err != nil
		p.result.prunes = false
		p.result.children = nil
		p.result.unwritten = ""
	} else if !p.childrenPublished && p.result.prunes {
		p.result.children = nil
		p.result.unwritten = p.firstUnwrittenChild()
	}
	p.result.progress = finished
	last := p.results.get(p.instance)
	p.publish()
	if parent := p.instance.Parent(); parent != "" && !reflect.DeepEqual(last.obsolete, p.result.obsolete) {
		p.wake(parent)
	}
}
