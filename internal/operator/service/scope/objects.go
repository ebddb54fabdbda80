package scope

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Resource returns a client for an upstream kind or for Secrets.
func (p *Scope) Resource(kind string) dynamic.ResourceInterface {
	resource := serviceplan.UpstreamResources[kind]
	if kind == serviceplan.KindSecret {
		resource = corev1.SchemeGroupVersion.WithResource("secrets")
	}
	return p.Dynamic.Resource(resource).Namespace(p.Service.Namespace)
}

// GetObject returns nil if the object or its CRD does not exist. A caller that modifies the result must update it.
func (p *Scope) GetObject(ctx context.Context, o servicesv1.ObjectReference) (*unstructured.Unstructured, error) {
	if u, ok := p.Objects[p.KeyOf(o.Kind, o.Name)]; ok {
		return u, nil
	}
	p.Track(o.Kind, o.Name)
	u, err := p.Resource(o.Kind).Get(ctx, o.Name, metav1.GetOptions{})
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	p.remember(o.Kind, o.Name, u)
	return u, nil
}

// ActiveObject returns nil unless the object exists, belongs to the service and is not being deleted.
func (p *Scope) ActiveObject(ctx context.Context, o servicesv1.ObjectReference) (*unstructured.Unstructured, error) {
	live, err := p.GetObject(ctx, o)
	if err != nil {
		return nil, err
	}
	if live == nil || !p.Owns(live) || live.GetDeletionTimestamp() != nil {
		return nil, nil
	}
	return live, nil
}

// remember keeps an upstream resource for the following steps. It omits Secrets, which are also written as typed objects.
func (p *Scope) remember(kind, name string, u *unstructured.Unstructured) {
	if p.Objects != nil && kind != serviceplan.KindSecret {
		p.Objects[p.KeyOf(kind, name)] = u
	}
}

// UpdateObject updates an upstream resource or Secret.
func (p *Scope) UpdateObject(ctx context.Context, u *unstructured.Unstructured) error {
	delete(p.Objects, p.KeyOf(u.GetKind(), u.GetName()))
	_, err := p.Resource(u.GetKind()).Update(ctx, u, metav1.UpdateOptions{FieldManager: FieldManager})
	return err
}

// ApplyObject applies an upstream resource, and returns it.
func (p *Scope) ApplyObject(ctx context.Context, u *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	kind := u.GetKind()
	name := u.GetName()
	delete(p.Objects, p.KeyOf(kind, name))
	live, err := p.Resource(kind).Apply(ctx, name, u, metav1.ApplyOptions{FieldManager: FieldManager, Force: true})
	if err != nil {
		return nil, fmt.Errorf("apply %s/%s: %w", kind, name, err)
	}
	p.remember(kind, name, live)
	return live, nil
}

// DeleteObject deletes exactly the version of an object that was read.
func (p *Scope) DeleteObject(ctx context.Context, live *unstructured.Unstructured) error {
	unchanged := &metav1.Preconditions{UID: new(live.GetUID()), ResourceVersion: new(live.GetResourceVersion())}
	return p.Resource(live.GetKind()).Delete(ctx, live.GetName(), metav1.DeleteOptions{Preconditions: unchanged})
}

// Get reads an object of a kind that is not watched. It leaves into empty if the object does not exist.
func (p *Scope) Get(ctx context.Context, name string, into client.Object) error {
	return client.IgnoreNotFound(p.Live.Get(ctx, client.ObjectKey{Namespace: p.Service.Namespace, Name: name}, into))
}

// GetStatefulSet returns an empty StatefulSet if it does not exist.
func (p *Scope) GetStatefulSet(ctx context.Context, name string) (*appsv1.StatefulSet, error) {
	set := &appsv1.StatefulSet{}
	return set, client.IgnoreNotFound(p.Live.Get(ctx, p.Track(KindStatefulSet, name), set))
}

// Owns reports whether o belongs to the service. It compares names instead of UIDs, which change when a cluster is
// restored from a backup.
func (p *Scope) Owns(o metav1.Object) bool {
	return p.Marks.Owns(o) && o.GetAnnotations()[serviceplan.AnnotationOwner] == p.Service.Ref().String()
}

// Mark makes the service the owner of o. It sets no owner reference, so that only the finalizer deletes o: a foreground
// deletion would remove a dependent regardless of the deletion policy and of consumers.
func (p *Scope) Mark(o metav1.Object) {
	p.Marks.Stamp(o)
	upstream.Annotate(o, serviceplan.AnnotationOwner, p.Service.Ref().String())
	upstream.Annotate(o, AnnotationOwnerUID, string(p.Service.UID))
}

// AnnotationOwnerUID records the UID of the service that created an object.
const AnnotationOwnerUID = "zaentrum.io/owner-uid"
