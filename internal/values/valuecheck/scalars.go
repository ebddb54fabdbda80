package valuecheck

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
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

// Retype returns a copy of a file's values in which a number is its text if the chart expects a string, and the text true
// or false is a boolean if the chart's default is one. Strings that are the same in unchanged stay strings.
func Retype(tree, written, unchanged map[string]any, schema *inputs.Schema) map[string]any {
	if schema == nil {
		return values.CloneTree(tree)
	}
	out, _ := mapScalars(scalar{value: tree, written: written}, func(s scalar) any {
		switch v := s.value.(type) {
		case int64:
			return s.retypeNumber(strconv.FormatInt(v, 10), schema)
		case float64:
			return s.retypeNumber(strconv.FormatFloat(v, 'f', -1, 64), schema)
		case string:
			if s.path.In(unchanged) != v {
				return s.retypeText(v, schema)
			}
		}
		return s.value // never a boolean's text, because "off" is true to a template
	}).(map[string]any)
	return out
}

var (
	imageTag  = lazy.Regexp(`(?i)image\.?tag$`)
	modeKey   = lazy.Regexp(`(?i)mode$`)
	octalMode = lazy.Regexp(`^0o?[0-7]{3,4}$`)
)

// retypeNumber returns the number or its text. printed is how a template would print the number.
func (s scalar) retypeNumber(printed string, schema *inputs.Schema) any {
	text, isUnquoted := s.written.(string)
	if !isUnquoted {
		text = printed
	}
	kind := schema.TypeAt(s.path)
	if kind == inputs.TypeString {
		return text
	}
	hasOtherType := kind != "" && kind != inputs.TypeJSON
	if text == printed || hasOtherType {
		return s.value
	}

	placeholder, overString := defaultAt(schema.Outline(), s.path).(string)
	isFileMode := placeholder == "" && modeKey().MatchString(s.path.String()) && octalMode().MatchString(text)
	if (overString && !isFileMode) || imageTag().MatchString(s.path.String()) {
		return text
	}
	return s.value
}

func (s scalar) retypeText(text string, schema *inputs.Schema) any {
	isTrue := strings.EqualFold(text, "true")
	if !isTrue && !strings.EqualFold(text, "false") {
		return text
	}
	if _, overBoolean := defaultAt(schema.Outline(), s.path).(bool); !overBoolean {
		return text
	}
	if kind := schema.TypeAt(s.path); kind != "" && kind != inputs.TypeBoolean {
		return text
	}
	return isTrue
}

// booleanWords are the spellings of booleans that only YAML 1.1 has.
var booleanWords = map[string]bool{"y": true, "yes": true, "on": true, "n": false, "no": false, "off": false}

// misreadScalars finds the unquoted scalars for which either reading can be the wrong one.
func (in Input) misreadScalars(schema *inputs.Schema) (problems []Problem) {
	mapScalars(scalar{value: in.Values, written: in.Written}, func(s scalar) any {
		if s.isWordOverText(schema) {
			problems = append(problems, Problem{
				Path:    s.path,
				Message: s.path.String() + " is read as a boolean, but the chart's default is text",
				Hint:    "put a word such as no or off in quotes; for a boolean, write true or false",
			})
		}
		if s.isBareOverMap(schema) {
			problems = append(problems, Problem{
				Path:    s.path,
				Message: s.path.String() + " has no value, which removes all of the chart's defaults under it",
				Hint:    "delete the line to keep the defaults, or write null to remove them",
			})
		}
		return nil
	})
	return problems
}

func (s scalar) isWordOverText(schema *inputs.Schema) bool {
	text, _ := s.written.(string)
	meaning, isWord := booleanWords[strings.ToLower(text)]
	if !isWord || s.value != meaning { // a flag may have replaced it
		return false
	}
	placeholder, _ := defaultAt(schema.Outline(), s.path).(string)
	return placeholder != "" && schema.TypeAt(s.path) != inputs.TypeBoolean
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

// defaultAt returns the placeholder at a path in an outline. An index stands for any item, so the result is nil if the
// items of the default list differ in type there.
func defaultAt(outline any, path values.IndexedPath) any {
	if len(path) == 0 {
		return outline
	}
	if _, isIndex := path[0].(int); !isIndex {
		return defaultAt(path[:1].In(outline), path[1:])
	}

	var common any
	items, _ := outline.([]any)
	for _, item := range items {
		placeholder := defaultAt(item, path[1:])
		if common == nil {
			common = placeholder
		} else if placeholder != nil && reflect.TypeOf(placeholder) != reflect.TypeOf(common) {
			return nil
		}
	}
	return common
}
