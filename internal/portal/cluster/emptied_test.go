package cluster

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// managedAddon is an addon whose writes go through the Kubernetes API server's field manager.
type managedAddon struct {
	t       *testing.T
	manager managedfieldstest.TestFieldManager
}

func newManagedAddon(t *testing.T) managedAddon {
	kind := v1alpha1.GroupVersion.WithKind(v1alpha1.KindZaentrumAddon)
	return managedAddon{t, managedfieldstest.NewTestFieldManager(managedfields.NewDeducedTypeConverter(), kind)}
}

func (a managedAddon) live() *Resource {
	return &Resource{Object: a.manager.Live().(*unstructured.Unstructured)}
}

func (a managedAddon) values() map[string]any {
	return object.Child(a.live().Object.Object, "spec", "values")
}

// apply applies the addon's file server-side.
func (a managedAddon) apply(manager string, values map[string]any) {
	a.t.Helper()
	file := NewResource("zaentrum", "board").Object
	file.Object["spec"] = map[string]any{"chart": map[string]any{"ref": "board"}, "values": values}
	if err := a.manager.Apply(file.DeepCopy(), manager, true); err != nil {
		a.t.Fatal(err)
	}
}

// patch sets a value, as kubectl patch does. It is one that randomValues uses too, so that a file can share it.
func (a managedAddon) patch(path ...string) {
	a.t.Helper()
	patched := a.live().Object
	last := len(path) - 1
	object.Child(object.Child(patched.Object, "spec", "values"), path[:last]...)[path[last]] = "1"
	if err := a.manager.Update(patched, "kubectl-patch"); err != nil {
		a.t.Fatal(err)
	}
}

func TestEmptied(t *testing.T) {
	decode := func(text string) (values map[string]any) {
		if err := json.Unmarshal([]byte(text), &values); err != nil {
			t.Fatal(err)
		}
		return values
	}
	const applied = `{"title": "a", "storage": {"size": "1Gi"}, "resources": {"limits": {"memory": "1Gi"}}}`
	const withoutStorage = `{"title": "a"}`
	const emptyStorage = `{"storage": {}}`

	for name, tt := range map[string]struct {
		before     func(managedAddon)
		file, want string
	}{
		"an unchanged file":     {file: applied, want: "[]"},
		"a deleted key":         {file: withoutStorage, want: "[]"},
		"a deliberate null":     {file: `{"storage": null}`, want: "[]"},
		"a new empty map":       {file: `{"labels": {}}`, want: "[]"},
		"a replaced key":        {file: `{"storage": {"class": "fast"}}`, want: "[]"},
		"an emptied map":        {file: emptyStorage, want: "[{[values storage] false}]"},
		"an emptied inner map":  {file: `{"resources": {"limits": {}}}`, want: "[{[values resources limits] false}]"},
		"an emptied outer map":  {file: `{"resources": {}}`, want: "[{[values resources] false}]"},
		"emptied values":        {file: `{}`, want: "[{[values] false}]"},
		"another manager's key": {func(a managedAddon) { a.patch("storage", "class") }, emptyStorage, "[]"},
		"another manager's key in a deleted map": {
			func(a managedAddon) { a.patch("resources", "limits", "cpu") },
			`{"resources": {}}`, "[{[values resources] false}]",
		},
		"a deleted key that a patch added": {
			func(a managedAddon) {
				a.apply("kubectl", decode(withoutStorage))
				a.patch("storage", "size")
				a.apply("kubectl", decode(applied))
			},
			withoutStorage, "[{[values storage] true}]",
		},
		"a deleted key that another tool has applied": {
			func(a managedAddon) { a.apply("argocd-controller", decode(strings.Replace(applied, "1Gi", "2Gi", 1))) },
			withoutStorage, "[{[values storage] true}]",
		},
	} {
		addon := newManagedAddon(t)
		addon.apply("kubectl", decode(applied))
		if tt.before != nil {
			tt.before(addon)
		}
		if got := fmt.Sprint(addon.live().Emptied(decode(tt.file))); got != tt.want {
			t.Errorf("%s: the emptied maps are %s, want %s", name, got, tt.want)
		}
	}
}

// With one applier, Emptied must name exactly the nulls that the apply adds. With two, it must name at least those.
func TestEmptied_AgreesWithKubernetes(t *testing.T) {
	keys := []string{"a", "b"}
	added := 0
	for seed := range uint64(400) {
		random := rand.New(rand.NewPCG(seed, 0))
		appliers := []string{"kubectl", "argocd-controller"}[:1+seed%2]
		addon := newManagedAddon(t)
		addon.apply(appliers[0], map[string]any{"title": "a"})

		for range 6 {
			if random.IntN(2) == 0 {
				addon.patch(keys[random.IntN(2)], keys[random.IntN(2)], keys[random.IntN(2)])
			}
			file := randomValues(random, keys, 3)
			file["title"] = "a"

			var predicted []string
			for _, emptied := range addon.live().Emptied(file) {
				predicted = append(predicted, strings.Join(emptied.Path, "."))
			}
			before := addon.values()
			addon.apply(appliers[random.IntN(len(appliers))], file)
			actual := newNulls(before, addon.values(), "values")

			added += len(actual)
			missed := slices.ContainsFunc(actual, func(path string) bool { return !slices.Contains(predicted, path) })
			if missed || (len(appliers) == 1 && !slices.Equal(predicted, actual)) {
				t.Fatalf("seed %d: applying %v to %v made %q null, but the prediction was %q", seed, file, before, actual, predicted)
			}
		}
	}
	if added == 0 {
		t.Error("no apply stored a null, so Kubernetes may have changed")
	}
}

// randomValues returns maps with some of the keys, and with strings at the given depth.
func randomValues(random *rand.Rand, keys []string, depth int) map[string]any {
	values := map[string]any{}
	for _, key := range keys {
		if random.IntN(3) == 0 {
			continue
		}
		if depth == 1 {
			values[key] = fmt.Sprint(random.IntN(2))
		} else {
			values[key] = randomValues(random, keys, depth-1)
		}
	}
	return values
}

// newNulls returns the paths at which a map has become null.
func newNulls(before, after map[string]any, path string) (paths []string) {
	for _, key := range slices.Sorted(maps.Keys(after)) {
		if after[key] == nil && before[key] != nil {
			paths = append(paths, path+"."+key)
		}
		paths = append(paths, newNulls(object.Map(before[key]), object.Map(after[key]), path+"."+key)...)
	}
	return paths
}
