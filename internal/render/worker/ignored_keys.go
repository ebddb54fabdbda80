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
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// maxSuspects limits the keys that are examined, since each can take a render.
const maxSuspects = 10

// findIgnoredKeys returns the paths of the suspect keys of a job without which the chart renders the same
// objects. It stops when the process's CPU time passes the deadline (until).
func (l *loaded) findIgnoredKeys(ctx context.Context, j Job, in render.Input, objects manifest.Set, until time.Duration) []string {
	return ignoredAmong(l.suspects(j, in), in, until, func(without render.Input) bool {
		rendered, errs := render.Render(ctx, without)
		return len(errs) == 0 && reflect.DeepEqual(rendered, objects)
	})
}

// findIgnoredKeysLeniently is findIgnoredKeys for values that the chart rejects, as when an input is missing. Otherwise, a
// mistyped key would be stored with the blocked plan, and accepted from then on.
func (l *loaded) findIgnoredKeysLeniently(ctx context.Context, j Job, in render.Input, until time.Duration) []string {
	suspects := l.suspects(j, in)
	if len(suspects) == 0 || cpuTime() > until {
		return nil
	}

	in.Lenient = true
	in.Values = l.withMissingText(in.Values)
	in.Tape = &render.Tape{Now: time.Now(), StandIns: true}
	texts, errs := render.Texts(ctx, in)
	if len(errs) > 0 {
		return nil
	}
	in.Tape.Replay = map[render.CallID]render.Draw{}
	for _, call := range in.Tape.Calls {
		in.Tape.Replay[call.ID] = call.Draw
	}

	return ignoredAmong(suspects, in, until, func(without render.Input) bool {
		rendered, errs := render.Texts(ctx, without)
		return len(errs) == 0 && slices.Equal(rendered, texts)
	})
}

// withMissingText returns a copy of the values in which each required string is set, since functions such as b64enc fail
// without one.
func (l *loaded) withMissingText(merged map[string]any) map[string]any {
	merged = values.CloneTree(merged)
	for _, in := range l.schema.Inputs() {
		path := strings.Split(in.Path, ".")
		isRequiredText := in.Required && in.Type == inputs.TypeString && !in.Unaddressable
		if isRequiredText && values.At[any](merged, path...) == nil {
			values.Set(merged, path, "missing")
		}
	}
	return merged
}

// suspects returns the suspect keys of a job that only a render can clear.
func (l *loaded) suspects(j Job, in render.Input) []valuecheck.Suspect {
	keys := j.publicKeys()
	if len(keys) == 0 {
		return nil
	}
	// A key beside the similar one is more often deliberate, so it must not displace the others.
	var alone, beside []valuecheck.Suspect
	for _, s := range valuecheck.Suspects(keys, l.defaults(), l.schema) {
		if s.BesideMeant {
			beside = append(beside, s)
		} else {
			alone = append(alone, s)
		}
	}
	suspects := slices.Concat(alone, beside)
	return slices.DeleteFunc(suspects[:min(len(suspects), maxSuspects)], func(s valuecheck.Suspect) bool {
		// If no template names the similar key either, the map is free-form, and only its section may be disabled.
		return l.names(s.Key, in.Values) || !l.names(s.Meant[0], in.Values)
	})
}

// ignoredAmong returns the paths of the suspects for whose removal rendersSame reports true.
func ignoredAmong(suspects []valuecheck.Suspect, in render.Input, until time.Duration, rendersSame func(render.Input) bool) (ignored []string) {
	for _, s := range suspects {
		if cpuTime() > until {
			break
		}
		without := in
		without.Values = values.CloneTree(in.Values)
		delete(values.At[map[string]any](without.Values, s.Parent...), s.Key)
		if rendersSame(without) {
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
