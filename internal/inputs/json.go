package inputs

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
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

type kind int

const (
	kindNull kind = iota
	kindBool
	kindNumber
	kindString
	kindArray
	kindObject
)

// node is a JSON value that preserves key order.
type node struct {
	kind   kind
	truth  bool             // of a bool
	text   string           // of a string; a number as written
	items  []*node          // of an array
	keys   []string         // of an object, in document order, each once
	fields map[string]*node // of an object
}

// object returns an object with one field, or none if value is nil.
func object(key string, value *node) *node {
	n := &node{kind: kindObject, fields: map[string]*node{}}
	if value != nil {
		n.set(key, value)
	}
	return n
}

func (n *node) set(key string, value *node) {
	if n.fields[key] == nil {
		n.keys = append(n.keys, key)
	}
	n.fields[key] = value
}

// without returns n, or a shallow copy that lacks the key.
func (n *node) without(key string) *node {
	if n.field(key) == nil {
		return n
	}
	out := object("", nil)
	for _, k := range n.keys {
		if k != key {
			out.set(k, n.fields[k])
		}
	}
	return out
}

func (n *node) field(key string) *node {
	if n == nil || n.kind != kindObject {
		return nil
	}
	return n.fields[key]
}

func (n *node) str(key string) (string, bool) {
	if f := n.field(key); f != nil && f.kind == kindString {
		return f.text, true
	}
	return "", false
}

func (n *node) isTrue(key string) bool {
	f := n.field(key)
	return f != nil && f.kind == kindBool && f.truth
}

// value converts the node to Go values, with numbers as int64 or float64.
func (n *node) value() any { return n.convert(number) }

// raw is like value, but keeps numbers as json.Number for exact comparison.
func (n *node) raw() any { return n.convert(func(n json.Number) any { return n }) }

func (n *node) convert(number func(json.Number) any) any {
	switch n.kind {
	case kindBool:
		return n.truth
	case kindNumber:
		return number(json.Number(n.text))
	case kindString:
		return n.text
	case kindArray:
		out := make([]any, len(n.items))
		for i, item := range n.items {
			out[i] = item.convert(number)
		}
		return out
	case kindObject:
		out := make(map[string]any, len(n.keys))
		for _, key := range n.keys {
			out[key] = n.fields[key].convert(number)
		}
		return out
	default:
		return nil
	}
}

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
	var whole json.RawMessage
	if err := json.Unmarshal(text, &whole); err != nil {
		return nil, notJSON(text, err)
	}
	parsed, err := values.ParseJSON(text)
	if err != nil {
		return nil, notJSON(text, err)
	}
	return newNode(parsed, text, 0)
}

func newNode(parsed *values.JSONNode, text []byte, depth int) (*node, error) {
	if depth > maxDepth {
		return nil, invalid(line(text, int64(parsed.End)), "nested deeper than %d levels", maxDepth)
	}
	n := &node{}
	switch v := parsed.Scalar.(type) {
	case bool:
		n.kind, n.truth = kindBool, v
	case string:
		n.kind, n.text = kindString, v
	case json.Number:
		if n.kind, n.text = kindNumber, string(v); !numberInRange(n.text) {
			return nil, invalid(line(text, int64(parsed.End)), "number has too many digits")
		}
	}
	if parsed.IsArray {
		n.kind = kindArray
	} else if parsed.Fields != nil {
		n = object("", nil)
	}
	for _, item := range parsed.Items {
		child, err := newNode(item, text, depth+1)
		if err != nil {
			return nil, err
		}
		n.items = append(n.items, child)
	}
	for _, key := range parsed.Keys {
		field := parsed.Fields[key]
		if field.Repeated { // parsers disagree on which one wins
			return nil, invalid(line(text, int64(field.Offset)), "duplicate key %s", displayKey(key))
		}
		child, err := newNode(field, text, depth+1)
		if err != nil {
			return nil, err
		}
		n.set(key, child)
	}
	return n, nil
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

// bulk counts the values and string bytes in the node.
func (n *node) bulk() (values, bytes int) {
	if n == nil {
		return 0, 0
	}
	values = 1
	if n.kind == kindString {
		bytes = len(n.text)
	}
	inside := func(n *node) {
		v, b := n.bulk()
		values += v
		bytes += b
	}
	for _, item := range n.items {
		inside(item)
	}
	for _, key := range n.keys {
		bytes += len(key)
		inside(n.fields[key])
	}
	return values, bytes
}

func notJSON(text []byte, err error) error {
	place := ""
	var syntax *json.SyntaxError
	if errors.As(err, &syntax) {
		place = line(text, syntax.Offset)
	}
	return invalid(place, "not valid JSON")
}

// line formats an offset as "line N".
func line(text []byte, offset int64) string {
	offset = min(max(offset, 0), int64(len(text)))
	return "line " + strconv.Itoa(1+bytes.Count(text[:offset], []byte("\n")))
}

// invalid returns a schema error with an optional location.
func invalid(place, format string, args ...any) *fault.Fault {
	if place != "" {
		place = " " + place
	}
	return fault.New(fault.Chart, "values.schema.json"+strings.ReplaceAll(place, "%", "%%")+": "+format, args...)
}
