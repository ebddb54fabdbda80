package inputs

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// condition is a simple test on another property that makes an input required.
type condition struct {
	path   []string
	values []any // matches any of these; if empty, matches when the property is set
	not    bool  // matches anything except the listed values
	absent bool  // also matches when the property is not set
}

// Limits on reported conditions.
const (
	maxConditions     = 3
	maxOptions        = 5
	maxConditionSteps = 20_000 // per schema; later conditions are not reported
)

// formatConditions describes conditions for display, or returns "" if there are too many.
func formatConditions(conditions []condition) string {
	var out []string
	for _, c := range conditions {
		if text := c.String(); !slices.Contains(out, text) {
			out = append(out, text)
		}
	}
	if len(out) == 0 || len(out) > maxConditions {
		return ""
	}
	return "when " + strings.Join(out, " or when ")
}

func (c condition) String() string {
	path := displayPath(strings.Join(c.path, "."))
	if len(c.values) == 0 {
		return path + " is set"
	}
	options := make([]string, len(c.values))
	for i, v := range c.values {
		options[i] = formatOption(v)
	}
	text := path + " is "
	if c.not {
		text += "not "
	}
	text += strings.Join(options, " or ")
	if c.absent {
		text += " or not set"
	}
	return text
}

func formatOption(v any) string {
	if s, ok := v.(string); ok && s != "" {
		return displayKey(s)
	}
	return displayKey(canonicalJSON(v))
}

// holds evaluates the condition against the values that get reads.
func (c condition) holds(get func(path []string) (any, bool)) bool {
	v, exists := get(c.path)
	if len(c.values) == 0 {
		return exists
	}
	if !exists {
		return c.absent
	}
	return c.not != slices.ContainsFunc(c.values, func(other any) bool { return equalJSON(v, other) })
}

func pathKey(path []string) string { return strings.Join(path, "\x00") }

// conditions records the properties that an object requires through if/then/else and dependencies.
func (d *describer) conditions(v view, at []string) {
	for _, s := range v {
		if d.spend(0); d.conditionSteps > maxConditionSteps {
			return
		}
		for _, k := range s.children["if"] {
			c, ok := d.parseCondition(k.sub, at)
			if !ok {
				continue
			}
			for _, then := range s.children["then"] {
				d.require(d.view(then.sub), at, c)
			}
			for _, otherwise := range s.children["else"] {
				c := c
				c.not, c.absent = !c.not, !c.absent
				if len(c.values) > 0 {
					d.require(d.view(otherwise.sub), at, c)
				}
			}
		}
		for _, keyword := range []string{"dependencies", "dependentRequired", "dependentSchemas"} {
			d.dependencies(s, keyword, at)
		}
	}
}

// dependencies records the properties that the presence of another one makes required.
func (d *describer) dependencies(s *subschema, keyword string, at []string) {
	list := s.src.Field(keyword)
	if list == nil || (keyword != "dependencies" && !s.modern) {
		return
	}
	for _, name := range list.Keys {
		if !d.spendOnConditions(0) {
			return
		}
		given := condition{path: childPath(at, name)}
		for required := range list.StringsOf(name) {
			d.rule(childPath(at, required), given)
		}
	}
	for _, k := range s.children[keyword] {
		d.require(d.view(k.sub), at, condition{path: childPath(at, k.key)})
	}
}

// spendOnConditions counts work and reports whether budget remains.
func (d *describer) spendOnConditions(n int) bool {
	d.conditionSteps += 1 + n
	return d.conditionSteps <= maxConditionSteps
}

func (d *describer) rule(path []string, c condition) {
	if !d.spendOnConditions(0) {
		return
	}

	if key := pathKey(path); len(d.rules[key]) <= maxConditions {
		d.rules[key] = append(d.rules[key], c)
	}
}

// require records c for every property that v requires, recursively.
func (d *describer) require(v view, at []string, c condition) {
	if len(at) > maxGroupDepth || !d.spendOnConditions(len(v)) {
		return
	}
	for _, s := range v {
		for name := range s.src.StringsOf("required") {
			d.rule(childPath(at, name), c)
		}
		for _, k := range s.children["properties"] {
			if !d.spendOnConditions(0) {
				return
			}
			d.require(d.view(k.sub), childPath(at, k.key), c)
		}
	}
}

// parseCondition recognizes an "if" schema that tests one property for presence or for a few scalar values.
func (d *describer) parseCondition(s *subschema, at []string) (condition, bool) {
	s = s.target
	if len(at) > maxGroupDepth || !d.spendOnConditions(len(s.src.Keys)) || s.src.Kind != values.JSONObject {
		return condition{}, false
	}

	for _, key := range s.src.Keys {
		switch key {
		case "properties", "required", "title", "description", "$comment":
		case "type":
			if text, _ := s.src.Field(key).AsString(); text != "object" {
				return condition{}, false
			}
		default:
			return condition{}, false
		}
	}

	required := s.src.ItemsOf("required")
	if len(required) > 1 {
		return condition{}, false
	}

	properties := s.children["properties"]
	switch {
	case len(properties) == 0 && len(required) == 1:
		return condition{path: childPath(at, required[0].Text)}, true
	case len(properties) != 1 || (len(required) == 1 && required[0].Text != properties[0].key):
		return condition{}, false
	}

	path := childPath(at, properties[0].key)
	inside := properties[0].sub.target

	// Without "required", the schema also matches when the property is missing.
	absent := len(required) == 0
	if c, ok := d.values(inside, path); ok {
		c.absent = absent
		return c, true
	}

	c, ok := d.parseCondition(inside, path)
	return c, ok && c.absent == absent
}

// values recognizes a const or a short enum of scalars.
func (d *describer) values(s *subschema, path []string) (condition, bool) {
	c := condition{path: path}
	for _, key := range s.src.Keys {
		field := s.src.Fields[key]
		switch key {
		case "const":
			c.values = append(c.values, field.Convert(number))
		case "enum":
			if len(field.Items) > maxOptions {
				return c, false
			}
			for _, item := range field.Items {
				c.values = append(c.values, item.Convert(number))
			}
		case "type", "title", "description", "$comment":
		default:
			return c, false
		}
	}
	plain := !slices.ContainsFunc(c.values, func(v any) bool { return kindOf(v) == TypeJSON && v != nil })
	both := s.src.Field("const") != nil && s.src.Field("enum") != nil
	return c, plain && !both && len(c.values) > 0
}
