package inputs

import (
	"encoding/json"
	"slices"

	"zaentrum.io/zae/internal/values"
)

// kind returns an input's type. A conditional input is TypeJSON unless all its alternatives agree.
func (d *describer) kind(v view, at position, text bool) string {
	if !at.conditional {
		return v.kind(text)
	}
	kind := ""
	for _, s := range at.schemas {
		switch one := d.view(s).kind(text); kind {
		case "", one:
			kind = one
		default:
			return TypeJSON
		}
	}
	return kind
}

// kind returns the only non-null type that the view allows, or TypeJSON. If text is true, a schema whose type is
// neither declared nor implied is treated as a string.
func (v view) kind(text bool) string {
	var allowed []string
	typed := false
	for _, s := range v {
		types := s.types()
		switch {
		case types == nil:
		case !typed:
			allowed, typed = types, true
		default:
			allowed = common(allowed, types)
		}
	}
	if !typed {
		return v.untyped(text)
	}
	if slices.Contains(allowed, "number") { // an integer is a number
		allowed = slices.DeleteFunc(slices.Clone(allowed), func(t string) bool { return t == "integer" })
	}
	if len(allowed) == 1 {
		return allowed[0]
	}
	return TypeJSON
}

// composed reports whether the view describes keys or items.
func (v view) composed() bool {
	return slices.ContainsFunc(v, func(s *subschema) bool {
		return len(s.children["properties"])+len(s.children["patternProperties"])+len(s.children["additionalProperties"])+len(s.children["items"]) > 0 ||
			s.src.Field("required") != nil
	})
}

func (v view) untyped(text bool) string {
	for _, s := range v {
		if len(s.children["properties"]) > 0 {
			return "object"
		}
	}
	if enum := v.enum(); len(enum) > 0 {
		kind := kindOf(enum[0])
		for _, item := range enum {
			if kindOf(item) != kind {
				return TypeJSON
			}
		}
		return kind
	}
	if text {
		return TypeString
	}
	return TypeJSON
}

func kindOf(v any) string {
	switch v.(type) {
	case string:
		return TypeString
	case bool:
		return TypeBoolean
	case int64:
		return TypeInteger
	case float64:
		return TypeNumber
	default:
		return TypeJSON
	}
}

// types returns the declared types without null, or nil if there is no type keyword.
func (s *subschema) types() []string {
	n := s.src.Field("type")
	if n == nil {
		return nil
	}
	if n.Kind == values.JSONString {
		return []string{n.Text}
	}
	named := slices.AppendSeq([]string{}, s.src.StringsOf("type")) // not nil
	return slices.DeleteFunc(named, func(name string) bool { return name == "null" })
}

// common intersects two lists of types.
func common(a, b []string) []string {
	out := []string{}
	for _, t := range a {
		switch {
		case slices.Contains(b, t), t == "integer" && slices.Contains(b, "number"):
			out = append(out, t)
		case t == "number" && slices.Contains(b, "integer"):
			out = append(out, "integer")
		}
	}
	return out
}

// enum intersects the view's enum and const keywords. It returns nil if there are none.
func (v view) enum() []any {
	var out []any
	listed := false
	keep := func(allowed []any) {
		if !listed {
			out, listed = allowed, true
			return
		}
		known := make(map[string]bool, len(allowed))
		for _, value := range allowed {
			known[canonicalJSON(value)] = true
		}
		out = slices.DeleteFunc(out, func(have any) bool { return !known[canonicalJSON(have)] })
	}
	for _, s := range v {
		if n := s.src.Field("const"); n != nil {
			keep([]any{n.Convert(number)})
		}
		if n := s.src.Field("enum"); n.Is(values.JSONArray) {
			keep(n.Convert(number).([]any))
		}
	}
	return out
}

// canonicalJSON returns the same string for equal values.
func canonicalJSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		return "?"
	}
	return string(text)
}

func equalJSON(a, b any) bool { return canonicalJSON(a) == canonicalJSON(b) }
