package inputs

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

// maxPlain limits the number of secrets reported inside lists and maps.
const maxPlain = 100

// PlainSecrets returns the sorted paths of all non-null values that the schema marks writeOnly, including nested ones
// such as users[0].password. A conditional schema is assumed to apply unless type, const, enum or required rules it
// out. If the work limit is reached, the result is partial.
func (s *Schema) PlainSecrets(values map[string]any) []string {
	return slices.Sorted(maps.Keys(s.PlainSecretValues(values)))
}

// PlainSecretValues is like PlainSecrets, but maps each path to its value.
func (s *Schema) PlainSecretValues(tree map[string]any) map[string]any {
	w, reported := newSecretFinder(), map[string]any{}
	if s == nil || s.root == nil || !s.root.secrets {
		return w.found
	}
	for i, in := range s.inputs {
		if !in.Secret || in.Unaddressable {
			continue
		}
		if v, _ := values.Get(tree, s.details[i].path); v != nil {
			w.found[in.Path] = v
			values.Set(reported, s.details[i].path, true)
		}
	}
	w.value(tree, []*subschema{s.root}, cursor{reported: reported})
	return w.found
}

// cursor is a location in the values.
type cursor struct {
	parent   *cursor // nil at the root
	step     string
	depth    int
	reported any  // true at an input that is already reported, and an object at its parents
	secret   bool // writeOnly, directly or through a parent
}

// String returns the path for display.
func (at *cursor) String() string {
	var steps []string
	for ; at.parent != nil; at = at.parent {
		steps = append(steps, at.step)
	}
	slices.Reverse(steps)
	return displayPath(strings.TrimPrefix(strings.Join(steps, ""), "."))
}

func (at *cursor) key(key string) cursor {
	return cursor{parent: at, step: "." + key, depth: at.depth + 1, reported: inside(at.reported, key), secret: at.secret}
}

func (at *cursor) item(i int) cursor {
	return cursor{parent: at, step: "[" + strconv.Itoa(i) + "]", depth: at.depth + 1, secret: at.secret}
}

// secretFinder walks values and schema together, visiting each value once.
type secretFinder struct {
	found    map[string]any
	nested   int // secrets found that are not inputs themselves
	left     int
	patterns map[string]namePattern
	known    map[*subschema]map[string]*subschema // properties by name
}

func newSecretFinder() *secretFinder {
	return &secretFinder{found: map[string]any{}, left: maxWork, patterns: map[string]namePattern{}, known: map[*subschema]map[string]*subschema{}}
}

// namePattern is a patternProperties key. re is nil if the pattern is invalid or too large.
type namePattern struct {
	re   *regexp.Regexp
	size int
}

// spend counts work and reports whether budget remains.
func (w *secretFinder) spend(n int) bool {
	w.left -= n
	return w.left >= 0 && w.nested < maxPlain
}

func (w *secretFinder) value(v any, schemas []*subschema, at cursor) {
	if v == nil || at.depth > maxDepth || !w.spend(1) || at.reported == true {
		return
	}
	all := w.apply(v, schemas)
	at.secret = at.secret || all.isTrue("writeOnly")
	if len(all) == 0 && !at.secret {
		return
	}
	switch v := v.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if at.depth > 0 || key != v1alpha1.PlatformKey {
				w.value(v[key], w.property(all, key), at.key(key))
			}
		}
	case []any:
		for i, item := range v {
			w.value(item, w.item(all, i), at.item(i))
		}
	default:
		if at.secret {
			w.found[at.String()] = v
			w.nested++
		}
	}
}

// apply expands schemas to all those that may apply to v and contain a secret.
func (w *secretFinder) apply(v any, schemas []*subschema) view {
	var out view
	seen := map[*subschema]bool{}
	var visit func(s *subschema)
	visit = func(s *subschema) {
		if s = s.target; seen[s] || !s.secrets || !w.spend(1) {
			return
		}

		seen[s] = true
		out = append(out, s)
		for _, k := range s.children["allOf"] {
			visit(k.sub)
		}

		for _, keyword := range []string{"anyOf", "oneOf", "if", "else"} {
			for _, k := range s.children[keyword] {
				if !w.rejects(k.sub, v, 0) {
					visit(k.sub)
				}
			}
		}

		for _, k := range s.children["then"] {
			if condition := s.children["if"]; len(condition) == 0 || !w.rejects(condition[0].sub, v, 0) {
				visit(k.sub)
			}
		}

		object, _ := v.(map[string]any)
		for _, k := range slices.Concat(s.children["dependencies"], s.children["dependentSchemas"]) {
			if _, exists := object[k.key]; exists {
				visit(k.sub)
			}
		}
	}

	for _, s := range schemas {
		visit(s)
	}
	return out
}

