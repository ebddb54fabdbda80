package node

import (
	"context"
	"fmt"
	"net/http"

	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// startIngress runs Traefik as the controller of the default IngressClass. It serves every Ingress with the node's
// certificate, unless the Ingress has its own.
func (n *Node) startIngress(ctx context.Context, b *boot) error {
	class := &networkingv1.IngressClass{
		Name: "traefik", Annotations: map[string]string{networkingv1.AnnotationIsDefaultIngressClass: "true"},
		Spec: networkingv1.IngressClassSpec{Controller: "traefik.io/ingress-controller"},
	}
	if _, err := n.client.NetworkingV1().IngressClasses().Create(ctx, class, metav1.CreateOptions{}); err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	if err := n.runTraefik(b, n.traefikArgs()); err != nil {
		return err
	}
	if n.options.ACME {
		if err := n.startFakeHelmController(ctx, b); err != nil {
			return err
		}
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

func (n *Node) traefikArgs() []string {
	args := []string{
		"--global.checkNewVersion=false", "--global.sendAnonymousUsage=false", "--log.level=INFO", "--log.noColor", "--accessLog",
		"--entryPoints.websecure.address=" + nodeIP + ":443", "--entryPoints.websecure.http.tls=true",
		"--providers.file.filename=" + n.path("etc/traefik-tls.yaml"), "--providers.kubernetesIngress.ingressEndpoint.ip=" + nodeIP,
	}
	if n.options.ACME {
		args = append(args, "--entryPoints.web.address="+nodeIP+":80")
	}
	if port := n.edge.publishedPort(); port != 0 {
		args = append(args, fmt.Sprintf("--entryPoints.published.address=%s:%d", nodeIP, port))
	}
	return args
}

// runTraefik starts or restarts Traefik.
func (n *Node) runTraefik(b *boot, args []string) error {
	return b.run([]program{{Name: "traefik", Env: []string{"KUBECONFIG=" + n.Kubeconfig}, Args: append([]string{n.programs.traefik}, args...)}})
}
