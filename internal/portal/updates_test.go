package portal_test

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/charttest"
)

const autoUpdatePath = apitype.PathAddonCharts + "/example/auto-update"

// updateFixture has the addon example at 1.2.0, its registry, and a fake operator that answers previews.
type updateFixture struct {
	*fixture
	charts           *charttest.Registry
	options          func(*portal.Options)
	registryRequests atomic.Int64
	plans            sync.Map // version → v1alpha1.Plan
}

func newUpdateFixture(t *testing.T, interval time.Duration) *updateFixture {
	t.Helper()
	u := &updateFixture{charts: charttest.Serve(t)}
	forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: u.charts.Host})
	forward.Transport = &http.Transport{DisableKeepAlives: true}
	counted := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		u.registryRequests.Add(1)
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(counted.Close)
	host, resolve := counted.Listener.Addr().String(), resolving(map[string]*primary{"example": newPrimary(t, `{"service":"example"}`)})
	u.options = func(o *portal.Options) {
		resolve(o)
		o.LoopbackRegistries, o.UpdateInterval = []string{host}, interval
	}
	u.fixture = newFixture(t, u.options)
	u.publish("1.2.0", v1alpha1.Plan{})
	u.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "oci://" + host + "/charts/example", Version: "1.2.0"}})
	u.apply(v1alpha1.PhaseReady)
	u.answerPreviews()
	return u
}

func digestOfVersion(version string) string { return fmt.Sprintf("sha256:%064x", version) }

func (u *updateFixture) publish(version string, plan v1alpha1.Plan) {
	plan.Chart.Version, plan.Chart.Digest = version, digestOfVersion(version)
	plan.Comparison = cmp.Or(plan.Comparison, &v1alpha1.Comparison{Harmless: true})
	u.plans.Store(version, plan)
	u.charts.PushArchive("example", version, []byte("no chart is read"))
}

func (u *updateFixture) answerPreviews() {
	ctx, cancel := context.WithCancel(u.t.Context())
	previews, err := server.admin.Watch(ctx, &v1alpha1.ZaentrumAddonPreviewList{}, client.InNamespace(u.namespace))
	u.must(err)
	var done sync.WaitGroup
	done.Go(func() {
		for event := range previews.ResultChan() {
			if p, ok := event.Object.(*v1alpha1.ZaentrumAddonPreview); ok && !p.Complete() {
				plan, _ := u.plans.Load(p.Spec.Proposed.Chart.Version)
				p.Status = v1alpha1.PreviewStatus{ObservedGeneration: p.Generation, Phase: v1alpha1.PhasePlanned, Plan: new(plan.(v1alpha1.Plan))}
				_ = server.admin.Status().Update(ctx, p) // the preview may be gone
			}
		}
	})
	u.t.Cleanup(func() {
		cancel()
		done.Wait()
	})
}

// apply reports the current spec as deployed, as the operator would.
func (u *updateFixture) apply(phase v1alpha1.Phase) {
	u.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		version := a.Spec.Chart.Version
		a.Status.Plan.Chart.Version, a.Status.Plan.Chart.Digest = version, digestOfVersion(version)
		a.Status.Phase, a.Status.Message, a.Status.LastAppliedChart.Digest = phase, string(phase), digestOfVersion(version)
		if history := a.Status.History; len(history) == 0 || history[0].Chart.Version != version {
			a.Status.History = slices.Insert(history, 0, v1alpha1.Installation{
				Revision: int64(len(history) + 1), Chart: *a.Status.LastAppliedChart, InstalledAt: metav1.Now(), Generation: a.Generation, Ready: phase == v1alpha1.PhaseReady,
			})
		}
	})
}

func (u *updateFixture) optIn(policy string) {
	u.t.Helper()
	u.expect(http.MethodPut, autoUpdatePath, policy, http.StatusOK, &apitype.WriteAnswer{})
}

// waitUpdate waits until the list shows an update whose version, state and message start with want.
func (u *updateFixture) waitUpdate(want string) {
	u.t.Helper()
	u.eventually("the list shows the update "+want, func() error {
		var list apitype.Addons
		u.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &list)
		got := "none"
		if update := list.Addons[0].Update; update != nil {
			got = fmt.Sprintf("%s %s %s", update.Version, update.State, update.Message)
		}
		if !strings.HasPrefix(got, want) {
			return fmt.Errorf("got %s", got)
		}
		return nil
	})
}

