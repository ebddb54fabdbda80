package inputs

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// PathKind classifies a values path relative to a schema.
type PathKind int

const (
	// PathUndeclared is a path that the schema does not mention.
	PathUndeclared PathKind = iota
	// PathAllowed is an undeclared path under additionalProperties or patternProperties, or in a schema without inputs.
	PathAllowed
	// PathGroup is an object that contains inputs.
	PathGroup
	// PathInput is an input.
	PathInput
	// PathInsideInput is part of a TypeJSON input.
	PathInsideInput
)

// PathKind classifies a path. A PathUndeclared path may still be valid, since most schemas allow unknown keys.
func (s *Schema) PathKind(path []string) PathKind {
	if s == nil || len(s.inputs) == 0 {
		return PathAllowed
	}
	if len(path) > 0 && path[0] == v1alpha1.PlatformKey {
		return PathUndeclared
	}

	deepest := 0 // depth of the innermost group on the path
	for i := range s.inputs {
		switch at := s.details[i].path; {
		case slices.Equal(at, path):
			return PathInput
		case len(at) < len(path) && slices.Equal(at, path[:len(at)]):
			if s.inputs[i].Type == TypeJSON {
				return PathInsideInput
			}
			return PathUndeclared
		case len(at) > len(path) && slices.Equal(at[:len(path)], path):
			return PathGroup
		default:
			common := 0
			for common < len(at)-1 && common < len(path) && at[common] == path[common] {
				common++
			}
			deepest = max(deepest, common)
		}
	}

	if s.allowsExtra[pathKey(path[:deepest])] {
		return PathAllowed
	}
	return PathUndeclared
}

// allowsExtra reports whether the object explicitly allows undeclared keys. Omitting additionalProperties does not
// count.
func (v view) allowsExtra() bool {
	return !v.closed() && slices.ContainsFunc(v, func(s *subschema) bool {
		return s.src.Field("additionalProperties") != nil || len(s.children["patternProperties"]) > 0
	})
}
