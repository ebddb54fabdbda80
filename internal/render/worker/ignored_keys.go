package worker

import (
	"context"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// maxSuspects limits the keys that findIgnoredKeys examines, since each can take a render.
const maxSuspects = 10

// findIgnoredKeys returns the paths of the suspect keys in the plain values without which the chart renders the same
// objects. It stops when the process's CPU time passes the deadline (until).
func (l *loaded) findIgnoredKeys(ctx context.Context, in render.Input, objects manifest.Set, until time.Duration) (ignored []string) {
	if len(in.PlainValues) == 0 {
		return nil
	}
	suspects := valuecheck.Suspects(in.PlainValues, l.defaults(), l.schema)
	merged := in.Values
	for _, s := range suspects[:min(len(suspects), maxSuspects)] {
		if cpuTime() > until {
			break
		}
		// If no template names the similar key either, the map is free-form, and only its section may be disabled.
		if l.names(s.Key, merged) || !l.names(s.Meant[0], merged) {
			continue
		}

		in.Values = values.CloneTree(merged)
		delete(values.At[map[string]any](in.Values, s.Parent...), s.Key)
		without, errs := render.Render(ctx, in)
		if len(errs) == 0 && reflect.DeepEqual(without, objects) {
			ignored = append(ignored, s.Path().String())
		}
	}
	return ignored
}

// names reports whether a template, a value for tpl or a subchart's condition names a key, as in .key or "key".
func (l *loaded) names(key string, merged map[string]any) bool {
	starts := "\"`"
	if !strings.Contains(key, ".") { // .a.b names two nested keys
		starts += "."
	}
	pattern, err := regexp.Compile("[" + starts + "]" + regexp.QuoteMeta(key) + `\b`)
	if err != nil {
		return true
	}
	inTemplate := func(source render.Source) bool { return pattern.MatchString(source.Text) }
	inValue := func(text string) bool { return strings.Contains(text, "{{") && pattern.MatchString(text) }
	inCondition := func(path []string) bool { return slices.Contains(path, key) }
	return slices.ContainsFunc(render.Sources(l.chart), inTemplate) ||
		slices.ContainsFunc(values.Strings(merged), inValue) ||
		slices.ContainsFunc(render.Switches(l.chart), inCondition)
}
