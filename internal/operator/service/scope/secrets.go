package scope

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// AnnotationRevision on a Secret changes with its data. It is random, so it reveals nothing about the data.
const AnnotationRevision = "zaentrum.io/revision"

// SecretData is the data of a Secret.
type SecretData = map[string][]byte

// SecretRef refers to a Secret.
func SecretRef(name string) servicesv1.ObjectReference {
	return servicesv1.ObjectReference{Kind: serviceplan.KindSecret, Name: name}
}

// GetSecret returns nil if the Secret does not exist.
func (p *Scope) GetSecret(ctx context.Context, name string) (*corev1.Secret, error) {
	s := &corev1.Secret{}
	if err := p.Live.Get(ctx, p.Track(serviceplan.KindSecret, name), s); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return s, nil
}

// RequireSecret returns the data of a Secret that must exist and have the listed keys.
func (p *Scope) RequireSecret(ctx context.Context, name string, keys ...string) (SecretData, error) {
	s, err := p.GetSecret(ctx, name)
	switch {
	case err != nil:
		return nil, err
	case s == nil && p.Service.Mode() == servicesv1.ModeManaged:
		return nil, pending.Waiting(pending.ReasonWaitingForSecret, "waiting for Secret %s", name)
	case s == nil:
		return nil, pending.Blocked(pending.ReasonSecretNotFound, "Secret %s not found", name)
	}
	for _, k := range keys {
		if len(s.Data[k]) == 0 {
			return nil, pending.Blocked(pending.ReasonInvalidSecret, "Secret %s has no key %s", name, k)
		}
	}
	return s.Data, nil
}

// WriteSecret creates or updates an owned Secret. It creates nothing for a service that is being deleted.
func (p *Scope) WriteSecret(ctx context.Context, name string, mutate func(*corev1.Secret) error) (*corev1.Secret, error) {
	live, err := p.GetSecret(ctx, name)
	switch {
	case err != nil:
		return nil, err
	case live != nil && !p.Owns(live):
		return nil, pending.NameConflict(SecretRef(name))
	case live == nil && p.Service.DeletionTimestamp != nil:
		return nil, nil
	}

	before := cmp.Or(live, &corev1.Secret{Namespace: p.Service.Namespace, Name: name})
	s := before.DeepCopy()
	if s.Data == nil {
		s.Data = SecretData{}
	}
	p.Mark(s)

	if err := mutate(s); err != nil {
		return nil, err
	}
	if !maps.EqualFunc(before.Data, s.Data, bytes.Equal) {
		upstream.Annotate(s, AnnotationRevision, rand.Text())
	}
	if live == nil {
		err = p.Live.Create(ctx, s)
	} else if !equality.Semantic.DeepEqual(live, s) {
		err = p.Live.Update(ctx, s)
	}
	if err != nil {
		return nil, err
	}

	return s, nil
}
