package install

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const (
	operatorName = "zae-operator"
	apiName      = "zae-api"
	apiContainer = "api"
	servicesName = "zae-services"
	addonCRD     = "zaentrumaddons.zaentrum.io"
	platformCRD  = "zaentrums.zaentrum.io"
	nameLabel    = "app.kubernetes.io/name"

	servicesVersion = "services.zaentrum.io/v1alpha1"

	kindCRD        = "CustomResourceDefinition"
	kindDeployment = "Deployment"
	kindPVC        = "PersistentVolumeClaim"
)

var (
	addonKind      = schema.FromAPIVersionAndKind("zaentrum.io/v1alpha1", "ZaentrumAddon")
	capabilityKind = schema.FromAPIVersionAndKind(servicesVersion, "Capability")
	requestKind    = schema.FromAPIVersionAndKind(servicesVersion, "CapabilityRequest")
	platformKind   = schema.FromAPIVersionAndKind("zaentrum.io/v1alpha1", "Zaentrum")
)

func namespaceObject(name string) manifest.Object {
	return manifest.Object{Tree: map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": name}}}
}

func definedKind(crd manifest.Object) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: fmt.Sprint(values.Lookup(crd.Tree, "spec.group")), Version: "v1alpha1", Kind: fmt.Sprint(values.Lookup(crd.Tree, "spec.names.kind"))}
}

// get returns nil if the object or its kind does not exist.
func get(ctx context.Context, c client.Client, id manifest.ID) (*unstructured.Unstructured, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(id.GVK())
	if err := c.Get(ctx, client.ObjectKey{Namespace: id.Namespace, Name: id.Name}, u); err != nil {
		return nil, ignoreAbsent(err)
	}
	return u, nil
}

// list returns nothing if the kind does not exist.
func list(ctx context.Context, c client.Client, kind schema.GroupVersionKind, opts ...client.ListOption) (objects manifest.Set, err error) {
	found := &unstructured.UnstructuredList{}
	found.SetGroupVersionKind(kind)
	err = c.List(ctx, found, opts...)
	for _, u := range found.Items {
		objects = append(objects, manifest.Object{Tree: u.Object})
	}
	return objects, ignoreAbsent(err)
}

func ignoreAbsent(err error) error {
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil
	}
	return err
}

// text returns the string at a dotted path, or "".
func text(tree map[string]any, path string) string {
	value, _ := values.Lookup(tree, path).(string)
	return value
}

// serverArgs returns the arguments of a Deployment's zae container, or nil if it has none.
func serverArgs(deployment map[string]any) []string {
	for _, container := range object.Items(values.Lookup(deployment, "spec.template.spec.containers")) {
		args, _, _ := unstructured.NestedStringSlice(container, "args")
		if len(args) > 0 && (args[0] == "serve-api" || args[0] == "serve-operator") {
			return args
		}
	}
	return nil
}

// serverFlags returns the values of the flags in serverArgs.
func serverFlags(deployment map[string]any) map[string][]string {
	flags, args := map[string][]string{}, serverArgs(deployment)
	for i, arg := range args {
		name, value, inline := strings.Cut(arg, "=")
		if !inline && i+1 < len(args) && !strings.HasPrefix(args[i+1], "--") {
			value = args[i+1]
		}
		if strings.HasPrefix(name, "--") {
			flags[name] = append(flags[name], strings.Split(value, ",")...)
		}
	}
	return flags
}
