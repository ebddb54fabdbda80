package decorate_test

import (
	"bytes"
	"flag"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/manifest"
)

var update = flag.Bool("update", false, "write golden files")

func TestObjects_Golden(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("testdata", "decorate.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	in := applytest.Parse(t, string(text))
	before := in.Clone()
	out := decorate.Objects(in, applytest.Options(applytest.Owner))
	if d := cmp.Diff(before, in); d != "" {
		t.Errorf("Decorate changed its input: %s", d)
	}
	var got bytes.Buffer
	for _, o := range out {
		y, err := yaml.Marshal(o.Tree)
		if err != nil {
			t.Fatal(err)
		}
		got.WriteString("---\n")
		got.Write(y)
	}
	golden := filepath.Join("testdata", "decorate.golden.yaml")
	if *update {
		if err := os.WriteFile(golden, got.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(string(want), got.String()); d != "" {
		t.Errorf("run with -update if this is right:\n%s", d)
	}
}

func TestObjects_Idempotent(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("testdata", "decorate.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	once := decorate.Objects(applytest.Parse(t, string(text)), applytest.Options(applytest.Owner))
	twice := decorate.Objects(once, applytest.Options(applytest.Owner))
	if d := cmp.Diff(once, twice); d != "" {
		t.Error(d)
	}
}

func TestObjects_Digest(t *testing.T) {
	digest := func(text string) string {
		return decorate.Objects(applytest.Parse(t, text), applytest.Options(applytest.Owner))[0].Unstructured().GetAnnotations()[v1alpha1.AnnotationApplied]
	}
	secret := digest(`{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {k: YQ==}}`)
	for name, tc := range map[string]struct {
		text string
		same bool
	}{
		"leaves a Secret's data out": {`{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {k: Yg==}}`, true},
		"covers a Secret's keys":     {`{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {k: YQ==, l: YQ==}}`, false},
		"leaves stringData out":      {`{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {k: b}}`, true},
		"covers a Secret's type":     {`{apiVersion: v1, kind: Secret, metadata: {name: a}, type: kubernetes.io/tls, data: {k: YQ==}}`, false},
		"covers a Secret's labels":   {`{apiVersion: v1, kind: Secret, metadata: {name: a, labels: {a: b}}, data: {k: YQ==}}`, false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := digest(tc.text); got == "" || (got == secret) != tc.same {
				t.Errorf("got %s, and %s", got, secret)
			}
		})
	}
	if digest(`{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: a}}`) == digest(`{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: b}}`) {
		t.Error("a ConfigMap's data is not covered")
	}
}

// Malformed objects must not cause a panic; the API server rejects them.
func TestObjects_MalformedInput(t *testing.T) {
	for _, text := range []string{
		`{}`,
		`{apiVersion: apps/v1, kind: Deployment, metadata: x, spec: y}`,
		`{apiVersion: apps/v1, kind: Deployment, metadata: {labels: [], annotations: 3}, spec: {template: {metadata: {labels: x}, spec: {containers: x, securityContext: y}}}}`,
		`{apiVersion: batch/v1, kind: Job, metadata: {name: 3}, spec: {template: {spec: {containers: [x, {securityContext: y, env: [x, {name: 3}], ports: {}}], imagePullSecrets: 3}}}}`,
		`{apiVersion: v1, kind: Secret, metadata: {}, stringData: {a: 3}, data: 4}`,
		`{apiVersion: v1, kind: Secret, metadata: {}, stringData: {a: b}, data: [4]}`,
		`{apiVersion: 3, kind: [x]}`,
	} {
		decorate.Objects(applytest.Parse(t, text), applytest.Options(applytest.Owner))
	}
}

func FuzzDecorate(f *testing.F) {
	text, err := os.ReadFile(filepath.Join("testdata", "decorate.yaml"))
	if err != nil {
		f.Fatal(err)
	}
	for doc := range strings.SplitSeq(string(text), "---\n") {
		f.Add([]byte(doc))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		docs, err := manifest.Decode(text)
		if err != nil {
			return
		}
		set := manifest.Set{}
		for _, d := range docs {
			if tree, ok := d.(map[string]any); ok {
				set = append(set, manifest.Object{Tree: tree})
			}
		}
		once := decorate.Objects(set, applytest.Options(applytest.Owner))
		if d := cmp.Diff(once, decorate.Objects(once, applytest.Options(applytest.Owner))); d != "" {
			t.Error(d)
		}
	})
}

func TestObjects_DropsReservedLabels(t *testing.T) {
	t.Parallel()
	set := applytest.Parse(t, `
apiVersion: batch/v1
kind: Job
metadata: {name: j, labels: {zaentrum.io/keep: "true", app: j}}
spec: {template: {metadata: {labels: {zaentrum.io/component: portal-api, zaentrum.io/foo: x, zaentrum.io/addon: other, app: j}}, spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: d, labels: {zaentrum.io/component: other}}
spec: {selector: {matchLabels: {app: d}}, template: {metadata: {labels: {zaentrum.io/component: other, zaentrum.io/keep: "true", app: d}}, spec: {containers: [{name: c, image: x}]}}}
---
apiVersion: v1
kind: Secret
metadata: {name: s, labels: {zaentrum.io/keep: "true"}}
`)
	everywhere := map[string]any{
		"zaentrum.io/addon": "example", "app.kubernetes.io/managed-by": "zaentrum-operator",
		"app.kubernetes.io/instance": "example", "app.kubernetes.io/part-of": "zaentrum-addons",
	}
	with := func(more map[string]any) map[string]any {
		out := maps.Clone(everywhere)
		maps.Copy(out, more)
		return out
	}
	want := map[string]map[string]any{
		"Job/j": with(map[string]any{"app": "j"}), "Job/j pods": {"zaentrum.io/addon": "example", "app": "j"},
		"Deployment/d":      with(map[string]any{"zaentrum.io/component": "d"}),
		"Deployment/d pods": {"zaentrum.io/addon": "example", "zaentrum.io/component": "d", "app": "d"},
		"Secret/s":          everywhere,
	}
	got := map[string]map[string]any{}
	for _, o := range decorate.Objects(set, applytest.Options(applytest.Owner)) {
		got[o.ID().String()], _, _ = unstructured.NestedMap(o.Tree, "metadata", "labels")
		if pods, found, _ := unstructured.NestedMap(o.Tree, "spec", "template", "metadata", "labels"); found {
			got[o.ID().String()+" pods"] = pods
		}
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}

func TestRunID(t *testing.T) {
	run := func(text string, change func(*decorate.Options)) string {
		m := applytest.Options(applytest.Owner)
		if change != nil {
			change(&m)
		}
		o := applytest.Parse(t, text)[0]
		got := decorate.RunID(o, m)
		if applied := decorate.Objects(manifest.Set{o}, m)[0]; decorate.RunID(applied, m) != got || applied.Unstructured().GetAnnotations()[v1alpha1.AnnotationRun] != got || got == "" {
			t.Errorf("rendered and applied are two runs: %s", got)
		}
		return got
	}
	was := run(applytest.Job, nil)
	for name, tc := range map[string]struct {
		old, new string
		marks    func(*decorate.Options)
		same     bool
	}{
		"nothing":                 {"", "", nil, true},
		"a label":                 {"l: a", "l: b", nil, true},
		"a field that can change": {"parallelism: 1", "parallelism: 2, backoffLimit: 3, activeDeadlineSeconds: 60", nil, true},
		"a TTL":                   {"parallelism: 1", "parallelism: 1\n  ttlSecondsAfterFinished: 60", nil, true},
		"a null field":            {"parallelism: 1", "completions: null", nil, true},
		"the part-of label":       {"", "", func(m *decorate.Options) { m.Labels[v1alpha1.LabelPartOf] = "x" }, true},
		"an image":                {"setup:1", "setup:2", nil, false},
		"a variable":              {"value: a", "value: c", nil, false},
		"completions":             {"parallelism: 1", "completions: 2", nil, false},
		"its name":                {"name: setup,", "name: other,", nil, false},
		"a value":                 {"", "", func(m *decorate.Options) { m.Checksum = "c0ffee2" }, false},
		"the owner":               {"", "", func(m *decorate.Options) { m.Owner.UID = "another" }, false},
	} {
		text := applytest.Job
		if tc.old != "" {
			text = strings.Replace(text, tc.old, tc.new, 1)
			if strings.Contains(tc.new, ", backoffLimit") {
				text = strings.ReplaceAll(text, ", backoffLimit: 3, activeDeadlineSeconds: 60", "\n  backoffLimit: 3\n  activeDeadlineSeconds: 60")
			}
		}
		if got := run(text, tc.marks); (got == was) != tc.same {
			t.Errorf("%s: %s, and %s", name, was, got)
		}
	}
}