// waitChart waits until the spec has a version and a digest. It advances the clock, since verdicts take seconds.
func (u *updateFixture) waitChart(version, digest string) {
	u.t.Helper()
	u.eventually("the spec has version "+version, func() error {
		a := u.addon("example")
		if a.Spec.Suspend {
			u.t.Fatal("the addon was suspended")
		}
		if a.Spec.Chart.Version == version && a.Spec.Chart.Digest == digest {
			return nil
		}
		if a.AtomicPending() && u.skew.Load() < int64(30*time.Second) {
			u.skew.Add(int64(500 * time.Millisecond))
		}
		return fmt.Errorf("got %+v, %v", a.Spec.Chart, a.Annotations)
	})
}

// waitPlanned waits until the result of planning a version is stored.
func (u *updateFixture) waitPlanned(version string) {
	u.t.Helper()
	u.eventually("version "+version+" is planned", func() error {
		if status := u.addon("example").Annotations[v1alpha1.AnnotationAutoUpdateStatus]; !strings.Contains(status, `"`+version+`"`) {
			return fmt.Errorf("got %s", status)
		}
		return nil
	})
}

// waitChecks waits until the registry has been checked several more times.
func (u *updateFixture) waitChecks() {
	u.t.Helper()
	target := u.registryRequests.Load() + 16
	u.eventually("the registry is checked again", func() error {
		if n := u.registryRequests.Load(); n < target {
			return fmt.Errorf("%d of %d requests", n, target)
		}
		return nil
	})
}

// wantOutcomes waits until the audit log, the events and the replicas' metrics each have exactly these outcomes.
func (u *updateFixture) wantOutcomes(replicas []*fixture, want ...string) {
	u.t.Helper()
	slices.Sort(want)
	u.eventually("each outcome is reported once", func() error {
		var log apitype.Audit
		var events apitype.EventLog
		u.expect(http.MethodGet, apitype.PathAudit, nil, http.StatusOK, &log)
		u.expect(http.MethodGet, chartPath("example")+"/event-log", nil, http.StatusOK, &events)
		got := map[string][]string{"audit log": nil, "events": nil, "metrics": nil}
		for _, entry := range log.Entries {
			if outcome, ok := strings.CutPrefix(entry.Verb, "autoUpdate"); ok {
				got["audit log"] = append(got["audit log"], outcome)
			}
		}
		for _, event := range events.Events {
			got["events"] = append(got["events"], strings.TrimPrefix(event.Reason, "AutoUpdate"))
		}
		for _, replica := range replicas {
			for line := range strings.Lines(string(replica.do(http.MethodGet, "/metrics", nil).body)) {
				var outcome string
				var n int
				if _, err := fmt.Sscanf(line, "zae_portal_auto_updates_total{outcome=%q} %d", &outcome, &n); err == nil {
					got["metrics"] = append(got["metrics"], slices.Repeat([]string{outcome}, n)...)
				}
			}
		}
		for where, outcomes := range got {
			if slices.Sort(outcomes); !slices.Equal(outcomes, want) {
				return fmt.Errorf("the %s: got %v, want %v", where, outcomes, want)
			}
		}
		return nil
	})
}

// wantIdle fails if the server sends a Kubernetes request while it checks the registry several times.
func (u *updateFixture) wantIdle() {
	u.t.Helper()
	u.waitChecks() // another replica may still be losing the race for the last write
	u.transport.intercept(func(r *http.Request) *http.Response {
		u.t.Errorf("an idle addon caused %s %s", r.Method, r.URL)
		return nil
	})
	u.waitChecks()
	u.transport.intercept(nil)
}

var dropsClaim = v1alpha1.Plan{DeletesData: []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "data"}}}

