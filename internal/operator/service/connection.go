package service

import (
	"context"
	"net"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// connect publishes the connection Secret and waits for the datastore.
func (p *pass) connect(ctx context.Context) error {
	c, d, err := p.observe(ctx)
	if err != nil {
		if e := pending.Classify(err); d != nil && e.Reason == pending.ReasonWaitingForSecret { // a pod's problem may be the cause
			e.Subject = d.ObjectReference
		}
		return p.diagnose(ctx, err)
	}

	if err := p.checkPublishable(ctx, c, d); err != nil {
		return p.diagnose(ctx, err)
	}

	name := p.Service.Ref().ConnectionSecretName()
	p.connection, err = p.WriteSecret(ctx, name, func(s *corev1.Secret) error {
		s.Data = connectionData(c, p.driver.bindingType)
		return nil
	})
	if err != nil {
		return err
	}

	if err := p.prunedRecords().dropTakenRecord(ctx); err != nil {
		return err
	}

	status := &p.Service.Status
	target := serviceplan.Target(p.Service)
	if status.Applied.Target != target && target.Mode == servicesv1.ModeAdopt {
		p.Event(corev1.EventTypeNormal, "DatastoreAdopted", "", "Using the existing "+target.Ref)
	}

	if status.Applied.Target != target || p.migrating() { // a migration has switched, or was reverted
		serviceplan.ExpireLossID(p.Service)
	}

	p.published = c
	serviceplan.Publish(status.Applied, target)
	status.Binding = &servicesv1.LocalReference{Name: name}
	recordAddress(status, c)
	p.monitorConnection(c, d.notReady == nil)

	replicas := replicaChecker{p.Scope}
	if err := replicas.check(ctx, c, d); err != nil {
		return err
	}
	if d.notReady != nil {
		return p.diagnose(ctx, d.notReady)
	}

	status.Datastore.Version = d.version
	return p.awaitFirstCheck()
}

// observe reads the datastore that the spec selects, and its connection.
func (p *pass) observe(ctx context.Context) (c connection.Connection, _ *datastore, _ error) {
	primary := serviceplan.Primary(p.Service)
	if p.Service.Mode() == servicesv1.ModeExternal {
		c, err := p.externalConnection(ctx, primary.Name)
		return c, &datastore{ObjectReference: primary}, err
	}
	d, err := p.getDatastore(ctx, primary)
	switch {
	case err != nil:
		return c, nil, err
	case d == nil && p.Service.Mode() == servicesv1.ModeAdopt:
		return c, nil, pending.Blocked("AdoptTargetNotFound", "%s not found in namespace %s; create it, or delete this service", primary, p.Service.Namespace)
	case d == nil:
		return c, nil, notReady(primary, "not found")
	}
	d.adopted = p.Service.Mode() == servicesv1.ModeAdopt
	p.Service.Status.Datastore.ObjectUID = d.UID
	p.Service.Status.Datastore.ChartVersion = d.chartVersion
	if c, err = p.connectionOf(ctx, d); err != nil {
		return c, d, err
	}
	return c, d, p.checkReadiness(ctx, d, strings.TrimSuffix(c.Host, "."+p.Service.Namespace+".svc"))
}

// recordAddress copies nothing from an external URI, because more people can read a status than a Secret.
func recordAddress(status *servicesv1.ServiceStatus, c connection.Connection) {
	status.Address = ""
	status.DatabaseName = ""
	if c.IsInCluster() {
		status.Address = net.JoinHostPort(c.Host, c.Port)
		status.DatabaseName = c.Database
	}
}

// connectionOf returns the connection of a datastore in the service's namespace.
func (p *pass) connectionOf(ctx context.Context, d *datastore) (connection.Connection, error) {
	c, err := p.driver.connect(ctx, p, d)
	if err != nil {
		return c, err
	}
	return p.driver.protocol.InCluster(c, p.Service.Namespace), nil
}

// externalConnection reads the user's Secret.
func (p *pass) externalConnection(ctx context.Context, secret string) (c connection.Connection, _ error) {
	if p.publishes(secret) {
		return c, pending.Blocked(pending.ReasonInvalidSecret, "Secret %s is published by this service; use a Secret of your own", secret)
	}
	data, err := p.RequireSecret(ctx, secret, servicesv1.KeyURI)
	if err != nil {
		return c, err
	}
	if c, err = p.driver.protocol.FromSecret(data); err != nil {
		return c, pending.Blocked(pending.ReasonInvalidSecret, "Secret %s: %v", secret, err)
	}
	return c, nil
}

// publishes reports whether a Secret is the service's connection Secret or an addon's copy of it.
func (p *pass) publishes(secret string) bool {
	ref := p.Service.Ref()
	return secret == ref.ConnectionSecretName() ||
		slices.ContainsFunc(p.consumers.addons, func(a v1alpha1.ZaentrumAddon) bool { return secret == ref.BindingSecretName(a.Name) })
}

// getDatastore returns nil if the object does not exist.
func (p *pass) getDatastore(ctx context.Context, o servicesv1.ObjectReference) (*datastore, error) {
	d := &datastore{ObjectReference: o}
	if o.Kind != serviceplan.KindRelease {
		live, err := p.GetObject(ctx, o)
		if err != nil {
			return nil, err
		}
		if live == nil {
			return nil, nil
		}
		d.deleting = live.GetDeletionTimestamp() != nil
		if d.deleting {
			d.notReady = notReady(o, "it is being deleted")
		}

		d.object = live
		d.UID = string(live.GetUID())
		d.spec, _ = live.Object["spec"].(tree)
		return d, nil
	}

	release, err := p.installer.WorkloadStatus(ctx, p.driver.chart, p.Track(o.Kind, o.Name))
	if err != nil {
		return nil, err
	}
	if release.Provenance == capability.Absent {
		return nil, nil
	}
	if !release.Ready {
		d.notReady = notReady(o, release.Message)
	}

	d.spec = release.DeployedValues()
	d.workload = release.Controller
	d.chartVersion = release.InstalledChartVersion
	d.deleting = release.Uninstalling()
	return d, nil
}

func connectionData(c connection.Connection, bindingType string) scope.SecretData {
	data := scope.SecretData{}
	for name, value := range map[string]string{
		servicesv1.KeyType:     bindingType,
		servicesv1.KeyURI:      c.URI,
		servicesv1.KeyHost:     c.Host,
		servicesv1.KeyPort:     c.Port,
		servicesv1.KeyUsername: c.Username,
		servicesv1.KeyPassword: c.Password,
		servicesv1.KeyDatabase: c.Database,
	} {
		if value != "" {
			data[name] = []byte(value)
		}
	}
	return data
}
