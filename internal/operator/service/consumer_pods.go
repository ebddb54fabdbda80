package service

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// activePods lists the pods that can still have a connection. That includes terminating pods, which a Deployment's
// status does not count.
func (p *pass) activePods(ctx context.Context, selector labels.Set) ([]corev1.Pod, error) {
	pods, err := p.listPods(ctx, selector)
	return slices.DeleteFunc(pods, func(pod corev1.Pod) bool {
		return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	}), err
}

// dependentSwitched reports whether a service that refers to this one is ready with the current connection, and has no
// pod from before.
func (p *pass) dependentSwitched(ctx context.Context, s *services.Service) (bool, error) {
	current := p.connection.Annotations[annotationRevision]
	if revision, ok := serviceplan.Applied(s).References[p.svc.Ref().String()]; ok && revision != current {
		return false, nil
	}
	pods, err := p.activePods(ctx, instanceLabel(serviceplan.Primary(s).Name))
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
	return pod.Annotations[annotationRevision]
}
