package install

import (
	"cmp"
	"context"
	"net"
	"net/mail"
	"slices"
	"strconv"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

const (
	defaultLocalPort  = "8080"
	defaultLocalAdmin = "admin@zae.localhost"
)

// domain is the value of --domain. Only one under localhost can have a port.
type domain string

func parseDomain(typed string) (domain, error) {
	invalid := fault.New(fault.Usage, "--domain must be an ASCII domain name without a port, such as example.org, or localhost[:PORT]")
	match := domainSpelling().FindStringSubmatch(strings.ToLower(strings.TrimSpace(typed)))
	if match == nil || net.ParseIP(match[1]) != nil || len(validation.IsDNS1123Subdomain(match[1])) > 0 {
		return "", invalid
	}
	name := domain(match[1])
	typedPort := strings.TrimPrefix(match[2], ":")
	if !name.local() {
		if typedPort != "" {
			return "", invalid
		}
		return name, nil
	}
	port, err := strconv.ParseUint(cmp.Or(typedPort, defaultLocalPort), 10, 16)
	if err != nil || port == 0 {
		return "", fault.New(fault.Usage, "the port of --domain must be between 1 and 65535")
	}
	if port == 80 { // browsers omit it from an origin
		return name, nil
	}
	return name + domain(":"+strconv.FormatUint(port, 10)), nil
}

func (d domain) local() bool {
	name, _, _ := strings.Cut(string(d), ":")
	return netguard.IsLocalhost(name)
}

func (d domain) url(label string) string {
	if d.local() {
		return "http://" + label + "." + string(d)
	}
	return "https://" + label + "." + string(d)
}

// preset returns the values that replace the previous ones, and that every other flag overrides.
func (d domain) preset() map[string]any {
	preset := map[string]any{"url": d.url("zae"), "apps": map[string]any{"domain": "apps." + string(d)}}
	if d.local() {
		preset["portForward"] = true
	}
	return preset
}

// presetOver is preset, but does not move an installation that already has this domain. One of its two addresses shows
// that, and the user may have changed the other.
func (d domain) presetOver(previous map[string]any) map[string]any {
	preset := d.preset()
	addresses := []string{"url", "apps.domain"}
	unchanged := slices.ContainsFunc(addresses, func(path string) bool { return text(previous, path) == text(preset, path) })
	for _, path := range addresses {
		if unchanged && text(previous, path) != "" {
			values.Set(preset, strings.Split(path, "."), text(previous, path))
		}
	}
	return preset
}

// withoutOtherRoute drops the previous values that route requests, if the installation moves to or from localhost.
func (d domain) withoutOtherRoute(previous map[string]any) map[string]any {
	if d == "" || d.local() == portForwarded(previous) {
		return previous
	}
	paths := []string{"portForward"}
	if d.local() {
		paths = []string{"ingress.enabled", "httpRoute.enabled", "certificates.email", "certificates.clusterIssuer", "apps.ingressIP"}
	}
	previous = values.CloneTree(previous)
	for _, path := range paths {
		values.Delete(previous, strings.Split(path, "."))
	}
	return previous
}

// setDomain checks a domain, and uses it.
func (o *installOptions) setDomain(typed string) error {
	parsed, err := parseDomain(typed)
	if err != nil {
		return err
	}
	o.domain = parsed
	o.values.Preset = parsed.preset()
	return nil
}

func checkEmail(email string) error {
	if address, err := mail.ParseAddress(email); err != nil || address.Address != email {
		return fault.New(fault.Usage, "--email must be an address, such as admin@example.org")
	}
	return nil
}

// deriveValues sets the values that follow from --domain and --email.
func (o *installOptions) deriveValues(tree map[string]any) error {
	if o.domain != "" {
		if err := o.deriveProvider(tree); err != nil {
			return err
		}
		setDefault(tree, "services.enabled", true)
		if o.domain.local() {
			for _, server := range []string{"operator", "services", "templates"} {
				setDefault(tree, server+".replicas", int64(1))
			}
			return nil
		}
		setDefault(tree, "ingress.enabled", values.Lookup(tree, "httpRoute.enabled") != true)
		if values.Lookup(tree, "ingress.enabled") != true { // whatever routes the hosts also terminates TLS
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

// deriveProvider deploys Dex if there is no issuer, and lets it follow a changed domain.
func (o *installOptions) deriveProvider(tree map[string]any) error {
	issuer := text(tree, "issuer")
	bundled := values.Lookup(tree, "dex.enabled")
	missing := issuer == "" && bundled != false
	derived := bundled == true && strings.Contains(issuer, "://id.")
	if o.issuer != "" || (!missing && !derived) {
		return nil
	}
	email := cmp.Or(o.email, text(tree, "dex.adminEmail"))
	if email == "" && !o.domain.local() {
		return fault.New(fault.Usage, "--domain requires --email, for the first admin")
	}
	tree["issuer"] = o.domain.url("id")
	values.Set(tree, []string{"dex", "enabled"}, true)
	values.Set(tree, []string{"dex", "adminEmail"}, cmp.Or(email, defaultLocalAdmin))
	return nil
}

func setDefault(tree map[string]any, path string, value any) {
	if current := values.Lookup(tree, path); current == nil || current == "" {
		values.Set(tree, strings.Split(path, "."), value)
	}
}

// selectIngressClass uses the cluster's only IngressClass, which need not be its default.
func (in *installation) selectIngressClass(ctx context.Context) error {
	classes, err := list(ctx, in.Kube, networkingv1.SchemeGroupVersion.WithKind("IngressClass"))
	if len(classes) == 1 && values.Lookup(in.spec.Values, "ingress.className") == nil {
		values.Set(in.spec.Values, []string{"ingress", "className"}, classes[0].ID().Name)
	}
	return ignoreForbidden(err)
}
