package chart

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"

	"github.com/Masterminds/semver/v3"
	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/api/v1alpha1"
)

// maxListedAddons limits the memory that one repository can take.
const maxListedAddons = 20_000

// Listing is the addon charts of a repository.
type Listing struct {
	// Addons holds the latest version of each chart, sorted by name.
	Addons []Metadata
	// Invalid lists the charts whose entries cannot be decoded.
	Invalid []string
}

// ListAddons reads an HTTPS repository's index, and returns the charts whose latest version is an addon.
func (f *Fetcher) ListAddons(ctx context.Context, repository string) (Listing, error) {
	ref, err := IndexReference(repository)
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

// parseListing decodes a block-style index one chart at a time, so that an invalid chart does not affect the others.
func parseListing(r io.Reader) (Listing, error) {
	addons, invalid := map[string]Metadata{}, map[string]bool{}
	add := func(charts map[string][]Metadata) {
		for name, versions := range charts {
			if latest := latestEntry(versions); latest.IsAddon() && chartNamePattern().MatchString(name) && len(addons) <= maxListedAddons {
				latest.Name = name
				addons[name] = latest.shortened()
			}
		}
	}
	var current string
	var block, rest []byte
	flush := func() {
		if bytes.Contains(block, []byte(v1alpha1.ChartAnnotationAddon)) {
			var charts map[string][]Metadata
			if yaml.Unmarshal(block, &charts) != nil && len(invalid) < maxListedAddons {
				invalid[printable(current)] = true
			}
			add(charts)
		}
		block = block[:0]
	}
	err := scanIndex(r, func(chart string, line []byte) bool {
		if chart != current {
			flush()
			current = chart
		}
		if chart == "" {
			rest = append(append(rest, line...), '\n')
		} else {
			block = append(append(block, line...), '\n')
		}
		return len(rest)+len(block) <= maxIndexDecoded
	})
	if err != nil {
		return Listing{}, err
	}
	flush()
	var index struct {
		APIVersion string                `json:"apiVersion" yaml:"apiVersion"`
		Entries    map[string][]Metadata `json:"entries"    yaml:"entries"`
	}
	if err := unmarshalIndex(rest, &index); index.APIVersion == "" || (err != nil && !isTypeError(err)) {
		return Listing{}, errInvalidIndex
	}
	if add(index.Entries); len(addons) > maxListedAddons {
		return Listing{}, refuse("split the repository", "the index has more than %d addon charts", maxListedAddons)
	}
	listing := Listing{Invalid: slices.Sorted(maps.Keys(invalid))}
	for _, name := range slices.Sorted(maps.Keys(addons)) {
		listing.Addons = append(listing.Addons, addons[name])
	}
	return listing, nil
}

// isTypeError reports whether a decoder only skipped fields of the wrong type.
func isTypeError(err error) bool {
	return errors.As(err, new(*yaml.TypeError)) || errors.As(err, new(*json.UnmarshalTypeError))
}

// latestEntry returns the entry that Catalog.Latest would select, or the zero value.
func latestEntry(entries []Metadata) Metadata {
	versions := make([]string, len(entries))
	for i, entry := range entries {
		versions[i] = entry.Version
	}
	latest := latestOf(sortParsed(versions, semver.NewVersion))
	if i := slices.Index(versions, latest); latest != "" && i >= 0 {
		return entries[i]
	}
	return Metadata{}
}
