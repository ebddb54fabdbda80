package install

import (
	"context"
	"net"
	"net/mail"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// parseDomain checks --domain and --email, and presets the addresses, which every other source of values overrides.
func (o *installOptions) parseDomain() error {
	if address, err := mail.ParseAddress(o.email); o.email != "" && (err != nil || address.Address != o.email) {
		return fault.New(fault.Usage, "--email must be an address, such as admin@example.org")
	}
	if o.domain == "" {
		return nil
	}
	match := domainSpelling().FindStringSubmatch(strings.ToLower(strings.TrimSpace(o.domain)))
	if match == nil || match[2] != "" || net.ParseIP(match[1]) != nil || len(validation.IsDNS1123Subdomain(match[1])) > 0 {
		return fault.New(fault.Usage, "--domain must be an ASCII domain name without a port, such as example.org")
	}
	o.domain = match[1]
	o.values.Preset = map[string]any{"url": "https://zae." + o.domain, "apps": map[string]any{"domain": "apps." + o.domain}}
	return nil
}

// deriveValues sets the values that follow from --domain and --email.
func (o *installOptions) deriveValues(tree map[string]any) error {
	gateway := field(tree, "httpRoute.enabled") == true
	if o.domain != "" {
		issuer, bundled := text(tree, "issuer"), field(tree, "dex.enabled")
		missing := issuer == "" && bundled != false
		derived := bundled == true && strings.HasPrefix(issuer, "https://id.") // it follows a corrected domain
		if o.issuer == "" && (missing || derived) {
			if useBundledProvider(tree, o.domain, o.email); text(tree, "dex.adminEmail") == "" {
				return fault.New(fault.Usage, "--domain requires --email, for the first admin")
			}
		}
		for key, enabled := range map[string]bool{"services": true, "ingress": !gateway} {
			if field(tree, key+".enabled") == nil {
				values.Set(tree, []string{key, "enabled"}, enabled)
			}
		}
		if field(tree, "ingress.enabled") != true { // whatever routes the hosts also terminates TLS
			return nil
		}
	}
	if o.email != "" {
		values.Set(tree, []string{"certificates", "email"}, o.email)
	}
	if o.domain != "" && text(tree, "certificates.email")+text(tree, "certificates.clusterIssuer")+text(tree, "ingress.tlsSecret") == "" {
		return fault.New(fault.Usage, "--domain requires --email, to request certificates").
			WithHint("to use your own, set certificates.clusterIssuer, or ingress.tlsSecret and apps.tlsSecret")
	}
	return nil
}

// selectIngressClass uses the cluster's only IngressClass, which need not be its default.
func (in *installation) selectIngressClass(ctx context.Context) error {
	classes, err := list(ctx, in.Kube, networkingv1.SchemeGroupVersion.WithKind("IngressClass"))
	if len(classes) == 1 && field(in.spec.Values, "ingress.className") == nil {
		values.Set(in.spec.Values, []string{"ingress", "className"}, classes[0].ID().Name)
	}
	return ignoreForbidden(err)
}
