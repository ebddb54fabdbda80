package registry

import (
	"context"
	"net/http"
	"slices"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const (
	maxTags     = 50_000 // tags to list per chart
	minPageCost = 50     // each page counts as at least this many tags, so that endless empty pages reach maxTags
)

// ListVersions returns the semantic versions of an OCI chart, newest first. If the chart has too many tags, truncated
// is true and newer versions may be missing. Error codes are Invalid, ChartMissing, Registry and Chart.
func (f *Fetcher) ListVersions(ctx context.Context, ref string) (versions []string, truncated bool, err error) {
	c, err := f.Catalog(ctx, "", ref)
	if err != nil {
		return nil, false, err
	}
	return c.Versions, c.Truncated, nil
}

// withAvailableVersions adds the published versions to the error for a tag that does not exist. known is the tag's cache
// records: a tag that was pulled before belongs to a deployed addon, whose status must not change with every release.
func (f *Fetcher) withAvailableVersions(ctx context.Context, req request, known []record, flt *fault.Fault) *fault.Fault {
	if req.ref.Scheme != chart.SchemeOCI || len(known) > 0 || statusOf(flt) != http.StatusNotFound {
		return flt
	}
	tags, _, _ := f.listTags(ctx, req.ref) // without a list, the error stands as it is
	available := chart.SortVersions(tags)
	if len(available) == 0 || slices.Contains(tags, chart.TagOf(req.version)) {
		return flt
	}
	listed := *flt
	listed.Message += "; available: " + fault.JoinFirst(available)
	return &listed
}

var linkTarget = lazy.Regexp(`^<[^?>]*\?`)

func (f *Fetcher) listTags(ctx context.Context, ref chart.Reference) (tags []string, truncated bool, err error) {
	repo, err := f.transport.loopback.repository(ref)
	if err != nil {
		return nil, false, err
	}

	// The registry client rejects a next-page link unless it has the scheme and host that it guessed, which is wrong
	// after a redirect and for HTTPS on a private address. Keep only the link's query.
	listURL := repo.Scheme() + "://" + repo.RegistryStr() + "/v2/" + repo.RepositoryStr() + "/tags/list?"
	puller, err := f.newPullerWith(roundTripperFunc(func(req *http.Request) (*http.Response, error) {
		resp, err := f.transport.RoundTrip(req)
		if err == nil {
			resp.Header.Set("Link", linkTarget().ReplaceAllLiteralString(resp.Header.Get("Link"), "<"+listURL))
		}
		return resp, err
	}))
	if err != nil {
		return nil, false, err
	}

	lister, err := puller.Lister(ctx, repo)
	if err != nil {
		return nil, false, err
	}

	for left := maxTags; left > 0 && lister.HasNext(); {
		page, err := lister.Next(ctx)
		if err != nil {
			return nil, false, err
		}
		tags = append(tags, page.Tags...)
		left -= max(len(page.Tags), minPageCost)
	}

	return tags, lister.HasNext(), nil
}
