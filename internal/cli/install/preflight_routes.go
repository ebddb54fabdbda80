package install

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"strings"
	"time"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/certmanager"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const (
	kindIngress   = "Ingress"
	kindHTTPRoute = "HTTPRoute"
	// sampleAddon stands for any name under a wildcard host.
	sampleAddon = "zae-install-check"
)

// checkRoutes checks what the chart's Ingress or HTTPRoute depends on. It only warns, because a Secret cannot be created
// before its namespace, and some controllers have no IngressClass.
func (p *preflight) checkRoutes(ctx context.Context) error {
	checked := false
	for _, o := range p.desired.Objects {
		switch o.ID().Kind {
		case kindIngress:
			var ingress networkingv1.Ingress
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, &ingress); err != nil {
				return err
			}
			if !checked { // all routes have the same class or parents
				if err := p.checkIngressClass(ctx, &ingress); err != nil {
					return err
				}
			}
			if len(ingress.Spec.TLS) == 0 && requestsCertificate(ingress.Annotations) {
				p.warn("cert-manager issues no certificate for "+o.ID().String()+", which names no Secret", "set ingress.tlsSecret and apps.tlsSecret")
			}

			for _, tls := range ingress.Spec.TLS {
				if err := p.checkTLSSecret(ctx, tls, ingress.Annotations); err != nil {
					return err
				}
			}

			checked = true
		case kindHTTPRoute:
			if !checked {
				if err := p.checkGateways(ctx, o); err != nil {
					return err
				}
			}
			checked = true
		}
	}

	return nil
}

// warnRoute reports a problem that explains why the public URL does not work, if it later turns out not to.
func (p *preflight) warnRoute(message, fix string) {
	p.routeProblems = append(p.routeProblems, message+": "+fix)
	p.warn(message, fix)
}

func (p *preflight) checkIngressClass(ctx context.Context, ingress *networkingv1.Ingress) error {
	classes, err := list(ctx, p.Kube, networkingv1.SchemeGroupVersion.WithKind("IngressClass"))
	if err != nil {
		return ignoreForbidden(err)
	}

	var wanted string
	if ingress.Spec.IngressClassName != nil {
		wanted = *ingress.Spec.IngressClassName
	}

	var names []string
	for _, class := range classes {
		name := class.ID().Name
		isDefault := class.Unstructured().GetAnnotations()[networkingv1.AnnotationIsDefaultIngressClass] == "true"
		if name == wanted || (wanted == "" && isDefault) {
			p.pass("IngressClass " + name)
			if values.Lookup(class.Tree, "spec.controller") == traefikController {
				return p.checkTraefik(ctx)
			}
			return nil
		}
		names = append(names, name)
	}

	fix := "set ingress.className to one of: " + strings.Join(names, ", ")
	if len(names) == 0 {
		fix = "install an ingress controller and set ingress.className, or use httpRoute with a Gateway; " +
			"on GKE, leave it empty and set kubernetes.io/ingress.class: gce in ingress.annotations"
	}

	switch {
	case wanted != "":
		p.warnRoute("the IngressClass "+wanted+" does not exist", fix)
	case ingress.Annotations["kubernetes.io/ingress.class"] == "":
		p.warnRoute("there is no default IngressClass", fix)
	}
	return nil
}

func (p *preflight) checkTLSSecret(ctx context.Context, tls networkingv1.IngressTLS, annotations map[string]string) error {
	if strings.HasPrefix(tls.SecretName, certmanager.SecretPrefix) {
		return nil // see checkCertificates
	}
	value := "ingress.tlsSecret"
	if strings.HasPrefix(tls.Hosts[0], "*.") {
		value = "apps.tlsSecret"
	}
	id := manifest.ID{APIVersion: "v1", Kind: "Secret", Namespace: p.Namespace, Name: tls.SecretName}
	secret, err := get(ctx, p.Kube, id)
	if err != nil {
		return ignoreForbidden(err)
	}
	if requestsCertificate(annotations) {
		return p.checkCertificateRequest(ctx, tls, annotations)
	}
	if secret == nil {
		p.warnRoute(id.String()+" does not exist", "create it, change "+value+", or set cert-manager.io/cluster-issuer in ingress.annotations")
		return nil
	}
	encoded, _ := object.Map(secret.Object["data"])["tls.crt"].(string)
	if problem := certificateProblem(encoded, tls.Hosts, p.app.Process.Now()); problem != "" {
		p.warnRoute(id.String()+" "+problem, "replace the certificate, or change "+value)
	} else {
		p.pass("certificate for " + strings.Join(tls.Hosts, ", "))
	}
	return nil
}

func certificateProblem(encoded string, hosts []string, now time.Time) string {
	text, _ := base64.StdEncoding.DecodeString(encoded) // the API server has validated it
	block, _ := pem.Decode(text)
	if block == nil {
		return "has no certificate in tls.crt"
	}
	certificate, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return "has an invalid certificate"
	}
	if now.After(certificate.NotAfter) {
		return "has a certificate that expired on " + certificate.NotAfter.Format(time.DateOnly)
	}
	for _, host := range hosts {
		if certificate.VerifyHostname(strings.Replace(host, "*", sampleAddon, 1)) != nil {
			return "has a certificate that does not cover " + host
		}
	}
	return ""
}

func (p *preflight) checkGateways(ctx context.Context, route manifest.Object) error {
	for _, parent := range object.Items(values.Lookup(route.Tree, "spec.parentRefs")) {
		if kind, _ := parent["kind"].(string); kind != "" && kind != "Gateway" {
			continue
		}
		namespace, _ := parent["namespace"].(string)
		id := manifest.ID{APIVersion: route.ID().APIVersion, Kind: "Gateway", Namespace: cmp.Or(namespace, p.Namespace), Name: fmt.Sprint(parent["name"])}
		switch gateway, err := get(ctx, p.Kube, id); {
		case err != nil:
			return ignoreForbidden(err)
		case gateway == nil:
			p.warnRoute(id.String()+" does not exist", "create it, or change httpRoute.parentRefs")
		default:
			p.pass(id.String())
		}
	}
	return nil
}

// checkWildcardHost checks that the hosts of isolated addons resolve.
func (p *preflight) checkWildcardHost(ctx context.Context) error {
	address := sampleAddonURL(p.spec.Values)
	if address == nil || !deploys(p.desired, apiName) || strings.HasSuffix(address.Hostname(), ".localhost") {
		return nil
	}
	if p.certificates.perAddon() && p.certificates.Server != "" {
		return nil // checkDNS has reported it
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	wildcard := strings.Replace(address.Hostname(), sampleAddon, "*", 1)
	if _, err := p.lookupHost(ctx, address.Hostname()); err != nil {
		p.warn(wildcard+" does not resolve on this machine", "add a wildcard DNS record that points to the ingress, or change apps.domain")
	} else {
		p.pass("wildcard host " + wildcard)
	}
	return nil
}
