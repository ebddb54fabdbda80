package chart

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/internal/lazy"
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

var linkTarget = lazy.Regexp(`^<[^?>]*\?`)

func (f *Fetcher) listTags(ctx context.Context, ref Reference) (tags []string, truncated bool, err error) {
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

// sortVersions returns the tags that are semantic versions, newest first.
func sortVersions(tags []string) []string { return sortParsed(tags, semver.StrictNewVersion) }

func sortParsed(tags []string, parse func(string) (*semver.Version, error)) []string {
	type one struct {
		text string
		v    *semver.Version
	}
	var all []one
	for _, tag := range tags {
		text := strings.ReplaceAll(tag, "_", "+") // the inverse of tagOf
		if v, err := parse(strings.TrimPrefix(text, "v")); err == nil && checkVersion(text) == nil {
			all = append(all, one{text, v})
		}
	}
	slices.SortFunc(all, func(a, b one) int { return cmp.Or(b.v.Compare(a.v), cmp.Compare(b.text, a.text)) })
	out := make([]string, 0, len(all))
	for _, o := range all {
		out = append(out, o.text)
	}
	return slices.Compact(out)
}

// Newer returns the versions newer than the specified version, or all of them if it is not a semantic version.
// Prereleases are included only if the specified version is a prerelease.
func Newer(versions []string, than string) []string {
	was, err := semver.StrictNewVersion(strings.TrimPrefix(than, "v"))
	var out []string
	for _, text := range versions {
		v, problem := semver.StrictNewVersion(strings.TrimPrefix(text, "v"))
		if problem != nil || err == nil && !v.GreaterThan(was) || v.Prerelease() != "" && (err != nil || was.Prerelease() == "") {
			continue
		}
		out = append(out, text)
	}
	return out
}
