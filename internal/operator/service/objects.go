package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/serviceplan"
	"zaentrum.io/zae/internal/values"
)

const (
	kindStatefulSet          = "StatefulSet"
	reasonWaitingForDeletion = "WaitingForDeletion"
)

// resource returns a client for an upstream kind or for Secrets.
func (p *pass) resource(kind string) dynamic.ResourceInterface {
	resource := serviceplan.UpstreamResources[kind]
	if kind == serviceplan.KindSecret {
		resource = corev1.SchemeGroupVersion.WithResource("secrets")
	}
	return p.dynamic.Resource(resource).Namespace(p.svc.Namespace)
}

// getObject returns nil if the object or its CRD does not exist. A caller that modifies the result must update it.
func (p *pass) getObject(ctx context.Context, o services.ObjectReference) (*unstructured.Unstructured, error) {
	if u, ok := p.objects[p.keyOf(o.Kind, o.Name)]; ok {
		return u, nil
	}
	p.track(o.Kind, o.Name)
	u, err := p.resource(o.Kind).Get(ctx, o.Name, metav1.GetOptions{})
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	p.remember(o.Kind, o.Name, u)
	return u, nil
}

// remember keeps an upstream resource for the following steps. It omits Secrets, which are also written as typed objects.
func (p *pass) remember(kind, name string, u *unstructured.Unstructured) {
	if p.objects != nil && kind != serviceplan.KindSecret {
		p.objects[p.keyOf(kind, name)] = u
	}
}

func (p *pass) updateObject(ctx context.Context, u *unstructured.Unstructured) error {
	delete(p.objects, p.keyOf(u.GetKind(), u.GetName()))
	_, err := p.resource(u.GetKind()).Update(ctx, u, metav1.UpdateOptions{FieldManager: LeaderElectionID})
	return err
}

func (p *pass) applyObject(ctx context.Context, u *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	kind, name := u.GetKind(), u.GetName()
	delete(p.objects, p.keyOf(kind, name))
	live, err := p.resource(kind).Apply(ctx, name, u, metav1.ApplyOptions{FieldManager: LeaderElectionID, Force: true})
	if err != nil {
		return nil, fmt.Errorf("apply %s/%s: %w", kind, name, err)
	}
	p.remember(kind, name, live)
	return live, nil
}

// recordObjects lists the desired objects and the orphans in status.applied before any of them is created or deleted.
// It records nothing if a name is taken, so that no part of a conflicting datastore is created.
func (p *pass) recordObjects(ctx context.Context) error {
	desired, owned := serviceplan.Desired(p.svc), serviceplan.Owned(p.svc)
	for i, o := range slices.Backward(desired) {
		if j := slices.IndexFunc(owned, o.Is); j >= 0 {
			desired[i] = owned[j]
		} else if foreign, err := p.isForeign(ctx, o); foreign || err != nil {
			return cmp.Or(err, nameConflict(o))
		}
	}
	record := p.svc.Status.Applied
	record.Objects, record.Orphans = desired, serviceplan.Orphans(p.svc)
	return p.save(ctx)
}

// isForeign reports whether an object exists and does not belong to the service.
func (p *pass) isForeign(ctx context.Context, o services.ObjectReference) (bool, error) {
	if o.Kind == serviceplan.KindRelease {
		status, err := p.installer.WorkloadStatus(ctx, p.driver.chart, p.track(o.Kind, o.Name))
		return status.Provenance == capability.Adopted, err
	}
	live, err := p.getObject(ctx, o)
	return live != nil && !p.owns(live), err
}

// applyObjects creates or updates the objects of a managed service.
func (p *pass) applyObjects(ctx context.Context) error {
	in, err := newInput(p.svc, p.references)
	if err != nil {
		return err
	}
	in.bookkeeping = p.bookkeeping()
	if p.svc.Kind == services.KindGateway {
		if in.saltKey, err = p.keepGatewayKey(ctx); err != nil {
			return err
		}
	}
	if len(p.svc.Status.Applied.Objects) == 0 {
		return nil
	}
	if in, err = p.withDeployed(ctx, serviceplan.Primary(p.svc), in); err != nil {
		return err
	}
	if p.driver.prepare != nil {
		if err := p.driver.prepare(p, ctx, &in); err != nil {
			return err
		}
	}
	refusal := p.checkChange(ctx, in)
	for i := range p.svc.Status.Applied.Objects {
		switch o := &p.svc.Status.Applied.Objects[i]; {
		case o.Kind == serviceplan.KindSecret:
			err = p.writeCredentials(ctx, o.Name, in)
		case refusal != nil:
			_ = p.connect(ctx) // the datastore keeps running, so its connection stays current; the refusal is reported
			return refusal
		case o.Kind == serviceplan.KindRelease:
			err = p.applyRelease(ctx, *o, p.driver.spec(in, o.Kind))
		default:
			err = p.applyResource(ctx, o, in)
		}
		if err != nil {
			return p.diagnose(ctx, err)
		}
	}
	return nil
}

