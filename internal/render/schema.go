package render

import (
	"errors"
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

	// Validate may skip an unsupported schema. The secret inputs of the charts below it must remain secret.
	hasSecrets := func(sub inputs.Subchart) bool { return inputs.MayDeclareSecrets(sub.Schema) }
	if !h.IsRoot() && slices.ContainsFunc(subcharts, hasSecrets) && isUnsupported(h.Schema) {
		return inputs.WithSubcharts(nil, subcharts)
	}
	return inputs.WithSubcharts(h.Schema, subcharts)
}

func isUnsupported(schema []byte) bool {
	_, err := parseCached(schema)
	return errors.Is(err, inputs.ErrUnsupported)
}

// OnlyDraft07 reports whether the schemas of a chart and its subcharts are all read as draft-07.
func OnlyDraft07(c *chart.Chart) bool { return !hasOtherDialect(c.Helm()) }

func hasOtherDialect(h *helmchart.Chart) bool {
	return !inputs.IsDraft07(h.Schema) || slices.ContainsFunc(h.Dependencies(), hasOtherDialect)
}
