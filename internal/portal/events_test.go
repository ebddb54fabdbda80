package portal_test

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

func eventsPath(name string) string { return chartPath(name) + "/events" }

// sseEvent is an event or a heartbeat comment.
type sseEvent struct {
	kind, id, data string
	comment        bool
}

// stream is an open event stream. Its channel is closed when it ends.
type stream struct {
	b      *fixture
	header http.Header
	events chan sseEvent
	cancel context.CancelFunc
}

// open subscribes to an addon until the test ends.
func (b *fixture) open(name string, edit ...func(*http.Request)) *stream {
	b.t.Helper()
	return b.openAt(eventsPath(name), edit...)
}

// openAt retries until the server accepts the stream.
func (b *fixture) openAt(path string, edit ...func(*http.Request)) (s *stream) {
	b.t.Helper()
	b.eventually("a stream is open at "+path, func() error {
		var r reply
		if s, r = b.tryOpenAt(path, edit...); s == nil {
			return errors.New(r.String())
		}
		return nil
	})
	return s
}

func (b *fixture) tryOpen(name string, edit ...func(*http.Request)) (*stream, reply) {
	b.t.Helper()
	return b.tryOpenAt(eventsPath(name), edit...)
}

func (b *fixture) tryOpenAt(path string, edit ...func(*http.Request)) (*stream, reply) {
	b.t.Helper()
	ctx, cancel := context.WithCancel(b.t.Context())
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, b.url+path, nil)
	b.must(err)
	r.Header.Set("Authorization", "Bearer "+b.token)
	for _, f := range edit {
		f(r)
	}
	transport := &http.Transport{DisableKeepAlives: true}
	response, err := (&http.Client{Transport: transport}).Do(r)
	b.must(err)
	if response.StatusCode != http.StatusOK {
		defer cancel()
		defer func() { _ = response.Body.Close() }()
		raw, err := io.ReadAll(response.Body)
		b.must(err)
		return nil, reply{response.StatusCode, response.Header, raw}
	}
	s := &stream{b: b, header: response.Header, events: make(chan sseEvent, 1000), cancel: cancel}
	var reading sync.WaitGroup
	reading.Go(func() {
		defer close(s.events)
		defer func() { _ = response.Body.Close() }()
		s.read(response.Body)
	})
	b.t.Cleanup(func() { cancel(); reading.Wait() })
	return s, reply{}
}

func (s *stream) read(body io.Reader) {
	var e sseEvent
	lines := bufio.NewScanner(body)
	lines.Buffer(nil, 4<<20)
	for lines.Scan() {
		field, value, _ := strings.Cut(lines.Text(), ":")
		value = strings.TrimPrefix(value, " ")
		switch {
		case lines.Text() == "" && e != (sseEvent{}):
			s.events <- e
			e = sseEvent{}
		case field == "":
			e.comment = e.comment || value != ""
		case field == "event":
			e.kind = value
		case field == "id":
			e.id = value
		case field == "data":
			e.data += value
		}
	}
}

// next returns the next event, skipping heartbeats. ok is false once the stream has ended.
func (s *stream) next() (_ sseEvent, ok bool) {
	s.b.t.Helper()
	late := time.After(2 * time.Minute)
	for {
		select {
		case e, ok := <-s.events:
			if !ok || !e.comment {
				if strings.Contains(e.data, canary) {
					s.b.t.Errorf("a secret value is in an event: %s", e.data)
				}
				return e, ok
			}
		case <-late:
			s.b.t.Fatalf("no event in time\n%s", s.b.log)
		}
	}
}

func (s *stream) addon() (string, apitype.AddonChart) {
	s.b.t.Helper()
	return nextDocument[apitype.AddonChart](s, apitype.EventAddon)
}

// nextDocument requires the next event to be of the given kind, and decodes it strictly.
func nextDocument[T any](s *stream, kind string) (id string, doc T) {
	s.b.t.Helper()
	e, ok := s.next()
	if !ok || e.kind != kind || e.id == "" {
		s.b.t.Fatalf("got %+v, %t", e, ok)
	}
	decoder := json.NewDecoder(strings.NewReader(e.data))
	decoder.DisallowUnknownFields()
	s.b.must(decoder.Decode(&doc))
	return e.id, doc
}

// until reads events until one matches, and returns its id.
func (s *stream) until(what string, is func(apitype.AddonChart) bool) string {
	s.b.t.Helper()
	for range 100 {
		if id, doc := s.addon(); is(doc) {
			return id
		}
	}
	s.b.t.Fatalf("never saw %s", what)
	return ""
}

