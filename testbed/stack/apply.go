package stack

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// applier does the work of "kubectl apply --server-side" in this process. Each run of kubectl takes a quarter of a
// CPU-second to start and to parse the OpenAPI documents.
type applier struct{ Reader }

// apply applies each YAML document in order. namespace is the default for objects without one.
func (a applier) apply(ctx context.Context, namespace, manifests string) error {
	documents := yaml.NewYAMLReader(bufio.NewReader(strings.NewReader(manifests)))
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		var object unstructured.Unstructured
		if err := yaml.Unmarshal(document, &object.Object); err != nil {
			return err
		}
		if len(object.Object) == 0 {
			continue
		}
		if err := a.applyObject(ctx, namespace, &object); err != nil {
			return fmt.Errorf("apply %s/%s: %w", object.GetKind(), object.GetName(), err)
		}
	}
}

func (a applier) applyObject(ctx context.Context, namespace string, object *unstructured.Unstructured) error {
	if object.IsList() {
		return object.EachListItem(func(item runtime.Object) error {
			return a.applyObject(ctx, namespace, item.(*unstructured.Unstructured))
		})
	}
	kind := object.GroupVersionKind()
	mapping, err := a.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	if meta.IsNoMatchError(err) { // its CRD may be new
		meta.MaybeResetRESTMapper(a.mapper)
		mapping, err = a.mapper.RESTMapping(kind.GroupKind(), kind.Version)
	}
	if err != nil {
		return err
	}
	if mapping.Scope == meta.RESTScopeRoot {
		object.SetNamespace("")
	} else if object.GetNamespace() == "" {
		object.SetNamespace(namespace)
	}
	body, err := object.MarshalJSON()
	if err != nil {
		return err
	}
	options := metav1.PatchOptions{FieldManager: "kubectl", FieldValidation: metav1.FieldValidationStrict}
	client := a.Client.Resource(mapping.Resource).Namespace(object.GetNamespace())
	_, err = client.Patch(ctx, object.GetName(), types.ApplyPatchType, body, options)
	return err
}
