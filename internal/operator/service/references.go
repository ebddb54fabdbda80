package service

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// resolveReferences reads the connection Secrets of the services that the spec refers to.
func (p *pass) resolveReferences(ctx context.Context) error {
	p.references = map[servicesv1.Ref]*corev1.Secret{}
	for _, ref := range p.Service.References() {
		err := p.Live.Get(ctx, p.Track(string(ref.Kind), ref.Name), newObject(ref.Kind))
		if apierrors.IsNotFound(err) {
			return pending.Blocked("ReferenceNotFound", "service %s not found", ref)
		} else if err != nil {
			return err
		}
		secret, err := p.GetSecret(ctx, ref.ConnectionSecretName())
		if err != nil {
			return err
		}
		if secret == nil || !p.Marks.Owns(secret) {
			return pending.Waiting("WaitingForReference", "waiting for service %s", ref)
		}
		p.references[ref] = secret
	}
	return nil
}

// recordReferences stores the revision of each referenced connection in status.applied. The referenced services read it
// to learn that this service has switched to their current connection.
func (p *pass) recordReferences(context.Context) error {
	revisions := map[string]string{}
	for ref, secret := range p.references {
		revisions[ref.String()] = secret.Annotations[scope.AnnotationRevision]
	}
	p.Service.Status.Applied.References = revisions
	return nil
}

// referencesChanged reports whether the spec refers to a different set of services than the one in use.
func referencesChanged(s *servicesv1.Service) bool {
	deployed := serviceplan.Applied(s).References
	desired := s.References()
	isNew := func(ref servicesv1.Ref) bool { return deployed[ref.String()] == "" }
	return len(deployed) > 0 && (len(deployed) != len(desired) || slices.ContainsFunc(desired, isNew))
}
