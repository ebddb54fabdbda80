package apply_test

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/test/wait"
)

const widgetCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.emptied.example.org}
spec:
  group: emptied.example.org
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              x-kubernetes-validations:
                - rule: "!has(self.size) || self.size != 0 || !has(self.labels) || size(self.labels) == 0"
              properties:
                size: {type: integer, minimum: 0}
                labels: &strings {type: object, additionalProperties: {type: string}}
                values: {type: object, x-kubernetes-preserve-unknown-fields: true}
                opaque: {type: object}
                cache:
                  type: object
                  properties: {tags: {type: object, additionalProperties: {type: string}, default: {tier: hot}}}
                filled: {type: object, minProperties: 1, additionalProperties: {type: string}}
                limits: {type: object, properties: {min: {type: integer, default: 1}, max: {type: integer}}}
                policy: {type: object, required: [match], properties: {match: *strings}}
                args: &list {type: array, items: {type: string}}
                selector: {type: object, x-kubernetes-map-type: atomic, properties: {names: *list, labels: *strings}}
                ports:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [port, protocol]
                  items:
                    type: object
                    required: [port]
                    properties: {port: {type: integer}, protocol: {type: string, default: TCP}, labels: *strings}
`

var widgetKind = schema.FromAPIVersionAndKind("emptied.example.org/v1", "Widget")

var installWidgets sync.Once

// widgetFixture manages one custom resource.
type widgetFixture struct{ *fixture }

func newWidgetFixture(t *testing.T) widgetFixture {
	t.Helper()
	b := newFixture(t)
	installWidgets.Do(func() { b.create(widgetCRD) })
	wait.For(t, func() error {
		_, err := b.find("emptied.example.org/v1", "Widget", "w")
		return client.IgnoreNotFound(err)
	})
	b.cluster.Kinds = []schema.GroupVersionKind{widgetKind}
	return widgetFixture{b}
}

func widget(spec string) string {
	return "{apiVersion: emptied.example.org/v1, kind: Widget, metadata: {name: w}, spec: " + spec + "}"
}

func (b widgetFixture) live() *unstructured.Unstructured {
	b.t.Helper()
	return b.get("emptied.example.org/v1", "Widget", "w")
}

// restart drops what the applier remembers.
func (b widgetFixture) restart() { b.cluster.Forget(b.owner.UID) }

// applyAs sends a plain server-side apply.
func (b widgetFixture) applyAs(manager string, u *unstructured.Unstructured) {
	b.t.Helper()
	u.SetNamespace(b.owner.Namespace)
	err := b.other.Apply(b.ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(manager), client.ForceOwnership)
	if err != nil {
		b.t.Fatal(err)
	}
}

// applyUncorrected writes the widget as an applier does that does not correct emptied fields.
func (b widgetFixture) applyUncorrected(spec string) {
	b.t.Helper()
	b.applyAs(v1alpha1.FieldManager, b.decorate(widget(spec))[0].Unstructured())
}

// applyAndRecordSpecs applies a spec, and returns the different specs that were stored before and after its requests.
func (b widgetFixture) applyAndRecordSpecs(spec string) []string {
	b.t.Helper()
	var specs []string
	record := func(*http.Request) {
		live, err := b.find(widgetKind.GroupVersion().String(), widgetKind.Kind, "w")
		if err != nil {
			b.t.Error(err)
		}
		specs = append(specs, fmt.Sprint(live.Object["spec"]))
	}

	b.requests.reset()
	b.requests.before = record
	b.mustApply(widget(spec))
	b.requests.before = nil
	record(nil)
	return slices.Compact(specs)
}

func (b widgetFixture) expectSpec(want string) {
	b.t.Helper()
	wantJSON, err := yaml.YAMLToJSON([]byte(want))
	if err != nil {
		b.t.Fatal(err)
	}
	got, err := json.Marshal(b.live().Object["spec"])
	if err != nil {
		b.t.Fatal(err)
	}
	if string(got) != string(wantJSON) {
		b.t.Fatalf("the spec is %s, want %s", got, wantJSON)
	}
}

// expectIdle applies a spec several times. It allows only reads, and the given number of dry runs.
func (b widgetFixture) expectIdle(spec string, dryRuns int) {
	b.t.Helper()
	b.requests.reset()
	for range 3 {
		b.mustApply(widget(spec))
	}
	if len(b.requests.writes()) > 0 || len(b.requests.dryRuns()) != dryRuns {
		b.t.Fatalf("three idle applies sent %q, want no write and %d dry runs", b.requests.all(), dryRuns)
	}
}

// admitWidgets registers a mutating webhook for the widgets in the fixture's namespace. respond gets a widget's spec.
func (b widgetFixture) admitWidgets(respond func(spec map[string]any, response *admissionv1.AdmissionResponse)) {
	b.t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		var widget struct{ Spec map[string]any }
		if json.NewDecoder(r.Body).Decode(&review) != nil || json.Unmarshal(review.Request.Object.Raw, &widget) != nil {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID}
		if review.Request.Name != "probe" {
			review.Response.Allowed = true
			respond(widget.Spec, review.Response)
		}
		_ = json.NewEncoder(w).Encode(review)
	}))
	b.t.Cleanup(server.Close)

	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	b.create(fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: %s}, webhooks: [{
  name: widgets.emptied.example.org, admissionReviewVersions: [v1], sideEffects: None, timeoutSeconds: 30,
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}, clientConfig: {url: %q, caBundle: %q},
  rules: [{apiGroups: [emptied.example.org], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [widgets]}]}]}`,
		b.owner.Namespace, server.URL, base64.StdEncoding.EncodeToString(ca)))
	wait.For(b.t, func() error {
		probe := applytest.Parse(b.t, widget("{}"))[0].Unstructured()
		probe.SetNamespace(b.owner.Namespace)
		probe.SetName("probe")
		err := b.other.Create(b.ctx, probe, client.DryRunAll)
		return wait.Equal("the webhook denied the probe", strings.Contains(fmt.Sprint(err), "denied the request"), true)
	})
}

