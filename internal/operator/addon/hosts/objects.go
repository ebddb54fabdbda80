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
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/certmanager"
)

// annotationSettings is the resource version of the ConfigMap that an object was written from. It reveals removed fields.
const annotationSettings = "zaentrum.io/settings-version"

// writeObjects applies the manifests in the settings: the Issuer, if there is one, and the Ingress once for each host.
func (c *Controller) writeObjects(ctx context.Context, addons map[string]*v1alpha1.ZaentrumAddon) error {
	settings := &corev1.ConfigMap{}
	if err := c.Live.Get(ctx, c.Settings, settings); err != nil {
		return fmt.Errorf("read the settings that zae install creates: %w", err)
	}
	var issuers, ingresses []string
	if text := settings.Data["issuer"]; text != "" {
		issuers = append(issuers, text)
	}
	for _, host := range slices.Sorted(maps.Keys(addons)) {
		ingresses = append(ingresses, strings.ReplaceAll(settings.Data["ingress"], "ADDON_HOST", host))
	}
	return errors.Join(
		c.sync(ctx, settings, schema.FromAPIVersionAndKind(certmanager.APIVersion, "Issuer"), issuers),
		c.sync(ctx, settings, networkingv1.SchemeGroupVersion.WithKind("Ingress"), ingresses),
	)
}

// sync makes the objects of one kind that the settings own match the manifests.
func (c *Controller) sync(ctx context.Context, settings *corev1.ConfigMap, kind schema.GroupVersionKind, manifests []string) error {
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
	for _, text := range manifests {
		desired := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), desired); err != nil {
			return fmt.Errorf("invalid %s in ConfigMap %s: %w", kind.Kind, settings.Name, err)
		}
		desired.SetGroupVersionKind(kind)
		desired.SetNamespace(settings.Namespace)
		desired.SetOwnerReferences([]metav1.OwnerReference{
			{APIVersion: "v1", Kind: "ConfigMap", Name: settings.Name, UID: settings.UID, Controller: new(true)},
		})

		live := remaining[desired.GetName()]
		delete(remaining, desired.GetName())
		if err := c.apply(ctx, desired, live, settings.ResourceVersion); err != nil {
			problems = append(problems, err)
		}
	}

	for _, live := range remaining { // cert-manager keeps the Secret, so an addon that is added again reuses its certificate
		if err := c.Client.Delete(ctx, live); client.IgnoreNotFound(err) != nil {
			problems = append(problems, err)
		}
	}

	if len(problems) > 0 {
		return problems[0] // the others usually have the same cause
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
