package service

import (
	"cmp"
	"context"
	"strconv"

	services "zaentrum.io/zae/api/services/v1alpha1"
)

var gatewayDriver = driver{
	bindingType:  "litellm",
	schemes:      httpSchemes,
	referencedBy: services.KindChatUI,
	spec:         gatewaySpec,
	connect:      connectGateway,
}

func gatewaySpec(in input, _ string) tree {
	env, _ := in.overrides["extraEnvVars"].([]any)
	database := tree{"name": in.references[services.KindPostgres].Name, "key": services.KeyURI}
	return in.merge(tree{"replicas": in.replicas(1)}, tree{
		"masterKey":    tree{"autoGenerate": true},
		"database":     tree{"external": tree{"connectionSecretRef": database}},
		"extraEnvVars": append(env, tree{"name": "ZAE_CONNECTION_REVISION", "value": in.revision}),
	})
}

func connectGateway(ctx context.Context, r reader, d *datastore) (c connection, err error) {
	port, _ := d.field("spec.service.port").(int64)
	c = connection{host: d.Name, port: strconv.FormatInt(cmp.Or(port, 4000), 10)}
	if _, outdated := d.readyCondition(); outdated || d.field("status.ready") != true {
		c.notReady = notReady(d.ObjectReference, "")
	}
	if c.password, err = d.secretValue(ctx, r, "spec.masterKey.secretRef"); err == nil && c.password == "" {
		c.password, err = secretValue(ctx, r, d.Name+"-master-key", "master-key")
	}
	return c, err
}
