package service_test

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/wait"
)

// fakeDial resolves only the names that tests have registered, so that the controller reaches nothing but loopback.
func (c *cluster) fakeDial(ctx context.Context, network, address string) (net.Conn, error) {
	host, _, _ := net.SplitHostPort(address)
	if loopback, ok := c.hosts.Load(host); ok {
		return (&net.Dialer{}).DialContext(ctx, network, loopback.(string))
	}
	return nil, &net.DNSError{Name: host, IsNotFound: true}
}

// startPostgres starts a real server with the credentials that the fake operator publishes, under the names NAME.NS.svc.
func (f *fixture) startPostgres(names ...string) *postgrestest.Server {
	s := postgrestest.Start(f)
	s.Do(f, "CREATE ROLE app LOGIN PASSWORD '"+canary+"'")
	s.Do(f, "CREATE DATABASE app OWNER app")
	u, err := url.Parse(s.Address())
	f.must(err)
	for _, name := range names {
		f.hosts.Store(name+"."+f.namespace+".svc", u.Host)
	}
	return s
}

// setURI changes the external Secret. NS stands for the namespace.
func (f *fixture) setURI(uri string) {
	f.patch("Secret/their-secret", fmt.Sprintf("stringData: {uri: %q}", strings.ReplaceAll(uri, "NS", f.namespace)))
}

func (f *fixture) waitMessage(ref, reason, part string) {
	f.Helper()
	wait.For(f, func() error {
		if got, message := f.state(ref); got != reason || !strings.Contains(message, part) {
			return fmt.Errorf("%s is %s: %s; want %s about %q", ref, got, message, reason, part)
		}
		return nil
	})
}

func (f *fixture) waitConnected(ref, reason string) {
	f.Helper()
	wait.For(f, func() error {
		if c := meta.FindStatusCondition(f.service(ref).Status.Conditions, servicesv1.ConditionConnected); c != nil {
			return wait.Equal(ref+" Connected", c.Reason, reason)
		}
		return fmt.Errorf("%s has no Connected condition", ref)
	})
}

// neverDeletes checks that not even skipVerify deletes the Cluster that a URI names.
func neverDeletes(uri string) func(*fixture) {
	return func(f *fixture) {
		f.createExternalSecret()
		f.setURI(uri)
		f.provision(db, "")
		f.update(db, external, "DatastoreInUse")
		f.checkExists(true, "Cluster/main")
		f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))
	}
}

