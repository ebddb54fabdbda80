package portal_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
)

// primary is the server behind an addon's primary Service.
type primary struct {
	server  *httptest.Server
	mu      sync.Mutex
	handler http.HandlerFunc
	hosts   map[string]bool
	reads   int
}

func newPrimary(t *testing.T, manifest string) *primary {
	t.Helper()
	p := &primary{hosts: map[string]bool{}}
	p.serve(manifest)
	p.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		answer := p.handler
		p.hosts[r.Host] = true
		p.reads++
		p.mu.Unlock()
		answer(w, r)
	}))
	t.Cleanup(p.server.Close)
	return p
}

func (p *primary) address() string { return strings.TrimPrefix(p.server.URL, "http://") }

func (p *primary) serve(manifest string) {
	p.serveWith(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != appmanifest.WellKnownPath || r.Method != http.MethodGet || r.Header.Get("Authorization") != "" {
			w.WriteHeader(http.StatusTeapot)
			return
		}
		_, _ = w.Write([]byte(manifest))
	})
}

func (p *primary) serveWith(answer http.HandlerFunc) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handler = answer
}

func (p *primary) count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.reads
}

// resolving maps Service names to fake primaries and shortens the retry interval.
func resolving(primaries map[string]*primary) func(*portal.Options) {
	return func(o *portal.Options) {
		o.Resolve = map[string]string{}
		for name, p := range primaries {
			o.Resolve[name] = p.address()
		}
		o.RetryInterval = 20 * time.Millisecond
		o.RefreshInterval = time.Hour
	}
}

func (b *fixture) waitForRegistration(name string, registered bool, message string) {
	b.t.Helper()
	b.eventually("registration of "+name, func() error {
		var got apitype.AddonChart
		b.expect(http.MethodGet, chartPath(name), nil, http.StatusOK, &got)
		if got.Registered != registered || (message == "") != (got.RegistrationError == "") || !strings.Contains(got.RegistrationError, message) {
			return fmt.Errorf("registered %t: %q", got.Registered, got.RegistrationError)
		}
		return nil
	})
}

const exampleManifest = `{"service":"example","kind":"addon","version":"1","ui":{"console":true,"app":{"title":"Example"}}}`

func TestRegistration_Lifecycle(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, exampleManifest)
	b := newFixture(t, resolving(map[string]*primary{"example": p}))
	stop := b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { planned(a); a.Status.Phase = v1alpha1.PhaseInstalling })
	b.setStatus("example", running)
	b.waitForRegistration("example", true, "")
	addon, err := b.db.Addon(t.Context(), "example")
	b.must(err)
	want := &store.Addon{
		Key: "example", Source: store.SourceChart, Chart: store.Chart{Ref: exampleRef, Version: "1.2.0", Digest: digestA},
		Title: "Example", Version: "1", Manifest: []byte(`{"service":"example","kind":"addon","version":"1","ui":{"app":{"title":"Example"},"console":true}}`),
		Components: []appmanifest.Component{{Name: "example", Workload: "example", Role: "primary"}}, RegisteredAt: addon.RegisteredAt,
	}
	if diff := cmp.Diff(want, addon); diff != "" {
		t.Error(diff)
	}
	apps, err := b.db.Apps(t.Context())
	b.must(err)
	if len(apps) != 1 || apps[0].ProxyURL != "http://example" || apps[0].BaseURL != "/portal/app/example" || apps[0].Addon != "example" {
		t.Errorf("apps %+v", apps)
	}
	if !p.hosts["example"] || len(p.hosts) != 1 {
		t.Errorf("asked as %v", p.hosts)
	}

	// A status change triggers a new fetch.
	reads := p.count()
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Components[0].Desired = 2 })
	b.eventually("the manifest is read again", func() error {
		if p.count() == reads {
			return errors.New("not yet")
		}
		return nil
	})

	// The registration is kept unchanged in every other phase.
	p.serve(`{"service":"example","version":"2"}`)
	for _, phase := range []v1alpha1.Phase{v1alpha1.PhasePlanned, v1alpha1.PhaseDegraded, v1alpha1.PhaseInstalling, v1alpha1.PhaseFailed} {
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Phase = phase })
	}
	time.Sleep(300 * time.Millisecond)
	if addon, err = b.db.Addon(t.Context(), "example"); err != nil || addon == nil || addon.Version != "1" {
		t.Errorf("%+v, %v", addon, err)
	}

	// The plan is for a different chart than the deployed one, so its primary annotation may not apply.
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { running(a); a.Status.Plan.Chart.Digest = digestB })
	time.Sleep(300 * time.Millisecond)
	if addon, err = b.db.Addon(t.Context(), "example"); err != nil || addon == nil || addon.Version != "1" {
		t.Errorf("%+v, %v", addon, err)
	}

	// Upgraded.
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Plan.Chart.Digest, a.Status.LastAppliedChart.Digest = digestB, digestB
	})
	b.eventually("the new version is registered", func() error {
		addon, err := b.db.Addon(t.Context(), "example")
		if err != nil || addon == nil || addon.Version != "2" || addon.Chart.Digest != digestB {
			return fmt.Errorf("%+v, %w", addon, err)
		}
		return nil
	})

	b.must(b.cluster.Delete(t.Context(), b.addon("example")))
	b.eventually("it is unregistered", func() error {
		if addon, err := b.db.Addon(t.Context(), "example"); addon != nil || err != nil {
			return fmt.Errorf("%+v, %w", addon, err)
		}
		return nil
	})
	stop()
}

