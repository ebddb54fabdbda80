package e2e

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// storedState returns everything that an API call can write: addon specs, Secrets and database rows.
func (h *harness) storedState(token string) string {
	h.Helper()
	resources := h.get("zaddon", `range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.generation} {.metadata.deletionTimestamp} {.spec}{"\n"}{end`)
	secrets := h.get("secret", `range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.resourceVersion}{"\n"}{end`)
	var rows []string
	for _, path := range []string{"/api/portal/apps", "/api/portal/tiles", "/api/portal/slots", "/api/portal/cli/discovery"} {
		rows = append(rows, h.request(token, http.MethodGet, path, "").text)
	}
	return resources + secrets + strings.Join(rows, "")
}

// rejection is a request and the error it must get.
type rejection struct {
	method, path, body string
	status             int
	code               string
	headers            []string
	token              *string // defaults to the admin's
}

// checkRejected checks that every call fails as expected and writes nothing.
func (h *harness) checkRejected(token string, calls map[string]rejection) {
	h.Helper()
	before := h.storedState(token)
	for _, name := range slices.Sorted(maps.Keys(calls)) {
		c := calls[name]
		accessToken := token
		if c.token != nil {
			accessToken = *c.token
		}
		got := h.request(accessToken, c.method, c.path, c.body, c.headers...)
		if got.status != c.status || got.code() != c.code {
			h.Errorf("%s: %d %s, want %d %s: %s", name, got.status, got.code(), c.status, c.code, got.text)
		}
		if got.header.Get("Content-Type") != "application/problem+json" || got.doc["detail"] == "" || got.doc["title"] == "" || got.doc["status"] != float64(c.status) {
			h.Errorf("%s: no problem document: %v %s", name, got.header, got.text)
		}
		if c.status == http.StatusUnauthorized || c.status == http.StatusForbidden {
			if !strings.HasPrefix(got.header.Get("WWW-Authenticate"), "Bearer") {
				h.Errorf("%s: WWW-Authenticate is %q", name, got.header.Get("WWW-Authenticate"))
			}
		}
	}
	if after := h.storedState(token); after != before {
		h.Errorf("refused calls wrote something:\nbefore:\n%s\nafter:\n%s", before, after)
	}
}

// checkKeys checks that doc has all required keys and no unknown ones.
func (h *harness) checkKeys(what string, doc map[string]any, keys, optional string) {
	h.Helper()
	for key := range strings.FieldsSeq(keys) {
		if _, ok := doc[key]; !ok {
			h.Errorf("%s lacks %s: %v", what, key, doc)
		}
	}
	known := strings.Fields(keys + " " + optional)
	for key := range doc {
		if !slices.Contains(known, key) {
			h.Errorf("%s has an unknown field %s", what, key)
		}
	}
}

// checkAccepted checks for a 202 response that carries the resource's current generation.
func (h *harness) checkAccepted(a response, name string) {
	h.Helper()
	if a.status != http.StatusAccepted {
		h.Fatalf("%d: %s", a.status, a.text)
	}
	h.checkKeys("write response", a.doc, "name generation observedGeneration chart", "")
	if got := h.get("zaddon/"+name, ".metadata.generation"); got != fmt.Sprint(a.doc["generation"]) || a.doc["name"] != name {
		h.Errorf("response %s, want generation %s", a.text, got)
	}
}

// stream records an addon's server-sent events.
type stream struct {
	mu     sync.Mutex
	kinds  []string
	ids    []string
	phases []string
	done   chan struct{}
}

func (h *harness) stream(ctx context.Context, token, name string) *stream {
	h.Helper()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, h.URL+"/api/portal/addon-charts/"+name+"/events", nil)
	h.must(err)
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := http.DefaultClient.Do(req) //nolint:bodyclose // closed by the goroutine below
	h.must(err)
	if resp.StatusCode != http.StatusOK || resp.Header.Get("Content-Type") != "text/event-stream" || resp.Header.Get("X-Accel-Buffering") != "no" {
		h.Fatalf("%s: %v", resp.Status, resp.Header)
	}
	s := &stream{done: make(chan struct{})}
	go func() {
		defer close(s.done)
		defer resp.Body.Close()
		lines := bufio.NewScanner(resp.Body)
		lines.Buffer(nil, 4<<20)
		for lines.Scan() {
			h.record(lines.Text())
			key, value, _ := strings.Cut(lines.Text(), ": ")
			s.mu.Lock()
			switch key {
			case "id":
				s.ids = append(s.ids, value)
			case "event":
				s.kinds = append(s.kinds, value)
			case "data":
				var doc struct{ Phase string }
				if json.Unmarshal([]byte(value), &doc) == nil && doc.Phase != "" && (len(s.phases) == 0 || s.phases[len(s.phases)-1] != doc.Phase) {
					s.phases = append(s.phases, doc.Phase)
				}
			}
			s.mu.Unlock()
		}
	}()
	return s
}

