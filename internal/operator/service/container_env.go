package service

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/internal/operator/service/pending"
)

// containerEnv resolves the variables that a container takes from its spec, ConfigMaps and Secrets, as the kubelet does.
func containerEnv(ctx context.Context, r reader, container *corev1.Container) (map[string]string, error) {
	env := map[string]string{}
	for _, from := range container.EnvFrom {
		data, err := envSource(ctx, r, from)
		if err != nil {
			return nil, err
		}
		for name, value := range data {
			env[from.Prefix+name] = value
		}
	}
	for _, variable := range container.Env {
		env[variable.Name] = variable.Value
		var from corev1.EnvFromSource
		var key string
		switch source := variable.ValueFrom; {
		case source != nil && source.SecretKeyRef != nil:
			ref := source.SecretKeyRef
			from.SecretRef, key = &corev1.SecretEnvSource{LocalObjectReference: ref.LocalObjectReference, Optional: ref.Optional}, ref.Key
		case source != nil && source.ConfigMapKeyRef != nil:
			ref := source.ConfigMapKeyRef
			from.ConfigMapRef, key = &corev1.ConfigMapEnvSource{LocalObjectReference: ref.LocalObjectReference}, ref.Key
		default:
			continue
		}
		data, err := envSource(ctx, r, from)
		if err != nil {
			return nil, err
		}
		env[variable.Name] = data[key]
	}
	return env, nil
}

func envSource(ctx context.Context, r reader, from corev1.EnvFromSource) (map[string]string, error) {
	if from.ConfigMapRef != nil {
		var configMap corev1.ConfigMap
		err := r.Get(ctx, from.ConfigMapRef.Name, &configMap)
		return configMap.Data, err
	}
	data, err := r.RequireSecret(ctx, from.SecretRef.Name)
	if err != nil && ptr.Deref(from.SecretRef.Optional, false) && pending.Classify(err).Reason == pending.ReasonSecretNotFound {
		err = nil
	}
	env := map[string]string{}
	for name, value := range data {
		env[name] = string(value)
	}
	return env, err
}
