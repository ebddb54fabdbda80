package install

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/deploy"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/values"
)

// changedValues returns one effect for each value that differs, counting the chart's defaults.
func changedValues(before, after map[string]any) (effects []effect.Effect, _ error) {
	defaults, err := values.Decode([]byte(deploy.DefaultValues))
	if err != nil {
		return nil, err
	}
	before = values.Overlay(values.CloneTree(defaults), before)
	after = values.Overlay(values.CloneTree(defaults), after)
	for _, path := range optionPaths(defaults) {
		from, _ := values.Get(before, path)
		to, _ := values.Get(after, path)
		if encode(from) == encode(to) {
			continue
		}
		name := values.JoinPath(path)
		e := effect.Effect{Kind: effect.Setting, Subject: name, Message: name + " changes"}
		if printable(from) && printable(to) {
			e.From = formatValue(from)
			e.To = formatValue(to)
			e.Message = name + ": " + e.From + " -> " + e.To
		}
		effects = append(effects, e)
	}
	return effects, nil
}

// optionPaths lists the chart's options. A container's resources count as one, because they can have other keys.
func optionPaths(defaults map[string]any) [][]string {
	paths := values.LeafPaths(defaults)
	for i, path := range paths {
		if at := slices.Index(path, "resources"); at >= 0 {
			paths[i] = path[:at+1]
		}
	}
	return slices.CompactFunc(paths, slices.Equal)
}

// encode makes numbers comparable: their types differ between flags and a stored release.
func encode(value any) string {
	text, _ := json.Marshal(value) // values are JSON
	return string(text)
}

// printable excludes what may be long or hold a secret: lists, free-form objects, files, and URLs with a user or a query.
func printable(value any) bool {
	switch value := value.(type) {
	case []any, map[string]any:
		return false
	case string:
		hasCredentials := strings.Contains(value, "://") && strings.ContainsAny(value, "@?")
		return !hasCredentials && !strings.ContainsAny(value, "\n{")
	}
	return true
}

const unset = "unset"

func formatValue(value any) string {
	if value == nil || value == "" {
		return unset
	}
	return fmt.Sprint(value)
}

// changes reports whether this is a first installation, or one of the values differs from the previous one.
func (in *installation) changes(paths ...string) bool {
	return in.Record == nil || slices.ContainsFunc(paths, func(path string) bool {
		return encode(values.Lookup(in.Stored.Values, path)) != encode(values.Lookup(in.spec.Values, path))
	})
}

func (in *installation) changesAddress() bool { return in.changes("url") }
