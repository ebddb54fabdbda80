package scope

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
)

// Attach applies an object that configures a datastore and holds no data. Kubernetes deletes it with the datastore.
func (p *Scope) Attach(ctx context.Context, owner *unstructured.Unstructured, o servicesv1.ObjectReference, spec upstream.Tree) (*unstructured.Unstructured, error) {
	desired := p.NewAttachment(owner, o, spec)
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

// NewAttachment returns an object that belongs to the service and has an owner reference to a datastore.
func (p *Scope) NewAttachment(owner *unstructured.Unstructured, o servicesv1.ObjectReference, spec upstream.Tree) *unstructured.Unstructured {
	u := upstream.New(o.Kind, o.Name, spec)
	p.Mark(u)
	u.SetOwnerReferences([]metav1.OwnerReference{
		{APIVersion: owner.GetAPIVersion(), Kind: owner.GetKind(), Name: owner.GetName(), UID: owner.GetUID()},
	})
	return u
}
