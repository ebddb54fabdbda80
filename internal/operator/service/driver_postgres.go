package service

import (
	"cmp"
	"context"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/connection"
)

var postgresDriver = driver{
	bindingType:  "postgresql",
	protocol:     connection.Postgres,
	referencedBy: services.KindGateway,
	spec:         postgresSpec,
	connect:      connectPostgres,
}

// postgresSpec sets no image. CloudNativePG writes its default to the Cluster on creation, so a new operator version does
// not change it.
func postgresSpec(in input, _ string) tree {
	return in.merge(tree{"instances": in.replicas(1), "storage": in.withStorageClass("storageClass", tree{"size": in.Storage})}, nil)
}

// connectPostgres ignores the uri key of CloudNativePG's Secret: a user-supplied Secret lacks it, and it is outdated
// after the user changes the password key.
func connectPostgres(ctx context.Context, r reader, d *datastore) (connection.Connection, error) {
	secret, database := d.Name+"-app", "app"
	for _, method := range []string{"initdb", "recovery", "pg_basebackup"} {
		secret = cmp.Or(d.stringField("spec.bootstrap."+method+".secret.name"), secret)
		database = cmp.Or(d.stringField("spec.bootstrap."+method+".database"), database)
	}
	d.waitFor(d.checkReady())
	data, err := r.requireSecret(ctx, secret, "username", "password")
	return connection.Connection{
		Host: d.Name + "-rw", Username: string(data["username"]), Password: string(data["password"]), Database: database,
	}, err
}
