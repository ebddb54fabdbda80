package portal_test

import (
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/viewer"
)

func (b *fixture) newAPIToken(request string) apitype.Token {
	b.t.Helper()
	return decoded[apitype.Token](b, b.do("POST", apitype.PathTokens, request))
}

func TestAPIToken_LimitedToItsAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.WritesPerSecond = 1000 }) // without a domain for applications
	ci := bearer(b.newAPIToken(`{"name": "ci", "role": "admin", "addons": ["own"]}`).Token)
	create := func(name string) string {
		return `{"name": "` + name + `", "chart": "` + exampleRef + `", "version": "1.2.0", "values": {"color": "mauve"}}`
	}
	b.must(b.do("POST", apitype.PathAddonCharts, create("other")).wantStatus(http.StatusAccepted))
	b.must(b.do("POST", apitype.PathAddonCharts, create("own"), ci).wantStatus(http.StatusAccepted))
	b.must(b.do("PATCH", chartPath("own"), `{"version": "1.3.0"}`, ci).wantStatus(http.StatusAccepted))
	if got := b.addon("own").Spec.Chart.Version; got != "1.3.0" {
		t.Errorf("the addon has version %s", got)
	}
	b.expectAudited("admin (token ci) change addon own done", "admin create token  done admin token ci")
	for addon, want := range map[string]bool{"own": true, "other": false} {
		if r := b.do("GET", chartPath(addon), nil, ci); r.status != http.StatusOK || strings.Contains(r.String(), "mauve") != want {
			t.Errorf("got %s, want values: %t", r, want)
		}
	}
	b.must(b.do("GET", apitype.PathCheck, nil, ci).wantStatus(http.StatusOK))
	if me := decoded[apitype.Me](b, b.do("GET", apitype.PathMe, nil, ci)); !slices.Equal(me.Addons, []string{"own"}) {
		t.Errorf("the token is described as %+v", me)
	}
	b.expectRejected("POST", apitype.PathAddonCharts, create("other"), http.StatusForbidden, "forbidden", ci)
	b.expectRejected("POST", apitype.PathPreviews, `{"create": `+create("other")+`}`, http.StatusForbidden, "forbidden", ci)

	var task apitype.BackupTask
	b.expect("POST", apitype.PathAddonBackups+"/backup", `{"addon": "other"}`, http.StatusAccepted, &task)
	foreign := strings.NewReplacer("tasks/{name}", "tasks/"+task.Name, "{name}", "other", "{", "", "}", "")
	for _, call := range b.portal.Calls() {
		method, path, id := call[0], foreign.Replace(call[1]), call[2]
		if viewer.MayCall(id) || (method == "GET" && !strings.Contains(path, "/addon")) {
			continue
		}
		var body any
		if method != "GET" && method != "DELETE" {
			body = "{}"
		}
		if id == "createAddonChart" {
			body = create("") // the chart's name is not that of the token's addon
		}
		// These two validate their body first. The model test tries to use the token on addons.
		validates := id == "beginSession" || id == "createPassword"
		if r := b.do(method, path, body, ci); r.status != http.StatusForbidden && !validates {
			t.Errorf("%s: got %s", id, r)
		}
	}
}

func TestAPIToken_ScopeFollowsTheTarget(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.WritesPerSecond = 1000 })
	ci := bearer(b.newAPIToken(`{"name": "ci", "role": "admin", "addons": ["example"]}`).Token)
	b.must(b.do("POST", apitype.PathAddonCharts, `{"chart": "`+exampleRef+`", "version": "1.2.0"}`, ci).wantStatus(http.StatusAccepted))
	if got := b.addon("example").Spec.Chart.Version; got != "1.2.0" {
		t.Errorf("the addon has version %s", got)
	}
	for _, action := range []string{"backup", "skip", "list", "verify", "restore"} {
		path := apitype.PathAddonBackups + "/" + action
		b.must(b.do("POST", path, `{"addon": "other"}`, ci).wantStatus(http.StatusForbidden))
		r := b.do("POST", path, `{"addon": "example"}`, ci)
		b.must(r.wantStatus(http.StatusAccepted))
		var task apitype.BackupTask
		b.must(json.Unmarshal(r.body, &task))
		b.must(b.do("POST", apitype.PathBackupTasks+"/"+task.Name+"/cancel", nil, ci).wantStatus(http.StatusAccepted))
	}
	r := b.do("POST", apitype.PathAddonBackups+"/delete", `{"addon": "example", "backup": "0000beef"}`, ci)
	if r.status != http.StatusForbidden || !strings.Contains(r.String(), "delete addon backup") {
		t.Errorf("got %s, want a refusal that names the operation", r)
	}
	for _, id := range []string{"no-backup/other", "component-down/zae-operator"} {
		b.must(b.do("POST", apitype.PathSilence, apitype.SilenceRequest{ID: id, Seconds: 60}, ci).wantStatus(http.StatusForbidden))
	}
}

