package portal_test

import (
	"context"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
)

func withKey(key string) func(*http.Request) {
	return func(r *http.Request) { r.Header.Set("Idempotency-Key", key) }
}

const createExample = `{"chart":"` + exampleRef + `","version":"1.2.0","secretValues":{"database.url":"` + canary + `"}}`

func TestIdempotency_WritesOnce(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	first := b.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one"))
	if first.status != http.StatusAccepted || first.header.Get("Idempotent-Replayed") != "" {
		t.Fatalf("got %s", first)
	}
	state := b.state()
	b.transport.takeWrites()
	for name, body := range map[string]string{
		"the same":                      createExample,
		"the same, written differently": strings.ReplaceAll(createExample, ",", " , "),
	} {
		again := b.do(http.MethodPost, apitype.PathAddonCharts, body, withKey("one"))
		if again.String() != first.String() || again.header.Get("Idempotent-Replayed") != "true" {
			t.Errorf("%s: got %s, first %s", name, again, first)
		}
	}
	for name, request := range map[string][3]string{
		"another version":      {http.MethodPost, apitype.PathAddonCharts, strings.Replace(createExample, "1.2.0", "1.3.0", 1)},
		"other values":         {http.MethodPost, apitype.PathAddonCharts, strings.Replace(createExample, `"secret`, `"values":{"a":1},"secret`, 1)},
		"another secret":       {http.MethodPost, apitype.PathAddonCharts, strings.Replace(createExample, "database.url", "database.uri", 1)},
		"another secret value": {http.MethodPost, apitype.PathAddonCharts, strings.Replace(createExample, canary, canary+" of another kind", 1)},
		"another call":         {http.MethodPatch, chartPath("example"), `{"version":"1.2.0"}`},
	} {
		p := b.expectProblem(b.do(request[0], request[1], request[2], withKey("one")), http.StatusUnprocessableEntity, "key-reused")
		if p.Hint == "" {
			t.Errorf("%s: no hint", name)
		}
	}
	if writes := b.transport.takeWrites(); len(writes) > 0 || b.state() != state {
		t.Errorf("requests with the same key wrote %v", writes)
	}
	// A different key, or the same key from a different caller, is a new request.
	other := b.issuer.token(map[string]any{"sub": "another-user"})
	for _, edit := range [][]func(*http.Request){
		{withKey("two")}, {withKey("one"), func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+other) }},
	} {
		if r := b.do(http.MethodPost, apitype.PathAddonCharts, createExample, edit...); r.status != http.StatusAccepted || r.header.Get("Idempotent-Replayed") != "" {
			t.Errorf("got %s", r)
		}
	}
	if n := len(b.secrets()); n != 3 {
		t.Errorf("%d Secrets, want 3", n)
	}
}

func TestIdempotency_ComparesSecretValuesOfAPatch(t *testing.T) {
	t.Parallel()
	mayUseConfigMaps := func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.Resources, "configmaps") }
	for name, role := range map[string][]rbacv1.PolicyRule{
		"the shipped role":   shippedRole(t),
		"without ConfigMaps": slices.DeleteFunc(shippedRole(t), mayUseConfigMaps),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t)
			b.setRole(role)
			b.expect(http.MethodPost, apitype.PathAddonCharts, createExample, http.StatusAccepted, &apitype.WriteAnswer{})
			patch := func(password string) reply {
				return b.do(http.MethodPatch, chartPath("example"), `{"secretValues":{"password":"`+password+`"}}`, withKey("one"))
			}
			if r := patch("first"); r.status != http.StatusAccepted {
				t.Fatalf("the first request got %s", r)
			}

			state := b.state()
			b.expectProblem(patch("second"), http.StatusUnprocessableEntity, "key-reused")
			if r := patch("first"); r.header.Get("Idempotent-Replayed") != "true" {
				t.Errorf("a retry got %s, want a replay", r)
			}
			if b.state() != state {
				t.Error("a request with a used key changed the addon or its Secrets")
			}
		})
	}
}

// fingerprintStore records the fingerprint of the last request.
type fingerprintStore struct {
	store.Store
	last *atomic.Value
}

func (s fingerprintStore) BeginRequest(ctx context.Context, r store.Request) (store.RequestStatus, error) {
	s.last.Store(r.Fingerprint)
	return s.Store.BeginRequest(ctx, r)
}

// If two installations stored the same fingerprint, a reader of one database could test guesses with the other.
func TestIdempotency_FingerprintOfASecretDependsOnTheInstallation(t *testing.T) {
	t.Parallel()
	var fingerprints [2]atomic.Value
	for i := range fingerprints {
		b := newFixture(t, func(o *portal.Options) { o.Store = fingerprintStore{o.Store, &fingerprints[i]} })
		if r := b.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one")); r.status != http.StatusAccepted {
			t.Fatalf("got %s", r)
		}
	}
	if first := fingerprints[0].Load(); first == fingerprints[1].Load() {
		t.Errorf("both installations stored the fingerprint %v", first)
	}
}

func TestIdempotency_InvalidKeys(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	for name, keys := range map[string][]string{
		"empty": {""}, "long": {strings.Repeat("k", 256)}, "two": {"a", "b"}, "odd": {"ä"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			b.expectRejected(http.MethodPost, apitype.PathAddonCharts, createExample, http.StatusBadRequest, "malformed",
				func(r *http.Request) { r.Header["Idempotency-Key"] = keys })
		})
	}
}

func TestIdempotency_KeyReusableAfterRejection(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.expectRejected(http.MethodPost, apitype.PathAddonCharts, `{"chart":"nonsense"}`, http.StatusBadRequest, "invalid", withKey("one"))
	if r := b.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one")); r.status != http.StatusAccepted {
		t.Errorf("got %s", r)
	}
}

