package service

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/serviceplan"
)

// dependentSwitched reports whether a service that refers to this one is ready with the current connection, and has no
// pod from before.
func (p *pass) dependentSwitched(ctx context.Context, s *services.Service) (bool, error) {
	current := p.connection.Annotations[scope.AnnotationRevision]
	if revision, ok := serviceplan.Applied(s).References[p.Service.Ref().String()]; ok && revision != current {
		return false, nil
	}
	pods, err := p.ActivePods(ctx, instanceLabel(serviceplan.Primary(s).Name))
	return !slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		revisions := podRevisions(&pod)
		return revisions != "" && !strings.Contains(revisions, current)
	}), err
}

// podRevisions returns the revisions of the connections that a pod of a gateway or chat UI started with.
func podRevisions(pod *corev1.Pod) string {
	for _, container := range pod.Spec.Containers {
		for _, variable := range container.Env {
			if variable.Name == envRevision {
				return variable.Value
			}
		}
	}
	return pod.Annotations[scope.AnnotationRevision]
}
