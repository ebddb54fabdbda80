package service

import (
	"cmp"
	"context"

	services "zaentrum.io/zae/api/services/v1alpha1"
)

var postgresDriver = driver{
	bindingType:  "postgresql",
	schemes:      []scheme{{"postgresql", "5432"}, {"postgres", "5432"}},
	referencedBy: services.KindGateway,
	spec:         postgresSpec,
	connect:      connectPostgres,
}

func postgresSpec(in input, _ string) tree {
	return in.merge(tree{"instances": in.replicas(1), "storage": in.withStorageClass("storageClass", tree{"size": in.Storage})}, nil)
}

// connectPostgres ignores the uri key of CloudNativePG's Secret: a user-supplied Secret lacks it, and it is outdated
// after the user changes the password key.
func connectPostgres(ctx context.Context, r reader, d *datastore) (connection, error) {
	secret, database := d.Name+"-app", "app"
	for _, method := range []string{"initdb", "recovery", "pg_basebackup"} {
		secret = cmp.Or(d.stringField("spec.bootstrap."+method+".secret.name"), secret)
		database = cmp.Or(d.stringField("spec.bootstrap."+method+".database"), database)
	}
	data, err := r.requireSecret(ctx, secret, "username", "password")
	return connection{
		host: d.Name + "-rw", username: string(data["username"]), password: string(data["password"]), database: database,
		notReady: d.checkReady(),
	}, err
}
