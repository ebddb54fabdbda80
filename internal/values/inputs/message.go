package inputs

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/values"
)

// explainValues converts a validation error to messages.
func (s *Schema) explainValues(r *reader, at string, tree map[string]any, err error) values.Errors {
	var verr *jsonschema.ValidationError
	if !errors.As(err, &verr) {
		return values.Errors{{Path: rootLabel(at), Message: "cannot be validated against the schema"}}
	}
	m := &messages{pathOf: func(location []string) string { return dotted(at, tree, location) }, requiredInputs: s.requiredInputs}
	m.collect(r.read(verr))
	if len(m.list) == 0 {
		m.list = append(m.list, values.Error{Path: rootLabel(at), Message: "does not match the schema"})
	}
	return m.list.Sorted()
}

// messages collects one line per problem.
type messages struct {
	pathOf         func(location []string) string
	requiredInputs func(location []string) [][]string
	list           values.Errors
	ofSchema       bool // the validated document is itself a schema
}

func (m *messages) add(location []string, what string) {
	m.list = append(m.list, values.Error{Path: m.pathOf(location), Message: what})
}

// missing reports a missing value. For a group it reports the required inputs instead, since those are what the user
// sets.
func (m *messages) missing(location []string, what string) {
	inside := m.requiredInputs(location)
	if len(inside) == 0 {
		inside = [][]string{location}
	}
	for _, one := range inside {
		m.list = append(m.list, values.Error{ID: v1alpha1.DetailRequired, Path: m.pathOf(one), Message: what})
	}
}

// requiredInputs returns the paths of the inputs that are required once the group is set.
func (s *Schema) requiredInputs(group []string) [][]string {
	if _, is := s.requiredGroups[pathKey(group)]; !is {
		return nil
	}
	var out [][]string
	for i, in := range s.inputs {
		path := s.details[i].path
		if !in.RequiredInGroup || len(path) <= len(group) || !slices.Equal(path[:len(group)], group) {
			continue
		}
		around := len(group) + 1 // every group in between must be required too
		for around < len(path) && s.requiredGroups[pathKey(path[:around])] {
			around++
		}
		if around == len(path) {
			out = append(out, path)
		}
	}
	return out
}

func childPath(location []string, key string) []string {
	return append(slices.Clone(location), key)
}

// collect adds a message for each leaf problem.
func (m *messages) collect(p *problem) {
	switch {
	case p.wraps():
		for _, cause := range p.causes {
			m.collect(cause)
		}
	case p.keyword == "oneOf" && len(p.causes) == 0:
		m.add(p.at, "matches more than one of the allowed schemas (oneOf)")
	case p.keyword == "anyOf", p.keyword == "oneOf":
		m.alternatives(p)
	case p.keyword == "required":
		for _, name := range p.names {
			m.missing(childPath(p.at, name), "is required")
		}
	case p.keyword == "dependencies":
		for _, name := range p.names {
			m.missing(childPath(p.at, name), "is required because "+displayKey(p.because)+" is set")
		}
	case p.keyword == "additionalProperties":
		for _, name := range p.names {
			m.add(childPath(p.at, name), "is not in the schema (additionalProperties)")
		}
	case p.keyword == "minLength" && p.schema.MinLength == 1:
		m.list = append(m.list, values.Error{ID: v1alpha1.DetailEmpty, Path: m.pathOf(p.at), Message: "must not be empty"})
	case p.keyword == "pattern":
		m.list = append(m.list, values.Error{Keyword: p.keyword, Path: m.pathOf(p.at), Message: p.message()})
	default:
		m.add(p.at, p.message())
	}
}

// wraps reports whether the problem only groups its causes.
func (p *problem) wraps() bool {
	return slices.Contains([]string{several, "$ref", "$recursiveRef", "$dynamicRef", "allOf", "then", "else"}, p.keyword)
}

// alternatives explains a failed anyOf or oneOf. If a type or discriminator rules out all branches but one, the user
// probably meant that branch, so its problems are reported.
func (m *messages) alternatives(e *problem) {
	var meant []*problem
	var types, missing []string
	onlyTypes, onlyMissing := true, true
	for _, cause := range e.causes {
		problems := flatten(cause)
		ruledOut := false
		for _, p := range problems {
			here := slices.Equal(p.at, e.at)
			if p.keyword == "type" && here {
				types = append(types, p.schema.Types...)
				ruledOut = true
			} else {
				onlyTypes = false
			}

			if p.keyword == "required" && here && len(p.names) == 1 && len(problems) == 1 {
				missing = append(missing, p.names[0])
			} else {
				onlyMissing = false
			}
			if discriminates(p, e.at) {
				ruledOut = true
			}
		}

		if !ruledOut {
			meant = append(meant, cause)
		}
	}

	switch {
	case onlyTypes && len(types) > 0:
		m.add(e.at, "must be "+orList(types, article))
	case len(meant) == 1:
		m.collect(meant[0])
	case onlyMissing && len(missing) > 0:
		m.add(e.at, "one of "+strings.Join(sortedUnique(missing, displayKey), ", ")+" is required ("+e.keyword+")")
	case m.ofSchema && len(e.at) > 0 && e.at[len(e.at)-1] == "type":
		m.add(e.at, "must be array, boolean, integer, null, number, object or string")
	default:
		m.add(e.at, "matches none of the allowed schemas ("+e.keyword+")")
	}
}

