package portal_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/tier"
)

func (b *fixture) audit(query string) apitype.Audit {
	b.t.Helper()
	var out apitype.Audit
	b.expect(http.MethodGet, apitype.PathAudit+query, nil, http.StatusOK, &out)
	return out
}

// expectNewEntries checks how many entries were added since before, and returns the newest.
func (b *fixture) expectNewEntries(more int, before apitype.Audit) apitype.AuditEntry {
	b.t.Helper()
	now := b.audit("?limit=1000")
	if len(now.Entries) != len(before.Entries)+more {
		b.t.Fatalf("got %d new entries, want %d: %+v", len(now.Entries)-len(before.Entries), more, now.Entries)
	}
	if len(now.Entries) == 0 {
		return apitype.AuditEntry{}
	}
	return now.Entries[0]
}

func TestAudit_CoversEveryWrite(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t, func(o *portal.Options) { o.WritesPerSecond = 1e6 })
	writes := 0
	for _, c := range b.portal.Calls() {
		method, path, id := c[0], strings.ReplaceAll(c[1], "{name}", "missing"), c[2]
		changesNoAddon := id == "listAddonBackups" || id == "planAddonRestore" || id == "deleteBackupTask"
		if method == http.MethodGet || path == apitype.PathPreviews || isPersonal(path) || changesNoAddon {
			continue
		}
		writes++
		// An admin's invalid request is audited as refused.
		before := b.audit("?limit=1000")
		r := b.do(method, path, `{"nonsense":"`+canary+`"}`)
		var p apitype.Problem
		b.must(json.Unmarshal(r.body, &p))
		e := b.expectNewEntries(1, before)
		if e.Verb != id || e.Subject != "5f0c" || e.Client != "zae" || e.User != "admin" || e.Outcome != "refused" || e.Code != p.Code || e.Status != r.status || e.Trace != p.Trace || e.Trace == "" {
			t.Errorf("%s %s: %+v, and the answer is %s", method, path, e, r)
		}
		addon, resource := "missing", ""
		if !strings.Contains(path, "/addon") {
			addon, resource = "", strings.NewReplacer("/api/portal/", "", "/claim", "", "/hand-over", "", "/backups", "").Replace(path)
		} else if strings.HasPrefix(path, apitype.PathBackupTasks) {
			addon = "" // the path names a task
		}
		if strings.Contains(path, "missing") && (e.Addon != addon || e.Resource != resource) {
			t.Errorf("%s %s is about addon %q, resource %q", method, path, e.Addon, e.Resource)
		}
		// A non-admin's request is audited as forbidden.
		before = b.audit("?limit=1000")
		b.expectRejected(method, path, `{}`, http.StatusForbidden, "forbidden", bearer(b.viewer()))
		if e := b.expectNewEntries(1, before); e.Verb != id || e.Subject != "viewer" || e.Client != "media-player" || e.Outcome != "forbidden" || e.Code != "forbidden" || e.Status != http.StatusForbidden {
			t.Errorf("%s %s: %+v", method, path, e)
		}
		// Anonymous requests are not audited, or they could fill the database.
		before = b.audit("?limit=1000")
		b.expectRejected(method, path, `{}`, http.StatusUnauthorized, "no-bearer", func(r *http.Request) { r.Header.Del("Authorization") })
		b.expectNewEntries(0, before)
		if n := strings.Count(b.log.String(), "msg=audit verb="+id+" "); n != 2 {
			t.Errorf("%d lines of %s in the log", n, id)
		}
	}
	if writes < 6 {
		t.Errorf("%d writes", writes)
	}
	// Reads are not audited, and only admins can read the audit log.
	before := b.audit("?limit=1000")
	b.do(http.MethodGet, apitype.PathAddons, nil)
	b.expectNewEntries(0, before)
	b.expectProblem(b.do(http.MethodGet, apitype.PathAudit, nil, bearer(b.viewer())), http.StatusForbidden, "forbidden")
}

