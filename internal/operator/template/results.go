package template

import (
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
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
	template   templatesv1.ObservedTemplate
	retired    bool
	progress   progress

	objects  []byte        // see rendering
	ids      []manifest.ID // rendered last
	outdated bool          // its last pass failed before it had rendered
	prunes   bool          // it removes the objects that are not in ids

	children  map[string]childVersion // as written, by key
	unwritten string                  // the key of a child that it failed to write

	data     template.DataCount // of its last apply; nil before the first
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

// sameForCensus reports whether two results leave their family in the same state.
func (r result) sameForCensus(other result) bool {
	sameInputs := r.uid == other.uid && r.generation == other.generation && r.template == other.template && r.retired == other.retired
	sameChildren := r.unwritten == other.unwritten && r.writesChildren() == other.writesChildren() && maps.Equal(r.children, other.children)
	return sameInputs && sameChildren && r.outdated == other.outdated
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

	renderers map[manifest.ID][]string // the keys of the results that have an unversioned ID; the slices are never modified
	version   uint64                   // changes with anything on which a census depends, apart from progress
}

func newResults(wake func(key string)) *results {
	return &results{wake: wake, byKey: map[string]publishedResult{}, waiters: sets.New[string](), renderers: map[manifest.ID][]string{}}
}

// get returns the zero value for an instance that this process has not reconciled.
func (r *results) get(instance *templatesv1.TemplateInstance) publishedResult {
	r.mu.Lock()
	defer r.mu.Unlock()
	if last := r.byKey[instance.Key()]; last.uid == instance.UID {
		return last
	}
	return publishedResult{}
}

func (r *results) byInstanceKey(key string) publishedResult {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.byKey[key]
}

func (r *results) lastMoveTime() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lastMove
}

func (r *results) renderersOf(id manifest.ID) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.renderers[id]
}

// subscribe wakes the instance with this key at the next change. It must precede reading the results.
func (r *results) subscribe(key string) (version uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.waiters.Insert(key)
	return r.version
}

// snapshot returns all results of one moment.
func (r *results) snapshot() (_ map[string]publishedResult, lastMove time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.byKey), r.lastMove
}

// noteResourceChange records that an instance or a Template has changed.
func (r *results) noteResourceChange() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.version++
}

// noteEvent records that a parameter source of an instance has changed.
func (r *results) noteEvent(key string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	entry := r.byKey[key]
	entry.lastEvent = time.Now()
	if entry.firstEvent.IsZero() {
		entry.firstEvent = entry.lastEvent
		r.version++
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
		r.version++
		r.reindex(key, entry.ids, next.ids)
	}
	if !entry.firstEvent.IsZero() || !entry.sameForCensus(next) {
		r.version++
	}
	entry.result = next
	entry.firstEvent = time.Time{}
	if !entry.lastEvent.Before(start) {
		entry.firstEvent = start
		r.version++
	}
	r.byKey[key] = entry
}

func (r *results) reindex(key string, before, after []manifest.ID) {
	for _, id := range before {
		id = id.Unversioned()
		r.renderers[id] = slices.DeleteFunc(slices.Clone(r.renderers[id]), func(other string) bool { return other == key })
		if len(r.renderers[id]) == 0 {
			delete(r.renderers, id)
		}
	}
	for _, id := range after {
		id = id.Unversioned()
		r.renderers[id] = append(slices.Clip(r.renderers[id]), key)
	}
}

func (r *results) forget(key string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.version++
	r.reindex(key, r.byKey[key].ids, nil)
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
