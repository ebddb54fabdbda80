package inputs

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"math/big"
	"strconv"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// document is the schema's URL within the compiler. It is never loaded.
const document = "zae:///values.schema.json"

// compiled is a schema ready to validate.
type compiled struct {
	schema *jsonschema.Schema
	index  index
}

// compile builds the validator from a rewritten schema without $schema, so that a chart can neither switch the dialect
// nor make the compiler load a URL. A draft-07 schema also loses $id and the keywords of other drafts.
func compile(g *graph, m *meter) (*compiled, error) {
	e := newEmitter(g, m)
	var doc any
	root := document
	if g.dialect == draft07 {
		definitions := make(map[string]any, len(e.tops))
		for i, s := range e.tops {
			definitions[topName(i)] = e.emit(s)
		}
		doc, root = map[string]any{"definitions": definitions}, e.ref(g.root.target)
	} else {
		doc = e.emitInPlace(g.root.doc)
	}

	if len(e.refused) > 0 {
		return nil, e.notInDialect(e.refused)
	}
	if own, separate := e.resources[document]; separate {
		doc = own
	}

	e.resources[document] = doc
	c := jsonschema.NewCompiler()
	c.Draft = g.dialect.draft
	c.LoadURL = func(string) (io.ReadCloser, error) { return nil, errors.New("external references are not supported") }
	c.AssertFormat = true
	c.Formats = make(map[string]func(any) bool, len(e.visits))
	for name, v := range e.visits {
		c.Formats[name] = v.enter
	}

	c.RegisterExtension("zae", nil, exitHook(e.visits))
	for uri, resource := range e.resources {
		text, err := json.Marshal(resource)
		if err == nil {
			err = c.AddResource(uri, bytes.NewReader(text))
		}
		if err != nil {
			return nil, invalid("", "cannot be compiled").WithCause(err)
		}
	}

	schema, err := c.Compile(root)
	if err != nil {
		return nil, e.explain(doc, err)
	}

	out := &compiled{schema, index{}}
	out.index.add(schema, false)
	for _, s := range g.dynamic { // they may be reachable only through a dynamic reference
		name, _ := s.src.Field("$dynamicAnchor").AsString()
		if anchored, err := c.Compile(s.base.uri + "#" + name); err == nil {
			out.index.add(anchored, false)
		}
	}

	return out, nil
}

// emitter rewrites a schema as a flat list of definitions, inlining only unreferenced leaves. This keeps locations
// short, which matters because the validator builds one for every error.
type emitter struct {
	graph     *graph
	meter     *meter
	tops      []*subschema
	number    map[*subschema]int // position in tops
	visits    map[string]*visit  // by synthetic format name
	resources map[string]any     // the documents for the compiler, by URI
	refused   values.Errors      // errors for patterns that are unsafe to compile
}

func newEmitter(g *graph, m *meter) *emitter {
	e := &emitter{graph: g, meter: m, number: map[*subschema]int{}, visits: map[string]*visit{}, resources: map[string]any{}}
	top := map[*subschema]bool{g.root.target: true}
	for _, s := range g.all {
		if s.target != s {
			top[s.target] = true
			continue
		}
		if len(s.children) > 0 || s.ignored {
			top[s] = true
		}
		for _, k := range s.children["propertyNames"] {
			top[k.sub.target] = true // the $ref identifies errors about property names
		}
	}
	for _, s := range g.all {
		if top[s] {
			e.number[s] = len(e.tops)
			e.tops = append(e.tops, s)
		}
	}
	return e
}

func topName(i int) string { return "s" + strconv.Itoa(i) }

// ref returns the $ref for s. It is absolute, because the compiler rewrites relative ones.
func (e *emitter) ref(s *subschema) string {
	return document + "#/definitions/" + topName(e.number[s])
}

func (e *emitter) emit(s *subschema) any {
	if s.src.Kind != values.JSONObject || len(s.src.Keys) == 0 {
		return s.src.Raw()
	}
	out := make(map[string]any, len(s.src.Keys)+1)
	for _, key := range s.src.Keys {
		if !draft07Keywords[key] {
			continue
		}
		// This validator enforces the content keywords, but Helm's does not.
		if isContent := key == "contentEncoding" || key == "contentMediaType"; !isContent || s.src.Fields[key].Kind != values.JSONString {
			out[key] = e.emitField(s, key)
		}
	}
	e.checkPatterns(s)
	e.emitVisit(s, out)
	return out
}

// draft07Keywords are passed to the compiler. Others are dropped, because it applies later drafts' keywords regardless
// of the dialect.
var draft07Keywords = func() map[string]bool {
	known := map[string]bool{}
	for key := range keywords {
		known[key] = true
	}
	for _, key := range []string{"$comment", "const", "contentEncoding", "contentMediaType", "default", "description", "enum",
		"examples", "exclusiveMaximum", "exclusiveMinimum", "format", "maxItems", "maxLength", "maxProperties", "maximum", "minItems",
		"minLength", "minProperties", "minimum", "multipleOf", "pattern", "readOnly", "required", "title", "type", "uniqueItems", "writeOnly"} {
		known[key] = true
	}
	return known
}()

