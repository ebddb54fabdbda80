package template

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

var (
	secretKind    = schema.GroupVersionKind{Version: "v1", Kind: "Secret"}
	configMapKind = schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}
	namespaceKind = schema.GroupVersionKind{Version: "v1", Kind: "Namespace"}
	crdKind       = schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}
	templateKind  = templatesv1.GroupVersion.WithKind(templatesv1.KindTemplate)
	instanceKind  = templatesv1.GroupVersion.WithKind(templatesv1.KindTemplateInstance)
)

// These are the only errors that make a parameter fall back to its defaultValue.
var (
	errAbsent = errors.New("does not exist")
	// ErrNotInInput means that a Snapshot lacks an object, which may still exist in the cluster.
	ErrNotInInput = errors.New("is not in the input")
)

// resolver reads the parameters of one instance.
type resolver struct {
	src      Source
	instance *templatesv1.TemplateInstance
	params   *Parameters // collects the values read from Secrets
}

func (r resolver) value(ctx context.Context, p templatesv1.Parameter) (v any, err error) {
	switch from := p.ValueFrom; {
	case from == nil:
		return literal(p.Value)
	case from.SecretKeyRef != nil:
		if v, err = r.key(ctx, secretKind, from.SecretKeyRef); err == nil {
			r.params.addSecret(v)
		}
	case from.ConfigMapKeyRef != nil:
		v, err = r.key(ctx, configMapKind, from.ConfigMapKeyRef)
	default:
		v, err = r.field(ctx, from.ObjectFieldRef)
	}
	absent := errors.Is(err, errAbsent) || errors.Is(err, ErrNotInInput)
	if absent && p.DefaultValue != nil {
		return literal(p.DefaultValue)
	}
	return v, err
}

// key reads a key of a Secret or ConfigMap.
func (r resolver) key(ctx context.Context, gvk schema.GroupVersionKind, ref *templatesv1.KeyRef) (string, error) {
	id := manifest.ID{APIVersion: "v1", Kind: gvk.Kind, Namespace: cmp.Or(ref.Namespace, r.instance.Namespace), Name: ref.Name}
	tree, err := r.get(ctx, id)
	if err != nil {
		return "", err
	}
	for _, field := range []string{"data", "binaryData"} {
		text, found, err := unstructured.NestedString(tree, field, ref.Key)
		switch {
		case err != nil:
			return "", fmt.Errorf("key %q of %s is not a string", ref.Key, id)
		case !found:
			continue
		case gvk == configMapKind && field == "data":
			return text, nil
		}
		data, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			return "", fmt.Errorf("key %q of %s is not valid base64", ref.Key, id)
		}
		return string(data), nil
	}
	return "", fmt.Errorf("key %q of %s %w", ref.Key, id, errAbsent)
}

// field reads a field of an object or list.
func (r resolver) field(ctx context.Context, ref *templatesv1.ObjectFieldRef) (any, error) {
	path, err := parsePath(ref.JSONPath)
	if err != nil {
		return nil, err
	}

	id := manifest.ID{APIVersion: ref.APIVersion, Kind: ref.Kind, Name: ref.Name}
	switch namespaced, err := r.src.Namespaced(id.GVK()); {
	case err != nil:
		return nil, err
	case namespaced:
		id.Namespace = cmp.Or(ref.Namespace, r.instance.Namespace)
	case ref.NamespaceSelector != nil || ref.Namespace != "":
		return nil, fmt.Errorf("%s is cluster-scoped; remove namespace and namespaceSelector", ref.Kind)
	}

	var tree map[string]any
	subject := id.String()
	if ref.Name == "" {
		subject = "the " + ref.Kind + " list"
		tree, err = r.list(ctx, id.GVK(), ref)
	} else {
		tree, err = r.get(ctx, id)
	}
	if err != nil {
		return nil, err
	}

	if id.GVK() == secretKind {
		r.params.addSecretData(tree)
	}

	v, err := path.value(tree)
	if err != nil {
		return nil, fmt.Errorf("field %s of %s %w", ref.JSONPath, subject, err)
	}
	return v, nil
}

