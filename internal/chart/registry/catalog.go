package registry

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// Catalog lists the published versions of one chart.
type Catalog struct {
	// Versions are the semantic versions, newest first.
	Versions []string
	// Truncated means that the chart has too many tags, so newer versions may be missing.
	Truncated bool

	chart request
	tags  []string                        // all versions as published
	index map[string]v1alpha1.ChartSource // by version; nil for an OCI chart
}

// Catalog lists the versions of a chart. Without a repository, name is an oci:// reference. It downloads no archive.
func (f *Fetcher) Catalog(ctx context.Context, repository, name string) (*Catalog, error) {
	ref, err := chart.ParseReference(name)
	if repository != "" {
		ref, err = locate(repository, name)
	}
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(f.transport.retries.withDeadline(ctx, f.timeout), f.timeout)
	defer cancel()

	c := &Catalog{chart: request{ref: ref}}
	switch {
	case ref.Host == chart.InternalHost:
		charts, err := f.builtin()
		if err != nil {
			return nil, err
		}
		if builtin, found := charts[ref.String()]; found {
			c.Versions = []string{builtin.Version}
		}
	case ref.Scheme == chart.SchemeOCI:
		c.tags, c.Truncated, err = f.listTags(ctx, ref)
		c.Versions = chart.SortVersions(c.tags)
	case repository != "":
		c.chart.name = name
		err = c.readIndex(ctx, f)
		c.Versions = chart.SortParsed(c.tags, semver.NewVersion) // like Helm, accept 1.2 in an index but not as a tag
	default:
		err = fault.New(fault.Invalid, "chart %s is an archive URL and has no other versions", ref).
			WithHint("use the URL of another archive")
	}

	if err != nil {
		flt, _ := f.explain(c.chart, err)
		return nil, flt
	}
	return c, nil
}

func (c *Catalog) readIndex(ctx context.Context, f *Fetcher) error {
	entries, err := f.readIndex(ctx, c.chart)
	if err != nil {
		return err
	}
	c.index = map[string]v1alpha1.ChartSource{}
	for _, entry := range entries {
		if _, listed := c.index[entry.Version]; listed || len(entry.URLs) == 0 || entry.Version == "" || chart.CheckVersion(entry.Version) != nil {
			continue
		}
		var source v1alpha1.ChartSource // stays empty if the URL is unusable, which matters only if it is selected
		if ref, err := chart.ResolveURL(c.chart.ref, entry.URLs[0]); err == nil {
			source = v1alpha1.ChartSource{Ref: ref.URL(), Version: cmp.Or(ref.Tag, entry.Version), Digest: entry.digest()}
		}
		c.tags, c.index[entry.Version] = append(c.tags, entry.Version), source
	}
	if len(c.tags) == 0 {
		return fault.New(fault.ChartMissing, "chart %s not found", c.chart).
			WithHint("check the chart name and the repository URL")
	}
	return nil
}

// Select returns the source of a version as Helm does: an exact match, or else the newest version in the range. An
// empty version selects the latest stable one.
func (c *Catalog) Select(version string) (v1alpha1.ChartSource, error) {
	exact, err := c.match(cmp.Or(version, "*"))
	switch {
	case err != nil:
		return v1alpha1.ChartSource{}, err
	case c.index == nil:
		return v1alpha1.ChartSource{Ref: c.chart.ref.URL(), Version: exact}, nil
	case c.index[exact].Ref == "":
		return v1alpha1.ChartSource{}, fault.New(fault.Chart, "chart %s: the index has no https:// or oci:// URL for version %s", c.chart, exact)
	}
	return c.index[exact], nil
}

// Upgrades returns the versions in a range that are newer than the version than, newest first. Without a range, it
// returns prereleases only if than is one and there is no newer stable version.
func (c *Catalog) Upgrades(versionRange, than string) (versions []string) {
	current, err := semver.NewVersion(than)
	if err != nil {
		return nil
	}
	constraint, err := semver.NewConstraint(cmp.Or(versionRange, "*"))
	if err != nil {
		return nil
	}
	var newer []string
	for _, text := range c.Versions {
		v, err := semver.NewVersion(text)
		if err != nil || !v.GreaterThan(current) {
			break
		}
		if chart.IsEarlierPrerelease(v, current) {
			continue
		}
		if newer = append(newer, text); constraint.Check(v) {
			versions = append(versions, text)
		}
	}
	if len(versions) == 0 && versionRange == "" && current.Prerelease() != "" {
		return newer
	}
	return versions
}

// Latest returns the latest stable version or, if there is none, the latest prerelease.
func (c *Catalog) Latest() string { return chart.LatestOf(c.Versions) }

func (c *Catalog) match(version string) (string, error) {
	if !chart.IsRange(version) {
		if err := chart.CheckVersion(version); err != nil {
			return "", err
		}
	}
	if slices.Contains(c.tags, version) || slices.Contains(c.Versions, version) {
		return version, nil
	}
	if c.Truncated {
		return "", fault.New(fault.Chart, "chart %s has too many tags to find the newest version", c.chart).
			WithHint("specify an exact version")
	}

	if constraint, err := semver.NewConstraint(version); err == nil {
		for _, text := range c.Versions {
			if v, err := semver.NewVersion(text); err == nil && constraint.Check(v) {
				return text, nil
			}
		}
	}

	problem := "no version matches " + strings.Join(strings.Fields(version), " ")
	if version == "*" {
		problem = "no stable version found"
	}
	if len(c.Versions) > 0 {
		problem += "; available: " + fault.JoinFirst(c.Versions)
	}
	return "", fault.New(fault.ChartMissing, "chart %s: %s", c.chart, problem).
		WithHint("specify an exact version; a range such as >=0.0.0-0 includes prereleases")
}