func TestAutoUpdate_TwoReplicasActOnce(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, 100*time.Millisecond)
	replicas := []*fixture{u.fixture, u.replica(u.options)}
	stop := u.run()
	replicas[1].run()
	u.optIn(`{"range":"^1"}`)
	u.publish("2.0.0", v1alpha1.Plan{})
	u.waitUpdate("2.0.0 Available outside the automatic range ^1")

	u.publish("1.3.0", v1alpha1.Plan{})
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.waitUpdate("1.3.0 Installing")
	u.apply(v1alpha1.PhaseReady)
	u.waitChart("1.3.0", "")
	u.apply(v1alpha1.PhaseReady)
	u.wantOutcomes(replicas, "Started", "Installed")

	u.publish("1.4.0", v1alpha1.Plan{})
	u.waitChart("1.4.0", digestOfVersion("1.4.0"))
	u.apply(v1alpha1.PhaseDegraded)
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.apply(v1alpha1.PhaseReady)
	u.waitChart("1.3.0", "")
	u.apply(v1alpha1.PhaseReady)
	u.waitUpdate("1.4.0 NeedsReview it was rolled back because it failed: Degraded; see: zae addon logs example --previous")
	u.waitChecks()

	u.publish("1.5.0", dropsClaim)
	u.waitUpdate("1.5.0 NeedsReview it deletes data: PersistentVolumeClaim/data")
	u.wantOutcomes(replicas, "Started", "Installed", "Started", "RolledBack", "Held")
	u.wantIdle()
	u.waitChart("1.3.0", "")
	if metrics := string(u.do(http.MethodGet, "/metrics", nil).body); !strings.Contains(metrics, `zae_portal_update_needs_review{name="example",reason="DeletesData"} 1`) {
		t.Error("the held version has no metric")
	}

	// A new process does not plan the held version again.
	stop()
	restarted := u.replica(u.options)
	u.transport.takeWrites()
	restarted.run()
	u.waitChecks()
	if writes := u.transport.takeWrites(); len(writes) > 0 {
		t.Errorf("a restart wrote %v", writes)
	}
}

var movesMount = v1alpha1.Plan{Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{{ID: "mount-changed", Message: "the mount moves"}}}}

func (u *updateFixture) wantChoice(want apitype.VersionChoice) {
	u.t.Helper()
	var updates apitype.Updates
	u.expect(http.MethodGet, apitype.PathUpdates, nil, http.StatusOK, &updates)
	if got := updates.Addons[0].Choice; fmt.Sprint(got) != fmt.Sprint(&want) {
		u.t.Errorf("the choice is %+v, want %+v", got, want)
	}
}

func TestAutoUpdate_FallsBackBelowHeldVersion(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, 100*time.Millisecond)
	u.publish("1.2.1", v1alpha1.Plan{})
	u.publish("1.2.2", v1alpha1.Plan{})
	u.publish("1.3.0", movesMount)
	u.publish("2.0.0", v1alpha1.Plan{})
	u.optIn(`{"range":"^1"}`)
	u.run()
	u.waitChart("1.2.2", digestOfVersion("1.2.2"))
	u.apply(v1alpha1.PhaseReady)
	u.waitChart("1.2.2", "")
	u.apply(v1alpha1.PhaseReady)
	u.waitUpdate("1.3.0 NeedsReview it is not known to be harmless: the mount moves")
	u.wantChoice(apitype.VersionChoice{Held: "1.3.0", OutOfRange: "2.0.0"})
	if auto := u.getExample().AutoUpdate; auto.Last.Version != "1.2.2" || auto.Review.Reason != apitype.HeldDiffers || auto.Review.Difference != "mount-changed" {
		t.Errorf("the last outcome is %+v, and the review %+v", auto.Last, auto.Review)
	}

	// The patches before one that failed are not tried.
	u.postExample("suspend")
	u.publish("1.2.3", v1alpha1.Plan{})
	u.publish("1.2.4", v1alpha1.Plan{})
	u.postExample("resume")
	u.apply(v1alpha1.PhaseReady)
	u.waitChart("1.2.4", digestOfVersion("1.2.4"))
	u.apply(v1alpha1.PhaseDegraded)
	for _, digest := range []string{digestOfVersion("1.2.2"), ""} {
		u.waitChart("1.2.2", digest)
		u.apply(v1alpha1.PhaseReady)
	}
	u.waitChecks()
	u.wantChoice(apitype.VersionChoice{Held: "1.3.0", OutOfRange: "2.0.0"})
	u.wantOutcomes([]*fixture{u.fixture}, "Held", "Started", "Installed", "Started", "RolledBack")
}

func TestAutoUpdate_MinimumAge(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, 100*time.Millisecond)
	u.publish("1.2.1", v1alpha1.Plan{})
	u.publish("1.2.2", v1alpha1.Plan{})
	u.optIn(`{"range":"^1","minAgeSeconds":7200}`)
	u.run()
	u.waitUpdate("1.2.2 Scheduled after the minimum age of 2h")
	u.waitPlanned("1.2.1")
	u.wantChoice(apitype.VersionChoice{})

	// Neither a younger version nor a republished one delays a version that is old enough.
	u.skew.Add(int64(time.Hour))
	u.publish("1.2.3", v1alpha1.Plan{})
	u.waitPlanned("1.2.3")
	u.plans.Store("1.2.2", v1alpha1.Plan{Chart: v1alpha1.PlanChart{Digest: digestA}, Comparison: &v1alpha1.Comparison{Harmless: true}})
	u.skew.Add(int64(time.Hour + time.Second))
	u.waitChart("1.2.1", digestOfVersion("1.2.1"))
}

