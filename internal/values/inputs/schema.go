package inputs

import (
	"bytes"
	"encoding/json"
	"sync"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// Schema is a parsed values.schema.json. It is safe for concurrent use. A nil Schema has no inputs and allows
// everything.
type Schema struct {
	compiled         *compiled  // nil allows everything
	root             *subschema // nil for an empty schema
	inputs           []Input
	byPath           map[string]int // index of the first input with each path
	details          []detail       // parallel to inputs
	groups           []Group
	allowsExtra      map[string]bool // see describer
	requiredGroups   map[string]bool // see describer
	warnings         []Warning
	declaresPlatform bool // the schema has the zaentrum key, so the platform values are validated too
	outline          map[string]any

	mu    sync.Mutex // guards meter during a validation
	meter *meter
}

// Parse reads a schema in the dialect that it declares, and as draft-07 by default. Empty input is a schema without
// inputs.
func Parse(schema []byte) (*Schema, error) {
	return load(schema, nil, true)
}

// ParseDraft07 is Parse, but ignores $schema.
func ParseDraft07(schema []byte) (*Schema, error) {
	return load(schema, draft07, true)
}

// IsDraft07 reports whether Parse and ParseDraft07 read a schema alike.
func IsDraft07(schema []byte) bool {
	var declared struct {
		URI string `json:"$schema"`
	}
	_ = json.Unmarshal(schema, &declared) // both report an invalid schema
	d, _ := dialectOf(object("$schema", &node{Kind: values.JSONString, Text: declared.URI}))
	return d == draft07
}

// Describe is a cheaper Parse for listing inputs, groups and warnings. It skips compilation, so it may miss errors in
// the schema, and Validate on the result allows everything.
func Describe(schema []byte) (*Schema, error) {
	return load(schema, nil, false)
}

func load(schema []byte, as *dialect, validate bool) (s *Schema, err error) {
	if len(schema) > MaxSchemaBytes {
		return nil, unsupported("", "%d bytes is over the limit of %d KiB", len(schema), MaxSchemaBytes>>10)
	}
	if len(bytes.TrimSpace(schema)) == 0 {
		return &Schema{}, nil
	}
	defer func() {
		if recover() != nil { // the compiler panics on some invalid schemas
			s, err = nil, invalid("", "cannot be compiled")
		}
	}()

	doc, err := read(schema)
	if err != nil {
		return nil, err
	}

	g, err := resolve(doc, as)
	if err != nil {
		return nil, err
	}

	m := &meter{budget: maxWork, left: maxWork}
	var compiled *compiled
	if validate {
		if compiled, err = compile(g, m); err != nil {
			return nil, err
		}
	}
	if g, err = g.includeSubcharts(); err != nil {
		return nil, err
	}

	d := newDescriber()
	root := d.view(g.root)
	if err := d.describe(root); err != nil {
		return nil, err
	}

	return &Schema{
		compiled:         compiled,
		root:             g.root.target,
		inputs:           d.inputs,
		byPath:           indexByPath(d.inputs),
		details:          d.details,
		groups:           d.groups,
		allowsExtra:      d.allowsExtra,
		requiredGroups:   d.requiredGroups,
		warnings:         warn(doc, g, root, d.inputs),
		declaresPlatform: root.declares(v1alpha1.PlatformKey),
		meter:            m,
	}, nil
}

// DescribeWithOutline is Describe plus the outline of the chart's values.yaml, as produced by values.Outline. Either
// argument may be empty.
func DescribeWithOutline(schema []byte, outline string) (*Schema, error) {
	s, err := Describe(schema)
	if err == nil && json.Unmarshal([]byte(outline), &s.outline) != nil {
		s.outline = nil
	}
	return s, err
}

// Outline returns the keys and types of the chart's values.yaml, or nil if they are unknown. Do not modify it.
func (s *Schema) Outline() map[string]any {
	if s == nil {
		return nil
	}
	return s.outline
}

// Inputs returns a shallow copy of the inputs, depth first in document order.
func (s *Schema) Inputs() []Input {
	if s == nil {
		return nil
	}
	return append([]Input(nil), s.inputs...)
}

// Groups returns a copy of the groups in document order, parents first.
func (s *Schema) Groups() []Group {
	if s == nil {
		return nil
	}
	return append([]Group(nil), s.groups...)
}

// Input finds the input at a dotted path.
func (s *Schema) Input(path string) (Input, bool) {
	if s != nil {
		if i, ok := s.byPath[path]; ok {
			return s.inputs[i], true
		}
	}
	return Input{}, false
}

func indexByPath(list []Input) map[string]int {
	out := make(map[string]int, len(list))
	for i, in := range list {
		if _, exists := out[in.Path]; !exists {
			out[in.Path] = i
		}
	}
	return out
}

func badGenerator(place, what string) *fault.Fault {
	return invalid(displayPath(place), "%s", what).
		WithHint("use %s or %s on a string", values.GenerateBase64, values.GenerateHex)
}
