// Package valuecheck compares the values that a user passes with the chart that they are for. Retype corrects those
// whose meaning is clear, and Check reports those that would have no effect or an unintended one.
//
// Apply it only to new input. Stored values must render as they always did.
package valuecheck

import (
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Input holds the values that one command or one pasted document sets.
type Input struct {
	Values map[string]any
	// Written has the text of the unquoted scalars in Values, as values.AsWritten returns it. It may omit those that
	// print as they were written.
	Written map[string]any
	// Secrets are the paths of the secret inputs.
	Secrets [][]string
	// Indexes are the paths that flags set in lists that have no other source.
	Indexes []values.IndexedPath
	// Stored holds the addon's current values. A key that has no effect is accepted if it repeats them.
	Stored map[string]any
	// StoredSecrets are the dotted paths of the addon's current secret inputs, which are accepted likewise.
	StoredSecrets []string
}

// Problem is a value that must be refused. It never quotes the value.
type Problem struct {
	Path    values.IndexedPath
	Message string // includes the path
	Hint    string
}

// Check returns the problems of retyped values. ignoredKeys is that field of the plan for these values, if there is one.
func Check(in Input, schema *inputs.Schema, ignoredKeys []string) []Problem {
	if schema == nil {
		return nil
	}
	return slices.Concat(
		in.unprefixedKeys(schema),
		in.WordsOverText(schema),
		in.bareKeys(schema),
		in.shortenedLists(schema),
		in.mistypedKeys(schema, ignoredKeys),
	)
}

// passed returns the values with an empty text for each secret input.
func (in Input) passed() map[string]any {
	passed := values.CloneTree(in.Values)
	for _, path := range in.Secrets {
		values.Set(passed, path, "")
	}
	return passed
}

// current returns the addon's values in the form of passed.
func (in Input) current() map[string]any {
	current := values.CloneTree(in.Stored)
	for _, path := range in.StoredSecrets {
		values.Set(current, strings.Split(path, "."), "")
	}
	return current
}

// repeats reports whether the value at a path would change nothing if it were merged into the current values.
func repeats(passed, current map[string]any, path []string) bool {
	stored, found := values.Get(current, path)
	value, _ := values.Get(passed, path)
	tree, isMap := value.(map[string]any)
	storedTree, isStoredMap := stored.(map[string]any)
	if !isMap || !isStoredMap {
		return found && reflect.DeepEqual(stored, value)
	}
	for key := range tree {
		if !repeats(tree, storedTree, []string{key}) {
			return false
		}
	}
	return true
}
