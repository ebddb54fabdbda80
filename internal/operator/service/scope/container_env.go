package scope

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/internal/operator/service/pending"
)

// ContainerEnv resolves the variables that a container takes from its spec, ConfigMaps and Secrets, as the kubelet does.
func (p *Scope) ContainerEnv(ctx context.Context, container *corev1.Container) (map[string]string, error) {
	env := map[string]string{}
	for _, from := range container.EnvFrom {
		data, err := p.envSource(ctx, from)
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
			from.SecretRef = &corev1.SecretEnvSource{LocalObjectReference: ref.LocalObjectReference, Optional: ref.Optional}
			key = ref.Key
		case source != nil && source.ConfigMapKeyRef != nil:
			ref := source.ConfigMapKeyRef
			from.ConfigMapRef = &corev1.ConfigMapEnvSource{LocalObjectReference: ref.LocalObjectReference}
			key = ref.Key
		default:
			continue
		}

		data, err := p.envSource(ctx, from)
		if err != nil {
			return nil, err
		}
		env[variable.Name] = data[key]
	}

	return env, nil
}

func (p *Scope) envSource(ctx context.Context, from corev1.EnvFromSource) (map[string]string, error) {
	if from.ConfigMapRef != nil {
		var configMap corev1.ConfigMap
		err := p.Get(ctx, from.ConfigMapRef.Name, &configMap)
		return configMap.Data, err
	}
	data, err := p.RequireSecret(ctx, from.SecretRef.Name)
	if err != nil && ptr.Deref(from.SecretRef.Optional, false) && pending.Classify(err).Reason == pending.ReasonSecretNotFound {
		err = nil
	}
	env := map[string]string{}
	for name, value := range data {
		env[name] = string(value)
	}
	return env, err
}