// discriminates reports whether p is a failed const, enum or false schema on the value or one of its direct children.
func discriminates(p *problem, here []string) bool {
	return slices.Contains([]string{"const", "enum", forbidden}, p.keyword) && len(p.at) <= len(here)+1
}

// flatten returns the leaf problems under p, counting an anyOf or oneOf as a leaf.
func flatten(p *problem) []*problem {
	if !p.wraps() {
		return []*problem{p}
	}
	var out []*problem
	for _, cause := range p.causes {
		out = append(out, flatten(cause)...)
	}
	return out
}

// message describes a leaf problem. It may quote the schema's limits, but never the value.
func (p *problem) message() string {
	s := p.schema
	switch p.keyword {
	case "type":
		return "must be " + orList(s.Types, article) + ", not " + article(p.got)
	case "enum":
		return "must be one of the allowed values (enum)"
	case "const":
		return "must equal the value in the schema (const)"
	case "format":
		return "does not match the required format"
	case "pattern":
		return "does not match the required pattern"
	case "minimum":
		return "must be at least " + limit(s.Minimum)
	case "maximum":
		return "must be at most " + limit(s.Maximum)
	case "exclusiveMinimum":
		return "must be more than " + limit(s.ExclusiveMinimum)
	case "exclusiveMaximum":
		return "must be less than " + limit(s.ExclusiveMaximum)
	case "multipleOf":
		return "must be a multiple of " + limit(s.MultipleOf)
	case "minLength":
		return fmt.Sprintf("must be at least %d characters long", s.MinLength)
	case "maxLength":
		return "must be at most " + display.Count(s.MaxLength, "character") + " long"
	case "minItems":
		return "must have at least " + display.Count(s.MinItems, "item")
	case "maxItems":
		return "must have at most " + display.Count(s.MaxItems, "item")
	case "additionalItems":
		return "has more items than the schema allows (additionalItems)"
	case "minProperties":
		return "must have at least " + display.Count(s.MinProperties, "key")
	case "maxProperties":
		return "must have at most " + display.Count(s.MaxProperties, "key")
	case "propertyNames":
		return "has a name that the schema does not allow (propertyNames)"
	case "uniqueItems":
		return "must not contain duplicates (uniqueItems)"
	case "minContains":
		return "is missing a required item (contains)"
	case "maxContains":
		return "has too many matching items (maxContains)"
	case "not":
		return "matches a forbidden schema (not)"
	case forbidden:
		return "is not allowed"
	default:
		return "does not match the schema"
	}
}

// limit formats a number from the schema.
func limit(r *big.Rat) string {
	if r.IsInt() {
		if text := r.Num().String(); len(text) <= 24 {
			return text
		}
	}
	f, _ := r.Float64()
	return strconv.FormatFloat(f, 'g', -1, 64)
}

func article(kind string) string {
	switch kind {
	case "null":
		return kind
	case "array", "integer", "object":
		return "an " + kind
	default:
		return "a " + kind
	}
}

func orList(items []string, each func(string) string) string {
	return strings.Join(sortedUnique(items, each), " or ")
}

func sortedUnique(items []string, each func(string) string) []string {
	out := make([]string, len(items))
	for i, item := range items {
		out[i] = each(item)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// dotted formats a location as a.b[0]. before is an optional path prefix.
func dotted(before string, values map[string]any, location []string) string {
	if len(location) == 0 {
		return rootLabel(before)
	}
	var b strings.Builder
	if before != "" {
		b.WriteString(before + ".")
	}
	var at any = values
	for i, token := range location {
		switch _, isList := at.([]any); {
		case isList:
			b.WriteString("[" + displayKey(token) + "]")
		case i > 0:
			b.WriteString("." + displayKey(token))
		default:
			b.WriteString(displayKey(token))
		}
		at = inside(at, token)
	}
	return cmp.Or(displayPath(b.String()), `""`)
}

const (
	maxShownKey   = 80
	maxShownPlace = 400
)

// displayKey strips control characters from a key and truncates it.
func displayKey(key string) string { return clip(key, maxShownKey) }

// displayPath is displayKey for a whole path.
func displayPath(place string) string { return clip(place, maxShownPlace) }

func clip(text string, limit int) string {
	text = strings.ToValidUTF8(text[:min(len(text), 64*limit)], "�") // limit the work on huge input
	return display.FitRunes(display.Remove(text, func(r rune) bool { return display.IsControl(r) || unicode.Is(unicode.Cf, r) }), limit)
}
