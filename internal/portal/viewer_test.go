package portal_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/viewer"
)

func withViewerRole(o *portal.Options) { o.Auth.ViewerRole = "reader" }

func (b *fixture) tokenWithRoles(client string, roles ...string) func(*http.Request) {
	return bearer(b.issuer.token(map[string]any{"azp": client, "preferred_username": "vera", "realm_access": map[string]any{"roles": roles}}))
}

var examplePath = strings.NewReplacer("{kind}", "postgres", "{name}", "example", "{user}", "sam").Replace

func TestViewer_Role(t *testing.T) {
	t.Parallel()
	enabled := newClusterlessFixture(t, withViewerRole)
	disabled := newClusterlessFixture(t)
	for name, tc := range map[string]struct {
		b             *fixture
		client        string
		roles         []string
		admin, viewer bool
	}{
		"viewer":         {enabled, "zae", []string{"reader"}, false, true},
		"both roles":     {enabled, "zae", []string{"reader", "zaentrum-admin"}, true, false},
		"no role":        {enabled, "zae", []string{"user"}, false, false},
		"another client": {enabled, "media-player", []string{"reader"}, false, false},
		"disabled":       {disabled, "zae", []string{"reader", ""}, false, false},
	} {
		token := tc.b.tokenWithRoles(tc.client, tc.roles...)
		var me apitype.Me
		tc.b.must(json.Unmarshal(tc.b.do(http.MethodGet, apitype.PathMe, nil, token).body, &me))
		reads := tc.b.do(http.MethodGet, apitype.PathAudit, nil, token).status == http.StatusOK
		if me.IsAdmin != tc.admin || me.IsViewer != tc.viewer || reads != (tc.admin || tc.viewer) {
			t.Errorf("%s: got %+v; reads the audit log: %t", name, me, reads)
		}
	}
}

func TestViewer_IsDeniedEveryWrite(t *testing.T) {
	t.Parallel()
	sensitiveReads := []string{
		"getAddonLogs", "followAddonLogs", "getAddonResource", "getRollback", "listValuesSecrets", "listKeptObjects", "getSetup",
		"getStoredChart", "listTokens", "listUsers", "getUser",
	}
	for _, compat := range []bool{false, true} {
		b := newMemoryFixture(t, withViewerRole, func(o *portal.Options) { o.PlatformCompat = compat })
		b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
		token, before, denied := b.tokenWithRoles("zae", "reader"), b.state(), 0
		for _, call := range b.portal.Calls() {
			method, path, id := call[0], examplePath(call[1]), call[2]
			if isPersonal(path) || (method == http.MethodGet && !slices.Contains(sensitiveReads, id)) {
				continue
			}
			denied++
			for _, query := range []string{"", "?dryRun=true"} {
				if status, body := b.send(method, path+query, token); status != http.StatusForbidden || !strings.Contains(body, "viewer role") {
					t.Errorf("%s %s%s: got %d %s", method, path, query, status, body)
				}
			}
		}
		if writes := b.transport.takeWrites(); len(writes) > 0 || b.state() != before || denied <= len(sensitiveReads) {
			t.Errorf("%d operations caused the writes %v", denied, writes)
		}
		if entry := b.audit("?limit=1000").Entries[0]; entry.User != "vera" || entry.Outcome != "forbidden" {
			t.Errorf("the last audit entry is %+v", entry)
		}
	}
}

// send is like do, for a response that the OpenAPI document does not describe.
func (b *fixture) send(method, path string, token func(*http.Request)) (status int, body string) {
	b.t.Helper()
	r, w := httptest.NewRequestWithContext(b.t.Context(), method, path, nil), httptest.NewRecorder()
	token(r)
	b.portal.Handler().ServeHTTP(w, r)
	return w.Code, w.Body.String()
}

