package inputs

import (
	"encoding/json"
	"encoding/json/jsontext"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"
)

// problem is a validation failure. The validator's messages quote values, so they are ignored, and the details are
// recomputed from the schema and the values.
type problem struct {
	keyword string             // a keyword, or one of the constants below
	schema  *jsonschema.Schema // the schema that contains the keyword
	at      []string           // location in the values
	names   []string           // missing or unexpected properties
	because string             // for dependencies: the property whose presence makes names required
	got     string             // the actual type
	causes  []*problem
}

const (
	several   = ""      // a group of causes
	forbidden = "false" // the boolean schema false
)

// index finds schemas by their location.
type index map[string]indexed

type indexed struct {
	schema *jsonschema.Schema
	names  bool // the schema is under propertyNames
}

// add indexes a schema recursively.
func (x index) add(s *jsonschema.Schema, names bool) {
	if s == nil {
		return
	}
	if _, known := x[s.Location]; known {
		return
	}

	x[s.Location] = indexed{s, names}
	addAny := func(v any) {
		switch v := v.(type) {
		case *jsonschema.Schema:
			x.add(v, false)
		case []*jsonschema.Schema:
			for _, sub := range v {
				x.add(sub, false)
			}
		}
	}

	for _, sub := range s.Properties {
		x.add(sub, false)
	}

	for _, sub := range s.PatternProperties {
		x.add(sub, false)
	}

	for _, sub := range s.Dependencies {
		addAny(sub)
	}

	for _, sub := range s.DependentSchemas {
		addAny(sub)
	}

	for _, v := range []any{
		s.Ref, s.RecursiveRef, s.DynamicRef, s.AllOf, s.AnyOf, s.OneOf, s.If, s.Then, s.Else, s.Contains,
		s.AdditionalProperties, s.UnevaluatedProperties, s.Items, s.Items2020, s.PrefixItems, s.AdditionalItems, s.UnevaluatedItems,
	} {
		addAny(v)
	}

	x.add(s.PropertyNames, true)
	if s.Not != nil {
		x.add(s.Not, false)
		delete(x, s.Not.Location) // a failure at this location belongs to the parent's "not" keyword
	}
}

// find splits an absolute keyword location into its schema and keyword.
func (x index) find(location string) (at indexed, keyword []string, ok bool) {
	end := len(location)
	for range 4 { // dependencies/NAME/0 is the longest
		if at, ok = x[location[:end]]; ok {
			return at, tokens(location[end:]), true
		}
		if end = strings.LastIndexByte(location[:end], '/'); end < 0 {
			break
		}
	}
	return indexed{}, nil, false
}

// tokens splits one of the validator's locations, which is a JSON pointer whose tokens are also percent-encoded.
func tokens(location string) (all []string) {
	for token := range jsontext.Pointer(location).Tokens() {
		if plain, err := url.PathUnescape(token); err == nil {
			token = plain
		}
		all = append(all, token)
	}
	return all
}

// reader converts validation errors to problems.
type reader struct {
	index    index
	instance any  // the validated value
	empty    bool // instance contains an empty key
}

func (r *reader) read(e *jsonschema.ValidationError) *problem {
	found, keyword, ok := r.index.find(e.AbsoluteKeywordLocation)
	p := &problem{keyword: "?", at: tokens(e.InstanceLocation)}
	if r.empty {
		p.at = r.align(tokens(e.KeywordLocation), len(keyword), p.at)
	}
	if !ok {
		return p
	}

	p.schema = found.schema
	switch {
	case found.names:
		p.keyword = "propertyNames"
		return p
	case len(keyword) > 0:
		p.keyword = keyword[0]
	case len(e.Causes) > 0:
		p.keyword = several
	default:
		p.keyword = forbidden
	}

	switch p.keyword {
	case "type":
		p.got = typeOf(r.value(p.at))
	case "required":
		object, _ := r.value(p.at).(map[string]any)
		p.names = missingKeys(object, found.schema.Required)
	case "additionalProperties":
		object, _ := r.value(p.at).(map[string]any)
		p.names = unknown(object, found.schema)
	case "dependencies", "dependentRequired":
		p.dependency(keyword)
	case "minContains":
		return p
	}

	for _, cause := range e.Causes {
		p.causes = append(p.causes, r.read(cause))
	}
	return p
}

