package render

import "zaentrum.io/zae/internal/chart"

// SubchartDefaults returns the default values of a chart's subcharts, without the chart's own values.yaml. It returns
// nil if they cannot be merged, which Render reports.
func SubchartDefaults(c *chart.Chart) map[string]any {
	h := cloneChart(c.Helm())
	h.Values = map[string]any{}
	instantiateAll(h)
	if err := importValues(h); err != nil {
		return nil
	}
	values, err := coalesce(h, nil, true)
	if err != nil {
		return nil
	}
	return values
}
