package service

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// prunedRecords writes and reads the records of pruned services.
//
// A pruned service leaves its datastore running with zae's labels and annotations, and stores its status in a record. A new
// service of the same name starts from that status, so every check of a migration or a loss applies as if there had been
// no prune.
type prunedRecords struct{ *scope.Scope }

func (p *pass) prunedRecords() prunedRecords { return prunedRecords{p.Scope} }

// leavesRecord reports whether a later service needs to know about this one. Call it only after the orphans that
// are not kept have been deleted.
func (p prunedRecords) leavesRecord() bool {
	s := p.Service
	if !serviceplan.KeepsData(s) {
		return false
	}
	leftoverSetting := serviceplan.RestrictsAdopted(s) && s.Status.Applied.Restricted != serviceplan.Primary(s).String()
	return len(serviceplan.Owned(s)) > 0 || len(s.Status.UsedBy) > 0 || p.Switching() || leftoverSetting
}

// keep leaves the remaining objects and the connection Secret in place, and writes the record.
func (p prunedRecords) keep(ctx context.Context) error {
	record, err := p.newRecord(ctx)
	if err != nil {
		return err
	}

	var owners []client.Object
	for _, o := range serviceplan.Owned(p.Service) {
		if !serviceplan.PrimaryOf(p.Service, o).Is(o) {
			continue
		}
		if err := p.keepRunning(ctx, o); err != nil {
			return err
		}
		objects, err := dataObjects(ctx, p.Scope, o)
		if err != nil {
			return err
		}
		owners = append(owners, objects...)
		if o.Kind == serviceplan.KindRelease {
			for _, pvc := range objects {
				record.Volumes = append(record.Volumes, pvc.GetName())
			}
		}
	}

	err = p.writeRecord(ctx, record, owners)
	if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("record the kept data: %w", err)
	}
	for _, name := range record.Datastores() {
		p.Event(corev1.EventTypeNormal, "DataKept", name, "Kept "+name+", which a service named "+record.Service+" takes back")
	}
	return nil
}

func (p prunedRecords) newRecord(ctx context.Context) (pruned.Record, error) {
	status := p.Service.Status.DeepCopy()
	record := pruned.Record{
		Service: p.Service.Ref().String(),
		Spec:    *p.Service.Spec.DeepCopy(),
		Status:  servicesv1.ServiceStatus{Applied: status.Applied, Datastore: status.Datastore, Restore: status.Restore, UsedBy: status.UsedBy},
	}
	if record.Spec.Managed != nil {
		record.HadOverrides = record.Spec.Managed.Overrides != nil
		record.Spec.Managed.Overrides = nil
	}
	if len(serviceplan.Owned(p.Service)) == 0 {
		record.Status.Applied.Capabilities = nil
	}

	// A spec that has never been in effect does not describe the kept data, unless it hands that data over.
	if !p.takingBack() || p.Service.Spec.DeletionPolicy == servicesv1.DeletionRetain {
		return record, nil
	}
	earlier, err := p.findRecord(ctx)
	if err != nil {
		return record, err
	}
	if earlier != nil && earlier.HasDatastore() {
		record.Spec = earlier.Spec
		record.HadOverrides = earlier.HadOverrides
	}
	return record, nil
}

// findRecord returns the record of the service's name, or nil.
func (p prunedRecords) findRecord(ctx context.Context) (*pruned.Record, error) {
	records, err := pruned.List(ctx, p.Live, p.Service.Namespace)
	if err != nil {
		return nil, err
	}
	return pruned.Find(records, p.Service.Ref()), nil
}

// keepRunning keeps the records of a datastore's addons, and restarts it if it was shut down for a deletion.
func (p prunedRecords) keepRunning(ctx context.Context, primary servicesv1.ObjectReference) error {
	addons := addonRecords(p)
	if err := addons.retain(ctx, primary); err != nil {
		return err
	}
	if primary.Kind != serviceplan.KindCluster {
		return nil
	}
	live, err := p.ActiveObject(ctx, primary)
	if err != nil {
		return err
	}
	if live == nil || !archive.ClearStop(live) {
		return nil
	}
	return p.UpdateObject(ctx, live)
}

