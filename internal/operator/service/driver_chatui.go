package service

import (
	"context"
	"fmt"
	"strconv"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/values"
)

var chatUIDriver = driver{
	bindingType: "librechat",
	protocol:    connection.LibreChat,
	chart:       capability.ChatUI,
	credentials: chatUICredentials,
	spec:        chatUIValues,
	pods:        instanceLabel,
	connect: func(_ context.Context, _ reader, d *datastore) (connection.Connection, error) {
		return connection.Connection{Host: d.Name, Port: "3080"}, nil
	},
}

// libreChatConfig refers to environment variables, which keeps credentials out of the Helm release.
const libreChatConfig = `version: 1.2.1
endpoints:
  custom:
    - name: Gateway
      apiKey: ${GATEWAY_API_KEY}
      baseURL: ${GATEWAY_URL}
      models:
        default: [default]
        fetch: true
`

// chatUICredentials fills the Secret that becomes LibreChat's environment. It generates the encryption and JWT keys,
// because the chart's defaults are publicly known.
func chatUICredentials(in input, data scope.SecretData) {
	generate(data, "CREDS_KEY", 32)
	generate(data, "CREDS_IV", 16)
	generate(data, "JWT_SECRET", 32)
	generate(data, "JWT_REFRESH_SECRET", 32)
	delete(data, "MONGO_URI")
	if mongoHasPassword(in) {
		generate(data, mongoPasswordKey, 32)
		generate(data, "mongodb-root-password", 32)
		data["MONGO_URI"] = fmt.Appendf(nil, "mongodb://%s:%s@%s.%s.svc:27017/%s", mongoUser, data[mongoPasswordKey], mongoName(in), in.namespace, mongoDatabase)
	}
	gateway := in.references[servicesv1.KindGateway].Data
	data["GATEWAY_URL"] = fmt.Appendf(nil, "%s/v1", gateway[servicesv1.KeyURI])
	data["GATEWAY_API_KEY"] = gateway[servicesv1.KeyPassword]
	delete(data, "MEILI_HOST")
	delete(data, meilisearchKey)
	if search := in.references[servicesv1.KindMeilisearch]; search != nil {
		data["MEILI_HOST"] = search.Data[servicesv1.KeyURI]
		data[meilisearchKey] = search.Data[servicesv1.KeyPassword]
	}
}

// The chart's MongoDB, which stores accounts and chats.
const (
	mongoUser        = "librechat"
	mongoDatabase    = "LibreChat"
	mongoPasswordKey = "mongodb-passwords"
)

func mongoName(in input) string { return in.Name + "-mongodb" }

// mongoHasPassword reports whether zae manages the credentials of the chart's MongoDB. The image creates users only in
// an empty volume, so a release that was installed without them relies on the NetworkPolicy alone.
func mongoHasPassword(in input) bool {
	ownServer := values.Lookup(in.overrides, "mongodb.enabled") == false || values.Lookup(in.overrides, "librechat.configEnv.MONGO_URI") != nil
	switch {
	case ownServer, values.Lookup(in.overrides, "mongodb.auth") != nil:
		return false
	case in.deployed == nil:
		return true
	}
	return upstream.StringAt(in.deployed, "mongodb.auth.existingSecret") == in.authSecret
}

func chatUIValues(in input, _ string) tree {
	search := strconv.FormatBool(in.references[servicesv1.KindMeilisearch] != nil)
	mongo := tree{"networkPolicy": tree{
		"allowExternal": false,
		"extraIngress": []any{tree{
			"from": []any{tree{"podSelector": tree{"matchLabels": tree{"app.kubernetes.io/instance": in.Name}}}},
		}},
	}}

	if mongoHasPassword(in) {
		mongo["fullnameOverride"] = mongoName(in)
		mongo["auth"] = tree{"enabled": true, "existingSecret": in.authSecret, "usernames": []any{mongoUser}, "databases": []any{mongoDatabase}}
	}

	defaults := tree{
		"mongodb":      mongo,
		"replicaCount": in.replicas(1),
		"librechat":    tree{"configYamlContent": libreChatConfig, "configEnv": tree{"SEARCH": search}},
	}

	if in.hasNewDefaults() {
		// A second pod could not use the ReadWriteOnce volume.
		defaults["updateStrategy"] = tree{"type": "Recreate"}
		mongo["updateStrategy"] = tree{"type": "Recreate"}
		defaults["livenessProbe"] = tree{"initialDelaySeconds": int64(120)} // the chart has no startup probe
	}

	return in.merge(in.restrictedValues(defaults), tree{
		"fullnameOverride": in.Name,
		"global":           tree{"librechat": tree{"existingSecretName": in.authSecret}},
		"podAnnotations":   tree{scope.AnnotationRevision: in.revision},
		"service":          tree{"port": int64(3080)},
	})
}