func (s *stream) expectFinal(kind, data string) {
	s.b.t.Helper()
	e, ok := s.next()
	if !ok || e.kind != kind || e.data != data {
		s.b.t.Fatalf("got %+v, %t, want %s %s", e, ok, kind, data)
	}
	if e, ok := s.next(); ok {
		s.b.t.Fatalf("the stream did not end: %+v", e)
	}
}

// expectNoEvent requires two heartbeats in a row.
func (s *stream) expectNoEvent() {
	s.b.t.Helper()
	for range 2 {
		select {
		case e, ok := <-s.events:
			if !ok || !e.comment {
				s.b.t.Fatalf("got %+v, %t", e, ok)
			}
		case <-time.After(2 * time.Minute):
			s.b.t.Fatal("no heartbeat")
		}
	}
}

func fastHeartbeat(o *portal.Options) { o.Heartbeat = 50 * time.Millisecond }

func resuming(id string) func(*http.Request) {
	return func(r *http.Request) { r.Header.Set("Last-Event-ID", id) }
}

// A change between the initial read and the subscription produces no further informer event, but must be delivered.
func TestEvents_ChangeWhileSubscribing(t *testing.T) {
	t.Parallel()
	b := newFixture(t, fastHeartbeat)
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.waitForCachedList()
	change := sync.OnceValue(func() error {
		a := &v1alpha1.ZaentrumAddon{}
		if err := b.cluster.Get(t.Context(), client.ObjectKey{Namespace: b.namespace, Name: "example"}, a); err != nil {
			return err
		}
		planned(a)
		if err := b.cluster.Status().Update(t.Context(), a); err != nil {
			return err
		}
		return wait.Within(longTimeout, func() error { return b.bodyContains(apitype.PathAddons, `"phase":"Planned"`) })
	})
	b.transport.dropResponses(func(r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, "/zaentrumaddons/example") {
			_ = change() // checked below
		}
		return false
	})
	s := b.open("example")
	s.until("the plan", func(d apitype.AddonChart) bool { return d.Phase == v1alpha1.PhasePlanned })
	b.must(change())
}

