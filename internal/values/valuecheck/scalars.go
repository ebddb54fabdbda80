package valuecheck

import (
	"maps"
	"slices"

	"zaentrum.io/zae/internal/values"
)

// scalar is a value that is neither a map nor a list.
type scalar struct {
	path  values.IndexedPath
	value any
	// written is the scalar's text if it was not quoted, and otherwise nil.
	written any
}

// mapScalars returns a copy of s.value with replace applied to each scalar in it, in the order of their paths.
func mapScalars(s scalar, replace func(scalar) any) any {
	child := func(step, value any) any {
		return mapScalars(scalar{s.path.Child(step), value, values.IndexedPath{step}.In(s.written)}, replace)
	}
	switch v := s.value.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) {
			out[key] = child(key, v[key])
		}
		return out
	case []any:
		out := slices.Clone(v)
		for i, item := range v {
			out[i] = child(i, item)
		}
		return out
	}
	return replace(s)
}

// findScalars returns the problems that check reports, in the order of their paths.
func (in Input) findScalars(check func(scalar) *Problem) (problems []Problem) {
	mapScalars(scalar{value: in.Values, written: in.Written}, func(s scalar) any {
		if problem := check(s); problem != nil {
			problems = append(problems, *problem)
		}
		return nil
	})
	return problems
}

func (s scalar) problem(predicate, hint string) *Problem {
	return &Problem{Path: s.path, Message: s.path.String() + " " + predicate, Hint: hint}
}
