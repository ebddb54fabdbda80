package portal_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/tier"
)

const listEvents = apitype.PathAddons + "/events"

func (b *fixture) openList(edit ...func(*http.Request)) *stream {
	b.t.Helper()
	return b.openAt(listEvents, edit...)
}

func (s *stream) list() (string, []apitype.Addon) {
	s.b.t.Helper()
	id, doc := nextDocument[apitype.Addons](s, apitype.EventAddons)
	return id, doc.Addons
}

// untilList reads events until the list matches, and returns the event id.
func (s *stream) untilList(what string, is func([]apitype.Addon) bool) string {
	s.b.t.Helper()
	for range 100 {
		if id, all := s.list(); is(all) {
			return id
		}
	}
	s.b.t.Fatalf("never saw %s", what)
	return ""
}

func names(all []apitype.Addon) (out []string) {
	for _, a := range all {
		out = append(out, a.Name)
	}
	return out
}

func hasAddon(name string, is func(apitype.Addon) bool) func([]apitype.Addon) bool {
	return func(all []apitype.Addon) bool {
		return slices.ContainsFunc(all, func(a apitype.Addon) bool { return a.Name == name && is(a) })
	}
}

func anAddressAddon(name string) store.Registration {
	return store.Registration{
		Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: name, UI: appmanifest.UI{App: appmanifest.AppInfo{Title: "By address"}}},
		Place: appmanifest.Place{ProxyURL: "http://" + name, Workload: name},
	}
}

func TestListEvents_MatchGet(t *testing.T) {
	t.Parallel()
	b := newFixture(t, fastHeartbeat)
	b.run()
	s := b.openList()
	for name, want := range map[string]string{
		"Content-Type": "text/event-stream", "Cache-Control": "no-store", "X-Accel-Buffering": "no", "X-Content-Type-Options": "nosniff",
	} {
		if got := s.header.Get(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	if _, all := s.list(); all == nil || len(all) > 0 {
		t.Errorf("the list of none is %v", all)
	}
	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{
		Chart: exampleRef, Version: "1.2.0", SecretValues: map[string]string{"database.url": "postgres://" + canary},
	}, http.StatusAccepted, &apitype.WriteAnswer{})
	first := s.untilList("the addon", hasAddon("example", func(a apitype.Addon) bool { return a.Phase == "" }))
	b.setStatus("example", planned)
	id := s.untilList("the plan", hasAddon("example", func(a apitype.Addon) bool { return a.Phase == v1alpha1.PhasePlanned }))
	// A change that does not affect the list produces no event.
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Message = "as before" })
	s.expectNoEvent()
	resumed := b.openList(resuming(id))
	resumed.expectNoEvent()
	stale := b.openList(resuming(first))
	again, all := stale.list()
	if again != id {
		t.Errorf("a stream resumed from %s began with %s, want %s", first, again, id)
	}
	var got apitype.Addons
	b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &got)
	want, err := json.Marshal(got.Addons)
	b.must(err)
	have, err := json.Marshal(all)
	b.must(err)
	if string(want) != string(have) {
		t.Errorf("the event shows\n%s\nand GET\n%s", have, want)
	}
	// The same list has the same id on every replica.
	other := b.replica()
	other.run()
	if there, _ := other.openList().list(); there != id {
		t.Errorf("%s here is %s on another replica", id, there)
	}
	b.must(b.cluster.Delete(t.Context(), b.addon("example")))
	for _, s := range []*stream{s, resumed, stale} {
		s.untilList("the list without it", func(all []apitype.Addon) bool { return len(all) == 0 })
	}
}

func TestListEvents_Registration(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, "")
	p.serveWith(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	b := newMemoryFixture(t, resolving(map[string]*primary{"example": p}))
	b.run()
	s := b.openList()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", running)
	s.untilList("why it is not registered", hasAddon("example", func(a apitype.Addon) bool { return strings.Contains(a.RegistrationError, "502") && !a.Registered }))
	p.serve(`{"service":"example"}`)
	s.untilList("the registration", hasAddon("example", func(a apitype.Addon) bool { return a.Registered && a.RegistrationError == "" }))
	// Another replica's registration is found by polling.
	b.must(b.db.Register(t.Context(), anAddressAddon("byaddress")))
	s.untilList("an addon from an address", hasAddon("byaddress", func(a apitype.Addon) bool { return a.Registered && a.Address == "http://byaddress" }))
	_, err := b.db.Remove(t.Context(), "byaddress", store.SourceAddress)
	b.must(err)
	s.untilList("the list without it", func(all []apitype.Addon) bool { return slices.Equal(names(all), []string{"example"}) })
}

