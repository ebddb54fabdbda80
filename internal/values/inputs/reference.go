package inputs

import (
	"net/url"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// identify records the URI and the anchors of a schema.
func (g *graph) identify(s *subschema) {
	id, _ := s.src.Field(g.dialect.id).AsString()
	name, isName := strings.CutPrefix(id, "#")
	if s.base == nil || (id != "" && !isName) {
		g.addResource(s, id)
	}
	if isName {
		s.base.named[name] = s
	}
	for _, keyword := range []string{"$anchor", "$dynamicAnchor"} {
		if name, ok := s.src.Field(keyword).AsString(); ok && g.dialect.modern {
			s.base.named[name] = s
		}
	}
	if _, ok := s.src.Field("$dynamicAnchor").AsString(); ok && g.dialect.modern {
		g.dynamic = append(g.dynamic, s)
	}
}

// addResource makes s the base of the references inside it.
func (g *graph) addResource(s *subschema, id string) {
	outer := document
	if s.base != nil {
		outer = s.base.uri
	}
	s.base, s.named, s.uri = s, map[string]*subschema{}, resolveURI(outer, id)
	if g.resources[s.uri] == nil {
		g.resources[s.uri] = s
	}
}

// resolveURI resolves ref against base and drops the fragment. It returns "" if either is invalid.
func resolveURI(base, ref string) string {
	ref, _, _ = strings.Cut(ref, "#")
	if ref == "" {
		return base
	}
	b, err := url.Parse(base)
	if err != nil {
		return ""
	}
	resolved, err := b.Parse(ref)
	if err != nil {
		return ""
	}
	return resolved.String()
}

// follow resolves one step of a $ref.
func (g *graph) follow(s *subschema) error {
	s.target = s
	field := s.src.Field("$ref")
	if field == nil {
		return nil
	}
	if field.Kind != values.JSONString {
		return invalid(displayPath(s.pointer()), "$ref is not a string")
	}

	base := s.base
	location, fragment, _ := strings.Cut(field.Text, "#")
	if location != "" {
		uri := resolveURI(base.uri, location)
		if base = g.resources[uri]; base == nil || uri == "" || uri == document {
			return unsupported(displayPath(s.pointer()), "$ref to an external document is not supported").
				WithHint("move the schema into this file and refer to it as #/definitions/NAME")
		}
	}

	fragment, err := url.PathUnescape(fragment)
	if err != nil {
		return invalid(displayPath(s.pointer()), "$ref is not a valid reference")
	}

	to := base.lookup(fragment)
	if to == nil {
		return invalid(displayPath(s.pointer()), "$ref target not found")
	}
	if to.Kind != values.JSONObject && to.Kind != values.JSONBool {
		return invalid(displayPath(s.pointer()), "$ref target is not a schema")
	}

	target, err := g.add(to, base, base, fragment)
	if err != nil {
		return err
	}
	if target == s {
		return invalid(displayPath(s.pointer()), "circular $ref")
	}
	s.target = target
	g.crossed = g.crossed || (strings.HasPrefix(fragment, "/") && target.base != s.base)

	return nil
}

// lookup returns the value that a fragment, a JSON pointer or an anchor, names in the resource s, or nil.
func (s *subschema) lookup(fragment string) *node {
	if fragment != "" && !strings.HasPrefix(fragment, "/") {
		if named := s.named[fragment]; named != nil {
			return named.doc
		}
		return nil
	}
	n := s.doc
	for _, token := range strings.Split(fragment, "/")[1:] {
		n = n.Child(token)
	}
	return n
}

// addModernRefs adds the references of a 2019-09 or 2020-12 schema as members of its allOf, which means the same. A
// dynamic reference counts as a static one here; the validator resolves it properly.
func (g *graph) addModernRefs(s *subschema) error {
	for _, keyword := range g.dialect.refs {
		ref := s.doc.Field(keyword)
		if ref == nil {
			continue
		}
		n := object("$ref", ref)
		sub := &subschema{doc: n, src: n, parent: s, base: s.base}
		if len(g.all) >= maxSubschemas {
			return tooMany()
		}
		g.all = append(g.all, sub)
		s.children["allOf"] = append(s.children["allOf"], child{keyword, sub})
	}
	return nil
}

// collapseRefs points every schema in a $ref chain at its final target.
func (s *subschema) collapseRefs() error {
	var chain []*subschema
	seen := map[*subschema]bool{}
	at := s
	for at.target != at {
		if seen[at] {
			return invalid(displayPath(s.pointer()), "circular $ref")
		}
		seen[at] = true
		chain = append(chain, at)
		at = at.target
	}
	for _, link := range chain {
		link.target = at
	}
	return nil
}
