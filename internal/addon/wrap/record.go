package wrap

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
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
	r, err := decodeRecord(text)
	if err != nil {
		return record{}, fault.New(fault.Chart, "the wrapper's %s is invalid: %s; nothing was written", recordFile, err).
			WithHint("restore it from version control")
	}
	return r, nil
}

func decodeRecord(text []byte) (record, error) {
	if _, err := values.Decode(text); err != nil { // its errors name the line and the cause
		return record{}, err
	}
	var r record
	if manifest.Unmarshal(text, &r) != nil {
		return record{}, errors.New("a field is repeated or has the wrong type, such as a number in quotes")
	}
	if r.Version == "" {
		return record{}, errors.New("version is missing")
	}
	if r.User < 0 || r.User > math.MaxInt32 {
		return record{}, errors.New("user is out of range")
	}
	for i, s := range r.Values {
		if len(s.Path) == 0 {
			return record{}, fmt.Errorf("values[%d] has no path", i)
		}
		value, err := values.Normalize(s.Value)
		if err != nil {
			return record{}, err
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
