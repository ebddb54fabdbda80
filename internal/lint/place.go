package lint

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Well-known chart files.
const (
	chartFile  = "Chart.yaml"
	valuesFile = "values.yaml"
	schemaFile = "values.schema.json"
)

// position is a 1-based line and column. The zero value means unknown.
type position struct{ line, column int }

// positionAt converts a byte offset to a position.
func positionAt(text string, at int) position {
	at = min(max(at, 0), len(text))
	start := strings.LastIndexByte(text[:at], '\n') + 1
	return position{1 + strings.Count(text[:at], "\n"), 1 + len([]rune(text[start:at]))}
}

// jsonNode is a JSON value with the offset of its key, or its own offset in an array.
type jsonNode struct {
	offset  int
	scalar  any
	keys    []string
	fields  map[string]*jsonNode
	items   []*jsonNode
	isArray bool
}

func readJSON(d *json.Decoder, text []byte, at int) (*jsonNode, error) {
	t, err := d.Token()
	if err != nil {
		return nil, err
	}
	n := &jsonNode{offset: at, scalar: t}
	switch t {
	case json.Delim('{'):
		n.scalar, n.fields = nil, map[string]*jsonNode{}
		for d.More() {
			key, err := d.Token()
			if err != nil {
				return nil, err
			}
			name, _ := key.(string)
			end := int(d.InputOffset())
			start := max(bytes.LastIndexByte(text[:max(end-1, 0)], '"'), 0)
			if n.fields[name], err = readJSON(d, text, start); err != nil {
				return nil, err
			}
			n.keys = append(n.keys, name)
		}
		_, err = d.Token()
	case json.Delim('['):
		n.scalar, n.isArray = nil, true
		for d.More() {
			item, err := readJSON(d, text, int(d.InputOffset()))
			if err != nil {
				return nil, err
			}
			n.items = append(n.items, item)
		}
		_, err = d.Token()
	}
	return n, err
}

// schemaDoc is values.schema.json with positions.
type schemaDoc struct {
	text string
	root *jsonNode
}

// parseSchema parses a schema. Root is nil if the text is not JSON.
func parseSchema(text []byte) *schemaDoc {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	root, err := readJSON(d, text, 0)
	if err != nil {
		root = nil
	}
	return &schemaDoc{string(text), root}
}

// position returns the position of a node, which may be nil.
func (s *schemaDoc) position(n *jsonNode) position {
	if n == nil {
		return position{}
	}
	return positionAt(s.text, n.offset)
}

// pointer resolves a JSON pointer such as #/properties/a as far as it exists.
func (s *schemaDoc) pointer(pointer string) *jsonNode {
	n := s.root
	rest, ok := strings.CutPrefix(pointer, "#")
	if !ok || n == nil {
		return nil
	}
	for _, token := range strings.Split(strings.TrimPrefix(rest, "/"), "/") {
		if token == "" {
			continue
		}
		token = strings.ReplaceAll(strings.ReplaceAll(token, "~1", "/"), "~0", "~")
		next := n.fields[token]
		if next == nil {
			if i, err := strconv.Atoi(token); err == nil && i >= 0 && i < len(n.items) {
				next = n.items[i]
			}
		}
		if next == nil {
			return n
		}
		n = next
	}
	return n
}

// applicators are the keywords that apply subschemas to the same value.
var applicators = []string{"allOf", "anyOf", "oneOf", "if", "then", "else"}

// expand returns a schema and all subschemas that apply to the same value, following local references.
func (s *schemaDoc) expand(n *jsonNode) []*jsonNode { return s.gather(n, map[*jsonNode]bool{}, nil) }

func (s *schemaDoc) gather(n *jsonNode, seen map[*jsonNode]bool, out []*jsonNode) []*jsonNode {
	if n == nil || n.fields == nil || seen[n] {
		return out
	}
	seen[n] = true
	out = append(out, n)
	if to, ok := n.fields["$ref"].text(); ok {
		out = s.gather(s.pointer(to), seen, out)
	}
	for _, key := range applicators {
		out = s.gather(n.fields[key], seen, out)
		for _, item := range n.itemsOf(key) {
			out = s.gather(item, seen, out)
		}
	}
	return out
}

// property returns the first declaration of a path, or nil.
func (s *schemaDoc) property(path []string) *jsonNode {
	if all := s.properties(path); len(all) > 0 {
		return all[0]
	}
	return nil
}

// properties returns every declaration of a path.
func (s *schemaDoc) properties(path []string) []*jsonNode {
	at := s.expand(s.root)
	var last []*jsonNode
	for _, key := range path {
		last = nil
		seen := map[*jsonNode]bool{}
		var next []*jsonNode
		for _, n := range at {
			properties := n.fields["properties"]
			if properties == nil || properties.fields[key] == nil {
				continue
			}
			last = append(last, properties.fields[key])
			next = s.gather(properties.fields[key], seen, next)
		}
		if last == nil {
			return nil
		}
		at = next
	}
	return last
}

// walk visits the node and its descendants with their paths.
func (n *jsonNode) walk(path []string, visit func(path []string, n *jsonNode)) {
	if n == nil || len(path) > 200 {
		return
	}
	visit(path, n)
	for _, key := range n.keys {
		n.fields[key].walk(append(path[:len(path):len(path)], key), visit)
	}
	for i, item := range n.items {
		item.walk(append(path[:len(path):len(path)], strconv.Itoa(i)), visit)
	}
}

// yamlDoc is a YAML file with positions.
type yamlDoc struct{ root *yaml.Node }

// parseYAML parses a file. An invalid file is treated as empty.
func parseYAML(text []byte) *yamlDoc {
	var n yaml.Node
	if yaml.Unmarshal(text, &n) != nil || len(n.Content) == 0 {
		return &yamlDoc{}
	}
	return &yamlDoc{n.Content[0]}
}

// position returns the position of a path's key, or of its nearest existing parent.
func (y *yamlDoc) position(path []string) position {
	at, _ := y.find(path)
	return at
}

// find is like Position, and also returns how many elements of the path exist.
func (y *yamlDoc) find(path []string) (at position, depth int) {
	if y.root == nil {
		return at, 0
	}
	trail, _ := descend(y.root, "["+strings.Join(path, "][")+"]")
	for _, n := range trail {
		at = position{n.Line, n.Column}
	}
	return at, len(trail)
}

// walkKeys visits every mapping key. It does not follow aliases.
func (y *yamlDoc) walkKeys(visit func(key *yaml.Node, path []string)) { walkKeys(y.root, nil, visit) }

func walkKeys(n *yaml.Node, path []string, visit func(*yaml.Node, []string)) {
	if n == nil || len(path) > 200 {
		return
	}
	switch n.Kind {
	case yaml.MappingNode:
		for i := 0; i+1 < len(n.Content); i += 2 {
			at := append(slices.Clone(path), n.Content[i].Value)
			visit(n.Content[i], at)
			walkKeys(n.Content[i+1], at, visit)
		}
	case yaml.SequenceNode:
		for _, item := range n.Content {
			walkKeys(item, append(slices.Clone(path), "[]"), visit)
		}
	}
}
