package inputs

import (
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

// A group that exceeds one of the first four limits becomes a single JSON input.
const (
	maxGroupDepth    = 16  // nesting of groups
	maxGroupPath     = 500 // bytes in a group's path
	maxInputs        = 1000
	maxText          = 1 << 20   // total bytes; titles and descriptions beyond it are dropped too
	maxDescribeSteps = 2_000_000 // subschema visits before the schema is rejected
)

// describer derives inputs and groups from a schema.
type describer struct {
	inputs         []Input
	details        []detail
	groups         []Group
	rules          map[string][]condition // by path: when a property is required
	allowsExtra    map[string]bool        // by path: the object explicitly allows undeclared keys
	requiredGroups map[string]bool        // by path: the group is required by its parent
	views          map[*subschema]view    // cache
	steps          int
	conditionSteps int
	text           int
	secrets        []view // schemas of the inputs that are or contain secrets
}

func newDescriber() *describer {
	return &describer{views: map[*subschema]view{}, rules: map[string][]condition{}, allowsExtra: map[string]bool{}, requiredGroups: map[string]bool{}}
}

// detail holds the data about an Input that is internal to this package.
type detail struct {
	path []string
	when []condition
}

func (d *describer) spend(n int) {
	if d.steps += 1 + n; d.steps > maxDescribeSteps {
		panic(tooComplex{})
	}
}

// tooComplex is the panic value for an exhausted budget. describe recovers it.
type tooComplex struct{}

// view is the set of schemas that apply to one value, following $ref and allOf.
type view []*subschema

// view expands schemas into a view, in document order and without duplicates.
func (d *describer) view(list ...*subschema) view {
	if len(list) != 1 {
		return d.gather(list)
	}
	v, known := d.views[list[0].target]
	if !known {
		v = d.gather(list)
		d.views[list[0].target] = v
	}
	d.spend(len(v))
	return v
}

func (d *describer) gather(list []*subschema) view {
	var out view
	seen := map[*subschema]bool{}
	var visit func(s *subschema)
	visit = func(s *subschema) {
		if s = s.target; seen[s] {
			return
		}
		seen[s] = true
		out = append(out, s)
		d.spend(len(s.children["allOf"]))
		for _, k := range s.children["allOf"] {
			visit(k.sub)
		}
	}
	for _, s := range list {
		visit(s)
	}
	return out
}

// alternatives returns the schemas that apply to the same value as v only conditionally.
func (d *describer) alternatives(v view) view {
	var list []*subschema
	seen := map[*subschema]bool{}
	var visit func(v view)
	visit = func(v view) {
		for _, s := range v {
			d.spend(0)
			for _, keyword := range []string{"anyOf", "oneOf", "then", "else", "dependencies", "dependentSchemas", "if"} {
				for _, k := range s.children[keyword] {
					if sub := k.sub.target; !seen[sub] {
						seen[sub] = true
						list = append(list, sub)
						visit(d.view(sub))
					}
				}
			}
		}
	}
	visit(v)
	if len(list) == 0 {
		return nil
	}
	return d.view(list...)
}

// property is an object key with its schemas.
type property struct {
	name        string
	declared    []*subschema // unconditional
	alternative []*subschema // conditional
}

// properties returns an object's properties in document order, unconditional ones first.
func (d *describer) properties(v, alternatives view) []property {
	var out []property
	index := map[string]int{}
	gather := func(v view, put func(p *property, s *subschema)) {
		for _, s := range v {
			d.spend(len(s.children["properties"]))
			for _, k := range s.children["properties"] {
				i, ok := index[k.key]
				if !ok {
					i = len(out)
					index[k.key] = i
					out = append(out, property{name: k.key})
				}
				put(&out[i], k.sub)
			}
		}
	}
	gather(v, func(p *property, s *subschema) { p.declared = append(p.declared, s) })
	gather(alternatives, func(p *property, s *subschema) { p.alternative = append(p.alternative, s) })
	return out
}

// position is the describer's current location in the values.
type position struct {
	path          []string
	required      bool // required at every level
	inGroup       bool // required by its parent
	conditional   bool
	secret        bool // writeOnly, directly or through a parent
	unaddressable bool
	ancestors     []view
	when          []condition // conditions that make it required
	schemas       []*subschema
}

// keys returns the path only if its dotted form is ambiguous.
func (at position) keys() []string {
	if !at.unaddressable {
		return nil
	}
	return at.path
}

func (d *describer) describe(root view) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case tooComplex:
			err = unsupported("", "the schema is too complex")
		default:
			panic(r)
		}
	}()
	return d.object(root, d.properties(root, d.alternatives(root)), position{required: true})
}