// dependency sets p.because and p.names from a keyword location of the form dependencies/NAME/INDEX.
func (p *problem) dependency(keyword []string) {
	if len(keyword) != 3 {
		return
	}
	names, _ := p.schema.Dependencies[keyword[1]].([]string)
	if p.keyword == "dependentRequired" {
		p.keyword, names = "dependencies", p.schema.DependentRequired[keyword[1]]
	}
	if i, err := strconv.Atoi(keyword[2]); err == nil && i >= 0 && i < len(names) {
		p.because, p.names = keyword[1], names[i:i+1]
	}
}

func (r *reader) value(at []string) any {
	v := r.instance
	for _, t := range at {
		v = inside(v, t)
	}
	return v
}

func inside(v any, token string) any {
	switch v := v.(type) {
	case map[string]any:
		return v[token]
	case []any:
		if i, err := strconv.Atoi(token); err == nil && i >= 0 && i < len(v) {
			return v[i]
		}
	}
	return nil
}

func missingKeys(object map[string]any, required []string) []string {
	return slices.DeleteFunc(slices.Clone(required), func(name string) bool {
		_, exists := object[name]
		return exists
	})
}

func unknown(object map[string]any, s *jsonschema.Schema) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(object)), func(name string) bool {
		if _, known := s.Properties[name]; known {
			return true
		}
		for pattern := range s.PatternProperties {
			if pattern.MatchString(name) {
				return true
			}
		}
		return false
	})
}

func typeOf(v any) string {
	switch v.(type) {
	case nil:
		return "null"
	case bool:
		return "boolean"
	case string:
		return "string"
	case []any:
		return "array"
	case map[string]any:
		return "object"
	case json.Number, float32, float64, int, int32, int64, uint32, uint64:
		return "number"
	default:
		return ""
	}
}

// align restores the empty keys that the validator drops from an instance location. It derives the real depth from the
// keyword location. failing is the number of trailing segments to ignore, because they name the failed keyword itself.
func (r *reader) align(keywords []string, failing int, at []string) []string {
	steps := stepsOf(keywords[:max(0, len(keywords)-failing)])
	if len(steps) == len(at) {
		return at
	}
	tries := 1000 // ambiguity is rare, and only affects the reported path
	if out, ok := fit(steps, at, r.instance, &tries); ok {
		return out
	}
	return at
}

// step is one level of descent into the values.
type step struct {
	name  string
	known bool // name is set
}

func stepsOf(keywords []string) []step {
	var out []step
	for i := 0; i < len(keywords); i++ {
		switch keywords[i] {
		case "properties":
			if i++; i < len(keywords) {
				out = append(out, step{keywords[i], true})
			}
		case "patternProperties":
			i++
			out = append(out, step{})
		case "items", "prefixItems":
			if i+1 < len(keywords) {
				if _, err := strconv.Atoi(keywords[i+1]); err == nil {
					i++
				}
			}
			out = append(out, step{})
		case "additionalProperties", "additionalItems", "unevaluatedProperties", "unevaluatedItems", "contains", "propertyNames":
			out = append(out, step{})
		case "dependencies", "dependentSchemas", "allOf", "anyOf", "oneOf":
			i++
		}
	}
	return out
}

// fit searches v for a path that matches steps and that, without its empty keys, equals the location in at.
func fit(steps []step, at []string, v any, tries *int) ([]string, bool) {
	if len(steps) == 0 {
		return nil, len(at) == 0
	}
	if *tries--; *tries < 0 || len(steps) < len(at) {
		return nil, false
	}
	try := func(token string, rest []string) ([]string, bool) {
		object, isObject := v.(map[string]any)
		if _, exists := object[token]; isObject && !exists {
			return nil, false
		}
		if steps[0].known && steps[0].name != token {
			return nil, false
		}
		out, ok := fit(steps[1:], rest, inside(v, token), tries)
		return append([]string{token}, out...), ok
	}
	if len(at) > 0 {
		if out, ok := try(at[0], at[1:]); ok {
			return out, true
		}
	}
	return try("", at)
}
