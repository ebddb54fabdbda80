package service

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// annotationRevision on a Secret changes with its data. It is random, so it reveals nothing about the data.
const annotationRevision = "zaentrum.io/revision"

// annotationReplaced marks a generated Secret whose password replaced a lost one.
const annotationReplaced = "zaentrum.io/password-replaced"

const (
	reasonSecretNotFound   = "SecretNotFound"
	reasonWaitingForSecret = "WaitingForSecret"
)

type secretData = map[string][]byte

func secretRef(name string) services.ObjectReference {
	return services.ObjectReference{Kind: serviceplan.KindSecret, Name: name}
}

// getSecret returns nil if the Secret does not exist.
func (p *pass) getSecret(ctx context.Context, name string) (*corev1.Secret, error) {
	s := &corev1.Secret{}
	if err := p.live.Get(ctx, p.track(serviceplan.KindSecret, name), s); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return s, nil
}

// requireSecret returns the data of a Secret that must exist and have the listed keys.
func (p *pass) requireSecret(ctx context.Context, name string, keys ...string) (secretData, error) {
	s, err := p.getSecret(ctx, name)
	switch {
	case err != nil:
		return nil, err
	case s == nil && p.svc.Mode() == services.ModeManaged:
		return nil, waiting(reasonWaitingForSecret, "waiting for Secret %s", name)
	case s == nil:
		return nil, blocked(reasonSecretNotFound, "Secret %s not found", name)
	}
	for _, k := range keys {
		if len(s.Data[k]) == 0 {
			return nil, blocked(reasonInvalidSecret, "Secret %s has no key %s", name, k)
		}
	}
	return s.Data, nil
}

// writeSecret creates or updates an owned Secret. It creates nothing for a service that is being deleted.
func (p *pass) writeSecret(ctx context.Context, name string, mutate func(*corev1.Secret) error) (*corev1.Secret, error) {
	live, err := p.getSecret(ctx, name)
	switch {
	case err != nil:
		return nil, err
	case live != nil && !p.owns(live):
		return nil, nameConflict(secretRef(name))
	case live == nil && p.svc.DeletionTimestamp != nil:
		return nil, nil
	}
	before := cmp.Or(live, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: p.svc.Namespace, Name: name}})
	s := before.DeepCopy()
	if s.Data == nil {
		s.Data = secretData{}
	}
	p.mark(s)
	if err := mutate(s); err != nil {
		return nil, err
	}
	if !maps.EqualFunc(before.Data, s.Data, bytes.Equal) {
		annotate(s, annotationRevision, rand.Text())
	}
	if live == nil {
		err = p.live.Create(ctx, s)
	} else if !equality.Semantic.DeepEqual(live, s) {
		err = p.live.Update(ctx, s)
	}
	if err != nil {
		return nil, err
	}
	return s, nil
}

// writeCredentials writes the generated Secret of a managed datastore.
func (p *pass) writeCredentials(ctx context.Context, name string, in input) error {
	_, err := p.writeSecret(ctx, name, func(s *corev1.Secret) error {
		if p.driver.credentials != nil {
			p.driver.credentials(in, s.Data)
		}
		if p.driver.passwordKey == "" || len(s.Data[p.driver.passwordKey]) > 0 {
			return nil
		}
		return p.setPassword(ctx, s)
	})
	return err
}

// setPassword generates a password, unless the datastore runs with one that can be restored from the connection Secret.
func (p *pass) setPassword(ctx context.Context, s *corev1.Secret) error {
	if p.svc.Status.Applied.Target == serviceplan.Target(p.svc) {
		published, err := p.getSecret(ctx, p.svc.Ref().ConnectionSecretName())
		if err != nil {
			return err
		}
		if published != nil && p.owns(published) && len(published.Data[services.KeyPassword]) > 0 {
			s.Data[p.driver.passwordKey] = published.Data[services.KeyPassword]
			return nil
		}
		annotate(s, annotationReplaced, p.Now().UTC().Format(time.RFC3339))
	}
	generate(s.Data, p.driver.passwordKey, 32)
	return nil
}

// awaitNewPassword marks a datastore as not ready while a pod has a password that was lost. Servers read it at startup.
func (p *pass) awaitNewPassword(ctx context.Context, d *datastore) error {
	if p.driver.passwordKey == "" {
		return nil
	}
	s, err := p.getSecret(ctx, serviceplan.AuthSecretName(d.ObjectReference))
	if s == nil || s.Annotations[annotationReplaced] == "" {
		return err
	}
	replaced, _ := time.Parse(time.RFC3339, s.Annotations[annotationReplaced]) // no pod precedes the zero time
	pods, err := p.podsOf(ctx, d.ObjectReference)
	for _, pod := range pods {
		if pod.CreationTimestamp.Time.Before(replaced) {
			d.waitFor(notReady(d.ObjectReference, "the password in Secret "+s.Name+" was lost and replaced; delete pod "+pod.Name+" to apply the new one"))
		}
	}
	return err
}

// generate sets a key to size random bytes in hex, unless it already has a value.
func generate(data secretData, name string, size int) {
	if len(data[name]) == 0 {
		raw := make([]byte, size)
		_, _ = rand.Read(raw) // never fails
		data[name] = hex.AppendEncode(nil, raw)
	}
}