func TestListEvents_Coalesce(t *testing.T) {
	t.Parallel()
	const many = 40
	b := newMemoryFixture(t)
	b.run()
	s := b.openList()
	s.list()
	began := time.Now()
	for i := range many {
		b.createAddon(fmt.Sprintf("a%02d", i), v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	}
	events := 0
	for all := []apitype.Addon(nil); len(all) < many; events++ {
		_, all = s.list()
		if !slices.IsSorted(names(all)) {
			t.Errorf("not in order: %v", names(all))
		}
	}
	// After the first event there is at most one per second, however slow the machine is.
	if most := 2 + int(time.Since(began)/time.Second); events > most {
		t.Errorf("%d events in %s", events, time.Since(began))
	}
}

func TestListEvents_LimitsAndShutdown(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.Streams, o.StreamsPerCaller = 3, 2 })
	r := b.do(http.MethodGet, listEvents, nil)
	b.expectProblem(r, http.StatusServiceUnavailable, "busy") // before Run
	if r.header.Get("Retry-After") != "1" {
		t.Errorf("Retry-After is %q", r.header.Get("Retry-After"))
	}
	stop := b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.openList()
	s.untilList("the addon", func(all []apitype.Addon) bool { return slices.Equal(names(all), []string{"example"}) })
	ofAddon := b.open("example")
	ofAddon.addon()
	_, r = b.tryOpenAt(listEvents)
	b.expectProblem(r, http.StatusTooManyRequests, "rate-limited")
	bearing := func(claims map[string]any) func(*http.Request) {
		token := b.issuer.token(claims)
		return func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+token) }
	}
	brief := b.openList(bearing(map[string]any{"sub": "other", "exp": time.Now().Add(30 * time.Second).Unix()}))
	brief.list()
	_, r = b.tryOpenAt(listEvents, bearing(map[string]any{"sub": "another-user"}))
	b.expectProblem(r, http.StatusServiceUnavailable, "busy")
	brief.expectFinal(apitype.EventEnd, `{"reason":"expired"}`)
	ofAddon.cancel()
	another := b.openList() // a slot is free again
	another.list()
	b.must(b.metric("zae_portal_event_streams 2"))
	stop()
	s.expectFinal(apitype.EventEnd, `{"reason":"shutdown"}`)
	another.expectFinal(apitype.EventEnd, `{"reason":"shutdown"}`)
	b.expectProblem(b.do(http.MethodGet, listEvents, nil), http.StatusServiceUnavailable, "busy")
}

func TestListEvents_RequireAdmin(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.run()
	b.openList()
	b.expectProblem(b.do(http.MethodGet, listEvents, nil, func(r *http.Request) { r.Header.Del("Authorization") }), http.StatusUnauthorized, "no-bearer")
	token := b.issuer.token(map[string]any{"realm_access": map[string]any{"roles": []string{"viewer"}}})
	b.expectProblem(b.do(http.MethodGet, listEvents, nil, withHeader("Authorization", "Bearer "+token)), http.StatusForbidden, "forbidden")
	// An addon can be called "events".
	r := b.do(http.MethodPut, listEvents, `{}`)
	b.expectProblem(r, http.StatusMethodNotAllowed, "malformed")
	if got := r.header.Get("Allow"); got != "DELETE, GET, HEAD" {
		t.Errorf("Allow %q", got)
	}
	b.expectProblem(b.do(http.MethodDelete, listEvents, nil), http.StatusNotFound, "not-found")
	if r := b.do(http.MethodHead, listEvents, nil); r.status != http.StatusOK || r.header.Get("Content-Type") != "text/event-stream" {
		t.Errorf("HEAD got %s with %v", r, r.header)
	}
}

func TestListEvents_SurviveClusterOutage(t *testing.T) {
	t.Parallel()
	b := newFixture(t, fastHeartbeat)
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.openList()
	s.untilList("the addon", hasAddon("example", func(apitype.Addon) bool { return true }))
	b.waitForCachedList()
	b.transport.intercept(func(*http.Request) *http.Response {
		return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
	})
	b.transport.closeWatches()
	s.expectNoEvent() // heartbeats continue
	b.setStatus("example", planned)
	s.expectNoEvent()
	b.transport.intercept(nil)
	s.untilList("the plan", hasAddon("example", func(a apitype.Addon) bool { return a.Phase == v1alpha1.PhasePlanned }))
}

func TestListEvents_WithoutCluster(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	stop := b.run()
	s := b.openList()
	s.list()
	b.must(b.db.Register(t.Context(), anAddressAddon("byaddress")))
	s.untilList("the addon", func(all []apitype.Addon) bool { return slices.Equal(names(all), []string{"byaddress"}) })
	stop()
	s.expectFinal(apitype.EventEnd, `{"reason":"shutdown"}`)
}

func TestListEvents_ShareOneWatch(t *testing.T) {
	t.Parallel()
	const many = 200
	b := newFixture(t, func(o *portal.Options) { o.StreamsPerCaller = many })
	b.run()
	all := make([]*stream, many)
	for i := range all {
		all[i] = b.openList()
		all[i].list()
	}
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	for _, s := range all {
		s.untilList("the addon", func(all []apitype.Addon) bool { return len(all) == 1 })
	}
	if n := b.transport.watches(); n != 1 {
		t.Errorf("%d watches for %d streams", n, many)
	}
}
