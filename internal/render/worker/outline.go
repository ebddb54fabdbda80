package worker

import (
	"cmp"
	"maps"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

var topLevelValue = lazy.Regexp(`\.Values(?:\.| +")([\w-]+)`)

// outlined returns the default values for an outline. Those of a wrapper also have the keys that its own templates read.
func (l *loaded) outlined() map[string]any {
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
	return marks.AddTo(defaults)
}

// fitOutline returns an outline for the checks of the values at some paths.
func (l *loaded) fitOutline(set [][]string) values.FittedOutline {
	if wrapped := l.chart.WrappedKey(); wrapped != "" { // its keys show which values lack the prefix
		set = append(set, []string{wrapped})
	}
	return values.FitOutline(l.outlined(), set)
}

// addOutline adds the outline for a job's values to its result, if the chart's own outline may lack their defaults.
func (l *loaded) addOutline(j Job, out *Result) {
	set := values.LeafPaths(j.publicKeys())
	if len(set) == 0 || !l.outline().Cut {
		return
	}
	fitted := l.fitOutline(set)
	out.ValuesOutline = fitted.JSON
	for _, path := range fitted.Unchecked[:min(len(fitted.Unchecked), maxListed)] {
		place := cmp.Or(display.Truncate(values.JoinPath(path), maxText), "the top level")
		out.Notes = append(out.Notes, render.Note{
			Message: "the chart has too many defaults in " + place + " for a plan, so wrong types and mistyped keys may go unnoticed there",
		})
	}
}