// lateStore fails the first call of Sources, like a database that is still starting.
type lateStore struct {
	store.Store
	started atomic.Bool
}

func (s *lateStore) Sources(ctx context.Context) (map[string]store.Source, error) {
	if !s.started.Swap(true) {
		return nil, errors.New("the database is starting")
	}
	return s.Store.Sources(ctx)
}

func TestRegistration_CleansUpOnStart(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t, func(o *portal.Options) { o.Store = &lateStore{Store: o.Store} })
	for name, source := range map[string]store.Source{"gone": store.SourceChart, "byaddress": store.SourceAddress} {
		b.must(b.db.Register(t.Context(), store.Registration{
			Source: source, Manifest: &appmanifest.Manifest{Service: name}, Place: appmanifest.Place{ProxyURL: "http://" + name, Workload: name},
		}))
	}
	b.must(b.db.Fail(t.Context(), "never-was", "unreachable", time.Now()))
	b.run()
	b.eventually("deleted addons are unregistered", func() error {
		all, err := b.db.Addons(t.Context())
		failures, err2 := b.db.Failures(t.Context())
		if err != nil || err2 != nil || len(all) != 1 || all[0].Key != "byaddress" || len(failures) != 0 {
			return fmt.Errorf("%v, %v", all, failures)
		}
		return nil
	})
}

// manifestTimeoutFor shortens the timeout in the case that expects it to expire.
func manifestTimeoutFor(wantError string) func(*portal.Options) {
	return func(o *portal.Options) {
		if wantError == "timed out" {
			o.Timing.Timeouts.Manifest = shortTimeout
		}
	}
}

