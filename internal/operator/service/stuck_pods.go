package service

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// replaceStuckPods deletes the pods that never started and belong to an earlier spec. A StatefulSet or CloudNativePG
// would wait for them forever, so correcting a wrong version would have no effect.
func (p *pass) replaceStuckPods(ctx context.Context, datastore servicesv1.ObjectReference, pods []corev1.Pod) error {
	for _, pod := range pods {
		owner := metav1.GetControllerOf(&pod)
		waiting := pod.Status.Phase == corev1.PodPending && pod.DeletionTimestamp == nil
		if owner == nil || !waiting {
			continue
		}
		var err error
		switch {
		case datastore.Kind == serviceplan.KindCluster:
			err = p.replacePostgresPod(ctx, datastore, &pod, owner)
		case owner.Kind == scope.KindStatefulSet:
			err = p.replaceStatefulSetPod(ctx, &pod, owner)
		}
		if client.IgnoreNotFound(err) != nil && !pending.IsStale(err) {
			return fmt.Errorf("replace pod %s: %w", pod.Name, err)
		}
	}
	return nil
}

func (p *pass) replaceStatefulSetPod(ctx context.Context, pod *corev1.Pod, owner *metav1.OwnerReference) error {
	set, err := p.GetStatefulSet(ctx, owner.Name)
	if err != nil {
		return err
	}
	revision := set.Status.UpdateRevision
	revisionKnown := revision != "" && set.Status.ObservedGeneration == set.Generation
	if !revisionKnown || pod.Labels[appsv1.StatefulSetRevisionLabel] == revision {
		return nil
	}
	return p.deleteUnchangedPod(ctx, pod)
}

// replacePostgresPod replaces an instance, or the Job that creates an empty database. CloudNativePG itself cancels the
// Job of a major upgrade that was reverted.
func (p *pass) replacePostgresPod(ctx context.Context, datastore servicesv1.ObjectReference, pod *corev1.Pod, owner *metav1.OwnerReference) error {
	if health.DiagnosePods([]corev1.Pod{*pod}).Code != health.CodePullFailed {
		return nil
	}
	cluster, err := p.GetObject(ctx, datastore)
	if err != nil || cluster == nil {
		return err
	}
	image := upstream.StringAt(cluster.Object, "status.image") // what a new pod gets
	switch {
	case owner.UID == cluster.GetUID() && hasOtherVersion(pod, "postgres", image):
		return p.deleteUnchangedPod(ctx, pod)
	case owner.Kind == "Job" && hasOtherVersion(pod, "initdb", image):
		job := &batchv1.Job{Namespace: pod.Namespace, Name: owner.Name}
		return p.Live.Delete(ctx, job, client.Preconditions{UID: &owner.UID}, client.PropagationPolicy(metav1.DeletePropagationForeground))
	}
	return nil
}

func (p *pass) deleteUnchangedPod(ctx context.Context, pod *corev1.Pod) error {
	return p.Live.Delete(ctx, pod, client.Preconditions{UID: &pod.UID, ResourceVersion: &pod.ResourceVersion})
}
