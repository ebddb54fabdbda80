package wrap

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

var databaseSettingsKey = lazy.Regexp(`(?i)^(database|db|external(database|db|postgres|postgresql|redis))$`)

// databaseSettings returns the keys of the chart's top-level groups that describe a database server outside the chart.
func (s *search) databaseSettings(ctx context.Context) (groups []string, _ error) {
	var candidates []string
	for _, path := range s.paths {
		if len(path) > 2 && databaseSettingsKey().MatchString(path[1]) && !slices.Contains(candidates, path[1]) {
			candidates = append(candidates, path[1])
		}
	}

	for _, group := range candidates {
		bundled, err := s.isBundledServer(ctx, group)
		if err != nil {
			return nil, err
		}
		if !bundled {
			groups = append(groups, group)
		}
	}
	return groups, nil
}

// isBundledServer reports whether a group holds the values of a subchart, or has a switch that would add a database.
func (s *search) isBundledServer(ctx context.Context, group string) (bool, error) {
	for _, dependency := range s.upstream.Helm().Metadata.Dependencies {
		if cmp.Or(dependency.Alias, dependency.Name) == group {
			return true, nil
		}
	}

	isNewDatabase := func(w workload) bool {
		_, runs := s.current.server(w.name())
		return w.database() != "" && !runs
	}
	current := s.effective()
	for _, path := range s.paths {
		isInGroup := slices.Equal(parent(path), []string{s.key, group})
		if !isInGroup || values.At[any](current, path...) != false {
			continue
		}
		got, err := s.try(ctx, change{{Path: path, Value: true}})
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(got.servers(), isNewDatabase) {
			return true, nil
		}
	}
	return false, nil
}

// selectServer names no switch, because some charts need several.
const selectServer = "Select that server in values.yaml, and repeat this command with --update, which may then find the values to bind"

// addressHint describes where to pass the address of a server if no value for it has an effect yet: in the chart's own
// settings, or else in a variable.
func (s *search) addressHint(groups []string, kind string) string {
	names := s.groupNames(groups, kind)
	if names == "" {
		return s.variableHint()
	}
	return " with the chart's settings under " + names + ". " + selectServer
}

// replacementHint names the settings that replace a server which the chart runs, if there are any. It omits a group
// such as db, which may configure the running server.
func (s *search) replacementHint(groups []string, kind string) string {
	isAmbiguous := func(group string) bool { return !strings.HasPrefix(strings.ToLower(group), "external") }
	names := s.groupNames(slices.DeleteFunc(slices.Clone(groups), isAmbiguous), kind)
	if names == "" {
		return ""
	}
	return ". To use another server instead, see the chart's settings under " + names + ". " + selectServer
}

// groupNames lists the paths of the groups for a kind of server.
func (s *search) groupNames(groups []string, kind string) string {
	var names []string
	for _, group := range groups {
		if serviceKind(group) == kind {
			names = append(names, values.JoinPath([]string{s.key, group}))
		}
	}
	return joinSorted(names)
}
