package portal_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/health"
	"zaentrum.io/zae/internal/portal/health/notify"
)

// awaitProblems waits until exactly these problems need action. It ignores capabilities, which parallel tests share.
func (b *fixture) awaitProblems(want ...string) {
	b.t.Helper()
	b.eventually(fmt.Sprint("the problems are ", want), func() error {
		var list apitype.HealthProblems
		b.expect(http.MethodGet, apitype.PathProblems, nil, http.StatusOK, &list)
		var got []string
		for _, p := range list.Problems {
			if p.NeedsAction() && p.Object.Kind != "capability" {
				got = append(got, p.ID)
			}
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("%+v", list)
		}
		return nil
	})
}

func (b *fixture) silence(id string) {
	b.t.Helper()
	b.expect(http.MethodPost, apitype.PathSilence, apitype.SilenceRequest{ID: id, Seconds: 120}, http.StatusOK, &apitype.Silence{})
}

const logLineInStatus = "a line of the log"

func (b *fixture) createDegraded(name string) {
	b.t.Helper()
	b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Phase, a.Status.Message = v1alpha1.PhaseDegraded, logLineInStatus
	})
}

// receiver is a webhook and a heartbeat service.
type receiver struct {
	dir            string
	down           atomic.Bool
	refused, beats atomic.Int64
	mu             sync.Mutex
	events         []string
}

func newReceiver(t *testing.T) *receiver {
	r := &receiver{dir: t.TempDir()}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		var m notify.Message
		switch body, _ := io.ReadAll(req.Body); {
		case req.Method == http.MethodGet:
			r.beats.Add(1)
		case r.down.Load():
			r.refused.Add(1)
			http.Error(w, canary, http.StatusServiceUnavailable)
		case json.Unmarshal(body, &m) != nil || strings.Contains(string(body), logLineInStatus):
			t.Errorf("received %s", body)
		default:
			r.record(m)
		}
	}))
	t.Cleanup(server.Close)
	for _, key := range []string{"webhook", "heartbeat"} {
		if err := os.WriteFile(filepath.Join(r.dir, key), []byte(server.URL+"/"+canary), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

func (r *receiver) record(m notify.Message) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m.Test {
		r.events = append(r.events, "test")
	}
	for _, p := range m.Started {
		r.events = append(r.events, "+"+p.ID)
	}
	for _, end := range m.Ended {
		r.events = append(r.events, "-"+end.ID)
	}
	r.events = slices.DeleteFunc(r.events, func(event string) bool { return strings.Contains(event, "capabilit") })
}

func (r *receiver) configure(o *portal.Options) {
	o.Health.SecretDir, o.Health.Delay = r.dir, time.Second
}

func (r *receiver) await(b *fixture, want ...string) {
	b.t.Helper()
	b.eventually(fmt.Sprint("the receiver has ", want), func() error {
		r.mu.Lock()
		defer r.mu.Unlock()
		if !slices.Equal(r.events, want) {
			return fmt.Errorf("it has %q", r.events)
		}
		return nil
	})
}

func (b *fixture) awaitIncrease(what string, counter *atomic.Int64, by int64) {
	b.t.Helper()
	target := counter.Load() + by
	b.eventually(what, func() error {
		if n := counter.Load(); n < target {
			return fmt.Errorf("%d of %d", n, target)
		}
		return nil
	})
}

func TestNotifications_TwoReplicasSendOnce(t *testing.T) {
	t.Parallel()
	b, to := newFixture(t), newReceiver(t)
	replicas, stops := map[string]*fixture{}, map[string]func(){}
	for _, name := range []string{"one", "two"} {
		replicas[name] = b.replica(to.configure, func(o *portal.Options) {
			leases := coordinationv1client.NewForConfigOrDie(configOver(b.transport))
			o.Election = &portal.Election{Leases: leases, Identity: name, Lease: time.Minute, Renew: 40 * time.Second, Retry: 200 * time.Millisecond}
		})
		stops[name] = replicas[name].run()
	}
	const id = "addon-degraded/notes"
	to.down.Store(true)
	b.createDegraded("notes")
	for _, replica := range replicas {
		replica.awaitProblems(id, "notifications-failing/zae")
	}
	beats := to.beats.Load()
	b.awaitIncrease("the delivery is retried", &to.refused, 3)
	if more := to.beats.Load() - beats; more > 1 {
		t.Errorf("%d heartbeats were sent while messages failed", more)
	}
	to.down.Store(false)
	to.await(b, "+"+id)
	replicas["one"].awaitProblems(id)
	b.must(replicas["two"].bodyContains("/metrics", `zae_problem{kind="addon-degraded",name="notes",severity="warning",silenced="false"} 1`))

	stops[b.holder()]()
	b.awaitIncrease("the other replica takes over", &to.beats, 3)
	b.setStatus("notes", planned)
	to.await(b, "+"+id, "-"+id)
}

func TestNotifications_Test(t *testing.T) {
	t.Parallel()
	b, to := newFixture(t), newReceiver(t)
	b.expectRejected(http.MethodPost, apitype.PathTestNotification, nil, http.StatusBadRequest, "invalid")
	b = b.replica(to.configure)
	b.expect(http.MethodPost, apitype.PathTestNotification, nil, http.StatusOK, &apitype.TestNotification{})
	to.await(b, "test")
	to.down.Store(true)
	if p := b.expectRejected(http.MethodPost, apitype.PathTestNotification, nil, http.StatusBadRequest, "invalid"); !strings.Contains(p.Detail, "status 503") {
		t.Errorf("got %+v", p)
	}
	b.must(os.RemoveAll(to.dir))
	b.wantCheck("notifications", apitype.CheckWarning, "cannot be delivered")
	b.must(b.bodyContains(apitype.PathProblems, "Create the Secret"))
}

func TestProblems_IdleServerSendsNoRequests(t *testing.T) {
	t.Parallel()
	to := newReceiver(t)
	b := newFixture(t, to.configure, newFakeIngress(t).configure)
	b.createDegraded("notes")
	b.run()
	to.await(b, "+addon-degraded/notes")
	var last atomic.Pointer[http.Request]
	b.transport.intercept(func(r *http.Request) *http.Response {
		last.Store(r)
		return nil
	})
	b.eventually("two heartbeats and a list need no request", func() error {
		b.awaitIncrease("the heartbeat continues", &to.beats, 2)
		b.awaitProblems("addon-degraded/notes")
		if r := last.Swap(nil); r != nil {
			return fmt.Errorf("%s %s", r.Method, r.URL)
		}
		return nil
	})

	t.Log("if the state is deleted, the problem is sent again")
	b.must(b.cluster.Delete(t.Context(), &corev1.ConfigMap{Namespace: b.namespace, Name: health.StateName}))
	to.await(b, "+addon-degraded/notes", "+addon-degraded/notes")
}

// fakeIngress serves zae's public address on loopback.
type fakeIngress struct {
	url      string
	closed   atomic.Bool
	requests atomic.Int64
}

func newFakeIngress(t *testing.T) *fakeIngress {
	ingress := &fakeIngress{}
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		ingress.requests.Add(1)
		if ingress.closed.Load() {
			panic(http.ErrAbortHandler)
		}
	}))
	t.Cleanup(server.Close)
	ingress.url = server.URL
	return ingress
}

