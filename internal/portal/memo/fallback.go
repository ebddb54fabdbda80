package memo

import (
	"context"
	"maps"
	"sync"
	"time"

	"zaentrum.io/zae/internal/fault"
)

const (
	// A Fallback uses a value for freshFor without asking the database, and up to maxStale while another caller asks.
	freshFor = 2 * time.Second
	maxStale = 3 * time.Second
	// hangsFor is how long after a timeout it asks in the background. A request passes several caches, and would wait for each.
	hangsFor = 10 * time.Second
)

// Fallback caches database rows for freshFor and, while the database is unavailable, for Grace.
type Fallback[V any] struct {
	Grace time.Duration
	Now   func() time.Time
	// ReloadTimeout is how long a caller waits for the database if there is a value to fall back on.
	ReloadTimeout time.Duration

	mu      sync.Mutex
	entries map[string]*entry[V]
	// generation keeps a slow load from storing a value that was forgotten meanwhile.
	generation int
}

type entry[V any] struct {
	value          *V
	loaded, failed time.Time
	timedOut       bool // how it failed
	reloading      bool
}

// usable reports whether a caller may skip the database, because the value is fresh or another caller is already asking.
func (e *entry[V]) usable(now time.Time, reloadTimeout time.Duration) bool {
	sinceLoad, sinceFailure := now.Sub(e.loaded).Abs(), now.Sub(e.failed).Abs()
	if e.reloading {
		return sinceLoad < maxStale || sinceFailure < freshFor+reloadTimeout || e.hangs(now)
	}
	return min(sinceLoad, sinceFailure) < freshFor
}

// hangs reports whether the last reload has recently timed out, as the next one probably will.
func (e *entry[V]) hangs(now time.Time) bool { return e.timedOut && now.Sub(e.failed).Abs() < hangsFor }

// Get returns the cached value, or else calls load, which may outlive the call. Errors and nil are not cached.
func (c *Fallback[V]) Get(ctx context.Context, key string, load func(context.Context) (*V, error)) (*V, error) {
	now := c.Now()
	c.mu.Lock()
	old := c.entries[key]
	r := read[V]{key: key, load: load, started: now, generation: c.generation}
	if old == nil || now.Sub(old.loaded) >= c.Grace {
		c.mu.Unlock()
		return c.run(ctx, r)
	}
	if old.usable(now, c.ReloadTimeout) {
		c.mu.Unlock()
		return old.value, nil
	}
	r.fallback = old
	old.reloading = true
	hangs := old.hangs(now)
	c.mu.Unlock()
	if hangs {
		go func() { _, _ = c.run(ctx, r) }() // it stores the result for later callers
		return old.value, nil
	}
	return c.run(ctx, r)
}

// read is one call of load.
type read[V any] struct {
	key        string
	load       func(context.Context) (*V, error)
	started    time.Time
	generation int
	fallback   *entry[V] // nil unless a value is within its grace period
}

func (c *Fallback[V]) run(ctx context.Context, r read[V]) (*V, error) {
	if r.fallback != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), c.ReloadTimeout) // a caller who leaves is not an outage
		defer cancel()
	}
	value, err := r.load(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	if r.fallback != nil {
		r.fallback.reloading = false
	}
	switch outage := err != nil && fault.CodeOf(err) == fault.Database; {
	case outage && r.fallback != nil:
		r.fallback.failed = c.Now()
		r.fallback.timedOut = ctx.Err() != nil
		return r.fallback.value, nil
	case err != nil || value == nil:
		delete(c.entries, r.key)
		return nil, err
	case r.generation == c.generation:
		c.makeRoom(r.started)
		c.entries[r.key] = &entry[V]{value: value, loaded: r.started}
	}
	return value, nil
}

// makeRoom drops the expired entries of a full cache and, if those are too few, arbitrary ones.
func (c *Fallback[V]) makeRoom(now time.Time) {
	if c.entries == nil {
		c.entries = map[string]*entry[V]{}
	}
	if len(c.entries) >= maxEntries {
		maps.DeleteFunc(c.entries, func(_ string, e *entry[V]) bool { return now.Sub(e.loaded) >= c.Grace })
		maps.DeleteFunc(c.entries, func(string, *entry[V]) bool { return len(c.entries) > maxEntries*9/10 })
	}
}

// Forget drops the values of these keys.
func (c *Fallback[V]) Forget(keys ...string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, key := range keys {
		c.generation++
		delete(c.entries, key)
	}
}
