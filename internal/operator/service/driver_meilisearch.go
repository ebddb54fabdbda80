package service

import (
	"cmp"
	"context"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/connection"
	"zaentrum.io/zae/internal/serviceplan"
)

const meilisearchKey = "MEILI_MASTER_KEY"

var meilisearchDriver = driver{
	bindingType:  "meilisearch",
	protocol:     connection.Meilisearch,
	chart:        capability.Meilisearch,
	referencedBy: services.KindChatUI,
	credentials:  func(_ input, data secretData) { generate(data, meilisearchKey, 32) },
	spec:         meilisearchValues,
	connect:      connectMeilisearch,
}

func meilisearchValues(in input, _ string) tree {
	return in.merge(
		tree{"persistence": in.withStorageClass("storageClass", tree{"size": in.Storage})},
		tree{"fullnameOverride": in.Name, "auth": tree{"existingMasterKeySecret": in.authSecret}, "service": tree{"port": int64(7700)}},
	)
}

func connectMeilisearch(ctx context.Context, r reader, d *datastore) (c connection.Connection, err error) {
	c = connection.Connection{Host: d.Name, Port: "7700"}
	switch {
	case !d.adopted:
		c.Password, err = secretValue(ctx, r, serviceplan.AuthSecretName(d.ObjectReference), meilisearchKey)
	case d.workload == nil || d.workload.Kind != kindStatefulSet:
		err = blocked("AdoptTargetNotFound", "%s has no Meilisearch StatefulSet", d)
	default:
		c.Host = d.workload.Name // the chart uses one name for the Service and the StatefulSet
		c.Password, err = adoptedMasterKey(ctx, r, d.workload.Name)
	}
	return c, err
}

// adoptedMasterKey finds the master key in the Secrets that the chart passes with envFrom.
func adoptedMasterKey(ctx context.Context, r reader, statefulSet string) (masterKey string, _ error) {
	set, err := r.getStatefulSet(ctx, statefulSet)
	if err != nil {
		return "", err
	}
	for _, container := range set.Spec.Template.Spec.Containers {
		for _, from := range container.EnvFrom {
			if from.SecretRef == nil {
				continue
			}
			data, err := r.requireSecret(ctx, from.SecretRef.Name)
			if err != nil {
				return "", err
			}
			masterKey = cmp.Or(string(data[meilisearchKey]), masterKey)
		}
	}
	return masterKey, nil
}
