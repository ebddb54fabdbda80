package inputs

import (
	"bytes"
	"encoding/json"
	"slices"

	kjson "sigs.k8s.io/json"
)

// notJSON describes the first syntax error, without quoting the text.
func notJSON(text []byte) error {
	valid := validPrefix(text)
	return invalidAtOffset(text, valid, "not valid JSON: %s", syntaxCause(text[:valid], text[valid:]))
}

// validPrefix returns the length of the longest start of text that JSON can begin with. It does not use encoding/json,
// whose offsets differ between versions of Go.
func validPrefix(text []byte) int {
	terminated := append(slices.Clip(text), 0) // invalid in every position
	err := kjson.UnmarshalCaseSensitivePreserveInts(terminated, new(any))
	_, read := kjson.SyntaxErrorOffset(err)
	return int(read) - 1
}

// syntaxCause explains why rest cannot follow valid. It tries what could, since a parser's wording may change.
func syntaxCause(valid, rest []byte) string {
	if len(rest) == 0 {
		return "a closing bracket or quote is missing"
	}

	allows := func(next string) bool {
		text := append(slices.Clip(valid), next...)
		return validPrefix(text) == len(text)
	}
	afterComma := bytes.HasSuffix(bytes.TrimSpace(valid), []byte(","))
	isClosing := rest[0] == '}' || rest[0] == ']'
	switch {
	case allows("any text"):
		return "a string has no closing quote, or contains a tab"
	case allows(`\`):
		return "a backslash must be doubled"
	case afterComma && isClosing:
		return "remove the comma before the closing bracket"
	case rest[0] == '/' || rest[0] == '#':
		return "comments are not allowed"
	case json.Valid(valid):
		return "text follows the last bracket"
	case allows(`,"key":`):
		return "expected a comma or }"
	case allows(","):
		return "expected a comma or ]"
	case allows(":"):
		return "expected a colon"
	case allows(`"key":`):
		return "expected a key in double quotes"
	default:
		return "expected a value, such as a string in double quotes"
	}
}