func TestEvents_MatchGet(t *testing.T) {
	t.Parallel()
	b := newFixture(t, fastHeartbeat)
	b.run()
	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{
		Chart: exampleRef, Version: "1.2.0", Values: map[string]any{"worker": map[string]any{"replicas": 2}},
		SecretValues: map[string]string{"database.url": "postgres://" + canary},
	}, http.StatusAccepted, &apitype.WriteAnswer{})
	s := b.open("example")
	for name, want := range map[string]string{
		"Content-Type": "text/event-stream", "Cache-Control": "no-store", "X-Accel-Buffering": "no", "X-Content-Type-Options": "nosniff",
	} {
		if got := s.header.Get(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	first, doc := s.addon()
	b.expectMatchesGet(doc)
	if doc.Generation != 1 || len(doc.SecretKeys) != 1 {
		t.Errorf("got %+v", doc)
	}
	b.setStatus("example", planned)
	second, doc := s.addon()
	b.expectMatchesGet(doc)
	if doc.Phase != v1alpha1.PhasePlanned || second == first {
		t.Errorf("got %s after %s: %+v", second, first, doc)
	}
	// A change that does not affect the document produces no event.
	a := b.addon("example")
	a.Annotations = map[string]string{"note": "none"}
	b.must(b.cluster.Update(t.Context(), a))
	s.expectNoEvent()
	// Another replica's database write is found by polling.
	b.must(b.db.Fail(t.Context(), "example", "no answer", time.Now()))
	id := s.until("the failure", func(d apitype.AddonChart) bool { return d.RegistrationError == "no answer" })
	resumed := b.open("example", resuming(id))
	resumed.expectNoEvent()
	stale := b.open("example", resuming(first))
	if again, _ := stale.addon(); again != id {
		t.Errorf("a stream resumed from %s began with %s, want %s", first, again, id)
	}
	var gone apitype.DeleteAnswer
	b.expect(http.MethodDelete, chartPath("example"), nil, http.StatusOK, &gone)
	for _, s := range []*stream{s, resumed, stale} {
		for { // clearing the failure may produce one more event first
			e, ok := s.next()
			if !ok {
				t.Fatal("ended without an event")
			}
			if e.kind == apitype.EventDeleted {
				if _, ok := s.next(); ok || e.data != `{"name":"example"}` {
					t.Errorf("got %s, and more: %t", e.data, ok)
				}
				break
			}
		}
	}
	b.expectProblem(b.do(http.MethodGet, eventsPath("example"), nil), http.StatusNotFound, "not-found")
}

func (b *fixture) expectMatchesGet(doc apitype.AddonChart) {
	b.t.Helper()
	var got apitype.AddonChart
	b.expect(http.MethodGet, chartPath(doc.Name), nil, http.StatusOK, &got)
	want, err := json.Marshal(got)
	b.must(err)
	have, err := json.Marshal(doc)
	b.must(err)
	if string(want) != string(have) {
		b.t.Errorf("the event shows\n%s\nand GET\n%s", have, want)
	}
}

func TestEvents_Registration(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, "")
	p.serveWith(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	b := newMemoryFixture(t, resolving(map[string]*primary{"example": p}))
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.open("example")
	b.setStatus("example", running)
	s.until("why it is not registered", func(d apitype.AddonChart) bool { return strings.Contains(d.RegistrationError, "502") && !d.Registered })
	p.serve(`{"service":"example"}`)
	s.until("the registration", func(d apitype.AddonChart) bool { return d.Registered && d.RegistrationError == "" })
}

func TestEvents_Deletion(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.run()
	a := b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	a.Finalizers = []string{"example.org/hold"}
	b.must(b.cluster.Update(t.Context(), a))
	s := b.open("example")
	s.until("the addon", func(d apitype.AddonChart) bool { return !d.Deleting })
	b.must(b.cluster.Delete(t.Context(), b.addon("example")))
	s.until("the deletion", func(d apitype.AddonChart) bool { return d.Deleting })
	a = b.addon("example")
	a.Finalizers = nil
	b.must(b.cluster.Update(t.Context(), a))
	s.expectFinal(apitype.EventDeleted, `{"name":"example"}`)
}

func TestEvents_EndOnTokenExpiry(t *testing.T) {
	t.Parallel()
	now := time.Now() // frozen, so that the token cannot expire before the stream opens
	b := newMemoryFixture(t, func(o *portal.Options) { o.Now = func() time.Time { return now } })
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.open("example").addon() // wait until the server is running
	token := b.issuer.token(map[string]any{"exp": now.Add(10 * time.Second).Unix()})
	s := b.open("example", func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+token) })
	s.addon()
	s.expectFinal(apitype.EventEnd, `{"reason":"expired"}`)
}

func TestEvents_EndOnShutdown(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	stop := b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.open("example")
	id, _ := s.addon()
	stop()
	s.expectFinal(apitype.EventEnd, `{"reason":"shutdown"}`)
	r := b.do(http.MethodGet, eventsPath("example"), nil)
	b.expectProblem(r, http.StatusServiceUnavailable, "busy")
	if r.header.Get("Retry-After") != "1" {
		t.Errorf("Retry-After is %q", r.header.Get("Retry-After"))
	}
	b.run()
	if again, _ := b.open("example").addon(); again != id {
		t.Errorf("the same addon is %s and then %s", id, again)
	}
}

func TestEvents_Limits(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t, func(o *portal.Options) { o.Streams, o.StreamsPerCaller = 3, 2 })
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	first, second := b.open("example"), b.open("example")
	_, r := b.tryOpen("example")
	b.expectProblem(r, http.StatusTooManyRequests, "rate-limited")
	if r.header.Get("Retry-After") == "" {
		t.Error("429 without Retry-After")
	}
	other := func(subject string) func(*http.Request) {
		token := b.issuer.token(map[string]any{"sub": subject})
		return func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+token) }
	}
	third := b.open("example", other("other"))
	_, r = b.tryOpen("example", other("another-user"))
	b.expectProblem(r, http.StatusServiceUnavailable, "busy")
	if r.header.Get("Retry-After") != "30" {
		t.Errorf("503 with Retry-After %q", r.header.Get("Retry-After"))
	}
	for _, s := range []*stream{first, second, third} {
		s.addon()
	}
	// Closing a stream frees its slot.
	first.cancel()
	b.eventually("a slot is free", func() error {
		s, r := b.tryOpen("example")
		if s == nil {
			return errors.New(r.String())
		}
		return nil
	})
}

