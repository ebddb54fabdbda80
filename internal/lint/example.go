package lint

import (
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values/inputs"
)

// Defaults returns the chart's default values, including those of subcharts. It runs without resource limits, so
// inspect an untrusted chart in a worker first.
func Defaults(a *chart.Archive) (map[string]any, error) {
	loaded, err := chart.Load(a)
	if err != nil {
		return nil, err
	}
	return render.Defaults(loaded), nil
}

// SampleSecret returns a valid stand-in for a secret or generated input. Each salt gives a different one.
func SampleSecret(schema *inputs.Schema, in inputs.Input, salt string) (string, bool) {
	m := explore.Sampler{Schema: schema, Salt: salt}
	if in.Generate != "" {
		return m.Generated(in), true
	}
	v, _ := m.Value(in)
	text, ok := v.(string)
	return text, ok
}
