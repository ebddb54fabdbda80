package service

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/serviceplan"
)

const reasonInvalidSecret = "InvalidSecret"

// connection describes how to reach a datastore.
type connection struct {
	uri, host, port              string
	username, password, database string
	// notReady explains why the datastore cannot accept connections yet.
	notReady error
}

func notReady(o services.ObjectReference, detail string) error {
	return waiting("DatastoreNotReady", "%s", strings.TrimSuffix(o.String()+" is not ready: "+detail, ": "))
}

// connect publishes the connection Secret and waits for the datastore. A migration only switches to a ready datastore.
func (p *pass) connect(ctx context.Context) error {
	c, err := p.observe(ctx)
	if err != nil {
		return err
	}
	status, target := &p.svc.Status, serviceplan.Target(p.svc)
	switched := status.Applied.Target != target
	if c.notReady != nil && switched && status.Applied.Ref != "" {
		return c.notReady
	}
	name := p.svc.Ref().ConnectionSecretName()
	p.connection, err = p.writeSecret(ctx, name, func(s *corev1.Secret) error {
		s.Data = c.data(p.driver.bindingType)
		return nil
	})
	if err != nil {
		return err
	}
	status.Applied.Target, status.Binding = target, &services.LocalReference{Name: name}
	if switched && target.Mode == services.ModeAdopt {
		p.event(corev1.EventTypeNormal, "DatastoreAdopted", "", "Using the existing "+target.Ref)
	}
	return c.notReady
}

// observe reads the connection of the datastore that the spec selects.
func (p *pass) observe(ctx context.Context) (connection, error) {
	primary := serviceplan.Primary(p.svc)
	if p.svc.Mode() == services.ModeExternal {
		if p.publishes(primary.Name) {
			return connection{}, blocked(reasonInvalidSecret, "Secret %s is published by this service; use a Secret of your own", primary.Name)
		}
		data, err := p.requireSecret(ctx, primary.Name, services.KeyURI)
		if err != nil {
			return connection{}, err
		}
		return parseExternal(primary.Name, data, p.driver.schemes)
	}
	d, err := p.getDatastore(ctx, primary)
	switch {
	case err != nil:
		return connection{}, err
	case d == nil && p.svc.Mode() == services.ModeAdopt:
		return connection{}, blocked("AdoptTargetNotFound", "%s not found in namespace %s", primary, p.svc.Namespace)
	case d == nil:
		return connection{}, notReady(primary, "not found")
	}
	c, err := p.driver.connect(ctx, p, d)
	c.notReady = cmp.Or(d.notReady, c.notReady)
	return c.inCluster(p.svc.Namespace, p.driver.schemes[0]), err
}

// publishes reports whether a Secret is the service's connection Secret or an addon's copy of it.
func (p *pass) publishes(secret string) bool {
	ref := p.svc.Ref()
	return secret == ref.ConnectionSecretName() ||
		slices.ContainsFunc(p.consumers.addons, func(a addons.ZaentrumAddon) bool { return secret == ref.BindingSecretName(a.Name) })
}

// getDatastore returns nil if the object does not exist.
func (p *pass) getDatastore(ctx context.Context, o services.ObjectReference) (*datastore, error) {
	d := &datastore{ObjectReference: o, adopted: p.svc.Mode() == services.ModeAdopt}
	if o.Kind != serviceplan.KindRelease {
		live, err := p.getObject(ctx, o)
		if live == nil {
			return nil, err
		}
		if live.GetDeletionTimestamp() != nil {
			d.notReady = notReady(o, "it is being deleted")
		}
		d.object, p.svc.Status.Datastore.ObjectUID = live, string(live.GetUID())
		return d, nil
	}
	release, err := p.installer.WorkloadStatus(ctx, p.driver.chart, p.track(o.Kind, o.Name))
	if err != nil || release.Provenance == capability.Absent {
		return nil, err
	}
	if !release.Ready {
		d.notReady = notReady(o, release.Message)
	}
	d.workload, p.svc.Status.Datastore.ChartVersion = release.Controller, release.InstalledChartVersion
	return d, nil
}

// inCluster completes a connection whose host is the name of a Service.
func (c connection) inCluster(namespace string, s scheme) connection {
	c.host, c.port = c.host+"."+namespace+".svc", cmp.Or(c.port, s.port)
	u := url.URL{Scheme: s.name, Host: net.JoinHostPort(c.host, c.port), Path: c.database}
	switch {
	case s.name == "http": // the password is a bearer token
	case c.password != "":
		u.User = url.UserPassword(c.username, c.password)
	case c.username != "":
		u.User = url.User(c.username)
	}
	c.uri = u.String()
	return c
}

// parseExternal reads the user's Secret. Separate keys supply what the URI lacks. The error never quotes the URI.
func parseExternal(name string, data secretData, schemes []scheme) (connection, error) {
	uri := strings.TrimSpace(string(data[services.KeyURI]))
	u, err := url.Parse(uri)
	i := slices.IndexFunc(schemes, func(s scheme) bool { return err == nil && s.name == u.Scheme })
	if i < 0 || u.Hostname() == "" || hasUnescapedPassword(u) {
		return connection{}, blocked(reasonInvalidSecret,
			"key uri of Secret %s must have the form %s://[USER:PASSWORD@]HOST[:PORT], with special characters percent-encoded", name, schemes[0].name)
	}
	password, _ := u.User.Password()
	return connection{
		uri: uri, host: u.Hostname(), port: cmp.Or(u.Port(), schemes[i].port),
		username: cmp.Or(u.User.Username(), string(data[services.KeyUsername])),
		password: cmp.Or(password, string(data[services.KeyPassword])),
		database: cmp.Or(strings.TrimPrefix(u.Path, "/"), string(data[services.KeyDatabase])),
	}, nil
}

// hasUnescapedPassword detects an unescaped "/", "?" or "#" in the password, which causes part of the credentials to be
// parsed as the host.
func hasUnescapedPassword(u *url.URL) bool {
	parameter, _, _ := strings.Cut(u.RawQuery, "=")
	return strings.Contains(u.EscapedPath()+parameter+u.Fragment, "@")
}

func (c connection) data(bindingType string) secretData {
	data := secretData{}
	for name, value := range map[string]string{
		services.KeyType: bindingType, services.KeyURI: c.uri, services.KeyHost: c.host, services.KeyPort: c.port,
		services.KeyUsername: c.username, services.KeyPassword: c.password, services.KeyDatabase: c.database,
	} {
		if value != "" {
			data[name] = []byte(value)
		}
	}
	return data
}
