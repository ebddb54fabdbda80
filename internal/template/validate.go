package template

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/ignore"
)

// Validate checks a Template. It repeats the main rules of the CRD, because files do not pass through an API server.
func Validate(t *templatesv1.Template) error {
	if err := validateSpec(t.Spec); err != nil {
		return fmt.Errorf("template %q: %w", t.Name, err)
	}
	return nil
}

func validateSpec(spec templatesv1.TemplateSpec) error {
	if (spec.GoTemplate == "") == (spec.Helm == nil) {
		return errors.New("set exactly one of gotemplate and helm")
	}
	if !slices.Contains([]templatesv1.SyncMode{"", templatesv1.SyncRevert, templatesv1.SyncStrict, templatesv1.SyncOnce}, spec.Sync) {
		return fmt.Errorf("sync must be revert, strict or once, got %q", spec.Sync)
	}

	if h := spec.Helm; h != nil {
		if r := h.Chart.Repository; r.URL == "" || r.Name == "" || r.Version == "" {
			return errors.New("helm.chart.repository needs url, name and version")
		}
		if !slices.Contains([]string{"", "v3", "v4"}, h.Version) {
			return fmt.Errorf("helm.version must be v3 or v4, got %q; the chart version belongs in helm.chart.repository", h.Version)
		}
	}

	if _, err := ignore.Parse(spec.IgnoreFields); err != nil {
		return fmt.Errorf("ignoreFields: %w", err)
	}

	seen := map[string]bool{}
	for _, p := range spec.Parameters {
		if len(validation.IsConfigMapKey(p.Name)) > 0 || seen[p.Name] {
			return fmt.Errorf("parameter name %q must be unique and consist of letters, digits, '-', '_' and '.'", p.Name)
		}
		seen[p.Name] = true
	}

	clear(seen)
	for _, o := range spec.Outputs {
		if _, err := outputPath(o); err != nil {
			return err
		}
		if seen[o.Name] {
			return fmt.Errorf("output %q is declared more than once", o.Name)
		}
		seen[o.Name] = true
	}

	return nil
}

func validateParameter(p templatesv1.Parameter) error {
	from := p.ValueFrom
	switch {
	case (p.Value == nil) == (from == nil):
		return errors.New("set exactly one of value and valueFrom (null counts as unset)")
	case from == nil && p.DefaultValue != nil:
		return errors.New("defaultValue requires valueFrom")
	case from == nil:
		return nil
	}
	key := cmp.Or(from.SecretKeyRef, from.ConfigMapKeyRef)
	switch {
	case (key == nil) == (from.ObjectFieldRef == nil), from.SecretKeyRef != nil && from.ConfigMapKeyRef != nil:
		return errors.New("set exactly one of secretKeyRef, configMapKeyRef and objectFieldRef")
	case key == nil:
		return validateFieldRef(from.ObjectFieldRef)
	case key.Name == "" || key.Key == "":
		return errors.New("the reference needs name and key")
	}
	return nil
}

func validateFieldRef(ref *templatesv1.ObjectFieldRef) error {
	switch gvk := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind); {
	case gvk.Version == "" || gvk.Kind == "":
		return errors.New("objectFieldRef needs a valid apiVersion and kind")
	case ref.NamespaceSelector != nil && (ref.Name != "" || ref.Namespace != ""):
		return errors.New("namespaceSelector cannot be combined with name or namespace")
	case ref.Name != "" && (ref.LabelSelector != nil || ref.FieldSelector != ""):
		return errors.New("labelSelector and fieldSelector cannot be combined with name")
	case gvk == secretKind && ref.Name == "":
		return errors.New("cannot list Secrets; use secretKeyRef")
	}
	return nil
}
