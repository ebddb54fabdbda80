package valueflags

import (
	"maps"
	"reflect"
	"slices"

	"zaentrum.io/zae/internal/values"
)

// Overrides reports whether the flags set or unset every value in which two trees differ.
func (g *Values) Overrides(a, b map[string]any) bool {
	apply := func(tree map[string]any) map[string]any {
		tree, _ = Normalize(tree) // decoded JSON is valid
		for _, path := range g.Unset {
			values.Delete(tree, path)
		}
		flags := *g
		return flags.ApplyTo(tree)
	}
	return reflect.DeepEqual(apply(a), apply(b))
}

// ChangedSecrets returns the paths of the secret inputs that the flags set or clear.
func (g *Values) ChangedSecrets() []string {
	return slices.Concat(g.secretPaths("--set-secret"), slices.Collect(maps.Keys(g.Refs)), g.Clear)
}

// Unmentioned returns the stored paths that the values files and flags leave as they are. helm upgrade would drop them.
// The result is nil if no values file was passed.
func (g *Values) Unmentioned(stored map[string]any) (paths []string) {
	if g.FromFiles == nil {
		return nil
	}
	for _, path := range values.LeafPaths(overlay(stored, g.Merged)) {
		if _, set := values.Get(g.Merged, path); !set {
			paths = append(paths, formatKeys(path))
		}
	}
	return paths
}

// KeptByMerge returns the paths at which merging the flags over the stored values has another result than the flags alone.
func (g *Values) KeptByMerge(stored map[string]any) (paths []string) {
	flags := *g
	merged := flags.ApplyTo(stored)
	alone := flags.ApplyTo(nil)
	for _, path := range values.LeafPaths(merged) {
		kept, _ := values.Get(merged, path)
		if _, isEmptyMap := kept.(map[string]any); isEmptyMap { // it overrides no default
			continue
		}
		if replaced, set := values.Get(alone, path); !set || !reflect.DeepEqual(kept, replaced) {
			paths = append(paths, formatKeys(path))
		}
	}
	return paths
}
