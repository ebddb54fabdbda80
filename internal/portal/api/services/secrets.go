package services

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// secretWarnings reports the missing Secrets that a change starts to use. They are not errors, because the controller
// waits for them. The API server may create Secrets but not read them, so the test is a dry run of a creation.
func (h *Handlers) secretWarnings(ctx context.Context, current, desired *servicesv1.Service) (warnings []string) {
	for _, name := range userSecrets(desired) {
		if current != nil && slices.Contains(userSecrets(current), name) {
			continue
		}
		secret := &corev1.Secret{Namespace: desired.Namespace, Name: name}
		if h.Cluster.API.Create(ctx, secret, client.DryRunAll) == nil {
			const format = "Secret %s does not exist in namespace %s; this change cannot take effect until you create it"
			warnings = append(warnings, fmt.Sprintf(format, name, desired.Namespace))
		}
	}
	return warnings
}

// userSecrets returns the names of the Secrets that the user must supply for a service.
func userSecrets(s *servicesv1.Service) (names []string) {
	if s.Mode() == servicesv1.ModeExternal {
		names = append(names, serviceplan.Primary(s).Name)
	}
	if serviceplan.BacksUp(s) {
		names = append(names, s.Spec.Backup.SecretName)
	}
	if serviceplan.Restoring(s) && s.Spec.Restore != nil {
		names = append(names, s.Spec.Restore.SecretName)
	}
	return slices.Compact(names)
}
