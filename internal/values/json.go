package values

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"iter"
	"strconv"
)

// JSONKind is the type of a JSONNode.
type JSONKind int

// The kinds of JSON values.
const (
	JSONNull JSONKind = iota
	JSONBool
	JSONNumber
	JSONString
	JSONArray
	JSONObject
)

// JSONNode is a JSON value that preserves positions, the order of keys, and numbers as they are written.
type JSONNode struct {
	Kind   JSONKind
	Bool   bool
	Text   string // of a string or a number
	Items  []*JSONNode
	Keys   []string // in document order, each once
	Fields map[string]*JSONNode

	Offset   int  // of its key, or of the value itself if it is an array item
	End      int  // of its first token
	Repeated bool // an earlier field of the object has the same key
}

// ParseJSON parses the first JSON value in text. Its error may quote the text.
func ParseJSON(text []byte) (*JSONNode, error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	return readJSON(d, text, 0)
}

func readJSON(d *json.Decoder, text []byte, at int) (*JSONNode, error) {
	t, err := d.Token()
	if err != nil {
		return nil, err
	}
	n := &JSONNode{Offset: at, End: int(d.InputOffset())}
	switch t := t.(type) {
	case bool:
		n.Kind, n.Bool = JSONBool, t
	case json.Number:
		n.Kind, n.Text = JSONNumber, string(t)
	case string:
		n.Kind, n.Text = JSONString, t
	case json.Delim:
		if n.Kind = JSONArray; t == '{' {
			n.Kind, n.Fields = JSONObject, map[string]*JSONNode{}
		}
		for d.More() {
			if err := n.readEntry(d, text); err != nil {
				return nil, err
			}
		}
		_, err = d.Token()
	}
	return n, err
}

// readEntry reads the next item of an array or field of an object.
func (n *JSONNode) readEntry(d *json.Decoder, text []byte) error {
	if n.Kind == JSONArray {
		item, err := readJSON(d, text, int(d.InputOffset()))
		n.Items = append(n.Items, item)
		return err
	}
	key, err := d.Token()
	if err != nil {
		return err
	}
	name, _ := key.(string)
	start := max(bytes.LastIndexByte(text[:max(d.InputOffset()-1, 0)], '"'), 0)
	field, err := readJSON(d, text, start)
	if err != nil {
		return err
	}
	field.Repeated = n.Fields[name] != nil
	n.Set(name, field)
	return nil
}

// Set adds or replaces a field of an object.
func (n *JSONNode) Set(key string, value *JSONNode) {
	if n.Fields[key] == nil {
		n.Keys = append(n.Keys, key)
	}
	n.Fields[key] = value
}

// Field returns nil unless n is an object that has the key. n may be nil.
func (n *JSONNode) Field(key string) *JSONNode {
	if n == nil {
		return nil
	}
	return n.Fields[key]
}

// Child returns the field or item that an escaped segment of a JSON pointer names, or nil.
func (n *JSONNode) Child(segment string) *JSONNode {
	if i, err := strconv.Atoi(segment); err == nil && n != nil && i >= 0 && i < len(n.Items) {
		return n.Items[i]
	}
	return n.Field(jsontext.Pointer("/" + segment).LastToken())
}

// Is reports whether n exists and has the kind.
func (n *JSONNode) Is(kind JSONKind) bool { return n != nil && n.Kind == kind }

// IsTrue reports whether n is the boolean true.
func (n *JSONNode) IsTrue() bool { return n.Is(JSONBool) && n.Bool }

// IsFalse reports whether n is the boolean false.
func (n *JSONNode) IsFalse() bool { return n.Is(JSONBool) && !n.Bool }

// AsString returns the node's value if it is a string.
func (n *JSONNode) AsString() (string, bool) {
	if !n.Is(JSONString) {
		return "", false
	}
	return n.Text, true
}

// AsNumber returns the node's value if it is a number, and "" otherwise.
func (n *JSONNode) AsNumber() json.Number {
	if !n.Is(JSONNumber) {
		return ""
	}
	return json.Number(n.Text)
}

// ItemsOf returns the items of the array under key, if there is one.
func (n *JSONNode) ItemsOf(key string) []*JSONNode {
	if list := n.Field(key); list != nil {
		return list.Items
	}
	return nil
}

// StringsOf yields the strings in the array under key.
func (n *JSONNode) StringsOf(key string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, item := range n.ItemsOf(key) {
			if item.Kind == JSONString && !yield(item.Text) {
				return
			}
		}
	}
}

// Value converts the node to a chart value.
func (n *JSONNode) Value() any {
	return n.Convert(func(number json.Number) any {
		if i, err := number.Int64(); err == nil {
			return i
		}
		f, _ := number.Float64() // out of range gives an infinity
		return f
	})
}

// Raw is like Value, but keeps numbers as json.Number for exact comparison.
func (n *JSONNode) Raw() any { return n.Convert(func(number json.Number) any { return number }) }

// Convert is like Value, with another conversion for numbers.
func (n *JSONNode) Convert(number func(json.Number) any) any {
	if n == nil {
		return nil
	}
	switch n.Kind {
	case JSONBool:
		return n.Bool
	case JSONNumber:
		return number(json.Number(n.Text))
	case JSONString:
		return n.Text
	case JSONArray:
		out := make([]any, len(n.Items))
		for i, item := range n.Items {
			out[i] = item.Convert(number)
		}
		return out
	case JSONObject:
		out := make(map[string]any, len(n.Fields))
		for key, field := range n.Fields {
			out[key] = field.Convert(number)
		}
		return out
	default:
		return nil
	}
}

// Walk visits the node and its descendants with their paths.
func (n *JSONNode) Walk(path []string, visit func(path []string, n *JSONNode)) {
	if n == nil || len(path) > maxDepth {
		return
	}
	visit(path, n)
	for _, key := range n.Keys {
		n.Fields[key].Walk(append(path[:len(path):len(path)], key), visit)
	}
	for i, item := range n.Items {
		item.Walk(append(path[:len(path):len(path)], strconv.Itoa(i)), visit)
	}
}
