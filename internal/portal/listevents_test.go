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
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/store"
	"zaentrum.io/zae/internal/store/capability"
)

const listEvents = apitype.PathAddons + "/events"

// openList opens a stream of the list, which must be there, and closes it with the test.
func (b *bench) openList(edit ...func(*http.Request)) *stream {
	b.t.Helper()
	return b.openAt(listEvents, edit...)
}

// list is the next event, which must show the list.
func (s *stream) list() (string, []apitype.Addon) {
	s.b.t.Helper()
	id, doc := shown[apitype.Addons](s, apitype.EventAddons)
	return id, doc.Addons
}

// untilList reads on until the list is as wanted.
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

// one tells whether an addon of the list is as wanted.
func one(name string, is func(apitype.Addon) bool) func([]apitype.Addon) bool {
	return func(all []apitype.Addon) bool {
		return slices.ContainsFunc(all, func(a apitype.Addon) bool { return a.Name == name && is(a) })
	}
}

func anAddressAddon(name string) store.Registration {
	return store.Registration{
		Source: store.SourceAddress, Manifest: &capability.Manifest{Service: name, UI: capability.UI{App: capability.AppInfo{Title: "By address"}}},
		Place: capability.Place{ProxyURL: "http://" + name, Workload: name},
	}
}

func TestTheListsEventsShowTheListAsGetDoes(t *testing.T) {
	t.Parallel()
	b := newBench(t, beating)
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
	b.answer(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{
		Chart: exampleRef, Version: "1.2.0", SecretValues: map[string]string{"database.url": "postgres://" + canary},
	}, http.StatusAccepted, &apitype.WriteAnswer{})
	first := s.untilList("the addon", one("example", func(a apitype.Addon) bool { return a.Phase == "" }))
	b.operate("example", planned)
	id := s.untilList("the plan", one("example", func(a apitype.Addon) bool { return a.Phase == v1alpha1.PhasePlanned }))
	// What the list does not show is no event.
	b.operate("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Message = "as before" })
	s.silent()
	resumed := b.openList(resuming(id))
	resumed.silent()
	stale := b.openList(resuming(first))
	again, all := stale.list()
	if again != id {
		t.Errorf("a stream that goes on from %s began with %s, want %s", first, again, id)
	}
	var got apitype.Addons
	b.answer(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &got)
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

func TestTheListsEventsTellOfRegistrationsFailuresAndAddressAddons(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, "")
	p.serveWith(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	b := newBench(t, resolving(map[string]*primary{"example": p}))
	b.run()
	s := b.openList()
	b.commit("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.operate("example", running)
	s.untilList("why it is not registered", one("example", func(a apitype.Addon) bool { return strings.Contains(a.RegistrationError, "502") && !a.Registered }))
	p.serve(`{"service":"example"}`)
	s.untilList("the registration", one("example", func(a apitype.Addon) bool { return a.Registered && a.RegistrationError == "" }))
	// What another replica registers, which nothing tells this one.
	b.must(b.registry.Register(t.Context(), anAddressAddon("byaddress")))
	s.untilList("an addon from an address", one("byaddress", func(a apitype.Addon) bool { return a.Registered && a.Address == "http://byaddress" }))
	_, err := b.registry.Remove(t.Context(), "byaddress", store.SourceAddress)
	b.must(err)
	s.untilList("the list without it", func(all []apitype.Addon) bool { return slices.Equal(names(all), []string{"example"}) })
}

func TestManyChangesOfTheListAreFewEvents(t *testing.T) {
	t.Parallel()
	const many = 40
	b := newBench(t)
	b.run()
	s := b.openList()
	s.list()
	began := time.Now()
	for i := range many {
		b.commit(fmt.Sprintf("a%02d", i), v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	}
	events := 0
	for all := []apitype.Addon(nil); len(all) < many; events++ {
		_, all = s.list()
		if !slices.IsSorted(names(all)) {
			t.Errorf("not in order: %v", names(all))
		}
	}
	// The first may come at once, the others a second after the one before, however long the changes take here.
	if most := 2 + int(time.Since(began)/time.Second); events > most {
		t.Errorf("%d events in %s", events, time.Since(began))
	}
}

func TestTheListsStreamsEndAndAreBoundedAsAllOthers(t *testing.T) {
	t.Parallel()
	b := newBench(t, func(o *portal.Options) { o.Streams, o.StreamsPerCaller = 3, 2 })
	r := b.do(http.MethodGet, listEvents, nil)
	b.problem(r, http.StatusServiceUnavailable, "busy") // it does not run yet
	if r.header.Get("Retry-After") != "1" {
		t.Errorf("Retry-After is %q", r.header.Get("Retry-After"))
	}
	stop := b.run()
	b.commit("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.openList()
	s.untilList("the addon", func(all []apitype.Addon) bool { return slices.Equal(names(all), []string{"example"}) })
	ofAddon := b.open("example")
	ofAddon.addon()
	_, r = b.tryOpenAt(listEvents)
	b.problem(r, http.StatusTooManyRequests, "rate-limited")
	bearing := func(claims map[string]any) func(*http.Request) {
		token := b.issuer.token(claims)
		return func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+token) }
	}
	brief := b.openList(bearing(map[string]any{"sub": "somebody", "exp": time.Now().Add(30 * time.Second).Unix()}))
	brief.list()
	_, r = b.tryOpenAt(listEvents, bearing(map[string]any{"sub": "somebody else"}))
	b.problem(r, http.StatusServiceUnavailable, "busy")
	brief.ends(apitype.EventEnd, `{"reason":"expired"}`)
	ofAddon.cancel()
	another := b.openList() // there is room again
	another.list()
	b.must(b.metric("zae_portal_event_streams 2"))
	stop()
	s.ends(apitype.EventEnd, `{"reason":"shutdown"}`)
	another.ends(apitype.EventEnd, `{"reason":"shutdown"}`)
	b.problem(b.do(http.MethodGet, listEvents, nil), http.StatusServiceUnavailable, "busy")
}

func TestTheListsEventsAreForAdmins(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.run()
	b.openList()
	b.problem(b.do(http.MethodGet, listEvents, nil, func(r *http.Request) { r.Header.Del("Authorization") }), http.StatusUnauthorized, "no-bearer")
	token := b.issuer.token(map[string]any{"realm_access": map[string]any{"roles": []string{"viewer"}}})
	b.problem(b.do(http.MethodGet, listEvents, nil, withHeader("Authorization", "Bearer "+token)), http.StatusForbidden, "forbidden")
	// An addon may be named as the stream is.
	r := b.do(http.MethodPut, listEvents, `{}`)
	b.problem(r, http.StatusMethodNotAllowed, "malformed")
	if got := r.header.Get("Allow"); got != "DELETE, GET, HEAD" {
		t.Errorf("Allow %q", got)
	}
	b.problem(b.do(http.MethodDelete, listEvents, nil), http.StatusNotFound, "not-found")
	if r := b.do(http.MethodHead, listEvents, nil); r.status != http.StatusOK || r.header.Get("Content-Type") != "text/event-stream" {
		t.Errorf("HEAD got %s with %v", r, r.header)
	}
}

func TestTheListsEventsGoOnAfterAnOutage(t *testing.T) {
	t.Parallel()
	b := newBench(t, beating)
	b.run()
	b.commit("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.openList()
	s.untilList("the addon", one("example", func(apitype.Addon) bool { return true }))
	b.listsFromTheWatch() // it has begun
	b.wire.intercept(func(*http.Request) *http.Response {
		return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
	})
	b.wire.cut()
	s.silent() // heartbeats go on
	b.operate("example", planned)
	s.silent()
	b.wire.intercept(nil)
	s.untilList("the plan", one("example", func(a apitype.Addon) bool { return a.Phase == v1alpha1.PhasePlanned }))
}

func TestOutsideAClusterTheListsEventsShowWhatIsRegistered(t *testing.T) {
	t.Parallel()
	b := newLoneBench(t)
	stop := b.run()
	s := b.openList()
	s.list()
	b.must(b.registry.Register(t.Context(), anAddressAddon("byaddress")))
	s.untilList("the addon", func(all []apitype.Addon) bool { return slices.Equal(names(all), []string{"byaddress"}) })
	stop()
	s.ends(apitype.EventEnd, `{"reason":"shutdown"}`)
}

func TestManyStreamsOfTheListShareOneDocument(t *testing.T) {
	t.Parallel()
	const many = 200
	b := newBench(t, func(o *portal.Options) { o.StreamsPerCaller = many })
	b.run()
	all := make([]*stream, many)
	for i := range all {
		all[i] = b.openList()
		all[i].list()
	}
	b.commit("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	for _, s := range all {
		s.untilList("the addon", func(all []apitype.Addon) bool { return len(all) == 1 })
	}
	if n := b.wire.watches(); n != 1 {
		t.Errorf("%d watches for %d streams", n, many)
	}
}
