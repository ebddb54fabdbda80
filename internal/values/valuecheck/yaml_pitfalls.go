package valuecheck

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// booleanWords are the spellings of booleans that only YAML 1.1 has.
var booleanWords = map[string]bool{"y": true, "yes": true, "on": true, "n": false, "no": false, "off": false}

func (s scalar) isBooleanWord() bool {
	text, _ := s.written.(string)
	meaning, isWord := booleanWords[strings.ToLower(text)]
	return isWord && s.value == meaning // a flag may have replaced the file's value
}

// WordsOverText finds unquoted words such as no that replace a string in the chart's defaults. YAML reads them as booleans, and
// the user may have meant either type.
func (in Input) WordsOverText(schema *inputs.Schema) []Problem {
	return in.findScalars(func(s scalar) *Problem {
		if !s.isBooleanWord() {
			return nil
		}
		placeholder, _ := DefaultAt(schema.Outline(), s.path).(string)
		if placeholder == "" || schema.TypeAt(s.path) == inputs.TypeBoolean {
			return nil
		}
		return s.problem("is read as a boolean, but the chart's default is text",
			"put a word such as no or off in quotes; for a boolean, write true or false")
	})
}

// bareKeys finds keys without a value. YAML reads them as null, which removes the chart's map of defaults under that key.
func (in Input) bareKeys(schema *inputs.Schema) []Problem {
	return in.findScalars(func(s scalar) *Problem {
		if !s.isBareOverMap(schema) || in.removesEntries(s.path[:len(s.path)-1].Keys(), schema) {
			return nil
		}
		return s.problem("has no value, which removes all of the chart's defaults under it",
			"delete the line to keep the defaults, or write null to remove them")
	})
}

// removesEntries reports whether the chart's map at a path is a collection of entries, of which the values remove one with
// an explicit null. Charts document a bare key as another way to do that.
func (in Input) removesEntries(path []string, schema *inputs.Schema) bool {
	if len(path) == 0 {
		return false
	}
	removesOne := false
	for key, entry := range values.At[map[string]any](schema.Outline(), path...) {
		if _, isMap := entry.(map[string]any); !isMap {
			return false
		}
		entryPath := append(slices.Clip(path), key)
		value, isSet := values.Get(in.Values, entryPath)
		isExplicitNull := isSet && value == nil && values.At[string](in.Written, entryPath...) != ""
		removesOne = removesOne || isExplicitNull
	}
	return removesOne
}

func (s scalar) isBareOverMap(schema *inputs.Schema) bool {
	keys := s.path.Keys()
	inList := len(keys) < len(s.path) // a list replaces its default, so nothing in it is merged
	if s.value != nil || s.written != "" || inList {
		return false
	}
	defaults := values.At[map[string]any](schema.Outline(), keys...)
	return len(defaults) > 0 && !values.IsNullInChart(schema.Outline(), keys)
}
