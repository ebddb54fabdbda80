package portal_test

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/controller/registration"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/tier"
)

// replica is a portal-api with its own connections to the cluster and the database.
type replica struct {
	transport *testTransport
	primary   *primary
	store     store.Store
	portal    *portal.Server
	log       *syncBuffer
	stop      func()

	mu    sync.Mutex
	reads []time.Time
}

func (r *replica) read() []time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	return append([]time.Time{}, r.reads...)
}

// newReplica starts a replica with the shipped Role. Its primary serves a manifest whose version is the replica's name,
// which shows which replica registered the addon.
func (b *fixture) newReplica(name, database string, adjust ...func(*portal.Options)) *replica {
	b.t.Helper()
	r := &replica{transport: &testTransport{}, log: &syncBuffer{}}
	r.primary = newPrimary(b.t, "")
	r.primary.serveWith(func(w http.ResponseWriter, _ *http.Request) {
		r.mu.Lock()
		r.reads = append(r.reads, time.Now())
		r.mu.Unlock()
		_, _ = fmt.Fprintf(w, `{"service":"example","version":%q}`, name)
	})
	var err error
	r.store, err = store.Open(b.t.Context(), database)
	b.must(err)
	o := portal.Options{
		Client: b.clientOver(r.transport), Namespace: b.namespace, Store: r.store, PublicOrigin: "https://media.example.org",
		Resolve: map[string]string{"example": r.primary.address()}, RefreshInterval: 100 * time.Millisecond, RetryInterval: 20 * time.Millisecond,
		Timing: testTiming(), Log: slog.New(slog.NewTextHandler(r.log, nil)),
		Election: &portal.Election{
			Leases:   coordinationv1client.NewForConfigOrDie(configOver(r.transport)),
			Identity: name, Lease: 15 * time.Second, Renew: 10 * time.Second, Retry: 100 * time.Millisecond,
		},
	}
	for _, f := range adjust {
		f(&o)
	}
	r.portal, err = portal.New(o)
	b.must(err)
	end := b.runServer(r.portal)
	r.stop = sync.OnceFunc(func() {
		end()
		b.must(r.store.Close())
	})
	b.t.Cleanup(r.stop)
	return r
}

func (b *fixture) holder() string {
	b.t.Helper()
	lease := &coordinationv1.Lease{}
	if err := b.cluster.Get(b.t.Context(), client.ObjectKey{Namespace: b.namespace, Name: registration.LeaseName}, lease); err != nil {
		return "no lease: " + err.Error()
	}
	if lease.Spec.HolderIdentity == nil {
		return ""
	}
	return *lease.Spec.HolderIdentity
}

// waitRegisteredBy waits until seenBy's database shows the registration by the named replica.
func (b *fixture) waitRegisteredBy(name string, seenBy *replica) {
	b.t.Helper()
	b.eventually("registered by "+name, func() error {
		addon, err := seenBy.store.Addon(b.t.Context(), "example")
		if err != nil || addon == nil || addon.Version != name {
			return fmt.Errorf("%+v, %w", addon, err)
		}
		return nil
	})
}