// The API server's response to each write is dropped in turn.
func TestIdempotency_RetryAfterLostResponse(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(*http.Request) bool{
		"of the Secret":   func(r *http.Request) bool { return isWrite(r) && strings.HasSuffix(r.URL.Path, "/secrets") },
		"of the resource": func(r *http.Request) bool { return isWrite(r) && strings.Contains(r.URL.Path, "/zaentrumaddons") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t)
			b.transport.dropResponses(lose)
			b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one")), http.StatusBadGateway, "cluster-failed")
			b.transport.dropResponses(nil)
			b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, strings.Replace(createExample, "1.2.0", "1.3.0", 1), withKey("one")),
				http.StatusUnprocessableEntity, "key-reused")
			r := b.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one"))
			if r.status != http.StatusAccepted || !strings.Contains(string(r.body), `"generation":1,`) {
				t.Fatalf("got %s", r)
			}
			secrets, a := b.secrets(), b.addon("example")
			if len(secrets) != 1 || len(a.Spec.ValuesFrom) != 1 || a.Spec.ValuesFrom[0].Name != secrets[0].Name {
				t.Errorf("%d Secrets, and the addon reads %v", len(secrets), a.Spec.ValuesFrom)
			}
			if a.Generation != 1 {
				t.Errorf("generation %d", a.Generation)
			}
		})
	}
}

func TestIdempotency_RetryOfAppliedInstall(t *testing.T) {
	t.Parallel()
	b := suspended(t)
	install := chartPath("example") + "/install"
	edits := []func(*http.Request){withKey("one"), ifMatch(b.planETag())}
	b.transport.dropResponses(isWrite)
	b.expectProblem(b.do(http.MethodPost, install, nil, edits...), http.StatusBadGateway, "cluster-failed")
	b.transport.dropResponses(nil)
	b.transport.takeWrites()
	r := b.do(http.MethodPost, install, nil, edits...)
	if r.status != http.StatusAccepted || !strings.Contains(string(r.body), `"generation":2,`) {
		t.Errorf("got %s", r)
	}
	if writes := b.transport.takeWrites(); len(writes) > 0 {
		t.Errorf("installed again: %v", writes)
	}
	// A later write without a key removes the annotation.
	b.do(http.MethodPatch, chartPath("example"), `{"suspend":true}`)
	if _, there := b.addon("example").Annotations[v1alpha1.AnnotationRequest]; there {
		t.Error("the request's name stays on the resource after another write")
	}
}

// Replicas share a database. One hangs mid-request, and another resumes the request after it times out.
func TestIdempotency_AcrossReplicas(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "registry.db")
	shared := func(o *portal.Options) {
		db, err := store.Open(t.Context(), file)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = db.Close() })
		o.Store = db
	}
	a := newFixture(t, shared, func(o *portal.Options) { o.RequestTimeout = time.Minute }) // the first attempt stays in flight this long
	second := a.replica(shared)
	later := a.replica(shared, func(o *portal.Options) {
		o.Now = func() time.Time { return time.Now().Add(2 * time.Minute) }
	})
	stuck, release := make(chan struct{}), make(chan struct{})
	var held atomic.Bool
	a.transport.intercept(func(r *http.Request) *http.Response {
		if !isWrite(r) || !strings.HasSuffix(r.URL.Path, "/zaentrumaddons") || held.Swap(true) {
			return nil // the replicas share the connection
		}
		close(stuck)
		<-release
		return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
	})
	var waiting sync.WaitGroup
	var first reply
	waiting.Go(func() { first = a.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one")) })
	<-stuck // the Secret exists, but the addon does not
	r := second.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one"))
	second.expectProblem(r, http.StatusConflict, "in-flight")
	if r.header.Get("Retry-After") == "" {
		t.Error("no Retry-After")
	}
	won := later.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one"))
	if won.status != http.StatusAccepted {
		t.Fatalf("got %s", won)
	}
	close(release)
	waiting.Wait()
	if first.status != http.StatusBadGateway {
		t.Errorf("the first got %s", first)
	}
	again := second.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one"))
	if again.String() != won.String() || again.header.Get("Idempotent-Replayed") != "true" {
		t.Errorf("got %s, want %s", again, won)
	}
	secrets, addon := a.secrets(), a.addon("example")
	if len(secrets) != 1 || addon.Spec.ValuesFrom[0].Name != secrets[0].Name {
		t.Errorf("%d Secrets, and the addon reads %v", len(secrets), addon.Spec.ValuesFrom)
	}
	tomorrow := a.replica(shared, func(o *portal.Options) {
		o.Now = func() time.Time { return time.Now().Add(25 * time.Hour) }
	})
	tomorrow.token = tomorrow.issuer.token(map[string]any{"exp": time.Now().Add(50 * time.Hour).Unix()})
	r = tomorrow.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one"))
	if r.status != http.StatusAccepted || r.header.Get("Idempotent-Replayed") != "" || len(a.secrets()) != 2 {
		t.Errorf("got %s, %d Secrets", r, len(a.secrets()))
	}
}

func TestIdempotency_ConcurrentRequests(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	answers := make([]reply, 8)
	var all sync.WaitGroup
	for i := range answers {
		all.Go(func() { answers[i] = b.do(http.MethodPost, apitype.PathAddonCharts, createExample, withKey("one")) })
	}
	all.Wait()
	statuses := map[int]int{}
	for _, r := range answers {
		statuses[r.status]++
	}
	if statuses[http.StatusAccepted] == 0 || statuses[http.StatusAccepted]+statuses[http.StatusConflict] != len(answers) {
		t.Errorf("got %v", statuses)
	}
	if n := len(b.secrets()); n != 1 {
		t.Errorf("%d Secrets", n)
	}
}