func TestApply_EmptiesFieldsInOneChange(t *testing.T) {
	for name, tc := range map[string]struct {
		from, to string
		other    string // another manager applies it in between
		want     string // defaults to "to"

		idleDryRuns int
	}{
		"schemaless map": {from: "{size: 1, values: {storage: {size: 1Gi}}}", to: "{size: 2, values: {storage: {}}}"},
		"typed map":      {from: "{size: 1, labels: {a: b}}", to: "{size: 2, labels: {}}"},
		"several maps":   {from: "{labels: {a: b}, values: {a: {b: {c: d}}, e: f}}", to: "{labels: {}, values: {a: {b: {}}}}"},
		"whole spec":     {from: "{labels: {a: b}}", to: "{}"},
		"required map":   {from: "{size: 1, policy: {match: {a: b}}}", to: "{size: 2, policy: {match: {}}}"},
		"old keys that are invalid with the change": {from: "{size: 1, labels: {a: b}}", to: "{size: 0, labels: {}}"},
		"atomic map":                  {from: "{selector: {names: [a], labels: {a: b}}}", to: "{selector: {names: [], labels: {}}}"},
		"atomic list":                 {from: "{args: [a]}", to: "{args: []}"},
		"keyed list":                  {from: "{size: 1, ports: [{port: 80}]}", to: "{size: 2, ports: []}"},
		"lone keyed list":             {from: "{ports: [{port: 80}]}", to: "{ports: []}"},
		"new empty map":               {from: "{values: {a: b}}", to: "{values: {c: {}}}"},
		"keyed list that stays empty": {from: "{size: 1, ports: []}", to: "{ports: []}"},
		"new empty keyed list":        {from: "{size: 1}", to: "{ports: []}"},
		"map with a default":          {from: "{cache: {tags: {a: b}}}", to: "{cache: {tags: {}}}"},
		"next to a pruned map": {
			from:        "{labels: {a: b}, opaque: {inner: {}}, ports: [{port: 80}]}",
			to:          "{labels: {}, opaque: {inner: {}}, ports: []}",
			want:        "{labels: {}, opaque: {}, ports: []}",
			idleDryRuns: 1,
		},
		"default in the map": {
			from: "{labels: {a: b}, limits: {max: 5}}",
			to:   "{labels: {}, limits: {}}",
			want: "{labels: {}, limits: {min: 1}}",
		},
		"key of another manager": {
			from:  "{labels: {a: b}, values: {storage: {size: 1Gi}}}",
			other: "{size: 7, values: {storage: {class: fast}}}",
			to:    "{labels: {}, values: {storage: {}}}",
			want:  "{size: 7, labels: {}, values: {storage: {class: fast}}}",
		},
		"key shared with another manager": {
			from:  "{labels: {a: b}, values: {a: b}}",
			other: "{values: {a: b}}",
			to:    "{labels: {}, values: {}}",
			want:  "{labels: {}, values: {a: b}}",
		},
		"map shared with another manager": {
			from:  "{labels: {a: b}}",
			other: "{labels: {}}",
			to:    "{labels: {}}",
		},
		"item of another manager": {
			from:  "{ports: [{port: 80}]}",
			other: "{ports: [{port: 53}]}",
			to:    "{ports: []}",
			want:  "{ports: [{port: 53, protocol: TCP}]}",
		},
		"map in an item after another manager's item": {
			from:  "{ports: [{port: 53}, {port: 80, labels: {a: b}}]}",
			other: "{ports: [{port: 53}]}",
			to:    "{ports: [{port: 80, labels: {}}]}",
			want:  "{ports: [{port: 53, protocol: TCP}, {port: 80, protocol: TCP, labels: {}}]}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newWidgetFixture(t)
			b.mustApply(widget(tc.from))
			if tc.other != "" {
				b.applyAs("other", applytest.Parse(t, widget(tc.other))[0].Unstructured())
			}
			specs := b.applyAndRecordSpecs(tc.to)
			b.expectSpec(cmp.Or(tc.want, tc.to))
			if len(specs) != 2 {
				t.Errorf("a client could read the specs %q, want only the old and the new one", specs)
			}
			// The patch is followed by an apply and a takeover, which change only managed fields.
			if writes := b.requests.writes(); len(writes) > 3 {
				t.Errorf("sent %q, want at most three writes", writes)
			}

			b.expectIdle(tc.to, tc.idleDryRuns)
			b.restart()
			b.expectIdle(tc.to, tc.idleDryRuns)
		})
	}
}

