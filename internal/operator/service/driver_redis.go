package service

import (
	"context"

	"zaentrum.io/zae/internal/connection"
	"zaentrum.io/zae/internal/serviceplan"
	"zaentrum.io/zae/internal/values"
)

const redisImage = "quay.io/opstree/redis:v7.0.15"

var redisDriver = driver{
	bindingType: "redis",
	protocol:    connection.Redis,
	credentials: generatePassword,
	spec:        redisSpec,
	connect:     connectRedis,

	labelsRestartPods: true,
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
	config := tree{"redisSecret": in.passwordRef()}
	if !in.legacy { // the operator copies all other annotations to the pod template
		overridden, _ := values.Get(in.overrides, []string{"kubernetesConfig", "ignoreAnnotations"})
		ignored, _ := values.Clone(overridden).([]any)
		for _, name := range in.bookkeeping {
			ignored = append(ignored, name)
		}
		config["ignoreAnnotations"] = ignored
	}
	return in.merge(spec, tree{"kubernetesConfig": config})
}

// connectRedis takes readiness from the StatefulSet, because the operator does not report it.
func connectRedis(ctx context.Context, r reader, d *datastore) (connection.Connection, error) {
	c := connection.Connection{Host: d.Name}
	if d.Kind == serviceplan.KindRedisReplication {
		c.Host += "-master"
	}
	set, err := r.getStatefulSet(ctx, d.Name)
	if err != nil {
		return c, err
	}
	if ready := set.Status.ReadyReplicas; ready == 0 || ready < *set.Spec.Replicas || set.Status.ObservedGeneration != set.Generation {
		d.waitFor(notReady(d.ObjectReference, "waiting for StatefulSet "+d.Name))
	}
	c.Password, err = d.secretValue(ctx, r, "spec.kubernetesConfig.redisSecret")
	return c, err
}