func TestElection_Failover(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	database := postgrestest.URL(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	// The lease cannot expire during the test.
	long := func(o *portal.Options) { o.Election.Lease, o.Election.Renew = time.Hour, time.Minute }
	one := b.newReplica("one", database, long)
	b.waitRegisteredBy("one", one)
	two := b.newReplica("two", database, long)
	// Both replicas serve, but only the leader refreshes the registration.
	before := len(one.read())
	b.eventually("the leader keeps refreshing", func() error {
		if n := len(one.read()); n < before+20 {
			return fmt.Errorf("%d", n)
		}
		return nil
	})
	if n := len(two.read()); n != 0 || b.holder() != "one" {
		t.Errorf("two has read %d times, %s holds the lease", n, b.holder())
	}
	for _, r := range []*replica{one, two} {
		recorder := responseBody(r.portal, http.MethodGet, "/metrics")
		if want := fmt.Sprintf("zae_portal_registering %d", map[bool]int{true: 1}[r == one]); !strings.Contains(recorder, want) {
			t.Errorf("no %q in the metrics", want)
		}
	}
	// On shutdown the leader stops registering and then releases the lease.
	one.stop()
	b.waitRegisteredBy("two", two) // without waiting for the lease to expire
	last, first := one.read(), two.read()
	if !last[len(last)-1].Before(first[0]) {
		t.Error("both registered at the same time")
	}
	// The new leader handles deletions.
	b.must(b.cluster.Delete(t.Context(), b.addon("example")))
	b.eventually("it is unregistered", func() error {
		if addon, err := two.store.Addon(t.Context(), "example"); addon != nil || err != nil {
			return fmt.Errorf("%+v, %w", addon, err)
		}
		return nil
	})
}

func TestElection_OldLeaderStopsFirst(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	b := newFixture(t)
	database := postgrestest.URL(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	one := b.newReplica("one", database)
	b.waitRegisteredBy("one", one)
	two := b.newReplica("two", database)
	// Fail only the leader's lease requests.
	one.transport.intercept(func(r *http.Request) *http.Response {
		if strings.Contains(r.URL.Path, "/leases") {
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		}
		return nil
	})
	b.waitRegisteredBy("two", two)
	stopped, started := one.read(), two.read()
	if last := stopped[len(stopped)-1]; !last.Before(started[0]) {
		t.Errorf("one registered until %s, and two from %s on", last, started[0])
	}
	time.Sleep(300 * time.Millisecond)
	if n := len(one.read()); n != len(stopped) {
		t.Errorf("the old leader fetched %d more times", n-len(stopped))
	}
	if log := one.log.String(); strings.Count(log, "addons may not be registered") != 1 || strings.Contains(log, canary) || !strings.Contains(log, "stopped registering addons") {
		t.Errorf("log:\n%s", log)
	}
	// Restore access and stop the new leader.
	one.transport.intercept(nil)
	two.stop()
	b.waitRegisteredBy("one", one)
}

func TestElection_PausedLeaderDoesNotWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	b := newFixture(t)
	database := postgrestest.URL(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	var mu sync.Mutex
	var ahead time.Duration
	one := b.newReplica("one", database, func(o *portal.Options) {
		o.Now = func() time.Time {
			mu.Lock()
			defer mu.Unlock()
			return time.Now().Add(ahead)
		}
	})
	b.waitRegisteredBy("one", one)
	// Pause mid-registration for longer than the lease, while the rows are removed.
	inside, resume := make(chan struct{}), make(chan struct{})
	var once sync.Once
	one.primary.serveWith(func(w http.ResponseWriter, r *http.Request) {
		once.Do(func() { close(inside) })
		select {
		case <-resume:
		case <-r.Context().Done():
		}
		_, _ = w.Write([]byte(`{"service":"example","version":"frozen"}`))
	})
	<-inside
	one.transport.intercept(func(r *http.Request) *http.Response {
		if strings.Contains(r.URL.Path, "/leases") {
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		}
		return nil
	})
	mu.Lock()
	ahead = time.Hour
	mu.Unlock()
	_, err := one.store.Remove(t.Context(), "example", store.SourceChart)
	b.must(err)
	close(resume)
	b.eventually("it notices", func() error {
		if !strings.Contains(one.log.String(), "stopped registering addons") {
			return errors.New("not yet")
		}
		return nil
	})
	if addon, err := one.store.Addon(t.Context(), "example"); addon != nil || err != nil {
		t.Errorf("%+v, %v", addon, err)
	}
}

func TestElection_ReleasesAfterLostResponse(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	w := &testTransport{}
	w.dropResponses(func(r *http.Request) bool { return isWrite(r) && strings.Contains(r.URL.Path, "/leases") })
	one := b.newReplica("one", postgrestest.URL(t), func(o *portal.Options) {
		o.Client = b.clientOver(w)
		o.Election.Lease, o.Election.Renew = time.Hour, time.Minute
	})
	b.eventually("the lease is taken", func() error {
		if holder := b.holder(); holder != "one" {
			return errors.New(holder)
		}
		return nil
	})
	one.stop()
	if holder := b.holder(); holder != "" {
		t.Errorf("%s holds the lease", holder)
	}
}

func TestElection_LogsMissingPermission(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	rules := shippedRole(t)
	b.setRole(rules[:2])
	b.eventually("the Role takes effect", func() error {
		err := b.limited.Get(t.Context(), client.ObjectKey{Namespace: b.namespace, Name: "any"}, &coordinationv1.Lease{})
		if !apierrors.IsForbidden(err) {
			return fmt.Errorf("a Lease may be read: %w", err)
		}
		return nil
	})
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	one := b.newReplica("one", postgrestest.URL(t))
	b.eventually("the error is logged", func() error {
		if !strings.Contains(one.log.String(), "cannot read or update the lease") {
			return errors.New("not yet")
		}
		return nil
	})
	if len(one.read()) != 0 {
		t.Error("it registers")
	}
	b.setRole(rules)
	b.waitRegisteredBy("one", one)
	if log := one.log.String(); strings.Count(log, "cannot read or update the lease") != 1 || !strings.Contains(log, "lease access restored") {
		t.Errorf("log:\n%s", log)
	}
}

func TestRole_LeasePermissions(t *testing.T) {
	t.Parallel()
	verbs := map[string][]string{}
	for _, rule := range shippedRole(t) {
		for _, resource := range rule.Resources {
			if resource == "leases" {
				verbs[strings.Join(rule.ResourceNames, ",")] = rule.Verbs
			}
		}
	}
	if len(verbs) != 3 || strings.Join(verbs[""], ",") != "create" || strings.Join(verbs[registration.LeaseName], ",") != "get,update" ||
		strings.Join(verbs["zae-operator"], ",") != "get,list,watch" { // the operator's Lease is read-only
		t.Errorf("%v", verbs)
	}
}

func TestRegistration_SurvivesDatabaseOutage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	b := newFixture(t)
	db := postgrestest.Start(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	one := b.newReplica("one", db.URL(t))
	b.waitRegisteredBy("one", one)
	db.Stop(t)
	b.eventually("the error is logged", func() error {
		if !strings.Contains(one.log.String(), "database unavailable; registration is paused") {
			return errors.New("not yet")
		}
		return nil
	})
	one.primary.serve(`{"service":"example","version":"after"}`)
	db.Resume(t)
	b.waitRegisteredBy("after", one)
	if failures, err := one.store.Failures(t.Context()); err != nil || len(failures) != 0 {
		t.Errorf("%v, %v", failures, err)
	}
	b.eventually("the recovery is logged", func() error {
		if !strings.Contains(one.log.String(), "database recovered") {
			return errors.New("not yet")
		}
		return nil
	})
	if log := one.log.String(); strings.Contains(log, postgrestest.Password) || strings.Count(log, "database unavailable") != 1 {
		t.Errorf("log:\n%s", log)
	}
}

// responseBody calls the handler directly.
func responseBody(s *portal.Server, method, path string) string {
	recorder := httptest.NewRecorder()
	s.Handler().ServeHTTP(recorder, httptest.NewRequest(method, path, nil))
	return recorder.Body.String()
}
