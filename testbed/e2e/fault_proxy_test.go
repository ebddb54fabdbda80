package e2e

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed/stack"
)

// zaeLosingResponse runs a command behind a proxy that replaces the API's nth response with a 502. It reports whether the
// command sent that many requests.
func (h *harness) zaeLosingResponse(n int32, args ...string) bool {
	h.Helper()
	api, err := url.Parse(h.URL)
	h.must(err)

	var responses atomic.Int32
	proxy := httputil.NewSingleHostReverseProxy(api)
	proxy.ModifyResponse = func(res *http.Response) error {
		if responses.Add(1) != n {
			return nil
		}
		h.Logf("%s: losing the response to %s %s", args[1], res.Request.Method, res.Request.URL.Path)
		return http.ErrAbortHandler
	}
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	server := httptest.NewServer(proxy)
	defer server.Close()

	env := []string{"ZAE_URL=" + server.URL, "ZAE_TOKEN=" + h.token("admin", "zae")}
	result, err := h.Zae(h.ctx, stack.Call{Args: args, Env: env})
	h.must(err)
	if result.Exit != 0 {
		h.Fatalf("after losing response %d: %s", n, result)
	}
	return responses.Load() >= n
}

// Each response after the first is lost in turn. A change is one write and one install, so it takes two generations.
func TestFault_ProxyLosesEachResponse(t *testing.T) {
	slow(t)
	h := newHarness(t)
	dir := filepath.Join(t.TempDir(), "notes")
	h.zae(0, "addon", "init", "notes", "--dir", dir)

	steps := []struct {
		args       []string
		generation string
	}{
		{[]string{"addon", "add", dir, "--mode", "shared", "--atomic", "--yes"}, "2"},
		{[]string{"addon", "upgrade", "notes", "--set", "logLevel=debug", "--wait", "--yes"}, "4"},
		{[]string{"addon", "remove", "notes", "--yes"}, ""},
	}

	lost := true
	for n := int32(2); lost; n++ {
		lost = false
		for _, step := range steps {
			lost = h.zaeLosingResponse(n, step.args...) || lost

			got := strings.TrimSpace(h.kubectl("get", "zaddon", "-o", "jsonpath={.items[*].metadata.generation}"))
			if got != step.generation {
				t.Fatalf("%v without response %d: generation %q, want %q", step.args, n, got, step.generation)
			}
		}
		h.kubectl("delete", "configmap", "-l", "zaentrum.io/stored-chart") // an upload outlives its addon
		h.waitObjectsDeleted("notes")
	}
}