func TestAudit_LifecycleOmitsValues(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	chart := func(version string) *apitype.Chart { return &apitype.Chart{Ref: exampleRef, Version: version} }
	var write apitype.WriteAnswer
	var gone apitype.DeleteAnswer
	b.expect(http.MethodPost, apitype.PathAddonCharts, `{"chart":"`+exampleRef+`:1.2.0","values":{"worker":{"replicas":2,"level":"`+"debug"+`"},"list":[1],"empty":{}},"secretValues":{"b.url":"`+canary+`","a.key":"`+canary+`"}}`, http.StatusAccepted, &write)
	first := &apitype.AuditState{Chart: chart("1.2.0"), Suspended: true, Inputs: []string{"empty", "list", "worker.level", "worker.replicas"}, SecretInputs: []string{"a.key", "b.url"}}
	b.expect(http.MethodPatch, chartPath("example"), `{"version":"1.3.0","values":{"worker":{"replicas":3,"level":"debug"},"new":true},"secretValues":{"a.key":"`+canary+`2"},"clearSecrets":["b.url"]}`, http.StatusAccepted, &write)
	second := &apitype.AuditState{Chart: chart("1.3.0"), Suspended: true, Inputs: []string{"new", "worker.level", "worker.replicas"}, SecretInputs: []string{"a.key"}}
	b.setStatus("example", planned)
	b.expect(http.MethodPost, chartPath("example")+"/install", nil, http.StatusAccepted, &write)
	third := *second
	third.Suspended = false
	b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, `{"chart":"`+exampleRef+`:9.9.9","secretRefs":{"a":{"name":"platform-credentials"}}}`), http.StatusBadRequest, "invalid")
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodPut {
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		}
		return nil
	})
	b.expectProblem(b.do(http.MethodPatch, chartPath("example"), `{"suspend":true}`), http.StatusBadGateway, "cluster-failed")
	b.transport.intercept(nil)
	b.expect(http.MethodDelete, chartPath("example")+"?keepValues=true", nil, http.StatusOK, &gone)
	got := b.audit("?addon=example")
	actions := map[string]string{
		"createAddonChart": "create addon", "patchAddonChart": "change addon", "installAddonChart": "install addon", "deleteAddonChart": "delete addon",
	}
	entry := func(verb, outcome, code string, status int, before, after *apitype.AuditState, changed ...string) apitype.AuditEntry {
		return apitype.AuditEntry{
			Subject: "5f0c", Client: "zae", User: "admin", Verb: verb, Action: actions[verb], Addon: "example", Target: "example",
			Outcome: outcome, Code: code, Status: status,
			Before: before, After: after, Changed: changed,
		}
	}
	want := []apitype.AuditEntry{
		entry("deleteAddonChart", "done", "", 200, &third, &apitype.AuditState{KeptValues: true}),
		entry("patchAddonChart", "failed", "cluster-failed", 502, &third, nil),
		entry("createAddonChart", "refused", "invalid", 400, nil, nil),
		entry("installAddonChart", "done", "", 202, second, &third),
		entry("patchAddonChart", "done", "", 202, first, second, "b.url", "empty", "list", "new", "worker.replicas"),
		entry("createAddonChart", "done", "", 202, nil, first, "a.key", "b.url", "empty", "list", "worker.level", "worker.replicas"),
	}
	want[0].Summary, want[3].Summary = "values kept", "applies version 1.3.0"
	want[3].Effect = apitype.AuditInstalled
	want[4].Effect = apitype.AuditProposed
	want[4].SecretsSetAgain = []string{"a.key"}
	want[4].Summary = "proposed version 1.2.0 to 1.3.0; would change: b.url, empty, list, new, worker.replicas; secrets set again: a.key"
	want[5].Effect = apitype.AuditProposed
	want[5].Summary = "proposed chart " + exampleRef + " 1.2.0; would change: a.key, b.url, empty, list, worker.level, worker.replicas"
	if diff := cmp.Diff(want, got.Entries, cmpopts.IgnoreFields(apitype.AuditEntry{}, "ID", "Time", "Trace")); diff != "" {
		t.Error(diff)
	}
	for i, e := range got.Entries {
		if e.Time.IsZero() || time.Since(e.Time.Time) > time.Hour || len(e.Trace) != 32 || (i > 0 && e.ID >= got.Entries[i-1].ID) {
			t.Errorf("%+v", e)
		}
	}
	if log := b.log.String(); strings.Count(log, "msg=audit") != 6 || !strings.Contains(log, "outcome=failed") || !strings.Contains(log, "changed=\"[a.key b.url") {
		t.Errorf("log:\n%s", log)
	}
}

