package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
)

// recordRoutes records how the example addon is listed and served. The function that it returns fails if that has changed.
func (h *harness) recordRoutes() (check func()) {
	h.Helper()
	noRedirects := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	observe := func() map[string]any {
		admin, responses := h.token("admin", "zae"), map[string]any{}
		for _, call := range []struct {
			path, token string
			status      int
		}{
			{"/portal/app/example/", "", http.StatusOK},
			{"/portal/app/example/console.js", "", http.StatusOK},
			{"/api/portal/apps/example/healthz", admin, http.StatusOK},
			{"/api/portal/apps/example/healthz", "", http.StatusUnauthorized},
			{"/api/portal/tiles", admin, http.StatusOK},
			{"/api/portal/apps", admin, http.StatusOK},
		} {
			r, err := h.tryRequest(noRedirects, call.token, http.MethodGet, call.path, "")
			h.must(err)
			if r.status != call.status {
				h.Fatalf("GET %s: %d, want %d: %s", call.path, r.status, call.status, r.text)
			}
			key := fmt.Sprint(call.path, " ", call.status)
			for _, name := range []string{"Content-Type", "Content-Security-Policy", "Set-Cookie", "WWW-Authenticate"} {
				responses[key+" "+name] = r.header.Get(name)
			}
			if r.status == http.StatusOK {
				responses[key+" body"] = r.text
				if len(r.doc) > 0 {
					responses[key+" body"] = r.doc
				}
			}
		}
		return responses
	}
	before := observe()
	if tiles, _ := json.Marshal(before["/api/portal/tiles 200 body"]); !bytes.Contains(tiles, []byte("/portal/app/example")) {
		h.Fatalf("the example has no tile: %s", tiles)
	}
	return func() {
		h.Helper()
		for key, got := range observe() {
			if !extendsJSON(before[key], got) {
				h.Errorf("the upgrade changed %s:\nbefore: %v\nafter:  %v", key, before[key], got)
			}
		}
	}
}

// extendsJSON reports whether two JSON values are equal, apart from keys that the second one adds to objects.
func extendsJSON(before, after any) bool {
	switch before := before.(type) {
	case map[string]any:
		after, ok := after.(map[string]any)
		for key, value := range before {
			ok = ok && extendsJSON(value, after[key])
		}
		return ok
	case []any:
		after, ok := after.([]any)
		return ok && slices.EqualFunc(before, after, extendsJSON)
	}
	return before == after
}