func TestEvents_RequireAdmin(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.open("example")
	b.expectProblem(b.do(http.MethodGet, eventsPath("example"), nil, func(r *http.Request) { r.Header.Del("Authorization") }),
		http.StatusUnauthorized, "no-bearer")
	b.expectProblem(b.do(http.MethodGet, eventsPath("none"), nil), http.StatusNotFound, "not-found")
	b.expectProblem(b.do(http.MethodGet, eventsPath("No_Name"), nil), http.StatusNotFound, "not-found")
	b.expectProblem(b.do(http.MethodPost, eventsPath("example"), nil), http.StatusMethodNotAllowed, "malformed")
	if r := b.do(http.MethodHead, eventsPath("example"), nil); r.status != http.StatusOK || r.header.Get("Content-Type") != "text/event-stream" {
		t.Errorf("HEAD got %s with %v", r, r.header)
	}
	lone := newClusterlessFixture(t)
	lone.expectProblem(lone.do(http.MethodGet, eventsPath("example"), nil), http.StatusServiceUnavailable, "unavailable")
}

func TestEvents_SurviveClusterOutage(t *testing.T) {
	t.Parallel()
	b := newFixture(t, fastHeartbeat)
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.createAddon("other", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s, other := b.open("example"), b.open("other")
	s.addon()
	other.addon()
	b.waitForCachedList()
	b.transport.intercept(func(*http.Request) *http.Response {
		return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
	})
	b.transport.closeWatches()
	s.expectNoEvent() // heartbeats continue
	b.setStatus("example", planned)
	b.must(b.cluster.Delete(t.Context(), b.addon("other")))
	s.expectNoEvent()
	b.transport.intercept(nil)
	s.until("the plan", func(d apitype.AddonChart) bool { return d.Phase == v1alpha1.PhasePlanned })
	other.expectFinal(apitype.EventDeleted, `{"name":"other"}`)
}

func TestEvents_RecreatedAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	old := b.open("example")
	old.addon()
	b.must(b.cluster.Delete(t.Context(), b.addon("example")))
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	s := b.open("example")
	old.expectFinal(apitype.EventDeleted, `{"name":"example"}`)
	s.addon()
	b.setStatus("example", planned)
	s.until("the plan", func(d apitype.AddonChart) bool { return d.Phase == v1alpha1.PhasePlanned })
}

func TestEvents_DropSlowSubscriber(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	b := newFixture(t)
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	quick := b.open("example") // also waits until the server is running
	quick.addon()
	at, err := url.Parse(b.url)
	b.must(err)
	conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", at.Host)
	b.must(err)
	defer func() { _ = conn.Close() }()
	b.must(conn.(*net.TCPConn).SetReadBuffer(4 << 10))
	_, err = fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n", eventsPath("example"), b.token)
	b.must(err)
	b.eventually("both streams are open", func() error { return b.metric("zae_portal_event_streams 2") })
	large := strings.Repeat("x", 300<<10)
	for i := range 60 {
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
			planned(a)
			a.Status.Plan.ValuesSchema = fmt.Sprintf("%d%s", i, large)
		})
		quick.until("the change", func(d apitype.AddonChart) bool { return strings.HasPrefix(d.Plan.ValuesSchema, fmt.Sprintf("%dx", i)) })
	}
	b.eventually("the slow one is dropped", func() error { return b.metric(`zae_portal_event_streams_ended_total{reason="slow"} 1`) })
	b.must(b.metric("zae_portal_event_streams 1"))
}

// metric returns an error unless /metrics contains the line.
func (b *fixture) metric(line string) error {
	b.t.Helper()
	if r := b.do(http.MethodGet, "/metrics", nil); !strings.Contains(string(r.body), line+"\n") {
		return errors.New("no metric " + line)
	}
	return nil
}

// It is not parallel, because it reads the heap of the whole process.
func TestEvents_ShareOneWatch(t *testing.T) {
	const many = 200
	b := newFixture(t, func(o *portal.Options) { o.StreamsPerCaller = many })
	b.run()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.open("example").addon()
	before := heap()
	all := make([]*stream, many-1)
	for i := range all {
		all[i] = b.open("example")
	}
	for _, s := range all {
		s.addon()
	}
	each := (heap() - before) / (many - 1) // includes the client side
	b.setStatus("example", planned)
	for _, s := range all {
		if _, doc := s.addon(); doc.Phase != v1alpha1.PhasePlanned {
			t.Fatalf("got %s", doc.Phase)
		}
	}
	if n := b.transport.watches(); n != 1 {
		t.Errorf("%d watches for %d streams", n, many)
	}
	if each > 1<<20 {
		t.Errorf("a stream takes %d KiB", each>>10)
	}
	t.Logf("a stream takes %d KiB, both ends", each>>10)
}

func heap() int64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc + m.StackInuse)
}
