package addons

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"k8s.io/utils/lru"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	// versionsTimeout covers all pages of a tag list.
	versionsTimeout  = 10 * time.Second
	versionsTTL      = time.Minute
	versionsErrorTTL = 10 * time.Second
	maxCachedCharts  = 32
	// archiveCacheBytes limits the archives that are cached for their release notes.
	archiveCacheBytes = 16 << 20
	// maxVersions limits each list in the response.
	maxVersions = 500
)

const (
	noteOneVersion  = "the chart is an archive URL, so it has no other versions"
	noteTooManyTags = "the chart has too many tags to list; newer versions may be missing"
)

// Versions serves GET /api/portal/addon-charts/{name}/versions.
func (s *Service) Versions(c *httpx.Call, _ httpx.Empty) (apitype.ChartVersions, error) {
	out := apitype.ChartVersions{Name: c.Name, Versions: []string{}, Newer: []string{}}
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}
	out.Chart = apitype.Chart(r.Addon.Spec.Chart)

	from := originOf(&r.Addon)
	deployed := r.Addon.Status.LastAppliedChart
	sameChart := deployed != nil && (deployed.Ref == out.Chart.Ref || recordedOrigin(&r.Addon, deployed.Ref) == from)
	if sameChart {
		out.Running = deployed.Version
	}

	ref, err := chart.ParseReference(out.Chart.Ref)
	if err != nil { // the stored reference is invalid, not the request
		return out, fault.New(fault.Chart, "the chart of addon %s: %s", c.Name, err).
			WithHint("%s", fault.From(err).Hint)
	}
	if ref.Scheme != chart.SchemeOCI && from.Repo == "" {
		out.Note = noteOneVersion
		return out, nil
	}

	// Finish even if the client disconnects, since the result is cached.
	catalog, err := s.VersionCache.get(c.WriteCtx, from, func(*registry.Catalog) bool { return true })
	if fault.CodeOf(err) == fault.Registry {
		return out, fault.From(err).WithHint("the operator may still be able to pull the chart; specify the version explicitly")
	}
	if err != nil {
		return out, err
	}

	all := catalog.Versions
	if catalog.Truncated {
		out.Note = noteTooManyTags
	} else if len(all) > maxVersions {
		out.Note = fmt.Sprintf("only the newest %d of %d versions are listed", maxVersions, len(all))
	}

	out.Versions = append(out.Versions, all[:min(len(all), maxVersions)]...)
	newer := chart.Newer(all, out.Chart.Version)
	out.Newer = append(out.Newer, newer[:min(len(newer), maxVersions)]...)
	return out, nil
}

// VersionCache lists chart versions and caches the results briefly.
type VersionCache struct {
	fetcher *registry.Fetcher
	now     func() time.Time

	mu      sync.Mutex
	entries *lru.Cache // origin → *versionEntry
}

// NewVersionCache returns a cache that applies the same network restrictions as the operator.
func NewVersionCache(o registry.FetcherOptions, now func() time.Time) (*VersionCache, error) {
	o.Timeout = versionsTimeout
	o.CacheBytes = archiveCacheBytes
	f, err := registry.NewFetcher(o)
	if err != nil {
		return nil, fault.New(fault.Usage, "%s", err).
			WithHint("see --fetch-proxy, --registry-config and --allow-loopback-registry")
	}
	return &VersionCache{fetcher: f, now: now, entries: lru.New(maxCachedCharts)}, nil
}

// Close cancels pending requests.
func (l *VersionCache) Close() { _ = l.fetcher.Close() }

type versionEntry struct {
	mu        sync.Mutex // held during a fetch, so that concurrent requests share it
	fetchedAt time.Time
	catalog   *registry.Catalog
	err       error
}

// selectVersion resolves a version or range. It uses the cached catalog only if that lists the exact version, so that a
// version pushed a moment ago is found.
func (l *VersionCache) selectVersion(ctx context.Context, from origin, version string) (v1alpha1.ChartSource, error) {
	catalog, err := l.get(ctx, from, func(c *registry.Catalog) bool { return c != nil && slices.Contains(c.Versions, version) })
	if err != nil {
		return v1alpha1.ChartSource{}, err
	}
	return catalog.Select(version)
}

// get returns a chart's catalog, which the caller must not modify. usable decides whether a cached result is enough;
// it receives nil for a cached error.
func (l *VersionCache) get(ctx context.Context, from origin, usable func(*registry.Catalog) bool) (*registry.Catalog, error) {
	entry := l.entry(from)
	entry.mu.Lock()
	defer entry.mu.Unlock()
	ttl := versionsTTL
	if entry.err != nil {
		ttl = versionsErrorTTL
	}
	age := l.now().Sub(entry.fetchedAt)
	fresh := !entry.fetchedAt.IsZero() && age >= 0 && age < ttl
	if fresh && usable(entry.catalog) {
		return entry.catalog, entry.err
	}
	entry.catalog, entry.err = l.fetcher.Catalog(ctx, from.Repo, from.Chart)
	entry.fetchedAt = l.now()
	return entry.catalog, entry.err
}

func (l *VersionCache) entry(from origin) *versionEntry {
	l.mu.Lock()
	defer l.mu.Unlock()
	if cached, ok := l.entries.Get(from); ok {
		return cached.(*versionEntry)
	}
	entry := &versionEntry{}
	l.entries.Add(from, entry)
	return entry
}
