package explore

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// builder derives sample values for lists, maps and unions from the schema document. Callers must validate them.
type builder struct {
	doc      *source.SchemaDoc
	sampler  Sampler
	full     bool // include optional properties and items
	branch   int  // the anyOf or oneOf alternative to take; negative for none
	item     int  // index of the list item being built, used to keep items distinct
	work     int
	variants *[]variant // if not nil, collects the possible variants
	variant  *variant   // the variant to build
	once     bool       // apply variant to the first item only
}

// variant changes or omits one value inside a list or map.
type variant struct {
	path  string // with [] for any item and * for any key
	value any
	omit  bool
}

func (v variant) label() string {
	if !v.omit {
		return v.path + "=" + Label(v.value)
	}
	i := strings.LastIndexByte(v.path, '.')
	return v.path[:i] + " without " + v.path[i+1:]
}

// wildcardPath replaces list indexes and sample map keys in a path with wildcards.
func wildcardPath(at string) string {
	return sampleKey().ReplaceAllString(itemNumber().ReplaceAllString(at, "[]"), ".*")
}

var (
	itemNumber = lazy.Regexp(`\[[0-9]+\]`)
	sampleKey  = lazy.Regexp(`\.zae[0-9]+\b`)
)

// maxVariants limits the variants of one input.
const maxVariants = 16

// recordVariant notes a possible variant at a path.
func (b *builder) recordVariant(at string, v variant) {
	v.path = wildcardPath(at)
	same := func(have variant) bool {
		return have.path == v.path && have.omit == v.omit && Equal(have.value, v.value)
	}
	if b.variants != nil && len(*b.variants) < maxVariants && !slices.ContainsFunc(*b.variants, same) {
		*b.variants = append(*b.variants, v)
	}
}

// varies reports whether the variant being built applies at a path.
func (b *builder) varies(at string, out bool) bool {
	return b.variant != nil && b.variant.omit == out && b.variant.path == wildcardPath(at) && (!b.once || b.item == 0)
}

const (
	maxBuildDepth = 8
	maxBuildWork  = 4000 // values per top-level build
	fullDepth     = 4    // deeper values are built only if required
)

func (b *builder) apply(nodes ...*source.JSONNode) []*source.JSONNode {
	return b.doc.Resolve(b.branch, nodes...)
}

func countOf(nodes []*source.JSONNode, name string, fallback int) int {
	if n, err := strconv.Atoi(source.Keyword(nodes, name).AsNumber().String()); err == nil && n >= 0 {
		return n
	}
	return fallback
}

// value builds a value of the given type, or of the schemas' first type if kind is empty.
func (b *builder) value(nodes []*source.JSONNode, kind, at string, depth int) (any, bool) {
	if b.work++; b.work > maxBuildWork || depth > maxBuildDepth {
		return nil, false
	}
	if b.varies(at, false) {
		return b.variant.value, true
	}
	if n := source.Keyword(nodes, "const"); n != nil {
		return n.Value(), true
	}
	if n := source.Keyword(nodes, "enum"); n != nil && len(n.Items) > 0 {
		return b.enumValue(n, at), true
	}

	if kind == "" {
		if all := source.Types(nodes); len(all) > 0 {
			kind = all[0]
		}
	}

	switch kind {
	case "object":
		return b.object(nodes, at, depth)
	case "array":
		return b.array(nodes, at, depth)
	case "boolean":
		b.recordVariant(at, variant{value: false})
		return true, true
	case "integer", "number":
		return b.number(nodes, kind, at)
	default:
		return b.string(nodes, at)
	}
}

// enumValue returns the first non-null member and records the others as variants.
func (b *builder) enumValue(enum *source.JSONNode, at string) any {
	var out any
	for _, item := range enum.Items {
		v := item.Value()
		switch {
		case v == nil:
		case out == nil:
			out = v
		default:
			b.recordVariant(at, variant{value: v})
		}
	}
	return out
}

