package template

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

// crews has one child for each of the namespaces ns-0 to ns-19.
const crews = `apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: crews}
spec:
  gotemplate: |
    {{- range until 20 }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: crew-{{ . }}}
    spec: {templateRef: {name: crew}, parameters: [{name: ns, value: ns-{{ add . 0 }}}]}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: crew}
spec:
  parameters: [{name: ns}]
  gotemplate: |
    {{- $metadata := dict "name" "crew" "namespace" .parameters.ns | toJson }}
    {apiVersion: v1, kind: ResourceQuota, metadata: {{ $metadata }}, spec: {hard: {requests.memory: 8Gi}}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{ $metadata }}, spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {{ $metadata }}, stringData: {key: {{ randAlpha 32 }}}}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {{ $metadata }}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
    subjects:
      - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: {{ .parameters.ns }}}
      - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: contractors}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: crews}, spec: {templateRef: {name: crews}}}
`

// countingClient accepts and counts patches. Any other request panics.
type countingClient struct {
	client.Client
	patches int
}

func (c *countingClient) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	c.patches++
	return nil
}

// countDryRuns returns a --kubeconfig argument for a proxy that fails the test on any other write.
func countDryRuns(t *testing.T, config *rest.Config, count *atomic.Int32) string {
	target, err := url.Parse(config.Host)
	check(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(config)
	check(t, err)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("dryRun") {
			count.Add(1)
		} else if r.Method != http.MethodGet {
			t.Errorf("the diff sent %s %s", r.Method, r.URL)
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return kubeconfig(t, &rest.Config{Host: server.URL})
}

// checkDryRuns is a part of TestClusterCommands.
func checkDryRuns(t *testing.T, c client.Client, config *rest.Config) {
	fakeController(t, c, `{apiVersion: v1, kind: ResourceQuota, metadata: {name: crew, namespace: ns-21}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: auditor}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: auditor},
 roleRef: {kind: ClusterRole, name: auditor}, subjects: [{kind: User, name: auditor}]}`)
	renamed := manifest.Object{Tree: map[string]any{"apiVersion": "v1", "kind": "ResourceQuota"}}.Unstructured()
	check(t, c.Get(t.Context(), client.ObjectKey{Namespace: "ns-0", Name: "crew"}, renamed))
	renamed.SetName("copy") // no plan may delete it
	renamed.SetResourceVersion("")
	check(t, c.Create(t.Context(), renamed))

	var dryRuns atomic.Int32
	k := countDryRuns(t, config, &dryRuns)
	const subject = "- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: contractors}"
	for _, test := range []struct {
		from, to            string
		exit, dryRuns, rows int
		want                []string
	}{
		{"8Gi", "9Gi", 0, 1, 8, []string{"Checked 20 objects with 1 dry run, but not the controller's permissions", "20 update, 0 delete"}},
		{subject, "", 0, 1, 8, []string{"RoleBinding/crew in 20 namespaces subjects: remove Group/contractors"}},
		{"from: [", "from: [{namespaceSelector: {}}, ", 0, 1, 8, []string{`ingress[0].from: add {"namespaceSelector":{}}`}},
		{"8Gi", "8GB", 1, 1, 20, []string{`invalid value "8GB"`, "20 would fail", "0 update"}},
		{"podSelector", "podSelecter", 1, 1, 20, []string{"spec.podSelecter not accepted", "20 would fail"}},
		{"name: edit", "name: admin", 0, 2, 8, []string{"not the controller's permissions", "20 replace"}},
		{"{{- $metadata", "{{ fail .parameters.ns }}{{- $metadata", 1, 0, 20, []string{"message of crew-0", "20 would fail"}},
		{"until 20", "append (until 20) 21", 1, 4, 30, []string{"ResourceQuota/ns-21/crew: already exists", "4 add",
			"kubectl annotate resourcequota/crew templates.zaentrum.io/adopt=zaentrum/crew-21 --overwrite -n ns-21"}},
		{"until 20", "append (until 20) 99", 0, 5, 30, []string{"Not checked: 4 objects (a namespace, role or CRD does not exist yet)"}},
		{"{apiVersion: v1, kind: Secret", "#", 0, 0, 40, []string{"Keys that are saved and removed", "Secret/ns-0/crew: key", "20 delete"}},
		{"{key: ", "{kye: ", 0, 10, 24, []string{"return if rendered within 7 days Secret/ns-0/crew: key", "20 update, 0 delete"}},
		{"add . 0", "max . 1", 1, 1, 30, []string{"ResourceQuota/ns-1/crew: belongs to instance zaentrum/crew-1",
			"keeps NetworkPolicy/ns-0/crew, ResourceQuota/ns-0/crew until the failure is resolved (InstanceFailed)", "2 delete"}},
		{"add . 0", "ternary (sub 1 .) . (lt . 2)", 0, 6, 30, []string{"handed over (AwaitsSuccessor)", "0 add, 10 update, 0 delete, 8 orphan"}},
	} {
		dryRuns.Store(0)
		runAt(t, 80, strings.Replace(crews, test.from, test.to, 1), "diff -f -"+k).expect(t, test.exit, test.want...).expectRows(t, test.rows)
		if got := int(dryRuns.Load()); got != test.dryRuns {
			t.Errorf("%q for %q sent %d dry runs, want %d", test.to, test.from, got, test.dryRuns)
		}
	}

	for field, age := range map[string]time.Duration{"recent": time.Hour, "old": template.KeyReturnPeriod + time.Hour} {
		secret := manifest.ID{Namespace: "ns-3", Name: "crew"}
		createSavedKey(t, c, template.SavedKey{Secret: secret, Field: field, Value: "value", Instance: "zaentrum/former", Time: time.Now().Add(-age)})
	}
	run(t, strings.Replace(crews, "{key: ", "{old: {{ randAlpha 9 }}, recent: {{ randAlpha 9 }}, key: ", 1), "diff -f -"+k).
		expect(t, 0, "Saved keys that return Secret/ns-3/crew: recent, inherited from zaentrum/former Not checked")

	t.Log("a Secret stays if its replacement is refused")
	refused := strings.Replace(crews, "{apiVersion: v1, kind: Secret",
		`{apiVersion: v1, kind: Secret, type: kubernetes.io/tls, metadata: {name: new, namespace: {{ .parameters.ns }} }} #`, 1)
	run(t, refused, "diff -f -"+k).expect(t, 1, "keeps Secret/ns-0/crew", "(InstanceFailed)", ", 0 delete")

	t.Log("while a relative cannot render, only the objects of a namespace that an instance has left stay")
	broken := strings.NewReplacer("{{- $metadata", `{{- if eq .parameters.ns "ns-5" }}{{ fail "typo" }}{{ end }}{{- $metadata`, "until 20", "until 19",
		"{apiVersion: networking", "# {apiVersion: networking")
	run(t, broken.Replace(crews), "diff -f -"+k).expect(t, 1, "delete NetworkPolicy/crew in 18 namespaces", "delete RoleBinding/ns-19/crew",
		"keeps Secret/ns-19/crew, NetworkPolicy/ns-19/crew, ResourceQuota/ns-19/crew until instance zaentrum/crew-5 renders again", "19 delete")

	readOnly := rest.CopyConfig(config)
	readOnly.Impersonate.UserName = "auditor"
	k = kubeconfig(t, readOnly)
	wait.For(t, func() error { return wait.Equal("exit code of list", run(t, "", "list"+k).exit, 0) })
	run(t, strings.Replace(crews, "8Gi", "8GB", 1), "diff -f -"+k).
		expect(t, 0, "8Gi → 8GB", fmt.Sprintf("Not checked: 20 objects (%s)", skipExplanations[skipForbidden]))
}

// checkDiffNamesQuota is a part of TestClusterCommands.
func checkDiffNamesQuota(t *testing.T, c client.Client, k string) {
	const input = `{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: shop, namespace: zaentrum}, spec: {gotemplate: %q}}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: shop, namespace: zaentrum}, spec: {templateRef: {name: shop}}}`
	const quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: ns-22}}\n---\n"
	fakeController(t, c, fmt.Sprintf(input, quota))

	live := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ResourceQuota"}}
	live.SetNamespace("ns-22")
	live.SetName("team")
	const full = `{"secrets": "0", "count/roles.rbac.authorization.k8s.io": "0"}`
	status := client.RawPatch(types.MergePatchType, []byte(`{"status": {"hard": `+full+`, "used": `+full+`}}`))
	check(t, c.Status().Patch(t.Context(), live, status)) // there is no controller manager

	for _, kind := range []string{"apiVersion: v1, kind: Secret", "apiVersion: rbac.authorization.k8s.io/v1, kind: Role"} {
		edit := fmt.Sprintf(input, quota+"{"+kind+", metadata: {name: new, namespace: ns-22}}")
		wait.For(t, func() error { return wait.Equal("exit code of diff", run(t, edit, "diff -f -"+k).exit, 1) })
		run(t, edit, "diff -f -"+k).expect(t, 1, "new: not accepted by the cluster (Forbidden)",
			"it exceeds ResourceQuota team, which this instance renders", "kubectl edit resourcequota team -n ns-22")
	}
}