// property returns the schemas for an object's key.
func (w *secretFinder) property(all view, key string) []*subschema {
	var out []*subschema
	for _, s := range all {
		named := w.named(s)[key]
		if named != nil {
			out = append(out, named)
		}
		matched := named != nil
		for _, k := range s.children["patternProperties"] {
			if w.matches(k.key, key) {
				matched = true
				out = append(out, k.sub)
			}
		}
		if !matched {
			out = append(out, s.under("additionalProperties")...)
		}
	}
	return orUnevaluated(out, all, "unevaluatedProperties")
}

// orUnevaluated returns found or, if it is empty, the schemas for a key or item that no other keyword covers.
func orUnevaluated(found []*subschema, all view, keyword string) []*subschema {
	if len(found) > 0 {
		return found
	}
	for _, s := range all {
		found = append(found, s.under(keyword)...)
	}
	return found
}

// item returns the schemas for a list's item.
func (w *secretFinder) item(all view, i int) []*subschema {
	var out []*subschema
	for _, s := range all {
		items := s.children["items"]
		switch list := s.src.Field("items"); {
		case i < len(s.children["prefixItems"]):
			out = append(out, s.children["prefixItems"][i].sub)
		case list == nil:
		case list.Kind != values.JSONArray:
			out = append(out, s.under("items")...)
		case i < len(items):
			out = append(out, items[i].sub)
		default:
			out = append(out, s.under("additionalItems")...)
		}
	}
	return orUnevaluated(out, all, "unevaluatedItems")
}

func (w *secretFinder) named(s *subschema) map[string]*subschema {
	named, known := w.known[s]
	if !known {
		named = make(map[string]*subschema, len(s.children["properties"]))
		for _, k := range s.children["properties"] {
			named[k.key] = k.sub
		}
		w.known[s] = named
	}
	return named
}

// matches reports whether name may match pattern. An unusable pattern counts as a match, to err on the side of secrecy.
func (w *secretFinder) matches(pattern, name string) bool {
	p, known := w.patterns[pattern]
	if !known {
		if p.size = measure(pattern); p.size > 0 && p.size <= maxPattern && w.spend(p.size) {
			p.re, _ = regexp.Compile(pattern) // nil if invalid
		}
		w.patterns[pattern] = p
	}
	return p.re == nil || !w.spend(1+p.size*len(name)/perProgram) || p.re.MatchString(name)
}

// rejects reports whether a schema certainly rejects v. False does not mean that v is valid.
func (w *secretFinder) rejects(s *subschema, v any, depth int) bool {
	s = s.target
	if depth > maxGroupDepth || !w.spend(1) {
		return false
	}
	if s.src.Kind == values.JSONBool {
		return !s.src.Bool
	}
	if !matchesType(s.src.Field("type"), v) {
		return true
	}
	if n := s.src.Field("const"); n != nil && differs(n, v) {
		return true
	}
	if n := s.src.Field("enum"); n.Is(values.JSONArray) && w.spend(len(n.Items)) &&
		!slices.ContainsFunc(n.Items, func(n *node) bool { return !differs(n, v) }) {
		return true
	}
	if object, ok := v.(map[string]any); ok && w.rejectsObject(s, object, depth) {
		return true
	}
	return slices.ContainsFunc(s.children["allOf"], func(k child) bool { return w.rejects(k.sub, v, depth+1) })
}

func (w *secretFinder) rejectsObject(s *subschema, object map[string]any, depth int) bool {
	if w.spend(len(s.src.ItemsOf("required"))) {
		for name := range s.src.StringsOf("required") {
			if _, exists := object[name]; !exists {
				return true
			}
		}
	}
	return slices.ContainsFunc(s.children["properties"], func(k child) bool {
		v, exists := object[k.key]
		return exists && w.rejects(k.sub, v, depth+1)
	})
}

// matchesType reports whether v may satisfy the type keyword n.
func matchesType(n *node, v any) bool {
	switch {
	case n == nil:
		return true
	case n.Kind == values.JSONArray:
		return slices.ContainsFunc(n.Items, func(n *node) bool { return matchesType(n, v) })
	case n.Kind != values.JSONString: // invalid schema
		return true
	}
	return n.Text == typeOf(v) || (n.Text == "integer" && typeOf(v) == "number")
}

// differs reports whether v certainly differs from n. Numbers, lists and objects are compared only by type.
func differs(n *node, v any) bool {
	switch v := v.(type) {
	case nil:
		return n.Kind != values.JSONNull
	case bool:
		return n.Kind != values.JSONBool || n.Bool != v
	case string:
		return n.Kind != values.JSONString || n.Text != v
	case map[string]any:
		return n.Kind != values.JSONObject
	case []any:
		return n.Kind != values.JSONArray
	case int64, float64, json.Number:
		return n.Kind != values.JSONNumber
	default:
		return false
	}
}
