// Package lastwrite tracks a client's own writes until its informer cache has seen them, so that the client does not
// act on a stale read.
package lastwrite

import (
	"maps"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
)

// Write identifies one write to an object. For the zero value, AheadOf always returns false.
type Write struct {
	UID types.UID
	// ResourceVersion is the version after the write or, for a deletion, the last one before it.
	ResourceVersion string
	Deleted         bool
}

// Of describes the create, update or patch that returned o.
func Of(o metav1.Object) Write {
	return Write{UID: o.GetUID(), ResourceVersion: o.GetResourceVersion()}
}

// Deletion describes the deletion of o.
func Deletion(o metav1.Object) Write {
	return Write{UID: o.GetUID(), ResourceVersion: o.GetResourceVersion(), Deleted: true}
}

// AheadOf reports whether cached, which must not be nil, was read before the write.
func (w Write) AheadOf(cached metav1.Object) bool {
	if w.Deleted {
		return cached.GetUID() == w.UID && cached.GetDeletionTimestamp() == nil
	}
	order, err := resourceversion.CompareResourceVersion(cached.GetResourceVersion(), w.ResourceVersion)
	return err == nil && order < 0
}

// ReachedBy reports whether a watch that has synced to resourceVersion has reached the write's version.
func (w Write) ReachedBy(resourceVersion string) bool {
	order, err := resourceversion.CompareResourceVersion(resourceVersion, w.ResourceVersion)
	return err == nil && order >= 0
}

// Tracker holds the last write per key. W is Write, or a struct that embeds it. The zero value is ready for
// concurrent use.
type Tracker[K comparable, W any] struct {
	mu     sync.Mutex
	writes map[K]W
}

// Record replaces the last write for key.
func (t *Tracker[K, W]) Record(key K, w W) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.writes == nil {
		t.writes = map[K]W{}
	}
	t.writes[key] = w
}

// Last returns the last write for key, or the zero value.
func (t *Tracker[K, W]) Last(key K) W {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.writes[key]
}

// Forget drops the last write for key.
func (t *Tracker[K, W]) Forget(key K) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.writes, key)
}

// Pending drops the writes for which seen returns true and returns the remaining keys, unordered. seen may be nil,
// and must not call the Tracker.
func (t *Tracker[K, W]) Pending(seen func(K, W) bool) []K {
	t.mu.Lock()
	defer t.mu.Unlock()
	if seen != nil {
		maps.DeleteFunc(t.writes, seen)
	}
	return slices.Collect(maps.Keys(t.writes))
}
