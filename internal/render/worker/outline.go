package worker

import (
	"cmp"
	"maps"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// wrapperRecord is the file that zae addon init writes into a wrapper.
const wrapperRecord = "derived.yaml"

var topLevelValue = lazy.Regexp(`\.Values(?:\.| +")([\w-]+)`)

// outline returns the outline of the default values. That of a wrapper also has the keys that its own templates read.
func (l *loaded) outline() string {
	defaults := map[string]any{}
	marks := values.Marks{Wraps: l.wrappedKey()}
	if marks.Wraps != "" {
		for _, template := range l.chart.Helm().Templates {
			for _, match := range topLevelValue().FindAllSubmatch(template.Data, -1) {
				defaults[string(match[1])] = nil
			}
		}
	}
	maps.Copy(defaults, l.defaults())

	for _, path := range values.LeafPaths(l.chart.Defaults) {
		isNull := values.At[any](l.chart.Defaults, path...) == nil
		if isNull && len(values.At[map[string]any](defaults, path...)) > 0 {
			marks.Nulls = append(marks.Nulls, values.JoinPath(path))
		}
	}
	return values.Outline(marks.AddTo(defaults))
}

// wrappedKey returns the values key of the chart that a wrapper wraps, or "" for any other chart.
func (l *loaded) wrappedKey() string {
	h := l.chart.Helm()
	for _, file := range h.Files {
		if file.Name == wrapperRecord && len(h.Metadata.Dependencies) > 0 {
			first := h.Metadata.Dependencies[0]
			return cmp.Or(first.Alias, first.Name)
		}
	}
	return ""
}