func (d *describer) object(v view, properties []property, at position) error {
	d.conditions(v, at.path)
	if v.allowsExtra() {
		d.allowsExtra[pathKey(at.path)] = true
	}

	required := d.required(v)
	for _, p := range properties {
		if len(at.path) == 0 && p.name == v1alpha1.PlatformKey {
			continue // set by the operator
		}

		inside := at
		inside.path = append(slices.Clone(at.path), p.name)
		inside.ancestors = append(slices.Clone(at.ancestors), v)
		inside.inGroup = required[p.name]
		inside.unaddressable = at.unaddressable || p.name == "" || strings.Contains(p.name, ".")

		list := p.declared
		if len(list) == 0 {
			list = p.alternative
			inside.conditional = true
		}

		inside.required = at.required && inside.inGroup && !inside.conditional
		inside.when = d.rules[pathKey(inside.path)]
		if inside.inGroup && !inside.conditional {
			inside.when = append(slices.Clone(inside.when), at.when...)
		}

		inside.schemas = list
		if err := d.value(d.view(list...), d.view(p.alternative...), inside); err != nil {
			return err
		}
	}

	return nil
}

// value describes a property as an input or a group. more holds its conditional schemas.
func (d *describer) value(v, more view, at position) error {
	d.spend(fieldsPerView * (len(v) + len(more)))
	for _, s := range v {
		if list := s.src.Field("enum"); list != nil {
			d.spend(fieldsPerView * len(list.Items))
		}
	}

	if v.forbidden() {
		return nil
	}

	at.secret = at.secret || v.isTrue("writeOnly") || more.isTrue("writeOnly")
	generate, err := v.generate(at)
	if err != nil {
		return err
	}

	path := strings.Join(at.path, ".")
	// Include nested alternatives.
	more = d.view(slices.Concat(d.alternatives(v), more, d.alternatives(more))...)
	kind := d.kind(v, at, (at.secret || generate != "") && !v.composed() && !more.composed())
	if kind == "object" && len(at.path) <= maxGroupDepth && len(path) <= maxGroupPath && len(d.inputs) < maxInputs && d.text < maxText && !d.isRecursive(v, at.ancestors) {
		properties := d.properties(v, more)
		declared := slices.ContainsFunc(properties, func(p property) bool { return len(p.declared) > 0 })
		if declared {
			before := len(d.inputs)
			d.groups = append(d.groups, Group{
				Path:        path,
				Keys:        at.keys(),
				Title:       d.limitText(v.text("title")),
				Description: d.limitText(v.text("description")),
				Required:    at.required,
				Open:        v.open(),
			})

			if err := d.object(v, properties, at); err != nil {
				return err
			}
			if len(d.inputs) > before {
				d.requiredGroups[pathKey(at.path)] = at.inGroup
				return nil
			}

			d.groups = d.groups[:len(d.groups)-1] // every property is forbidden
		}
	}

	d.inputs = append(d.inputs, d.input(v, more, at, path, kind, generate))
	d.details = append(d.details, detail{at.path, at.when})
	return nil
}

// fieldsPerView approximates the number of keyword lookups per schema needed to describe an input.
const fieldsPerView = 4

// limitText returns text, or "" once maxText is used up. The limit is needed because $ref can repeat a string any
// number of times.
func (d *describer) limitText(text string) string {
	if d.text += len(text); d.text > maxText {
		return ""
	}
	return text
}

// fits charges a value against maxText and reports whether it fits.
func (d *describer) fits(n *node) bool {
	count, bytes := measureNode(n)
	d.text += 8*count + bytes
	return d.text <= maxText
}

func (d *describer) input(v, more view, at position, path, kind, generate string) Input {
	d.text += len(path)
	in := Input{
		Path:             path,
		Group:            strings.Join(at.path[:len(at.path)-1], "."),
		Type:             kind,
		Title:            d.limitText(v.text("title")),
		Description:      d.limitText(v.text("description")),
		Required:         at.required,
		RequiredInGroup:  at.inGroup,
		Conditional:      at.conditional,
		Secret:           at.secret,
		Generate:         generate,
		Unaddressable:    at.unaddressable,
		Keys:             at.keys(),
		Format:           d.limitText(v.text("format")),
		Pattern:          d.limitText(v.text("pattern")),
		MinLength:        v.first("minLength").AsNumber(),
		MaxLength:        v.first("maxLength").AsNumber(),
		Minimum:          v.first("minimum").AsNumber(),
		Maximum:          v.first("maximum").AsNumber(),
		ExclusiveMinimum: v.first("exclusiveMinimum").AsNumber(),
		ExclusiveMaximum: v.first("exclusiveMaximum").AsNumber(),
		MultipleOf:       v.first("multipleOf").AsNumber(),
	}

	if !in.Required {
		in.RequiredWhen = d.limitText(formatConditions(at.when))
	}
	if service, err := servicesv1.ParseKind(v.text(ServiceKeyword)); err == nil && in.Secret && kind == TypeString && generate == "" && !in.Unaddressable {
		in.Service = service.Alias()
		in.ServiceSettings = d.serviceSettings(v, service)
	}
	if d.enumFits(v) {
		in.Enum = v.enum()
	}

	switch kind {
	case TypeString, TypeInteger, TypeNumber, TypeBoolean:
	default:
		in.Type = TypeJSON
		in.HoldsSecrets = slices.ContainsFunc(append(slices.Clone(v), more...), func(s *subschema) bool { return s.secrets })
	}

	if !in.Secret && !in.HoldsSecrets && len(more) == 0 && !at.conditional {
		in.ListOf, in.MapOf = d.listOf(v, kind), d.mapOf(v, kind)
	}
	if in.Secret || in.HoldsSecrets {
		d.secrets = append(d.secrets, v, more)
		return in
	}
	if n := v.first("default"); n != nil && d.fits(n) {
		in.Default = n.Convert(number)
	}

	if n := v.first("examples"); n != nil && d.fits(n) {
		for _, example := range n.Items {
			in.Examples = append(in.Examples, example.Convert(number))
		}
	}
	return in
}

