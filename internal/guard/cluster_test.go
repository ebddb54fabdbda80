package guard

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	applyobject "zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
)

var thorough = flag.Bool("thorough", false, "try every edge-case value instead of a sample")

func TestMain(m *testing.M) {
	flag.Parse()
	os.Exit(clustertest.Run(m))
}

// dryRunner dry-runs objects in its own namespace.
type dryRunner struct {
	t         *testing.T
	client    client.Client
	namespace string
}

func newDryRunner(t *testing.T) *dryRunner {
	t.Helper()
	c, err := client.New(clustertest.Config(t), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return &dryRunner{t, c, clustertest.Namespace(t, c)}
}

// dryRun records the API server's response to the decorated object in v.
func (j *dryRunner) dryRun(ctx context.Context, v *verdict) error {
	marks := decorate.Options{
		Owner:          applyobject.Owner{APIVersion: "zaentrum.io/v1alpha1", Kind: "ZaentrumAddon", Namespace: j.namespace, Name: "app", UID: "u"},
		Labels:         map[string]string{v1alpha1.LabelAddon: "app"},
		ComponentLabel: v1alpha1.LabelComponent, PodLabel: v1alpha1.LabelAddon,
	}
	u := decorate.Objects(manifest.Set{v.object}, marks)[0].Unstructured()
	err := j.client.Patch(ctx, u, client.Apply, client.DryRunAll, client.FieldOwner("guard"), client.ForceOwnership) //nolint:staticcheck // the objects are trees
	switch {
	case err == nil:
		v.response = fmt.Sprint(u.Object["spec"])
		return nil
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err), apierrors.IsForbidden(err), apierrors.IsRequestEntityTooLargeError(err),
		apierrors.IsInternalError(err): // returned for objects that it cannot decode
		v.cluster = err.Error()
		return nil
	}
	return err
}

// verdict holds both results for one object.
type verdict struct {
	name     string
	object   manifest.Object
	cluster  string    // the API server's error
	guards   []Finding // the guardrails' refusals
	response string    // the accepted spec
}

// gatedOff reports whether f concerns a field that this API server dropped because its feature gate is off.
func (v verdict) gatedOff(f Finding) bool {
	return slices.ContainsFunc([]string{"hostnameOverride", "clusterTrustBundle"}, func(field string) bool {
		return strings.Contains(f.Path, field) && !strings.Contains(v.response, field)
	})
}

