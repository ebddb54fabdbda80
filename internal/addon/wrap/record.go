package wrap

import (
	"bytes"
	"math"
	"slices"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

const recordHeader = `# Written by zae addon init. Commit this file, and do not edit it.
# --update derives these values of values.yaml again, unless you changed them.
`

// record is the content of derived.yaml. Helm reads a chart's defaults from one file, so the derived values cannot have
// their own; the record distinguishes them from the author's.
type record struct {
	// Version is the dependency's.
	Version string `yaml:"version"`
	User    int64  `yaml:"user,omitempty"`
	// Primary is the digest of the primary Service's template.
	Primary string    `yaml:"primary,omitempty"`
	Values  []setting `yaml:"values"`
}

func (r record) encode() ([]byte, error) {
	text, err := encode(r)
	if err != nil {
		return nil, err
	}
	return slices.Concat([]byte(recordHeader), text), nil
}

func parseRecord(text []byte) (record, error) {
	invalid := fault.New(fault.Chart, "the wrapper's %s is invalid; nothing was written", recordFile).
		WithHint("restore it from version control")
	var r record
	if err := yaml.Unmarshal(text, &r); err != nil {
		return record{}, invalid
	}
	if r.Version == "" || r.User < 0 || r.User > math.MaxInt32 {
		return record{}, invalid
	}
	for i, s := range r.Values {
		value, err := values.Normalize(s.Value)
		if err != nil || len(s.Path) == 0 {
			return record{}, invalid
		}
		r.Values[i].Value = value
	}
	return r, nil
}

// digest identifies a text file, whatever line endings Git checked it out with. It is empty for a missing file.
func digest(text []byte) string {
	if text == nil {
		return ""
	}
	return chart.DigestOf(withLineFeeds(text))
}

func withLineFeeds(text []byte) []byte { return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) }
