package e2e

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
)

// faultyRegistry is a registry with fault injection.
type faultyRegistry struct {
	*registry.Server
	mu    sync.Mutex
	fault func(http.ResponseWriter, *http.Request, http.Handler)
}

func serveFaultyRegistry(t *testing.T) *faultyRegistry {
	t.Helper()
	b := &faultyRegistry{}
	addr, err := bed.FreeAddr() // stays free across restarts
	if err != nil {
		t.Fatal(err)
	}
	s, err := registry.Serve(context.Background(), registry.Options{Addr: addr, Wrap: func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			b.mu.Lock()
			fault := b.fault
			b.mu.Unlock()
			if fault == nil || (r.Method != http.MethodGet && r.Method != http.MethodHead) {
				next.ServeHTTP(w, r)
				return
			}
			fault(w, r, next)
		})
	}})
	if err != nil {
		t.Fatal(err)
	}
	b.Server = s
	t.Cleanup(func() {
		if err := s.Kill(); err != nil {
			t.Error(err)
		}
	})
	return b
}

func (b *faultyRegistry) set(fault func(http.ResponseWriter, *http.Request, http.Handler)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.fault = fault
}

func isBlob(r *http.Request) bool { return strings.Contains(r.URL.Path, "/blobs/") }

// recordResponse returns the registry's unmodified response.
func recordResponse(r *http.Request, next http.Handler) *httptest.ResponseRecorder {
	rec := httptest.NewRecorder()
	next.ServeHTTP(rec, r)
	return rec
}

// writeResponse sends rec with a different body and Content-Length.
func writeResponse(w http.ResponseWriter, rec *httptest.ResponseRecorder, body []byte, length int) {
	maps.Copy(w.Header(), rec.Header())
	w.Header().Set("Content-Length", strconv.Itoa(length))
	w.WriteHeader(rec.Code)
	_, _ = w.Write(body) // fails if the client disconnects or the length is wrong
}

// registryFault applies to every GET and HEAD request. A nil handler stops the registry.
type registryFault struct {
	name string
	do   func(http.ResponseWriter, *http.Request, http.Handler)
}

var registryFaults = []registryFault{
	{"hangs", func(_ http.ResponseWriter, r *http.Request, _ http.Handler) { <-r.Context().Done() }},
	{"is slow", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		select {
		case <-time.After(2 * time.Second):
			next.ServeHTTP(w, r)
		case <-r.Context().Done():
		}
	}},
	{"returns 500", func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		http.Error(w, "no", http.StatusInternalServerError)
	}},
	{"returns 429", func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Retry-After", "3600")
		http.Error(w, "no", http.StatusTooManyRequests)
	}},
	{"overstates Content-Length", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		rec := recordResponse(r, next)
		body := rec.Body.Bytes()
		writeResponse(w, rec, body, len(body)+1000)
	}},
	{"truncates the body", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		rec := recordResponse(r, next)
		body := rec.Body.Bytes()
		writeResponse(w, rec, body[:len(body)/2], len(body))
	}},
	{"sends a huge Content-Length", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		rec := recordResponse(r, next)
		writeResponse(w, rec, rec.Body.Bytes(), 1<<40)
	}},
	{"sends an endless body", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		rec := recordResponse(r, next)
		maps.Copy(w.Header(), rec.Header())
		w.Header().Del("Content-Length")
		w.WriteHeader(rec.Code)
		for r.Context().Err() == nil {
			if _, err := w.Write(make([]byte, 1<<20)); err != nil {
				return
			}
		}
	}},
	{"corrupts blobs", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		rec := recordResponse(r, next)
		body := rec.Body.Bytes()
		if isBlob(r) && len(body) > 100 {
			body[len(body)/2] ^= 1
		}
		writeResponse(w, rec, body, len(body))
	}},
	{"misreports layer sizes", func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		rec := recordResponse(r, next)
		body := rec.Body.Bytes()
		if strings.Contains(r.URL.Path, "/manifests/") && r.Method == http.MethodGet {
			body = []byte(strings.ReplaceAll(rec.Body.String(), `"size":`, `"size":9`))
		}
		writeResponse(w, rec, body, len(body))
	}},
	{"returns 404", func(w http.ResponseWriter, r *http.Request, _ http.Handler) { http.NotFound(w, r) }},
	{"is down", nil},
}

