package valuecheck

import (
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Retype returns a copy of a file's values with the types that the chart expects. A number becomes a string, spelled as it was
// written, if the chart expects a string. The strings "true" and "false" become booleans if the chart's default is a boolean.
// Empty secrets are left out. A string that has the same value in unchanged is not converted.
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
	return s.value // a boolean never becomes a string, because a template treats the string "off" as true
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

// isMeantAsText guesses whether the user meant a number as a string. It is called for a number that has no type in the schema,
// and that a template would not print as it was written, such as 1.10.
func (s scalar) isMeantAsText(text string, placeholder any) bool {
	path := s.path.String()
	if imageTag().MatchString(path) || IsStringEntry(s.path) {
		return true
	}
	switch placeholder := placeholder.(type) {
	case string:
		isFileMode := placeholder == "" && modeKey().MatchString(path) && octalMode().MatchString(text)
		return !isFileMode
	case nil: // without a default, only the key and the spelling distinguish a string from a number such as 0.50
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
