package template

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

func TestFailure_ChangesNothing(t *testing.T) {
	f := newFixture(t)
	f.grant("", allVerbs, "resourcequotas", "widgets."+f.ns+".example.com")
	f.apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: foreign}, data: {theirs: kept}}`)
	f.start()
	// The parameter is the text of a document, which replaces the ConfigMap "old".
	f.template("x", `{{ if eq .parameters.names "fail" }}{{ fail "broken on purpose" }}{{ end }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ if .parameters.names }}new{{ else }}old{{ end }} }}
---
{{ .parameters.names }}`)
	f.instance("x", `value: ""`)
	f.await("x", "Ready")
	const child = `value: "{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, spec: {templateRef: {name: x}}, metadata: `
	const foreign = `value: "{apiVersion: v1, kind: ConfigMap, metadata: {name: foreign}, data: {ours: added}}"`
	for _, tt := range []struct{ parameter, message string }{
		{`valueFrom: {secretKeyRef: {name: s, key: k}}, defaultValue: "# none"`, "missing permission to list secrets in namespace"},
		{`valueFrom: {objectFieldRef: {apiVersion: v1, kind: Pod, jsonPath: .items}}, defaultValue: "# none"`, "missing permission to list pods"},
		{`valueFrom: {objectFieldRef: {apiVersion: a.b/v1, kind: C, name: d, jsonPath: .e}}, defaultValue: "# none"`, "no matches for"},
		{`valueFrom: {configMapKeyRef: {name: absent, key: k}}`, "absent does not exist"},
		{`value: fail`, "broken on purpose"},
		{`value: "{apiVersion: v1, kind: ConfigMap, metadata: {name: Not_Valid}}"`, "metadata.name not accepted"},
		{`value: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {a: b c}}}"`, "a valid label must be"},
		{`value: "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {memory: 4GB}}}"`,
			`spec.hard.memory not accepted by the cluster (Malformed): invalid value "4GB": quantities must match`},
		{`value: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: absent}}"`, "its namespace does not exist"},
		{`value: "{apiVersion: v1, kind: Service, metadata: {name: a}}"`, "missing permission to list services"},
		{child + `{name: x}}"`, "cycle"},
		{child + `{name: x, namespace: default}}"`, "outside the template namespaces"},
		{foreign, "foreign: already exists"},
		{`value: "{apiVersion: $NS.example.com/v1, kind: Widget, metadata: {name: w}}"`, "no matches for"},
	} {
		f.instance("x", tt.parameter)
		f.equal(len(f.await("x", "Failed", tt.message).Kinds), 1)
		f.equal(f.owned(configMapKind), "[old]")
	}
	f.awaitEvent("MissingPermission")

	t.Log("it recovers when the CRD appears, and forgets the kind when the CRD is deleted")
	f.apply(crd(schema.FromAPIVersionAndKind("$NS.example.com/v1", "Widget"), "Namespaced"))
	f.equal(len(f.await("x", "Ready").Kinds), 2)
	f.must(f.delete(crdKind, "widgets."+f.ns+".example.com"))
	f.awaitGone(crdKind, "widgets."+f.ns+".example.com")
	f.annotate(configMapKind, "foreign", templatesv1.AnnotationAdopt, f.ns+"/x")
	f.instance("x", foreign)
	f.equal(len(f.await("x", "Ready").Kinds), 1)
	f.equal(f.field(configMapKind, "foreign", "data"), "map[ours:added theirs:kept]")
}

func TestTrust_OnlyTemplateNamespaces(t *testing.T) {
	f := newFixture(t)
	f.addNamespace("$NS-second", "")
	f.addNamespace("$NS-untrusted", "")
	f.grant("", allVerbs, "templateinstances.templates.zaentrum.io", "templateinstances/status.templates.zaentrum.io")
	f.options.TemplateNamespaces = []string{f.ns, f.ns + "-second"}
	f.template("x", configMaps)
	for _, pair := range [][2]string{{"$NS-untrusted", "$NS"}, {"$NS-second", "$NS"}, {"$NS", "$NS-untrusted"}} {
		f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: x, namespace: %s},
  spec: {templateRef: {name: x, namespace: %s}, parameters: [{name: names, value: [a]}]}}`, pair[0], pair[1]))
	}
	f.start()
	f.awaitField("value", configMapKind, f.ns+"-second/a", "data", "key")
	f.await("x", "Failed", "outside the template namespaces")
	f.equal(matching(f.idle(), "-untrusted"), "[]")
}

func TestRunaway_FailsAlone(t *testing.T) {
	f := newFixture(t)
	f.options.Renderer.Limits.CPU = time.Second
	f.start()
	f.template("loop", `{{ range 100000000000 }}{{ end }}`)
	f.instance("loop", literal())
	f.await("loop", "Failed", "--template-max-cpu")
	f.template("x", `{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ .instance.name }}x}, spec: {templateRef: {name: x}}}`)
	f.instance("x", literal())
	f.await("xxx", "Ready")
	f.await("xxxx", "Failed", "deeper than 4")
	f.template("strict", configMaps, "sync: strict")
	f.instance("strict", literal("a"))
	f.await("strict", "Failed", "webhook, which is disabled")
}

func TestApply_PrerequisitesInTheSameRender(t *testing.T) {
	f := newFixture(t)
	f.grant("", allVerbs, "namespaces", "customresourcedefinitions.apiextensions.k8s.io", "widgets."+f.ns+".example.com",
		"roles.rbac.authorization.k8s.io", "rolebindings.rbac.authorization.k8s.io")
	f.start()
	widget := schema.FromAPIVersionAndKind(f.ns+".example.com/v1", "Widget")
	f.template("x", `apiVersion: $NS.example.com/{{ .parameters.names }}
