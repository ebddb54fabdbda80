package preview

import (
	"context"
	"encoding/base64"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// withPlaceholderBindings returns a client that serves a placeholder Secret for each new service binding. The real
// Secret is created only after the binding is stored in the addon.
func withPlaceholderBindings(ctx context.Context, c client.Client, p *v1alpha1.ZaentrumAddonPreview) client.Client {
	for _, src := range p.Spec.Proposed.ValuesFrom {
		binding, ok := servicesv1.BindingOf(p.Spec.Addon, src)
		if !ok {
			continue
		}
		secret := &unstructured.Unstructured{}
		secret.SetGroupVersionKind(secretKind)
		if !apierrors.IsNotFound(c.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: src.Name}, secret)) {
			continue
		}
		secret.SetNamespace(p.Namespace)
		secret.SetName(src.Name)
		secret.Object["data"] = placeholderConnection(binding.Service)
		c = withSecret(c, p, secret)
	}
	return c
}

func placeholderConnection(service servicesv1.Ref) map[string]any {
	data := map[string]any{}
	for _, key := range servicesv1.ConnectionKeys() {
		value := "unbound-service-" + key
		switch key {
		case servicesv1.KeyURI:
			value = service.Kind.Alias() + "://unbound.invalid/0"
		case servicesv1.KeyPort:
			value = "1"
		}
		data[key] = base64.StdEncoding.EncodeToString([]byte(value))
	}
	return data
}
