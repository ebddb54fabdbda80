package service

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
)

// attach applies an object that configures a datastore and holds no data. Kubernetes deletes it with the datastore.
func (p *pass) attach(ctx context.Context, owner *unstructured.Unstructured, o servicesv1.ObjectReference, spec tree) (*unstructured.Unstructured, error) {
	desired := p.newAttachment(owner, o, spec)
	live, err := p.GetObject(ctx, o)
	if err != nil {
		return nil, err
	}
	if live != nil && !p.Owns(live) {
		return nil, pending.NameConflict(o)
	}
	if live != nil && upstream.IsSubset(desired.Object, live.Object) {
		return live, nil
	}
	return p.ApplyObject(ctx, desired)
}

func (p *pass) newAttachment(owner *unstructured.Unstructured, o servicesv1.ObjectReference, spec tree) *unstructured.Unstructured {
	u := upstream.New(o.Kind, o.Name, spec)
	p.Mark(u)
	u.SetOwnerReferences([]metav1.OwnerReference{
		{APIVersion: owner.GetAPIVersion(), Kind: owner.GetKind(), Name: owner.GetName(), UID: owner.GetUID()},
	})
	return u
}

// detach deletes what attach has created.
func (p *pass) detach(ctx context.Context, o servicesv1.ObjectReference) error {
	hasEarlierSpec := p.Service.Generation > 1 || p.Service.Status.TakenBack
	if !hasEarlierSpec && !p.restoresAddon {
		return nil
	}
	live, err := p.activeObject(ctx, o)
	if err != nil {
		return err
	}
	if live == nil {
		return nil
	}
	return client.IgnoreNotFound(p.DeleteObject(ctx, live))
}
