package service

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// recordObjects lists the desired objects and the orphans in status.applied before any of them is created or deleted.
// It records nothing if a name is taken, so that no part of a conflicting datastore is created.
func (p *pass) recordObjects(ctx context.Context) error {
	desired := serviceplan.Desired(p.Service)
	owned := serviceplan.Owned(p.Service)
	for i, o := range slices.Backward(desired) {
		if j := slices.IndexFunc(owned, o.Is); j >= 0 {
			desired[i] = owned[j]
			continue
		}
		foreign, err := p.isForeign(ctx, o)
		if err != nil {
			return err
		}
		if foreign {
			return pending.NameConflict(o)
		}
	}
	record := p.Service.Status.Applied
	record.Orphans = serviceplan.Orphans(p.Service) // reads the previous record.Objects
	record.Objects = desired
	return p.Save(ctx)
}

// isForeign reports whether an object exists and does not belong to the service.
func (p *pass) isForeign(ctx context.Context, o servicesv1.ObjectReference) (bool, error) {
	if o.Kind == serviceplan.KindRelease {
		status, err := p.installer.WorkloadStatus(ctx, p.driver.chart, p.Track(o.Kind, o.Name))
		if err != nil {
			return false, err
		}
		return status.Provenance == capability.Adopted, nil
	}
	live, err := p.GetObject(ctx, o)
	if err != nil {
		return false, err
	}
	return live != nil && !p.Owns(live), nil
}

// applyObjects creates or updates the objects of a managed service.
func (p *pass) applyObjects(ctx context.Context) error {
	in, err := newInput(p.Service, p.references)
	if err != nil {
		return err
	}
	in.bookkeeping = p.bookkeeping()

	if p.Service.Kind == servicesv1.KindGateway {
		if in.saltKey, err = p.keepGatewayKey(ctx); err != nil {
			return err
		}
	}
	if len(p.Service.Status.Applied.Objects) == 0 {
		return nil
	}
	if in, err = p.withDeployed(ctx, serviceplan.Primary(p.Service), in); err != nil {
		return err
	}

	if p.driver.restrictsPods {
		var namespace corev1.Namespace
		if err := p.Live.Get(ctx, client.ObjectKey{Name: p.Service.Namespace}, &namespace); err != nil {
			return err
		}
		in.assignsIDs = namespace.Annotations["openshift.io/sa.scc.uid-range"] != ""
	}

	if p.driver.prepare != nil {
		if err := p.driver.prepare(ctx, p.Scope, &in); err != nil {
			return err
		}
	}
	p.restoresAddon = in.postgres.superuserAccess

	refusal := p.checkChange(ctx, in)
	for i := range p.Service.Status.Applied.Objects {
		switch o := &p.Service.Status.Applied.Objects[i]; {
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
func (p *pass) withDeployed(ctx context.Context, o servicesv1.ObjectReference, in input) (input, error) {
	in.live = nil
	in.deployed = nil
	d, err := p.getDatastore(ctx, o)
	if err != nil {
		return in, err
	}
	if d == nil && p.foundDatastore && o.Is(serviceplan.Primary(p.Service)) {
		return in, notReady(o, "it has just been deleted") // the next reconcile reports the loss
	}
	if d != nil {
		in.live = d.object
		in.deployed = d.spec
	}
	return in, nil
}

// checkChange rejects a spec that the managed datastore cannot take on, by the rules that the plan uses.
func (p *pass) checkChange(ctx context.Context, in input) error {
	if in.deployed == nil {
		in.running = ""
		if err := serviceplan.CheckName(p.Service); err != nil {
			return pending.Rejected(err)
		}
	}
	if scales := fmt.Sprint(in.deployed["replicaCount"]) != strconv.Itoa(int(in.Instances)); scales {
		if err := serviceplan.CheckInstances(p.Service); err != nil {
			return pending.Rejected(err)
		}
	}
	if err := serviceplan.CheckLocale(p.Service); err != nil {
		return pending.Rejected(err)
	}
	if err := serviceplan.CheckSettings(p.Service); err != nil {
		return pending.Rejected(err)
	}
	if err := serviceplan.CheckVersion(p.Service.Kind, in.running, in.Version); err != nil {
		return pending.Rejected(err)
	}
	primary := serviceplan.Primary(p.Service)
	return p.checkStorage(ctx, primary.Name, in.deployed, p.driver.spec(in, primary.Kind))
}

func (p *pass) applyRelease(ctx context.Context, o servicesv1.ObjectReference, chartValues tree) error {
	// Charts pass values to tpl, which would run the user's template in this process without resource limits.
	if strings.Contains(fmt.Sprint(chartValues), "{{") {
		return pending.Blocked("Rejected", `managed.overrides must not contain templates ("{{")`)
	}
	if err := p.keepReleaseVolumes(ctx, o); err != nil {
		return err
	}
	workload := capability.Workload{
		Chart:     p.driver.chart,
		Release:   p.Track(o.Kind, o.Name),
		Values:    chartValues,
		MustExist: p.foundDatastore,
	}
	status, err := p.installer.EnsureWorkload(ctx, workload)
	switch {
	case err != nil:
		return err
	case status.Provenance == capability.Adopted:
		return pending.NameConflict(o)
	case capability.NeedsUser(status.Reason):
		return pending.Blocked(status.Reason, "%s: %s", o, status.Message)
	case !status.Ready:
		return notReady(o, status.Message)
	}
	return nil
}

// newResource builds an upstream resource of the service.
func (p *pass) newResource(o servicesv1.ObjectReference, in input) *unstructured.Unstructured {
	u := upstream.New(o.Kind, o.Name, p.driver.spec(in, o.Kind))
	p.Mark(u)
	if p.driver.limitsResources && in.hasResourceDefaults() {
		upstream.Annotate(u, annotationDefaults, resourceDefaults)
	} else if p.driver.restrictsPods && in.hasNewDefaults() {
		upstream.Annotate(u, annotationDefaults, "2")
	}
	return u
}

// applyResource applies an upstream resource unless it is up to date, and stores its UID in o.
func (p *pass) applyResource(ctx context.Context, o *servicesv1.ObjectReference, in input) error {
	var err error
	if !o.Is(serviceplan.Primary(p.Service)) {
		if in, err = p.withDeployed(ctx, *o, in); err != nil {
			return err
		}
	}

	live := in.live
	desired := p.newResource(*o, in)
	upstream.Annotate(desired, v1alpha1.AnnotationApplied, values.Checksum(desired.Object)) // detects removed fields
	switch {
	case live == nil:
		// Server-side apply ignores the resourceVersion when it creates an object. If the user has created the object
		// in the meantime, this resourceVersion causes a conflict instead of an overwrite.
		desired.SetResourceVersion("1")
	case !p.Owns(live):
		return pending.NameConflict(*o)
	case live.GetDeletionTimestamp() != nil:
		return pending.Waiting(pending.ReasonWaitingForDeletion, "%s is being deleted and will be recreated", o)
	case upstream.IsSubset(desired.Object, live.Object), p.appliedByEarlierVersion(*o, in, live):
		o.UID = string(live.GetUID())
		return nil
	default:
		desired.SetResourceVersion(live.GetResourceVersion())
		desired.SetUID(live.GetUID()) // otherwise, the apply would recreate an object that has just been deleted
	}

	if live, err = p.ApplyObject(ctx, desired); err != nil {
		return err
	}

	o.UID = string(live.GetUID())
	return nil
}
