package hosts

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/certmanager"
)

// annotationSettings is the resource version of the ConfigMap that an object was written from. It reveals removed fields.
const annotationSettings = "zaentrum.io/settings-version"

// annotationTemporary marks the Ingress of a temporary addon, whose certificate is deleted with it.
const annotationTemporary = "zaentrum.io/temporary"

// objectManifest is the YAML of an Issuer or an Ingress.
type objectManifest struct {
	text      string
	temporary bool
}

// writeObjects applies the manifests in the settings: the Issuer, if there is one, and the Ingress once for each host.
func (c *Controller) writeObjects(ctx context.Context, addons map[string]*v1alpha1.ZaentrumAddon) error {
	settings := &corev1.ConfigMap{}
	if err := c.Live.Get(ctx, c.Settings, settings); err != nil {
		return fmt.Errorf("read the settings that zae install creates: %w", err)
	}
	var issuers, ingresses []objectManifest
	if text := settings.Data["issuer"]; text != "" {
		issuers = append(issuers, objectManifest{text: text})
	}
	for _, host := range slices.Sorted(maps.Keys(addons)) {
		text := strings.ReplaceAll(settings.Data["ingress"], "ADDON_HOST", host)
		ingresses = append(ingresses, objectManifest{text: text, temporary: addons[host].Spec.Temporary})
	}
	return errors.Join(
		c.sync(ctx, settings, schema.FromAPIVersionAndKind(certmanager.APIVersion, "Issuer"), issuers),
		c.sync(ctx, settings, networkingv1.SchemeGroupVersion.WithKind("Ingress"), ingresses),
	)
}

// sync makes the objects of one kind that the settings own match the manifests.
func (c *Controller) sync(ctx context.Context, settings *corev1.ConfigMap, kind schema.GroupVersionKind, manifests []objectManifest) error {
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(kind)
	if err := c.Live.List(ctx, &list, client.InNamespace(settings.Namespace)); err != nil {
		return err
	}

	remaining := map[string]*unstructured.Unstructured{}
	for i := range list.Items {
		if live := &list.Items[i]; metav1.IsControlledBy(live, settings) {
			remaining[live.GetName()] = live
		}
	}

	var problems []error
	for _, manifest := range manifests {
		desired := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(manifest.text), desired); err != nil {
			return fmt.Errorf("invalid %s in ConfigMap %s: %w", kind.Kind, settings.Name, err)
		}
		desired.SetGroupVersionKind(kind)
		desired.SetNamespace(settings.Namespace)
		desired.SetOwnerReferences([]metav1.OwnerReference{
			{APIVersion: "v1", Kind: "ConfigMap", Name: settings.Name, UID: settings.UID, Controller: new(true)},
		})
		if manifest.temporary {
			desired.SetAnnotations(labels.Merge(desired.GetAnnotations(), labels.Set{annotationTemporary: "true"}))
		}

		live := remaining[desired.GetName()]
		delete(remaining, desired.GetName())
		if err := c.apply(ctx, desired, live, settings.ResourceVersion); err != nil {
			problems = append(problems, err)
		}
	}

	for _, live := range remaining {
		if err := c.delete(ctx, live); err != nil {
			problems = append(problems, err)
		}
	}

	if len(problems) > 0 {
		return problems[0] // the others usually have the same cause
	}
	return nil
}

// delete deletes an object. cert-manager keeps the Secret of an Ingress, so an addon that is added again reuses its
// certificate. That of a temporary addon is deleted after the Ingress, because cert-manager would replace it before.
func (c *Controller) delete(ctx context.Context, live *unstructured.Unstructured) error {
	if err := c.Client.Delete(ctx, live); client.IgnoreNotFound(err) != nil {
		return err
	}
	if live.GetAnnotations()[annotationTemporary] != "true" {
		return nil
	}

	var ingress networkingv1.Ingress
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, &ingress); err != nil {
		return err
	}
	for _, tls := range ingress.Spec.TLS {
		secret := &corev1.Secret{Namespace: ingress.Namespace, Name: tls.SecretName}
		if err := c.Client.Delete(ctx, secret); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

// apply writes an object unless it is up to date. live may be nil.
func (c *Controller) apply(ctx context.Context, desired, live *unstructured.Unstructured, settingsVersion string) error {
	if err := unstructured.SetNestedField(desired.Object, settingsVersion, "metadata", "annotations", annotationSettings); err != nil {
		return err
	}
	if live != nil && equality.Semantic.DeepDerivative(desired.Object, live.Object) {
		return nil
	}
	object := client.ApplyConfigurationFromUnstructured(desired)
	return c.Client.Apply(ctx, object, client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership)
}