func (b *builder) string(nodes []*source.JSONNode, at string) (any, bool) {
	in := inputs.Input{Path: at, Type: inputs.TypeString, MinLength: source.Keyword(nodes, "minLength").AsNumber(), MaxLength: source.Keyword(nodes, "maxLength").AsNumber()}
	in.Format, _ = source.Keyword(nodes, "format").AsString()
	in.Pattern, _ = source.Keyword(nodes, "pattern").AsString()
	pattern, err := regexp.Compile(in.Pattern)
	if err != nil {
		return nil, false
	}
	for _, v := range b.sampler.candidates(in) {
		if text, ok := v.(string); ok && pattern.MatchString(text) && (b.item == 0 || SentinelPattern().MatchString(text)) {
			return v, true
		}
	}
	text, ok := matching(in.Pattern, b.item)
	return text, ok && b.item > 0 && pattern.MatchString(text)
}

func (b *builder) number(nodes []*source.JSONNode, kind, at string) (any, bool) {
	limit := func(keyword string) json.Number { return source.Keyword(nodes, keyword).AsNumber() }
	in := inputs.Input{
		Path:             at,
		Type:             kind,
		Minimum:          limit("minimum"),
		Maximum:          limit("maximum"),
		MultipleOf:       limit("multipleOf"),
		ExclusiveMinimum: limit("exclusiveMinimum"),
		ExclusiveMaximum: limit("exclusiveMaximum"),
	}
	for _, v := range b.sampler.candidates(in) {
		if n, whole := v.(int64); whole && in.MultipleOf == "" {
			v = n + int64(b.item)
		}
		if inRange(v, in) {
			return v, true
		}
	}
	return nil, false
}

// inRange reports whether v is within the input's limits. Limits that do not fit a float64 are ignored.
func inRange(v any, in inputs.Input) bool {
	f, err := strconv.ParseFloat(Label(v), 64)
	holds := func(bound json.Number, updated func(b float64) bool) bool {
		b, err := bound.Float64()
		return err != nil || updated(b)
	}
	return err == nil && holds(in.Minimum, func(b float64) bool { return f >= b }) && holds(in.Maximum, func(b float64) bool { return f <= b }) &&
		holds(in.ExclusiveMinimum, func(b float64) bool { return f > b }) && holds(in.ExclusiveMaximum, func(b float64) bool { return f < b })
}

// described reports whether the schemas specify a value's contents. Free-form values stay empty, because templates
// usually copy them into objects, where arbitrary contents would be invalid.
func (b *builder) described(nodes []*source.JSONNode, depth int) bool {
	kinds := source.Types(nodes)
	switch {
	case source.Keyword(nodes, "enum") != nil || source.Keyword(nodes, "const") != nil:
		return true
	case depth > maxBuildDepth || len(kinds) == 0:
		return false
	case kinds[0] == "array":
		items := source.Keyword(nodes, "items")
		return items != nil && (items.Is(values.JSONArray) || b.described(b.apply(items), depth+1))
	case kinds[0] == "object":
		extra := source.Keyword(nodes, "additionalProperties")
		hasProperties := source.Keyword(nodes, "properties") != nil || source.Keyword(nodes, "patternProperties") != nil
		return hasProperties || (extra != nil && b.described(b.apply(extra), depth+1))
	}
	return true
}

// array builds two items where possible, to exercise the template's separators.
func (b *builder) array(nodes []*source.JSONNode, at string, depth int) (any, bool) {
	out := []any{}
	items, contains := source.Keyword(nodes, "items"), source.Keyword(nodes, "contains")
	n := countOf(nodes, "minItems", 0)
	if depth < fullDepth && b.full && b.described(nodes, depth) {
		n = max(n, 2)
	}
	if contains != nil {
		n = max(n, 1)
	}

	n = min(n, countOf(nodes, "maxItems", n))
	for i := range n {
		var sub []*source.JSONNode
		switch {
		case i == 0 && contains != nil:
			sub = b.apply(contains)
		case items.Is(values.JSONArray) && i < len(items.Items):
			sub = b.apply(items.Items[i])
		case items != nil && !items.Is(values.JSONArray):
			sub = b.apply(items)
		}

		outer := b.item
		b.item += i
		v, ok := b.value(sub, "", at+"["+strconv.Itoa(i)+"]", depth+1)
		b.item = outer
		if !ok {
			return out, i >= countOf(nodes, "minItems", 0)
		}
		out = append(out, v)
	}

	return out, true
}

