package inputs

import (
	"errors"
	"net/url"
	"regexp"
	"regexp/syntax"
	"strconv"

	"github.com/santhosh-tekuri/jsonschema/v5"
)

// meter limits the cost of one validation.
type meter struct {
	budget   int // units each validation may spend
	left     int
	programs int // total size of all patterns

	// The cost of reporting an error depends on the length of its keyword location (path in the schema) and its
	// instance location (path in the values).
	parts   int // segments in the current keyword location
	length  int // upper bound of its length in bytes
	longest int // bytes in the longest instance location
}

const (
	maxWork     = 1_000_000 // units; one unit is one schema evaluated on one value
	maxPattern  = 20_000    // instructions of one pattern
	maxPatterns = 400_000   // instructions of all patterns of a schema together

	// Amounts of work that cost one unit.
	perProgram = 256  // regexp matching steps
	perItem    = 8    // items or keys tracked
	perByte    = 64   // bytes scanned or quoted
	perKept    = 256  // bytes of a location
	perCopied  = 2048 // bytes that are only copied
	perPart    = 16   // segments of a keyword location
)

// exhausted is the panic value for a spent budget. Validate recovers it.
type exhausted struct{}

func (m *meter) spend(units int) {
	if m.left -= units; m.left < 0 {
		panic(exhausted{})
	}
}

// start begins a validation.
func (m *meter) start(longest int) {
	m.left, m.programs, m.parts, m.length, m.longest = m.budget, 0, 0, 0, longest
}

// problem returns the cost of reporting an error at the current location. It is quadratic, because the validator copies
// the keyword location for each segment that it appends.
func (m *meter) problem() int {
	return m.parts/perPart + m.parts*m.length/2/perCopied + (m.length+m.longest)/perKept
}

// visit is the cost of evaluating a schema. Costs are charged from the validator's "format" callback, which does not
// run for a value of the wrong type, so a parent also pays the base cost of its child schemas.
type visit struct {
	meter *meter
	own   func(any) bool // the schema's real format, or nil

	fixed      int  // cost of comparisons and their messages
	keywords   int  // number of keywords, each of which can produce an error
	inPlace    int  // number of subschemas applied to the value itself rather than to its items or keys
	each       int  // schemas tried on each item or key
	names      int  // size of the patterns tried on each key
	pattern    int  // size of the pattern tried on a string
	unique     bool // uniqueItems is set, so all items are compared
	maxSegment int  // longest keyword location segment that leads to a child
}

// visit estimates the cost of a schema.
func (m *meter) visit(s *subschema, format string) *visit {
	v := &visit{
		meter:    m,
		own:      m.format(format),
		keywords: len(s.src.Keys),
		each:     len(s.children["patternProperties"]) + len(s.children["contains"]) + len(s.children["propertyNames"]),
		unique:   s.src.Field("uniqueItems").IsTrue(),
	}

	for _, keyword := range inPlace {
		v.inPlace += len(s.children[keyword])
	}

	if len(s.children["properties"])+len(s.children["additionalProperties"])+len(s.children["items"])+len(s.children["additionalItems"]) > 0 {
		v.each++
	}

	v.each += len(s.children["unevaluatedProperties"]) + len(s.children["unevaluatedItems"]) + min(len(s.children["prefixItems"]), 1)
	for _, keyword := range []string{"const", "enum", "required", "dependencies", "dependentRequired", "pattern"} {
		nodes, bytes := measureNode(s.src.Field(keyword))
		v.fixed += nodes + bytes/perByte
	}

	v.fixed += len(s.children["properties"]) / perItem
	for _, keyword := range []string{"multipleOf", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum"} {
		if n := s.src.Field(keyword); n != nil {
			v.fixed += magnitude(n.Text) / 10
		}
	}

	if text, ok := s.src.Field("pattern").AsString(); ok {
		v.pattern = measure(text)
	}

	for _, k := range s.children["patternProperties"] {
		v.names += measure(k.key)
	}

	for keyword, children := range s.children {
		for _, k := range children {
			v.maxSegment = max(v.maxSegment, len("//$ref/")+len(keyword)+len(token(k.key)))
		}
	}
	return v
}