func TestApply_EmptiedMapCanBeFilledAndRemoved(t *testing.T) {
	b := newWidgetFixture(t)
	for _, spec := range []string{"{labels: {a: b}}", "{size: 1, labels: {}}", "{labels: {c: d}}", "{labels: {}}", "{size: 2}"} {
		b.mustApply(widget(spec))
		b.expectSpec(spec)
	}
}

func TestApply_MapThatAnotherManagerCreatedIsRemovedOnceEmptied(t *testing.T) {
	b := newWidgetFixture(t)
	b.mustApply(widget("{size: 1}"))
	b.patch(b.live(), `{"spec": {"labels": {"a": "b"}}}`)
	for _, spec := range []string{"{size: 1, labels: {a: c}}", "{size: 1, labels: {}}", "{size: 1}"} {
		b.mustApply(widget(spec))
		b.expectSpec(spec)
	}
}

func TestApply_OmitsAMapThatAnotherManagerCreated(t *testing.T) {
	for name, tc := range map[string]struct{ created, rendered, want string }{
		"typed map":       {`{"labels": {"a": "b"}}`, "{size: 1, labels: {a: c}}", "{size: 2, labels: {}}"},
		"schemaless map":  {`{"values": {"a": "b"}}`, "{size: 1, values: {a: c}}", "{size: 2, values: {}}"},
		"nested map":      {`{"values": {"storage": {"a": "b"}}}`, "{size: 1, values: {storage: {a: c}}}", "{size: 2, values: {}}"},
		"with other keys": {`{"labels": {"a": "b", "x": "z"}}`, "{size: 1, labels: {a: c}}", "{size: 2, labels: {x: z}}"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newWidgetFixture(t)
			b.mustApply(widget("{size: 1}"))
			b.patch(b.live(), `{"spec": `+tc.created+`}`)
			b.mustApply(widget(tc.rendered))

			specs := b.applyAndRecordSpecs("{size: 2}")
			b.expectSpec(tc.want)
			if len(specs) != 2 {
				t.Errorf("a client could read the specs %q, want only the old and the new one", specs)
			}
			b.restart()
			b.expectIdle("{size: 2}", 0)
		})
	}
}

