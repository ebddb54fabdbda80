package scope

import (
	"context"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
)

// ListPods lists the pods with the given labels.
func (p *Scope) ListPods(ctx context.Context, selector labels.Set) ([]corev1.Pod, error) {
	var list corev1.PodList
	err := p.Live.List(ctx, &list, client.InNamespace(p.Service.Namespace), client.MatchingLabels(selector))
	return list.Items, err
}

// ListVolumes lists the PVCs that match a selector, including terminating ones.
func (p *Scope) ListVolumes(ctx context.Context, selector labels.Set) ([]corev1.PersistentVolumeClaim, error) {
	var list corev1.PersistentVolumeClaimList
	err := p.Live.List(ctx, &list, client.InNamespace(p.Service.Namespace), client.MatchingLabels(selector))
	return list.Items, err
}

// ActivePods lists the pods that can still have a connection. That includes terminating pods, which a Deployment's
// status does not count.
func (p *Scope) ActivePods(ctx context.Context, selector labels.Set) ([]corev1.Pod, error) {
	pods, err := p.ListPods(ctx, selector)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(pods, operator.HasExited), nil
}

// Rollout is the state of an addon's workloads.
type Rollout struct {
	Deployments, Pods []string  // their values checksums
	Complete          bool      // all Deployments are rolled out, and no pod is terminating
	Stopped           bool      // all Deployments are scaled to zero, and no pod is left
	TerminatesAt      time.Time // when the last grace period of a terminating pod ends
}

// AddonRollout reads the workloads of an addon.
func (p *Scope) AddonRollout(ctx context.Context, a *v1alpha1.ZaentrumAddon) (r Rollout, _ error) {
	selector := labels.Set{v1alpha1.LabelAddon: a.Name}
	var list appsv1.DeploymentList
	if err := p.Live.List(ctx, &list, client.InNamespace(a.Namespace), client.MatchingLabels(selector)); err != nil {
		return r, err
	}

	pods, err := p.ActivePods(ctx, selector)
	if err != nil {
		return r, err
	}

	r.Complete = true
	r.Stopped = len(pods) == 0
	for _, d := range list.Items {
		r.Deployments = append(r.Deployments, d.Spec.Template.Annotations[v1alpha1.AnnotationValuesChecksum])
		s := d.Status
		desired := *d.Spec.Replicas
		observed := s.ObservedGeneration == d.Generation
		r.Stopped = r.Stopped && observed && desired == 0 && s.Replicas == 0
		r.Complete = r.Complete && observed && d.Annotations[v1alpha1.AnnotationResume] == "" &&
			s.Replicas == desired && s.UpdatedReplicas == desired && s.AvailableReplicas == desired
	}

	for _, pod := range pods {
		r.Pods = append(r.Pods, pod.Annotations[v1alpha1.AnnotationValuesChecksum])
		r.Complete = r.Complete && pod.DeletionTimestamp == nil
		if pod.DeletionTimestamp != nil && pod.DeletionTimestamp.After(r.TerminatesAt) {
			r.TerminatesAt = pod.DeletionTimestamp.Time
		}
	}
	return r, nil
}

// LiveAddons reads the bound addons, whose cached copies are incomplete.
func (p *Scope) LiveAddons(ctx context.Context, cached []v1alpha1.ZaentrumAddon) (bound []*v1alpha1.ZaentrumAddon, _ error) {
	for i := range cached {
		a := &v1alpha1.ZaentrumAddon{}
		if err := p.Live.Get(ctx, client.ObjectKeyFromObject(&cached[i]), a); err != nil {
			return nil, err
		}
		bound = append(bound, a)
	}
	return bound, nil
}
