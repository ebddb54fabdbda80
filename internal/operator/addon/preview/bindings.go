package preview

import (
	"context"
	"encoding/base64"
	"net"
	"net/url"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

// withPlaceholderBindings returns a client that serves a placeholder Secret for each new service binding, and those
// services. The real Secret is created only after the binding is stored in the addon.
func withPlaceholderBindings(ctx context.Context, c client.Client, p *v1alpha1.ZaentrumAddonPreview) (client.Client, []servicesv1.Ref) {
	var services []servicesv1.Ref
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
		secret.Object["data"] = secretData(PlaceholderConnection(binding.Service.Kind))
		c = withSecret(c, p, secret)
		services = append(services, binding.Service)
	}
	return c, services
}

// warnOfPlaceholders adds to a refused plan that a placeholder may be the cause.
func warnOfPlaceholders(status *v1alpha1.PreviewStatus, services []servicesv1.Ref) {
	if status.Plan == nil || status.Phase != v1alpha1.PhasePlanFailed {
		return
	}
	for _, service := range services {
		plan.Warn(status.Plan, "this preview uses a placeholder for the connection to "+service.String()+", which may cause a refusal")
	}
}

// connectionShape is the form of a managed service's connection. The services controller's TestServices compares it
// with what each driver publishes.
type connectionShape struct {
	bindingType, scheme, port string
	// uriHasUser, uriHasPassword and uriHasDatabase are the optional parts of the URI.
	uriHasUser, uriHasPassword, uriHasDatabase bool
}

var connectionShapes = map[servicesv1.Kind]connectionShape{
	servicesv1.KindPostgres:    {bindingType: "postgresql", scheme: "postgresql", port: "5432", uriHasUser: true, uriHasPassword: true, uriHasDatabase: true},
	servicesv1.KindClickHouse:  {bindingType: "clickhouse", scheme: "clickhouse", port: "9000", uriHasUser: true, uriHasPassword: true, uriHasDatabase: true},
	servicesv1.KindRedis:       {bindingType: "redis", scheme: "redis", port: "6379", uriHasPassword: true},
	servicesv1.KindMeilisearch: {bindingType: "meilisearch", scheme: "http", port: "7700"},
	servicesv1.KindGateway:     {bindingType: "litellm", scheme: "http", port: "4000"},
	servicesv1.KindChatUI:      {bindingType: "librechat", scheme: "http", port: "3080"},
}

// The user, password and database count as secrets. An ordinary word would be redacted from the plan, and kept values that
// contain it would not be inherited.
const (
	placeholderHost     = "unbound.invalid"
	placeholderUser     = "unbounduser"
	placeholderDatabase = "unbounddatabase"
	// placeholderPassword has the 64 characters of a generated one.
	placeholderPassword = "unboundpasswordx" + "unboundpasswordx" + "unboundpasswordx" + "unboundpasswordx"
)

// PlaceholderConnection returns the data of a new binding's placeholder Secret. It has every key,
// because an external service may have those that a managed one lacks.
func PlaceholderConnection(kind servicesv1.Kind) map[string]string {
	shape := connectionShapes[kind]
	password := placeholderPassword
	if kind == servicesv1.KindGateway { // its key also has a prefix
		password += "unbound"
	}

	uri := url.URL{Scheme: shape.scheme, Host: net.JoinHostPort(placeholderHost, shape.port)}
	if shape.uriHasUser {
		uri.User = url.User(placeholderUser)
	}
	if shape.uriHasPassword {
		uri.User = url.UserPassword(uri.User.Username(), password)
	}
	if shape.uriHasDatabase {
		uri.Path = placeholderDatabase
	}

	return map[string]string{
		servicesv1.KeyType:     shape.bindingType,
		servicesv1.KeyURI:      uri.String(),
		servicesv1.KeyHost:     placeholderHost,
		servicesv1.KeyPort:     shape.port,
		servicesv1.KeyUsername: placeholderUser,
		servicesv1.KeyPassword: password,
		servicesv1.KeyDatabase: placeholderDatabase,
	}
}

func secretData(texts map[string]string) map[string]any {
	data := map[string]any{}
	for key, text := range texts {
		data[key] = base64.StdEncoding.EncodeToString([]byte(text))
	}
	return data
}