func TestAudit_StoresEntryBeforeWrite(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	var then []store.AuditEntry
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) { // this is what a crash here would leave behind
			var err error
			if then, err = b.db.Audit(t.Context(), store.AuditQuery{Limit: 10}); err != nil {
				t.Error(err)
			}
		}
		return nil
	})
	var write apitype.WriteAnswer
	b.expect(http.MethodPatch, chartPath("example"), `{"suspend":true}`, http.StatusAccepted, &write)
	if len(then) != 1 || then[0].Outcome != store.AuditBegun || then[0].Verb != "patchAddonChart" || then[0].Addon != "example" || then[0].Subject != "5f0c" {
		t.Errorf("%+v", then)
	}
	if e := b.audit(""); len(e.Entries) != 1 || e.Entries[0].Outcome != "done" {
		t.Errorf("%+v", e)
	}
}

func TestAudit_LogsDuringDatabaseOutage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	pg := postgrestest.Start(t)
	db, err := store.Open(t.Context(), pg.URL(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	b := newFixture(t, func(o *portal.Options) { o.Store = db })
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	pg.Stop(t)
	var write apitype.WriteAnswer
	b.expect(http.MethodPatch, chartPath("example"), `{"suspend":true}`, http.StatusAccepted, &write)
	if log := b.log.String(); strings.Count(log, "msg=audit verb=patchAddonChart addon=example subject=5f0c") != 1 || !strings.Contains(log, "outcome=done") ||
		!strings.Contains(log, "cannot store audit entry") || strings.Contains(log, postgrestest.Password) {
		t.Errorf("log:\n%s", log)
	}
	b.expectProblem(b.do(http.MethodGet, apitype.PathAudit, nil), http.StatusServiceUnavailable, "database-failed")
	pg.Resume(t)
	b.expect(http.MethodPatch, chartPath("example"), `{"suspend":false}`, http.StatusAccepted, &write)
	if e := b.audit(""); len(e.Entries) != 1 || e.Entries[0].Outcome != "done" || e.Entries[0].Before == nil || !e.Entries[0].Before.Suspended {
		t.Errorf("%+v", e)
	}
}

func TestAudit_RecordsAddresses(t *testing.T) {
	t.Parallel()
	p := newPrimary(t, `{"service":"example"}`)
	b := newClusterlessFixture(t, resolving(map[string]*primary{"one": p, "two": p}))
	var out apitype.AddressAnswer
	var gone apitype.DeleteAnswer
	b.expect(http.MethodPost, apitype.PathAddons, `{"proxyUrl":"http://one","dryRun":true}`, http.StatusOK, &out)
	b.expect(http.MethodPost, apitype.PathAddons, `{"proxyUrl":"http://one"}`, http.StatusAccepted, &out)
	b.expectRejected(http.MethodPost, apitype.PathAddons, `{"proxyUrl":"http://two"}`, http.StatusConflict, "name-taken")
	b.expect(http.MethodPost, apitype.PathAddons, `{"proxyUrl":"http://two","replaceAddress":true}`, http.StatusAccepted, &out)
	b.expect(http.MethodDelete, apitype.PathAddons+"/example", nil, http.StatusOK, &gone)
	var got []string
	for _, e := range b.audit("?addon=example").Entries {
		text := e.Verb + " " + e.Outcome
		if e.Before != nil {
			text += " from " + e.Before.Address
		}
		if e.After != nil {
			text += " to " + e.After.Address
		}
		got = append(got, text)
	}
	want := []string{
		"removeAddon done from http://two", "addAddon done from http://one to http://two", "addAddon refused from http://one to http://one",
		"addAddon done to http://one", "addAddon dry-run",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestAudit_Pagination(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	for i := range 7 {
		_, err := b.db.AddAudit(t.Context(), store.AuditEntry{At: time.Now(), Verb: fmt.Sprint(i), Addon: []string{"example", "other"}[i%2], Outcome: store.AuditDone})
		b.must(err)
	}
	var verbs []string
	query := "?limit=3"
	for {
		page := b.audit(query)
		for _, e := range page.Entries {
			verbs = append(verbs, e.Verb)
		}
		if page.Next == 0 {
			break
		}
		query = fmt.Sprintf("?limit=3&before=%d", page.Next)
	}
	if !slices.Equal(verbs, []string{"6", "5", "4", "3", "2", "1", "0"}) {
		t.Errorf("%v", verbs)
	}
	if page := b.audit("?addon=other&limit=3"); len(page.Entries) != 3 || page.Next != 0 {
		t.Errorf("%+v", page)
	}
	for _, query := range []string{"?limit=0", "?limit=1001", "?limit=x", "?limit=1&limit=2", "?before=-1", "?before=0", "?before=01", "?addon=", "?addon=A b", "?x=1"} {
		b.expectProblem(b.do(http.MethodGet, apitype.PathAudit+strings.ReplaceAll(query, " ", "%20"), nil), http.StatusBadRequest, "malformed")
	}
}

func TestAudit_FiltersByResource(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	for _, name := range []string{"main", "main2", "main", "other"} {
		b.do(http.MethodDelete, apitype.PathServices+"/postgres/"+name, nil)
	}
	first := b.audit("?resource=services/postgres/main&limit=1")
	second := b.audit(fmt.Sprintf("?resource=services/postgres/main&before=%d", first.Next))
	if all := append(first.Entries, second.Entries...); len(all) != 2 || all[0].Resource != "services/postgres/main" || all[1].Resource != all[0].Resource {
		t.Errorf("got %+v, want the two entries of services/postgres/main", all)
	}
	for _, resource := range []string{"", "main", "services/postgres/%25", "capabilities/a_b"} {
		b.expectProblem(b.do(http.MethodGet, apitype.PathAudit+"?resource="+resource, nil), http.StatusBadRequest, "malformed")
	}
}

func TestAudit_Search(t *testing.T) {
	t.Parallel()
	b := newFixture(t, withDatabase(t, postgrestest.URL(t)))
	for _, path := range []string{"/services/postgres/main", "/services/redis/main?dryRun=true", "/addon-charts/example"} {
		b.do(http.MethodDelete, "/api/portal"+path, nil)
	}
	for query, want := range map[string]string{
		"search=postgres/main":          "postgres/main",
		"search=services/postgres/main": "postgres/main",
		"search=Main":                   "redis/main postgres/main",
		"search=main&dryRuns=false":     "postgres/main",
		"search=xam":                    "example",
		"search=ADMIN&dryRuns=true":     "example redis/main postgres/main",
		"search=%25":                    "",
	} {
		var targets []string
		for _, e := range b.audit("?" + query).Entries {
			targets = append(targets, e.Target)
		}
		if got := strings.Join(targets, " "); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
	b.expectProblem(b.do(http.MethodGet, apitype.PathAudit+"?dryRuns=no", nil), http.StatusBadRequest, "malformed")
}

func TestAudit_Retention(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, func(o *portal.Options) { o.Audit = audit.Limits{Age: time.Hour, Entries: 5} })
	for i := range 20 {
		at := time.Now()
		if i == 19 {
			at = at.Add(-2 * time.Hour)
		}
		_, err := b.db.AddAudit(t.Context(), store.AuditEntry{At: at, Verb: "v", Outcome: store.AuditDone})
		b.must(err)
	}
	b.expectRejected(http.MethodDelete, apitype.PathAddons+"/missing", nil, http.StatusNotFound, "not-found")
	got := b.audit("?limit=1000")
	if len(got.Entries) != 5 || got.Entries[0].Verb != "removeAddon" {
		t.Errorf("%+v", got.Entries)
	}
	for _, e := range got.Entries {
		if time.Since(e.Time.Time) > time.Hour {
			t.Errorf("%+v", e)
		}
	}
}
