// Command fakedex stands in for "dex serve CONFIG" in a pod. It supports only a password database in Kubernetes.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed/oidc"
)

type config struct {
	Issuer  string
	Storage struct{ Type string }
	Web     struct {
		oidc.Dex
		HTTP string
	}
	Telemetry        struct{ HTTP string }
	OAuth2           struct{ GrantTypes []zoidc.GrantType }
	Expiry           struct{ IDTokens metav1.Duration }
	EnablePasswordDB bool
	StaticClients    []oidc.Client
	Connectors       []any
}

func main() { log.Fatal(run(context.Background(), os.Args[len(os.Args)-1])) }

func run(ctx context.Context, file string) error {
	var c config
	text, err := os.ReadFile(file)
	if err := errors.Join(err, yaml.Unmarshal(text, &c)); err != nil {
		return err
	}
	if c.Storage.Type != "kubernetes" || !c.EnablePasswordDB || len(c.Connectors) > 0 {
		return errors.New("the fake Dex supports only a password database in Kubernetes")
	}
	for i := range c.StaticClients {
		c.StaticClients[i].Grants = c.OAuth2.GrantTypes
	}
	provider, err := oidc.Serve(ctx, oidc.Options{
		Issuer: c.Issuer, Dex: &c.Web.Dex, Clients: c.StaticClients, Users: []oidc.User{},
		AccessTokenLifetime: c.Expiry.IDTokens.Duration, Log: os.Stderr,
	})
	if err != nil {
		return err
	}
	cluster, err := rest.InClusterConfig()
	if err != nil {
		return err
	}
	namespace, err := os.ReadFile("/var/run/secrets/kubernetes.io/serviceaccount/namespace")
	if err != nil {
		return err
	}
	handler, err := provider.FakeDex(ctx, storage{dynamic.NewForConfigOrDie(cluster), string(namespace)})
	if err != nil {
		return err
	}
	probes, failed := http.NewServeMux(), make(chan error)
	probes.HandleFunc("/healthz/ready", func(http.ResponseWriter, *http.Request) {})
	for address, handler := range map[string]http.Handler{c.Web.HTTP: handler, c.Telemetry.HTTP: probes} {
		go func() { failed <- http.ListenAndServe(address, handler) }()
	}
	return <-failed
}

type storage struct {
	client    dynamic.Interface
	namespace string
}

var (
	group   = schema.GroupVersion{Group: "dex.coreos.com", Version: "v1"}
	plurals = map[string]string{"Password": "passwords", "RefreshToken": "refreshtokens", "SigningKey": "signingkeies"}
)

func (s storage) resource(kind string) dynamic.ResourceInterface {
	return s.client.Resource(group.WithResource(plurals[kind])).Namespace(s.namespace)
}

func convert(from, into any) error {
	text, err := json.Marshal(from)
	return errors.Join(err, json.Unmarshal(text, into))
}

func (s storage) Get(ctx context.Context, kind, name string, into any) error {
	object, err := s.resource(kind).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	return convert(object, into)
}

func (s storage) Put(ctx context.Context, kind, name string, fields any) error {
	var object unstructured.Unstructured
	if err := convert(fields, &object.Object); err != nil {
		return err
	}
	object.SetGroupVersionKind(group.WithKind(kind))
	object.SetName(name)
	_ = s.resource(kind).Delete(ctx, name, metav1.DeleteOptions{}) // if this matters, Create fails
	_, err := s.resource(kind).Create(ctx, &object, metav1.CreateOptions{})
	return err
}