kind: Widget
metadata: {name: w, namespace: $NS-new}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, roleRef: {kind: Role, name: r}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: $NS-new}}
---
`+strings.Replace(crd(widget, "Namespaced"), "versions: [", "versions: [{name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}, ", 1))
	f.instance("x", "value: v1")
	f.await("x", "Ready", "5 objects")

	t.Log("changing the API version keeps the object")
	uid := f.field(widget, f.ns+"-new/w", "metadata", "uid")
	f.instance("x", "value: v2")
	f.equal(len(f.await("x", "Ready").Kinds), 5)
	f.idle()
	f.equal(f.field(widget, f.ns+"-new/w", "metadata", "uid"), uid)
}

func TestRevert_CorrectsDrift(t *testing.T) {
	f := newFixture(t)
	f.useProjects()
	f.start()
	f.template("x", `{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: p}, spec: {description: {{ randAlpha 9 }}, sourceRepos: [a]}}`,
		`outputs: [{name: state, apiVersion: argoproj.io/v1alpha1, kind: AppProject, jsonPath: ".status.jwtTokensByRole.r.items[0].iat"}]`)
	f.instance("x", literal())
	f.await("x", "Ready")
	f.must(f.patch(projectKind, "p", "status: {jwtTokensByRole: {r: {items: [{iat: 7}]}}}"))
	f.awaitField(7, instanceKind, "x", "status", "outputs", "state", f.ns+"/p")

	spec := f.field(projectKind, "p", "spec")
	for _, edit := range []string{"spec: {sourceRepos: [a, b]}", "spec: {description: null}", "{metadata: {labels: null}, spec: {description: edited}}"} {
		f.must(f.patch(projectKind, "p", edit))
		f.awaitField(spec, projectKind, "p", "spec")
	}
	f.must(f.delete(projectKind, "p"))
	f.awaitField(spec, projectKind, "p", "spec")
	f.awaitEvent("DriftCorrected")
}

func TestDriftBackoff(t *testing.T) {
	var b driftBackoff
	now := time.Unix(0, 0)
	for _, seconds := range []time.Duration{0, 0, 1, 2, 4, 8, 16, 32, 60, 60} {
		if b.record(now); b.remaining(now) != seconds*time.Second {
			t.Fatalf("revert %d delays the next by %s, want %ds", b.reverts, b.remaining(now), seconds)
		}
		now = now.Add(b.remaining(now))
	}
	now = now.Add(time.Hour)
	if b.record(now); b.remaining(now) != 0 {
		t.Error("a quiet period did not reset the backoff")
	}
}

func TestOnce_OnlyRefreshesOutputs(t *testing.T) {
	f := newFixture(t)
	f.start()
	f.template("x", configMaps, "sync: once", "outputs: [{name: key, apiVersion: v1, kind: ConfigMap, jsonPath: .data.key}]")
	f.instance("x", literal("a"))
	f.await("x", "Ready")
	f.must(f.patch(configMapKind, "a", "data: {key: edited}"))
	f.awaitField("edited", instanceKind, "x", "status", "outputs", "key", f.ns+"/a")
	f.instance("x", literal("b"))
	f.await("x", "Ready", "applied 1 object once; later changes and deletions are not reverted")
	f.equal(f.owned(configMapKind), "[a]")
}

func TestSecretParameter_NeverLeaks(t *testing.T) {
	const canary = "canary-5f1e0c"
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.apply(`{apiVersion: v1, kind: Secret, metadata: {name: in}, stringData: {k: ` + canary + `}}`)
	f.start()
	const from = "valueFrom: {secretKeyRef: {name: in, key: k}}"
	const configMap = `{apiVersion: v1, kind: ConfigMap, metadata: `
	for name, text := range map[string]string{
		"fail":    `{{ fail .parameters.names }}`,
		"syntax":  `a: *{{ .parameters.names }}`,
		"name":    configMap + `{name: {{ .parameters.names }} }}`,
		"invalid": configMap + `{name: a, labels: {a: "{{ .parameters.names }}!"}}}`,
		"derived": configMap + `{name: a, labels: {a: "{{ trunc 8 .parameters.names }}!"}}}`,
	} {
		f.template(name, text)
		f.instance(name, from)
		f.await(name, "Failed")
	}
	for name, ref := range map[string]string{"lower-case": "name: in, jsonPath: .data.k", "lower-case-list": "jsonPath: .items"} {
		f.template(name, `{{ fail (toJson .parameters.names) }}`)
		f.instance(name, "valueFrom: {objectFieldRef: {apiVersion: v1, kind: secret, "+ref+"}}")
		f.await(name, "Failed", "must be spelled Secret")
	}
	f.template("literal", `{apiVersion: v1, kind: Secret, metadata: {name: a, labels: {a: `+canary+`!}}}`)
	f.instance("literal", literal())
	f.await("literal", "Failed")
	f.template("x", configMap+`{name: a}, data: {k: {{ .parameters.names }} }}
