package guard

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// fixture is one case from testdata/rules/ID.yaml. A case lists its differences from a valid addon:
//
//	chart, facts   override the named fields
//	objects        are added, or replace all objects if bare is set
//	pod, template  are merged into the pod spec or metadata of a Deployment and of a Job
//	container      is tested as a regular and an init container in both
//	want, also     are the findings of this rule and of other rules; @ is the merge path
type fixture struct {
	rule, name string
	failing    bool
	facts      Facts
	taken      []manifest.ID
	holders    map[manifest.ID]string
	near       Neighbors
	want       map[string][]string // rule id → findings
}

// got returns the findings by rule. Most fixtures are incomplete objects, so notices and valid-object run only for
// their own fixtures.
func (i fixture) got(rules []Rule) map[string][]string {
	rules = slices.DeleteFunc(slices.Clone(rules), func(r Rule) bool { return (r.Notice || r.ID == validity) && r.ID != i.rule })
	got := map[string][]string{}
	for _, f := range slices.Concat(check(rules, i.facts), checkOwnership(rules, i.taken, i.holders), checkNeighbors(rules, i.facts.Objects, i.near)) {
		got[f.Rule] = append(got[f.Rule], f.String())
	}
	return got
}

const validity = "valid-object"

func TestFixtures(t *testing.T) {
	t.Parallel()
	for _, i := range fixtures(t) {
		t.Run(i.name, func(t *testing.T) {
			t.Parallel()
			if d := cmp.Diff(i.want, i.got(Rules())); d != "" {
				t.Errorf("findings (-want +got):\n%s", d)
			}
		})
	}
}

func TestFixtures_CoverEveryRule(t *testing.T) {
	t.Parallel()
	pass, fail := map[string]int{}, map[string]int{}
	for _, i := range fixtures(t) {
		if i.failing && len(i.want[i.rule]) > 0 {
			fail[i.rule]++
		}
		if !i.failing && len(i.want[i.rule]) == 0 {
			pass[i.rule]++
		}
	}
	for _, r := range Rules() {
		if pass[r.ID] == 0 || fail[r.ID] == 0 {
			t.Errorf("%s has %d passing and %d failing fixtures", r.ID, pass[r.ID], fail[r.ID])
		}
		delete(fail, r.ID)
	}
	for id := range fail {
		t.Errorf("fixtures for unknown rule %s", id)
	}
}

// Removing any rule must change the result of its failing fixtures.
func TestFixtures_FailWithoutTheirRule(t *testing.T) {
	t.Parallel()
	all := fixtures(t)
	byRule := map[string][]fixture{}
	failing := 0
	for _, i := range all {
		if i.failing {
			byRule[i.rule] = append(byRule[i.rule], i)
			failing++
		}
	}
	rules := Rules()
	for n, r := range rules {
		if len(byRule[r.ID]) == 0 {
			t.Errorf("nothing fails without %s", r.ID)
		}
		without := slices.Concat(rules[:n], rules[n+1:])
		for _, i := range byRule[r.ID] {
			if cmp.Equal(i.want, i.got(without)) {
				t.Errorf("%s passes without the rule", i.name)
			}
		}
	}
	t.Logf("%d rules taken out, one at a time; %d fixtures, of which %d fail", len(rules), len(all), failing)
}