// checkPatterns rejects patterns that would make the compiler panic or hang.
func (e *emitter) checkPatterns(s *subschema) {
	check := func(tail, pattern string) {
		if err := e.meter.accept(pattern); err != nil {
			e.refused = append(e.refused, values.Error{Path: displayPath(s.pointer() + tail), Message: "does not match the required format"})
		}
	}
	if pattern, ok := s.src.Field("pattern").AsString(); ok {
		check("/pattern", pattern)
	}
	for _, k := range s.children["patternProperties"] {
		check("/patternProperties/"+escape(k.key), k.key)
	}
}

func (e *emitter) emitField(s *subschema, key string) any {
	field := s.src.Fields[key]
	children := s.children[key]
	if len(children) == 0 {
		if counts[key] {
			return clamp(field)
		}
		return field.Raw()
	}

	emitted := make(map[string]any, len(children))
	for _, k := range children {
		if _, top := e.number[k.sub.target]; top {
			emitted[k.key] = map[string]any{"$ref": e.ref(k.sub.target)}
		} else {
			emitted[k.key] = e.emit(k.sub)
		}
	}

	switch field.Kind {
	case values.JSONObject:
		if keywords[key] != dict {
			return emitted[""]
		}
		for _, name := range field.Keys { // a list of property names, or an invalid schema
			if _, ok := emitted[name]; !ok {
				emitted[name] = field.Fields[name].Raw()
			}
		}
		return emitted
	case values.JSONArray:
		items := make([]any, len(field.Items))
		for i, item := range field.Items {
			if sub, ok := emitted[strconv.Itoa(i)]; ok {
				items[i] = sub
			} else {
				items[i] = item.Raw()
			}
		}
		return items
	default:
		return emitted[""]
	}
}

// counts are the keywords whose value the validator keeps as an int.
var counts = map[string]bool{
	"minItems":      true,
	"maxItems":      true,
	"minLength":     true,
	"maxLength":     true,
	"minProperties": true,
	"maxProperties": true,
	"minContains":   true,
	"maxContains":   true,
}

// clamp prevents a count from overflowing an int.
func clamp(n *node) any {
	const most = 1 << 62
	if n.Kind == values.JSONNumber {
		if r, ok := new(big.Rat).SetString(n.Text); ok && r.IsInt() && r.Cmp(new(big.Rat).SetInt64(most)) > 0 {
			return json.Number(strconv.Itoa(most))
		}
	}
	return n.Raw()
}

// emitVisit hooks the meter into s through a synthetic format, the only callback that the validator makes before it
// descends. The hook also checks the schema's real format.
func (e *emitter) emitVisit(s *subschema, out map[string]any) {
	own, exists := out["format"]
	text, isString := own.(string)
	if exists && !isString {
		return // the meta-schema rejects it
	}
	if e.graph.dialect.modern {
		text = ""
	}
	name := "zae-" + strconv.Itoa(len(e.visits))
	e.visits[name] = e.meter.visit(s, text)
	out["format"] = name
}

// exitHook is a validator extension that notifies the meter when a schema has been evaluated.
type exitHook map[string]*visit

// Compile implements jsonschema.ExtCompiler.
func (l exitHook) Compile(_ jsonschema.CompilerContext, schema map[string]any) (jsonschema.ExtSchema, error) {
	name, _ := schema["format"].(string)
	if v := l[name]; v != nil {
		return v, nil
	}
	return nil, nil
}

// explain converts a compiler error to one with a location in the original file.
func (e *emitter) explain(doc any, err error) *fault.Fault {
	var verr *jsonschema.ValidationError
	if !errors.As(err, &verr) {
		return invalid("", "cannot be compiled").WithCause(err)
	}
	meta, err := e.graph.dialect.meta()
	if err != nil {
		return e.notInDialect(nil).WithCause(err)
	}
	_, empty := longest(doc)
	r := reader{index{}, doc, empty}
	r.index.add(meta, false)
	m := &messages{pathOf: e.placeOf, ofSchema: true}
	m.collect(r.read(verr))
	return e.notInDialect(m.list).WithCause(verr)
}

// notInDialect names the first of the schema's problems, if any are known.
func (e *emitter) notInDialect(problems values.Errors) *fault.Fault {
	if len(problems) == 0 {
		return invalid("", "not a %s schema", e.graph.dialect.name)
	}
	first := problems.Sorted()[0]
	return invalid(first.Path, "%s: not a %s schema", first.Message, e.graph.dialect.name)
}

// placeOf maps a location in the rewritten schema to a JSON pointer into the original.
func (e *emitter) placeOf(location []string) string {
	place := "#"
	if e.graph.dialect == draft07 {
		if len(location) < 2 {
			return place
		}
		i, err := strconv.Atoi(strings.TrimPrefix(location[1], "s"))
		if err != nil || i < 0 || i >= len(e.tops) {
			return place
		}
		place, location = e.tops[i].pointer(), location[2:]
	}
	for _, token := range location {
		place += "/" + escape(token)
	}
	return displayPath(place)
}
