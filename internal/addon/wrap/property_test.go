package wrap

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/workertest"
	"zaentrum.io/zae/internal/values"
)

func TestMain(m *testing.M) { workertest.Main(m) }

// partTemplate is one workload of a generated chart. Its flaw is a refusal that only a harmful switch avoids.
const partTemplate = `{{- with .Values.PART }}{{ if .enabled }}
{{- $key := randAlphaNum 24 }}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {type: {{ .serviceType }}, selector: {app: PART}, ports: [{name: metrics, port: 9}, {name: http, port: {{ .port }}}]}
---
apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData: {KEY: {{ $key | quote }}}
---
apiVersion: apps/v1
kind: {{ if and .persistence.enabled (eq .flaw "stateful") }}StatefulSet{{ else }}Deployment{{ end }}
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: PART}}
  template:
    metadata: {labels: {app: PART}, annotations: {checksum/key: {{ sha256sum $key | quote }}}}
    spec:
      hostPID: {{ eq .flaw "host" }}
      containers: [{name: app, image: "app:1", volumeMounts: [{name: data, mountPath: /data}]}]
{{- if .persistence.enabled }}
      {{- if .fixOwner }}
      initContainers: [{name: chown, image: "busybox:1", securityContext: {runAsUser: 0}}]
      {{- end }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- else }}
      volumes: [{name: data, emptyDir: {}}]
{{- end }}
{{- if .rbac }}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: NAME}}
{{- end }}
{{- end }}{{ end }}
`

// generated is a chart whose first workload is the application.
type generated struct {
	Upstream
	workloads []string
	port      int64
	flawed    bool
}

func generate(t *testing.T, r *rand.Rand, version string) generated {
	t.Helper()
	pick := func(choices ...any) any { return choices[r.IntN(len(choices))] }
	g := generated{port: 3000 + r.Int64N(1000)}
	contents := files{chartFile: []byte("{apiVersion: v2, name: notes, version: " + version + "}")}
	defaults := map[string]any{}
	for i, part := range []string{"web", "indexer", "thumbnails"}[:1+r.IntN(3)] {
		name := "notes-" + part
		flaw := pick("", "", "", "", "stateful", "host")
		defaults[part] = map[string]any{
			"enabled": true, "flaw": flaw, "port": g.port + int64(i), "serviceType": pick("ClusterIP", "NodePort"),
			"rbac": pick(true, false), "fixOwner": pick(true, false), "persistence": map[string]any{"enabled": pick(true, false)},
		}
		file := fmt.Sprintf("templates/%s.yaml", pick("all", part))
		contents[file] = append([]byte(strings.NewReplacer("PART", part, "NAME", name).Replace(partTemplate)), contents[file]...)
		g.workloads = append(g.workloads, name)
		g.flawed = g.flawed || flaw != ""
	}
	var err error
	contents[valuesFile], err = encode(defaults)
	must(t, err)
	g.Archive, err = chart.Repack("notes", contents.list())
	must(t, err)
	g.Chart, err = chart.Load(g.Archive)
	must(t, err)
	return g
}

type fakeFetcher struct{ archive *chart.Archive }

func (f fakeFetcher) Fetch(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.archive, nil
}

func check(ctx context.Context, renderer engine.Worker, archive *chart.Archive, r engine.Request) (*engine.Checked, error) {
	r.Name = "notes"
	r.Platform = values.DefaultPlatform()
	r.Namespace = r.Platform.Namespace
	r.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	r.Apps = route.ExampleApps(r.Platform.Spec.Hostname, r.Namespace)
	e := &engine.Engine{Fetch: fakeFetcher{archive}, Worker: renderer}
	return e.Check(ctx, r)
}

func (g generated) options() Options {
	renderer := &worker.Direct{}
	checker := func(ctx context.Context, archive *chart.Archive, spec map[string]any, from []values.From) (*engine.Checked, error) {
		return check(ctx, renderer, archive, engine.Request{Spec: spec, From: from})
	}
	return Options{Name: "notes", Upstream: g.Upstream, Check: checker, Try: checker}
}

