package template

import (
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/openapi"
	"k8s.io/client-go/openapi3"
	smd "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// Schemas provides the list keys of custom kinds from a cluster's OpenAPI documents. A nil Schemas knows only the built-in
// kinds. It is safe for concurrent use.
type Schemas struct {
	root  openapi3.Root
	types *cache.Expiring // by kind
}

// NewSchemas sends no request until a schema is needed.
func NewSchemas(client openapi.Client) *Schemas {
	return &Schemas{openapi3.NewRoot(client), cache.NewExpiring()}
}

var builtInTypes = sync.OnceValue(func() managedfields.TypeConverter { return applyconfigurations.NewTypeConverter(clientgoscheme.Scheme) })

// typeOf returns an empty object of a kind, or nil if there is no schema.
func (s *Schemas) typeOf(kind schema.GroupVersionKind) (*typed.TypedValue, error) {
	empty := &unstructured.Unstructured{}
	empty.SetGroupVersionKind(kind)
	if clientgoscheme.Scheme.Recognizes(kind) {
		return builtInTypes().ObjectToTyped(empty)
	}
	if s == nil {
		return nil, nil
	}
	if cached, ok := s.types.Get(kind); ok {
		return cached.(*typed.TypedValue), nil
	}
	document, err := s.root.GVSpec(kind.GroupVersion())
	if err != nil || document.Components == nil {
		return nil, err
	}
	converter, err := managedfields.NewTypeConverter(document.Components.Schemas, true)
	if err != nil {
		return nil, err
	}
	value, err := converter.ObjectToTyped(empty)
	if err == nil {
		s.types.Set(kind, value, 10*time.Minute)
	}
	return value, err
}

// listKeys returns the key fields of the list that fields lead to, with their defaults. An atomic list has none.
func (s *Schemas) listKeys(kind schema.GroupVersionKind, fields []string) (map[string]any, error) {
	value, err := s.typeOf(kind)
	if err != nil {
		return nil, fmt.Errorf("get the schema: %w", err)
	}
	if value == nil {
		return nil, nil
	}

	types := value.Schema()
	var keys []string
	atom, _ := types.Resolve(value.TypeRef())
	field := func(name string) smd.StructField {
		if atom.Map == nil {
			return smd.StructField{}
		}
		if f, ok := atom.FindField(name); ok {
			return f
		}
		return smd.StructField{Type: atom.Map.ElementType}
	}

	for _, name := range fields {
		keys = nil
		if atom, _ = types.Resolve(field(name).Type); atom.List != nil && atom.Map == nil {
			keys = atom.Keys
			atom, _ = types.Resolve(atom.List.ElementType)
		}
	}

	defaults := map[string]any{}
	for _, key := range keys {
		if defaults[key] = field(key).Default; defaults[key] == "" || defaults[key] == 0 { // the zero value of a required field
			defaults[key] = nil
		}
	}
	return defaults, nil
}
