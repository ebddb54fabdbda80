package service

import (
	"context"

	"zaentrum.io/zae/internal/serviceplan"
)

const redisImage = "quay.io/opstree/redis:v7.0.15"

var redisDriver = driver{
	bindingType: "redis",
	schemes:     []scheme{{"redis", "6379"}, {"rediss", "6379"}},
	credentials: generatePassword,
	spec:        redisSpec,
	connect:     connectRedis,
}

func redisSpec(in input, kind string) tree {
	spec := tree{
		"kubernetesConfig":   tree{"image": redisImage},
		"podSecurityContext": tree{"runAsUser": int64(1000), "fsGroup": int64(1000)}, // makes the volume writable
		"storage":            tree{"volumeClaimTemplate": tree{"spec": in.pvcSpec()}},
	}
	if kind == serviceplan.KindRedisReplication {
		spec["clusterSize"] = in.replicas(2)
	}
	return in.merge(spec, tree{"kubernetesConfig": tree{"redisSecret": in.passwordRef()}})
}

// connectRedis takes readiness from the StatefulSet, because the operator does not report it.
func connectRedis(ctx context.Context, r reader, d *datastore) (connection, error) {
	c := connection{host: d.Name}
	if d.Kind == serviceplan.KindRedisReplication {
		c.host += "-master"
	}
	set, err := r.getStatefulSet(ctx, d.Name)
	if err != nil {
		return c, err
	}
	if ready := set.Status.ReadyReplicas; ready == 0 || ready < *set.Spec.Replicas || set.Status.ObservedGeneration != set.Generation {
		c.notReady = notReady(d.ObjectReference, "waiting for StatefulSet "+d.Name)
	}
	c.password, err = d.secretValue(ctx, r, "spec.kubernetesConfig.redisSecret")
	return c, err
}
