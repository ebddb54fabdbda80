package registry

import (
	"context"
	"io"
	"maps"
	"slices"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
)

// maxListedAddons limits the memory that one repository can take.
const maxListedAddons = 20_000

// Listing is the addon charts of a repository.
type Listing struct {
	// Addons holds the latest version of each chart, sorted by name.
	Addons []chart.Metadata
	// Invalid lists the charts whose entries cannot be decoded.
	Invalid []string
}

// ListAddons reads an HTTPS repository's index, and returns the charts whose latest version is an addon.
func (f *Fetcher) ListAddons(ctx context.Context, repository string) (Listing, error) {
	ref, err := chart.IndexReference(repository)
	if err != nil {
		return Listing{}, err
	}
	ctx, cancel := context.WithTimeout(f.transport.retries.withDeadline(ctx, f.timeout), f.timeout)
	defer cancel()
	var listing Listing
	req := request{ref: ref, index: true}
	err = f.streamIndex(ctx, req, func(body io.Reader) (err error) {
		listing, err = parseListing(body)
		return err
	})
	if err != nil {
		explained, _ := f.explain(req, err)
		return Listing{}, explained
	}
	return listing, nil
}

// parseListing keeps only the latest version of each chart.
func parseListing(r io.Reader) (Listing, error) {
	addons, invalid := map[string]chart.Metadata{}, map[string]bool{}
	var latest chart.Metadata // of the current chart, so far
	err := walkIndex(r, indexFilter{text: v1alpha1.ChartAnnotationAddon}, func(chartName string, versions []chart.Metadata, problem error) error {
		if problem != nil && len(invalid) < maxListedAddons {
			invalid[chart.Printable(chartName)] = true
		}
		if latest.Name == chartName {
			versions = append([]chart.Metadata{latest}, versions...)
		}
		latest = latestEntry(versions)
		latest.Name = chartName
		if delete(addons, chartName); latest.IsAddon() && chartNamePattern().MatchString(chartName) {
			addons[chartName] = latest.Shortened()
		}
		if len(addons) > maxListedAddons {
			return refuse("split the repository", "the index has more than %d addon charts", maxListedAddons)
		}
		return nil
	})
	if err != nil {
		return Listing{}, err
	}
	listing := Listing{Invalid: slices.Sorted(maps.Keys(invalid))}
	for _, name := range slices.Sorted(maps.Keys(addons)) {
		listing.Addons = append(listing.Addons, addons[name])
	}
	return listing, nil
}

// latestEntry returns the entry that Catalog.Latest would select, or the zero value.
func latestEntry(entries []chart.Metadata) chart.Metadata {
	versions := make([]string, len(entries))
	for i, entry := range entries {
		versions[i] = entry.Version
	}
	latest := chart.LatestOf(chart.SortParsed(versions, semver.NewVersion))
	if i := slices.Index(versions, latest); latest != "" && i >= 0 {
		return entries[i]
	}
	return chart.Metadata{}
}
