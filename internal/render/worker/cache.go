package worker

import (
	"sync"

	"zaentrum.io/zae/internal/chart"
)

// Cache limits.
const (
	maxLoaded       = 48 << 20 // unpacked bytes of the charts in one worker
	maxCacheEntries = 1024     // entries per cache
	maxCacheBytes   = 16 << 20 // bytes per cache in the pool
)

// cache is a size-limited cache. The zero value is empty.
type cache[T any] struct {
	mu      sync.Mutex
	entries map[string]T
	bytes   int
}

func (m *cache[T]) get(key string) (T, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	v, ok := m.entries[key]
	return v, ok
}

// put stores v. A full cache is cleared, because entries are cheap to recompute.
func (m *cache[T]) put(key string, v T, bytes, limit int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.entries == nil || len(m.entries) >= maxCacheEntries || m.bytes+bytes > limit {
		m.entries = make(map[string]T)
		m.bytes = 0
	}
	m.entries[key] = v
	m.bytes += bytes
}

// chartCache caches loaded charts by archive digest.
type chartCache struct{ cache[*loaded] }

// load returns the cached chart or loads it. Failures are not cached.
func (c *chartCache) load(a *chart.Archive) (*loaded, error) {
	if l, ok := c.get(a.Digest); ok {
		return l, nil
	}
	l, err := load(a)
	if err != nil {
		return nil, err
	}
	if a.Digest != "" {
		c.put(a.Digest, l, int(l.chart.Weight()), maxLoaded)
	}
	return l, nil
}
