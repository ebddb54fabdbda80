package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// tryWrite sends a request on a new connection and reports whether it got a response.
func (h *harness) tryWrite(token, method, path, body, key string) (response, bool) {
	h.Helper()
	var headers []string
	if key != "" {
		headers = []string{"Idempotency-Key", key}
	}
	c := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	out, err := h.tryRequest(c, token, method, path, body, headers...)
	return out, err == nil
}

// writeWithKill sends a request and kills the API before or after its nth write to the cluster. It then restarts the
// API and retries. If keyed, the retry reuses the idempotency key, which stays locked for 30 seconds. It returns the
// final response and whether the API was killed.
func (h *harness) writeWithKill(g *interceptor, token, method, path, body string, n int, after, keyed bool) (response, bool) {
	h.Helper()
	key := ""
	if keyed {
		key = fmt.Sprintf("%s-%s-%d-%t-%d", method, strings.ReplaceAll(path, "/", "-"), n, after, time.Now().UnixNano())
	}
	p := &breakpoint{n: n, writes: true, after: after, fired: make(chan struct{}), action: func() {
		if err := h.API.Kill(); err != nil {
			h.Error(err)
		}
	}}
	g.set(p)
	first, answered := h.tryWrite(token, method, path, body, key)
	if g.cancel(p) {
		if !answered {
			h.Fatalf("%s %s got no response although the API was not killed", method, path)
		}
		return first, false
	}
	<-p.fired
	for h.API.Running() {
		time.Sleep(time.Millisecond) // wait for the kill to complete
	}
	h.must(h.API.Start(h.ctx))
	var again response
	wait.For(h, "the retry gets a response", func() error {
		again, answered = h.tryWrite(token, method, path, body, key)
		if !answered {
			return errors.New("no response")
		}
		finished := again.doc["code"] != "in-flight" && again.status < 500
		return wait.That(finished, "status %d: %v", again.status, again.doc)
	})
	return again, true
}

// The API gets SIGKILL before and after each cluster write of each operation. A retry with the same idempotency key
// must take effect once, and no earlier input may be lost.
func TestFault_KilledAPI(t *testing.T) {
	slow(t)
	g := &interceptor{}
	h := newHarnessWith(t, options{apiProxy: g.wrap, timeout: 20 * time.Minute})
	token := h.token("admin", "zae")
	secret, err := json.Marshal(h.canary)
	if err != nil {
		t.Fatal(err)
	}
	const charts = "/api/portal/addon-charts"
	secretsOf := func(name string) []string {
		return strings.Fields(h.kubectl("get", "secret", "-l", "zaentrum.io/addon="+name, "-o", "jsonpath={.items[*].metadata.name}"))
	}
	referred := func(name string) []string {
		names := strings.Fields(h.get("zaddon/"+name, ".spec.valuesFrom[*].name"))
		slices.Sort(names)
		return slices.Compact(names)
	}
	kills := map[string]int{}
	for _, after := range []bool{false, true} {
		for n := range 3 {
			name := fmt.Sprintf("killed-%d-%t", n, after)
			one := charts + "/" + name
			// Add.
			got, killed := h.writeWithKill(g, token, http.MethodPost, charts,
				fmt.Sprintf(`{"name":%q,"chart":%q,"version":"1.2.0","secretValues":{"database.url":%s}}`, name, h.ref("example"), secret), n, after, n == 1)
			if got.status != http.StatusAccepted {
				t.Fatalf("%s: add: %d %s", name, got.status, got.text)
			}
			count(kills, "add", killed)
			if made, used := secretsOf(name), referred(name); len(used) != 1 || (n == 1 && !slices.Equal(withoutSuffix(made, "generated"), used)) {
				t.Errorf("%s: after add, Secrets %v exist and %v are referenced", name, made, used)
			}
			h.waitPhase(name, "Planned")
			// Setting a second secret keeps the first.
			got, killed = h.writeWithKill(g, token, http.MethodPatch, one, fmt.Sprintf(`{"secretValues":{"config.key":%s}}`, secret), n, after, false)
			if got.status != http.StatusAccepted {
				t.Fatalf("%s: patch: %d %s", name, got.status, got.text)
			}
			count(kills, "patch", killed)
			shown := h.request(token, http.MethodGet, one, "")
			if keys := fmt.Sprint(shown.doc["secretKeys"]); keys != "[config.key database.url]" || len(referred(name)) != 2 {
				t.Errorf("%s: after a patch the secrets %s are set, in %v", name, keys, referred(name))
			}
			h.waitPhase(name, "Planned")
			// Install.
			got, killed = h.writeWithKill(g, token, http.MethodPost, one+"/install", "", n, after, false)
			// Without a key, retrying a successful install can find the plan outdated.
			happened := killed && got.code() == "no-current-plan"
			if (got.status != http.StatusAccepted && !happened) || h.get("zaddon/"+name, ".spec.suspend") == "true" {
				t.Fatalf("%s: install: %d %s", name, got.status, got.text)
			}
			count(kills, "install", killed)
			// Remove, and keep the values.
			kept := referred(name)
			got, killed = h.writeWithKill(g, token, http.MethodDelete, one+"?keepValues=true", "", n, after, false)
			if got.status != http.StatusOK && (got.status != http.StatusNotFound || !killed) {
				t.Fatalf("%s: remove: %d %s", name, got.status, got.text)
			}
			count(kills, "remove", killed)
			wait.For(h, name+" and its objects are deleted", func() error { // the next addon uses the same object names
				return errors.Join(wait.Equal(h.get("zaddon/"+name, ".metadata.name"), ""), wait.Len(h.owned(name), 0))
			})
			for _, secret := range kept {
				if h.get("secret/"+secret, ".metadata.labels.zaentrum\\.io/keep") != "true" {
					t.Errorf("%s: the values in %s are lost", name, secret)
				}
			}
		}
	}
	t.Logf("kills by operation: %v", kills)
	for what, least := range map[string]int{"add": 4, "patch": 4, "install": 2, "remove": 4} {
		if kills[what] < least {
			t.Errorf("killed %d times in %s, want at least %d", kills[what], what, least)
		}
	}
}

func count(kills map[string]int, what string, killed bool) {
	if killed {
		kills[what]++
	}
}

func withoutSuffix(names []string, suffix string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(n string) bool { return strings.HasSuffix(n, suffix) })
}
