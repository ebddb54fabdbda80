package inputs

import (
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strconv"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

// Validate returns all schema violations, sorted and unique. They never contain a value.
//
// The zaentrum key is skipped unless the schema declares it, so that additionalProperties: false does not reject the
// platform values.
func (s *Schema) Validate(tree map[string]any) values.Errors { return s.ValidateAt("", tree) }

// ValidateAt is Validate for a subchart's values. at is the subchart's path, which prefixes the reported paths.
func (s *Schema) ValidateAt(at string, tree map[string]any) values.Errors {
	if s == nil || s.compiled == nil {
		return nil
	}
	if _, exists := tree[v1alpha1.PlatformKey]; exists && !s.declaresPlatform {
		tree = maps.Clone(tree)
		delete(tree, v1alpha1.PlatformKey)
	}
	if where, what := checkJSON(tree, nil); what != "" {
		return values.Errors{{Path: dotted(at, tree, where), Message: what}}
	}
	return s.validate(at, tree)
}

func (s *Schema) validate(at string, tree map[string]any) (found values.Errors) {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer func() {
		switch recover().(type) {
		case nil:
		case exhausted:
			found = values.Errors{{ID: v1alpha1.DetailTooComplex, Path: rootLabel(at), Message: "validating against the schema takes too long"}}
		default:
			found = values.Errors{{Path: rootLabel(at), Message: "cannot be validated against the schema"}}
		}
	}()
	length, empty := longest(tree)
	s.meter.start(length)
	err := s.compiled.schema.Validate(tree)
	if err == nil {
		return nil
	}
	return s.explainValues(&reader{s.compiled.index, tree, empty}, at, tree, err)
}

// rootLabel names the root of the values in messages.
func rootLabel(at string) string {
	if at == "" {
		return "values"
	}
	return displayPath(at)
}

// checkJSON returns the location and description of the first value that the validator cannot handle safely.
func checkJSON(v any, at []string) (where []string, what string) {
	if len(at) > maxDepth {
		return nil, "nested deeper than " + strconv.Itoa(maxDepth) + " levels"
	}

	switch v := v.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if where, what = checkJSON(v[key], append(at, key)); what != "" {
				break
			}
		}
	case []any:
		for i := 0; i < len(v) && what == ""; i++ {
			where, what = checkJSON(v[i], append(at, strconv.Itoa(i)))
		}
	case json.Number:
		if !numberInRange(string(v)) {
			return at, "is a number with too many digits"
		}
		if _, err := v.Float64(); err != nil {
			return at, "is not a valid JSON number"
		}
	case float64:
		if math.IsNaN(v) || math.IsInf(v, 0) {
			return at, "is not a valid JSON number"
		}
	default:
		if typeOf(v) == "" {
			return at, "is not a JSON value"
		}
	}

	return where, what
}
