package source

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// JSONNode is a part of a schema.
type JSONNode = values.JSONNode

// SchemaDoc is values.schema.json with positions.
type SchemaDoc struct {
	text string
	Root *JSONNode
}

// ParseSchema parses a schema. Root is nil if the text is not JSON.
func ParseSchema(text []byte) *SchemaDoc {
	root, err := values.ParseJSON(text)
	if err != nil {
		root = nil
	}
	return &SchemaDoc{string(text), root}
}

// Position returns the position of a node, which may be nil.
func (s *SchemaDoc) Position(n *JSONNode) Position {
	if n == nil {
		return Position{}
	}
	return PositionAt(s.text, n.Offset)
}

// Pointer resolves a JSON pointer such as #/properties/a to its node or, if that is missing, to the nearest existing
// parent.
func (s *SchemaDoc) Pointer(pointer string) *JSONNode {
	n := s.Root
	rest, ok := strings.CutPrefix(pointer, "#")
	if !ok || n == nil {
		return nil
	}
	for token := range strings.SplitSeq(strings.TrimPrefix(rest, "/"), "/") {
		if token == "" {
			continue
		}
		next := n.Child(token)
		if next == nil {
			return n
		}
		n = next
	}
	return n
}

// applicators are the keywords that apply subschemas to the same value.
var applicators = []string{"allOf", "anyOf", "oneOf", "if", "then", "else"}

// Expand returns schemas and all subschemas that apply to the same value, following local references.
func (s *SchemaDoc) Expand(nodes ...*JSONNode) []*JSONNode {
	return s.gather(nodes, func(n *JSONNode) (next []*JSONNode) {
		for _, key := range applicators {
			next = append(append(next, n.Fields[key]), n.ItemsOf(key)...)
		}
		return next
	})
}

// gather returns the object schemas that are reachable through $ref and next, depth first and each once.
func (s *SchemaDoc) gather(nodes []*JSONNode, next func(*JSONNode) []*JSONNode) (out []*JSONNode) {
	seen := map[*JSONNode]bool{}
	var visit func(nodes ...*JSONNode)
	visit = func(nodes ...*JSONNode) {
		for _, n := range nodes {
			if !n.Is(values.JSONObject) || seen[n] {
				continue
			}
			seen[n] = true
			out = append(out, n)
			if to, ok := n.Fields["$ref"].AsString(); ok {
				visit(s.Pointer(to))
			}
			visit(next(n)...)
		}
	}
	visit(nodes...)
	return out
}

// Property returns the first declaration of a path, or nil.
func (s *SchemaDoc) Property(path []string) *JSONNode {
	if all := s.Properties(path); len(all) > 0 {
		return all[0]
	}
	return nil
}

// Properties returns every declaration of a path. s may be nil.
func (s *SchemaDoc) Properties(path []string) (declared []*JSONNode) {
	if s == nil {
		return nil
	}
	parents := []*JSONNode{s.Root}
	for _, key := range path {
		declared = nil
		for _, n := range s.Expand(parents...) {
			if property := n.Field("properties").Field(key); property != nil {
				declared = append(declared, property)
			}
		}
		parents = declared
	}
	return declared
}

// named finds a property by dotted path, even if property names contain dots.
func (s *SchemaDoc) named(n *JSONNode, path string) *JSONNode {
	for _, at := range s.Expand(n) {
		properties := at.Fields["properties"]
		if properties == nil {
			continue
		}
		for _, name := range properties.Keys {
			if path == name {
				return properties.Fields[name]
			}
			if below, ok := strings.CutPrefix(path, name+"."); ok {
				if found := s.named(properties.Fields[name], below); found != nil {
					return found
				}
			}
		}
	}
	return nil
}

// Alternatives are the keywords that offer a choice of schemas.
var Alternatives = []string{"anyOf", "oneOf"}

// Resolve expands schemas through $ref, allOf and one branch of each anyOf and oneOf. If branch is negative, anyOf and
// oneOf are skipped.
func (s *SchemaDoc) Resolve(branch int, nodes ...*JSONNode) []*JSONNode {
	return s.gather(nodes, func(n *JSONNode) []*JSONNode {
		next := slices.Clone(n.ItemsOf("allOf"))
		for _, name := range Alternatives {
			if list := n.ItemsOf(name); len(list) > 0 && branch >= 0 {
				next = append(next, list[min(branch, len(list)-1)])
			}
		}
		return next
	})
}

// Keyword returns the first occurrence of a keyword in the schemas, or nil.
func Keyword(nodes []*JSONNode, name string) *JSONNode {
	for _, n := range nodes {
		if k := n.Fields[name]; k != nil {
			return k
		}
	}
	return nil
}

// Types returns the non-null types that the schemas declare or imply.
func Types(nodes []*JSONNode) []string {
	var out []string
	if t := Keyword(nodes, "type"); t != nil {
		for _, item := range append([]*JSONNode{t}, t.Items...) {
			if one, ok := item.AsString(); ok && one != "null" {
				out = append(out, one)
			}
		}
		return out
	}
	for _, hint := range []struct {
		kind     string
		keywords []string
	}{
		{"object", []string{"properties", "required", "additionalProperties", "patternProperties"}},
		{"array", []string{"items", "minItems", "maxItems", "contains"}},
		{"string", []string{"pattern", "format", "minLength", "maxLength"}},
		{"number", []string{"minimum", "maximum", "multipleOf"}},
	} {
		if slices.ContainsFunc(hint.keywords, func(k string) bool { return Keyword(nodes, k) != nil }) {
			return []string{hint.kind}
		}
	}
	return nil
}
