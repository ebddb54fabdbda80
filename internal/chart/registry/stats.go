package registry

import (
	"sync/atomic"

	"zaentrum.io/zae/internal/chart"
)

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
	count := &f.stats.fetches
	s := Stats{
		Cached:          count[cached].Load(),
		Revalidated:     count[revalidated].Load(),
		Downloaded:      count[downloaded].Load(),
		Stale:           count[stale].Load(),
		Failed:          count[failed].Load(),
		DownloadedBytes: f.stats.downloadedBytes.Load(),
	}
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
	outcomes // the number of outcomes
)

type counts struct {
	fetches         [outcomes]atomic.Int64
	downloadedBytes atomic.Int64
}

func (c *counts) count(how outcome, a *chart.Archive) {
	c.fetches[how].Add(1)
	if how == downloaded {
		c.downloadedBytes.Add(int64(len(a.Bytes)))
	}
}
