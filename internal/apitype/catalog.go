package apitype

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// Paths of the addon catalog.
const (
	PathCatalog      = "/api/portal/addon-catalog"
	PathCatalogChart = PathCatalog + "/chart"
)

// Catalog is the response to GET /api/portal/addon-catalog.
type Catalog struct {
	// The matching charts, best match first.
	Charts []CatalogEntry `json:"charts"`
	// The number of matching charts, including those over the limit.
	Matched int `json:"matched"`
	// The first 50 categories of all charts, sorted.
	Categories []string `json:"categories,omitempty"`
	// The configured sources and the built-in one. Empty if the installation has no catalog.
	Sources []CatalogSource `json:"sources"`
}

// CatalogSource is a Helm repository or an OCI chart that the catalog lists.
type CatalogSource struct {
	Name string `json:"name"`
	URL  string `json:"url"`
	// The number of addon charts.
	Charts int `json:"charts"`
	// When the source was last read successfully.
	RefreshedAt *metav1.Time `json:"refreshedAt,omitempty"`
	// Why the source, or a part of it, cannot be read. The charts of the last successful read are still listed.
	Error string `json:"error,omitempty"`
}

// CatalogEntry is an addon chart in the catalog. To install it, pass its chart, repo and version in a CreateRequest. Its
// texts are written by the chart's publisher.
type CatalogEntry struct {
	// SOURCE/NAME, which is unique in the catalog.
	ID string `json:"id"`
	// The chart's name, which is also the default name of the addon.
	Name   string `json:"name"`
	Source string `json:"source"`
	// An oci:// reference or, with repo, the chart's name.
	Chart string `json:"chart"`
	Repo  string `json:"repo,omitempty"`
	// The latest stable version or, if there is none, the latest prerelease.
	Version     string   `json:"version"`
	AppVersion  string   `json:"appVersion,omitempty"` // The appVersion in that version's Chart.yaml.
	Title       string   `json:"title,omitempty"`
	Description string   `json:"description,omitempty"`
	Keywords    []string `json:"keywords,omitempty"`
	Deprecated  bool     `json:"deprecated,omitempty"`
	// The name of an icon, as in a manifest.
	Icon     string `json:"icon,omitempty"`
	Category string `json:"category,omitempty"`
	// In search results, the name of an addon that is installed from this chart.
	InstalledAs string `json:"installedAs,omitempty"`
	// Why this installation cannot install the chart, and the fix. Omitted if no reason is known.
	Unavailable string `json:"unavailable,omitempty"`
}

// CatalogChart is the response to GET /api/portal/addon-catalog/chart. It describes the requested version.
type CatalogChart struct {
	CatalogEntry
	// The published versions, newest first, at most 500.
	Versions []string `json:"versions"`
	// The archive's digest.
	Digest string `json:"digest"`
	// The first 256 KiB of the chart's README, as Markdown. It is untrusted: render no HTML and load no images.
	Readme string `json:"readme,omitempty"`
	// The inputs, in schema order.
	Inputs []Input `json:"inputs"`
	// What changed in this version.
	ReleaseNotes []ReleaseNote `json:"releaseNotes,omitempty"`
	// Who signed the archive. Omitted if no trust rule covers the chart.
	Signature *v1alpha1.ChartSignature `json:"signature,omitempty"`
	// What this response omits because of a limit.
	Notes []string `json:"notes,omitempty"`
}

// ReleaseNote is an entry of a chart's artifacthub.io/changes annotation.
type ReleaseNote struct {
	// One of added, changed, deprecated, removed, fixed and security. Omitted if the chart specifies none of them.
	Kind        string `json:"kind,omitempty"`
	Description string `json:"description"`
}

// ChartArchive is the content of /api/portal/addon-charts/{name}/archive.
type ChartArchive struct {
	// The packaged chart, in base64. The limit is 512 KiB before encoding.
	Archive []byte `json:"archive"`
}
