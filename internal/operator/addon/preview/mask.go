package preview

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// masker is an allowlist for one object: all text that it returns comes from a render of that object with placeholder
// secrets (a public render).
type masker struct {
	ref      v1alpha1.ObjectRef
	public   map[string][]any // by path
	isSecret func(string) bool
}

func newMasker(ref v1alpha1.ObjectRef, public manifest.Set, isSecret func(string) bool) *masker {
	m := &masker{ref: ref, public: map[string][]any{}, isSecret: isSecret}
	for _, o := range public {
		apply.WalkFields(o.Tree, func(path string, value any, _ bool) { m.public[path] = append(m.public[path], value) })
	}
	return m
}

func (m *masker) name() string {
	if len(m.public) == 0 || m.isSecret(m.ref.Name) {
		return v1alpha1.Masked
	}
	return m.ref.Name
}

func (m *masker) isPublic(path string) bool { return m.public[path] != nil && !m.isSecret(path) }

// path masks everything after the longest public prefix, because keys can derive from secrets too.
func (m *masker) path(path string) string {
	if path == plan.VariablesField { // the operator adds it to the render
		return path
	}

	suffix := ""
	for !m.isPublic(path) {
		end := strings.LastIndexAny(path, ".[")
		if end < 0 {
			return v1alpha1.Masked
		}
		path, suffix = path[:end], "."+v1alpha1.Masked
	}
	return path + suffix
}

// value returns v as JSON if a public render has it at the same path, and "" if v is nil.
func (m *masker) value(path string, v any) string {
	if v == nil {
		return ""
	}
	if m.ref.Kind == "Secret" && path != "type" && path != "immutable" && !isBelow(path, "metadata") {
		return v1alpha1.Masked
	}
	for _, public := range m.public[path] {
		if reflect.DeepEqual(public, v) || (strings.Contains(path, ".resources.") && canonicalQuantity(public) == v) {
			return m.encode(public)
		}
	}
	return v1alpha1.Masked
}

func (m *masker) encode(v any) string {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if m.isSecret(fmt.Sprint(v)) || encoder.Encode(v) != nil {
		return v1alpha1.Masked
	}
	return strings.TrimSpace(text.String())
}

// canonicalQuantity returns a quantity as the API server stores it, such as 500m for 0.5, or nil.
func canonicalQuantity(v any) any {
	text := fmt.Sprint(v)
	if len(text) > 32 || strings.ContainsAny(text, "eE") { // a huge exponent is slow to parse
		return nil
	}
	if q, err := resource.ParseQuantity(text); err == nil {
		return q.String()
	}
	return nil
}
