package render

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/kube/manifest"
	layers "zaentrum.io/zae/internal/values"
)

func jobWithHook(name, hook, pod string) string {
	return fmt.Sprintf("---\n{apiVersion: batch/v1, kind: Job, metadata: {name: %s, annotations: {helm.sh/hook: \"%s\"}}, spec: {template: {spec: {%s}}}}\n",
		name, hook, pod)
}

// markedObject records in its data whether it was rendered as an upgrade.
func markedObject(kind, name string) string {
	return "---\napiVersion: v1\nkind: " + kind + "\nmetadata: {name: " + name + "}\ndata:\n  upgrade: {{ .Release.IsUpgrade | quote }}\n"
}

func onUpgrade(text string) string { return "{{ if .Release.IsUpgrade }}\n" + text + "{{ end }}\n" }

// wrapperOf returns the input for a chart with one template of its own, and a wrapped chart.
func wrapperOf(t *testing.T, own string, wrapped ...string) Input {
	files := map[string]string{
		"Chart.yaml":            "{apiVersion: v2, name: wrapper, version: 1.0.0, dependencies: [{name: app, version: 1.0.0}]}",
		"templates/own.yaml":    own,
		"charts/app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
	}
	for i, text := range wrapped {
		files[fmt.Sprintf("charts/app/templates/%d.yaml", i)] = text
	}
	return Input{Chart: chartOf(t, files), Name: "books", Values: map[string]any{}, UpgradeHooks: true}
}

// describeHooks lists the objects with their hooks, or with the mark of markedObject.
func describeHooks(set manifest.Set) string {
	var names []string
	for _, o := range set {
		names = append(names, o.ID().Name+"="+strings.Join(o.Hooks(), ",")+layers.At[string](o.Tree, "data", "upgrade"))
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

func TestRender_UpgradeHooks(t *testing.T) {
	const uses = `serviceAccountName: account, volumes: [{configMap: {name: script}}, {configMap: {name: shared}}, {secret: {secretName: keys}}]`
	const deployment = "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {volumes: [{configMap: {name: shared}}]}}}}\n"
	for name, tc := range map[string]struct {
		own     string
		wrapped []string
		want    string
	}{
		"a Job that only an upgrade renders": {
			wrapped: []string{jobWithHook("seed", "post-install", ""), onUpgrade(jobWithHook("migrate", "pre-upgrade", ""))},
			want:    "migrate=pre-upgrade seed=post-install",
		},
		"a Job whose hook changes": {
			wrapped: []string{jobWithHook("setup", `{{ .Release.IsInstall | ternary "post-install" "pre-upgrade" }}`, "")},
			want:    "setup=pre-upgrade",
		},
		"a Job that only an install renders": {
			wrapped: []string{"{{ if .Release.IsInstall }}\n" + jobWithHook("seed", "post-install,post-upgrade", "") + "{{ end }}"},
			want:    "",
		},
		"referenced objects": {
			wrapped: []string{
				onUpgrade(jobWithHook("migrate", "pre-upgrade", uses) + markedObject("ServiceAccount", "account") + markedObject("ConfigMap", "unused")),
				markedObject("ConfigMap", "script") + markedObject("ConfigMap", "shared") + markedObject("Secret", "keys") + deployment,
			},
			want: "account=true keys=false migrate=pre-upgrade script=true shared=false web=",
		},
		"the wrapper's own Job": {
			own:  onUpgrade(jobWithHook("own", "pre-upgrade", "")),
			want: "",
		},
		"a template that refuses an upgrade": {
			wrapped: []string{
				markedObject("Secret", "keys") + onUpgrade(`{{ fail "provide: your: current: passwords" }}`),
				onUpgrade(jobWithHook("migrate", "pre-upgrade", "")),
			},
			want: "keys=false migrate=pre-upgrade",
		},
	} {
		set, errs := Render(t.Context(), wrapperOf(t, tc.own, tc.wrapped...))
		if got := describeHooks(set); got != tc.want || len(errs) > 0 {
			t.Errorf("%s: got %q and the errors %v, want %q", name, got, errs, tc.want)
		}
	}
}

func TestRender_UpgradeHookCanRequireAValue(t *testing.T) {
	in := wrapperOf(t, "", onUpgrade(jobWithHook("migrate", "pre-upgrade", `hostname: {{ required "set it" .Values.missing }} `)))
	if set, errs := Render(t.Context(), in); len(errs) == 0 {
		t.Errorf("got %q, want an error", describeHooks(set))
	}
}

func TestRender_UpgradeHooksShareTheTape(t *testing.T) {
	const key = `{{ $unused := required "set it" .Release.Name }}{{ define "key" }}{{ randAlpha 16 }}{{ end }}`
	in := wrapperOf(t, "",
		key+jobWithHook("setup", `{{ .Release.IsInstall | ternary "post-install" "pre-upgrade" }}`, `hostname: {{ include "key" . }} `),
		onUpgrade(jobWithHook("migrate-{{ randAlpha 8 | lower }}", "pre-upgrade", "")))
	in.Tape = &Tape{}
	first, errs := Render(t.Context(), in)
	if len(errs) > 0 || len(in.Tape.Calls) != 2 {
		t.Fatalf("got the errors %v and the calls %v, want two calls", errs, in.Tape.Calls)
	}

	in.Tape = in.Tape.continued()
	if again, _ := Render(t.Context(), in); len(Differences(first, again)) > 0 {
		t.Errorf("a replay differs: %v", Differences(first, again))
	}
}
