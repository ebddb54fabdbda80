package compare

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// compareSetPaths reports the keys that the addon sets and that only the previous version's defaults have. It covers
// the places where the schema allows any key, as a wrapper's does for its subchart.
func (c *comparer) compareSetPaths() {
	outline := c.after.Schema.Outline()
	if outline == nil {
		return
	}
	for _, path := range c.after.SetPaths {
		missing := FirstMissing(outline, path)
		if missing == nil || c.after.Schema.PathKind(path) != inputs.PathAllowed {
			continue
		}
		key := values.JoinPath(missing)
		if _, existed := values.Get(c.before.Schema.Outline(), missing); existed && !c.reportsRemoved(key) {
			const problem = "value is set, but this version of the chart no longer has it"
			c.add(Finding{ID: InputRemoved, Path: key, From: string(v1alpha1.InputSet), Problem: problem})
		}
	}
}

// reportsRemoved reports whether a key, or one below it, already has a finding.
func (c *comparer) reportsRemoved(key string) bool {
	return slices.ContainsFunc(c.findings, func(f Finding) bool {
		return f.ID == InputRemoved && (f.Path == key || strings.HasPrefix(f.Path, key+"."))
	})
}

// FirstMissing returns the shortest prefix of a path that a chart's defaults lack, or nil. An empty map accepts any key.
func FirstMissing(tree map[string]any, path []string) []string {
	for i, key := range path {
		if _, found := tree[key]; !found && (i == 0 || len(tree) > 0) {
			return path[:i+1]
		}
		tree, _ = tree[key].(map[string]any)
	}
	return nil
}
