// Package catalog implements the endpoints that search and describe the addon charts of the configured sources and
// the built-in one. Sources are read on demand and independently of each other.
package catalog

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	// fetchTimeout is longer than a request, so that a large index is ready for a later search.
	fetchTimeout = time.Minute
	cacheBytes   = 32 << 20

	defaultLimit, maxLimit = 100, 10_000
	maxQueryWords          = 16
	maxCategories          = 50
)

// Service serves the catalog.
type Service struct {
	// Installed optionally returns the names of the installed addons.
	Installed func(context.Context) map[chart.Origin]string
	// HasDomain is true if the installation has a domain for applications.
	HasDomain bool

	sources []*source // the built-in one is last
	fetcher *registry.Fetcher
	now     func() time.Time
	// ctx outlives requests, because a read is shared between them.
	ctx  context.Context
	stop context.CancelFunc
	// unpacking keeps more than one unpacked archive from being in memory.
	unpacking sync.Mutex
}

// New returns a Service for sources of the form NAME=URL. It sends no requests.
func New(sources []string, o registry.FetcherOptions, now func() time.Time) (*Service, error) {
	c := &Service{now: now}
	for _, text := range sources {
		s, err := parseSource(text)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(c.sources, func(other *source) bool { return other.name == s.name }) {
			return nil, fault.New(fault.Usage, "catalog source %s is listed twice", s.name)
		}
		c.sources = append(c.sources, s)
	}
	// A configured source with the built-in one's name replaces it.
	nameTaken := slices.ContainsFunc(c.sources, func(s *source) bool { return s.name == builtinName })
	if o.Builtin != nil && !nameTaken {
		c.sources = append(c.sources, &source{name: builtinName, url: chart.BuiltinRepository})
	}
	o.Timeout, o.CacheBytes = fetchTimeout, cacheBytes
	var err error
	if c.fetcher, err = registry.NewFetcher(o); err != nil {
		return nil, err
	}
	c.ctx, c.stop = context.WithCancel(context.Background())
	return c, nil
}

// Close cancels running reads.
func (c *Service) Close() {
	c.stop()
	_ = c.fetcher.Close()
}

// listings returns the listing of each source. It waits briefly for those that are being read.
func (c *Service) listings(ctx context.Context, sources []*source) []listing {
	pending := make([]<-chan struct{}, len(sources))
	for i, s := range sources {
		pending[i] = c.refresh(s)
	}
	all := make([]listing, len(sources))
	for i, s := range sources {
		if pending[i] != nil {
			select {
			case <-pending[i]:
			case <-ctx.Done():
			}
		}
		all[i] = s.current()
	}
	return all
}

// Search serves GET /api/portal/addon-catalog.
func (c *Service) Search(call *httpx.Call, _ httpx.Empty) (apitype.Catalog, error) {
	out := apitype.Catalog{Charts: []apitype.CatalogEntry{}, Sources: []apitype.CatalogSource{}}
	if err := httpx.CheckQuery(call.Request, "q", "category", "limit"); err != nil {
		return out, err
	}

	query := call.Request.URL.Query()
	limit, err := httpx.PositiveParam(query, "limit", defaultLimit, maxLimit)
	if err != nil {
		return out, err
	}

	words := strings.Fields(strings.ToLower(query.Get("q")))
	if len(words) > maxQueryWords {
		return out, httpx.Malformed("parameter q has more than %d words", maxQueryWords)
	}

	var matches []match
	category := query.Get("category")
	listed := map[string]bool{}
	categories := map[string]bool{}
	for i, l := range c.listings(call.Ctx, c.sources) {
		s := c.sources[i]
		out.Sources = append(out.Sources, apitype.CatalogSource{Name: s.name, URL: s.url, Charts: len(l.entries), RefreshedAt: l.refreshedAt, Error: l.problem})
		for j := range l.entries {
			e := &l.entries[j]
			if s.isBuiltin() && listed[e.Name] {
				continue
			}
			listed[e.Name] = true
			categories[e.Category] = true
			if score, ok := e.score(words); ok && (category == "" || category == e.Category) {
				matches = append(matches, match{e, score})
			}
		}
	}

	slices.SortFunc(matches, func(a, b match) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.lowerName, b.lowerName), cmp.Compare(a.ID, b.ID))
	})
	out.Matched = len(matches)
	delete(categories, "")
	out.Categories = slices.Sorted(maps.Keys(categories))[:min(len(categories), maxCategories)]

	var installed map[chart.Origin]string
	if c.Installed != nil {
		installed = c.Installed(call.Ctx)
	}

	for _, m := range matches[:min(len(matches), int(limit))] {
		found := m.CatalogEntry
		found.InstalledAs = installed[chart.Origin{Repo: found.Repo, Chart: found.Chart}]
		out.Charts = append(out.Charts, found)
	}
	return out, nil
}

type match struct {
	*entry
	score int
}

// score reports whether every word occurs in the entry. Words in the name rank it higher.
func (e *entry) score(words []string) (score int, matches bool) {
	for _, word := range words {
		switch {
		case e.lowerName == word:
			score += 3
		case strings.HasPrefix(e.lowerName, word):
			score += 2
		case strings.Contains(e.lowerName, word):
			score++
		case !strings.Contains(e.text, word):
			return 0, false
		}
	}
	return score, true
}
