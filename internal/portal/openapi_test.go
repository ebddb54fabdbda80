package portal_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestOpenAPI_IsValid(t *testing.T) {
	t.Parallel()
	if _, err := shippedDocument(); err != nil {
		t.Fatal(err)
	}
}

func TestOpenAPI_RejectsInvalidResponses(t *testing.T) {
	t.Parallel()
	document, err := shippedDocument()
	if err != nil {
		t.Fatal(err)
	}
	request := httptest.NewRequest(http.MethodGet, apitype.PathAddonCharts, nil)
	request.Header.Set("Authorization", "Bearer token")
	for name, tc := range map[string]struct {
		status                int
		mediaType, body, want string
	}{
		"valid":                  {200, "application/json", `{"available": true}`, "<nil>"},
		"wrong type":             {200, "application/json", `{"available": "yes"}`, "invalid body"},
		"missing required field": {200, "application/json", `{}`, "invalid body"},
		"undocumented status":    {418, "application/json", `{"available": true}`, "undocumented status"},
		"wrong content type":     {200, "text/plain", `{"available": true}`, "undocumented content type"},
		"no body":                {200, "application/json", "", "malformed body"},
	} {
		err := document.validate(request, nil, reply{tc.status, http.Header{"Content-Type": {tc.mediaType}}, []byte(tc.body)})
		if !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%s: got %v, want %s", name, err, tc.want)
		}
	}
}

// Each case edits a document so that it is invalid, or no longer describes the same request and response.
func TestOpenAPI_RejectsWrongDocuments(t *testing.T) {
	t.Parallel()
	const valid = `
openapi: 3.1.0
info: {title: Notes, version: "1", license: {name: MIT}}
components:
  schemas: {Note: {type: object}}
  securitySchemes: {bearer: {type: http, scheme: bearer}}
paths:
  /notes/{name}:
    put:
      security: []
      parameters:
        - {in: path, name: name, required: true, schema: {const: first}}
        - {in: query, name: force, required: true, schema: {}}
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Note"}}}}
      responses: {"204": {description: Saved, headers: {Age: {required: true, schema: {}}}}}
`
	request := httptest.NewRequest(http.MethodPut, "/notes/first?force=true", nil)
	request.Header.Set("Content-Type", "application/json")
	for _, tc := range []struct{ from, to, want string }{
		{"", "", "<nil>"},
		{"3.1.0", "3.0.0", "OpenAPI version"},
		{"headers:", "Headers:", "Headers"},
		{"description: Saved,", "", "no description"},
		{"type: object", "type: record", "component Note"},
		{"schemas/Note", "schemas/Missing", "request body"},
		{"in: query", "in: body", "invalid name or location"},
		{"security: []", "security: [{basic: []}]", "unknown security scheme"},
		{"security: []", "security: [{bearer: []}]", "accepted request: no bearer token"},
		{"const: first", "const: second", "accepted request: parameter name"},
		{"in: query", "in: header", "accepted request: parameter force: missing"},
		{"type: object", "type: array", "accepted request: invalid body"},
		{"Age", "ETag", "response: header ETag: missing"},
	} {
		document, err := parseDocument([]byte(strings.Replace(valid, tc.from, tc.to, 1)))
		if err == nil {
			err = document.validate(request, []byte("{}"), reply{status: http.StatusNoContent, header: http.Header{"Age": {"0"}}})
		}
		if !strings.Contains(fmt.Sprint(err), tc.want) {
			t.Errorf("%q instead of %q: got %v, want %s", tc.to, tc.from, err, tc.want)
		}
	}
}

func TestOpenAPI_IsServed(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	anonymous := func(r *http.Request) { r.Header.Del("Authorization") }
	there, err := os.ReadFile("../../docs/openapi.yaml")
	b.must(err)
	if r := b.do(http.MethodGet, apitype.PathOpenAPI+".yaml", nil, anonymous); r.status != http.StatusOK || !bytes.Equal(r.body, there) ||
		r.header.Get("Content-Type") != "application/yaml" {
		t.Errorf("got %d, %s, %d bytes", r.status, r.header.Get("Content-Type"), len(r.body))
	}
	r := b.do(http.MethodGet, apitype.PathOpenAPI+".json", nil, anonymous)
	var served, documented any
	b.must(json.Unmarshal(r.body, &served))
	b.must(yaml.Unmarshal(there, &documented))
	if r.header.Get("Content-Type") != "application/json" || fmt.Sprint(served) != fmt.Sprint(documented) {
		t.Errorf("got %s", r)
	}
}