// writeRecord stores the record with owner references, so that Kubernetes deletes it with the last of its owners. If there
// are no owners, it uses the remaining Secrets of the service. If there are none of those either, it stores nothing.
func (p prunedRecords) writeRecord(ctx context.Context, record pruned.Record, owners []client.Object) (err error) {
	if len(owners) == 0 {
		if owners, err = p.remainingSecrets(ctx); err != nil {
			return err
		}
	}
	if err := p.deleteRecord(ctx); err != nil { // an earlier attempt may have written one
		return err
	}
	if len(owners) == 0 {
		return nil
	}

	object := record.ConfigMap(p.Service.Namespace)
	for _, owner := range owners {
		kind, err := p.Live.GroupVersionKindFor(owner)
		if err != nil {
			return err
		}
		object.OwnerReferences = append(object.OwnerReferences,
			metav1.OwnerReference{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Name: owner.GetName(), UID: owner.GetUID()})
	}
	return p.Live.Create(ctx, object)
}

func (p prunedRecords) remainingSecrets(ctx context.Context) (secrets []client.Object, _ error) {
	for _, o := range append(serviceplan.Owned(p.Service), scope.SecretRef(p.Service.Ref().ConnectionSecretName())) {
		if o.Kind != serviceplan.KindSecret {
			continue
		}
		live, err := p.ActiveObject(ctx, o)
		if err != nil {
			return nil, err
		}
		if live != nil {
			secrets = append(secrets, live)
		}
	}
	return secrets, nil
}

func (p prunedRecords) deleteRecord(ctx context.Context) error {
	object := &corev1.ConfigMap{Namespace: p.Service.Namespace, Name: pruned.Name(p.Service.Ref())}
	return client.IgnoreNotFound(p.Live.Delete(ctx, object))
}

// restoresOtherArchive reports whether the service requests a restore that the pruned service did not have.
func (p prunedRecords) restoresOtherArchive(record *pruned.Record) bool {
	return p.Service.Spec.Restore != nil && !equality.Semantic.DeepEqual(p.Service.Spec.Restore, record.Spec.Restore)
}

// checkRestore refuses to restore an archive while a kept datastore exists, whose data would be mistaken for the archive's.
func (p prunedRecords) checkRestore(record *pruned.Record) error {
	if p.restoresOtherArchive(record) && record.HasDatastore() {
		p.RequeueWithin(scope.RolloutPoll) // records are not watched
		return pending.Blocked(servicesv1.ReasonNameConflict,
			"%s was kept from an earlier %s, with its data; to use it, recreate the service without restore; to restore, use another name",
			strings.Join(record.Datastores(), ", "), record.Service)
	}
	return nil
}

// resume starts the status of a new service from the record of the pruned one.
func (p prunedRecords) resume(record *pruned.Record) {
	status := &p.Service.Status
	status.TakenBack = true
	status.TakeBackPending = record.HasDatastore()
	if !p.restoresOtherArchive(record) {
		status.Applied = record.Status.Applied
		status.Datastore = record.Status.Datastore
		status.Restore = record.Status.Restore
	}
	p.Event(corev1.EventTypeNormal, "TakenBack", "", "Continuing from the pruned "+record.Service)
}

// takingBack reports whether the service has started from a record, and has yet to publish a connection itself.
func (p prunedRecords) takingBack() bool {
	return p.Service.Status.TakenBack && p.Service.Status.Binding == nil
}

// dropTakenRecord deletes the record that the service has started from. The record must stay until the service publishes
// a connection, because a deletion before then needs the settings in it.
func (p prunedRecords) dropTakenRecord(ctx context.Context) error {
	if !p.takingBack() {
		return nil
	}
	return p.deleteRecord(ctx)
}

// prunedConsumers returns the consumers that pruned services have left connected to a datastore.
func (p prunedRecords) prunedConsumers(ctx context.Context, datastore servicesv1.ObjectReference) (consumers []string, _ error) {
	records, err := pruned.List(ctx, p.Live, p.Service.Namespace)
	if err != nil {
		return nil, err
	}
	for _, record := range records {
		takenBack := record.Ref() == p.Service.Ref() // the service then has those consumers itself
		if !takenBack && serviceplan.Applied(record.Earlier()).Ref == datastore.String() {
			consumers = append(consumers, record.Status.UsedBy...)
		}
	}
	return consumers, nil
}

// neededByKeptData reports whether the datastore of a pruned service needs an operator.
func (r *reconciler) neededByKeptData(ctx context.Context, id string) (bool, error) {
	records, err := pruned.List(ctx, r.live, metav1.NamespaceAll)
	return slices.ContainsFunc(records, func(record *pruned.Record) bool { return record.Needs(id) }), err
}
