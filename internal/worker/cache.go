package worker

import (
	"sync"

	"zaentrum.io/zae/internal/chart"
)

// Cache limits.
const (
	maxLoaded     = 48 << 20 // unpacked bytes of the charts in one worker
	maxKnown      = 1024     // entries per cache
	maxKnownBytes = 16 << 20 // bytes per cache in the pool
)

// memo is a size-limited cache. The zero value is empty.
type memo[T any] struct {
	mu    sync.Mutex
	held  map[string]T
	bytes int
}

func (m *memo[T]) get(key string) (T, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	v, ok := m.held[key]
	return v, ok
}

// put stores v. A full cache is cleared, because entries are cheap to recompute.
func (m *memo[T]) put(key string, v T, bytes, limit int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.held == nil || len(m.held) >= maxKnown || m.bytes+bytes > limit {
		m.held, m.bytes = make(map[string]T), 0
	}
	m.held[key] = v
	m.bytes += bytes
}

// charts caches loaded charts by archive digest.
type charts struct{ memo[*loaded] }

// load returns the cached chart or loads it. Failures are not cached.
func (c *charts) load(a *chart.Archive) (*loaded, error) {
	if l, ok := c.get(a.Digest); ok {
		return l, nil
	}
	l, err := load(a)
	if err == nil && a.Digest != "" {
		c.put(a.Digest, l, int(l.chart.Weight()), maxLoaded)
	}
	return l, err
}
