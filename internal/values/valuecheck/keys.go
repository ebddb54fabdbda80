package valuecheck

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Suspect is a key that a chart does not have, but that resembles one of its keys. Only a render shows whether it is a
// mistake, because charts also read keys that have no default.
type Suspect struct {
	Parent []string
	Key    string
	// Meant is the similar key or, for a key with dots, the nested keys.
	Meant []string
	// BesideMeant is set if the tree also has the similar key.
	BesideMeant bool
}

// Path returns the path of the suspect key.
func (s Suspect) Path() values.IndexedPath { return values.PathOf(s.Parent).Child(s.Key) }

// meantPath returns the path that the author probably meant.
func (s Suspect) meantPath() []string { return slices.Concat(s.Parent, s.Meant) }

// MinTypoLength is the length of the shortest key in which any typo is corrected. In a shorter one, a replaced letter
// makes a different word, such as host for port.
const MinTypoLength = 5

// Suspects returns the suspect keys in a tree, sorted. defaults are the chart's default values or their outline.
func Suspects(tree, defaults map[string]any, schema *inputs.Schema) []Suspect {
	if len(tree) == 0 {
		return nil
	}
	known := map[string]any{}
	for _, in := range schema.Inputs() {
		if !in.Unaddressable {
			values.Set(known, strings.Split(in.Path, "."), nil)
		}
	}
	finder := suspectFinder{defaults: defaults, declared: known, schema: schema}
	return finder.find(tree, nil)
}

type suspectFinder struct {
	defaults, declared map[string]any
	schema             *inputs.Schema
	budget             display.SuggestionBudget
}

// keysAt returns the keys that the chart has in the map at a path.
func (f *suspectFinder) keysAt(path []string) []string {
	keys := slices.Collect(maps.Keys(values.At[map[string]any](f.defaults, path...)))
	keys = slices.AppendSeq(keys, maps.Keys(values.At[map[string]any](f.declared, path...)))
	slices.Sort(keys)
	return slices.DeleteFunc(keys, func(key string) bool { return key == v1alpha1.PlatformKey })
}

func (f *suspectFinder) find(tree map[string]any, parent []string) (found []Suspect) {
	known := f.keysAt(parent)
	if len(known) == 0 { // a placeholder such as podAnnotations: {}
		return nil
	}
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		if _, isKnown := slices.BinarySearch(known, key); !isKnown {
			if meant := f.meant(parent, key, known); meant != nil {
				_, hasMeant := tree[meant[0]]
				found = append(found, Suspect{Parent: parent, Key: key, Meant: meant, BesideMeant: hasMeant && len(meant) == 1})
			}
		} else if below, isMap := tree[key].(map[string]any); isMap {
			found = append(found, f.find(below, append(slices.Clip(parent), key))...)
		}
	}
	return found
}

// meant returns what the author of an unknown key probably meant, or nil.
func (f *suspectFinder) meant(parent []string, key string, known []string) []string {
	if nested := strings.Split(key, "."); len(nested) > 1 && f.hasNested(parent, nested) {
		return nested
	}

	holdsAnchor := strings.HasPrefix(key, ".") || strings.HasPrefix(key, "_") || strings.HasPrefix(key, "x-")
	isVariable := key == strings.ToUpper(key)
	if holdsAnchor || isVariable {
		return nil
	}
	near := display.Nearest(key, f.budget.Take(known))
	if near == "" {
		return nil
	}
	isUndeclared := f.schema.PathKind(append(slices.Clip(parent), key)) == inputs.PathUndeclared
	if len(key) < MinTypoLength && !isUndeclared && !isSlip(key, near) {
		return nil
	}
	return []string{near}
}

// isSlip reports whether key differs from near only in case, and by a swapped, added or missing letter. Unlike a replaced
// letter, that rarely makes another word.
func isSlip(key, near string) bool {
	key = strings.ToLower(key)
	near = strings.ToLower(near)
	sameLetters := slices.Equal(slices.Sorted(slices.Values([]byte(key))), slices.Sorted(slices.Values([]byte(near))))
	return display.Distance(key, near) <= 1 && (sameLetters || len(key) != len(near))
}

// hasNested reports whether the chart has a path, or an empty placeholder that contains it.
func (f *suspectFinder) hasNested(parent, nested []string) bool {
	for i, key := range nested {
		path := slices.Concat(parent, nested[:i])
		defaults := values.At[map[string]any](f.defaults, path...)
		declared := values.At[map[string]any](f.declared, path...)
		_, hasDefault := defaults[key]
		_, isDeclared := declared[key]
		if key == v1alpha1.PlatformKey || (!hasDefault && !isDeclared) {
			return i > 0 && len(defaults)+len(declared) == 0
		}
	}
	return true
}

// HasSuspects reports whether Check needs the ignored keys of a plan.
func (in Input) HasSuspects(schema *inputs.Schema) bool { return len(in.suspects(schema)) > 0 }

func (in Input) suspects(schema *inputs.Schema) []Suspect {
	passed := in.passed()
	current := in.current()
	return slices.DeleteFunc(Suspects(passed, schema.Outline(), schema), func(s Suspect) bool {
		// An author who sets both keys knows the right one. An edited file also repeats the stored values.
		_, hasMeant := values.Get(in.Values, s.meantPath())
		setsBoth := s.BesideMeant && hasMeant && !repeats(in.Values, in.Stored, s.meantPath())
		return setsBoth || repeats(passed, current, s.Path().Keys())
	})
}

// mistypedKeys finds the suspect keys that the chart ignores.
func (in Input) mistypedKeys(schema *inputs.Schema, ignoredKeys []string) (problems []Problem) {
	if len(ignoredKeys) == 0 {
		return nil
	}
	for _, s := range in.suspects(schema) {
		if !slices.Contains(ignoredKeys, s.Path().String()) {
			continue
		}
		problem := Problem{
			Path:    s.Path(),
			Message: s.Path().String() + " is not a key of the chart, and has no effect",
			Hint:    "did you mean " + values.PathOf(s.meantPath()).String() + "?",
		}
		if depth := len(s.Meant); depth > 1 {
			problem.Message = values.JoinPath(s.Path().Keys()) + " is written as one key with dots, and has no effect"
			problem.Hint = "nest the keys, as in " + strings.Join(s.Meant, ": {") + ": VALUE" + strings.Repeat("}", depth-1)
		}
		problems = append(problems, problem)
	}
	return problems
}
