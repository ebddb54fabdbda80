package render

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/releaseutil"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/tier"
)

// Each case is a construct that helm install accepts, taken through rendering and the guardrails.
func TestRender_HelmIdioms(t *testing.T) {
	const config = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
	const secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n"
	pvc := func(metadata string) string {
		return "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: a, " + metadata + "}\n" +
			"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
	}
	job := func(podMetadata, pod, container string) string {
		return fmt.Sprintf("apiVersion: batch/v1\nkind: Job\nmetadata: {name: a}\n"+
			"spec: {template: {metadata: {%s}, spec: {restartPolicy: Never, containers: [{name: a, image: a, %s}], %s}}}", podMetadata, container, pod)
	}
	env := func(entries string) string { return job("", "", "env: ["+entries+"]") }
	const fromSecret = "{name: A, valueFrom: {secretKeyRef: {name: foreign, key: k}}}"
	const envWarning = "Job/a: env A is set more than once; the last value is used"
	for _, tc := range []struct {
		name, template string
		want           string // empty if unchanged
		allow          guard.AllowList
		report         string // render warnings and guardrail findings
	}{
		{name: "glued separator", template: config + "---\n{{- if true -}}\n" + secret + "{{- end }}", want: config + "---\n" + secret},
		{name: "indented first line", template: "  " + config, want: config},
		{name: "no final newline", template: config + "data:\n  a: |\n    one", want: config + `data: {a: "one\n"}`},
		{name: "List metadata", template: "kind: List\nmetadata: {name: l}\nitems: [{apiVersion: v1, kind: Secret, metadata: {name: a}}]", want: secret},
		{name: "null data", template: secret + "data:\n  token: {{ b64enc `` }}", want: secret + `data: {token: ""}`},
		{name: "null metadata", template: job("labels: {a: ~}, annotations: {b: ~}", "", ""), want: job(`labels: {a: ""}, annotations: {b: ""}`, "", "")},
		{name: "equal duplicate label", template: pvc("labels: {tier: web, tier: web}"), want: pvc("labels: {tier: web}")},
		{name: "whole float", template: job("", "activeDeadlineSeconds: 1e+06", ""), want: job("", "activeDeadlineSeconds: 1000000", "")},
		{name: "duplicate env", template: env("{name: A, value: a}, {name: A, value: b}, {name: A, value: c}"), want: env("{name: A, value: c}"), report: envWarning},
		{name: "overridden reference", template: env(fromSecret + ", {name: A}"), want: env("{name: A}"), report: envWarning},
		{name: "overriding reference", template: env("{name: A}, " + fromSecret), want: env(fromSecret), report: envWarning + ", refuse own-secrets"},
		{
			name: "env expansion", template: env("{name: A, value: a}, {name: B, value: $(A)$$(A)}, {name: A, value: $(A)b}, {name: C, value: $(A)}"),
			want: env("{name: B, value: a$$(A)}, {name: A, value: ab}, {name: C, value: $(A)}"), report: envWarning,
		},
		{name: "env expansion at run time", template: env("{name: A, value: $(X)}, {name: A, value: $(A)b}"), report: "refuse unique-list-entry"},
		{name: "identical ports", template: job("", "", "ports: [{containerPort: 80}, {containerPort: 80}]"), want: job("", "", "ports: [{containerPort: 80}]")},
		{name: "TCP and UDP", template: job("", "", "ports: [{containerPort: 53}, {containerPort: 53, protocol: UDP}]")},
		{
			name: "host aliases", template: job("", "hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.1, hostnames: [b]}]", ""),
			want: job("", "hostAliases: [{ip: 192.0.2.1, hostnames: [a, b]}]", ""),
		},
		{name: "PVC finalizer", template: pvc("finalizers: [kubernetes.io/pvc-protection]")},
		{name: "PVC metadata", template: pvc(`labels: {example.org/team: media, recurring-job-group.longhorn.io/default: enabled, ` +
			`velero.io/exclude-from-backup: "true"}, annotations: {argocd.argoproj.io/sync-options: Prune=false}`)},
		{name: "resource policy", template: pvc("annotations: {helm.sh/resource-policy: keep}"), report: "warn resource-policy-keep"},
		{name: "delete hook", template: pvc("annotations: {helm.sh/hook: pre-delete}"), report: "warn delete-hook"},
		{name: "mesh", template: job("annotations: {linkerd.io/inject: enabled}", "", ""), report: "refuse no-other-controllers"},
		{name: "mesh allowed", template: job("annotations: {linkerd.io/inject: enabled}", "", ""), allow: guard.AllowableIDs(), report: "warn no-other-controllers"},
		{name: "host name", template: job("", "nodeSelector: {kubernetes.io/hostname: a}", ""), report: "refuse no-hostname-selector"},
		{
			name: "host name allowed", template: job("", "nodeName: a, nodeSelector: {kubernetes.io/hostname: a}", ""),
			allow: guard.AllowableIDs(), report: "refuse no-node-name, warn no-hostname-selector",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var report []string
			in := inputOf(chartOf(t, exampleChart("templates/a.yaml", tc.template)), nil)
			in.Warn = func(warnings Notes) { report = warnings.Strings() }
			set := mustRender(t, in)
			if tc.want == "" {
				tc.want = tc.template
			}
			want, err := manifest.Decode([]byte(tc.want))
			if err != nil || len(want) != len(set) {
				t.Fatalf("got %d objects, want %d: %v", len(set), len(want), err)
			}
			for i, o := range set {
				if d := cmp.Diff(want[i], o.Tree); d != "" {
					t.Error(d)
				}
			}
			for _, f := range tc.allow.Apply(guard.Check(guard.Facts{Objects: set})) {
				if f.Kind != guard.ChartKind {
					report = append(report, string(f.Level)+" "+f.Rule)
				}
			}
			if got := strings.Join(report, ", "); got != tc.report {
				t.Errorf("reported %q, want %q", got, tc.report)
			}
		})
	}
}