func (i *fakeIngress) configure(o *portal.Options) {
	o.PublicOrigin = i.url
	o.Health.Address = true
}

func TestProblems_PublicAddress(t *testing.T) {
	t.Parallel()
	const id = "address-unreachable/zae"
	to := newReceiver(t)
	ingress := newFakeIngress(t)
	b := newFixture(t, to.configure, ingress.configure)

	t.Log("an address that has never answered is not a problem")
	ingress.closed.Store(true)
	stop := b.run()
	b.awaitIncrease("the address is probed", &ingress.requests, 2)
	b.wantCheck("address", apitype.CheckUnknown, "not monitored")
	b.awaitProblems()
	ingress.closed.Store(false)
	b.awaitIncrease("the address is probed", &ingress.requests, 3)
	b.wantCheck("address", apitype.CheckOK, "answers")

	t.Log("a restarted server remembers that it has")
	stop()
	ingress.closed.Store(true)
	b = b.replica(to.configure, ingress.configure)
	b.run()
	b.awaitProblems(id)
	beats := to.beats.Load()
	to.await(b, "+"+id)
	b.awaitIncrease("the address is probed", &ingress.requests, 2)
	b.wantCheck("address", apitype.CheckFailed, "does not respond")
	if to.beats.Load() != beats {
		t.Error("the heartbeat continued")
	}
	ingress.closed.Store(false)
	to.await(b, "+"+id, "-"+id)
	b.awaitIncrease("the heartbeat resumes", &to.beats, 1)
}

func TestProblems_AFailedServiceAndItsAddonAreOneMessage(t *testing.T) {
	t.Parallel()
	const id = "service-not-ready/postgres/main"
	to := newReceiver(t)
	b := newServicesFixture(t).replica(to.configure)
	service := &servicesv1.PostgresCluster{Namespace: b.namespace, Name: "main"}
	b.must(b.cluster.Create(t.Context(), service))
	service.Status.Phase = servicesv1.PhaseProgressing
	service.Status.UsedBy = []string{"addon/notes"}
	for _, name := range []string{servicesv1.ConditionDegraded, servicesv1.ConditionUnavailable} {
		meta.SetStatusCondition(&service.Status.Conditions, metav1.Condition{Type: name, Status: metav1.ConditionTrue, Reason: "CrashLoopBackOff"})
	}
	b.must(b.cluster.Status().Update(t.Context(), service))
	b.createDegraded("notes")
	b.run()
	b.awaitProblems("addon-degraded/notes", id)
	b.must(b.bodyContains(chartPath("notes")+"?usage=true", "people cannot use their data in notes"))
	to.await(b, "+"+id)
}

