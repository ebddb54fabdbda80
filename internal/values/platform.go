package values

import (
	"cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// Defaults for the Zaentrum resource.
const (
	defaultNamespace    = "zaentrum"
	defaultIssuerScheme = "http"
	defaultTopicPrefix  = "stube."
	bundledBrokers      = "kafka:9092"
	issuerPath          = "/auth/realms/zaentrum"
	mediaClaim          = "media"
)

// Platform returns .Values.zaentrum with every key present. It fails if a field without a default is missing.
func Platform(z *v1alpha1.Zaentrum) (map[string]any, error) {
	if z == nil {
		return nil, fault.New(fault.Invalid, "cannot derive platform values: no Zaentrum resource found")
	}
	if z.Namespace == "" {
		return nil, platformError(z, "metadata.namespace is empty", "set metadata.namespace to the platform's namespace")
	}
	if z.SpecError != "" {
		return nil, platformError(z, z.SpecError, "correct the Zaentrum resource")
	}

	hostname := cmp.Or(z.Spec.Hostname, DefaultHostname)
	issuer, err := issuer(z, hostname)
	if err != nil {
		return nil, err
	}

	events, err := events(z)
	if err != nil {
		return nil, err
	}

	proxy, err := vpnProxy(z)
	if err != nil {
		return nil, err
	}

	pullSecrets := make([]any, len(z.Spec.ImagePullSecrets))
	for i, name := range z.Spec.ImagePullSecrets {
		pullSecrets[i] = name
	}

	return map[string]any{
		"namespace":         z.Namespace,
		"hostname":          hostname,
		"issuer":            issuer,
		"issuerHostAliasIP": z.Spec.Network.IssuerHostAliasIP,
		"imagePullSecrets":  pullSecrets,
		"partOf":            cmp.Or(z.Spec.PartOf, z.Namespace) + "-addons",
		"events":            events,
		"media":             map[string]any{"claimName": mediaClaim},
		"vpn":               map[string]any{"proxy": proxy},
	}, nil
}

// LegacyPlatform returns .Values.zaentrum as derived by earlier zae versions, which ignored spec.tls and spec.vpn.
func LegacyPlatform(z *v1alpha1.Zaentrum) (map[string]any, error) {
	legacy := *z
	legacy.Spec.TLS = nil
	tree, err := Platform(&legacy)
	delete(tree, "vpn")
	return tree, err
}

// DefaultPlatform returns the platform that offline commands assume.
func DefaultPlatform() *v1alpha1.Zaentrum {
	return &v1alpha1.Zaentrum{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrum,
		Name: defaultNamespace, Namespace: defaultNamespace,
	}
}

func issuer(z *v1alpha1.Zaentrum, hostname string) (string, error) {
	id := z.Spec.Identity
	switch cmp.Or(id.Mode, v1alpha1.ModeBundled) {
	case v1alpha1.ModeBundled, v1alpha1.ModeExternal:
	default:
		return "", unknownMode(z, "spec.identity.mode")
	}
	if id.Issuer != "" {
		return id.Issuer, nil
	}
	if id.Mode == v1alpha1.ModeExternal {
		return "", platformError(z, "spec.identity.issuer is empty while spec.identity.mode is external",
			"set spec.identity.issuer to the URL of the OIDC issuer, or spec.identity.mode to bundled")
	}
	if z.Spec.TLS != nil {
		id.IssuerScheme = "https"
	}
	return cmp.Or(id.IssuerScheme, defaultIssuerScheme) + "://" + hostname + issuerPath, nil
}

func events(z *v1alpha1.Zaentrum) (map[string]any, error) {
	es := z.Spec.EventStreaming
	brokers, tlsSecret := bundledBrokers, ""
	switch cmp.Or(es.Mode, v1alpha1.ModeBundled) {
	case v1alpha1.ModeBundled:
	case v1alpha1.ModeExternal:
		if es.Bootstrap == "" {
			return nil, platformError(z, "spec.eventStreaming.bootstrap is empty while spec.eventStreaming.mode is external",
				"set spec.eventStreaming.bootstrap to the brokers' address, or spec.eventStreaming.mode to bundled")
		}
		brokers, tlsSecret = es.Bootstrap, es.CertSecret
	default:
		return nil, unknownMode(z, "spec.eventStreaming.mode")
	}
	return map[string]any{
		"brokers":     brokers,
		"topicPrefix": cmp.Or(es.TopicPrefix, defaultTopicPrefix),
		"tlsSecret":   tlsSecret,
	}, nil
}

func unknownMode(z *v1alpha1.Zaentrum, field string) error {
	return platformError(z, field+" is neither bundled nor external", "set "+field+" to bundled or external")
}

func platformError(z *v1alpha1.Zaentrum, what, hint string) error {
	return fault.New(fault.Invalid, "%s/%s: cannot derive platform values: %s", v1alpha1.KindZaentrum, z.Name, what).
		WithHint("%s", hint)
}

const (
	// DefaultHostname is that of a platform that names none.
	DefaultHostname = "zaentrum.localhost"
	// OIDCKey is the key of the OpenID Connect client in the platform's values.
	OIDCKey = "oidc"
	// ClientSecretPath is the only platform value that is generated.
	ClientSecretPath = v1alpha1.PlatformKey + "." + OIDCKey + ".clientSecret"
)
