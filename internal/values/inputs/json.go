package inputs

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// MaxSchemaBytes is the size limit for values.schema.json.
const MaxSchemaBytes = 256 << 10

const (
	maxDepth    = 200 // levels of nesting, in the schema and in values
	maxDigits   = 200 // characters of a number in the schema
	maxExponent = 400 // exact arithmetic on larger exponents could exhaust memory
)

// node is a part of a schema.
type node = values.JSONNode

// object returns an object with one field, or none if value is nil.
func object(key string, value *node) *node {
	n := &node{Kind: values.JSONObject, Fields: map[string]*node{}}
	if value != nil {
		n.Set(key, value)
	}
	return n
}

// without returns n, or a shallow copy that lacks the key.
func without(n *node, key string) *node {
	if n.Field(key) == nil {
		return n
	}
	out := object("", nil)
	for _, k := range n.Keys {
		if k != key {
			out.Set(k, n.Fields[k])
		}
	}
	return out
}

// number converts the numbers of a schema for Convert: to int64 if they are whole, and otherwise to float64.
func number(n json.Number) any {
	if i, err := n.Int64(); err == nil {
		return i
	}
	f, _ := n.Float64()
	f = max(-math.MaxFloat64, min(math.MaxFloat64, f)) // JSON has no infinity
	if f == float64(int64(f)) && f < 1<<53 && f > -(1<<53) {
		return int64(f)
	}
	return f
}

// read parses a schema, limiting its depth and the size of its numbers.
func read(text []byte) (*node, error) {
	if !json.Valid(text) {
		return nil, notJSON(text)
	}
	parsed, err := values.ParseJSON(text)
	if err != nil {
		return nil, notJSON(text)
	}
	return parsed, checkLimits(parsed, text, 0)
}

// checkLimits rejects deep nesting, numbers with too many digits, and duplicate keys.
func checkLimits(n *node, text []byte, depth int) error {
	if depth > maxDepth {
		return invalidAtOffset(text, n.End, "nested deeper than %d levels", maxDepth)
	}
	if n.Kind == values.JSONNumber && !numberInRange(n.Text) {
		return invalidAtOffset(text, n.End, "number has too many digits")
	}
	for _, item := range n.Items {
		if err := checkLimits(item, text, depth+1); err != nil {
			return err
		}
	}
	for _, key := range n.Keys {
		field := n.Fields[key]
		if field.Repeated { // parsers disagree on which one wins
			return invalidAtOffset(text, field.Offset, "duplicate key %s", displayKey(key))
		}
		if err := checkLimits(field, text, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// numberInRange reports whether exact arithmetic on the number is cheap.
func numberInRange(number string) bool {
	if len(number) > maxDigits {
		return false
	}
	i := strings.IndexAny(number, "eE")
	if i < 0 {
		return true
	}
	exponent, err := strconv.Atoi(number[i+1:])
	return err == nil && exponent <= maxExponent && exponent >= -maxExponent
}

// magnitude returns the length of the number without exponent notation.
func magnitude(number string) int {
	n := len(number)
	if i := strings.IndexAny(number, "eE"); i >= 0 {
		exponent, _ := strconv.Atoi(number[i+1:])
		n += max(exponent, -exponent)
	}
	return n
}

// measureNode counts the values and string bytes in a node.
func measureNode(n *node) (count, bytes int) {
	if n == nil {
		return 0, 0
	}
	count = 1
	if n.Kind == values.JSONString {
		bytes = len(n.Text)
	}
	children := slices.Clone(n.Items)
	for key, field := range n.Fields {
		children, bytes = append(children, field), bytes+len(key)
	}
	for _, child := range children {
		c, b := measureNode(child)
		count, bytes = count+c, bytes+b
	}
	return count, bytes
}

// invalidAtOffset returns a schema error that names the line of a byte offset.
func invalidAtOffset(text []byte, offset int, format string, args ...any) *fault.Fault {
	offset = min(max(offset, 0), len(text))
	line := 1 + bytes.Count(text[:offset], []byte("\n"))
	return invalid("line "+strconv.Itoa(line), format, args...).WithPosition(fault.Position{Line: line})
}

// invalid returns a schema error with an optional place, which is usually a JSON pointer.
func invalid(place, format string, args ...any) *fault.Fault {
	subject := "values.schema.json"
	if place != "" {
		subject += " " + place
	}
	return fault.New(fault.Chart, "%s: %s", subject, fmt.Sprintf(format, args...)).WithPosition(fault.Position{Key: place})
}
