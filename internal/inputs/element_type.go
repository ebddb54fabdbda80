package inputs

// listOf is the one type that all items of a list have; empty when the value is no list or there is no such type.
func (d *describer) listOf(v view, kind string) string {
	if kind != "array" {
		return ""
	}
	var items []*subschema
	for _, s := range v {
		for _, k := range s.kids["items"] {
			if s.src.field("items").kind == kindArray {
				return "" // each place in the list has a schema of its own
			}
			items = append(items, k.sub)
		}
	}
	if len(items) == 0 {
		return ""
	}
	return d.entry(items)
}

// mapOf is the one type that all values of a map have; empty when the value is no map or there is no such type.
func (d *describer) mapOf(v view, kind string) string {
	if kind != "object" {
		return ""
	}
	of := ""
	for _, s := range v {
		if len(s.kids["properties"]) > 0 {
			return ""
		}
		for _, keyword := range []string{"additionalProperties", "patternProperties"} {
			for _, k := range s.kids[keyword] {
				if k.sub.src.kind != kindObject {
					continue // it says whether there may be others, and nothing of them
				}
				switch one := d.entry([]*subschema{k.sub}); {
				case one == "" || of != "" && of != one:
					return ""
				default:
					of = one
				}
			}
		}
	}
	return of
}

// entry is the type that a single field can hold and that all the schemas ask for.
func (d *describer) entry(list []*subschema) string {
	d.look(len(list))
	v := d.view(list...)
	d.look(fieldsPerView * len(v))
	switch kind := v.kind(false); kind {
	case TypeString, TypeInteger, TypeNumber, TypeBoolean:
		if len(d.alternatives(v)) == 0 {
			return kind
		}
	}
	return ""
}