func TestAutoUpdate_ReportsInterruptedUpdateUntilHealthy(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, time.Hour)
	u.publish("1.3.0", v1alpha1.Plan{})
	u.optIn(`{"range":"^1"}`)
	u.run()
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.patchExample(`{"values":{"a":1}}`)
	u.apply(v1alpha1.PhaseInstalling)
	u.waitUpdate("1.3.0 NeedsReview the addon was changed during the update")
	u.waitChart("1.3.0", "")
	u.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.History[0].Ready = true })
	u.waitUpdate("none")
}

// Earlier releases stored a hold only as the last outcome.
func TestAutoUpdate_KeepsHoldOfEarlierRelease(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, 100*time.Millisecond)
	u.publish("1.3.0", v1alpha1.Plan{})
	a := u.addon("example")
	a.Annotations = map[string]string{
		v1alpha1.AnnotationAutoUpdate:       `{"range":"^1"}`,
		v1alpha1.AnnotationAutoUpdateStatus: `{"last":{"version":"1.3.0","outcome":"Held","reason":"NewWarning","message":"it adds a warning","time":"2026-01-01T00:00:00Z"},"generation":1}`,
	}
	u.must(u.cluster.Update(t.Context(), a))
	u.run()
	u.waitUpdate("1.3.0 NeedsReview it adds a warning")
	u.wantIdle()
	u.optIn(`{"range":"^1"}`)
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
}

func TestAutoUpdate_SkipsAndWaits(t *testing.T) {
	t.Parallel()
	closed := time.Now().UTC().Add(6*time.Hour).Format("15:04") + "-" + time.Now().UTC().Add(7*time.Hour).Format("15:04")
	edit := func(change func(*v1alpha1.ZaentrumAddon)) func(*updateFixture) {
		return func(u *updateFixture) {
			a := u.addon("example")
			change(a)
			u.must(u.cluster.Update(u.t.Context(), a))
		}
	}
	for name, tc := range map[string]struct {
		prepare      func(*updateFixture)
		window, want string
	}{
		"suspended":      {prepare: func(u *updateFixture) { u.postExample("suspend") }, want: "Available the addon is suspended"},
		"pending change": {prepare: func(u *updateFixture) { u.patchExample(`{"values":{"a":1},"suspend":true}`) }, want: "Available the addon has a pending change"},
		"GitOps": {
			prepare: edit(func(a *v1alpha1.ZaentrumAddon) {
				a.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "apps"}
			}),
			want: "Available the addon is managed by Flux",
		},
		"unhealthy":     {prepare: func(u *updateFixture) { u.apply(v1alpha1.PhaseDegraded) }, want: "Available the addon is not Ready"},
		"closed window": {prepare: func(*updateFixture) {}, window: closed, want: "Scheduled in the window " + closed},
		"rolled back by an admin": {
			prepare: func(u *updateFixture) {
				for _, version := range []string{"1.3.0", "1.2.0"} {
					edit(func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = version })(u)
					u.apply(v1alpha1.PhaseReady)
				}
			},
			want: "NeedsReview it was installed before and rolled back",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			u := newUpdateFixture(t, 100*time.Millisecond)
			tc.prepare(u)
			u.optIn(`{"range":"*","window":"` + tc.window + `"}`)
			generation := u.addon("example").Generation
			u.publish("1.3.0", v1alpha1.Plan{})
			u.run()
			u.waitUpdate("1.3.0 " + tc.want)
			if !strings.HasPrefix(tc.want, "Available") {
				u.waitPlanned("1.3.0")
			}
			u.wantIdle()
			if a := u.addon("example"); a.Generation != generation {
				t.Errorf("the spec changed to %+v", a.Spec)
			}
			if tc.window != "" {
				u.skew.Add(int64(6*time.Hour + time.Minute))
				u.waitChart("1.3.0", digestOfVersion("1.3.0"))
			}
		})
	}
}