// A registry fault must not affect deployed addons or block others. Pending installs finish once it recovers.
func TestFault_Registry(t *testing.T) {
	slow(t)
	bad := serveFaultyRegistry(t)
	h := newHarnessWith(t, options{operatorArgs: []string{"--resync", "2s", "--allow-loopback-registry", bad.Addr()}, timeout: 20 * time.Minute})
	push := func(name, mark string) {
		t.Helper()
		h.publishTo(bad.Addr(), name, "1.0.0", mark)
	}
	apply := func(name, registry string) {
		t.Helper()
		h.apply("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: " + name + "}\nspec: {chart: {ref: \"oci://" + registry + "/charts/" + name + "\", version: 1.0.0}}\n")
	}
	push("steady", "one")
	apply("steady", bad.Addr())
	h.waitPhase("steady", "Ready")
	h.publish("others", "1.0.0", "a")
	apply("others", h.chartPrefix)
	h.waitPhase("others", "Ready")

	for i, fault := range registryFaults {
		start := time.Now()
		late := fmt.Sprintf("late-%d", i)
		push(late, "late")
		if fault.do == nil {
			h.must(bad.Kill())
		} else {
			bad.set(fault.do)
		}
		before := h.get("cm/steady", ".metadata.resourceVersion")
		apply(late, bad.Addr())
		// Another addon's drift is still corrected.
		h.kubectl("patch", "cm", "others", "--type=merge", "-p", `{"data":{"mark":"edited"}}`)
		wait.For(h, "drift is corrected while the registry "+fault.name, func() error { return wait.Equal(h.mark("others"), "a") })
		repaired := time.Since(start)
		wait.For(h, late+" has a message while the registry "+fault.name, func() error {
			return wait.NotEqual(h.get("zaddon/"+late, ".status.message"), "")
		})
		status := h.get("zaddon/"+late, ".status.phase} {.status.message")
		for range 3 {
			passes := h.reconciles()
			wait.For(h, "a resync", func() error { return wait.AtLeast(h.reconciles(), passes+3) })
			if got := h.get("zaddon/steady", ".status.phase"); got != "Ready" {
				t.Errorf("%s: the deployed addon is %s: %s", fault.name, got, h.get("zaddon/steady", ".status.message"))
			}
		}
		if after := h.get("cm/steady", ".metadata.resourceVersion"); after != before || h.mark("steady") != "one" {
			t.Errorf("%s: the deployed addon was modified", fault.name)
		}
		bad.set(nil)
		h.must(bad.Start())
		if i+1 < len(registryFaults) { // the last one must recover without a trigger
			h.kubectl("annotate", "zaddon", late, "reconcile=again")
		}
		h.waitPhase(late, "Ready")
		h.waitPhase("steady", "Ready")
		t.Logf("registry %s: drift corrected after %s; %q; recovered after %s", fault.name, repaired.Round(10*time.Millisecond), status, time.Since(start).Round(100*time.Millisecond))
	}

	// A tag that moves while the registry restarts causes one rollout and one event.
	push("steady", "two")
	for range 3 {
		h.must(bad.Kill())
		h.must(bad.Start())
	}
	wait.For(h, "the new content is applied", func() error { return wait.Equal(h.mark("steady"), "two") })
	h.waitPhase("steady", "Ready")
	wait.For(h, "an event is recorded", func() error { return wait.AtLeast(len(h.contentChanged()), 1) })
	if events := h.contentChanged(); len(events) != 1 {
		t.Errorf("events: %q", events)
	}
	if !h.Operator.Running() {
		t.Error("the operator has exited")
	}
	if took := peakMemory(h.Operator.PID()); took > operatorMemory {
		t.Errorf("the operator took %d MiB", took>>20)
	}
}
