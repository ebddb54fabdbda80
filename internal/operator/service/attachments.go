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
	desired := upstream.New(o.Kind, o.Name, spec)
	p.Mark(desired)
	desired.SetOwnerReferences([]metav1.OwnerReference{
		{APIVersion: owner.GetAPIVersion(), Kind: owner.GetKind(), Name: owner.GetName(), UID: owner.GetUID()},
	})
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

// detach deletes what attach has created.
func (p *pass) detach(ctx context.Context, o servicesv1.ObjectReference) error {
	if p.Service.Generation == 1 && !p.restoresAddon { // no earlier spec can have requested it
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
