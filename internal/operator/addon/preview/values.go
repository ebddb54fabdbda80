package preview

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// ClientWithValues returns a client that cannot write, and that presents Secrets and ConfigMaps as kept values of p's addon.
func ClientWithValues(ctx context.Context, c client.Client, p *v1alpha1.ZaentrumAddonPreview, values []client.Object) client.Client {
	c = client.NewDryRunClient(c)
	for _, o := range values {
		tree, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(o) // plain data
		u := &unstructured.Unstructured{Object: tree}
		u.SetGroupVersionKind(secretKind)
		if _, ok := o.(*corev1.ConfigMap); ok {
			u.SetKind("ConfigMap")
		}
		u.SetNamespace(p.Namespace)
		c = withSecret(c, p, u)
	}
	c, _ = withPlaceholderBindings(ctx, c, p)
	return c
}