// TestAPI_Contract exercises every route and its errors over an addon's lifecycle. The audit log must then show that
// the API only ever created Secrets.
func TestAPI_Contract(t *testing.T) {
	h := newHarness(t)
	const charts, one = "/api/portal/addon-charts", "/api/portal/addon-charts/example"
	admin, viewer, media := h.token("admin", "zae"), h.token("viewer", "zae"), h.token("admin", "media-player")
	anonymous, forged := "", "e30.e30.e30"
	post := func(more string) string {
		return fmt.Sprintf(`{"chart":%q,"version":"1.2.0","values":{"worker":{"replicas":2}}%s}`, h.ref("example"), more)
	}
	secretValue, err := json.Marshal(h.canary)
	if err != nil {
		t.Fatal(err)
	}

	// GET /addon-charts
	if got := h.request(admin, http.MethodGet, charts, ""); got.status != http.StatusOK || got.doc["available"] != true {
		t.Errorf("%d %s", got.status, got.text)
	}

	// Every route requires an admin.
	calls := map[string]rejection{}
	for _, call := range []struct{ method, path, body string }{
		{"GET", charts, ""}, {"POST", charts, post("")}, {"GET", one, ""}, {"PATCH", one, `{"suspend":true}`}, {"DELETE", one, ""},
		{"POST", one + "/install", ""}, {"GET", one + "/events", ""}, {"GET", "/api/portal/addons", ""},
		{"POST", "/api/portal/addons", `{"proxyUrl":"http://my-addon"}`}, {"DELETE", "/api/portal/addons/example", ""},
	} {
		name := call.method + " " + call.path
		calls[name+" without a token"] = rejection{call.method, call.path, call.body, 401, "no-bearer", nil, &anonymous}
		calls[name+" with a forged token"] = rejection{call.method, call.path, call.body, 401, "no-bearer", nil, &forged}
		calls[name+" by a viewer"] = rejection{call.method, call.path, call.body, 403, "forbidden", nil, &viewer}
		calls[name+" with a player's token"] = rejection{call.method, call.path, call.body, 403, "forbidden", nil, &media}
	}
	h.checkRejected(admin, calls)

	// POST /addon-charts: invalid requests.
	long := strings.Repeat("a", 41)
	secretsOf := func(n int) string {
		m := map[string]string{}
		for i := range n {
			m[fmt.Sprintf("s%d", i)] = h.canary
		}
		text, _ := json.Marshal(m)
		return string(text)
	}
	bodies := map[string]struct {
		body   string
		status int
		code   string
	}{
		"no body":                         {"", 415, "not-json"},
		"invalid JSON":                    {"{", 400, "malformed"},
		"a list":                          {"[]", 400, "malformed"},
		"an unknown field":                {post(`,"secretvalues":{"database.url":` + string(secretValue) + `}`), 400, "malformed"},
		"a field twice":                   {post(`,"chart":"oci://x/y"`), 400, "malformed"},
		"a field of the wrong type":       {post(`,"name":1`), 400, "malformed"},
		"no chart":                        {`{"version":"1.0.0"}`, 400, "invalid"},
		"http":                            {fmt.Sprintf(`{"chart":%q}`, h.URL+"/a.tgz"), 400, "invalid"},
		"an invalid version":              {fmt.Sprintf(`{"chart":%q,"version":"1/2"}`, h.ref("example")), 400, "invalid"},
		"a tag and another version":       {fmt.Sprintf(`{"chart":%q,"version":"1.3.0"}`, h.ref("example")+":1.2.0"), 400, "invalid"},
		"a digest in the reference":       {fmt.Sprintf(`{"chart":%q,"version":"1.2.0"}`, h.ref("example")+"@sha256:"+strings.Repeat("0", 64)), 400, "invalid"},
		"a password in the reference":     {`{"chart":"https://user:hunter2@` + bed.Registry + `/a.tgz"}`, 400, "invalid"},
		"an invalid digest":               {post(`,"digest":"sha256:1"`), 400, "invalid"},
		"a name that is too long":         {post(`,"name":"` + long + `"`), 400, "invalid"},
		"an invalid name":                 {post(`,"name":"A_b"`), 400, "invalid"},
		"non-object values":               {fmt.Sprintf(`{"chart":%q,"version":"1.2.0","values":[1]}`, h.ref("example")), 400, "malformed"},
		"the reserved key in values":      {fmt.Sprintf(`{"chart":%q,"version":"1.2.0","values":{"zaentrum":{}}}`, h.ref("example")), 400, "invalid"},
		"the reserved key as a path":      {post(`,"secretValues":{"zaentrum.x":` + string(secretValue) + `}`), 400, "invalid"},
		"an empty secret":                 {post(`,"secretValues":{"database.url":""}`), 400, "invalid"},
		"a path with an empty part":       {post(`,"secretValues":{"database..url":` + string(secretValue) + `}`), 400, "invalid"},
		"both a value and a reference":    {post(`,"secretValues":{"database.url":` + string(secretValue) + `},"secretRefs":{"database.url":{"name":"zaentrum-addon-example-x"}}`), 400, "invalid"},
		"a reference to a foreign Secret": {post(`,"secretRefs":{"database.url":{"name":"postgres-admin"}}`), 400, "invalid"},
		"another addon's Secret":          {post(`,"secretRefs":{"database.url":{"name":"zaentrum-addon-other-x"}}`), 400, "invalid"},
		"too many secrets":                {post(`,"secretValues":` + secretsOf(65)), 400, "invalid"},
		"a body over a mebibyte":          {post(`,"name":"` + strings.Repeat("x", 1<<20) + `"`), 413, "too-large"},
	}
	calls = map[string]rejection{
		"not declared as JSON":             {"POST", charts, post(""), 415, "not-json", []string{"Content-Type", "text/plain"}, nil},
		"GET of a missing addon":           {"GET", one, "", 404, "not-found", nil, nil},
		"PATCH of a missing addon":         {"PATCH", one, `{"suspend":true}`, 404, "not-found", nil, nil},
		"empty PATCH":                      {"PATCH", one, `{}`, 400, "invalid", nil, nil},
		"install of a missing addon":       {"POST", one + "/install", "", 404, "not-found", nil, nil},
		"DELETE of a missing addon":        {"DELETE", one, "", 404, "not-found", nil, nil},
		"events of a missing addon":        {"GET", one + "/events", "", 404, "not-found", nil, nil},
		"unknown query parameter":          {"DELETE", one + "?keepvalues=true", "", 400, "malformed", nil, nil},
		"invalid query parameter":          {"DELETE", one + "?keepValues=yes", "", 400, "malformed", nil, nil},
		"invalid name":                     {"GET", charts + "/A_b", "", 404, "not-found", nil, nil},
		"unknown path":                     {"GET", "/api/portal/nothing", "", 404, "not-found", nil, nil},
		"unsupported method":               {"PUT", charts, "{}", 405, "malformed", nil, nil},
		"an IP address":                    {"POST", "/api/portal/addons", fmt.Sprintf(`{"proxyUrl":%q}`, h.URL), 400, "invalid", nil, nil},
		"a non-Service address":            {"POST", "/api/portal/addons", `{"proxyUrl":"http://addon.invalid:8080/x"}`, 400, "invalid", nil, nil},
		"an address of a platform Service": {"POST", "/api/portal/addons", `{"proxyUrl":"http://portal-api"}`, 409, "name-taken", nil, nil},
	}
	for name, b := range bodies {
		calls["POST with "+name] = rejection{"POST", charts, b.body, b.status, b.code, nil, nil}
	}
	// Checked separately because this 403 has no WWW-Authenticate header.
	crossSite := h.request(admin, http.MethodPost, charts, post(""), "Sec-Fetch-Site", "cross-site", "Origin", "https://evil.example")
	if crossSite.status != http.StatusForbidden || crossSite.code() != "forbidden" {
		t.Errorf("cross-site request: %d %s", crossSite.status, crossSite.text)
	}
	h.checkRejected(admin, calls)

	// POST /addon-charts creates a suspended addon and a Secret for its secret input.
	body := post(`,"secretValues":{"database.url":` + string(secretValue) + `}`)
	created := h.request(admin, http.MethodPost, charts, body, "Idempotency-Key", "contract-1")
	h.checkAccepted(created, "example")
	again := h.request(admin, http.MethodPost, charts, body, "Idempotency-Key", "contract-1")
	if again.status != created.status || again.text != created.text {
		t.Errorf("the same request again: %d %s, was %s", again.status, again.text, created.text)
	}
	if n := h.countCreates(func(o string) bool { return strings.HasPrefix(o, "secrets/zaentrum-addon-example-values-") }); n != 1 {
		t.Errorf("created %d Secrets, want 1", n)
	}
	events := h.stream(h.ctx, admin, "example")
	if got := h.get("zaddon/example", ".spec.suspend"); got != "true" {
		t.Errorf("suspend is %s", got)
	}
	h.waitPhase("example", "Planned")
	shown := h.request(admin, http.MethodGet, one, "")
	h.checkKeys("GET of an addon", shown.doc, "name chart suspended phase message generation observedGeneration plan components values secretKeys secretRefs registered",
		"registrationError inputs groups jobs lastAppliedChart deleting desiredVersion planDigest planSummary features registrationState valuesFrom operations backupWarning neverHealthy")
	if fmt.Sprint(shown.doc["secretKeys"]) != "[database.url]" || shown.doc["suspended"] != true || shown.doc["registered"] != false {
		t.Errorf("GET: %s", shown.text)
	}
	if len(h.owned("example")) != 0 {
		t.Error("something was applied before the install")
	}

	// Install accepts only the reviewed plan.
	h.checkRejected(admin, map[string]rejection{
		"another generation": {"POST", one + "/install", `{"generation":99}`, 409, "conflict", nil, nil},
		"another plan":       {"POST", one + "/install", "", 409, "conflict", []string{"If-Match", `"other"`}, nil},
		"an unknown field":   {"POST", one + "/install", `{"force":true}`, 400, "malformed", nil, nil},
	})
	h.checkAccepted(h.request(admin, http.MethodPost, one+"/install", fmt.Sprintf(`{"generation":%v}`, shown.doc["generation"]), "If-Match", shown.header.Get("ETag")), "example")
	h.waitPhase("example", "Ready")
	wait.For(h, "it is registered", func() error { return wait.Equal(h.request(admin, http.MethodGet, one, "").doc["registered"], true) })

	// The list and launchpad routes.
	list := h.request(admin, http.MethodGet, "/api/portal/addons", "")
	addons, _ := list.doc["addons"].([]any)
	if len(addons) != 1 {
		t.Fatalf("GET /addons: %s", list.text)
	}
	h.checkKeys("an addon of the list", addons[0].(map[string]any), "name chart phase suspended registered components", "title registrationError changedAt changedBy changes desiredVersion deployedVersion update url icon hasSetup access appVersion")
	for path, field := range map[string]string{"/api/portal/apps": "apps", "/api/portal/tiles": "tiles", "/api/portal/slots": "slots"} {
		got := h.request(viewer, http.MethodGet, path, "")
		if rows, ok := got.doc[field].([]any); got.status != http.StatusOK || !ok || (field == "apps" && len(rows) != 1) {
			t.Errorf("GET %s by a viewer: %d %s", path, got.status, got.text)
		}
	}
	discovery := h.request("", http.MethodGet, "/api/portal/cli/discovery", "")
	h.checkKeys("discovery", discovery.doc, "capabilityVersion auth services", "")
	if services, _ := discovery.doc["services"].([]any); len(services) != 1 {
		t.Errorf("discovery: %s", discovery.text)
	}

	// Chart addons and address addons cannot share a name.
	h.checkRejected(admin, map[string]rejection{
		"an address with a chart addon's name": {"POST", "/api/portal/addons", `{"proxyUrl":"http://example"}`, 409, "name-taken", nil, nil},
		"a chart addon removed as an address":  {"DELETE", "/api/portal/addons/example", "", 409, "name-taken", nil, nil},
	})

	// PATCH: invalid requests, version changes with and without a plan, and replaced values.
	h.checkRejected(admin, map[string]rejection{
		"nothing":                 {"PATCH", one, `{}`, 400, "invalid", nil, nil},
		"an unknown field":        {"PATCH", one, `{"verzion":"1.3.0"}`, 400, "malformed", nil, nil},
		"a secret that is empty":  {"PATCH", one, `{"secretValues":{"database.url":""}}`, 400, "invalid", nil, nil},
		"set and cleared":         {"PATCH", one, `{"secretValues":{"database.url":` + string(secretValue) + `},"clearSecrets":["database.url"]}`, 400, "invalid", nil, nil},
		"a secret as plain value": {"PATCH", one, `{"values":{"database":{"url":` + string(secretValue) + `}}}`, 400, "invalid", nil, nil},
		"a chart over http":       {"PATCH", one, fmt.Sprintf(`{"chart":%q}`, h.URL+"/a.tgz"), 400, "invalid", nil, nil},
	})
	h.checkAccepted(h.request(admin, http.MethodPatch, one, `{"version":"1.3.0"}`), "example")
	if got := h.get("zaddon/example", ".spec.suspend"); got != "true" {
		t.Errorf("a new version: suspend is %s", got)
	}
	h.waitPhase("example", "Planned")
	h.checkAccepted(h.request(admin, http.MethodPatch, one, `{"suspend":false}`), "example")
	h.waitPhase("example", "Ready")
	h.checkAccepted(h.request(admin, http.MethodPatch, one, `{"version":"1.2.0","suspend":false}`), "example")
	h.waitPhase("example", "Ready")
	if got := h.get("zaddon/example", ".status.lastAppliedChart.version"); got != "1.2.0" {
		t.Errorf("deployed version = %s", got)
	}
	h.checkAccepted(h.request(admin, http.MethodPatch, one, `{"values":{}}`), "example")
	if got := h.get("zaddon/example", ".spec.values"); got != "{}" && got != "" {
		t.Errorf("values after they were replaced: %s", got)
	}
	h.waitPhase("example", "Ready")
	// POST to an existing addon suspends it, replaces its values and keeps its secrets.
	h.checkAccepted(h.request(admin, http.MethodPost, charts, post("")), "example")
	h.waitPhase("example", "Planned")
	if got := h.request(admin, http.MethodGet, one, ""); fmt.Sprint(got.doc["secretKeys"]) != "[database.url]" || got.doc["suspended"] != true {
		t.Errorf("after a POST: %s", got.text)
	}
	// Clearing a required secret blocks the plan.
	h.checkAccepted(h.request(admin, http.MethodPatch, one, `{"clearSecrets":["database.url"]}`), "example")
	h.waitPhase("example", "PlanFailed")
	h.checkRejected(admin, map[string]rejection{"install of a blocked plan": {"POST", one + "/install", "", 409, "plan-blocked", nil, nil}})
	h.checkAccepted(h.request(admin, http.MethodPatch, one, `{"secretValues":{"database.url":`+string(secretValue)+`},"suspend":false}`), "example")
	h.waitPhase("example", "Ready")

	// DELETE with keepValues leaves Secrets that a new addon can reference.
	deleted := h.request(admin, http.MethodDelete, one+"?keepValues=true", "")
	h.checkKeys("DELETE response", deleted.doc, "name resource keptValues removed", "")
	if rows, _ := deleted.doc["removed"].([]any); deleted.status != http.StatusOK || deleted.doc["resource"] != true || deleted.doc["keptValues"] != true || len(rows) < 2 {
		t.Errorf("DELETE: %d %s", deleted.status, deleted.text)
	}
	wait.For(h, "the addon is deleted", func() error { return wait.Equal(h.get("zaddon/example", ".metadata.name"), "") })
	<-events.done
	if !slices.Contains(events.phases, "Planned") || !slices.Contains(events.phases, "Ready") || !slices.Contains(events.phases, "PlanFailed") || (!slices.Contains(events.kinds, "end") && !slices.Contains(events.kinds, "deleted")) {
		t.Errorf("the stream reported phases %v and events %v", events.phases, slices.Compact(events.kinds))
	}
	if sorted := slices.Clone(events.ids); len(sorted) != len(slices.Compact(sorted)) {
		t.Error("duplicate event IDs")
	}
	h.waitObjectsDeleted("example")
	kept := strings.Fields(h.kubectl("get", "secret", "-l", "zaentrum.io/addon=example,zaentrum.io/keep=true", "-o", "jsonpath={.items[*].metadata.name}"))
	var values string
	for _, name := range kept {
		if strings.Contains(name, "-values-") {
			values = name
		}
	}
	h.checkAccepted(h.request(admin, http.MethodPost, charts, post(fmt.Sprintf(`,"secretRefs":{"database.url":{"name":%q}}`, values))), "example")
	h.waitPhase("example", "Planned")
	if got := h.request(admin, http.MethodGet, one, ""); !strings.Contains(got.text, values) {
		t.Errorf("secretRefs do not name %s: %s", values, got.text)
	}
	if got := h.request(admin, http.MethodDelete, one, ""); got.status != http.StatusOK || got.doc["keptValues"] != false {
		t.Errorf("DELETE: %d %s", got.status, got.text)
	}

	// The API may only create Secrets.
	verbs := map[string]int{}
	for _, r := range h.apiRequests() {
		if r.ObjectRef.Resource == "secrets" {
			verbs[r.Verb]++
		}
	}
	if len(verbs) != 1 || verbs["create"] == 0 {
		t.Errorf("requests about Secrets: %v", verbs)
	}
	t.Logf("requests of the API about Secrets: %v", verbs)
}