func TestRegistration_ReportsFailures(t *testing.T) {
	t.Parallel()
	elsewhere := newPrimary(t, exampleManifest)
	for name, tc := range map[string]struct {
		answer  http.HandlerFunc
		before  func(b *fixture)
		operate func(*v1alpha1.ZaentrumAddon)
		want    string
	}{
		"another service": {answer: serveText(`{"service":"other"}`), want: "service other does not match the addon name example; each copy must serve its own name"},
		"no manifest":     {answer: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNotFound) }, want: "returned HTTP 404"},
		"no JSON":         {answer: serveText("hello " + canary), want: "not valid JSON"},
		"HTML":            {answer: serveText("<html>" + canary), want: "returned HTML instead of a manifest"},
		"too large":       {answer: serveText(`{"service":"example","version":"` + strings.Repeat("x", 256<<10) + `"}`), want: "larger than 256 KiB"},
		"an invalid field": {
			answer: serveText(`{"service":"example","ui":{"tiles":[{"key":"a","target":"https://` + canary + `"}]}}`), want: "ui.tiles[0].target",
		},
		"redirected to another host": {answer: func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "http://"+elsewhere.address()+appmanifest.WellKnownPath, http.StatusFound)
		}, want: "redirected to another host or too many times"},
		"a redirect loop": {answer: func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "/again", http.StatusFound)
		}, want: "redirected to another host or too many times"},
		"no answer in time": {answer: func(_ http.ResponseWriter, r *http.Request) {
			<-r.Context().Done()
		}, want: "timed out"},
		"a platform service as workload": {
			answer: serveText(`{"service":"example","components":[{"name":"a","workload":"kafka","role":"primary"}]}`), want: "kafka is a platform service",
		},
		"another addon's workload, declared": {
			answer: serveText(`{"service":"example","components":[{"name":"a","workload":"other-web","role":"primary"}]}`),
			before: func(b *fixture) {
				b.must(b.db.Register(b.t.Context(), store.Registration{
					Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: "other"}, Place: appmanifest.Place{ProxyURL: "http://other-web", Workload: "other-web"},
				}))
			},
			want: "other-web belongs to addon other",
		},
		"another addon's workload, applied": {
			answer: serveText(`{"service":"example","components":[{"name":"a","workload":"neighbour","role":"primary"}]}`),
			before: func(b *fixture) {
				b.createAddon("neighbour", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
				b.setStatus("neighbour", func(a *v1alpha1.ZaentrumAddon) {
					planned(a)
					a.Status.Components = []v1alpha1.Component{{Name: "neighbour", Kind: "Deployment"}}
				})
			},
			want: "neighbour belongs to addon neighbour",
		},
		"a proxy key that is another addon's name": {
			answer: serveText(`{"service":"example","proxyKey":"neighbour"}`),
			before: func(b *fixture) {
				b.createAddon("neighbour", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
			},
			want: "proxyKey neighbour belongs to a chart addon",
		},
		"a name that is an address addon's": {
			answer: serveText(exampleManifest),
			before: func(b *fixture) {
				b.must(b.db.Register(b.t.Context(), store.Registration{
					Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: "example"}, Place: appmanifest.Place{ProxyURL: "http://elsewhere", Workload: "elsewhere"},
				}))
			},
			want: "belongs to an addon registered by address",
		},
		"a primary that is the platform's": {
			operate: func(a *v1alpha1.ZaentrumAddon) {
				running(a)
				a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary] = "portal-api"
			},
			want: "portal-api is a platform service",
		},
		"a primary that is no name": {
			operate: func(a *v1alpha1.ZaentrumAddon) {
				running(a)
				a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary] = "127.0.0.1"
			},
			want: "not a valid Service name",
		},
		"a primary that is unknown": {
			operate: func(a *v1alpha1.ZaentrumAddon) {
				running(a)
				a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary] = "no-such-service-anywhere"
			},
			want: "http://no-such-service-anywhere",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPrimary(t, exampleManifest)
			if tc.answer != nil {
				p.serveWith(tc.answer)
			}
			b := newMemoryFixture(t, manifestTimeoutFor(tc.want), resolving(map[string]*primary{"example": p}))
			if tc.before != nil {
				tc.before(b)
			}
			b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
			operate := tc.operate
			if operate == nil {
				operate = running
			}
			b.setStatus("example", operate)
			b.run()
			b.waitForRegistration("example", false, tc.want)
			if strings.Contains(name, "redirected to another host") && elsewhere.count() != 0 {
				t.Error("the redirect was followed")
			}
			if tc.before != nil || tc.operate != nil {
				return
			}
			// Registration is retried, and success clears the error.
			p.serve(exampleManifest)
			b.waitForRegistration("example", true, "")
		})
	}
}

