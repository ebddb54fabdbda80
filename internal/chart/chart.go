package chart

import (
	"maps"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lru"
)

// Chart is a loaded chart. It may be shared between callers and must not be modified.
type Chart struct {
	Name        string
	Version     string
	AppVersion  string
	Description string
	APIVersion  string
	Type        string // empty means application
	Annotations map[string]string
	// Digest is sha256:… of the archive.
	Digest string
	// Schema is values.schema.json; nil when there is none.
	Schema []byte
	// Defaults is the decoded values.yaml. It is never nil.
	Defaults map[string]any
	// Subcharts are the sorted names and aliases of the subcharts, which are also their keys in the values.
	Subcharts []string
	// CRDs are the sorted paths in the crds directories of the chart and its subcharts.
	CRDs []string

	helm   *helmchart.Chart
	weight int64
}

// Facts returns the chart metadata shown in a plan.
func (c *Chart) Facts() v1alpha1.PlanChart {
	return v1alpha1.PlanChart{
		Name:        c.Name,
		Version:     c.Version,
		AppVersion:  c.AppVersion,
		Description: c.Description,
		Digest:      c.Digest,
		Annotations: maps.Clone(c.Annotations),
	}
}

// Helm returns Helm's representation for package render, with subcharts sorted by name. Copy it before modifying it.
func (c *Chart) Helm() *helmchart.Chart { return c.helm }

// Weight returns the chart's approximate size in memory, in bytes.
func (c *Chart) Weight() int64 { return c.weight }

// parsedBytes limits the total unpacked size of the loaded charts that a fetcher caches.
const parsedBytes = 64 << 20

// LoadCache holds the results of Load.
type LoadCache struct{ parsed *lru.Cache[*Chart] }

// NewLoadCache returns an empty cache.
func NewLoadCache() LoadCache { return LoadCache{lru.New[*Chart](parsedBytes)} }

// Archive returns an archive that is loaded through the cache.
func (c LoadCache) Archive(data []byte, digest string) *Archive {
	return &Archive{Bytes: data, Digest: digest, parsed: c.parsed}
}
