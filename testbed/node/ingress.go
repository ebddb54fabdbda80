package node

import (
	"context"
	"net/http"

	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// startIngress runs Traefik as the controller of the default IngressClass. It serves every Ingress with the node's
// certificate, unless the Ingress has its own.
func (n *Node) startIngress(ctx context.Context, b *boot) error {
	class := &networkingv1.IngressClass{
		ObjectMeta: metav1.ObjectMeta{Name: "traefik", Annotations: map[string]string{networkingv1.AnnotationIsDefaultIngressClass: "true"}},
		Spec:       networkingv1.IngressClassSpec{Controller: "traefik.io/ingress-controller"},
	}
	if _, err := n.client.NetworkingV1().IngressClasses().Create(ctx, class, metav1.CreateOptions{}); err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	if err := b.run([]program{{
		Name: "traefik", Env: []string{"KUBECONFIG=" + n.Kubeconfig},
		Args: []string{n.programs.traefik, "--configFile=" + n.path("etc/traefik.yaml")},
	}}); err != nil {
		return err
	}
	return b.await(ctx, "Traefik", func() error {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://traefik."+zone, nil)
		if err != nil {
			return err
		}
		resp, err := n.Transport.RoundTrip(req) // any status shows that it has loaded the certificate
		if err != nil {
			return err
		}
		return resp.Body.Close()
	})
}