func TestApply_EmptiedMapKeepsIgnoredFields(t *testing.T) {
	b := newWidgetFixture(t)
	ignored, err := ignore.Parse([]string{"spec.size", "spec.values.cache"})
	if err != nil {
		t.Fatal(err)
	}
	b.cluster.Preserve = ignored.Preserve
	b.mustApply(widget("{size: 1, labels: {a: b}, values: {cache: {}, x: z}}"))
	b.patch(b.live(), `{"spec": {"size": 5, "values": {"cache": null}}}`)

	const emptied = "{size: 1, labels: {}, values: {cache: {}, x: z}}"
	b.mustApply(widget(emptied))
	b.expectSpec("{size: 5, labels: {}, values: {x: z}}")
	b.expectIdle(emptied, 0)
}

func TestApply_EmptiedMapInAnInvalidObjectIsRefused(t *testing.T) {
	const valid = "{size: 1, labels: {a: b}, filled: {a: b}}"
	for path, spec := range map[string]string{
		"spec.size":   "{size: -1, labels: {}, filled: {a: b}}",
		"spec.filled": "{size: 2, labels: {}, filled: {}}",
	} {
		t.Run(path, func(t *testing.T) {
			b := newWidgetFixture(t)
			b.mustApply(widget(valid))
			b.requests.reset()

			refused := b.apply(widget(spec)).Refused
			if len(refused) != 1 || !slices.Equal(refused[0].Paths, []string{path}) {
				t.Errorf("refused %v, want only %s", refused, path)
			}
			if writes := b.requests.writes(); len(writes) > 0 {
				t.Errorf("sent %q, want no write", writes)
			}
			b.expectSpec(valid)
		})
	}
}

func TestApply_RepairsNullForAnEmptyMap(t *testing.T) {
	b := newWidgetFixture(t)
	const spec = "{values: {storage: {}}}"
	b.applyUncorrected("{values: {storage: {size: 1Gi}}}")
	b.applyUncorrected(spec)
	b.expectSpec("{values: {storage: null}}")

	b.dryRun(widget(spec), false) // a plan must not use up the repair
	b.mustApply(widget(spec))
	b.expectSpec(spec)
	b.expectIdle(spec, 0)
}

func TestApply_RefusedRepairLeavesTheObject(t *testing.T) {
	b := newWidgetFixture(t)
	const spec = "{values: {storage: {}}}"
	b.applyUncorrected("{values: {storage: {size: 1Gi}}}")
	b.applyUncorrected(spec)
	b.admitWidgets(func(_ map[string]any, response *admissionv1.AdmissionResponse) { response.Allowed = false })

	b.expectIdle(spec, 1)
	b.expectSpec("{values: {storage: null}}")
}

func TestApply_RepairIsRetriedAfterAFailedRequest(t *testing.T) {
	b := newWidgetFixture(t)
	const spec = "{values: {storage: {}}}"
	b.applyUncorrected("{values: {storage: {size: 1Gi}}}")
	b.applyUncorrected(spec)

	working := b.cluster.Client
	b.cluster.Client = failingClient{working, http.ErrHandlerTimeout}
	b.mustApply(widget(spec))
	b.cluster.Client = working
	b.mustApply(widget(spec))
	b.expectSpec(spec)
}

