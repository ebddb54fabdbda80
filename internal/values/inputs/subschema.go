package inputs

import (
	"encoding/json/jsontext"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// maxSubschemas limits the number of subschemas, because parts of the compilation take quadratic time.
const maxSubschemas = 5_000

// maxInPlace limits the nesting of schemas that apply to the same value, as through $ref and allOf. Together with
// maxDepth it limits the validator's stack.
const maxInPlace = 100

// subschema is one schema inside the document: an object or a boolean.
type subschema struct {
	doc      *node      // as written
	src      *node      // the effective schema; differs from doc only if it has a $ref
	parent   *subschema // the enclosing schema, or the base of the $ref that found it
	tail     string     // JSON pointer relative to parent
	base     *subschema // the nearest schema with an $id, which # refers to
	target   *subschema // the end of its $ref chain, or itself
	children map[string][]child
	named    map[string]*subschema // anchors; set only on a schema that # refers to
	uri      string                // set only on a schema that # refers to

	modern  bool // see dialect
	ignored bool // a sibling of $ref: has no effect, but must be valid
	secrets bool // contains writeOnly at any depth
}

// pointer returns the schema's JSON pointer. It is computed on demand, because storing long pointers could take far
// more memory than the document.
func (s *subschema) pointer() string {
	var tails []string
	for ; s != nil; s = s.parent {
		tails = append(tails, s.tail)
	}
	slices.Reverse(tails)
	return strings.Join(tails, "")
}

// under returns the schemas that a keyword holds.
func (s *subschema) under(keyword string) (out []*subschema) {
	for _, k := range s.children[keyword] {
		out = append(out, k.sub)
	}
	return out
}

// child is a direct subschema. key is its property name or index, if any.
type child struct {
	key string
	sub *subschema
}

// shape is how a keyword holds its subschemas.
type shape int

const (
	one shape = iota
	list
	dict
	oneOrList
)

// keywords are all draft-07 keywords that hold schemas.
var keywords = map[string]shape{
	"additionalItems":      one,
	"additionalProperties": one,
	"contains":             one,
	"else":                 one,
	"if":                   one,
	"not":                  one,
	"propertyNames":        one,
	"then":                 one,
	"allOf":                list,
	"anyOf":                list,
	"oneOf":                list,
	"definitions":          dict,
	"dependencies":         dict,
	"patternProperties":    dict,
	"properties":           dict,
	"items":                oneOrList,
}

// inPlace are the keywords whose schemas apply to the same value as the schema they are in.
var inPlace = []string{"allOf", "anyOf", "oneOf", "not", "if", "then", "else", "dependencies", "dependentSchemas"}

// graph holds a document's schemas with their references resolved.
type graph struct {
	dialect   *dialect
	root      *subschema
	all       []*subschema
	bySrc     map[*node]*subschema
	resources map[string]*subschema // by URI
	dynamic   []*subschema          // those with a $dynamicAnchor
	crossed   bool                  // a JSON pointer leads into another resource
}

// resolve builds the graph for a document, in the dialect that it declares if d is nil. External references are an
// error.
func resolve(doc *node, d *dialect) (*graph, error) {
	if d == nil {
		d, _ = dialectOf(doc)
	}
	g := &graph{dialect: d, bySrc: map[*node]*subschema{}, resources: map[string]*subschema{}}
	root, err := g.add(doc, nil, nil, "#")
	if err != nil {
		return nil, err
	}
	g.root = root
	for i := 0; i < len(g.all); i++ { //nolint:intrange // following a reference may add schemas
		if err := g.follow(g.all[i]); err != nil {
			return nil, err
		}
	}
	for _, s := range g.all {
		if err := s.collapseRefs(); err != nil {
			return nil, err
		}
	}
	if err := g.checkInPlace(); err != nil {
		return nil, err
	}
	g.markSecrets()
	return g, nil
}

// add adds a schema and its children.
func (g *graph) add(n *node, base, parent *subschema, tail string) (*subschema, error) {
	if s, ok := g.bySrc[n]; ok {
		return s, nil
	}
	if len(g.all) >= maxSubschemas {
		return nil, tooMany()
	}

	s := &subschema{doc: n, src: n, parent: parent, tail: tail, base: base, children: map[string][]child{}}
	g.all = append(g.all, s)
	g.bySrc[n] = s
	if g.dialect.modern {
		s.modern, s.src = true, without(n, "$ref")
		g.identify(s)
		if err := g.addAllChildren(s); err != nil {
			return nil, err
		}
		return s, g.addModernRefs(s)
	}

	if n.Field("$ref") != nil {
		if base == nil {
			g.addResource(s, "")
		}
		if err := g.addRefSiblings(s); err != nil {
			return nil, err
		}
		if s.src = besideRef(n); s.src == n {
			return s, nil
		}
		return s, g.addAllChildren(s)
	}

	g.identify(s)
	return s, g.addAllChildren(s)
}

// addRefSiblings adds the keywords next to a $ref, so that they are checked against the meta-schema as in Helm.
// References inside them are not followed.
func (g *graph) addRefSiblings(s *subschema) error {
	rest := without(s.doc, "$ref")
	if len(rest.Keys) == 0 {
		return nil
	}
	_, err := g.addIgnored(rest, s, "")
	return err
}

func (g *graph) addIgnored(n *node, parent *subschema, tail string) (*subschema, error) {
	if len(g.all) >= maxSubschemas {
		return nil, tooMany()
	}
	if ref := n.Field("$ref"); ref.Is(values.JSONString) {
		n = &node{Kind: values.JSONBool, Bool: true}
	}
	s := &subschema{doc: n, src: n, parent: parent, tail: tail, base: parent.base, children: map[string][]child{}, ignored: true}
	g.all = append(g.all, s)
	return s, g.addAllChildren(s)
}

func tooMany() error { return unsupported("", "more than %d subschemas", maxSubschemas) }

func (g *graph) addAllChildren(s *subschema) error {
	for _, key := range s.src.Keys {
		shape, ok := g.dialect.keywords[key]
		if !ok {
			continue
		}
		if err := g.addChildren(s, key, shape, s.src.Fields[key]); err != nil {
			return err
		}
	}
	return nil
}

// besideRef returns the effective form of a schema with a $ref. Draft-07 ignores all siblings, but Helm's validator
// applies const, so that case is rewritten as const plus allOf.
func besideRef(n *node) *node {
	fixed := n.Field("const")
	if fixed == nil {
		return n
	}
	out := object("const", fixed)
	out.Set("allOf", &node{Kind: values.JSONArray, Items: []*node{object("$ref", n.Fields["$ref"])}})
	return out
}

func (g *graph) addChildren(s *subschema, keyword string, shape shape, n *node) error {
	put := func(key string, n *node, tail string) error {
		if n.Kind != values.JSONObject && n.Kind != values.JSONBool {
			return nil // the meta-schema rejects it later
		}

		add := func(tail string) (*subschema, error) { return g.add(n, s.base, s, tail) }
		if s.ignored {
			add = func(tail string) (*subschema, error) { return g.addIgnored(n, s, tail) }
		}

		sub, err := add("/" + keyword + tail)
		if err != nil {
			return err
		}
		s.children[keyword] = append(s.children[keyword], child{key, sub})
		return nil
	}

	switch {
	case shape == dict && n.Kind == values.JSONObject:
		for _, key := range n.Keys {
			if err := put(key, n.Fields[key], "/"+escape(key)); err != nil {
				return err
			}
		}
	case (shape == list || shape == oneOrList) && n.Kind == values.JSONArray:
		for i, item := range n.Items {
			if err := put(strconv.Itoa(i), item, "/"+strconv.Itoa(i)); err != nil {
				return err
			}
		}
	case shape == one || shape == oneOrList:
		return put("", n, "")
	}

	return nil
}

// checkInPlace rejects cycles and excessive nesting among schemas that apply to the same value.
func (g *graph) checkInPlace() error {
	const open = -1
	height := map[*subschema]int{}
	var visit func(s *subschema) (int, error)
	visit = func(s *subschema) (int, error) {
		switch h := height[s]; {
		case h == open:
			return 0, invalid(displayPath(s.pointer()), "circular schema reference: validation would enter an infinite loop")
		case h > 0:
			return h, nil
		}

		height[s] = open
		top := 0
		for _, keyword := range inPlace {
			for _, k := range s.children[keyword] {
				h, err := visit(k.sub.target)
				if err != nil {
					return 0, err
				}
				top = max(top, h)
			}
		}

		if top++; top > maxInPlace {
			return 0, unsupported(displayPath(s.pointer()), "more than %d nested schemas apply to one value", maxInPlace)
		}

		height[s] = top
		return top, nil
	}

	for _, s := range g.all {
		if _, err := visit(s.target); err != nil {
			return err
		}
	}
	return nil
}

// markSecrets flags every schema that contains writeOnly.
func (g *graph) markSecrets() {
	parents := map[*subschema][]*subschema{}
	var queue []*subschema
	for _, s := range g.all {
		if s.target != s {
			parents[s.target] = append(parents[s.target], s)
		} else if s.src.Field("writeOnly").IsTrue() {
			queue = append(queue, s)
		}
		for keyword, children := range s.children {
			if keyword == "definitions" || keyword == "$defs" {
				continue
			}
			for _, k := range children {
				parents[k.sub] = append(parents[k.sub], s)
			}
		}
	}
	done := map[*subschema]bool{}
	for len(queue) > 0 {
		s := queue[0]
		queue = queue[1:]
		if !done[s] {
			done[s], s.secrets = true, true
			queue = append(queue, parents[s]...)
		}
	}
}

// escape escapes a key for a JSON pointer.
func escape(key string) string {
	pointer := jsontext.Pointer("").AppendToken(key)
	return strings.TrimPrefix(string(pointer), "/")
}
