package template

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kjson "sigs.k8s.io/json"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/redact"
)

// Source reads cluster state. Callers never modify the objects that it returns. A read that is forbidden, times out or
// finds an unsynced cache must return an error other than NotFound, because an empty result would prune objects.
type Source interface {
	// Namespaced reports the scope of a kind, or a meta.NoKindMatchError if the kind is not served.
	Namespaced(gvk schema.GroupVersionKind) (bool, error)
	// Get returns one object. The namespace is empty for a cluster-scoped kind.
	Get(ctx context.Context, gvk schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error)
	// List returns the matching objects in any order. An empty namespace means all. It is never called for Secrets.
	List(ctx context.Context, gvk schema.GroupVersionKind, namespace string, selector labels.Selector) ([]*unstructured.Unstructured, error)
}

// Parameters are the resolved parameters of an instance.
type Parameters struct {
	// Values share memory with the Source and must not be modified.
	Values map[string]any

	sensitive   bool
	redactor    redact.Redactor
	secrets     []string // in every encoding
	plain       []string // the same, as they were read
	secretNames []string // the parameters that hold them
}

// Resolve validates a template and its instance and reads the parameters. It wraps the errors of src.
func Resolve(ctx context.Context, src Source, t *templatesv1.Template, instance *templatesv1.TemplateInstance) (*Parameters, error) {
	if err := Validate(t); err != nil {
		return nil, err
	}
	declared, err := mergeParameters(t, instance)
	if err != nil {
		return nil, err
	}
	p := &Parameters{Values: make(map[string]any, len(declared)), redactor: redact.Redactor{Short: true}}
	inherited := strings.Split(instance.Annotations[templatesv1.AnnotationSensitiveParameters], ",")
	r := resolver{src, instance, p}
	for _, param := range declared {
		known := len(p.plain)
		v, err := r.value(ctx, param)
		if err != nil {
			return nil, fmt.Errorf("parameter %q: %w", param.Name, err)
		}
		if slices.Contains(inherited, param.Name) {
			p.addSecret(v)
		}
		if len(p.plain) > known {
			p.secretNames = append(p.secretNames, param.Name)
		}
		p.Values[param.Name] = v
	}
	return p, nil
}

// mergeParameters returns every declared parameter, as the instance sets it or else with the template's default.
func mergeParameters(t *templatesv1.Template, instance *templatesv1.TemplateInstance) ([]templatesv1.Parameter, error) {
	var names []string
	for _, d := range t.Spec.Parameters {
		names = append(names, d.Name)
	}

	overrides := map[string]templatesv1.Parameter{}
	for _, p := range instance.Spec.Parameters {
		if !slices.Contains(names, p.Name) {
			return nil, fmt.Errorf("parameter %q is not declared by template %q%s", p.Name, t.Name, DidYouMean(p.Name, names))
		}
		if _, ok := overrides[p.Name]; ok {
			return nil, fmt.Errorf("parameter %q is set more than once", p.Name)
		}
		if err := validateParameter(p); err != nil {
			return nil, fmt.Errorf("parameter %q: %w", p.Name, err)
		}
		overrides[p.Name] = p
	}

	var merged []templatesv1.Parameter
	var missing []string
	for _, d := range t.Spec.Parameters {
		p, ok := overrides[d.Name]
		if !ok {
			p = templatesv1.Parameter{Name: d.Name, Value: d.Value}
		}
		if d.Required && !ok && d.Value == nil {
			missing = append(missing, d.Name)
		}
		merged = append(merged, p)
	}

	if len(missing) > 0 {
		return nil, fmt.Errorf("required parameters are not set: %s", strings.Join(missing, ", "))
	}
	return merged, nil
}

// DidYouMean returns a suffix for an error message that suggests the nearest name, or "" if none is near.
func DidYouMean(name string, names []string) string {
	near := display.Nearest(name, slices.Sorted(slices.Values(names)))
	if near == "" {
		return ""
	}
	return "; did you mean " + near + "?"
}

// literal decodes a JSON value. An unset value is the empty string.
func literal(raw *runtime.RawExtension) (any, error) {
	if raw == nil {
		return "", nil
	}
	var v any
	if kjson.UnmarshalCaseSensitivePreserveInts(raw.Raw, &v) != nil {
		return nil, errors.New("the value is not valid JSON")
	}
	return v, nil
}

// Lossless prepares the values for hashing. A key of a Secret or ConfigMap can hold bytes that are not valid UTF-8, all
// of which JSON would encode as the same character.
func (p *Parameters) Lossless() map[string]any {
	out := maps.Clone(p.Values)
	for name, value := range out {
		if text, ok := value.(string); ok {
			out[name] = []byte(text)
		}
	}
	return out
}
