package portal

import (
	"context"
	"sync"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const (
	// versionsTimeout bounds what one registry is asked, with all its answers.
	versionsTimeout = 10 * time.Second
	// versionsFor and noVersionsFor are how long an answer of a registry holds, and a failure.
	versionsFor   = time.Minute
	noVersionsFor = 10 * time.Second
	// maxListings is how many charts' versions are kept at once.
	maxListings = 32
	// maxVersions is how many versions an answer has in each of its lists: nobody reads more.
	maxVersions = 500
)

const noteOneVersion = "the chart is an archive URL, so it has no other versions"

// versions answers GET /api/portal/addon-charts/{name}/versions.
func (s *Server) versions(c *call, _ none) (apitype.ChartVersions, error) {
	out := apitype.ChartVersions{Name: c.name, Versions: []string{}, Newer: []string{}}
	r, err := s.read(c.mayWait, c.name)
	if err != nil {
		return out, err
	}
	out.Chart = wireChart(r.addon.Spec.Chart)
	if runs := r.addon.Status.LastAppliedChart; runs != nil && runs.Ref == out.Chart.Ref {
		out.Running = runs.Version
	}
	ref, err := chart.ParseReference(out.Chart.Ref)
	if err != nil { // somebody committed it: nothing is wrong with the request
		return out, fault.New(fault.Chart, "the chart of addon %s: %s", c.name, err).WithHint("%s", fault.From(err).Hint)
	}
	if ref.Scheme != chart.SchemeOCI {
		out.Note = noteOneVersion
		return out, nil
	}
	// A caller that goes away leaves an answer for the next one.
	all, err := s.listings.of(c.mustEnd, out.Chart.Ref)
	if fault.CodeOf(err) == fault.Registry {
		return out, fault.From(err).WithHint("the operator may still be able to pull the chart; specify the version explicitly")
	}
	if err != nil {
		return out, err
	}
	out.Versions = append(out.Versions, all[:min(len(all), maxVersions)]...)
	newer := chart.Newer(all, out.Chart.Version)
	out.Newer = append(out.Newer, newer[:min(len(newer), maxVersions)]...)
	return out, nil
}

// listings ask registries which versions they have of charts, and remember it for a short time, so that many pages ask once.
type listings struct {
	registries *chart.Fetcher
	now        func() time.Time

	mu sync.Mutex
	by map[string]*listing
}

// newListings makes listings with the guards that the operator has in front of registries. They read no chart.
func newListings(o *Options) (*listings, error) {
	f, err := chart.NewFetcher(chart.FetcherOptions{AllowLoopback: o.LoopbackRegistries, Proxy: o.FetchProxy, Deny: o.Deny, Timeout: versionsTimeout})
	if err != nil {
		return nil, fault.New(fault.Usage, "%s", err).WithHint("see --fetch-proxy and --allow-loopback-registry")
	}
	return &listings{registries: f, now: o.Now, by: map[string]*listing{}}, nil
}

func (l *listings) close() { _ = l.registries.Close() } // ends what is under way; there is nothing to lose

// listing is what a registry said of one chart.
type listing struct {
	used time.Time // under the mutex of the listings

	mu       sync.Mutex // held while asking, so that many requests ask once
	asked    time.Time  // zero before the first answer
	versions []string
	err      error
}

// of are the versions that a registry has of a chart, the newest first. They must not be changed.
func (l *listings) of(ctx context.Context, ref string) ([]string, error) {
	one := l.at(ref)
	one.mu.Lock()
	defer one.mu.Unlock()
	lasts := versionsFor
	if one.err != nil {
		lasts = noVersionsFor
	}
	if age := l.now().Sub(one.asked); !one.asked.IsZero() && age >= 0 && age < lasts {
		return one.versions, one.err
	}
	one.versions, one.err = l.registries.Versions(ctx, ref)
	one.asked = l.now()
	return one.versions, one.err
}

// at is the listing of a chart. The one that was asked for longest ago makes room for a new one.
func (l *listings) at(ref string) *listing {
	l.mu.Lock()
	defer l.mu.Unlock()
	one := l.by[ref]
	if one == nil {
		if len(l.by) >= maxListings {
			oldest := ""
			for other, listed := range l.by {
				if oldest == "" || listed.used.Before(l.by[oldest].used) {
					oldest = other
				}
			}
			delete(l.by, oldest)
		}
		one = &listing{}
		l.by[ref] = one
	}
	one.used = l.now()
	return one
}
