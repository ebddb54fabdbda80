package render

import (
	"slices"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values/inputs"
)

// Schema returns the chart's schema, including those of its subcharts that have secret or generated inputs.
func Schema(c *chart.Chart) []byte {
	if len(c.Helm().Dependencies()) == 0 {
		return c.Schema
	}
	h := cloneChart(c.Helm())
	instantiateAll(h)
	return embedSubcharts(h)
}

func embedSubcharts(h *helmchart.Chart) []byte {
	var subcharts []inputs.Subchart
	for _, sub := range h.Dependencies() {
		subcharts = append(subcharts, inputs.Subchart{Key: sub.Name(), Schema: embedSubcharts(sub)})
	}
	return inputs.WithSubcharts(h.Schema, subcharts)
}

// OnlyDraft07 reports whether the schemas of a chart and its subcharts are all read as draft-07.
func OnlyDraft07(c *chart.Chart) bool { return !hasOtherDialect(c.Helm()) }

func hasOtherDialect(h *helmchart.Chart) bool {
	return !inputs.IsDraft07(h.Schema) || slices.ContainsFunc(h.Dependencies(), hasOtherDialect)
}
