package service

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"time"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// annotationReplaced marks a generated Secret whose password replaced a lost one.
const annotationReplaced = "zaentrum.io/password-replaced"

// writeCredentials writes the generated Secret of a managed datastore.
func (p *pass) writeCredentials(ctx context.Context, name string, in input) error {
	_, err := p.WriteSecret(ctx, name, func(s *corev1.Secret) error {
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
	if p.Service.Status.Applied.Target == serviceplan.Target(p.Service) {
		published, err := p.GetSecret(ctx, p.Service.Ref().ConnectionSecretName())
		if err != nil {
			return err
		}
		if published != nil && p.Owns(published) && len(published.Data[servicesv1.KeyPassword]) > 0 {
			s.Data[p.driver.passwordKey] = published.Data[servicesv1.KeyPassword]
			return nil
		}
		upstream.Annotate(s, annotationReplaced, p.Now().UTC().Format(time.RFC3339))
	}
	generate(s.Data, p.driver.passwordKey, 32)
	return nil
}

// awaitNewPassword marks a datastore as not ready while a pod has a password that was lost. Servers read it at startup.
func (p *pass) awaitNewPassword(ctx context.Context, d *datastore) error {
	if p.driver.passwordKey == "" {
		return nil
	}
	s, err := p.GetSecret(ctx, serviceplan.AuthSecretName(d.ObjectReference))
	if err != nil {
		return err
	}
	if s == nil || s.Annotations[annotationReplaced] == "" {
		return nil
	}
	replaced, _ := time.Parse(time.RFC3339, s.Annotations[annotationReplaced]) // no pod precedes the zero time
	pods, err := p.podsOf(ctx, d.ObjectReference)
	if err != nil {
		return err
	}
	for _, pod := range pods {
		if pod.CreationTimestamp.Time.Before(replaced) {
			d.waitFor(notReady(d.ObjectReference, "the password in Secret "+s.Name+" was lost and replaced; delete pod "+pod.Name+" to apply the new one"))
		}
	}
	return nil
}

// generate sets a key to size random bytes in hex, unless it already has a value.
func generate(data scope.SecretData, name string, size int) {
	if len(data[name]) == 0 {
		raw := make([]byte, size)
		_, _ = rand.Read(raw) // never fails
		data[name] = hex.AppendEncode(nil, raw)
	}
}
