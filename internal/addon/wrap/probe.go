package wrap

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// probeHost marks a value in a render.
const probeHost = "probe.invalid"

// probe renders the chart with one more value.
func (s *search) probe(ctx context.Context, path []string, value string) (outcome, error) {
	trial := s.fork()
	values.Set(trial.samples, path, value)
	return trial.try(ctx, nil)
}

// findEffective returns the first value that reaches a container when it is set, or nil.
func (s *search) findEffective(ctx context.Context, paths [][]string, probe string) ([]string, error) {
	for _, path := range paths {
		got, err := s.probe(ctx, path, probe)
		if err != nil {
			return nil, err
		}
		if strings.Contains(got.configuration(), probeHost) {
			return path, nil
		}
	}
	return nil, nil
}

var environmentKey = lazy.Regexp(`(?i)^((extra|pod|container)?env(s|vars)?|extraVars)$`)

func (s *search) variableHint() string {
	return s.hintAt(" in a variable under ", environmentKey().MatchString)
}

// hintAt returns the text followed by the outermost value whose key matches, or "" if there is none.
func (s *search) hintAt(text string, matches func(key string) bool) string {
	for _, path := range s.activePaths() {
		if i := slices.IndexFunc(path, matches); i > 0 && !s.isInLibrary(path) {
			return text + s.describeValue(path[:i+1])
		}
	}
	return ""
}

// describeValue names a value, and its shape if that is a list: charts take variables in either a list or a map.
func (s *search) describeValue(path []string) string {
	if _, isList := values.At[any](s.defaults, path...).([]any); isList {
		return values.JoinPath(path) + " (a list)"
	}
	return values.JoinPath(path)
}
