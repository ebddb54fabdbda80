package serve

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"

	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
)

// registerApps adds the flags for isolated addons. The operator and the API server need the same values.
func registerApps(flags *pflag.FlagSet, apps *route.Apps) {
	flags.Func("apps-url", "serve each isolated addon on a subdomain of `URL`, such as https://apps.example.org", apps.SetURL)
	flags.Func("apps-issuer", "`URL` at which addons reach the API server's /api/portal/identity", apps.SetIssuer)
}

// registerIssuerAccess adds the flags with which pods reach their addon's OpenID Connect issuer.
func registerIssuerAccess(flags *pflag.FlagSet, apps *route.Apps) {
	flags.Func("apps-ingress-ip", "`IP` at which pods reach the addons' hosts, instead of the address in DNS", func(ip string) error {
		if net.ParseIP(ip) == nil {
			return errors.New("must be an IP address")
		}
		apps.IngressIP = ip
		return nil
	})
	flags.Func("apps-ca", "`FILE` with the PEM certificates that pods need to trust the addons' hosts", func(name string) error {
		text, err := os.ReadFile(name)
		apps.SetCA(text)
		return err
	})
}

// clusterIP reads a Service's address, which a chart cannot know before it is applied.
func clusterIP(ctx context.Context, o *operatorOptions, name string) (string, error) {
	core, err := corev1client.NewForConfig(o.Config)
	if err != nil {
		return "", err
	}
	service, err := core.Services(o.app.Env("POD_NAMESPACE")).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return "", fmt.Errorf("--apps-ingress-service: %w", err)
	}
	if net.ParseIP(service.Spec.ClusterIP) == nil {
		return "", fault.New(fault.Usage, "--apps-ingress-service: the Service %s has no cluster IP", name)
	}
	return service.Spec.ClusterIP, nil
}

// checkApps requires both flags or neither.
func checkApps(apps route.Apps) error {
	if apps.Enabled() != (apps.Issuer != "") {
		return fault.New(fault.Usage, "--apps-url and --apps-issuer must be set together")
	}
	if !apps.Enabled() && apps != (route.Apps{}) {
		return fault.New(fault.Usage, "--apps-ingress-ip and --apps-ca require --apps-url")
	}
	return nil
}
