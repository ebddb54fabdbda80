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

// Retype returns a copy of a file's values in which a number is its text if the chart expects a string, and the text true
// or false is a boolean if the chart's default is one. Empty secrets are left out. Strings that are the same in unchanged
// stay as they are.
func Retype(tree, written, unchanged map[string]any, schema *inputs.Schema) map[string]any {
	if schema == nil {
		return values.CloneTree(tree)
	}
	out, _ := mapScalars(scalar{value: tree, written: written}, func(s scalar) any {
		if text, isText := s.value.(string); isText && s.path.In(unchanged) == text {
			return text
		}
		return s.retype(schema)
	}).(map[string]any)
	dropEmptySecrets(out, unchanged, schema)
	return out
}

// dropEmptySecrets removes the placeholders that a Helm values file has for its secrets.
func dropEmptySecrets(tree, unchanged map[string]any, schema *inputs.Schema) {
	for _, in := range schema.Inputs() {
		if !in.Secret || in.Unaddressable {
			continue
		}
		path := strings.Split(in.Path, ".")
		if values.At[any](tree, path...) == "" && values.At[any](unchanged, path...) != "" {
			values.Delete(tree, path)
		}
	}
}

func (s scalar) retype(schema *inputs.Schema) any {
	if printed, isNumber := s.printedNumber(); isNumber {
		return s.retypeNumber(printed, schema)
	}
	if text, isText := s.value.(string); isText {
		return s.retypeText(text, schema)
	}
	return s.value // never a boolean's text, because "off" is true to a template
}

// printedNumber returns how a template would print a number.
func (s scalar) printedNumber() (_ string, isNumber bool) {
	switch v := s.value.(type) {
	case int64:
		return strconv.FormatInt(v, 10), true
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64), true
	}
	return "", false
}

// numberText returns a number as it was written.
func (s scalar) numberText(printed string) string {
	if text, isUnquoted := s.written.(string); isUnquoted {
		return text
	}
	return printed
}

var (
	imageTag    = lazy.Regexp(`(?i)image\.?tag$`)
	versionKey  = lazy.Regexp(`(?i:(^|[._-])(version|tag))$|(Version|Tag)$`)
	modeKey     = lazy.Regexp(`(?i)mode$`)
	octalMode   = lazy.Regexp(`^0o?[0-7]{3,4}$`)
	permissions = lazy.Regexp(`(?i)mode|chmod|perm|mask`)
	paddedCode  = lazy.Regexp(`^0[0-9]{2,}$`)
	// stringsKey matches the keys of the maps and lists in which Kubernetes takes only strings.
	stringsKey = lazy.Regexp(`(?i)(annotations|labels|selector|envs?|environment|env(ironment)?_?var(iable)?s|args|command)$`)
)

// IsStringEntry reports whether a path leads to an entry of a free-form map or list of strings, such as an annotation, a
// variable or an argument. Charts write a variable as NAME: text, as NAME: {value: text} or as a list item with a value.
func IsStringEntry(path values.IndexedPath) bool {
	isCollection := func(fromEnd int) bool {
		if len(path) <= fromEnd {
			return false
		}
		key, _ := path[len(path)-1-fromEnd].(string)
		return stringsKey().MatchString(key)
	}
	return isCollection(1) || (isCollection(2) && path[len(path)-1] == "value")
}

// retypeNumber returns the number or its text. printed is how a template would print the number.
func (s scalar) retypeNumber(printed string, schema *inputs.Schema) any {
	text := s.numberText(printed)
	kind := schema.TypeAt(s.path)
	if kind == inputs.TypeString {
		return text
	}
	hasOtherType := kind != "" && kind != inputs.TypeJSON
	if text == printed || hasOtherType {
		return s.value
	}
	if s.isMeantAsText(text, DefaultAt(schema.Outline(), s.path)) {
		return text
	}
	return s.value
}

// isMeantAsText decides for a number that would print differently, and has no type in the schema.
func (s scalar) isMeantAsText(text string, placeholder any) bool {
	path := s.path.String()
	if imageTag().MatchString(path) || IsStringEntry(s.path) {
		return true
	}
	switch placeholder := placeholder.(type) {
	case string:
		isFileMode := placeholder == "" && modeKey().MatchString(path) && octalMode().MatchString(text)
		return !isFileMode
	case nil: // without a default, only the key and the form can tell text from a number such as 0.50
		isCode := paddedCode().MatchString(text) && !permissions().MatchString(path)
		return isCode || versionKey().MatchString(path)
	}
	return false
}

func (s scalar) retypeText(text string, schema *inputs.Schema) any {
	isTrue := strings.EqualFold(text, "true")
	if !isTrue && !strings.EqualFold(text, "false") {
		return text
	}
	if _, overBoolean := DefaultAt(schema.Outline(), s.path).(bool); !overBoolean {
		return text
	}
	if kind := schema.TypeAt(s.path); kind != "" && kind != inputs.TypeBoolean {
		return text
	}
	return isTrue
}

// booleanWords are the spellings of booleans that only YAML 1.1 has.
var booleanWords = map[string]bool{"y": true, "yes": true, "on": true, "n": false, "no": false, "off": false}

func (s scalar) isBooleanWord() bool {
	text, _ := s.written.(string)
	meaning, isWord := booleanWords[strings.ToLower(text)]
	return isWord && s.value == meaning // a flag may have replaced it
}

// WordsOverText finds the unquoted words such as no, for which either reading can be the wrong one.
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

// bareKeys finds the keys that remove a map of defaults only because nothing follows them.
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

// DefaultAt returns the placeholder at a path in an outline. An index stands for any item, so the result is nil if the
// items of the default list differ in type there.
func DefaultAt(outline any, path values.IndexedPath) any {
	if len(path) == 0 {
		return outline
	}
	if _, isIndex := path[0].(int); !isIndex {
		return DefaultAt(path[:1].In(outline), path[1:])
	}

	var common any
	items, _ := outline.([]any)
	for _, item := range items {
		placeholder := DefaultAt(item, path[1:])
		if common == nil {
			common = placeholder
		} else if placeholder != nil && reflect.TypeOf(placeholder) != reflect.TypeOf(common) {
			return nil
		}
	}
	return common
}