func (d *describer) enumFits(v view) bool {
	for _, s := range v {
		for _, keyword := range []string{"const", "enum"} {
			if n := s.src.Field(keyword); n != nil && !d.fits(n) {
				return false
			}
		}
	}
	return true
}

// first returns the first occurrence of a keyword.
func (v view) first(keyword string) *node {
	for _, s := range v {
		if n := s.src.Field(keyword); n != nil {
			return n
		}
	}
	return nil
}

func (v view) text(keyword string) string {
	for _, s := range v {
		if text, ok := s.src.Field(keyword).AsString(); ok {
			return text
		}
	}
	return ""
}

func (v view) isTrue(keyword string) bool {
	return slices.ContainsFunc(v, func(s *subschema) bool { return s.src.Field(keyword).IsTrue() })
}

// forbidden reports whether the view contains the boolean schema false, which rejects every value.
func (v view) forbidden() bool {
	return slices.ContainsFunc(v, func(s *subschema) bool { return s.src.IsFalse() })
}

// required returns the names of an object's required properties.
func (d *describer) required(v view) map[string]bool {
	out := map[string]bool{}
	for _, s := range v {
		if list := s.src.Field("required"); list != nil {
			d.spend(len(list.Items))
		}
		for name := range s.src.StringsOf("required") {
			out[name] = true
		}
	}
	return out
}

// declares reports whether name appears in properties or required.
func (v view) declares(name string) bool {
	return slices.ContainsFunc(v, func(s *subschema) bool {
		isProperty := slices.ContainsFunc(s.children["properties"], func(k child) bool { return k.key == name })
		return isProperty || slices.Contains(slices.Collect(s.src.StringsOf("required")), name)
	})
}

// open reports whether the object has a schema for additional keys.
func (v view) open() bool {
	return slices.ContainsFunc(v, func(s *subschema) bool {
		return s.src.Field("additionalProperties").Is(values.JSONObject) || len(s.children["patternProperties"]) > 0
	})
}

// isRecursive reports whether an object schema is also one of its own ancestors.
func (d *describer) isRecursive(v view, around []view) bool {
	for _, s := range v {
		if len(s.children["properties"]) == 0 {
			continue
		}
		for _, outer := range around {
			d.spend(len(outer) / 8)
			if slices.Contains(outer, s) {
				return true
			}
		}
	}
	return false
}

// IsSecretKey reports whether path is valid as a key in a Secret.
func IsSecretKey(path string) bool {
	return len(path) <= maxSecretPath && !strings.ContainsFunc(path, func(r rune) bool {
		return (r < '0' || r > '9') && (r < 'A' || r > 'Z') && (r < 'a' || r > 'z') && r != '-' && r != '_' && r != '.'
	})
}

// generate returns an input's generator. An unusable one is an error, because the value would silently be missing.
func (v view) generate(at position) (string, error) {
	for _, s := range v {
		n := s.src.Field(GenerateKeyword)
		if n == nil {
			continue
		}
		where := s.pointer() + "/" + GenerateKeyword
		switch {
		case n.Kind != values.JSONString || (n.Text != values.GenerateBase64 && n.Text != values.GenerateHex):
			return "", badGenerator(where, "unknown generator")
		case at.unaddressable:
			return "", badGenerator(where, "requires a property that can be addressed by a dotted path")
		case v.kind(true) != TypeString:
			return "", badGenerator(where, "requires a property of type string")
		case !IsSecretKey(strings.Join(at.path, ".")):
			// The fix is part of the message because a plan does not include hints.
			return "", invalid(displayPath(where), "generated values are stored in a Secret, and %s is not a valid Secret key: use only letters, digits, _ and - in property names, and at most %d characters in the path",
				displayPath(strings.Join(at.path, ".")), maxSecretPath)
		}
		return n.Text, nil
	}
	return "", nil
}
