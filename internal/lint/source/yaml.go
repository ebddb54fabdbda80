package source

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// YAMLDoc is a YAML file with positions.
type YAMLDoc struct{ root *yaml.Node }

// ParseYAML parses a file. An invalid file is treated as empty.
func ParseYAML(text []byte) *YAMLDoc {
	var n yaml.Node
	if yaml.Unmarshal(text, &n) != nil || len(n.Content) == 0 {
		return &YAMLDoc{}
	}
	return &YAMLDoc{n.Content[0]}
}

// Position returns the position of a path's key, or of its nearest existing parent.
func (y *YAMLDoc) Position(path []string) Position {
	at, _ := y.find(path)
	return at
}

// find is like Position, and also returns how many elements of the path exist.
func (y *YAMLDoc) find(path []string) (at Position, depth int) {
	if y.root == nil {
		return at, 0
	}
	trail, _ := descend(y.root, "["+strings.Join(path, "][")+"]")
	for _, n := range trail {
		at = Position{n.Line, n.Column}
	}
	return at, len(trail)
}

// WalkKeys visits every mapping key. It does not follow aliases.
func (y *YAMLDoc) WalkKeys(visit func(key *yaml.Node, path []string)) { walkKeys(y.root, nil, visit) }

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

// FirstNonObject returns the line of the first document that is not a mapping.
func FirstNonObject(text string) int {
	for _, doc := range documents(text) {
		if doc.Kind != yaml.MappingNode && doc.Tag != "!!null" {
			return doc.Line
		}
	}
	return 0
}

// maxDocuments limits the objects parsed from one template, including List items.
const maxDocuments = 2000

// documents parses the objects in rendered text, expanding Lists, up to the first syntax error.
func documents(text string) []*yaml.Node {
	var out []*yaml.Node
	left := maxDocuments
	d := yaml.NewDecoder(strings.NewReader(text))
	for left > 0 {
		var n yaml.Node
		if d.Decode(&n) != nil {
			break
		}
		if len(n.Content) > 0 {
			out = appendObjects(out, n.Content[0], &left)
		}
	}
	return out
}

// appendObjects appends an object or the items of a List. The limit also stops Lists that contain themselves.
func appendObjects(out []*yaml.Node, n *yaml.Node, left *int) []*yaml.Node {
	if *left--; *left < 0 {
		return out
	}
	items := child(n, "items")
	if valueOf(child(n, "kind")) != "List" || items == nil {
		return append(out, n)
	}
	for _, item := range items.Content {
		out = appendObjects(out, item, left)
	}
	return out
}

// entries returns the keys and values of a mapping node, and nothing for other nodes.
func entries(n *yaml.Node) map[*yaml.Node]*yaml.Node {
	if n != nil && n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	out := map[*yaml.Node]*yaml.Node{}
	if n == nil || n.Kind != yaml.MappingNode {
		return out
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		out[n.Content[i]] = n.Content[i+1]
	}
	return out
}

func keyOf(n *yaml.Node, name string) *yaml.Node {
	for key := range entries(n) {
		if key.Value == name {
			return key
		}
	}
	return nil
}

func child(n *yaml.Node, name string) *yaml.Node { return entries(n)[keyOf(n, name)] }

func valueOf(n *yaml.Node) string {
	if n == nil {
		return ""
	}
	return n.Value
}

// FieldPath appends a key to a field path.
func FieldPath(path, key string) string {
	if strings.ContainsAny(key, "./ ") {
		return path + "[" + key + "]"
	}
	return strings.TrimPrefix(path+"."+key, ".")
}

// descend follows a field path as far as it exists. It returns the key and item nodes on the way, and the last key.
func descend(n *yaml.Node, path string) (trail []*yaml.Node, key string) {
	for path != "" {
		var at, next *yaml.Node
		var rest string
		if n.Kind == yaml.AliasNode {
			n = n.Alias
		}

		if n.Kind == yaml.SequenceNode {
			inside, after, ok := strings.Cut(strings.TrimPrefix(path, "["), "]")
			i, err := strconv.Atoi(inside)
			if !ok || err != nil || i < 0 || i >= len(n.Content) {
				return trail, key
			}
			at, next, rest, key = n.Content[i], n.Content[i], after, ""
		} else {
			// Prefer the longest key, since one can be a prefix of another.
			all := entries(n)
			for _, k := range slices.SortedFunc(maps.Keys(all), func(a, b *yaml.Node) int { return len(b.Value) - len(a.Value) }) {
				if after, ok := cutKey(path, k.Value); ok {
					at, next, rest, key = k, all[k], after, k.Value
					break
				}
			}
		}

		if at == nil {
			return trail, key
		}

		trail, n, path = append(trail, at), next, rest
	}

	return trail, key
}

// cutKey removes key from the start of path.
func cutKey(path, key string) (rest string, ok bool) {
	if rest, ok = strings.CutPrefix(path, "["+key+"]"); ok {
		return rest, true
	}
	rest, ok = strings.CutPrefix(strings.TrimPrefix(path, "."), key)
	return rest, ok && key != "" && (rest == "" || rest[0] == '.' || rest[0] == '[')
}
