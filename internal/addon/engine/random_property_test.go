package engine_test

import (
	"context"
	"crypto/sha256"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/values"
)

// fakeDeployment stands for the registry, the cluster and the operator's record.
type fakeDeployment struct {
	worker  engine.Worker
	archive *chart.Archive
	record  random.Record
	objects manifest.Set
}

func (d *fakeDeployment) Fetch(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
	return d.archive, nil
}

func (d *fakeDeployment) readFields(_ context.Context, fields []random.Field) (map[random.Field]string, error) {
	live := random.Fields(d.objects)
	maps.DeleteFunc(live, func(field random.Field, _ string) bool { return !slices.Contains(fields, field) })
	return live, nil
}

func (d *fakeDeployment) setChart(tb testing.TB, template string) {
	tb.Helper()
	dir := tb.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"Chart.yaml":         {Data: []byte("{apiVersion: v2, name: vault, version: 1.0.0}")},
		"templates/all.yaml": {Data: []byte(template)},
	})
	if err != nil {
		tb.Fatal(err)
	}
	data := charttest.Package(tb, dir, "vault")
	d.archive = &chart.Archive{Bytes: data, Digest: fmt.Sprintf("sha256:%x", sha256.Sum256(data))}
}

func (d *fakeDeployment) apply(tb testing.TB, spec map[string]any) *engine.Checked {
	tb.Helper()
	checked, err := (&engine.Engine{Fetch: d, Worker: d.worker}).Check(tb.Context(), engine.Request{
		Name: "vault", Namespace: "zaentrum", Platform: values.DefaultPlatform(), Spec: spec, Random: d.record, LiveFields: d.readFields,
	})
	if err != nil {
		tb.Fatal(err)
	}
	if len(checked.ValuesErrors) > 0 {
		tb.Fatal(checked.ValuesErrors)
	}
	maps.Copy(d.record, checked.Random.Record)
	d.objects = checked.Objects
	return checked
}

const containerHead = "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: OBJECT}\nspec:\n template:\n  spec:\n   containers:\n   - name: app\n"

func dataHead(kind, section string) string {
	return "---\napiVersion: v1\nkind: " + kind + "\nmetadata: {name: OBJECT}\n" + section + ":\n"
}

// keyLayouts are the ways in which a chart renders a KEY for each NAME.
var keyLayouts = []struct {
	head, item string
	ambiguous  bool
}{
	{item: "---\napiVersion: v1\nkind: Secret\nmetadata: {name: NAME}\nstringData: {password: KEY}\n"},
	{head: dataHead("Secret", "stringData"), item: " NAME: KEY\n"},
	{head: dataHead("Secret", "stringData") + " users.yaml: |\n", item: "  - name: NAME\n    password: KEY\n"},
	{head: dataHead("Secret", "stringData") + " app.yaml: |\n", item: "  NAME:\n    secret: KEY\n"},
	{head: dataHead("Secret", "stringData") + " keys.txt: |\n", item: "  # NAME\n  key=KEY\n", ambiguous: true},
	{head: dataHead("ConfigMap", "data"), item: " NAME: KEY\n"},
	{head: dataHead("ConfigMap", "data") + " app.ini: |\n", item: "  [NAME]\n  secret = KEY\n"},
	{head: containerHead + "     env:\n", item: "     - {name: NAME, value: KEY}\n"},
	{head: containerHead + "     args:\n", item: "     - --NAME\n     - KEY\n"},
	{head: dataHead("Secret", "stringData") + " unnamed: |\n  ", item: "KEY,", ambiguous: true},
	{head: dataHead("Secret", "stringData") + " unnamed: |\n", item: "  KEY\n", ambiguous: true},
}

// namedLayouts counts the layouts that render NAME. In the others, only a loop relates a key to a name.
const namedLayouts = 9

// keyGroup is the settings of one layout. A loop reads their names from the values; otherwise the chart has them.
type keyGroup struct {
	layout int
	object string
	loop   bool
	names  []string
}

type keyRevision struct {
	groups [2]keyGroup
	own    map[string]any
	keys   map[string]string // as deployed, by name
}

func (r keyRevision) chartAndValues() (template string, spec map[string]any) {
	spec = map[string]any{"own": r.own}
	template = "{{ define `key` }}{{ . | default (randAlpha 20) }}{{ end }}\n"
	for i, group := range r.groups {
		layout := keyLayouts[group.layout]
		item := func(name string) string {
			return strings.NewReplacer("NAME", "{{ "+name+" }}", "KEY", "{{ include `key` (get $.Values.own "+name+") }}").Replace(layout.item)
		}
		template += strings.ReplaceAll(layout.head, "OBJECT", group.object)
		if group.loop {
			spec[fmt.Sprint("names", i)] = strings.Join(group.names, " ")
			template += fmt.Sprintf("{{ range splitList ` ` .Values.names%d }}%s{{ end }}\n", i, item("."))
			continue
		}
		for _, name := range group.names {
			template += item("`" + name + "`")
		}
	}
	return template, spec
}

// change makes a random change. It reports whether all keys must survive it.
func (r *keyRevision) change(source *rand.Rand, newName string) (harmless bool) {
	group := &r.groups[source.IntN(len(r.groups))]
	group.names = slices.Clone(group.names)
	at := source.IntN(len(group.names))
	switch source.IntN(7) {
	case 0:
		group.names = slices.Insert(group.names, at, newName)
		return !keyLayouts[group.layout].ambiguous
	case 1:
		slices.Reverse(group.names)
		return !keyLayouts[group.layout].ambiguous
	case 2:
		group.object += "x"
		return true
	case 3:
		group.names[at] = newName
	case 4:
		if len(group.names) > 2 {
			group.names = slices.Delete(group.names, at, at+1)
		}
	case 5:
		r.own = map[string]any{group.names[at]: fmt.Sprintf("own%017d", source.Uint32())}
	case 6:
		r.own = map[string]any{}
	}
	return false
}

