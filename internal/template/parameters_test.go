package template

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// resolve returns the parameters of the only instance in r as JSON, or the error.
func resolve(t *testing.T, src Source, r Resources) string {
	t.Helper()
	p, err := Resolve(t.Context(), src, r.Templates[r.Instances[0].TemplateKey()], r.Instances[0])
	if err != nil {
		return err.Error()
	}
	return toText(p.Values)
}

func accounts(fields string) string {
	return "valueFrom: {objectFieldRef: {apiVersion: v1, kind: ServiceAccount, " + fields + "}}"
}

func TestResolve(t *testing.T) {
	t.Parallel()
	const names, fallback = `jsonPath: ".items[*].metadata.name"`, ", defaultValue: 7"
	for _, c := range []struct{ parameter, want string }{
		{"value: [9007199254740993, false, {}]", `[9007199254740993,false,{}]`},
		{"value: null", "exactly one of value and valueFrom"},
		{"value: 1" + fallback, "requires valueFrom"},
		{"valueFrom: {}", "exactly one of secretKeyRef"},
		{"valueFrom: {configMapKeyRef: {name: config, key: a.b}}", `{"p":"1"}`},
		{"valueFrom: {configMapKeyRef: {name: config, key: bin}}", `{"p":"hi"}`},
		{"valueFrom: {secretKeyRef: {name: login, key: password}}", `{"p":"canary-value"}`},
		{"valueFrom: {secretKeyRef: {name: login, key: x}}", `key "x" of Secret/home/login does not exist`},
		{"valueFrom: {secretKeyRef: {name: x, key: x}}" + fallback, `{"p":7}`},
		{"valueFrom: {objectFieldRef: {apiVersion: v1, kind: Secret, jsonPath: .items}}", "cannot list Secrets"},
		{"valueFrom: {objectFieldRef: {apiVersion: example.org/v2, kind: Widget, name: a, jsonPath: .a}}" + fallback, "no matches for kind"},
		{accounts(names), `["web","api","other"]`},
		{accounts("namespace: a, " + names), `["web"]`},
		{accounts("namespace: empty, " + names), `{"p":[]}`},
		{accounts("namespace: empty, jsonPath: .items") + fallback, `{"p":[]}`},
		{accounts("namespaceSelector: {matchLabels: {stakater.com/tenant: acme}}, " + names), `["web","api"]`},
		{accounts("namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: a}}, " + names), `["web"]`},
		{accounts("namespaceSelector: {matchLabels: {a: b}}, "+names) + fallback, "matches no namespace"},
		{accounts("labelSelector: {matchLabels: {a: b}}, "+names) + fallback, `{"p":[]}`},
		{accounts("labelSelector: {matchExpressions: [{key: a, operator: Typo}]}, " + names), "invalid labelSelector"},
		{accounts("name: web, labelSelector: {}, " + names), "cannot be combined with name"},
		{accounts(`fieldSelector: "metadata.name!=web,metadata.namespace!=home", ` + names), `["api"]`},
		{accounts("fieldSelector: automountServiceAccountToken=false, " + names), `["web","api","other"]`},
		{accounts("fieldSelector: metadata.labels.a=b, "+names) + fallback, `{"p":[]}`},
		{accounts("fieldSelector: metadata.Name!=web, "+names) + fallback, `ServiceAccount has no field "metadata.Name"`},
		{accounts("fieldSelector: web, " + names), "invalid fieldSelector"},
		{accounts(`jsonPath: ".items[*].typo"`), "does not exist"},
		{accounts(`jsonPath: "{.items[0].metadata}"`), `{"p":{"name":"web","namespace":"a"}}`},
		{accounts(`jsonPath: ".items[9]"`) + fallback, `{"p":7}`},
		{accounts(`jsonPath: ".kind[0]"`) + fallback, "unexpected type"},
		{accounts("jsonPath: items") + fallback, "invalid jsonPath"},
		{accounts("name: other, jsonPath: ."), `{"p":{"apiVersion":"v1"`},
		{accounts("name: other, jsonPath: .secrets"), "does not exist or is null"},
		{accounts("name: web, jsonPath: .kind"), "ServiceAccount/home/web is not in the input"},
	} {
		s, r := load(t, goTemplate("t", "x")+instanceOf("t", "i", c.parameter))
		expect(t, resolve(t, s, r), c.want)
	}
}

