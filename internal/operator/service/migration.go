package service

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// rolloutPoll is how often a migration checks the Deployments of bound addons, which are not watched.
const rolloutPoll = 5 * time.Second

var provenances = map[services.Mode]string{
	services.ModeManaged:  services.ProvenanceOwned,
	services.ModeAdopt:    services.ProvenanceAdopted,
	services.ModeExternal: services.ProvenanceExternal,
}

func (p *pass) migrating() bool {
	return meta.IsStatusConditionTrue(p.svc.Status.Conditions, services.ConditionMigrating)
}

// startMigration records the datastore that the spec selects. It sets the Migrating condition if that datastore or the
// referenced services differ from those in use.
func (p *pass) startMigration() {
	status := &p.svc.Status
	from, to := status.Applied.Target, serviceplan.Target(p.svc)
	if status.Datastore == nil || status.Datastore.Target != to {
		status.Datastore = &services.Datastore{Target: to, Provenance: provenances[to.Mode]}
	}
	var message string
	switch {
	case from.Ref != "" && from != to:
		message = fmt.Sprintf("Migrating from %s (%s) to %s (%s)", from.Ref, from.Mode, to.Ref, to.Mode)
	case referencesChanged(p.svc):
		message = fmt.Sprintf("Switching to the services %v", p.svc.References())
	default:
		return
	}
	if p.setCondition(services.ConditionMigrating, true, "MigrationStarted", message) {
		p.event(corev1.EventTypeNormal, "MigrationStarted", "", message)
	}
}

// completeMigration removes the objects and releases the operators that only earlier specs needed. It runs once the
// connection Secret points to a ready datastore.
func (p *pass) completeMigration(ctx context.Context) error {
	if err := runSteps(ctx, p.checkOrphansUnused, p.removeOrphans, p.releaseCapabilities); err != nil || !p.migrating() {
		return err
	}
	message := "Migrated to " + p.svc.Status.Applied.Ref
	p.setCondition(services.ConditionMigrating, false, "MigrationCompleted", message)
	p.event(corev1.EventTypeNormal, "MigrationCompleted", "", message)
	return nil
}

// checkOrphansUnused holds back the deletion of a datastore while anything still connects to it.
func (p *pass) checkOrphansUnused(ctx context.Context) error {
	deleting := slices.DeleteFunc(serviceplan.Orphans(p.svc), func(o services.ObjectReference) bool { return serviceplan.HandsOver(p.svc, o) })
	if len(deleting) == 0 {
		return nil
	}
	if err := p.checkExternalHost(ctx, deleting); err != nil {
		return err
	}
	for _, o := range deleting {
		for _, s := range p.consumers.adopters {
			if serviceplan.Primary(s).Is(o) {
				return blocked("DatastoreInUse", "%s adopts %s, which would be deleted; change that service or set deletionPolicy to Retain", s.Ref(), o)
			}
		}
	}
	return p.checkConsumersSwitched(ctx)
}

func (p *pass) checkConsumersSwitched(ctx context.Context) error {
	var behind consumers
	for _, s := range p.consumers.dependents {
		if revision, ok := applied(s).References[p.svc.Ref().String()]; ok && revision != p.connection.Annotations[annotationRevision] {
			behind.dependents = append(behind.dependents, s)
		}
	}
	for _, a := range p.consumers.addons {
		switched, err := p.addonSwitched(ctx, &a)
		if err != nil {
			return err
		}
		if !switched {
			behind.addons = append(behind.addons, a)
			p.requeueWithin(rolloutPoll)
		}
	}
	if names := behind.names(); len(names) > 0 {
		return waiting("WaitingForConsumers", "waiting for %s to become ready with the new connection", strings.Join(names, ", "))
	}
	return nil
}

// removeOrphans deletes or hands over the orphans one at a time, in reverse order of creation.
func (p *pass) removeOrphans(ctx context.Context) error {
	record := p.svc.Status.Applied
	for i, o := range slices.Backward(record.Orphans) {
		if err := p.save(ctx); err != nil {
			return err
		}
		act, reason, message := p.remove, "GarbageCollected", "Deleted "+o.String()
		if serviceplan.HandsOver(p.svc, o) {
			act, reason, message = p.handOver, "HandedOver", o.String()+" is no longer managed by zae"
		}
		foreign, err := p.isForeign(ctx, o)
		if err != nil {
			return err
		}
		if !foreign {
			if err := act(ctx, o); err != nil {
				return err
			}
			p.event(corev1.EventTypeNormal, reason, o.String(), message)
		}
		record.Orphans = record.Orphans[:i]
	}
	return nil
}