// runAll fills in the API server's result for every object.
func (j *dryRunner) runAll(verdicts []verdict) {
	j.t.Helper()
	group, ctx := errgroup.WithContext(j.t.Context())
	group.SetLimit(8)
	for i := range verdicts {
		group.Go(func() error {
			v := &verdicts[i]
			err := j.dryRun(ctx, v)
			switch {
			case err != nil && len(v.guards) > 0: // some invalid objects cause other server errors
				v.cluster = err.Error()
			case err != nil:
				return fmt.Errorf("%s: %w", v.name, err)
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		j.t.Fatal(err)
	}
}

func TestValidObject_FixturesMatchAPIServer(t *testing.T) {
	j := newDryRunner(t)
	var verdicts []verdict
	for _, i := range fixtures(t) {
		if i.rule != validity {
			continue
		}
		for _, o := range i.facts.Objects {
			f := i.facts
			f.Objects = manifest.Set{o}
			f.NotRendered = true
			v := verdict{name: i.name + " " + o.ID().String(), object: o}
			for _, found := range Check(f) {
				if found.Rule == validity {
					v.guards = append(v.guards, found)
				}
			}
			verdicts = append(verdicts, v)
		}
	}
	j.runAll(verdicts)
	refused := 0
	for _, v := range verdicts {
		if v.cluster != "" {
			refused++
		}
		switch {
		case v.cluster != "" && len(v.guards) == 0:
			t.Errorf("%s: accepted, but the API server rejects it: %s", v.name, v.cluster)
		case v.cluster == "" && len(v.guards) > 0:
			t.Errorf("%s: refused, but the API server accepts it: %v", v.name, v.guards)
		}
	}
	t.Logf("%d objects, of which the cluster refuses %d", len(verdicts), refused)
}

// fullFacts returns an addon with every kind and most fields.
func fullFacts(t testing.TB) Facts {
	t.Helper()
	f := goodFacts()
	f.Objects = nil
	for _, d := range decodeFile(t, "testdata/accept/full.yaml") {
		f.Objects = append(f.Objects, manifest.Object{Source: "templates/full.yaml", Tree: d.(map[string]any)})
	}
	f.Chart.Annotations["zaentrum.io/primary"] = "full"
	return f
}

// Mutates one field at a time. The guardrails must refuse whatever the API server rejects, and valid-object must not
// refuse anything that it accepts.
func TestValidObject_MutationsMatchAPIServer(t *testing.T) {
	j := newDryRunner(t)
	j.agreesOnChanges(fullFacts(t))
	if *thorough {
		j.agreesOnChanges(exampleFacts(t))
	}
}

func (j *dryRunner) agreesOnChanges(full Facts) {
	t := j.t
	t.Helper()
	if found := Check(full); len(found) > 0 {
		t.Fatalf("findings: %v", found)
	}
	// The other objects are stubs, which keeps each check cheap.
	var names manifest.Set
	for _, o := range full.Objects {
		names = append(names, manifest.Object{Tree: map[string]any{
			"apiVersion": o.Tree["apiVersion"], "kind": o.Tree["kind"], "metadata": map[string]any{"name": o.ID().Name},
		}})
	}
	var verdicts []verdict
	for n, o := range full.Objects {
		verdicts = append(verdicts, verdict{name: o.ID().String(), object: o})
		for i, change := range changes(o.Tree) {
			if i%tier.Pick(10, 1) != 0 && !*thorough {
				continue
			}
			changed := o.Clone()
			change.do(changed.Tree)
			f := full
			f.Objects = slices.Clone(names)
			f.Objects[n] = changed
			v := verdict{name: o.ID().String() + " " + change.name, object: changed}
			for _, found := range Refused(Check(f)) {
				if found.Kind == o.ID().Kind && found.Name == o.ID().Name {
					v.guards = append(v.guards, found)
				}
			}
			verdicts = append(verdicts, v)
		}
	}
	j.runAll(verdicts)
	refused, missed, wrong := 0, 0, 0
	for _, v := range verdicts {
		if v.cluster != "" {
			refused++
		}
		ours := slices.ContainsFunc(v.guards, func(f Finding) bool { return f.Rule == validity && !v.gatedOff(f) })
		switch {
		case v.cluster != "" && len(v.guards) == 0:
			missed++
			t.Errorf("accepted, but the API server rejects it: %s: %s", v.name, v.cluster)
		case v.cluster == "" && ours:
			wrong++
			t.Errorf("refused, but the API server accepts it: %s: %v", v.name, v.guards)
		}
	}
	t.Logf("%d objects: %d rejected by the API server, %d missed, %d wrongly refused", len(verdicts), refused, missed, wrong)
}

// change is one mutation of an object.
type change struct {
	name string
	do   func(tree map[string]any)
}

// changes returns mutations that omit a field, replace a scalar, empty a collection or repeat a list entry. Each scalar
// gets the first two edge-case values and a rotating sample of the rest.
func changes(tree map[string]any) []change {
	var out []change
	turn := 0
	some := func(n int) []int {
		var which []int
		for i := range n {
			if *thorough || i < 2 || (i-2)%((n-2)/2) == turn%((n-2)/2) {
				which = append(which, i)
			}
		}
		turn++
		return which
	}
	var visit func(path string, at func(root any) (get any, set func(any)), v any)
	add := func(path, message string, at func(any) (any, func(any)), to func(old any) any) {
		out = append(out, change{path + " " + message, func(tree map[string]any) {
			old, set := at(tree)
			set(to(old))
		}})
	}
	visit = func(path string, at func(any) (any, func(any)), v any) {
		switch v := v.(type) {
		case map[string]any:
			for _, k := range slices.Sorted(maps.Keys(v)) {
				field := path + "." + k
				if slices.Contains([]string{".apiVersion", ".kind", ".metadata.name"}, field) {
					continue // these identify the object in the request
				}
				in := func(root any) (any, func(any)) {
					m, _ := at(root)
					of := m.(map[string]any)
					return of[k], func(n any) { of[k] = n }
				}
				if field != ".metadata" {
					out = append(out, change{field + " left out", func(tree map[string]any) {
						m, _ := at(tree)
						delete(m.(map[string]any), k)
					}})
				}
				visit(field, in, v[k])
			}
			if path != "" && path != ".metadata" {
				add(path, "emptied", at, func(any) any { return map[string]any{} })
			}
		case []any:
			for i := range v {
				visit(fmt.Sprintf("%s[%d]", path, i), func(root any) (any, func(any)) {
					l, _ := at(root)
					of := l.([]any)
					return of[i], func(n any) { of[i] = n }
				}, v[i])
			}
			add(path, "emptied", at, func(any) any { return []any{} })
			add(path, "with its first entry twice", at, func(old any) any { return append(slices.Clone(old.([]any)), old.([]any)[0]) })
		case string:
			edgeCases := []string{"", "A b", "ä=", "a/b", "-", "..", "/x", "Never", "OnFailure", "Exists", "Localhost", "1", "300%", "-1Gi", strings.Repeat("a", 300), "\t"}
			for _, i := range some(len(edgeCases)) {
				if to := edgeCases[i]; to != v {
					add(path, fmt.Sprintf("= %.8q", to), at, func(any) any { return to })
				}
			}
		case int64:
			edgeCases := []int64{0, -1, 1, 61, 70000, 1<<31 - 1}
			for _, i := range some(len(edgeCases)) {
				if to := edgeCases[i]; to != v {
					add(path, fmt.Sprintf("= %d", to), at, func(any) any { return to })
				}
			}
		case bool:
			add(path, "negated", at, func(any) any { return !v })
		}
	}
	visit("", func(root any) (any, func(any)) { return root, nil }, tree)
	return out
}