// Only a Service has a map of strings as its selector.
func TestNormalize_NullInASelector(t *testing.T) {
	for name, tc := range map[string]struct{ kind, selector, want string }{
		"a Service's label":          {"Service", "{app: null}", `{app: ""}`},
		"a Deployment's label":       {"Deployment", "{matchLabels: {app: null}}", `{matchLabels: {app: ""}}`},
		"a Deployment's expressions": {"Deployment", "{matchExpressions: null}", "{matchExpressions: null}"},
	} {
		object := func(selector string) manifest.Object {
			docs, err := manifest.Decode([]byte("{kind: " + tc.kind + ", spec: {selector: " + selector + "}}"))
			if err != nil {
				t.Fatal(err)
			}
			return manifest.Object{Tree: asMap(docs[0])}
		}
		got := object(tc.selector)
		normalize(got)
		if d := cmp.Diff(object(tc.want).Tree, got.Tree); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

func TestRender_NamesDuplicateKeyUnlessComputed(t *testing.T) {
	for key, want := range map[string]string{
		"tier":                              ` "tier"`,
		"{{ keys .Values.labels | first }}": ` "team"`,
		"{{ .Values.secret }}":              "",
		"{{ .Values.secret | b64enc }}":     "",
	} {
		c := chartOf(t, exampleChart("templates/a.yaml", "\na: b\n---\n\n"+key+": 1\n"+key+": 2"))
		plain := map[string]any{"labels": map[string]any{"team": "x"}}
		in := inputOf(c, with(plain, "secret", canary))
		in.PlainValues = plain
		_, errs := renderStrings(t.Context(), in)
		if d := cmp.Diff([]string{"templates/a.yaml: line 6 of its output: duplicate key" + want + ", first set on line 5"}, errs); d != "" {
			t.Errorf("%s: %s", key, d)
		}
	}
}

func TestDocumentSplitting_MatchesHelm(t *testing.T) {
	separators := []string{"\n---\n", "\n---", "\n--- ", "\n--- # comment\n", "\n---# comment\n", "\n---\n---\n", "\r\n---\r\n", "\n...\n---\n"}
	spaces := []string{"", "", "\n", "\n\n", "  ", "\t", " \n ", "\u00a0"}
	bodies := []string{
		"", "# comment", "null", "a: b", "a: b\nc: d", "{a: b}", "a: b --- c", "a: 'b\n  --- c'",
		"a: |\n  one", "a: |+\n  one\n\n", "a: |-\n  one", "a: >\n  one\n  two", "a: |\n  ---\n  one", "a: |\r\n  one\r\n",
	}
	seeds, compared := tier.Pick[uint64](2000, 50000), uint64(0)
	for seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 9))
		pick := func(options []string) string { return options[r.IntN(len(options))] }
		text := pick([]string{"", "", "---", "---\n", "\n  ---\n"})
		for n := r.IntN(4); n >= 0; n-- {
			text += pick(spaces) + pick(bodies) + pick(spaces)
			if n > 0 {
				text += pick(separators)
			}
		}
		want, err := helmDocuments(text)
		// Helm silently ignores invalid YAML after a document's root node; zae reports it.
		for _, part := range releaseutil.SplitManifests(text) {
			_, invalid := manifest.Decode([]byte("---\n" + part + "\n"))
			err = errors.Join(err, invalid)
		}
		if err != nil {
			continue
		}
		compared++
		docs, err := manifest.DecodeRendered(text)
		var got []map[string]any
		for _, doc := range docs {
			got = append(got, asMap(doc))
		}
		if d := cmp.Diff(want, got); d != "" || err != nil {
			t.Fatalf("seed %d: %q: %v (-Helm +zae):\n%s", seed, text, err, d)
		}
	}
	t.Logf("compared %d of %d streams", compared, seeds)
	if compared < seeds/2 {
		t.Error("too few streams were compared")
	}
}