func serveText(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte(body)) }
}

func TestRegistration_RetriesTakenName(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t, resolving(map[string]*primary{"example": newPrimary(t, exampleManifest), "lost": newPrimary(t, "no manifest")}),
		func(o *portal.Options) { o.RetryInterval, o.NameInterval = time.Hour, 50*time.Millisecond })
	b.must(b.db.Register(t.Context(), store.Registration{
		Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: "example"}, Place: appmanifest.Place{ProxyURL: "http://elsewhere", Workload: "elsewhere"},
	}))
	for _, name := range []string{"example", "lost"} {
		b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
		b.setStatus(name, running)
	}
	b.run()
	b.waitForRegistration("lost", false, "manifest")
	b.waitForRegistration("example", false, "belongs to an addon registered by address")
	// Remove the rows without notifying this replica.
	if _, err := b.db.Remove(t.Context(), "example", store.SourceAddress); err != nil {
		t.Fatal(err)
	}
	b.waitForRegistration("example", true, "")
	b.waitForRegistration("lost", false, "manifest") // other failures keep their normal backoff
}

func TestRegistration_FailedRefreshKeepsRows(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, exampleManifest)
	b := newMemoryFixture(t, resolving(map[string]*primary{"example": p}), func(o *portal.Options) { o.RefreshInterval = 50 * time.Millisecond })
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	b.run()
	b.waitForRegistration("example", true, "")
	p.serve(`{"service":"other"}`)
	b.waitForRegistration("example", true, "service other does not match")
	p.serve(`{"service":"example","version":"7"}`)
	b.waitForRegistration("example", true, "")
	b.eventually("the new manifest is registered", func() error {
		if addon, err := b.db.Addon(t.Context(), "example"); err != nil || addon == nil || addon.Version != "7" {
			return fmt.Errorf("%+v, %w", addon, err)
		}
		return nil
	})
}

func TestRegistration_SlowAddonDoesNotBlock(t *testing.T) {
	t.Parallel()
	slow, quick := newPrimary(t, ""), newPrimary(t, "")
	// The quick addon responds only while a request to the slow one is open.
	meet := make(chan struct{})
	slow.serveWith(func(_ http.ResponseWriter, r *http.Request) {
		select {
		case meet <- struct{}{}:
			<-r.Context().Done()
		case <-r.Context().Done():
		}
	})
	quick.serveWith(func(w http.ResponseWriter, r *http.Request) {
		select {
		case <-meet:
			_, _ = io.WriteString(w, `{"service":"quick"}`)
		case <-r.Context().Done():
		}
	})
	b := newMemoryFixture(t, resolving(map[string]*primary{"slow": slow, "quick": quick}), func(o *portal.Options) { o.RetryInterval = 20 * time.Millisecond })
	for _, name := range []string{"slow", "quick"} {
		b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
		b.setStatus(name, running)
	}
	b.run()
	b.waitForRegistration("quick", true, "")
}

func TestRegistration_SkipsDeletingAddon(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, exampleManifest)
	b := newFixture(t, resolving(map[string]*primary{"example": p}))
	a := b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	a.Finalizers = []string{"example.org/hold"}
	b.must(b.cluster.Update(t.Context(), a))
	b.setStatus("example", running)
	b.run()
	b.waitForRegistration("example", true, "")
	var out apitype.DeleteAnswer
	b.expect(http.MethodDelete, chartPath("example"), nil, http.StatusOK, &out)
	if len(out.Removed) != 3 {
		t.Errorf("removed %v", out.Removed)
	}
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Message = "terminating" })
	time.Sleep(300 * time.Millisecond)
	if addon, err := b.db.Addon(t.Context(), "example"); addon != nil || err != nil {
		t.Errorf("%+v, %v", addon, err)
	}
}

