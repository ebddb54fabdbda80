package portal_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

const inputsSchema = `{"required":["database"],"properties":{
	"database":{"type":"object","title":"Database","required":["url"],"properties":{"url":{"type":"string","title":"Connection URL","writeOnly":true}}},
	"tls":{"type":"object","properties":{"enabled":{"type":"boolean","default":false},"secret":{"type":"string"}},
		"if":{"properties":{"enabled":{"const":true}},"required":["enabled"]},"then":{"required":["secret"]}},
	"list":{"type":"array"}}}`

// described sets a current plan with the given schema.
func described(schema string, states ...v1alpha1.PlanInput) func(*v1alpha1.ZaentrumAddon) {
	return func(a *v1alpha1.ZaentrumAddon) {
		planned(a)
		a.Status.Plan.ValuesSchema, a.Status.Plan.Inputs = schema, states
	}
}

func TestGet_DescribesInputs(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", described(inputsSchema,
		v1alpha1.PlanInput{Path: "database.url", State: v1alpha1.InputMissing}, v1alpha1.PlanInput{Path: "tls.enabled", State: v1alpha1.InputFromChart, ChartValue: "false"},
		v1alpha1.PlanInput{Path: "tls.secret", State: v1alpha1.InputUnset}, v1alpha1.PlanInput{Path: "gone", State: v1alpha1.InputSet}))
	var got map[string]any
	b.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &got)
	want := []any{
		map[string]any{"path": "database.url", "group": "database", "type": "string", "title": "Connection URL", "required": true, "requiredInGroup": true, "secret": true, "order": 0.0, "state": "missing"},
		map[string]any{"path": "tls.enabled", "group": "tls", "type": "boolean", "default": false, "required": false, "requiredInGroup": false, "secret": false, "order": 1.0, "state": "chart", "chartValue": false},
		map[string]any{"path": "tls.secret", "group": "tls", "type": "string", "required": false, "requiredInGroup": false, "requiredWhen": "when tls.enabled is true", "secret": false, "order": 2.0, "state": "unset"},
		map[string]any{"path": "list", "type": "json", "required": false, "requiredInGroup": false, "secret": false, "order": 3.0},
	}
	if d := cmp.Diff(want, got["inputs"]); d != "" {
		t.Error(d)
	}
	wantGroups := []any{
		map[string]any{"path": "database", "title": "Database", "required": true},
		map[string]any{"path": "tls", "required": false},
	}
	if d := cmp.Diff(wantGroups, got["groups"]); d != "" {
		t.Error(d)
	}
}

func TestGet_OmitsInputsWithoutSchema(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		schema string
		want   bool
	}{
		"no schema":                   {"", false},
		"no JSON":                     {"{", false},
		"a reference to elsewhere":    {`{"$ref":"http://example.org/"}`, false},
		"one that takes long to read": {`{"definitions":{"a":{"allOf":[` + strings.TrimSuffix(strings.Repeat("{},", 2000), ",") + `]}},"properties":{` + strings.TrimSuffix(strings.Repeat(`"p":{"$ref":"#/definitions/a"},`, 1), ",") + `,"q":{"allOf":[` + strings.TrimSuffix(strings.Repeat(`{"$ref":"#/definitions/a"},`, 2900), ",") + `]}}}`, true},
		"one that asks for nothing":   {`{}`, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newMemoryFixture(t)
			b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
			b.setStatus("example", described(tc.schema))
			var got map[string]any
			b.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &got)
			if _, there := got["inputs"]; there != tc.want {
				t.Errorf("inputs: %v", got["inputs"])
			}
		})
	}
}

func TestPlainSecrets_Rejected(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.setStatus("example", described(inputsSchema))
	before := b.state()
	const values = `"values":{"database":{"url":"` + canary + `"}}`
	for method, body := range map[string]string{
		http.MethodPatch: `{` + values + `,"suspend":false}`,
		http.MethodPost:  `{"chart":"` + exampleRef + `","version":"1.2.0","name":"example",` + values + `,"secretValues":{"config.key":"x"}}`,
	} {
		path := chartPath("example")
		if method == http.MethodPost {
			path = apitype.PathAddonCharts
		}
		p := b.expectRejected(method, path, body, http.StatusBadRequest, "invalid")
		if !strings.Contains(p.Detail, "database.url is a secret and cannot be set") || !strings.Contains(p.Hint, "secretValues") || strings.Contains(p.Detail+p.Hint, canary) {
			t.Errorf("%s: %+v", method, p)
		}
	}
	if after := b.state(); after != before {
		t.Errorf("something was written:\n%s\n%s", before, after)
	}

	// Values that the plan cannot judge are accepted: other paths, an outdated plan, or another chart.
	var out apitype.WriteAnswer
	b.expect(http.MethodPatch, chartPath("example"), `{"values":{"database":{"host":"x"}}}`, http.StatusAccepted, &out)
	b.expect(http.MethodPatch, chartPath("example"), `{`+values+`}`, http.StatusAccepted, &out)
	// An unchanged value can be sent back, as reverting an upgrade does.
	b.setStatus("example", described(inputsSchema))
	b.expect(http.MethodPatch, chartPath("example"), `{"values":{"database":{"url":"`+canary+`"},"list":[]}}`, http.StatusAccepted, &out)
	b.setStatus("example", described(inputsSchema))
	b.expectRejected(http.MethodPatch, chartPath("example"), `{"values":{"database":{"url":"other"}}}`, http.StatusBadRequest, "invalid")
	b.expect(http.MethodPatch, chartPath("example"), `{"chart":"oci://charts.example.org/charts/other","version":"1.0.0","values":{"database":{"url":"other"}}}`, http.StatusAccepted, &out)
}

func TestPlainSecrets_SkippedForInvalidSchema(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Values: &runtime.RawExtension{Raw: []byte(`{"a":1}`)}})
	b.setStatus("example", described(`{"$ref":"#/nowhere"}`))
	var out apitype.WriteAnswer
	b.expect(http.MethodPatch, chartPath("example"), `{"values":{"database":{"url":"x"}}}`, http.StatusAccepted, &out)
}

func TestPlainSecrets_RejectedInListsAndMaps(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true,
		Values: &runtime.RawExtension{Raw: []byte(`{"users":[{"password":"` + canary + `"}]}`)}})
	plan := described(`{"properties":{"users":{"items":{"properties":{"password":{"type":"string","writeOnly":true}}}},
		"m":{"additionalProperties":{"writeOnly":true}},"d.t":{"type":"string","writeOnly":true}}}`)
	b.setStatus("example", plan)
	for values, path := range map[string]string{
		`{"users":[{"name":"x"},{"password":"` + canary + `"}]}`: "users[1].password",
		`{"m":{"a":"` + canary + `"}}`:                           "m.a",
		`{"d.t":"` + canary + `"}`:                               "d.t",
	} {
		p := b.expectRejected(http.MethodPatch, chartPath("example"), `{"values":`+values+`}`, http.StatusBadRequest, "invalid")
		if !strings.Contains(p.Detail, path+" is a secret and cannot be set") || !strings.Contains(p.Hint, "cannot be set as a secret input") || strings.Contains(p.Detail+p.Hint, canary) {
			t.Errorf("%s: %+v", path, p)
		}
	}
	var out apitype.WriteAnswer
	b.expect(http.MethodPatch, chartPath("example"), `{"values":{"users":[{"password":"`+canary+`","name":"x"}],"m":{"a":null}}}`, http.StatusAccepted, &out)
}