func fixtures(t *testing.T) []fixture {
	t.Helper()
	files, err := filepath.Glob("testdata/rules/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var all []fixture
	for _, file := range files {
		rule := strings.TrimSuffix(filepath.Base(file), ".yaml")
		docs := decodeFile(t, file)
		if len(docs) != 1 {
			t.Fatalf("%s: %d documents, want 1", file, len(docs))
		}
		for _, section := range []string{"pass", "fail"} {
			for _, c := range (value{raw: docs[0]}).at(section).items() {
				all = append(all, expand(t, rule, section == "fail", c)...)
			}
		}
	}
	return all
}

// expand returns a case's variants for each workload kind and container list.
func expand(t *testing.T, rule string, failing bool, c value) []fixture {
	t.Helper()
	for _, k := range c.keys() {
		if !slices.Contains([]string{"case", "chart", "facts", "objects", "bare", "pod", "template", "container", "taken", "neighbours", "want", "also"}, k) {
			t.Fatalf("%s: unknown key %s in a fixture", rule, k)
		}
	}
	name := rule + "/" + c.at("case").text()
	if failing == (len(c.at("want").items()) == 0) {
		t.Fatalf("%s: want must be set for failing cases only", name)
	}
	facts := goodFacts()
	overrideFacts(t, &facts, c)
	if c.at("bare").raw == true {
		facts.Objects = nil
	}
	for _, o := range c.at("objects").items() {
		facts.Objects = append(facts.Objects, manifest.Object{Source: "templates/x.yaml", Tree: o.raw.(map[string]any)})
	}
	base := fixture{rule: rule, name: name, failing: failing, facts: facts, holders: map[manifest.ID]string{}}
	for _, one := range c.at("taken").items() {
		id := manifest.ID{APIVersion: one.at("apiVersion").text(), Kind: one.at("kind").text(), Name: one.at("name").text()}
		base.taken = append(base.taken, id)
		if by := one.at("by").text(); by != "" {
			base.holders[id] = by
		}
	}

	base.near.Services = neighbours(c.at("neighbours", "services"))
	base.near.Workloads = neighbours(c.at("neighbours", "workloads"))

	var out []fixture
	add := func(variant, kind, place string, workload map[string]any) {
		i := base
		if variant != "" {
			i.name += "/" + variant
		}
		prefix := ""
		if workload != nil {
			prefix = kind + "/app: "
			i.facts.Objects = slices.Clone(i.facts.Objects)
			i.facts.Objects[1] = manifest.Object{Source: "templates/x.yaml", Tree: workload}
		}
		i.want = map[string][]string{}
		collect := func(id string, wants []value) {
			for _, w := range wants {
				i.want[id] = append(i.want[id], strings.ReplaceAll(prefix+w.text(), "@", place))
			}
		}
		collect(rule, c.at("want").items())
		for _, id := range c.at("also").keys() {
			collect(id, c.at("also", id).items())
		}
		out = append(out, i)
	}
	merged := func(kind string, into []string, key string) map[string]any {
		w := goodWorkload(kind)
		target := value{raw: w}.at(into...).raw.(map[string]any)
		maps.Copy(target, c.at(key).raw.(map[string]any))
		return w
	}
	for _, kind := range []string{kindDeployment, kindJob} {
		if c.at("pod").raw != nil {
			add(kind, kind, "spec.template.spec", merged(kind, []string{"spec", "template", "spec"}, "pod"))
		}
		if c.at("template").raw != nil {
			add(kind, kind, "spec.template.metadata", merged(kind, []string{"spec", "template", "metadata"}, "template"))
		}
		if c.at("container").raw != nil {
			for _, list := range []string{"containers", "initContainers"} {
				w := goodWorkload(kind)
				pod := value{raw: w}.at("spec", "template", "spec").raw.(map[string]any)
				container := maps.Clone(c.at("container").raw.(map[string]any))
				container["name"] = "judged"
				pod[list] = []any{container}
				add(kind+"/"+list, kind, "spec.template.spec."+list+"[0]", w)
			}
		}
	}
	if len(out) == 0 {
		add("", "", "", nil)
	}
	return out
}

func overrideFacts(t *testing.T, f *Facts, c value) {
	t.Helper()
	chart := c.at("chart")
	for _, k := range chart.keys() {
		v := chart.at(k)
		switch k {
		case "apiVersion":
			f.Chart.APIVersion = v.text()
		case "type":
			f.Chart.Type = v.text()
		case "annotations":
			f.Chart.Annotations = map[string]string{}
			for _, a := range v.keys() {
				f.Chart.Annotations[a] = v.at(a).text()
			}
		case "manifestError":
			f.Chart.ManifestError = v.text()
		case "crds":
			f.Chart.CRDs = texts(v)
		default:
			t.Fatalf("unknown key chart.%s in a fixture", k)
		}
	}
	for _, k := range c.at("facts").keys() {
		v := c.at("facts", k)
		switch k {
		case "vpn":
			f.VPN = v.raw == true
		case "route":
			text, _ := json.Marshal(v.raw)
			if err := json.Unmarshal(text, &f.Route); err != nil {
				t.Fatal(err)
			}
		case "mediaClaim":
			f.MediaClaim = v.text()
		case "eventsTLSSecret":
			f.EventsTLSSecret = v.text()
		case "imagePullSecrets":
			f.ImagePullSecrets = texts(v)
		default:
			t.Fatalf("unknown key facts.%s in a fixture", k)
		}
	}
}

// goodFacts returns a valid addon whose second object is the workload.
func goodFacts() Facts {
	return Facts{
		Addon: "app", Namespace: "zaentrum",
		Chart: ChartFacts{APIVersion: "v2", Type: "application", Annotations: map[string]string{
			v1alpha1.ChartAnnotationAddon: "true", v1alpha1.ChartAnnotationPrimary: "app",
		}},
		Objects: manifest.Set{
			{Source: "templates/service.yaml", Tree: map[string]any{
				"apiVersion": "v1", "kind": "Service", "metadata": map[string]any{"name": "app"},
				"spec": map[string]any{"selector": map[string]any{"app": "app"}, "ports": []any{map[string]any{"port": int64(80)}}},
			}},
			{Source: "templates/app.yaml", Tree: goodWorkload(kindDeployment)},
		},
	}
}

func goodWorkload(kind string) map[string]any {
	pod := map[string]any{
		"containers": []any{map[string]any{
			"name": "app", "image": "ghcr.io/example/app:1@sha256:0000000000000000000000000000000000000000000000000000000000000000", "readinessProbe": map[string]any{"tcpSocket": map[string]any{"port": int64(80)}},
			"resources": map[string]any{"requests": map[string]any{"cpu": "1m"}},
		}},
	}
	labels := map[string]any{"app": "app"}
	spec := map[string]any{"template": map[string]any{"metadata": map[string]any{"labels": labels}, "spec": pod}}
	if kind == kindDeployment {
		spec["selector"] = map[string]any{"matchLabels": labels}
	} else {
		pod["restartPolicy"] = "Never"
	}
	return map[string]any{"apiVersion": allowedVersion(kind), "kind": kind, "metadata": map[string]any{"name": "app"}, "spec": spec}
}

func neighbours(list value) []Neighbor {
	var out []Neighbor
	for _, e := range list.items() {
		n := Neighbor{Kind: e.at("kind").text(), Name: e.at("name").text(), Labels: stringMap(e.at("labels"))}
		for _, r := range e.at("refers").items() {
			n.References = append(n.References, [2]string(texts(r)))
		}
		out = append(out, n)
	}
	return out
}

func texts(list value) []string {
	var out []string
	for _, e := range list.items() {
		out = append(out, e.text())
	}
	return out
}

func decodeFile(t testing.TB, file string) []any {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	docs, err := manifest.Decode(text)
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	return docs
}
