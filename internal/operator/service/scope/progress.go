package scope

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// WasReady reports whether an earlier reconcile found the datastore ready with the current spec.
func (p *Scope) WasReady() bool {
	c := meta.FindStatusCondition(p.Service.Status.Conditions, servicesv1.ConditionDatastoreReady)
	return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == p.Service.Generation
}

// Switching reports whether the connection Secret points to a different datastore than the one that the spec selects.
func (p *Scope) Switching() bool {
	from := p.Service.Status.Applied.Target
	return from.Ref != "" && from != serviceplan.Target(p.Service)
}

// RetryVerification schedules another reconcile, because no watch reports that a server has become reachable. The delay
// grows with the age of the migration.
func (p *Scope) RetryVerification() {
	delay := time.Minute
	if c := meta.FindStatusCondition(p.Service.Status.Conditions, servicesv1.ConditionMigrating); c != nil {
		delay = min(max(p.Now().Sub(c.LastTransitionTime.Time)/4, time.Second), delay)
	}
	p.RequeueWithin(delay)
}
