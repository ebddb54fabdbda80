package service

import (
	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/connection"
)

// monitorConnection checks the published connection for as long as its datastore is ready.
func (p *pass) monitorConnection(c connection.Connection, ready bool) {
	conditions := &p.Service.Status.Conditions
	if !ready || p.Dial == nil || p.connection == nil {
		p.monitor.Forget(p.Key)
		meta.RemoveStatusCondition(conditions, servicesv1.ConditionConnected)
		return
	}
	p.monitor.Watch(p.Key, p.connection.Annotations[scope.AnnotationRevision], c, meta.FindStatusCondition(*conditions, servicesv1.ConditionConnected))
}

// awaitFirstCheck keeps a service from becoming ready before its connection has been checked. The result does not matter,
// because consumers may reach a server that the controller cannot.
func (p *pass) awaitFirstCheck() error {
	if result, watched := p.monitor.Result(p.Key); watched && result == nil && !p.WasReady() {
		return pending.Waiting("CheckingConnection", "checking the connection")
	}
	return nil
}

// reportConnection copies the monitor's latest result to the status.
func (p *pass) reportConnection() {
	switch c, watched := p.monitor.Result(p.Key); {
	case c != nil:
		c.ObservedGeneration = p.Service.Generation
		meta.SetStatusCondition(&p.Service.Status.Conditions, *c)
	case watched:
		meta.RemoveStatusCondition(&p.Service.Status.Conditions, servicesv1.ConditionConnected)
	}
}