func TestAutoUpdate_LateSignatureThenInterruption(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, 100*time.Millisecond)
	u.optIn(`{"range":"*"}`)
	u.publish("1.3.0", v1alpha1.Plan{Chart: v1alpha1.PlanChart{Signature: &v1alpha1.ChartSignature{Message: "it is not signed"}}})
	u.run()
	u.waitUpdate("1.3.0 NeedsReview it does not satisfy the trust policy: it is not signed")
	u.waitChecks()
	u.publish("1.3.0", v1alpha1.Plan{Chart: v1alpha1.PlanChart{Signature: &v1alpha1.ChartSignature{Verified: true}}})
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.postExample("suspend")
	u.wantOutcomes([]*fixture{u.fixture}, "Held", "Started", "Interrupted")
	if doc := u.getExample(); !doc.KeepSuspended {
		t.Error("the update ended the admin's suspension")
	}
}

func TestAutoUpdate_Policy(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, time.Hour)
	for _, body := range []string{`{}`, `{"range":"newest"}`, `{"range":"*","window":"at night"}`, `{"range":"*","timeoutSeconds":-1}`, `{"range":"*","minAgeSeconds":-1}`} {
		u.expectRejected(http.MethodPut, autoUpdatePath, body, http.StatusBadRequest, "invalid")
	}
	u.createAddon("link", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "https://charts.example.org/link.tgz"}})
	u.expectRejected(http.MethodPut, chartPath("link")+"/auto-update", `{"range":"*"}`, http.StatusBadRequest, "invalid")

	u.optIn(`{"range":"^1.2","window":"Sat  02:00-05:00"}`)
	want := apitype.AutoUpdate{Range: "^1.2", Window: "Sat 02:00-05:00"}
	if doc := u.getExample(); doc.AutoUpdate == nil || *doc.AutoUpdate != want || doc.Generation != 1 {
		t.Errorf("got %+v at generation %d, want %+v at generation 1", doc.AutoUpdate, doc.Generation, want)
	}
	u.expect(http.MethodDelete, autoUpdatePath, nil, http.StatusOK, &apitype.WriteAnswer{})
	if got := u.getExample().AutoUpdate; got != nil {
		t.Errorf("automatic updates are still on: %+v", got)
	}
}

func TestUpdates_OnlyTheCheckContactsTheRegistry(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, time.Hour)
	u.publish("1.3.0", v1alpha1.Plan{})
	u.waitUpdate("none")
	if n := u.registryRequests.Load(); n != 0 {
		t.Errorf("the list sent %d registry requests before the first check", n)
	}
	var updates apitype.Updates
	u.expect(http.MethodGet, apitype.PathUpdates, nil, http.StatusOK, &updates)
	if len(updates.Addons) != 1 || updates.Addons[0].Update.Latest != "1.3.0" || updates.Addons[0].DeployedVersion != "1.2.0" {
		t.Fatalf("got %+v, want an update from 1.2.0 to 1.3.0", updates)
	}
	checked := u.registryRequests.Load()
	u.skew.Add(int64(2 * time.Minute)) // past every cache's lifetime
	u.waitUpdate("1.3.0 Available")
	if n := u.registryRequests.Load() - checked; n != 0 {
		t.Errorf("the list sent %d registry requests after the check", n)
	}

	var catalog apitype.Catalog
	u.expect(http.MethodGet, apitype.PathCatalog+"?q=example", nil, http.StatusOK, &catalog)
	u.expectProblem(u.do(http.MethodGet, apitype.PathCatalogChart+"?name=example", nil), http.StatusNotFound, "not-found")
}

func TestUpdates_KeepPreviousVersionWhileUndecided(t *testing.T) {
	t.Parallel()
	u := newUpdateFixture(t, time.Hour)
	u.publish("1.3.0", v1alpha1.Plan{})
	u.optIn(`{"range":"^1"}`)
	u.run()
	u.waitChart("1.3.0", digestOfVersion("1.3.0"))
	u.apply(v1alpha1.PhaseInstalling)
	u.eventually("the list has the applied version", func() error {
		var list apitype.Addons
		if u.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &list); list.Addons[0].DeployedVersion != "1.3.0" {
			return fmt.Errorf("got %+v", list.Addons[0])
		}
		return nil
	})
	var updates apitype.Updates
	u.expect(http.MethodGet, apitype.PathUpdates, nil, http.StatusOK, &updates)
	if got := updates.Addons[0]; got.DeployedVersion != "1.2.0" || got.Update.Version != "1.3.0" || got.Update.State != apitype.UpdateInstalling {
		t.Errorf("got %s to %+v, want 1.2.0 to 1.3.0, installing", got.DeployedVersion, got.Update)
	}
}
