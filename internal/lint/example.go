package lint

import (
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/values/inputs"
)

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
