package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

// When a binding Secret changes, these annotations record what the addon was running: the values checksum of its pods,
// and a digest of the bound values. The addon has picked up the change once its pods have a different checksum.
const (
	annotationPreviousChecksum = "zaentrum.io/previous-values-checksum"
	annotationPreviousDigest   = "zaentrum.io/previous-binding-digest"
)

// syncBindings copies the connection Secret to a values Secret of each bound addon.
func (p *pass) syncBindings(ctx context.Context) (err error) {
	if p.connection == nil && len(p.consumers.addons) > 0 {
		p.connection, err = p.getSecret(ctx, p.svc.Ref().ConnectionSecretName())
	}
	if p.connection == nil || !p.owns(p.connection) {
		return err
	}
	for i := range p.consumers.addons {
		err = cmp.Or(err, p.syncBinding(ctx, &p.consumers.addons[i]))
	}
	return err
}

func (p *pass) syncBinding(ctx context.Context, a *addons.ZaentrumAddon) error {
	_, err := p.writeSecret(ctx, p.svc.Ref().BindingSecretName(a.Name), func(s *corev1.Secret) error {
		if previous := p.boundDigest(a, s); len(s.Data) > 0 && previous != p.boundDigest(a, p.connection) {
			rollout, err := p.addonRollout(ctx, a)
			if err != nil {
				return err
			}
			checksums := rollout.deployments
			if len(checksums) == 0 { // it only has Jobs
				checksums = rollout.pods
			}
			if len(checksums) > 0 && !slices.Contains(checksums, s.Annotations[annotationPreviousChecksum]) {
				annotate(s, annotationPreviousChecksum, checksums[0])
				annotate(s, annotationPreviousDigest, previous)
			}
		}
		p.requestStop(s)
		s.Labels[addons.LabelAddon] = a.Name
		// An addon that is bound during a copy gets no connection until the copy has ended, so it cannot write to the
		// old datastore.
		if p.stopRequest() == "" || len(s.Data) > 0 {
			s.Data = maps.Clone(p.connection.Data)
		}
		return nil
	})
	return err
}

// pruneBindings deletes the binding Secrets of addons that are no longer consumers.
func (p *pass) pruneBindings(ctx context.Context, current []string) error {
	for _, consumer := range p.svc.Status.UsedBy {
		if name, ok := strings.CutPrefix(consumer, addonPrefix); ok && !slices.Contains(current, consumer) {
			if err := p.remove(ctx, secretRef(p.svc.Ref().BindingSecretName(name))); err != nil {
				return err
			}
		}
	}
	return nil
}

// boundDigest hashes the keys of s that an addon reads.
func (p *pass) boundDigest(a *addons.ZaentrumAddon, s *corev1.Secret) string {
	bound := tree{"salt": string(a.UID)}
	for _, b := range services.Bindings(a) {
		if b.Service == p.svc.Ref() {
			bound[b.Key] = string(s.Data[b.Key])
		}
	}
	return values.Checksum(bound)
}

// addonSwitched reports whether all of an addon's Deployments are available with the current connection, and its
// old pods are gone.
func (p *pass) addonSwitched(ctx context.Context, a *addons.ZaentrumAddon) (bool, error) {
	s, err := p.getSecret(ctx, p.svc.Ref().BindingSecretName(a.Name))
	if s == nil || a.SpecError != "" {
		return false, err
	}
	rollout, err := p.addonRollout(ctx, a)
	outdated := slices.Contains(slices.Concat(rollout.deployments, rollout.pods), s.Annotations[annotationPreviousChecksum]) &&
		s.Annotations[annotationPreviousDigest] != p.boundDigest(a, s)
	return rollout.complete && !outdated, err
}

// rollout is the state of an addon's workloads.
type rollout struct {
	deployments, pods []string  // their values checksums
	complete          bool      // all Deployments are rolled out, and no pod is terminating
	stopped           bool      // all Deployments are scaled to zero, and no pod is left
	terminatesAt      time.Time // when the last grace period of a terminating pod ends
}

func (p *pass) addonRollout(ctx context.Context, a *addons.ZaentrumAddon) (r rollout, _ error) {
	selector := labels.Set{addons.LabelAddon: a.Name}
	var list appsv1.DeploymentList
	if err := p.live.List(ctx, &list, client.InNamespace(a.Namespace), client.MatchingLabels(selector)); err != nil {
		return r, err
	}
	pods, err := p.activePods(ctx, selector)
	if err != nil {
		return r, err
	}
	r.complete, r.stopped = true, len(pods) == 0
	for _, d := range list.Items {
		r.deployments = append(r.deployments, d.Spec.Template.Annotations[addons.AnnotationValuesChecksum])
		s, desired := d.Status, *d.Spec.Replicas
		observed := s.ObservedGeneration == d.Generation
		r.stopped = r.stopped && observed && desired == 0 && s.Replicas == 0
		r.complete = r.complete && observed && d.Annotations[addons.AnnotationResume] == "" &&
			s.Replicas == desired && s.UpdatedReplicas == desired && s.AvailableReplicas == desired
	}
	for _, pod := range pods {
		r.pods = append(r.pods, pod.Annotations[addons.AnnotationValuesChecksum])
		r.complete = r.complete && pod.DeletionTimestamp == nil
		if pod.DeletionTimestamp != nil && pod.DeletionTimestamp.After(r.terminatesAt) {
			r.terminatesAt = pod.DeletionTimestamp.Time
		}
	}
	return r, nil
}
