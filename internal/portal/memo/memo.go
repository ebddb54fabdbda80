// Package memo caches results, so that the proxy does not query the database or sign a token for every request.
package memo

import (
	"sync"
	"time"
)

// maxEntries limits the memory of each cache.
const maxEntries = 10_000

// Cache holds values for at most MaxAge. It forgets all of them at once, so it needs no eviction.
type Cache[K comparable, V any] struct {
	MaxAge time.Duration
	Now    func() time.Time
	// With Size, the cache is limited to MaxBytes instead of maxEntries.
	Size     func(*V) int
	MaxBytes int

	mu     sync.Mutex
	values map[K]*V
	since  time.Time
	bytes  int
}

func (c *Cache[K, V]) full() bool {
	if c.Size != nil {
		return c.bytes >= c.MaxBytes
	}
	return len(c.values) >= maxEntries
}

// Get returns the cached value, or else calls load. Errors and nil are not cached, so unknown keys use no memory.
func (c *Cache[K, V]) Get(key K, load func() (*V, error)) (*V, error) {
	now := c.Now()
	c.mu.Lock()
	if c.values == nil || c.full() || now.Sub(c.since).Abs() >= c.MaxAge {
		c.values, c.since, c.bytes = map[K]*V{}, now, 0
	}
	values := c.values // a slow load must not store its result in a later generation
	value := values[key]
	c.mu.Unlock()
	if value != nil {
		return value, nil
	}
	value, err := load()
	if err != nil || value == nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	values[key] = value
	if c.Size != nil {
		c.bytes += c.Size(value) + entryOverhead
	}
	return value, nil
}
