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
	reloading      bool
}

// usable reports whether a caller may skip the database, because the value is fresh or another caller is already asking.
func (e *entry[V]) usable(now time.Time, reloadTimeout time.Duration) bool {
	sinceLoad, sinceFailure := now.Sub(e.loaded).Abs(), now.Sub(e.failed).Abs()
	if e.reloading {
		return sinceLoad < maxStale || sinceFailure < freshFor+reloadTimeout
	}
	return min(sinceLoad, sinceFailure) < freshFor
}

// Get returns the cached value, or else calls load. Errors and nil are not cached.
func (c *Fallback[V]) Get(ctx context.Context, key string, load func(context.Context) (*V, error)) (*V, error) {
	now := c.Now()
	c.mu.Lock()
	old, generation := c.entries[key], c.generation
	inGrace := old != nil && now.Sub(old.loaded) < c.Grace
	if inGrace {
		if old.usable(now, c.ReloadTimeout) {
			c.mu.Unlock()
			return old.value, nil
		}
		old.reloading = true
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), c.ReloadTimeout) // a caller who leaves is not an outage
		defer cancel()
	}
	c.mu.Unlock()
	value, err := load(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	if inGrace {
		old.reloading = false
	}
	switch outage := err != nil && fault.CodeOf(err) == fault.Database; {
	case outage && inGrace:
		old.failed = c.Now()
		return old.value, nil
	case err != nil || value == nil:
		delete(c.entries, key)
		return nil, err
	case generation == c.generation:
		c.makeRoom(now)
		c.entries[key] = &entry[V]{value: value, loaded: now}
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
