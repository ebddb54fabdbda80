package worker

import (
	"maps"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

var topLevelValue = lazy.Regexp(`\.Values(?:\.| +")([\w-]+)`)

// outline returns the outline of the default values. That of a wrapper also has the keys that its own templates read.
func (l *loaded) outline() string {
	defaults := map[string]any{}
	marks := values.Marks{Wraps: l.chart.WrappedKey()}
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
