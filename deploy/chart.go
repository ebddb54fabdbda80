// Package deploy embeds the Helm chart that installs zae.
package deploy

import (
	"embed"
	"io/fs"
	"strconv"
	"strings"

	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values/inputs"
)

//go:generate go run ../hack/gendeploy .

// crds and monitoring are embedded from their originals, because the program that writes the chart's copies imports
// this package.
//
//go:embed chart/Chart.yaml chart/values.* chart/dex all:chart/templates crds/*.yaml crds/services monitoring
var files embed.FS

// Image is the repository of a published release's image, and the chart's default. It is set with -ldflags -X.
var Image string

// Archive packages the chart for a version of zae.
func Archive(version string) (*chart.Archive, error) { return pack(version, "") }

// RollingArchive is like Archive, but an empty api.strategy selects RollingUpdate. That choice depends on the volume, so
// it is not a value, which helm upgrade --reuse-values or a recovery would carry to other storage.
func RollingArchive(version string) (*chart.Archive, error) {
	return pack(version, "annotations: {zaentrum.io/api-strategy: RollingUpdate}\n")
}

func pack(version, extraMetadata string) (*chart.Archive, error) {
	var packed []chart.File
	err := fs.WalkDir(files, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := files.ReadFile(path)
		switch path {
		case "chart/Chart.yaml":
			data = []byte(setVersion(string(data), version) + extraMetadata)
		case "chart/values.yaml":
			data = []byte(DefaultValues)
		}
		packed = append(packed, chart.File{Name: strings.TrimPrefix(path, "chart/"), Data: data})
		return err
	})
	if err != nil {
		return nil, err
	}
	return chart.Repack("zae", packed)
}

func setVersion(metadata, version string) string {
	if v, err := semver.StrictNewVersion(strings.TrimPrefix(version, "v")); err == nil {
		metadata = strings.Replace(metadata, "version: 0.0.0", "version: "+v.String(), 1)
	}
	return strings.Replace(metadata, "appVersion: dev", "appVersion: "+strconv.Quote(version), 1)
}

// Schema returns the chart's values schema.
func Schema() (*inputs.Schema, error) {
	data, err := files.ReadFile("chart/values.schema.json")
	if err != nil {
		return nil, err
	}
	return inputs.Parse(data)
}

// DefaultValues is the chart's values.yaml, which documents the options.
var DefaultValues = strings.Replace(valuesFile, "\nimage: \"\"", "\nimage: "+strconv.Quote(Image), 1)

var (
	//go:embed chart/values.yaml
	valuesFile string
	//go:embed crds/tenancy/*_tenants.yaml
	tenantCRD string
	//go:embed crds/tenancy/*_integrationconfigs.yaml
	integrationConfigCRD string
)

// TenancyCRDs returns the optional Tenant and IntegrationConfig CRDs, which the chart omits, as YAML documents.
func TenancyCRDs() string { return integrationConfigCRD + "---\n" + tenantCRD }
