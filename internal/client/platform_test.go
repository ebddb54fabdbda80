package client

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"sync/atomic"
	"testing"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/docs"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// unidentifiedClient returns a client for a server that has discovery and an addon at generation 7, and answers other
// reads with fallback. The server counts writes and drops their responses.
func unidentifiedClient(t *testing.T, fallback http.HandlerFunc) (*Client, *atomic.Int32) {
	t.Helper()
	writes := new(atomic.Int32)
	c := newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method != http.MethodGet:
			writes.Add(1)
			cutOff(w, r)
		case r.URL.Path == apitype.PathDiscovery:
			send(200, "application/json", `{"capabilityVersion":1}`)(w, r)
		case r.URL.Path == addonPath("example"):
			send(200, "application/json", accepted)(w, r)
		default:
			fallback(w, r)
		}
	})
	c.server.Store(serverUnknown)
	return c, writes
}

func TestIsPlatform(t *testing.T) {
	t.Parallel()
	openAPI, err := yaml.YAMLToJSON(docs.OpenAPI)
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		probe http.HandlerFunc
		want  bool
	}{
		"zae":             {send(200, "application/json", string(openAPI)), false},
		"an outage":       {send(503, "text/plain", "no upstream"), false},
		"not found":       {http.NotFound, true},
		"unauthorized":    {send(401, "application/json", `{"error":"no token"}`), true},
		"a fallback page": {send(200, "text/html", "<html>"), true},
		"another OpenAPI": {send(200, "application/json", `{"openapi":"3.1.0"}`), true},
	} {
		if c, _ := unidentifiedClient(t, tc.probe); c.IsPlatform(t.Context()) != tc.want {
			t.Errorf("%s: want %t", name, tc.want)
		}
	}
}

func TestUnidentifiedServer_PlainNotFoundIsUnreachable(t *testing.T) {
	t.Parallel()
	c := newTestClient(t, http.NotFound)
	c.server.Store(serverUnknown)
	_, err := c.Get(t.Context(), "example")
	wantFault(t, err, fault.Unreachable, "status 404")
}

func TestPlatform_DryRunIsNeverSent(t *testing.T) {
	t.Parallel()
	for _, r := range []request{
		{method: http.MethodPatch, path: addonPath("example"), body: object{"dryRun": true}},
		{method: http.MethodDelete, path: addonPath("example"), query: url.Values{"dryRun": {"true"}}},
		{method: http.MethodPost, path: apitype.PathPreviews},
	} {
		c, writes := unidentifiedClient(t, http.NotFound)
		if _, err := c.call[object](t.Context(), r); !errors.Is(err, errors.ErrUnsupported) || writes.Load() != 0 {
			t.Errorf("%s: %d writes, %v", r.method, writes.Load(), err)
		}
		c, writes = unidentifiedClient(t, send(502, "text/html", ""))
		if _, err := c.call[object](t.Context(), r); fault.CodeOf(err) != fault.Unreachable || writes.Load() != 0 {
			t.Errorf("%s after a failed probe: %d writes, %v", r.method, writes.Load(), err)
		}
	}
}

func TestPlatform_ChecksGenerationAndNeverRetries(t *testing.T) {
	t.Parallel()
	c, writes := unidentifiedClient(t, http.NotFound)
	_, err := c.Remove(t.Context(), "example", RemoveOptions{Generation: 6})
	wantFault(t, err, fault.Conflict)
	_, err = c.Create(t.Context(), apitype.CreateRequest{Name: "example", Generation: new(int64)})
	wantFault(t, err, fault.Conflict)
	_, err = c.Patch(t.Context(), "example", apitype.PatchRequest{Generation: new(int64(6))})
	wantFault(t, err, fault.Conflict)
	_, err = c.Patch(t.Context(), "example", apitype.PatchRequest{Generation: new(int64(7))})
	wantFault(t, err, fault.Unreachable)
	if writes.Load() != 1 {
		t.Errorf("%d writes, want 1", writes.Load())
	}
}

func FuzzNormalize(f *testing.F) {
	for _, seed := range []string{
		`null`, `[null,{"key":"a"}]`, `{"key":"a","tiles":1,"removed":{"rows":2}}`, `{"plan":{"changes":{"added":["a",1],"images":["a/b: c → d"]}}}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		for _, doc := range []any{new(apitype.Addons), new(apitype.AddonChart), new(apitype.AddressAnswer), new(apitype.DeleteAnswer)} {
			once := normalize(doc, request{}, raw)
			if (json.Valid(raw) && !json.Valid(once)) || string(normalize(doc, request{}, once)) != string(once) {
				t.Errorf("%T: %s became %s, which is invalid or not stable", doc, raw, once)
			}
		}
	})
}
