package service

import (
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/values"
)

// When a binding Secret changes, these annotations record what the addon was running: the values checksum of its pods,
// and a digest of the bound values. The addon has picked up the change once its pods have a different checksum.
const (
	annotationPreviousChecksum = "zaentrum.io/previous-values-checksum"
	annotationPreviousDigest   = "zaentrum.io/previous-binding-digest"
)

// syncBindings copies the connection Secret to a values Secret of each bound addon.
func (p *pass) syncBindings(ctx context.Context) error {
	if p.connection == nil && len(p.consumers.addons) > 0 {
		published, err := p.GetSecret(ctx, p.Service.Ref().ConnectionSecretName())
		if err != nil {
			return err
		}
		p.connection = published
	}
	if p.connection == nil || !p.Owns(p.connection) {
		return nil
	}
	var first error // one addon's failure must not hold up the others
	for i := range p.consumers.addons {
		err := p.syncBinding(ctx, &p.consumers.addons[i])
		if first == nil {
			first = err
		}
	}
	return first
}

func (p *pass) syncBinding(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	_, err := p.WriteSecret(ctx, p.Service.Ref().BindingSecretName(a.Name), func(s *corev1.Secret) error {
		if previous := p.boundDigest(a, s); len(s.Data) > 0 && previous != p.boundDigest(a, p.connection) {
			rollout, err := p.AddonRollout(ctx, a)
			if err != nil {
				return err
			}
			checksums := rollout.Deployments
			if len(checksums) == 0 { // the addon has only Jobs
				checksums = rollout.Pods
			}
			if len(checksums) > 0 && !slices.Contains(checksums, s.Annotations[annotationPreviousChecksum]) {
				upstream.Annotate(s, annotationPreviousChecksum, checksums[0])
				upstream.Annotate(s, annotationPreviousDigest, previous)
			}
		}
		p.copier().RequestStop(s)
		s.Labels[v1alpha1.LabelAddon] = a.Name
		// An addon that is bound during a copy gets no connection until the copy has ended, so it cannot write to the
		// old datastore.
		if p.copier().StopRequest() == "" || len(s.Data) > 0 {
			s.Data = maps.Clone(p.connection.Data)
		}
		return nil
	})
	return err
}

// pruneBindings deletes the binding Secrets of addons that are no longer consumers.
func (p *pass) pruneBindings(ctx context.Context, previous, current []string) error {
	for _, consumer := range previous {
		if name, ok := strings.CutPrefix(consumer, addonPrefix); ok && !slices.Contains(current, consumer) {
			if err := p.remove(ctx, scope.SecretRef(p.Service.Ref().BindingSecretName(name))); err != nil {
				return err
			}
		}
	}
	return nil
}

// boundDigest hashes the keys of s that an addon reads.
func (p *pass) boundDigest(a *v1alpha1.ZaentrumAddon, s *corev1.Secret) string {
	bound := tree{"salt": string(a.UID)}
	for _, b := range servicesv1.Bindings(a) {
		if b.Service == p.Service.Ref() {
			bound[b.Key] = string(s.Data[b.Key])
		}
	}
	return values.Checksum(bound)
}

// addonSwitched reports whether all of an addon's Deployments are available with the current connection, and its
// old pods are gone.
func (p *pass) addonSwitched(ctx context.Context, a *v1alpha1.ZaentrumAddon) (bool, error) {
	s, err := p.GetSecret(ctx, p.Service.Ref().BindingSecretName(a.Name))
	if err != nil {
		return false, err
	}
	if s == nil || a.SpecError != "" {
		return false, nil
	}
	rollout, err := p.AddonRollout(ctx, a)
	if err != nil {
		return false, err
	}
	outdated := slices.Contains(slices.Concat(rollout.Deployments, rollout.Pods), s.Annotations[annotationPreviousChecksum]) &&
		s.Annotations[annotationPreviousDigest] != p.boundDigest(a, s)
	return rollout.Complete && !outdated, nil
}
