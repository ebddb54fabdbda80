package values

import (
	"bytes"
	"encoding/json"
	"strconv"
)

// JSONNode is a JSON value that preserves positions, the order of keys, and numbers as json.Number.
type JSONNode struct {
	Offset   int  // of its key, or of the value itself if it is an array item
	End      int  // of its first token
	Repeated bool // an earlier field of the object has the same key
	Scalar   any
	Keys     []string // each once
	Fields   map[string]*JSONNode
	Items    []*JSONNode
	IsArray  bool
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
	n := &JSONNode{Offset: at, End: int(d.InputOffset()), Scalar: t}
	switch t {
	case json.Delim('{'):
		n.Scalar, n.Fields = nil, map[string]*JSONNode{}
		for d.More() {
			key, err := d.Token()
			if err != nil {
				return nil, err
			}
			name, _ := key.(string)
			end := int(d.InputOffset())
			start := max(bytes.LastIndexByte(text[:max(end-1, 0)], '"'), 0)
			field, err := readJSON(d, text, start)
			if err != nil {
				return nil, err
			}
			if field.Repeated = n.Fields[name] != nil; !field.Repeated {
				n.Keys = append(n.Keys, name)
			}
			n.Fields[name] = field
		}
		_, err = d.Token()
	case json.Delim('['):
		n.Scalar, n.IsArray = nil, true
		for d.More() {
			item, err := readJSON(d, text, int(d.InputOffset()))
			if err != nil {
				return nil, err
			}
			n.Items = append(n.Items, item)
		}
		_, err = d.Token()
	}
	return n, err
}

// ItemsOf returns the items of the array under key, if there is one.
func (n *JSONNode) ItemsOf(key string) []*JSONNode {
	if list := n.Fields[key]; list != nil {
		return list.Items
	}
	return nil
}

// Text returns the node's value if it is a string.
func (n *JSONNode) Text() (string, bool) {
	if n == nil {
		return "", false
	}
	s, ok := n.Scalar.(string)
	return s, ok
}

// Value converts the node to a chart value.
func (n *JSONNode) Value() any {
	switch {
	case n == nil:
		return nil
	case n.Fields != nil:
		out := map[string]any{}
		for key, sub := range n.Fields {
			out[key] = sub.Value()
		}
		return out
	case n.IsArray:
		out := make([]any, len(n.Items))
		for i, sub := range n.Items {
			out[i] = sub.Value()
		}
		return out
	}
	if num, ok := n.Scalar.(json.Number); ok {
		if i, err := num.Int64(); err == nil {
			return i
		}
		f, _ := num.Float64() // out of range gives an infinity
		return f
	}
	return n.Scalar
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