func TestResolve_SelectsCustomObjects(t *testing.T) {
	t.Parallel()
	const gadgets = `{apiVersion: example.org/v1, kind: Gadget, metadata: {name: one, labels: {tier: a}}, spec: {size: 1}}
---
{apiVersion: example.org/v1, kind: Gadget, metadata: {name: two, labels: {tier: b}}, spec: {size: 2}}`
	for selectors, want := range map[string]string{
		"labelSelector: {matchLabels: {tier: b}}":                             `["two"]`,
		"fieldSelector: spec.size=1":                                          `["one"]`,
		"labelSelector: {matchLabels: {tier: b}}, fieldSelector: spec.size=1": `{"p":[]}`,
		"fieldSelector: spec.typo=1":                                          "field spec.typo does not exist in any object",
	} {
		from := `valueFrom: {objectFieldRef: {apiVersion: example.org/v1, kind: Gadget, jsonPath: ".items[*].metadata.name", ` + selectors + "}}"
		s, r := load(t, goTemplate("t", "x")+instanceOf("t", "i", from)+gadgets)
		expect(t, resolve(t, s, r), want)
	}
}

func TestResolve_Declarations(t *testing.T) {
	t.Parallel()
	for declared, want := range map[string]string{
		"{name: p, value: 0}, {name: q, value: 2}, {name: r}": `{"p":1,"q":2,"r":""}`,
		"{name: q}": `"p" is not declared`,
		"{name: p}, {name: q, required: true}, {name: r, required: true}": "not set: q, r",
	} {
		s, r := load(t, resource("Template", "t", "gotemplate: x, parameters: ["+declared+"]")+instanceOf("t", "i", "value: 1"))
		expect(t, resolve(t, s, r), want)
	}
}

// failingSource is a fake whose reads fail.
type failingSource struct {
	*Snapshot
	err error
}

func (s failingSource) Get(context.Context, schema.GroupVersionKind, string, string) (*unstructured.Unstructured, error) {
	return nil, s.err
}

func (s failingSource) List(context.Context, schema.GroupVersionKind, string, labels.Selector) ([]*unstructured.Unstructured, error) {
	return nil, s.err
}

func TestResolve_FailedReadNeverSelectsDefault(t *testing.T) {
	t.Parallel()
	for _, from := range []string{
		"valueFrom: {secretKeyRef: {name: a, key: b}}", accounts("name: a, jsonPath: .a"),
		accounts("jsonPath: .items"), accounts("namespaceSelector: {}, jsonPath: .items"),
	} {
		s, r := load(t, goTemplate("t", "x")+instanceOf("t", "i", from+", defaultValue: []"))
		for _, err := range []error{
			context.DeadlineExceeded, apierrors.NewForbidden(schema.GroupResource{}, "", io.EOF),
			apierrors.NewGenericServerResponse(http.StatusNotFound, "get", schema.GroupResource{}, "", "", 0, true),
		} {
			expect(t, resolve(t, failingSource{s, err}, r), err.Error())
		}
	}
}

func FuzzPath(f *testing.F) {
	for _, seed := range []string{".a", ".a[*].b", `{.a[?(@.b=="canary")].b}`, "..b", ".a[0,1]", ".a[-1:]", ".a[0].b[?(@.c)]", ".a}{.b"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) > 40 {
			return // chained unions grow exponentially
		}
		path, err := parsePath(text)
		if err != nil {
			return
		}
		v, err := path.value(map[string]any{"a": []any{map[string]any{"b": "canary"}, nil}})
		if (v == nil) == (err == nil) || (err != nil && strings.Contains(err.Error(), "canary")) {
			t.Errorf("got %v, %v", v, err)
		}
	})
}