var verificationTests = map[string]func(*fixture){
	"verification/host list":            neverDeletes("postgresql://app:pw@main-rw,main-ro/app?target_session_attrs=read-write"),
	"verification/host list with ports": neverDeletes("postgres://app:pw@main-rw:5432,main-ro:5432/app?target_session_attrs=read-write"),
	"verification/second host":          neverDeletes("postgres://app:pw@standby.example.test:5432,main-rw.NS.svc.cluster.local:5432/app"),
	"verification/host parameter":       neverDeletes("postgresql://app:pw@localhost/app?host=main-rw"),
	"verification/real servers": func(f *fixture) {
		const login = "postgres://app:" + canary + "@"
		old, next := f.startPostgres("main-rw", "alias"), f.startPostgres("new", "third-rw")
		f.createExternalSecret()
		f.provision(db, "")
		f.waitConnected(db, "Connected")
		f.patch(db, "spec: {"+verified+"}")
		for _, attempt := range [][3]string{
			{login + "unknown/app", "VerificationFailed", "cannot resolve the host"},
			{"postgres://app:not-" + canary + "@new.NS.svc/app", "VerificationFailed", "rejected the credentials"},
			{login + "new.NS.svc,alias.NS.svc/app", "DatastoreInUse", "leads to Cluster/main"},
		} {
			f.setURI(attempt[0])
			f.waitMessage(db, attempt[1], attempt[2])
			f.equal("host", "main-rw.NS.svc", f.connection(db, "host"))
		}
		old.Stop(f)
		f.setURI(login + "new.NS.svc/app")
		f.waitMessage(db, "VerificationFailed", "cannot query the old datastore")
		f.checkExists(true, "Cluster/main")
		old.Resume(f) // no watch reports this
		f.wait(db, "Ready")
		f.checkExists(false, "Cluster/main")

		// Outside a migration, a failure is only a condition, and recovers by itself.
		next.Stop(f)
		f.setURI(login + "new.NS.svc/app?sslmode=disable")
		f.waitConnected(db, "Unreachable")
		f.equal("phase", servicesv1.PhaseReady, f.service(db).Status.Phase)
		next.Resume(f)
		f.waitConnected(db, "Connected")

		// A new managed datastore must accept connections too.
		f.update(db, managed, "Ready")
		f.update(db, "managed: {name: second}, acceptDataLoss: 'Cluster/main:Cluster/second'", "VerificationFailed")
		f.update(db, "managed: {name: third}, acceptDataLoss: 'Cluster/main:Cluster/third'", "Ready")
		f.checkExists(false, "Cluster/main", "Cluster/second")
	},
	"verification/is repeated after the switch": func(f *fixture) {
		f.createExternalSecret()
		f.provision(db, "")
		f.provision("gateway/llm", "postgresRef: {name: main}")
		f.must(f.fakeStatus("LiteLLMInstance/llm-gateway", "ready: false"))
		f.update(db, external, "WaitingForConsumers")
		f.update(db, "skipVerify: false", "WaitingForConsumers")
		f.must(f.fakeReady("LiteLLMInstance/llm-gateway"))
		f.wait(db, "VerificationFailed")
		f.checkExists(true, "Cluster/main")
	},
	"verification/is not needed with Retain": func(f *fixture) {
		f.createExternalSecret()
		f.provision(db, "deletionPolicy: Retain")
		f.update(db, verified, "Ready")
		f.checkHandedOver("Cluster/main")
		f.waitConnected(db, "Unreachable")
	},
	"verification/waits for an addon's terminating pod": func(f *fixture) {
		f.installAddon()
		f.createExternalSecret()
		f.provision(db, "")
		f.waitAddonURI("postgresql://app:" + canary + "@main-rw.NS.svc:5432/app")
		f.create("Pod/old", "metadata: {labels: {zaentrum.io/addon: notes}, finalizers: [example.org/slow]}, spec: {containers: [{name: a, image: a}]}")
		f.delete("Pod/old")
		f.update(db, external, "WaitingForConsumers")
		f.waitAddonURI(externalURI)
		f.update(db, "managed: {instances: 2}", "WaitingForConsumers") // a reconcile that began after the rollout
		f.checkExists(true, "Cluster/main")
		f.patch("Pod/old", "metadata: {finalizers: null}")
		f.wait(db, "Ready")
		f.delete(notes)
		f.waitField(notes, "metadata.uid", nil)
	},
	"verification/waits for a gateway's old pod": func(f *fixture) {
		f.createExternalSecret()
		f.provision(db, "")
		f.provision("gateway/llm", "postgresRef: {name: main}")
		const path = "status.applied.references.postgres/main"
		before := f.field("gateway/llm", path)
		f.create("Pod/old", fmt.Sprintf(`metadata: {labels: %s},
			spec: {containers: [{name: a, image: a, env: [{name: ZAE_CONNECTION_REVISION, value: %q}]}]}`, gatewayLabels("llm-gateway"), before))
		f.update(db, external, "WaitingForConsumers")
		wait.For(f, func() error { return wait.Equal("the gateway switched", f.field("gateway/llm", path) != before, true) })
		f.update(db, "managed: {instances: 2}", "WaitingForConsumers")
		f.checkExists(true, "Cluster/main")
		f.delete("Pod/old")
		f.wait(db, "Ready")
	},
}