func (b *builder) object(nodes []*source.JSONNode, at string, depth int) (any, bool) {
	out := map[string]any{}
	required := requiredNames(nodes)
	for _, name := range propertyNames(nodes, required) {
		sub := b.apply(propertyNodes(nodes, name)...)
		isRequired := slices.Contains(required, name)
		if !isRequired && (!b.full || depth >= fullDepth || b.varies(at+"."+name, true)) {
			continue
		}
		if !isRequired {
			b.recordVariant(at+"."+name, variant{omit: true})
		}

		v, ok := b.value(sub, "", at+"."+name, depth+1)
		if !ok && isRequired {
			return nil, false
		}
		if ok {
			out[name] = v
		}
	}

	open := source.Keyword(nodes, "properties") == nil && b.full && depth < fullDepth && b.described(nodes, depth) && !strings.HasSuffix(at, ".limits") && !strings.HasSuffix(at, ".requests")
	for i := 0; (open && i < 2) || len(out) < countOf(nodes, "minProperties", 0); i++ {
		key := "zae" + strconv.Itoa(i)
		if names := source.Keyword(nodes, "propertyNames"); names != nil {
			made, ok := b.string(b.apply(names), at+"."+key)
			text, _ := made.(string)
			if !ok || out[text] != nil {
				break
			}
			key = text
		}

		v, ok := b.value(b.apply(propertyNodes(nodes, key)...), "", at+"."+key, depth+1)
		if !ok || i > 100 {
			break
		}
		out[key] = v
	}

	return out, true
}

func requiredNames(nodes []*source.JSONNode) []string {
	var out []string
	for _, n := range nodes {
		out = appendUnique(out, slices.Collect(n.StringsOf("required"))...)
	}
	return out
}

// propertyNames returns the declared properties in document order, followed by other required names.
func propertyNames(nodes []*source.JSONNode, required []string) []string {
	var out []string
	for _, n := range nodes {
		if p := n.Fields["properties"]; p != nil {
			out = appendUnique(out, p.Keys...)
		}
	}
	return appendUnique(out, required...)
}

func appendUnique(out []string, names ...string) []string {
	for _, name := range names {
		if !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out
}

// propertyNodes returns the schemas that apply to one property.
func propertyNodes(nodes []*source.JSONNode, name string) []*source.JSONNode {
	var out []*source.JSONNode
	for _, n := range nodes {
		if p := n.Field("properties").Field(name); p != nil {
			out = append(out, p)
			continue
		}
		matched := false
		if p := n.Fields["patternProperties"]; p != nil {
			for _, pattern := range p.Keys {
				if re, err := regexp.Compile(pattern); err == nil && re.MatchString(name) {
					out, matched = append(out, p.Fields[pattern]), true
				}
			}
		}
		if extra := n.Fields["additionalProperties"]; !matched && extra != nil && extra.Fields != nil {
			out = append(out, extra)
		}
	}
	return out
}

// candidates returns a value for each type and alternative, populated ones first.
func (b *builder) candidates(nodes []*source.JSONNode, path string) []any {
	var out []any
	add := func(v any, ok bool) {
		if ok && !slices.ContainsFunc(out, func(have any) bool { return Equal(have, v) }) {
			out = append(out, v)
		}
	}
	branches := 1
	for _, n := range b.apply(nodes...) {
		for _, name := range source.Alternatives {
			branches = max(branches, min(len(n.ItemsOf(name)), maxBranches))
		}
	}
	for _, full := range []bool{true, false} { // false yields empty lists and maps
		for branch := range branches {
			one := &builder{doc: b.doc, sampler: b.sampler, full: full, branch: branch}
			applied := one.apply(nodes...)
			for _, kind := range source.Types(applied) {
				one.work = 0
				add(one.value(applied, kind, path, 0))
			}
		}
	}
	return out
}

// maxBranches limits the alternatives tried for one anyOf or oneOf.
const maxBranches = 8
