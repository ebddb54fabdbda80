package chart

import "sync"

// Stats are a Fetcher's counters. A fetch shared by several callers counts once.
type Stats struct {
	// Fetches by outcome. Cached, Revalidated and Stale are all cache hits: pinned by digest, confirmed by the
	// registry, and served during an outage.
	Cached, Revalidated, Downloaded, Stale, Failed int64
	// DownloadedBytes is the size of the archives that were Downloaded.
	DownloadedBytes int64

	// Archives and Bytes are the current cache usage. Evicted counts archives removed to make room.
	Archives, Bytes int64
	Evicted         int64
}

// Stats returns the current counters without doing I/O.
func (f *Fetcher) Stats() Stats {
	f.stats.mu.Lock()
	s := f.stats.totals
	f.stats.mu.Unlock()
	s.Archives, s.Bytes, s.Evicted = f.cache.store.usage()
	return s
}

type outcome int

const (
	failed outcome = iota
	cached
	revalidated
	downloaded
	stale
)

type counts struct {
	mu     sync.Mutex
	totals Stats
}

func (c *counts) count(how outcome, a *Archive) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch how {
	case cached:
		c.totals.Cached++
	case revalidated:
		c.totals.Revalidated++
	case downloaded:
		c.totals.Downloaded++
		c.totals.DownloadedBytes += int64(len(a.Bytes))
	case stale:
		c.totals.Stale++
	default:
		c.totals.Failed++
	}
}