func TestApply_IdleIfTheCRDPrunesAnEmptyMap(t *testing.T) {
	b := newWidgetFixture(t)
	const spec = "{opaque: {inner: {}}}"
	b.mustApply(widget(spec))
	b.expectSpec("{opaque: {}}")

	b.expectIdle(spec, 1)
	b.restart()
	b.expectIdle(spec, 1)
}

func TestApply_IdleIfAWebhookRemovesAnEmptyMap(t *testing.T) {
	b := newWidgetFixture(t)
	b.admitWidgets(func(spec map[string]any, response *admissionv1.AdmissionResponse) {
		if labels, ok := spec["labels"].(map[string]any); ok && len(labels) == 0 {
			response.PatchType = new(admissionv1.PatchTypeJSONPatch)
			response.Patch = []byte(`[{"op": "remove", "path": "/spec/labels"}]`)
		}
	})
	const spec = "{size: 2, labels: {}}"
	b.mustApply(widget("{size: 1, labels: {a: b}}"))
	b.mustApply(widget(spec))
	b.expectSpec("{size: 2}")

	b.expectIdle(spec, 1)
	b.patch(b.live(), `{"metadata": {"labels": {"unrelated": "change"}}}`)
	b.expectIdle(spec, 0)
	b.restart()
	b.expectIdle(spec, 1)
}

func TestApply_RevertsEditsOfEmptyFields(t *testing.T) {
	const spec = "{args: [], labels: {}, selector: {names: []}, values: {allow: []}}"
	for _, edit := range []string{
		`{"args": ["a"]}`,
		`{"args": null}`,
		`{"values": {"allow": "*"}}`,
		`{"values": {"allow": {"all": true}}}`,
		`{"labels": null}`,
		`{"selector": null}`,
		`{"selector": {"labels": {"a": "b"}}}`,
	} {
		b := newWidgetFixture(t)
		b.mustApply(widget(spec))
		b.patch(b.live(), `{"spec": `+edit+`}`)
		b.mustApply(widget(spec))
		b.expectSpec(spec)
		b.expectIdle(spec, 0)
	}
}

// An absent list can mean "allow everything", so the object must not count as applied.
func TestApply_ReportsARemovedEmptyListUntilItIsRestored(t *testing.T) {
	for field, spec := range map[string]string{"args": "{size: 1, args: []}", "ports": "{size: 1, ports: []}"} {
		t.Run(field, func(t *testing.T) {
			b := newWidgetFixture(t)
			b.mustApply(widget(spec))
			b.patch(b.live(), `{"spec": {"`+field+`": null}}`)
			var frozen atomic.Bool
			frozen.Store(true)
			b.admitWidgets(func(_ map[string]any, response *admissionv1.AdmissionResponse) { response.Allowed = !frozen.Load() })

			if refused := b.apply(widget(spec)).Refused; len(refused) != 1 {
				t.Errorf("refused %v, want the widget", refused)
			}
			frozen.Store(false)
			b.mustApply(widget(spec))
			b.expectSpec(spec)
			b.expectIdle(spec, 0)
		})
	}
}

func TestApply_EmptiedMapOfABuiltInKindIsOneApply(t *testing.T) {
	b := newFixture(t)
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: %s}"
	b.mustApply(fmt.Sprintf(configMap, "{a: b}"))
	b.requests.reset()

	for range 3 {
		b.mustApply(fmt.Sprintf(configMap, "{}"))
	}
	if len(b.requests.dryRuns()) != 1 || len(b.requests.writes()) != 1 {
		t.Errorf("sent %q, want one dry run and one write", b.requests.all())
	}
	if data := at(t, b.get("v1", "ConfigMap", "c"), "data"); data != nil {
		t.Errorf("the data is %v, want none", data)
	}
}
