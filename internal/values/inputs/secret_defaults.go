package inputs

import (
	"bytes"
	"encoding/json"

	"zaentrum.io/zae/internal/values"
)

// WithoutSecretDefaults removes the defaults of inputs that are or contain secrets. It returns the schema unchanged if
// there are none or it is invalid.
func WithoutSecretDefaults(schema []byte) []byte {
	if len(schema) > MaxSchemaBytes || (!bytes.Contains(schema, []byte("writeOnly")) && !bytes.Contains(schema, []byte(`\u`))) {
		return schema
	}

	doc, err := read(schema)
	if err != nil {
		return schema
	}

	g, err := resolve(doc, nil)
	if err == nil {
		g, err = g.includeSubcharts()
	}
	if err != nil {
		return schema
	}

	d := newDescriber()
	if err := d.describe(d.view(g.root)); err != nil {
		return schema
	}

	drop := map[*node]bool{}
	for _, s := range g.all {
		if s.secrets {
			drop[s.doc], drop[s.src] = true, true
		}
	}

	seen := map[*subschema]bool{}
	var below func(s *subschema)
	below = func(s *subschema) {
		if s == nil || seen[s] {
			return
		}
		seen[s] = true
		drop[s.doc], drop[s.src] = true, true
		for _, children := range s.children {
			for _, k := range children {
				below(k.sub)
			}
		}
		below(s.target)
	}

	for _, v := range d.secrets {
		for _, s := range v {
			below(s)
		}
	}

	w := &schemaWriter{drop: drop}
	w.write(doc)
	if !w.dropped {
		return schema
	}

	var out bytes.Buffer
	if err := json.Indent(&out, w.out.Bytes(), "", "  "); err != nil {
		return schema
	}
	return append(out.Bytes(), '\n')
}

// schemaWriter encodes a schema in its original key order, omitting the default of each node in drop.
type schemaWriter struct {
	drop    map[*node]bool
	dropped bool
	out     bytes.Buffer
}

func (p *schemaWriter) write(n *node) {
	switch n.Kind {
	case values.JSONNull, values.JSONBool, values.JSONNumber, values.JSONString:
		p.scalar(n.Raw())
	case values.JSONArray:
		p.out.WriteByte('[')
		for i, item := range n.Items {
			if i > 0 {
				p.out.WriteByte(',')
			}
			p.write(item)
		}
		p.out.WriteByte(']')
	case values.JSONObject:
		p.out.WriteByte('{')
		first := true
		for _, key := range n.Keys {
			if key == "default" && p.drop[n] {
				p.dropped = true
				continue
			}
			if !first {
				p.out.WriteByte(',')
			}
			first = false
			p.scalar(key)
			p.out.WriteByte(':')
			p.write(n.Fields[key])
		}

		p.out.WriteByte('}')
	}
}

func (p *schemaWriter) scalar(v any) {
	e := json.NewEncoder(&p.out)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // cannot fail, and json.Indent removes the newline
}