func TestProblems_Silence(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	const id = "addon-degraded/notes"
	b.expectRejected(http.MethodPost, apitype.PathSilence, apitype.SilenceRequest{ID: id, Seconds: 1}, http.StatusNotFound, "not-found")
	b.createDegraded("notes")
	for _, invalid := range []apitype.SilenceRequest{{ID: id}, {ID: id, Seconds: 1 << 50}, {ID: id, Forever: true}} {
		b.expectRejected(http.MethodPost, apitype.PathSilence, invalid, http.StatusBadRequest, "invalid")
	}
	b.silence(id)
	b.replica().awaitProblems()
	b.wantCheck("addons", apitype.CheckWarning, "addon notes is degraded")
	b.skew.Add(int64(121 * time.Second))
	b.awaitProblems(id)
	b.silence(id)
	b.expect(http.MethodPost, apitype.PathUnsilence, apitype.UnsilenceRequest{ID: id}, http.StatusOK, &apitype.Silence{})
	b.awaitProblems(id)
}

func TestProblems_DataWithoutBackups(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createExample()
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.VolumeClaims = []string{"data"} })
	const id = "no-backup/example"
	b.awaitProblems(id)
	b.must(b.bodyContains(chartPath("example"), "backups are off"))
	b.expect(http.MethodPost, apitype.PathSilence, apitype.SilenceRequest{ID: id, Forever: true}, http.StatusOK, &apitype.Silence{})
	b.awaitProblems()
	if doc := b.getExample(); doc.BackupWarning != "" || doc.Generation != 1 {
		t.Errorf("after the admin's decision: %+v", doc)
	}
	b.expect(http.MethodPost, apitype.PathUnsilence, apitype.UnsilenceRequest{ID: id}, http.StatusOK, &apitype.Silence{})
	b.awaitProblems(id)
}

func TestProblems_UnsavedPeopleDoNotFailTheCheck(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createExample()
	failure := &v1alpha1.TaskFailure{Since: metav1.Now(), Reason: v1alpha1.BackupUnreachable}
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Backups = &v1alpha1.AddonBackups{Repository: v1alpha1.RepositoryHealth{SyncFailure: failure}}
	})
	b.awaitProblems("people-unsaved/repository")
	b.wantCheck("backups", apitype.CheckWarning, "changes to people")
}

func TestProblems_FollowWatches(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.run()
	service := &servicesv1.PostgresCluster{Namespace: b.namespace, Name: "main"}
	b.must(b.cluster.Create(t.Context(), service))
	service.Status.Phase = servicesv1.PhaseBlocked
	b.must(b.cluster.Status().Update(t.Context(), service))
	lease := &coordinationv1.Lease{Namespace: b.namespace, Name: "zae-operator"}
	b.must(b.cluster.Create(t.Context(), lease))
	b.awaitProblems("component-down/zae-operator", "service-not-ready/postgres/main")
	b.must(b.cluster.Delete(t.Context(), service))
	b.must(b.cluster.Delete(t.Context(), lease))
	b.awaitProblems()

	t.Log("a part that must be installed and cannot be read is unknown")
	b.replica(func(o *portal.Options) { o.Health.Templates = true }).awaitProblems("not-examined/templates", "not-examined/zae-templates")
}

func TestProblems_ExpiringToken(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.token = b.issuer.token(map[string]any{"exp": time.Now().Add(1000 * time.Hour).Unix()})
	token := decoded[apitype.Token](b, b.do(http.MethodPost, apitype.PathTokens, apitype.TokenRequest{Name: "ci", Role: "admin", Days: 1}))
	b.awaitProblems()
	b.skew.Add(int64(20 * time.Hour))
	b.awaitProblems("token-expiring/" + token.ID)
	b.must(b.do(http.MethodDelete, apitype.PathTokens+"/"+token.ID, nil).wantStatus(http.StatusOK))
	b.awaitProblems()
}

// Two servers with different dates stand in for the upgrade that the next step asks for.
func TestProblems_OldRelease(t *testing.T) {
	t.Parallel()
	b, to := newFixture(t), newReceiver(t)
	release := func(days int) *fixture {
		return b.replica(to.configure, func(o *portal.Options) { o.Health.PinnedAt = time.Now().AddDate(0, 0, -days) })
	}
	const id = "release-old/zae"
	old, upgraded := release(91), release(89)
	stop := old.run()
	old.awaitProblems(id)
	to.await(b, "+"+id)
	stop()
	upgraded.run()
	upgraded.awaitProblems()
	to.await(b, "+"+id, "-"+id)
}