func TestAPIToken_CannotActAsItsOwner(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.must(h.db.PutApp(t.Context(), appmanifest.App{Key: "shared", ProxyURL: "http://shared"}))
	token := h.newAPIToken(`{"name": "ci", "role": "admin"}`).Token
	for _, call := range [][3]string{
		{"POST", apitype.PathTokens, `{"name": "next", "role": "admin"}`},
		{"POST", apitype.PathPasswords, `{"addon": "notes", "name": "a"}`},
		{"POST", apitype.PathSessions, `{"addon": "notes", "challenge": "` + strings.Repeat("A", 43) + `"}`},
		{"POST", apitype.PathAccountChanges, `{"action": "remove", "user": "dev"}`},
		{"PATCH", apitype.PathUsers + "/admin", `{"name": "root"}`},
		{"POST", apitype.PathApps + "/notes/x", `{}`},
		{"POST", apitype.PathApps + "/shared/x", `{}`},
	} {
		if r := h.do(call[0], call[1], call[2], bearer(token)); r.status != http.StatusForbidden || !strings.Contains(r.String(), "an API token cannot") {
			t.Errorf("%v: got %s", call, r)
		}
	}
	for _, header := range []string{"Authorization: token " + token, basicHeader("git", token)} {
		h.must(h.visit("notes", "GET", "/v1", header).wantStatus(http.StatusForbidden))
	}
	if got := h.app.last(); got != nil {
		t.Errorf("a request reached the addon: %v", got.Header)
	}
	reader := h.newAPIToken(`{"name": "dashboard", "role": "viewer"}`).Token
	h.must(h.do("GET", apitype.PathAddons, nil, bearer(reader)).wantStatus(http.StatusOK))
	h.expectAdminAPI(reader, http.StatusForbidden)
}

func TestAPIToken_Ends(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	for _, fields := range []string{`"name": ""`, `"name": ".."`, `"name": "a", "days": 367`, `"name": "a", "addons": [""]`} {
		h.must(h.do("POST", apitype.PathTokens, `{"role": "admin", `+fields+`}`).wantStatus(http.StatusBadRequest))
	}
	revoked, short := h.newAPIToken(`{"name": "ci", "role": "admin"}`), h.newAPIToken(`{"name": "ci", "role": "admin", "days": 1}`)
	long := h.newAPIToken(`{"name": "long", "role": "admin", "days": 366}`)
	_, reader := h.second.raw("GET " + apitype.PathAddons + "/events HTTP/1.1\nHost: media.example.org\nAuthorization: Bearer " + revoked.Token + "\n\n")
	stream, err := http.ReadResponse(reader, nil)
	h.must(err)
	defer stream.Body.Close()
	h.must(h.do("DELETE", apitype.PathTokens+"/ci", nil).wantStatus(http.StatusBadRequest))
	if got := decoded[apitype.Token](h.fixture, h.do("DELETE", apitype.PathTokens+"/"+revoked.ID, nil)); got.UsedAt == nil || got.Token != "" {
		t.Errorf("got %+v, want the last use and no secret", got)
	}
	h.skew.Add(int64(4 * time.Second))
	h.second.expectAdminAPI(revoked.Token, http.StatusUnauthorized)
	if _, err := io.ReadAll(stream.Body); err != nil || stream.StatusCode != http.StatusOK {
		t.Errorf("the stream: %s, %v", stream.Status, err)
	}

	h.expectAdminAPI(short.Token, http.StatusOK)
	h.skew.Add(int64(24 * time.Hour))
	h.expectAdminAPI(short.Token, http.StatusUnauthorized)
	if r := h.do("GET", apitype.PathTokens, nil, bearer(long.Token)); !strings.Contains(r.String(), "expired on") || strings.Contains(r.String(), "zaetk_") {
		t.Errorf("got the list %s", r)
	}
	h.skew.Add(int64(90 * 24 * time.Hour)) // the provider has not vouched for the owner
	h.expectAdminAPI(long.Token, http.StatusForbidden)
	if strings.Contains(h.log.String(), "zaetk_") {
		t.Error("a token is in the log")
	}
}
