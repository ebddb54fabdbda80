package inputs

import (
	"bytes"
	"slices"

	"zaentrum.io/zae/internal/values"
)

// subchartsKeyword holds the schemas of subcharts by their values key. They describe inputs, but are not validated
// with the parent's schema, because a subchart may be disabled.
const subchartsKeyword = "x-zaentrum-subcharts"

// Subchart is the schema of a subchart, as returned by WithSubcharts, and the key of its values.
type Subchart struct {
	Key    string
	Schema []byte
}

// WithSubcharts adds to a schema those subchart schemas that declare a secret or generated input, so that their inputs
// count like the parent's. It returns the schema unchanged if there are none, or if it is invalid.
func WithSubcharts(schema []byte, subcharts []Subchart) []byte {
	embedded := object("", nil)
	for _, sub := range subcharts {
		if !bytes.Contains(sub.Schema, []byte("writeOnly")) && !bytes.Contains(sub.Schema, []byte(GenerateKeyword)) {
			continue
		}
		described, _ := Describe(sub.Schema) // validation reports an invalid schema
		if slices.ContainsFunc(described.Inputs(), func(in Input) bool { return in.Secret || in.HoldsSecrets || in.Generate != "" }) {
			doc, _ := read(sub.Schema)
			embedded.Set(sub.Key, doc)
		}
	}

	if len(embedded.Keys) == 0 {
		return schema
	}

	doc := object("", nil)
	if len(bytes.TrimSpace(schema)) > 0 {
		own, err := read(schema)
		switch {
		case err != nil || len(schema) > MaxSchemaBytes:
			return schema
		case own.Kind == values.JSONObject:
			doc = own
		case !own.Bool:
			return schema
		}
	}

	doc.Set(subchartsKeyword, embedded)
	w := &schemaWriter{}
	w.write(doc)
	return w.out.Bytes()
}

// includeSubcharts returns a graph whose root also has the embedded subchart schemas as properties. g is not modified.
func (g *graph) includeSubcharts() (*graph, error) {
	embedded := g.root.doc.Field(subchartsKeyword)
	if embedded == nil {
		return g, nil
	}

	out := &graph{dialect: g.dialect, all: slices.Clone(g.all)}
	values := out.synthesize()
	for _, key := range embedded.Keys {
		sub, err := resolve(embedded.Fields[key], nil)
		if err != nil {
			return nil, err
		}
		sub.root.parent, sub.root.tail = g.root, "/"+subchartsKeyword+"/"+escape(key)

		if sub, err = sub.includeSubcharts(); err != nil {
			return nil, err
		}
		if out.all = append(out.all, sub.all...); len(out.all) > maxSubschemas {
			return nil, tooMany()
		}

		values.children["properties"] = append(values.children["properties"], child{key, sub.root})
		// A global is set at the top level, and Helm copies it to every subchart.
		for _, s := range newDescriber().view(sub.root) {
			for _, k := range s.children["properties"] {
				if k.key == "global" {
					globals := out.synthesize()
					globals.children["properties"] = []child{k}
					values.children["allOf"] = append(values.children["allOf"], child{sub: globals})
				}
			}
		}
	}

	out.root = out.synthesize()
	out.root.children["allOf"] = []child{{sub: g.root}, {sub: values}}
	out.markSecrets()
	return out, nil
}

// synthesize adds an empty schema that is not in the document.
func (g *graph) synthesize() *subschema {
	n := object("", nil)
	s := &subschema{doc: n, src: n, children: map[string][]child{}}
	s.target = s
	g.all = append(g.all, s)
	return s
}