---
{apiVersion: v1, kind: Secret, metadata: {name: out}, stringData: {k: {{ .parameters.names }}, token: initial}}`,
		"outputs: [{name: k, apiVersion: v1, kind: ConfigMap, jsonPath: .data.k}]", "ignoreFields: [data.token]")
	f.instance("x", from)
	f.await("x", "Ready")
	f.equal(f.field(configMapKind, "a", "data", "k"), canary)
	f.instance("x", from, "suspend: true")
	f.await("x", "Planned")
	seen := fmt.Sprint(f.list(instanceKind))
	f.must(f.patch(secretKind, "in", "stringData: {k: rotated-value}"))
	f.await("x", "2 to update")

	requests := f.requests.take()
	seen += fmt.Sprint(f.list(instanceKind), f.awaitEvent("ApplyFailed"), f.logs.take(), requests)
	encode := func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) }
	if strings.Contains(seen, canary[:8]) || strings.Contains(seen, encode(canary)) {
		t.Errorf("the secret leaked:\n%s", seen)
	}
	f.equal(matching(requests, "/api/v1/secrets"), "[]")

	t.Log("an ignored key of a rendered Secret survives an apply")
	f.must(f.patch(secretKind, "out", "stringData: {token: theirs}"))
	f.instance("x", from)
	f.await("x", "Ready")
	f.equal(f.field(secretKind, "out", "data"), map[string]string{"k": encode("rotated-value"), "token": encode("theirs")})
}

func TestSecretParameter_BinaryChangeIsRendered(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.start()
	f.template("x", `{apiVersion: v1, kind: Secret, metadata: {name: copy}, data: {key: {{ b64enc .parameters.names }} }}`)
	f.instance("x", "valueFrom: {secretKeyRef: {name: source, key: key}}")
	for _, value := range []string{"/w==", "/g=="} {
		f.apply(`{apiVersion: v1, kind: Secret, metadata: {name: source}, data: {key: ` + value + `}}`)
		f.awaitField(value, secretKind, "copy", "data", "key")
	}
}

func TestSource_NamespacedGrantSuffices(t *testing.T) {
	f := newFixture(t)
	f.addNamespace("$NS-other", "")
	f.apply(`{apiVersion: v1, kind: ServiceAccount, metadata: {name: a, namespace: $NS-other}}`)
	f.start()
	f.template("x", configMaps)
	f.instance("x", `valueFrom: {objectFieldRef: {apiVersion: v1, kind: ServiceAccount, namespace: $NS-other, jsonPath: ".items[*].metadata.name"}}`)
	f.await("x", "Failed", "list serviceaccounts in namespace")
	f.grant(f.ns+"-other", "list", "serviceaccounts")
	f.await("x", "Failed", "watch serviceaccounts in namespace")
	f.grant(f.ns+"-other", "watch", "serviceaccounts")
	f.await("x", "Ready", "1 object")
	f.idle()
}

func TestRestart_SlowCacheKeepsStatus(t *testing.T) {
	f := newFixture(t)
	f.template("x", configMaps)
	f.instance("x", literal("a"))
	stop := f.start()
	f.await("x", "Ready")
	f.idle()
	stop()

	var listing, late atomic.Bool
	restarted, served := time.Now(), make(chan struct{})
	f.options.Now = func() time.Time {
		if late.Load() {
			return restarted.Add(loadGrace)
		}
		return restarted
	}
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if strings.HasSuffix(r.URL.Path, "/configmaps") {
			listing.Store(true)
			select {
			case <-served:
			case <-r.Context().Done():
			}
		}
		return next.RoundTrip(r)
	})
	f.requests.take()
	f.start()
	wait.For(f, func() error { return wait.Equal("listing", listing.Load(), true) })
	time.Sleep(syncWait)
	f.equal(matching(f.idle(), "PATCH"), "[]")
	late.Store(true)
	f.await("x", "Pending", "waiting for the ConfigMap cache")
	close(served)
	f.await("x", "Ready")
}