var namedKey = regexp.MustCompile(`(?s)(setting\d+).*?(\w{20})`)

// keysByName assigns the keys without a name to the items of the loop, in order.
func keysByName(objects manifest.Set, items []string) map[string]string {
	keys := map[string]string{}
	for field, value := range random.Fields(objects) {
		if field.Key == "unnamed" {
			for i, key := range strings.Fields(strings.ReplaceAll(value, ",", " ")) {
				keys[items[i]] = key
			}
		}
	}
	for _, o := range objects {
		for _, match := range namedKey.FindAllStringSubmatch(fmt.Sprint(o.Tree), -1) {
			keys[match[1]] = match[2]
		}
	}
	return keys
}

var extraKeySeeds = flag.Int("extra-key-seeds", 0, "additional seeds for the property test of random keys")

func TestRandomKeys_NeverChangeOrMoveUnannounced(t *testing.T) {
	// One seed for each layout, and two that override a key, rename its object and roll back.
	layouts := map[int]int{47: 2, 89: 8} // by seed
	for seed := range len(keyLayouts) + *extraKeySeeds {
		layouts[seed] = seed % len(keyLayouts)
	}
	for seed, layout := range layouts {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			source := rand.New(rand.NewPCG(uint64(seed), 0))
			d := &fakeDeployment{worker: &worker.Direct{}, record: random.Record{}}
			next := keyRevision{own: map[string]any{}, groups: [2]keyGroup{
				{layout, "first", true, []string{"setting100", "setting101", "setting102"}},
				{source.IntN(namedLayouts), "second", false, []string{"setting200", "setting201"}},
			}}
			var history []keyRevision
			owners := map[string]string{} // by key
			renamed := map[string]bool{}  // the keys that a plan has announced to move
			for step := range 12 {
				before := next.keys
				rollback := step > 1 && source.IntN(5) == 0
				harmless := step == 0
				if rollback {
					next = history[source.IntN(step)]
				} else if step > 0 {
					harmless = next.change(source, fmt.Sprint("setting", step))
				}
				template, spec := next.chartAndValues()
				d.setChart(t, template)
				p := d.apply(t, spec).Plan(nil)
				atRisk := plan.DataLoss(p) != ""
				keys := keysByName(d.objects, next.groups[0].names)
				t.Logf("step %d: %v %v: %q", step, next.groups, next.own, p.Effects)

				if len(keys) != len(next.groups[0].names)+len(next.groups[1].names) {
					t.Fatalf("some settings have no key: %v", keys)
				}
				if rollback && !maps.Equal(keys, next.keys) {
					t.Fatalf("the rollback has the keys %v, want %v", keys, next.keys)
				}
				if harmless && atRisk {
					t.Fatal("a harmless change has a data effect")
				}
				for name, key := range keys {
					renamed[key] = renamed[key] || strings.Contains(fmt.Sprint(p.Effects), name+" gets the random keys of Secret/"+owners[key]+",")
					if owner := owners[key]; owner != "" && owner != name && !renamed[key] {
						t.Fatalf("%s has the key of %s", name, owner)
					}
					owners[key] = name
				}
				for name, key := range before {
					isKept := keys[owners[key]] == key
					isUnusedInput := keys[name] == "" && strings.HasPrefix(key, "own")
					if !isKept && !isUnusedInput && !atRisk {
						t.Fatalf("%s loses its key without a data effect", name)
					}
				}
				next.keys = keys
				history = append(history, next)
			}
		})
	}
}

type countingWorker struct {
	worker.Direct
	renders int
}

func (w *countingWorker) Render(ctx context.Context, a *chart.Archive, j worker.Job) (*worker.Result, error) {
	w.renders++
	return w.Direct.Render(ctx, a, j)
}

func TestRandomKeys_NewKeyInARecordedFieldRendersOnce(t *testing.T) {
	w := &countingWorker{}
	d := &fakeDeployment{worker: w, record: random.Record{}}
	d.setChart(t, dataHead("Secret", "stringData")+" file: {{ range .Values.names }}{{ . }}={{ randAlpha 20 }} {{ end }}")
	d.apply(t, map[string]any{"names": []any{"one"}})
	d.apply(t, map[string]any{"names": []any{"one", "two"}})
	if w.renders != 2 {
		t.Errorf("two revisions took %d renders", w.renders)
	}
}

// BenchmarkKeptKeys checks a deployed chart of 72 objects, with 30 random keys and with constants in their place.
func BenchmarkKeptKeys(b *testing.B) {
	for name, key := range map[string]string{"random": "{{ randAlpha 32 }}", "constant": "{{ repeat 32 `x` }}"} {
		b.Run(name, func(b *testing.B) {
			var template strings.Builder
			for i := range 72 {
				object := containerHead + "     image: registry.example.org/app:1\n     args: [{{ .Release.Name }}]\n"
				if i < 30 {
					object = dataHead("Secret", "stringData") + " password: " + key + "\n"
				}
				template.WriteString(strings.ReplaceAll(object, "OBJECT", fmt.Sprint("object", i)))
			}
			d := &fakeDeployment{worker: &worker.Direct{}, record: random.Record{}}
			d.setChart(b, template.String())
			d.apply(b, nil)
			for b.Loop() {
				d.apply(b, nil)
			}
		})
	}
}
