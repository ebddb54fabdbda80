package service

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// dependentSwitched reports whether a service that refers to this one is ready with the current connection, and has no
// pod from before.
func (p *pass) dependentSwitched(ctx context.Context, s *servicesv1.Service) (bool, error) {
	current := p.connection.Annotations[scope.AnnotationRevision]
	if revision, ok := serviceplan.Applied(s).References[p.Service.Ref().String()]; ok && revision != current {
		return false, nil
	}
	// The Deployment knows the labels of its pods. Finding no pod by any other selector would prove nothing.
	var deployment appsv1.Deployment
	if err := p.Get(ctx, serviceplan.Primary(s).Name, &deployment); err != nil {
		return false, err
	}
	if deployment.UID == "" {
		return serviceplan.Applied(s).Ref == "", nil // it has never started
	}
	outdated := func(pod corev1.Pod) bool {
		revisions := podRevisions(&pod)
		return revisions != "" && !strings.Contains(revisions, current)
	}
	template := deployment.Spec.Template
	pods, err := p.ActivePods(ctx, deployment.Spec.Selector.MatchLabels)
	if err != nil {
		return false, err
	}
	pods = append(pods, corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec})
	return rolledOut(&deployment) && !slices.ContainsFunc(pods, outdated), nil
}

// rolledOut reports whether a Deployment exists, and all of its pods are available and current.
func rolledOut(d *appsv1.Deployment) bool {
	s := d.Status
	desired := ptr.Deref(d.Spec.Replicas, 1)
	return d.UID != "" && s.ObservedGeneration == d.Generation && s.UpdatedReplicas == s.Replicas && min(s.AvailableReplicas, s.UpdatedReplicas) >= desired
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