func TestNew_KeepsPrimaryVolumesAndKeys(t *testing.T) {
	pool := workertest.Pool(t, worker.Options{Max: 1, Limits: workertest.GenerousLimits()})
	for seed := range tier.Pick[uint64](12, 300) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			g := generate(t, rand.New(rand.NewPCG(seed, 0)), "1.0.0")
			result, err := New(t.Context(), g.options(), nil)
			must(t, err)
			if len(result.Review.Warnings) > 0 {
				t.Errorf("unexpected warnings: %q", result.Review.Warnings)
			}
			first, err := check(t.Context(), pool, result.Archive, engine.Request{})
			must(t, err)
			if reported := len(result.Review.Refusals) > 0; first.Blocked() != g.flawed || reported != g.flawed {
				t.Errorf("blocked = %t with refusals %q, want %t", first.Blocked(), result.Review.Refusals, g.flawed)
			}
			g.checkObjects(t, first.Objects)
			second, err := check(t.Context(), pool, result.Archive, engine.Request{Random: first.Random.Record})
			must(t, err)
			if d := cmp.Diff(first.Objects, second.Objects); d != "" {
				t.Errorf("the second plan changes objects:\n%s", d)
			}
		})
	}
}

func (g generated) checkObjects(t *testing.T, objects manifest.Set) {
	t.Helper()
	primary, _ := objects.Find(manifest.ID{APIVersion: "v1", Kind: "Service", Name: "notes-primary"})
	want := map[string]any{
		"selector": map[string]any{"app": "web"},
		"ports":    []any{map[string]any{"name": "http", "port": int64(80), "targetPort": g.port}},
	}
	if d := cmp.Diff(want, primary.Tree["spec"]); d != "" {
		t.Errorf("primary (-want +got):\n%s", d)
	}
	var mounted []string
	for _, o := range objects {
		for _, volume := range values.At[[]any](o.Tree, "spec", "template", "spec", "volumes") {
			mounted = append(mounted, values.At[string](volume, "persistentVolumeClaim", "claimName"))
		}
	}
	for _, name := range g.workloads {
		if !slices.Contains(mounted, name) {
			t.Errorf("the PVC %s is not mounted, only %q", name, mounted)
		}
	}
}

func TestUpdate_EqualsNewAfterAnyInterruption(t *testing.T) {
	own := map[string]any{"web": map[string]any{"port": int64(7070)}}
	for seed := range tier.Pick[uint64](2, 30) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			old, err := New(t.Context(), generate(t, r, "1.0.0").options(), own)
			must(t, err)
			next := generate(t, r, "2.0.0").options()
			created, err := New(t.Context(), next, own)
			must(t, err)
			update, err := Update(t.Context(), next, old.Writes)
			must(t, err)
			for n := range len(update.Writes) + 1 {
				interrupted := written(old.Writes, update.Writes[:n]).list()
				repeated, err := Update(t.Context(), next, interrupted)
				must(t, err)
				if d := cmp.Diff(written(created.Writes).contents(t), written(interrupted, repeated.Writes).contents(t)); d != "" {
					t.Errorf("after %d writes (-new +updated):\n%s", n, d)
				}
				if n == len(update.Writes) && len(repeated.Writes) > 0 {
					t.Errorf("repeating a complete update writes %d files", len(repeated.Writes))
				}
			}
		})
	}
}

func written(writes ...[]chart.File) files {
	out := files{}
	for _, f := range slices.Concat(writes...) {
		out[f.Name] = f.Data
	}
	maps.DeleteFunc(out, func(_ string, data []byte) bool { return data == nil })
	return out
}

// contents returns the files without the comments of values and the wrapper's own version.
func (f files) contents(t *testing.T) map[string]any {
	t.Helper()
	out := map[string]any{}
	for name, data := range f {
		out[name] = string(data)
	}
	for _, name := range []string{chartFile, valuesFile} {
		tree, err := values.Decode(f[name])
		must(t, err)
		delete(tree, "version")
		out[name] = tree
	}
	return out
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
