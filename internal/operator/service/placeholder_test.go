package service_test

import (
	"fmt"
	"net/url"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/preview"
)

var placeholderTests = map[string]func(*fixture){
	"placeholders/have the form of each driver's connection": func(f *fixture) {
		specs := map[servicesv1.Kind]string{
			servicesv1.KindGateway: "spec: {postgresRef: {name: main}}",
			servicesv1.KindChatUI:  "spec: {gatewayRef: {name: main}}",
		}
		refOf := func(kind servicesv1.Kind) string { return servicesv1.Ref{Kind: kind, Name: "main"}.String() }
		for _, kind := range servicesv1.Kinds() {
			f.create(refOf(kind), specs[kind])
		}

		for _, kind := range servicesv1.Kinds() {
			ref := refOf(kind)
			f.wait(ref, "Ready")
			published := map[string]string{}
			for _, key := range servicesv1.ConnectionKeys() {
				published[key] = f.connection(ref, key)
			}
			f.equal("the placeholder of "+ref, f.connectionForm(published), f.connectionForm(preview.PlaceholderConnection(kind)))
		}
	},
}

// connectionForm describes what a chart can validate in a connection, without its names and credentials.
func (f *fixture) connectionForm(data map[string]string) string {
	f.Helper()
	uri, err := url.Parse(data[servicesv1.KeyURI])
	f.must(err)
	_, hasPassword := uri.User.Password()
	return fmt.Sprintf("type %s, port %s; URI: scheme %s, port %s, user %t, password %t, database %t, query %q",
		data[servicesv1.KeyType], data[servicesv1.KeyPort],
		uri.Scheme, uri.Port(), uri.User.Username() != "", hasPassword, uri.Path != "", uri.RawQuery)
}
