// Package extensions embeds the charts of the tenant extensions.
package extensions

import (
	"embed"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values/inputs"
)

//go:embed */Chart.yaml */values.* */zae-tenancy.yaml all:*/templates all:*/files
var charts embed.FS

// Archive packages the chart in the directory dir.
func Archive(dir string) (*chart.Archive, error) { return chart.PackFS(charts, dir) }

// Schema returns the values schema of the chart in the directory dir.
func Schema(dir string) (*inputs.Schema, error) {
	data, err := charts.ReadFile(dir + "/values.schema.json")
	if err != nil {
		return nil, err
	}
	return inputs.Parse(data)
}

// DefaultValues returns the commented values.yaml of the chart in the directory dir.
func DefaultValues(dir string) ([]byte, error) { return charts.ReadFile(dir + "/values.yaml") }

// TenancyValues returns the values that make the chart in the directory dir read zae's own tenancy CRDs.
func TenancyValues(dir string) (values map[string]any, err error) {
	data, err := charts.ReadFile(dir + "/zae-tenancy.yaml")
	if err == nil {
		err = yaml.Unmarshal(data, &values)
	}
	return values, err
}
