package service

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

const (
	redisImage     = "quay.io/opstree/redis:v7.2.16"
	redisImagePath = "kubernetesConfig.image"
)

var redisDriver = driver{
	bindingType: "redis",
	protocol:    connection.Redis,
	passwordKey: passwordKey,
	spec:        redisSpec,
	connect:     connectRedis,
	pods:        appLabel,
	volumes:     appLabel,
	storage:     pvcRequest("storage.volumeClaimTemplate.spec"),

	labelsRestartPods: true,
	limitsResources:   true,
	restrictsPods:     true,
}

func redisSpec(in input, kind string) tree {
	spec := tree{
		"podSecurityContext": tree{"runAsUser": int64(1000), "fsGroup": int64(1000)}, // makes the volume writable
		"storage":            tree{"volumeClaimTemplate": tree{"spec": in.pvcSpec()}},
	}
	if in.hasNewDefaults() {
		spec["podSecurityContext"], spec["securityContext"] = in.restricted(1000)
	}
	if resources := in.resources("kubernetesConfig.resources"); len(resources) > 0 {
		spec["kubernetesConfig"] = tree{"resources": resources}
	}
	if kind == serviceplan.KindRedisReplication {
		spec["clusterSize"] = in.replicas(2)
	}
	config := tree{"image": selectRedisImage(in), "redisSecret": in.passwordRef()}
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

func selectRedisImage(in input) string {
	image := cmp.Or(upstream.StringAt(in.overrides, redisImagePath), upstream.StringAt(in.deployed, redisImagePath), redisImage)
	if in.Version == "" || in.Version == upstream.ImageVersion(image) {
		return image
	}
	if _, tag, _ := imageref.Split(image); strings.HasPrefix(tag, "v") { // the official images have no such prefix
		return upstream.WithTag(image, "v"+in.Version)
	}
	return upstream.WithTag(image, in.Version)
}

// connectRedis takes readiness from the StatefulSet, because the operator does not report it.
func connectRedis(ctx context.Context, r reader, d *datastore) (c connection.Connection, err error) {
	const password = "spec.kubernetesConfig.redisSecret"
	if d.adopted && d.field("spec.acl") != nil && d.field(password) == nil {
		return c, pending.Blocked(reasonPasswordUnavailable, "the credentials of %s are only in its ACL file; set spec.mode to external instead", d)
	}
	c = connection.Connection{Host: d.Name, TLS: d.field("spec.TLS") != nil}
	if d.Kind == serviceplan.KindRedisReplication {
		c.Host += "-master"
	}
	d.version = upstream.ImageVersion(upstream.StringAt(d.spec, redisImagePath))
	switch problem, err := redisProblem(ctx, r, d); {
	case err != nil:
		return c, err
	case problem != "":
		d.waitFor(notReady(d.ObjectReference, problem))
	}
	c.Password, err = d.secretValue(ctx, r, password)
	return c, err
}

// redisProblem returns why a Redis is not ready, or "".
func redisProblem(ctx context.Context, r reader, d *datastore) (string, error) {
	// The Service comes first, so that the StatefulSet is at least as recent.
	var service corev1.Service
	if err := r.Get(ctx, d.Name, &service); err != nil {
		return "", err
	}
	set, err := r.GetStatefulSet(ctx, d.Name)
	if err != nil {
		return "", err
	}
	size, _ := d.field("spec.clusterSize").(int64)
	switch status := set.Status; {
	case set.UID == "" || status.ObservedGeneration != set.Generation:
		return "waiting for StatefulSet " + d.Name, nil
	case !d.adopted && !redisSpecApplied(d, set, &service):
		return "waiting for redis-operator to apply the spec", nil
	case status.ReadyReplicas == 0 || status.ReadyReplicas < *set.Spec.Replicas:
		return fmt.Sprintf("%d of %d instances ready", status.ReadyReplicas, *set.Spec.Replicas), nil
	case !d.adopted && (status.UpdatedReplicas < *set.Spec.Replicas || status.Replicas > *set.Spec.Replicas):
		return "rollout in progress", nil
	case size > 1 && d.stringField("status.masterNode") == "": // the operator reports only a master that has replicas
		return "waiting for redis-operator to select a master", nil
	}
	return "", nil
}

// redisSpecApplied reports whether the StatefulSet reflects the current spec. The operator reports no generation, but
// after updating the StatefulSet it copies the resource's annotations, including zae's checksum, to the Service.
func redisSpecApplied(d *datastore, set *appsv1.StatefulSet, service *corev1.Service) bool {
	if checksum, ok := service.Annotations[v1alpha1.AnnotationApplied]; ok && checksum != d.object.GetAnnotations()[v1alpha1.AnnotationApplied] {
		return false
	}
	size, _ := d.field("spec.clusterSize").(int64)
	return int64(*set.Spec.Replicas) == cmp.Or(size, 1)
}
