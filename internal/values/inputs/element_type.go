package inputs

import "zaentrum.io/zae/internal/values"

// TypeAt returns the JSON Schema type at a path of keys (string) and list indexes (int), including inside JSON inputs.
// It returns TypeJSON if the schema allows several types there, and "" if it does not describe the path.
func (s *Schema) TypeAt(path []any) string {
	if s == nil || s.root == nil {
		return ""
	}
	w, v := newSecretFinder(), newDescriber().view(s.root)
	for _, step := range path {
		switch step := step.(type) {
		case string:
			v = newDescriber().view(w.property(v, step)...)
		case int:
			v = newDescriber().view(w.item(v, step)...)
		}
	}
	kind := v.kind(false)
	if kind == TypeJSON && v.first("type") == nil && v.first("anyOf") == nil && v.first("oneOf") == nil && v.first("enum") == nil {
		return ""
	}
	return kind
}

// listOf returns the scalar type shared by all items of a list, or "".
func (d *describer) listOf(v view, kind string) string {
	if kind != "array" {
		return ""
	}
	var items []*subschema
	for _, s := range v {
		for _, k := range s.children["items"] {
			if s.src.Field("items").Kind == values.JSONArray || len(s.children["prefixItems"]) > 0 {
				return "" // a tuple
			}
			items = append(items, k.sub)
		}
	}
	if len(items) == 0 {
		return ""
	}
	return d.scalarType(items)
}

// mapOf returns the scalar type shared by all values of a map, or "".
func (d *describer) mapOf(v view, kind string) string {
	if kind != "object" {
		return ""
	}
	of := ""
	for _, s := range v {
		if len(s.children["properties"]) > 0 {
			return ""
		}
		for _, keyword := range []string{"additionalProperties", "patternProperties"} {
			for _, k := range s.children[keyword] {
				if k.sub.src.Kind != values.JSONObject {
					continue // a boolean schema has no type
				}
				switch one := d.scalarType([]*subschema{k.sub}); {
				case one == "" || (of != "" && of != one):
					return ""
				default:
					of = one
				}
			}
		}
	}
	return of
}

// scalarType returns the one scalar type that the schemas allow, or "".
func (d *describer) scalarType(list []*subschema) string {
	d.spend(len(list))
	v := d.view(list...)
	d.spend(fieldsPerView * len(v))
	switch kind := v.kind(false); kind {
	case TypeString, TypeInteger, TypeNumber, TypeBoolean:
		if len(d.alternatives(v)) == 0 {
			return kind
		}
	}
	return ""
}
