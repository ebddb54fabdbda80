package wrap

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// startSearch renders the author's part of the wrapper. If the chart requires secrets or a database's address, it
// declares them as inputs, because they do not belong in values.yaml. It fails if any other value is missing.
func (w *wrapper) startSearch(ctx context.Context) (*search, error) {
	s, err := w.searchAuthorsPart(ctx)
	if err != nil {
		return nil, err
	}

	problems := s.current.ValuesErrors
	if len(problems) == 0 {
		return s, nil
	}

	required, err := s.findRequired(ctx)
	if err != nil {
		return nil, err
	}

	var missing []string
	for _, r := range required {
		if isInput(r.path) {
			if err := w.declareRequired(r.path); err != nil {
				return nil, err
			}
			continue
		}
		if missing == nil {
			problems = values.Errors{r.problem}
		}
		missing = append(missing, withinChart(r.path))
	}

	if len(missing) > 0 {
		return nil, w.renderFault(problems, missing)
	}

	s, err = w.searchAuthorsPart(ctx)
	if err != nil {
		return nil, err
	}
	if len(s.current.ValuesErrors) > 0 {
		return nil, w.renderFault(s.current.ValuesErrors, nil)
	}
	return s, nil
}

// isInput reports whether a required value is for the admin to set, instead of the author.
func isInput(path []string) bool {
	return isSecret(path) || isDatabaseURL(path) || connectionKey(path) != ""
}

func (w *wrapper) searchAuthorsPart(ctx context.Context) (*search, error) {
	current, err := w.files.values()
	if err != nil {
		return nil, err
	}
	own := maps.Clone(w.files)
	own[valuesFile], err = encode(withoutSettings(current, w.previous.Values))
	if err != nil {
		return nil, err
	}
	s, err := w.newSearch(ctx, own)
	if err != nil {
		return nil, err
	}
	return s, s.completeVolumes(ctx)
}

func (w *wrapper) renderFault(problems values.Errors, missing []string) error {
	f := fault.New(fault.Chart, "the chart does not render, so nothing was written: %s", fault.JoinFirst(problems.Strings()))
	switch {
	case len(missing) == 0:
		return f
	case w.previous.Version != "":
		return f.WithHint("in the wrapper's values.yaml, under %s, set %s", w.key, strings.Join(missing, ", "))
	case slices.ContainsFunc(missing, w.Upstream.mayRefuseFlag):
		return f.WithHint("set %s in a YAML file, and pass --values FILE", strings.Join(missing, ", "))
	}
	return f.WithHint("pass --set %s=VALUE", strings.Join(missing, "=VALUE --set "))
}

// mayRefuseFlag reports whether --set may be refused for a value, because the chart has a schema but no default for it.
func (u Upstream) mayRefuseFlag(path string) bool {
	_, hasDefault := values.Get(render.Defaults(u.Chart), strings.Split(path, "."))
	return len(render.Schema(u.Chart)) > 0 && !hasDefault
}

// requirement is a value without which the chart fails.
type requirement struct {
	path    []string
	problem values.Error
}

// findRequired fills in samples until the chart renders, because a render stops at the first missing value.
func (s *search) findRequired(ctx context.Context) (all []requirement, _ error) {
	for len(s.current.ValuesErrors) > 0 {
		before := len(s.settings)
		if err := s.completeVolumes(ctx); err != nil {
			return nil, err
		}
		if len(s.settings) > before {
			continue
		}
		problem := s.current.ValuesErrors[0]
		path, err := s.resolve(ctx, problem)
		if err != nil {
			return nil, err
		}
		if path == nil {
			break
		}
		all = append(all, requirement{path, problem})
	}
	return all, nil
}

// resolve adds the sample that makes an error disappear, and returns its path, or nil.
func (s *search) resolve(ctx context.Context, problem values.Error) ([]string, error) {
	for _, path := range s.suspects(problem) {
		isUnset := isEmpty(values.At[any](s.defaults, path...)) && !isSet(s.samples, path)
		if len(path) < 2 || path[0] != s.key || !isUnset {
			continue
		}
		values.Set(s.samples, path, sampleText(path))
		got, err := s.try(ctx, nil)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(got.ValuesErrors, problem) {
			s.current = got
			return path, nil
		}
		values.Delete(s.samples, path)
	}
	return nil, nil
}

var requiredCall = lazy.Regexp(`\brequired\s+"([^"]+)"`)

// suspects returns the values that a schema error, the failing template line or the chart's own message names.
func (s *search) suspects(problem values.Error) [][]string {
	paths := [][]string{strings.Split(problem.Path, ".")}
	file, position, _ := strings.Cut(problem.Location, ":")
	number, _, _ := strings.Cut(position, ":")
	line, _ := strconv.Atoi(number)
	for _, source := range render.Sources(s.chart) {
		lines := strings.Split(source.Text, "\n")
		if file == s.chart.Name+"/"+source.File && line > 0 && line <= len(lines) {
			// A call of fail follows its condition.
			paths = append(paths, pathsIn(strings.Join(lines[max(line-2, 0):line], "\n"), source.Values)...)
		}
	}
	// The location of a failure in a helper is that of its outermost caller.
	for _, source := range render.Sources(s.chart) {
		for line := range strings.Lines(source.Text) {
			if match := requiredCall().FindStringSubmatch(line); match != nil && strings.HasSuffix(problem.Message, match[1]) {
				paths = append(paths, pathsIn(line, source.Values)...)
			}
		}
	}
	// A chart may accept either a secret or the name of an existing Secret, which an addon cannot use.
	return append(matching(paths, isInput), matching(paths, func(path []string) bool { return !isInput(path) })...)
}

// sampleInputs returns a value for each required input that the admin will set.
func (s *search) sampleInputs(sample Sampler) map[string]any {
	samples := map[string]any{}
	schema, err := inputs.Parse(s.chart.Schema)
	if err != nil {
		return samples // the render reports it
	}
	for _, in := range schema.Inputs() {
		path := strings.Split(in.Path, ".")
		_, hasGroup := values.Get(s.defaults, parent(path))
		isRequired := in.Required || (in.RequiredInGroup && hasGroup)
		if !isRequired || in.Generate != "" || !isEmpty(values.At[any](s.defaults, path...)) {
			continue
		}
		values.Set(samples, path, sample(schema, in, sampleText(path)))
	}
	return samples
}

// sampleText is long enough for a key, and valid as most kinds of name.
func sampleText(path []string) string {
	switch {
	case isDatabaseURL(path):
		return "postgres://user:password@host:5432/database"
	case connectionKey(path) == "port":
		return "5432"
	case isSecret(path):
		return strings.Repeat("a1", 32)
	}
	return "sample"
}
