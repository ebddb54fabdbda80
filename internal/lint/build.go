package lint

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lazy"
)

// builder derives sample values for lists, maps and unions from the schema document. Callers must validate them.
type builder struct {
	doc      *schemaDoc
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
		return have.path == v.path && have.omit == v.omit && equal(have.value, v.value)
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

// alternatives are the keywords that offer a choice of schemas.
var alternatives = []string{"anyOf", "oneOf"}

func (b *builder) apply(nodes ...*jsonNode) []*jsonNode { return b.doc.resolve(b.branch, nodes...) }

// resolve expands schemas through $ref, allOf and one branch of each anyOf and oneOf. A negative branch takes none.
func (s *schemaDoc) resolve(branch int, nodes ...*jsonNode) []*jsonNode {
	var out []*jsonNode
	seen := map[*jsonNode]bool{}
	var visit func(n *jsonNode)
	visit = func(n *jsonNode) {
		if n == nil || n.fields == nil || seen[n] {
			return
		}
		seen[n] = true
		out = append(out, n)
		if to, ok := n.fields["$ref"].text(); ok {
			visit(s.pointer(to))
		}
		for _, sub := range n.itemsOf("allOf") {
			visit(sub)
		}
		for _, name := range alternatives {
			if list := n.itemsOf(name); len(list) > 0 && branch >= 0 {
				visit(list[min(branch, len(list)-1)])
			}
		}
	}
	for _, n := range nodes {
		visit(n)
	}
	return out
}

// itemsOf returns the items of the array under key, if there is one.
func (n *jsonNode) itemsOf(key string) []*jsonNode {
	if list := n.fields[key]; list != nil {
		return list.items
	}
	return nil
}

// text returns the node's value if it is a string.
func (n *jsonNode) text() (string, bool) {
	if n == nil {
		return "", false
	}
	s, ok := n.scalar.(string)
	return s, ok
}

// value converts the node to a chart value.
func (n *jsonNode) value() any {
	switch {
	case n == nil:
		return nil
	case n.fields != nil:
		out := map[string]any{}
		for key, sub := range n.fields {
			out[key] = sub.value()
		}
		return out
	case n.isArray:
		out := make([]any, len(n.items))
		for i, sub := range n.items {
			out[i] = sub.value()
		}
		return out
	}
	if num, ok := n.scalar.(json.Number); ok {
		if i, err := num.Int64(); err == nil {
			return i
		}
		f, _ := num.Float64() // out of range gives an infinity
		return f
	}
	return n.scalar
}

// keyword returns the first occurrence of a keyword in the schemas, or nil.
func keyword(nodes []*jsonNode, name string) *jsonNode {
	for _, n := range nodes {
		if k := n.fields[name]; k != nil {
			return k
		}
	}
	return nil
}

func numberOf(nodes []*jsonNode, name string) json.Number {
	if k := keyword(nodes, name); k != nil {
		if n, ok := k.scalar.(json.Number); ok {
			return n
		}
	}
	return ""
}

func countOf(nodes []*jsonNode, name string, fallback int) int {
	if n, err := strconv.Atoi(numberOf(nodes, name).String()); err == nil && n >= 0 {
		return n
	}
	return fallback
}

// types returns the non-null types that the schemas declare or imply.
func types(nodes []*jsonNode) []string {
	var out []string
	if t := keyword(nodes, "type"); t != nil {
		for _, item := range append([]*jsonNode{t}, t.items...) {
			if one, ok := item.text(); ok && one != "null" {
				out = append(out, one)
			}
		}
		return out
	}
	for _, hint := range []struct {
		kind     string
		keywords []string
	}{
		{"object", []string{"properties", "required", "additionalProperties", "patternProperties"}},
		{"array", []string{"items", "minItems", "maxItems", "contains"}},
		{"string", []string{"pattern", "format", "minLength", "maxLength"}},
		{"number", []string{"minimum", "maximum", "multipleOf"}},
	} {
		if slices.ContainsFunc(hint.keywords, func(k string) bool { return keyword(nodes, k) != nil }) {
			return []string{hint.kind}
		}
	}
	return nil
}

// value builds a value of the given type, or of the schemas' first type if kind is empty.
func (b *builder) value(nodes []*jsonNode, kind, at string, depth int) (any, bool) {
	if b.work++; b.work > maxBuildWork || depth > maxBuildDepth {
		return nil, false
	}
	if b.varies(at, false) {
		return b.variant.value, true
	}
	if n := keyword(nodes, "const"); n != nil {
		return n.value(), true
	}
	if n := keyword(nodes, "enum"); n != nil && len(n.items) > 0 {
		return b.enumValue(n, at), true
	}
	if kind == "" {
		if all := types(nodes); len(all) > 0 {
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
func (b *builder) enumValue(enum *jsonNode, at string) any {
	var out any
	for _, item := range enum.items {
		v := item.value()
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

func (b *builder) string(nodes []*jsonNode, at string) (any, bool) {
	in := inputs.Input{Path: at, Type: inputs.TypeString, MinLength: numberOf(nodes, "minLength"), MaxLength: numberOf(nodes, "maxLength")}
	in.Format, _ = keyword(nodes, "format").text()
	in.Pattern, _ = keyword(nodes, "pattern").text()
	pattern, err := regexp.Compile(in.Pattern)
	if err != nil {
		return nil, false
	}
	for _, v := range b.sampler.candidates(in) {
		if text, ok := v.(string); ok && pattern.MatchString(text) && (b.item == 0 || sentinelPattern().MatchString(text)) {
			return v, true
		}
	}
	text, ok := matching(in.Pattern, b.item)
	return text, ok && b.item > 0 && pattern.MatchString(text)
}

func (b *builder) number(nodes []*jsonNode, kind, at string) (any, bool) {
	in := inputs.Input{
		Path: at, Type: kind, Minimum: numberOf(nodes, "minimum"), Maximum: numberOf(nodes, "maximum"), MultipleOf: numberOf(nodes, "multipleOf"),
		ExclusiveMinimum: numberOf(nodes, "exclusiveMinimum"), ExclusiveMaximum: numberOf(nodes, "exclusiveMaximum"),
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

// inRange reports whether v is within those of the input's limits that fit a float64.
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
func (b *builder) described(nodes []*jsonNode, depth int) bool {
	kinds := types(nodes)
	switch {
	case keyword(nodes, "enum") != nil || keyword(nodes, "const") != nil:
		return true
	case depth > maxBuildDepth || len(kinds) == 0:
		return false
	case kinds[0] == "array":
		items := keyword(nodes, "items")
		return items != nil && (items.isArray || b.described(b.apply(items), depth+1))
	case kinds[0] == "object":
		extra := keyword(nodes, "additionalProperties")
		return keyword(nodes, "properties") != nil || keyword(nodes, "patternProperties") != nil || extra != nil && b.described(b.apply(extra), depth+1)
	}
	return true
}

// array builds two items where possible, to exercise the template's separators.
func (b *builder) array(nodes []*jsonNode, at string, depth int) (any, bool) {
	out := []any{}
	items, contains := keyword(nodes, "items"), keyword(nodes, "contains")
	n := countOf(nodes, "minItems", 0)
	if depth < fullDepth && b.full && b.described(nodes, depth) {
		n = max(n, 2)
	}
	if contains != nil {
		n = max(n, 1)
	}
	n = min(n, countOf(nodes, "maxItems", n))
	for i := range n {
		var sub []*jsonNode
		switch {
		case i == 0 && contains != nil:
			sub = b.apply(contains)
		case items != nil && items.isArray && i < len(items.items):
			sub = b.apply(items.items[i])
		case items != nil && !items.isArray:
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

func (b *builder) object(nodes []*jsonNode, at string, depth int) (any, bool) {
	out := map[string]any{}
	required := requiredNames(nodes)
	for _, name := range b.propertyNames(nodes, required) {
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
	open := keyword(nodes, "properties") == nil && b.full && depth < fullDepth && b.described(nodes, depth) && !strings.HasSuffix(at, ".limits") && !strings.HasSuffix(at, ".requests")
	for i := 0; open && i < 2 || len(out) < countOf(nodes, "minProperties", 0); i++ {
		key := "zae" + strconv.Itoa(i)
		if names := keyword(nodes, "propertyNames"); names != nil {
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

func requiredNames(nodes []*jsonNode) []string {
	var out []string
	for _, n := range nodes {
		for _, item := range n.itemsOf("required") {
			if name, ok := item.text(); ok {
				out = appendUnique(out, name)
			}
		}
	}
	return out
}

// propertyNames returns the declared properties in document order, followed by other required names.
func (b *builder) propertyNames(nodes []*jsonNode, required []string) []string {
	var out []string
	for _, n := range nodes {
		if p := n.fields["properties"]; p != nil {
			out = appendUnique(out, p.keys...)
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
func propertyNodes(nodes []*jsonNode, name string) []*jsonNode {
	var out []*jsonNode
	for _, n := range nodes {
		if p := n.fields["properties"]; p != nil && p.fields[name] != nil {
			out = append(out, p.fields[name])
			continue
		}
		matched := false
		if p := n.fields["patternProperties"]; p != nil {
			for _, pattern := range p.keys {
				if re, err := regexp.Compile(pattern); err == nil && re.MatchString(name) {
					out, matched = append(out, p.fields[pattern]), true
				}
			}
		}
		if extra := n.fields["additionalProperties"]; !matched && extra != nil && extra.fields != nil {
			out = append(out, extra)
		}
	}
	return out
}

// candidates returns a value for each type and alternative, populated ones first.
func (b *builder) candidates(nodes []*jsonNode, path string) []any {
	var out []any
	add := func(v any, ok bool) {
		if ok && !slices.ContainsFunc(out, func(have any) bool { return equal(have, v) }) {
			out = append(out, v)
		}
	}
	branches := 1
	for _, n := range b.apply(nodes...) {
		for _, name := range alternatives {
			branches = max(branches, min(len(n.itemsOf(name)), maxBranches))
		}
	}
	for _, full := range []bool{true, false} { // false yields empty lists and maps
		for branch := range branches {
			one := &builder{doc: b.doc, sampler: b.sampler, full: full, branch: branch}
			applied := one.apply(nodes...)
			for _, kind := range types(applied) {
				one.work = 0
				add(one.value(applied, kind, path, 0))
			}
		}
	}
	return out
}

// maxBranches limits the alternatives tried for one anyOf or oneOf.
const maxBranches = 8