func TestList_IncludesBothSources(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, `{"service":"zeta","ui":{"app":{"title":"Zeta"}}}`)
	b := newFixture(t, resolving(map[string]*primary{"zeta": p, "beta": newPrimary(t, `{"service":"beta"}`)}))
	registered, installed := metav1.Date(2031, 5, 4, 12, 0, 0, 0, time.UTC), metav1.Date(2031, 5, 5, 12, 0, 0, 0, time.UTC)
	b.must(b.db.Register(t.Context(), store.Registration{
		Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: "beta"}, At: registered.Time,
		Place: appmanifest.Place{ProxyURL: "http://elsewhere", Workload: "elsewhere"},
	}))
	b.createAddon("zeta", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	zeta := b.setStatus("zeta", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.History = []v1alpha1.Installation{
			{Chart: *a.Status.LastAppliedChart, InstalledAt: installed, Generation: 1, ChangedBy: "kubectl-patch"},
			{Chart: v1alpha1.AppliedChart{Ref: exampleRef, Version: "1.3.0", Digest: digestB}, InstalledAt: registered, ChangedBy: "portal-api"},
		}
	})
	b.createAddon("beta", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	beta := b.setStatus("beta", running)
	b.createAddon("alpha", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: exampleRef, Version: "1.0.0", Digest: digestB}, Suspend: true})
	alpha := b.setStatus("alpha", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.ObservedGeneration, a.Status.Phase, a.Status.Message = a.Generation, v1alpha1.PhasePlanFailed, "the chart is not there"
	})
	b.run()
	b.waitForRegistration("zeta", true, "")
	b.waitForRegistration("beta", false, "beta")
	var got apitype.Addons
	b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &got)
	asked := func(a *v1alpha1.ZaentrumAddon) *apitype.AddonListChart {
		return &apitype.AddonListChart{Ref: exampleRef, Version: "1.2.0", LastApplied: a.Status.LastAppliedChart}
	}
	changes := []string{"version 1.3.0 to 1.2.0"}
	var history apitype.History
	b.expect(http.MethodGet, chartPath("zeta")+"/history", nil, http.StatusOK, &history)
	if diff := cmp.Diff(changes, history.Installs[0].Changes); diff != "" {
		t.Errorf("the history: %s", diff)
	}
	if author := history.Installs[1].ChangedBy; author != "" {
		t.Errorf("the history attributes a change without a user to %s", author)
	}
	const shared = "anyone (shared)"
	want := []apitype.Addon{
		{
			Name: "alpha", Chart: &apitype.AddonListChart{Ref: exampleRef, Version: "1.0.0", Digest: digestB}, Suspended: true, DesiredVersion: "1.0.0",
			Phase: v1alpha1.PhasePlanFailed, Message: "the chart is not there", Components: []v1alpha1.Component{}, ChangedAt: &alpha.CreationTimestamp,
		},
		{Name: "beta", Title: "beta", Address: "http://elsewhere", Registered: true, Components: []v1alpha1.Component{}, ChangedAt: &registered, Access: shared},
		{
			Name: "beta", Title: "Example", Chart: asked(beta), Phase: v1alpha1.PhaseReady, Components: beta.Status.Components,
			ChangedAt: &beta.CreationTimestamp, DeployedVersion: "1.2.0", DesiredVersion: "1.2.0", Access: shared,
		},
		{
			Name: "zeta", Title: "Zeta", Chart: asked(zeta), Phase: v1alpha1.PhaseReady, Registered: true, Components: zeta.Status.Components,
			ChangedAt: &installed, ChangedBy: "kubectl-patch", Changes: changes, DeployedVersion: "1.2.0", DesiredVersion: "1.2.0", Access: shared,
		},
	}
	for i := range got.Addons {
		if got.Addons[i].Chart != nil && got.Addons[i].Name == "beta" {
			if got.Addons[i].RegistrationError == "" {
				t.Error("no registration error of beta")
			}
			got.Addons[i].RegistrationError = ""
		}
	}
	if diff := cmp.Diff(want, got.Addons); diff != "" {
		t.Error(diff)
	}
}
