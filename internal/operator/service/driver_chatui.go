package service

import (
	"context"
	"fmt"
	"strconv"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/connection"
)

var chatUIDriver = driver{
	bindingType: "librechat",
	protocol:    connection.LibreChat,
	chart:       capability.ChatUI,
	credentials: chatUICredentials,
	spec:        chatUIValues,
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
func chatUICredentials(in input, data secretData) {
	generate(data, "CREDS_KEY", 32)
	generate(data, "CREDS_IV", 16)
	generate(data, "JWT_SECRET", 32)
	generate(data, "JWT_REFRESH_SECRET", 32)
	gateway := in.references[services.KindGateway].Data
	data["GATEWAY_URL"], data["GATEWAY_API_KEY"] = fmt.Appendf(nil, "%s/v1", gateway[services.KeyURI]), gateway[services.KeyPassword]
	delete(data, "MEILI_HOST")
	delete(data, meilisearchKey)
	if search := in.references[services.KindMeilisearch]; search != nil {
		data["MEILI_HOST"], data[meilisearchKey] = search.Data[services.KeyURI], search.Data[services.KeyPassword]
	}
}

func chatUIValues(in input, _ string) tree {
	search := strconv.FormatBool(in.references[services.KindMeilisearch] != nil)
	return in.merge(tree{
		"replicaCount": in.replicas(1),
		"librechat":    tree{"configYamlContent": libreChatConfig, "configEnv": tree{"SEARCH": search}},
	}, tree{
		"fullnameOverride": in.Name,
		"global":           tree{"librechat": tree{"existingSecretName": in.authSecret}},
		"podAnnotations":   tree{annotationRevision: in.revision},
		"service":          tree{"port": int64(3080)},
	})
}