func TestViewer_ReadsNoValues(t *testing.T) {
	t.Parallel()
	const private = "private-value" // unlike the canary, admins see it
	b := newFixture(t, withViewerRole)
	b.grant("api-services.yaml", apitype.PathServices, apitype.PathCapabilities)
	b.grant("api-templates.yaml", apitype.PathTemplateInstances)
	b.run()
	token := b.tokenWithRoles("zae", "reader")

	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{
		Name: "example", Chart: "https://charts.example.org/example.tgz?token=" + private, Values: map[string]any{"motto": private},
	}, http.StatusAccepted, &apitype.WriteAnswer{})
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Plan.Chart.Requested = a.Status.LastAppliedChart
		a.Status.Plan.ValuesSchema = `{"type":"object","properties":{"motto":{"type":"string"}}}`
		a.Status.Plan.Inputs = []v1alpha1.PlanInput{{Path: "motto", State: v1alpha1.InputSet, ChartValue: `"` + private + `"`}}
		a.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobFailed, Run: private}}
		a.Status.History = []v1alpha1.Installation{{Chart: *a.Status.LastAppliedChart, Values: a.Spec.Values, InstalledAt: metav1.Now()}}
	})
	service := &unstructured.Unstructured{Object: map[string]any{
		"metadata": map[string]any{"namespace": b.namespace, "name": "example"},
		"spec":     map[string]any{"managed": map[string]any{"storageClass": private, "overrides": map[string]any{"motto": private}}},
	}}
	service.SetGroupVersionKind(servicesv1.KindPostgres.GVK())
	b.must(b.cluster.Create(t.Context(), service))
	archive := &servicesv1.PostgresArchive{Namespace: b.namespace, Name: "example"}
	archive.Spec = servicesv1.ArchiveSpec{
		Service: "example", Cluster: "example", Destination: "s3://" + private + "/a", SecretName: "s3",
	}
	b.must(b.cluster.Create(t.Context(), archive))
	instance := &templatesv1.TemplateInstance{Namespace: b.namespace, Name: "example"}
	instance.Spec.TemplateRef.Name = "quota"
	instance.Spec.Parameters = []templatesv1.Parameter{{Name: "motto", Value: &runtime.RawExtension{Raw: []byte(`"` + private + `"`)}}}
	b.must(b.cluster.Create(t.Context(), instance))
	instance.Status.Outputs = map[string]map[string]string{"motto": {"acme/app": private}}
	b.must(b.cluster.Status().Update(t.Context(), instance))
	b.eventually("the list has the addon's status", func() error {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil); !strings.Contains(string(r.body), "lastApplied") {
			return errors.New(r.String())
		}
		return nil
	})

	read := func(id, path string, as ...func(*http.Request)) string {
		if !strings.HasPrefix(id, "watch") {
			r := b.do(http.MethodGet, path, nil, as...)
			if r.status == http.StatusForbidden {
				t.Errorf("%s: %s", id, r)
			}
			return string(r.body)
		}
		for e := range b.openAt(path, as...).events {
			if e.data != "" {
				return e.data
			}
		}
		return ""
	}
	var redacted []string
	for _, call := range b.portal.Calls() {
		if path, id := examplePath(call[1]), call[2]; viewer.MayCall(id) {
			// The viewer reads first, so the admin's response also shows that redaction changed no shared state.
			got := read(id, path, token)
			if got == "" || strings.Contains(got, private) {
				t.Errorf("%s: the viewer got %q", id, got)
			}
			if strings.Contains(read(id, path), private) {
				redacted = append(redacted, id)
			}
		}
	}
	slices.Sort(redacted)
	want := "getAddonChart getAddonHistory getChartVersions getService getTemplateInstance listAddons listBackups listServices watchAddonChart watchAddons"
	if got := strings.Join(redacted, " "); got != want {
		t.Errorf("an admin sees values in\n%s, want\n%s", got, want)
	}
	search := apitype.PathTemplateInstances + "?q=" + private
	if admin, viewer := read("search", search), read("search", search, token); !strings.Contains(admin, `"matched":1`) || !strings.Contains(viewer, `"matched":0`) {
		t.Errorf("searching for an output: an admin got %s, and a viewer %s", admin, viewer)
	}

	compat := b.replica(withViewerRole, func(o *portal.Options) { o.PlatformCompat = true })
	for _, path := range []string{chartPath("example"), apitype.PathAddons, apitype.PathAddons + "/example"} {
		if status, body := compat.send(http.MethodGet, path, token); status != http.StatusForbidden {
			t.Errorf("%s in the platform's format: got %d %s", path, status, body)
		}
	}
}

func TestAudit_RemovalRecordsWhatIsKept(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	for name, tc := range map[string]struct{ query, summary string }{
		"nothing": {}, "values": {"?keepValues=true", "values kept"}, "data": {"?keepData=true", "data and values kept"},
	} {
		b.createAddon(name, v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
		b.expect(http.MethodDelete, chartPath(name)+tc.query, nil, http.StatusOK, &apitype.DeleteAnswer{})
		entry := b.audit("?addon=" + name).Entries[0]
		if keptData := entry.After != nil && entry.After.KeptData; keptData != (name == "data") || entry.Summary != tc.summary {
			t.Errorf("%s: keptData is %t and the summary %q, want %q", name, keptData, entry.Summary, tc.summary)
		}
	}
}
