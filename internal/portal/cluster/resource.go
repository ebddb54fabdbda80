package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "sigs.k8s.io/json"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/telemetry/trace"
)

// Resource is a ZaentrumAddon with a typed view. Writes use Object, which preserves fields unknown to this release.
type Resource struct {
	Object *unstructured.Unstructured
	Addon  v1alpha1.ZaentrumAddon
}

// NewResource returns an addon with an empty spec.
func NewResource(namespace, name string) *Resource {
	object := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{}}}
	object.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindZaentrumAddon))
	object.SetNamespace(namespace)
	object.SetName(name)
	return &Resource{Object: object}
}

// Decode refreshes Addon from Object.
func (r *Resource) Decode() error {
	raw, err := json.Marshal(r.Object.Object)
	if err != nil {
		return fmt.Errorf("resource %s: %w", r.Object.GetName(), err)
	}
	if err := lenient.DecodeAddon(raw, &r.Addon); err != nil {
		return fault.New(fault.Cluster, "cannot decode %s as a ZaentrumAddon", r.Object.GetName()).WithCause(err)
	}
	matchSpecRef(&r.Addon)
	return nil
}

// matchSpecRef spells the status's references to the spec's chart as the spec does, so that clients can compare them
// although the status hides URL queries.
func matchSpecRef(a *v1alpha1.ZaentrumAddon) {
	for _, c := range a.Status.Charts() {
		if c.Ref != a.Spec.Chart.Ref && v1alpha1.SameRef(c.Ref, a.Spec.Chart.Ref) {
			c.Ref = a.Spec.Chart.Ref
		}
	}
}

// SetSpec copies the fields of spec that differ from Addon into Object, and reports whether there were any.
func (r *Resource) SetSpec(spec v1alpha1.ZaentrumAddonSpec) (bool, error) {
	old := r.Addon.Spec
	fields := map[string]any{}
	for field, value := range map[string][2]string{
		"chart.ref":     {old.Chart.Ref, spec.Chart.Ref},
		"chart.version": {old.Chart.Version, spec.Chart.Version},
		"chart.digest":  {old.Chart.Digest, spec.Chart.Digest},
	} {
		if value[0] != value[1] {
			fields[field] = value[1]
		}
	}

	if old.Suspend != spec.Suspend {
		fields["suspend"] = spec.Suspend
		if !spec.Suspend && v1alpha1.ManagerOf(r.Object).Name != "" {
			fields["suspend"] = nil // remove the field, since the manager's file does not set it
		}
	}

	if old.Temporary != spec.Temporary {
		fields["temporary"] = spec.Temporary
	}

	if !reflect.DeepEqual(old.Values, spec.Values) {
		fields["values"] = nil
		if spec.Values != nil {
			fields["values"] = json.RawMessage(spec.Values.Raw)
		}
	}

	if !slices.Equal(old.ValuesFrom, spec.ValuesFrom) {
		fields["valuesFrom"] = nil
		if len(spec.ValuesFrom) > 0 {
			fields["valuesFrom"] = spec.ValuesFrom
		}
	}

	if !route.SameChoice(old.Route, spec.Route) || !r.Addon.DesiredRoute().Equal(spec.Route.Inherit(r.Addon.DeployedRoute())) {
		fields["route"] = nil
		if spec.Route != nil {
			fields["route"] = spec.Route
		}
	}

	for field, value := range fields {
		path := append([]string{"spec"}, strings.Split(field, ".")...)
		if value == nil || value == "" {
			unstructured.RemoveNestedField(r.Object.Object, path...)
			continue
		}

		tree, err := JSONTree(value)
		if err != nil {
			return false, err
		}
		if err := unstructured.SetNestedField(r.Object.Object, tree, path...); err != nil {
			return false, fault.New(fault.Cluster, "the addon's spec has an unexpected structure")
		}
	}

	return len(fields) > 0, nil
}

func hasRoute(addon *unstructured.Unstructured) bool {
	_, found, _ := unstructured.NestedFieldNoCopy(addon.Object, "spec", "route")
	return found
}

func isTemporary(addon *unstructured.Unstructured) bool {
	temporary, _, _ := unstructured.NestedBool(addon.Object, "spec", "temporary")
	return temporary
}

// SetTrace links the addon's next generation to the trace in ctx, if there is one.
func (r *Resource) SetTrace(ctx context.Context) {
	if span := trace.From(ctx); span.Valid() {
		r.SetAnnotation(v1alpha1.AnnotationTraceparent, span.String())
		r.SetAnnotation(v1alpha1.AnnotationTracedGeneration, strconv.FormatInt(r.Object.GetGeneration()+1, 10))
	}
}

// SetAnnotation sets an annotation on Object. An empty value removes it.
func (r *Resource) SetAnnotation(key, value string) {
	if value == "" {
		unstructured.RemoveNestedField(r.Object.Object, "metadata", "annotations", key)
		return
	}
	annotations := r.Object.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[key] = value
	r.Object.SetAnnotations(annotations)
}

// JSONTree converts a value to maps, slices and scalars, with integers as int64.
func JSONTree(value any) (tree any, _ error) {
	raw, err := json.Marshal(value)
	if err != nil || kjson.UnmarshalCaseSensitivePreserveInts(raw, &tree) != nil {
		return nil, errors.New("not JSON")
	}
	return tree, nil
}

// Values returns the addon's plain values, or nil if they cannot be decoded.
func Values(a *v1alpha1.ZaentrumAddon) map[string]any {
	if a.Spec.Values == nil {
		return nil
	}
	tree, _ := JSONTree(json.RawMessage(a.Spec.Values.Raw))
	object, _ := tree.(map[string]any)
	return object
}

// SecretRefs returns the source of each secret input, by path.
func SecretRefs(from []v1alpha1.ValuesSource) map[string]apitype.SecretRef {
	refs := map[string]apitype.SecretRef{}
	for _, v := range from {
		if v.IsSecretInput() {
			refs[v.TargetPath] = apitype.SecretRef{Name: v.Name, Key: v.Key()}
		}
	}
	return refs
}

// SecretKeys returns the sorted paths of the secret inputs. It is never nil.
func SecretKeys(from []v1alpha1.ValuesSource) []string {
	return append([]string{}, slices.Sorted(maps.Keys(SecretRefs(from)))...)
}

// RedactRef returns a chart reference without its URL query, which may contain a credential.
func RedactRef(ref string) string {
	if r, err := chart.ParseReference(ref); err == nil {
		return r.String()
	}
	return "(not shown)"
}
