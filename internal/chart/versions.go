package chart

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/internal/base/lazy"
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
	if req.ref.Scheme != SchemeOCI || len(known) > 0 || statusOf(flt) != http.StatusNotFound {
		return flt
	}
	tags, _, _ := f.listTags(ctx, req.ref) // without a list, the error stands as it is
	available := sortVersions(tags)
	if len(available) == 0 || slices.Contains(tags, tagOf(req.version)) {
		return flt
	}
	listed := *flt
	listed.Message += "; available: " + fault.JoinFirst(available)
	return &listed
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

// latestOf returns the first stable version of a sorted list, or else its first version, or "".
func latestOf(sorted []string) string {
	for _, text := range sorted {
		if v, err := semver.NewVersion(text); err == nil && v.Prerelease() == "" {
			return text
		}
	}
	if len(sorted) == 0 {
		return ""
	}
	return sorted[0]
}

// IsNewer reports whether both arguments are semantic versions, and the first is the newer one.
func IsNewer(version, than string) bool {
	v, err := semver.NewVersion(version)
	other, otherErr := semver.NewVersion(than)
	return err == nil && otherErr == nil && v.GreaterThan(other)
}

// IsFullVersion reports whether a tag is a complete semantic version, unlike 1.2 or latest.
func IsFullVersion(tag string) bool { return len(sortVersions([]string{tag})) == 1 }

// CheckRange validates a semver range. Unlike in IsRange, 1.2 means 1.2.x.
func CheckRange(versionRange string) error {
	if _, err := semver.NewConstraint(versionRange); err != nil || len(versionRange) > maxVersion {
		return fault.New(fault.Invalid, "invalid version range").WithHint("use a range such as ^1.2, ~1.2.3 or *")
	}
	return nil
}
