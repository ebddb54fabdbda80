package catalog

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/httpx"
)

const maxVersions = 500

// Chart serves GET /api/portal/addon-catalog/chart.
func (c *Service) Chart(call *httpx.Call, _ httpx.Empty) (apitype.CatalogChart, error) {
	var zero apitype.CatalogChart
	if err := httpx.CheckQuery(call.Request, "name", "version"); err != nil {
		return zero, err
	}
	query := call.Request.URL.Query()
	if query.Get("name") == "" {
		return zero, httpx.Malformed("parameter name is required")
	}
	s, name, err := c.find(call.Ctx, query.Get("name"))
	if err != nil {
		return zero, err
	}
	return c.describe(call.Ctx, s, name, query.Get("version"))
}

// find returns the source and the name of the chart NAME or SOURCE/NAME. It never chooses between configured sources,
// because any publisher can list any name. They win over the built-in one, even while they cannot be read.
func (c *Service) find(ctx context.Context, id string) (*source, string, error) {
	notFound := fault.New(fault.NotFound, "chart %s not found in the catalog", httpx.Sanitize(id))
	if len(c.sources) == 0 {
		return nil, "", notFound.WithHint("the catalog has no sources; an admin can add them with the value catalog.sources")
	}

	sources, name := c.sources, id
	if sourceName, rest, qualified := strings.Cut(id, "/"); qualified {
		sources, name = slices.DeleteFunc(slices.Clone(sources), func(s *source) bool { return s.name != sourceName }), rest
	}
	if len(sources) == 0 {
		return nil, "", notFound.WithHint("for a chart in a Helm repository, pass only its name, and --repo URL; to list the catalog: zae addon search")
	}

	var found *source
	var ids, unread []string
	undecided := false
	listings := c.listings(ctx, sources)
	for i, l := range listings {
		listed := slices.ContainsFunc(l.entries, func(e entry) bool { return e.Name == name })
		switch builtin := sources[i].isBuiltin(); {
		case builtin && found != nil:
		case builtin && listed && undecided:
			return nil, "", httpx.Invalid("a catalog source that may have %s cannot be read: %s", name, fault.JoinFirst(unread)).
				WithHint("for the built-in chart, use %s/%s", builtinName, name)
		case listed:
			found, ids = sources[i], append(ids, sources[i].name+"/"+name)
		case l.problem != "":
			undecided = undecided || (l.refreshedAt == nil && sources[i].mayList(name))
			unread = append(unread, "source "+sources[i].name+": "+l.problem)
		}
	}

	switch {
	case len(ids) == 1:
		return found, name, nil
	case len(ids) > 1:
		return nil, "", httpx.Invalid("several catalog sources have a chart named %s", name).
			WithHint("use one of %s", fault.JoinFirst(ids))
	case len(unread) > 0:
		return nil, "", notFound.WithHint("%s", fault.JoinFirst(unread))
	}

	if near := nearestName(name, listings); near != "" {
		return nil, "", notFound.WithHint("did you mean %s?", strings.TrimSuffix(id, name)+near)
	}
	return nil, "", notFound.WithHint("see: zae addon search")
}

// nearestName returns the listed chart that name probably misspells, or "".
func nearestName(name string, listings []listing) string {
	var names []string
	for _, l := range listings {
		for _, e := range l.entries {
			names = append(names, e.Name)
		}
	}
	return display.Nearest(name, names)
}

// describe downloads one version of a chart. The version may be a range, and defaults to the latest one.
func (c *Service) describe(ctx context.Context, s *source, name, version string) (apitype.CatalogChart, error) {
	var zero apitype.CatalogChart
	repo, ref := s.locate(name)
	published, err := c.fetcher.Catalog(ctx, repo, ref)
	if err != nil {
		return zero, err
	}

	selected, err := published.Select(cmp.Or(version, published.Latest()))
	if err != nil {
		return zero, err
	}

	archive, err := c.fetcher.Fetch(chart.WithOrigins(ctx, chart.Origins{selected.Ref: {Repo: repo, Chart: ref}}), selected)
	if err != nil {
		return zero, err
	}

	c.unpacking.Lock()
	defer c.unpacking.Unlock()

	summary, err := chart.Summarize(archive)
	if err != nil {
		return zero, err
	}
	if !summary.IsAddon() {
		return zero, fault.New(fault.Chart, "chart %s %s is not an addon: it lacks the annotation %s", name, selected.Version, v1alpha1.ChartAnnotationAddon)
	}
	summary.Name, summary.Version = name, selected.Version

	if archive.Uncovered {
		summary.Notes = append(summary.Notes, archive.TrustWarning())
	}
	if published.Truncated {
		summary.Notes = append(summary.Notes, "the chart has too many tags to list; newer versions may be missing")
	}
	if len(published.Versions) > maxVersions {
		summary.Notes = append(summary.Notes, fmt.Sprintf("only the newest %d of %d versions are listed", maxVersions, len(published.Versions)))
	}

	return apitype.CatalogChart{
		CatalogEntry: c.apiEntry(s, summary.Metadata),
		Versions:     append([]string{}, published.Versions[:min(len(published.Versions), maxVersions)]...),
		Digest:       archive.Digest,
		Readme:       summary.Readme,
		Inputs:       addons.DefaultInputs(summary),
		ReleaseNotes: summary.ReleaseNotes,
		Signature:    archive.Signature,
		Notes:        summary.Notes,
	}, nil
}
