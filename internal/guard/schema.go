package guard

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
)

// schemaError is a place where an object does not match the schema of its kind.
type schemaError struct {
	hit
	kind schemaErrorKind
}

type schemaErrorKind int

const (
	mistyped schemaErrorKind = iota // wrong type
	unknown                         // unknown field
	invalid                         // violated constraint
)

// schema is a schema node. Exactly one of fields, values, items and scalar is set.
type schema struct {
	fields      map[string]*schema    // struct fields
	constraints map[string]constraint // per-field constraints
	constrained []string              // their keys, sorted
	validate    validator             // optional cross-field validation
	values      *schema               // map values
	items       *schema               // list items
	scalar      func(v any) string    // returns the expected type, or "" if v matches
}

// schemas holds the schemas of the allowed kinds, derived from the Kubernetes Go types. Unreviewed fields are omitted so
// that they are refused.
var schemas = sync.OnceValue(func() map[manifest.ID]*schema {
	b := schemaBuilder{
		done:        map[reflect.Type]*schema{},
		reviewed:    reviewedFields(),
		constraints: fieldConstraints(),
		validators:  structValidators(),
	}
	out := map[manifest.ID]*schema{}
	for kind, of := range map[string]any{
		kindServiceAccount: corev1.ServiceAccount{},
		kindSecret:         corev1.Secret{},
		kindConfigMap:      corev1.ConfigMap{},
		kindClaim:          corev1.PersistentVolumeClaim{},
		kindService:        corev1.Service{},
		kindDeployment:     appsv1.Deployment{},
		kindJob:            batchv1.Job{},
	} {
		out[manifest.ID{APIVersion: allowedVersion(kind), Kind: kind}] = b.build(reflect.TypeOf(of))
	}
	return out
})

// validateSchema validates an object against its schema. Kinds without a schema are refused by allowedKind instead.
func validateSchema(id manifest.ID, root value, isPlaceholder func(string) bool) []schemaError {
	s := schemas()[manifest.ID{APIVersion: id.APIVersion, Kind: id.Kind}]
	if s == nil {
		return nil
	}
	c := schemaChecker{isPlaceholder: isPlaceholder}
	c.check(s, root)
	return c.found
}

type schemaChecker struct {
	isPlaceholder func(string) bool
	found         []schemaError
}

// check records the schema violations in v. As in the API server, a null field is unset; a null list item or map
// value is an error.
func (c *schemaChecker) check(s *schema, v value) {
	wrong := func(message string) {
		c.found = append(c.found, schemaError{hit: v.hit("wrong type, must be %s", message)})
	}

	switch {
	case s.fields != nil:
		if _, ok := v.raw.(map[string]any); !ok {
			wrong("an object")
			return
		}

		for _, k := range v.keys() {
			field, known := s.fields[k]
			at := v.at(k)
			switch {
			case !known:
				hint := ""
				if len(c.found) < maxSuggestions {
					hint = s.suggestField(k)
				}
				c.found = append(c.found, schemaError{hit: at.hit("unknown field%s", hint), kind: unknown})
			case at.raw != nil:
				c.check(field, at)
			}
		}

		c.checkConstraints(s, v)
	case s.values != nil:
		if _, ok := v.raw.(map[string]any); !ok {
			wrong("an object")
			return
		}

		for _, k := range v.keys() {
			at := v.at(k)
			if at.raw == nil {
				// Templates render null for a missing value. The API server rejects it or drops the key.
				c.found = append(c.found, schemaError{hit: at.hit("must not be null: set a value or omit the key")})
				continue
			}
			c.check(s.values, at)
		}
	case s.items != nil:
		if _, ok := v.raw.([]any); !ok {
			wrong("a list")
			return
		}

		for _, e := range v.items() {
			c.check(s.items, e)
		}
	default:
		if message := s.scalar(v.raw); message != "" {
			wrong(message)
		}
	}
}

// checkConstraints checks the per-field and cross-field constraints.
func (c *schemaChecker) checkConstraints(s *schema, v value) {
	for _, k := range s.constrained {
		for _, h := range s.constraints[k].validate(v.at(k), c.isPlaceholder) {
			c.found = append(c.found, schemaError{hit: h, kind: invalid})
		}
	}
	if s.validate != nil {
		for _, h := range s.validate(v) {
			c.found = append(c.found, schemaError{hit: h, kind: invalid})
		}
	}
}

// maxSuggestions limits the suggestions computed for one object.
const maxSuggestions = 50

