package apply

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// maxListAge limits how old a shared list can be, however long an owner was queued.
	maxListAge = 2 * time.Second
	// sharedRetention is how long shared results stay in memory.
	sharedRetention = time.Minute
)

// MarkQueued records that the owner has just changed. Its next check for foreign objects can reuse lists requested
// after this moment, so that a burst of changes shares a few lists. It may be called at any time.
func (c *Cluster) MarkQueued(owner types.UID) { c.queued.Store(owner, time.Now()) }

// ListsSince returns the time after which a list must have been requested for the owner to reuse it. It clears the time
// recorded by MarkQueued.
func (c *Cluster) ListsSince(owner types.UID) time.Time {
	now := time.Now()
	if at, ok := c.queued.LoadAndDelete(owner); ok {
		return now.Add(-min(now.Sub(at.(time.Time)), maxListAge))
	}
	return now
}

// sharedResults holds results that several owners need. The zero value is ready for use.
type sharedResults[K comparable, V any] struct {
	mu      sync.Mutex
	entries map[K]*sharedResult[V]
}

type sharedResult[V any] struct {
	mu      sync.Mutex
	started time.Time
	value   V
}

// get returns the result of a successful call of load that started after since. Callers must not modify it.
func (s *sharedResults[K, V]) get(key K, since time.Time, load func() (V, error)) (V, error) {
	e := s.entry(key)
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.started.After(since) {
		return e.value, nil
	}
	started := time.Now()
	value, err := load()
	if err != nil {
		return value, err
	}
	e.started = started
	e.value = value
	return value, nil
}

func (s *sharedResults[K, V]) entry(key K) *sharedResult[V] {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.entries == nil {
		s.entries = map[K]*sharedResult[V]{}
		time.AfterFunc(sharedRetention, func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.entries = nil
		})
	}
	e := s.entries[key]
	if e == nil {
		e = &sharedResult[V]{}
		s.entries[key] = e
	}
	return e
}