func TestOpenAPI_IsCompressedOnRequest(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	plain := b.do(http.MethodGet, apitype.PathOpenAPI+".json", nil, withHeader("Accept-Encoding", "identity"))
	if encoding := plain.header.Get("Content-Encoding"); encoding != "" || !json.Valid(plain.body) {
		t.Errorf("without gzip, got the encoding %q, want plain JSON", encoding)
	}

	// Like the CLI's, this client asks for gzip and decompresses the response.
	response, err := http.Get(b.url + apitype.PathOpenAPI + ".json")
	b.must(err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	b.must(err)
	if !response.Uncompressed || !bytes.Equal(body, plain.body) {
		t.Errorf("got %d bytes (compressed in transit: %t), want the same %d bytes, compressed", len(body), response.Uncompressed, len(plain.body))
	}
}

// These are the example requests from the API specification.
func TestOpenAPI_SpecExamples(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	fields := func(r reply) []string {
		t.Helper()
		var doc map[string]any
		b.must(json.Unmarshal(r.body, &doc))
		return slices.Sorted(maps.Keys(doc))
	}
	must := func(r reply, status int, want ...string) {
		t.Helper()
		if r.status != status {
			t.Fatalf("got %s", r)
		}
		for _, field := range want {
			if !slices.Contains(fields(r), field) {
				t.Errorf("no %s in %s", field, r)
			}
		}
	}
	write := []string{"name", "generation", "observedGeneration", "chart"}
	must(b.do(http.MethodGet, "/api/portal/addon-charts", nil), 200, "available")
	r := b.do(http.MethodPost, "/api/portal/addon-charts", `{"chart":"oci://ghcr.io/example/charts/example","version":"1.2.0",
       "values":{"worker":{"replicas":2}},
       "secretValues":{"database.url":"postgres://…"}}`)
	must(r, 202, write...)
	if !strings.HasPrefix(string(r.body), `{"name":"example","generation":1,"observedGeneration":0,"chart":{`) {
		t.Errorf("the example is answered %s", r)
	}
	must(b.do(http.MethodPost, "/api/portal/addon-charts/example/install", nil), 409, "code")
	b.setStatus("example", planned)
	must(b.do(http.MethodGet, "/api/portal/addon-charts/example", nil), 200, "name", "chart", "suspended", "phase", "generation",
		"observedGeneration", "plan", "components", "values", "secretKeys", "secretRefs", "registered")
	must(b.do(http.MethodPost, "/api/portal/addon-charts/example/install", nil), 202, write...)
	must(b.do(http.MethodPatch, "/api/portal/addon-charts/example", `{"version":"1.3.0","chart":"oci://ghcr.io/example/charts/example",
		"digest":"`+digestA+`","values":{"worker":{"replicas":1}},"secretValues":{"config.key":"`+canary+`"},
		"secretRefs":{"a.b":{"name":"zaentrum-addon-example-values","key":"k"}},"clearSecrets":["database.url"],"suspend":true}`), 202, write...)
	must(b.do(http.MethodGet, "/api/portal/addons", nil), 200, "addons")
	must(b.do(http.MethodDelete, "/api/portal/addon-charts/example?keepValues=true", nil), 200, "name", "resource", "keptValues", "removed")
	must(b.do(http.MethodPatch, "/api/portal/addon-charts/example", `{"suspend":true}`), 409, "code") // blocked by its finalizer
	must(b.do(http.MethodGet, "/api/portal/cli/discovery", nil), 200, "capabilityVersion", "services")
	if a := b.addon("example"); a.Annotations[v1alpha1.AnnotationKeepValues] != "true" {
		t.Errorf("got %v", a.Annotations)
	}
	// Every documented operation must be routed.
	document, err := shippedDocument()
	b.must(err)
	for path, methods := range document.Paths {
		for method := range methods {
			at := strings.ReplaceAll(path, "{name}", "No_Name")
			if r := b.do(strings.ToUpper(method), at, nil, func(r *http.Request) { r.Header.Del("Authorization") }); r.status == http.StatusMethodNotAllowed ||
				strings.Contains(string(r.body), "no such endpoint") {
				t.Errorf("%s %s is documented but not routed: %s", method, path, r)
			}
		}
	}
}