func (r resolver) get(ctx context.Context, id manifest.ID) (map[string]any, error) {
	u, err := r.src.Get(ctx, id.GVK(), id.Namespace, id.Name)
	// A 404 without a Status body means that the kind is no longer served.
	if apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) {
		if _, offline := r.src.(*Snapshot); offline {
			return nil, fmt.Errorf("%s %w", id, ErrNotInInput)
		}
		return nil, fmt.Errorf("%s %w", id, errAbsent)
	}
	if err != nil {
		return nil, fmt.Errorf("get %s: %w", id, err)
	}
	return withoutManagedFields(u.Object), nil
}

func (r resolver) list(ctx context.Context, gvk schema.GroupVersionKind, ref *templatesv1.ObjectFieldRef) (map[string]any, error) {
	selector, err := labelSelector(ref)
	if err != nil {
		return nil, err
	}

	byField, err := parseFieldSelector(gvk, ref.FieldSelector)
	if err != nil {
		return nil, err
	}

	namespaces, err := r.namespaces(ctx, ref)
	if err != nil {
		return nil, err
	}

	var all []*unstructured.Unstructured
	for _, namespace := range namespaces {
		found, err := r.selected(ctx, gvk, namespace, selector)
		if err != nil {
			return nil, fmt.Errorf("list %s: %w", gvk.Kind, err)
		}
		all = append(all, found...)
	}

	if all, err = byField.filter(all); err != nil {
		return nil, err
	}

	byKey := make(map[string]any, len(all))
	for _, u := range all {
		byKey[u.GetNamespace()+"\x00"+u.GetName()] = withoutManagedFields(u.Object)
	}

	items := make([]any, 0, len(all))
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		items = append(items, byKey[key])
	}
	return map[string]any{"apiVersion": ref.APIVersion, "kind": ref.Kind + "List", "items": items}, nil
}

// selected lists the objects that would match without the labels that the instance added to them. Otherwise, adding a
// label to the objects that lack it would deselect them, and releasing it would select them again.
func (r resolver) selected(ctx context.Context, gvk schema.GroupVersionKind, namespace string, selector labels.Selector) ([]*unstructured.Unstructured, error) {
	found, err := r.src.List(ctx, gvk, namespace, selector)
	patchesKind := func(k templatesv1.RenderedKind) bool { return k.Partial && k.Kind == gvk.Kind }
	if err != nil || selector.Empty() || !slices.ContainsFunc(RenderedKinds(r.instance), patchesKind) {
		return found, err
	}
	owner := FieldOwner(r.instance.Key())
	key := owner.Key()
	patched, err := r.src.List(ctx, gvk, namespace, labels.SelectorFromSet(labels.Set{key: "true"}))
	found = slices.DeleteFunc(slices.Clone(found), func(u *unstructured.Unstructured) bool { return u.GetLabels()[key] == "true" })
	requirements, _ := selector.Requirements()
	for _, u := range patched {
		original, record := u, u.GetAnnotations()[key]
		if slices.ContainsFunc(requirements, func(r labels.Requirement) bool { return strings.Contains(record, r.Key()) }) { // saves a copy
			original = owner.Release(manifest.Object{Tree: u.Object}, false).Unstructured()
		}
		if selector.Matches(labels.Set(original.GetLabels())) {
			found = append(found, u)
		}
	}
	return found, err
}

// namespaces returns the namespaces to list, where "" means all.
func (r resolver) namespaces(ctx context.Context, ref *templatesv1.ObjectFieldRef) ([]string, error) {
	if ref.NamespaceSelector == nil {
		return []string{ref.Namespace}, nil
	}
	selector, err := metav1.LabelSelectorAsSelector(ref.NamespaceSelector)
	if err != nil {
		return nil, fmt.Errorf("invalid namespaceSelector: %w", err)
	}
	found, err := r.selected(ctx, namespaceKind, "", selector)
	if err != nil {
		return nil, fmt.Errorf("list Namespace: %w", err)
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("namespaceSelector %q matches no namespace", selector)
	}
	names := make([]string, len(found))
	for i, u := range found {
		names[i] = u.GetName()
	}
	return names, nil
}

// withoutManagedFields returns tree without metadata.managedFields, the largest part of most objects. It does not
// modify tree.
func withoutManagedFields(tree map[string]any) map[string]any {
	metadata, _ := tree["metadata"].(map[string]any)
	if metadata["managedFields"] == nil {
		return tree
	}
	tree, metadata = maps.Clone(tree), maps.Clone(metadata)
	delete(metadata, "managedFields")
	tree["metadata"] = metadata
	return tree
}