// enter charges the meter for evaluating the schema against value. The validator calls it as the "format" callback
// when evaluation starts.
func (v *visit) enter(value any) bool {
	m := v.meter
	m.parts += 2
	m.length += v.maxSegment
	units, problems := v.fixed, v.keywords+v.inPlace
	switch value := value.(type) {
	case string:
		units += v.pattern * len(value) / perProgram
		if v.own != nil {
			units += len(value) / perByte
		}
	case map[string]any:
		names, children := 0, 0
		for key, child := range value {
			names += 1 + len(key)
			children += 1 + size(child)/perItem
		}
		units += v.each*children + v.names*names/perProgram + names/perByte
		problems += v.each * len(value)
	case []any:
		children := 0
		for _, child := range value {
			children += 1 + size(child)/perItem
		}
		units += v.each * children
		problems += v.each * len(value)
		if v.unique {
			// The validator compares lists of up to 20 items pairwise, and longer lists by hash.
			units += bulk(value) * min(len(value), 20) / perItem
		}
	}

	units += v.inPlace * (1 + size(value)/perItem)
	m.spend(units + problems*m.problem())
	return v.own == nil || v.own(value)
}

// Validate implements jsonschema.ExtSchema. It is called when evaluation of the schema ends.
func (v *visit) Validate(jsonschema.ValidationContext, any) error {
	v.meter.parts -= 2
	v.meter.length -= v.maxSegment
	return nil
}

func size(v any) int {
	switch v := v.(type) {
	case map[string]any:
		return len(v)
	case []any:
		return len(v)
	default:
		return 0
	}
}

// bulk estimates the cost of comparing a value.
func bulk(v any) int {
	n := 1
	switch v := v.(type) {
	case map[string]any:
		for key, item := range v {
			n += len(key)/perByte + bulk(item)
		}
	case []any:
		for _, item := range v {
			n += bulk(item)
		}
	case string:
		n += len(v) / perByte
	}
	return n
}

// longest returns the length of the longest location in v, and whether v contains an empty key.
func longest(v any) (length int, empty bool) {
	inside := func(tokenLength int, item any) {
		l, e := longest(item)
		length = max(length, 1+tokenLength+l)
		empty = empty || e
	}
	switch v := v.(type) {
	case map[string]any:
		for key, item := range v {
			empty = empty || key == ""
			inside(len(token(key)), item)
		}
	case []any:
		for i, item := range v {
			inside(len(strconv.Itoa(i)), item)
		}
	}
	return length, empty
}

// token escapes a key as the validator does in locations.
func token(key string) string { return url.PathEscape(escape(key)) }

var errPatternSize = errors.New("the pattern is too large")

// accept checks that a pattern is a valid Go regexp, as Helm requires, and within the size limits.
func (m *meter) accept(pattern string) error {
	tree, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return err
	}
	size := programSize(tree)
	if m.programs += size; size > maxPattern || m.programs > maxPatterns {
		return errPatternSize
	}
	_, err = regexp.Compile(pattern)
	return err
}

// measure returns a pattern's size, or 0 if it is invalid. Matching time is proportional to size times input length.
func measure(pattern string) int {
	tree, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return 0
	}
	return programSize(tree)
}

// programSize estimates the number of instructions in a compiled pattern.
func programSize(re *syntax.Regexp) int {
	n := 1 + len(re.Rune)
	for _, sub := range re.Sub {
		n = min(n+programSize(sub), 1<<30)
	}
	if re.Op == syntax.OpRepeat {
		n = min(n*max(re.Min, re.Max, 1), 1<<30)
	}
	return n
}