// withDeployed adds the current state of an upstream resource or release to in.
func (p *pass) withDeployed(ctx context.Context, o services.ObjectReference, in input) (input, error) {
	in.live, in.deployed = nil, nil
	d, err := p.getDatastore(ctx, o)
	if d != nil {
		in.live, in.deployed = d.object, d.spec
	}
	return in, err
}

// checkChange rejects a spec that the managed datastore cannot take on, by the rules that the plan uses.
func (p *pass) checkChange(ctx context.Context, in input) error {
	if in.deployed == nil {
		in.running = ""
		if err := serviceplan.CheckName(p.svc); err != nil {
			return rejected(err)
		}
	}
	if err := serviceplan.CheckVersion(p.svc.Kind, in.running, in.Version); err != nil {
		return rejected(err)
	}
	primary := serviceplan.Primary(p.svc)
	return p.checkStorage(ctx, primary.Name, in.deployed, p.driver.spec(in, primary.Kind))
}

func (p *pass) applyRelease(ctx context.Context, o services.ObjectReference, chartValues tree) error {
	// Charts pass values to tpl, which would run the user's template in this process without resource limits.
	if strings.Contains(fmt.Sprint(chartValues), "{{") {
		return blocked("Rejected", `managed.overrides must not contain templates ("{{")`)
	}
	status, err := p.installer.EnsureWorkload(ctx, capability.Workload{Chart: p.driver.chart, Release: p.track(o.Kind, o.Name), Values: chartValues})
	switch {
	case err != nil:
		return err
	case status.Provenance == capability.Adopted:
		return nameConflict(o)
	case needsUser(status.Reason):
		return blocked(status.Reason, "%s: %s", o, status.Message)
	case !status.Ready:
		return notReady(o, status.Message)
	}
	return nil
}

func newUpstream(kind, name string, spec tree) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: tree{"spec": spec}}
	u.SetGroupVersionKind(serviceplan.UpstreamResources[kind].GroupVersion().WithKind(kind))
	u.SetName(name)
	return u
}

// newResource builds an upstream resource of the service.
func (p *pass) newResource(o services.ObjectReference, in input) *unstructured.Unstructured {
	u := newUpstream(o.Kind, o.Name, p.driver.spec(in, o.Kind))
	p.mark(u)
	return u
}

// applyResource applies an upstream resource unless it is up to date, and stores its UID in o.
func (p *pass) applyResource(ctx context.Context, o *services.ObjectReference, in input) error {
	var err error
	if !o.Is(serviceplan.Primary(p.svc)) {
		if in, err = p.withDeployed(ctx, *o, in); err != nil {
			return err
		}
	}
	live := in.live
	desired := p.newResource(*o, in)
	annotate(desired, addons.AnnotationApplied, values.Checksum(desired.Object)) // detects removed fields
	switch {
	case live == nil:
		// Server-side apply ignores the resourceVersion when it creates an object. If the user has created the object
		// in the meantime, this resourceVersion causes a conflict instead of an overwrite.
		desired.SetResourceVersion("1")
	case !p.owns(live):
		return nameConflict(*o)
	case live.GetDeletionTimestamp() != nil:
		return waiting(reasonWaitingForDeletion, "%s is being deleted and will be recreated", o)
	case isSubset(desired.Object, live.Object), p.appliedByEarlierVersion(*o, in, live):
		o.UID = string(live.GetUID())
		return nil
	default:
		desired.SetResourceVersion(live.GetResourceVersion())
	}
	if live, err = p.applyObject(ctx, desired); err != nil {
		return err
	}
	o.UID = string(live.GetUID())
	return nil
}

// isSubset reports whether live has every field of desired.
func isSubset(desired, live any) bool {
	switch desired := desired.(type) {
	case tree:
		live, _ := live.(tree)
		for name, v := range desired {
			if !isSubset(v, live[name]) {
				return false
			}
		}
		return true
	case []any:
		live, _ := live.([]any)
		return slices.EqualFunc(desired, live, isSubset)
	}
	return desired == live
}
