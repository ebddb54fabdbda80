package render

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

var corpus = flag.String("charts", "", "directory of charts to compare with the helm on PATH")

// TestCorpus_MatchesHelmTemplate compares each chart under -charts with helm template, using its defaults and each
// of its ci/ values files. It logs the guardrails that refuse each render.
func TestCorpus_MatchesHelmTemplate(t *testing.T) {
	if *corpus == "" {
		t.Skip("needs -charts DIR and helm on PATH")
	}
	charts, _ := filepath.Glob(filepath.Join(*corpus, "*", "Chart.yaml"))
	if len(charts) == 0 {
		t.Fatalf("no charts in %s", *corpus)
	}
	for _, file := range charts {
		dir := filepath.Dir(file)
		files, _ := filepath.Glob(filepath.Join(dir, "ci", "*.y*ml"))
		for _, valuesFile := range append(files, os.DevNull) {
			t.Run(filepath.Base(dir)+"/"+filepath.Base(valuesFile), func(t *testing.T) { compareWithHelm(t, dir, valuesFile) })
		}
	}
}

func compareWithHelm(t *testing.T, dir, valuesFile string) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c, err := ourChart(dir)
	check(err)
	text, err := os.ReadFile(valuesFile)
	check(err)
	overrides, err := values.Decode(text)
	check(err)
	schema, err := inputs.Parse(c.Schema)
	check(err)
	in := inputOf(c, overrides)
	in.Name, in.Verbatim = filepath.Base(dir), true
	in.Warn = func(warnings Notes) {
		for _, w := range warnings {
			t.Log("warning:", w)
		}
	}
	set, errs := renderStrings(t.Context(), in)
	errs = append(errs, Validate(in, schema).Strings()...)
	out, err := exec.CommandContext(t.Context(), "helm", "template", in.Name, dir,
		"--namespace", in.Namespace, "--kube-version", KubeVersion, "--values", valuesFile).Output()
	if err != nil && len(errs) > 0 {
		t.Skipf("rejected by both: %q", errs)
	}
	if err != nil || len(errs) > 0 {
		t.Fatalf("helm: %v, zae: %q", err, errs)
	}
	docs, err := helmDocuments(string(out))
	check(err)
	var helm manifest.Set
	for _, doc := range docs {
		helm, err = appendObjects(helm, "", doc)
		check(err)
	}
	before := leaves(helm)
	for _, o := range helm {
		normalize(o)
	}
	want, got, again := leaves(helm), leaves(set), leaves(mustRender(t, in))
	random := cmpopts.IgnoreMapEntries(func(path, _ string) bool { return got[path] != again[path] })
	if d := cmp.Diff(want, got, random); d != "" {
		t.Errorf("objects (-Helm +zae):\n%s", d)
	}
	rules := map[string]bool{}
	facts := guard.ChartFacts{APIVersion: c.APIVersion, Type: c.Type, Annotations: c.Facts().Annotations, CRDs: c.CRDs}
	for _, f := range guard.Refused(guard.Check(guard.Facts{Addon: in.Name, Namespace: in.Namespace, Chart: facts, Objects: set})) {
		rules[f.Rule] = true
		if r, _ := guard.RuleByID(f.Rule); r.ZaeOnly {
			t.Log("only in zae:", f.Rule, f)
		}
	}
	t.Logf("objects=%d normalized=%t random=%t refused=%v", len(set), !maps.Equal(before, want), !maps.Equal(got, again), slices.Sorted(maps.Keys(rules)))
}

// leaves maps the path of every scalar and empty collection in set to its JSON.
func leaves(set manifest.Set) map[string]string {
	out := map[string]string{}
	var visit func(path string, v any)
	visit = func(path string, v any) {
		for key, item := range asMap(v) {
			visit(fieldPath(path, key), item)
		}
		for i, item := range asList(v) {
			visit(fmt.Sprintf("%s[%d]", path, i), item)
		}
		if len(asMap(v))+len(asList(v)) == 0 {
			text, _ := json.Marshal(v) // decoded YAML is always encodable
			out[path] += string(text)
		}
	}
	for _, o := range set {
		visit(o.ID().String(), o.Tree)
	}
	return out
}
