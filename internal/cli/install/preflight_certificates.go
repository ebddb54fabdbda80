package install

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const certManager = "cert-manager.io"

func requestsCertificate(annotations map[string]string) bool {
	return cmp.Or(annotations[certManager+"/cluster-issuer"], annotations[certManager+"/issuer"], annotations["kubernetes.io/tls-acme"]) != ""
}

// checkCertificateRequest checks that cert-manager can issue what the annotations of an Ingress request.
func (p *preflight) checkCertificateRequest(ctx context.Context, tls networkingv1.IngressTLS, annotations map[string]string) error {
	wildcard := tls.Hosts[len(tls.Hosts)-1]
	if !strings.HasPrefix(wildcard, "*.") {
		wildcard = ""
	}
	if wildcard == tls.Hosts[0] && values.Lookup(p.spec.Values, "ingress.tlsSecret") == tls.SecretName {
		p.warnRoute("both Ingresses name the Secret "+tls.SecretName+", so cert-manager issues a certificate for only one of them",
			"change apps.tlsSecret, or set ingress.combined=true")
	}

	id := manifest.ID{APIVersion: certManager + "/v1", Kind: "ClusterIssuer", Name: annotations[certManager+"/cluster-issuer"]}
	if id.Name == "" {
		id.Kind, id.Name = cmp.Or(annotations[certManager+"/issuer-kind"], "Issuer"), annotations[certManager+"/issuer"]
	}
	if id.Kind == "Issuer" {
		id.Namespace = p.Namespace
	}

	certificate := "the certificate for " + strings.Join(tls.Hosts, ", ")
	if id.Name == "" || cmp.Or(annotations[certManager+"/issuer-group"], certManager) != certManager {
		p.warn(certificate+" has a default or external issuer, which zae cannot check", "afterwards, run kubectl describe certificate")
		return nil
	}

	switch issuer, err := get(ctx, p.Kube, id); {
	case err != nil:
		return ignoreForbidden(err)
	case issuer == nil:
		p.warnRoute(certificate+" needs "+id.String()+", which does not exist", "install cert-manager, and create that issuer")
	case wildcard != "" && !issuesWildcard(issuer.Object, wildcard):
		p.warnRoute(id.String()+" has no DNS-01 solver for "+wildcard, "add one, because HTTP-01 cannot validate a wildcard")
	case !slices.ContainsFunc(object.Items(values.Lookup(issuer.Object, "status.conditions")), isReadyCondition):
		p.warnRoute(certificate+" needs "+id.String()+", which is not ready", "for the cause, run kubectl describe on it")
	default:
		p.pass(id.String() + " is ready to request " + certificate)
	}

	return nil
}

func isReadyCondition(c map[string]any) bool { return c["type"] == "Ready" && c["status"] == "True" }

// issuesWildcard reports whether an issuer needs no ACME challenge, or has a DNS-01 solver whose selector admits the host.
func issuesWildcard(issuer map[string]any, host string) bool {
	inZone := func(zone any) bool { return strings.HasSuffix(host, "."+strings.TrimSuffix(fmt.Sprint(zone), ".")) }
	for _, solver := range object.Items(values.Lookup(issuer, "spec.acme.solvers")) {
		names, _ := values.Lookup(solver, "selector.dnsNames").([]any)
		zones, _ := values.Lookup(solver, "selector.dnsZones").([]any)
		nameMatches := len(names) == 0 || slices.Contains(names, any(host))
		zoneMatches := len(zones) == 0 || slices.ContainsFunc(zones, inZone)
		if solver["dns01"] != nil && nameMatches && zoneMatches {
			return true
		}
	}
	return values.Lookup(issuer, "spec.acme") == nil
}