// suggestField suggests the field closest to key. It returns "" if none is close or there is a tie.
func (s *schema) suggestField(key string) string {
	if len(key) > maxKind {
		return ""
	}
	best := ""
	nearest := 1 + max(1, min(3, len(key)/3))
	for _, name := range slices.Sorted(maps.Keys(s.fields)) {
		switch d := display.Distance(strings.ToLower(key), strings.ToLower(name)); {
		case d < nearest:
			best = name
			nearest = d
		case d == nearest:
			best = ""
		}
	}
	if best == "" {
		return ""
	}
	return ": did you mean " + best + "?"
}

// schemaBuilder derives schemas from the JSON tags of Go types.
type schemaBuilder struct {
	done        map[reflect.Type]*schema // cache; also prevents infinite recursion on recursive types
	reviewed    map[reflect.Type]map[string]string
	constraints map[reflect.Type]map[string]constraint
	validators  map[reflect.Type]validator
}

func (b *schemaBuilder) build(t reflect.Type) *schema {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if s, ok := b.done[t]; ok {
		return s
	}

	s := &schema{}
	b.done[t] = s

	switch {
	case customTypeCheck(t) != nil:
		s.scalar = customTypeCheck(t)
	case reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()):
		s.scalar = unsupported // its custom JSON format is unknown
	case t.Kind() == reflect.Struct:
		s.fields = map[string]*schema{}
		s.constraints = b.constraints[t]
		s.validate = b.validators[t]
		s.constrained = slices.Sorted(maps.Keys(s.constraints))
		b.addFields(s.fields, t, b.reviewed[t])
	case t.Kind() == reflect.Map:
		s.values = b.build(t.Elem())
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		s.scalar = base64Text
	case t.Kind() == reflect.Slice:
		s.items = b.build(t.Elem())
	default:
		s.scalar = primitiveTypeCheck(t)
	}

	return s
}

// addFields adds a struct's fields, or only the reviewed ones if reviewedFields lists the type.
func (b *schemaBuilder) addFields(fields map[string]*schema, t reflect.Type, review map[string]string) {
	for _, f := range jsonFields(t) {
		if _, ok := review[f.name]; ok || review == nil {
			fields[f.name] = b.build(f.typ)
		}
	}
}

type jsonField struct {
	name string
	typ  reflect.Type
}

// jsonFields returns a struct's JSON fields, including those of embedded structs.
func jsonFields(t reflect.Type) []jsonField {
	var fields []jsonField
	for f := range t.Fields() {
		switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case f.Anonymous && name == "":
			fields = append(fields, jsonFields(f.Type)...)
		case name != "-" && f.IsExported():
			fields = append(fields, jsonField{cmp.Or(name, f.Name), f.Type})
		}
	}
	return fields
}

// customTypeCheck returns the type check for a type with a custom JSON format, or nil.
func customTypeCheck(t reflect.Type) func(any) string {
	switch t {
	case reflect.TypeFor[resource.Quantity]():
		return func(v any) string {
			switch q := v.(type) {
			case int64, float64:
				return ""
			case string:
				if isQuantity(q) {
					return ""
				}
				return aQuantity + suggestUnit(q)
			}
			return aQuantity
		}
	case reflect.TypeFor[intstr.IntOrString]():
		checkInteger := primitiveTypeCheck(reflect.TypeFor[int32]())
		return func(v any) string {
			if _, ok := v.(string); ok || checkInteger(v) == "" {
				return ""
			}
			return "an integer or a string"
		}
	case reflect.TypeFor[metav1.Time]():
		return expect("a time", func(s string) bool { return new(metav1.Time).UnmarshalQueryParameter(s) == nil })
	case reflect.TypeFor[metav1.FieldsV1]():
		return expect[map[string]any]("an object", nil)
	}
	return nil
}

func primitiveTypeCheck(t reflect.Type) func(any) string {
	switch t.Kind() {
	case reflect.String:
		return expect[string]("a string", nil)
	case reflect.Bool:
		return expect[bool]("true or false", nil)
	case reflect.Int32:
		return expect("a 32-bit integer", func(n int64) bool { return n >= math.MinInt32 && n <= math.MaxInt32 })
	case reflect.Int64:
		return expect[int64]("an integer", nil)
	}
	return unsupported
}

// expect returns a type check that accepts a T for which valid, if not nil, returns true.
func expect[T any](name string, valid func(T) bool) func(any) string {
	return func(v any) string {
		if t, ok := v.(T); ok && (valid == nil || valid(t)) {
			return ""
		}
		return name
	}
}

var base64Text = expect("base64 text", func(s string) bool {
	_, err := base64.StdEncoding.DecodeString(s)
	return err == nil
})

func unsupported(any) string { return "omitted: its type is not supported" }
