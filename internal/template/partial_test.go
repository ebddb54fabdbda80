package template

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/manifest"
)

func decodeOne(t *testing.T, text string) manifest.Object {
	t.Helper()
	set, err := DecodeFile("test", []byte(text))
	check(t, err)
	return set[0]
}

func widget(t *testing.T, annotations, spec string) manifest.Object {
	t.Helper()
	return decodeOne(t, fmt.Sprintf("{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, annotations: {%s}}, spec: {%s}}", annotations, spec))
}

func TestFieldOwner_MergeAndRelease(t *testing.T) {
	const owner, adopt = FieldOwner("ns/a"), "templates.zaentrum.io/adopt: ns/a"
	for name, c := range map[string]struct{ live, annotations, policy, want, merged, released string }{
		"named items":     {live: "l: [{name: a}]", want: "l: [{name: b}]", merged: "l: [{name: a}, {name: b}]", released: "l: [{name: a}]"},
		"inside an item":  {live: "l: [{name: a, p: 1}]", want: "l: [{name: a, q: 2}]", merged: "l: [{name: a, p: 1, q: 2}]", released: "l: [{name: a, p: 1}]"},
		"other items":     {live: "l: [a, {k: 1}]", want: "l: [b, a, {k: 2}]", merged: "l: [a, {k: 1}, b, {k: 2}]", released: "l: [a, {k: 1}]"},
		"a command line":  {live: "k: 1", want: "args: [-a, x, -b, x]", merged: "k: 1, args: [-a, x, -b, x]", released: "k: 1"},
		"any scalar list": {live: "k: 1", want: "weights: [2, 1, 2]", merged: "k: 1, weights: [2, 1, 2]", released: "k: 1"},
		"an empty list":   {live: "l: [{name: a}]", want: "l: []", merged: "l: [{name: a}]", released: "l: [{name: a}]"},
		"an empty map":    {live: "m: {}", want: "m: {k: {l: [a]}}", merged: "m: {k: {l: [a]}}", released: "m: {}"},
		"the same value":  {live: "k: 1", want: "k: 1.0", merged: "k: 1", released: "k: 1"},
		"an adopted one":  {live: "k: 1", annotations: adopt, want: "k: 2", merged: "k: 2"},
		"an orphaned one": {policy: "templates.zaentrum.io/deletion-policy: Orphan", want: "k: 2", merged: "k: 2", released: "k: 2"},
	} {
		merged := owner.Merge(widget(t, c.annotations, c.live), widget(t, c.policy, c.want), false)
		if got, want := toText(merged.Tree["spec"]), toText(widget(t, "", c.merged).Tree["spec"]); got != want || len(merged.Conflicts) > 0 {
			t.Errorf("%s: merged %s with conflicts %v, want %s", name, got, merged.Conflicts, want)
		}
		if got, want := toText(owner.Release(merged.Object, false).Tree["spec"]), toText(widget(t, "", c.released).Tree["spec"]); got != want {
			t.Errorf("%s: released %s, want %s", name, got, want)
		}
	}

	expect(t, owner.Merge(widget(t, "", "args: [-a, x]"), widget(t, "", "args: [-b, x]"), false).Describe(owner), "spec.args already has another value")
	expect(t, owner.Merge(widget(t, "", "searches: [a, b]"), widget(t, "", "searches: [b, a]"), false).Describe(owner), "spec.searches already has another value")
	live := widget(t, "", "k: 1")
	expect(t, owner.Merge(live, widget(t, "", "k: 2"), false).Describe(owner), "Widget/w: spec.k already has another value", "adopt=ns/a")
	taken := FieldOwner("ns/b").Merge(widget(t, adopt, ""), live, false).Object
	expect(t, owner.Merge(taken, widget(t, "", "k: 2"), false).Describe(owner), "from instance ns/b")

	taken.Unstructured().SetName("copy")
	expect(t, toText(FieldOwner("ns/b").Release(taken, false).Tree["spec"]), `{"k":1}`)
}

// Instances add and change disjoint fields in any order. Each keeps its own, and releasing all restores the object.
func TestFieldOwner_InstancesShareAnObject(t *testing.T) {
	original := widget(t, "theirs: kept", "list: [{name: theirs}, theirs], map: {theirs: kept}")
	for seed := range uint64(100) {
		random, live, rendered := rand.New(rand.NewPCG(seed, 0)), original, map[FieldOwner]manifest.Object{}
		for range 10 {
			owner := FieldOwner(fmt.Sprint("i", random.IntN(3)))
			if random.IntN(4) == 0 {
				live = owner.Release(live, false)
				delete(rendered, owner)
			} else {
				key, value := fmt.Sprint(owner, ".", random.IntN(2)), fmt.Sprint("v", random.IntN(2))
				rendered[owner] = widget(t, key+": "+value, fmt.Sprintf("list: [{name: %s, v: %s}, %[1]s], map: {%[1]s: {v: %[2]s}}", key, value))
				live = owner.Merge(live, rendered[owner], false).Object
			}
			for owner, want := range rendered {
				if again := owner.Merge(live, want, false); len(again.Conflicts) > 0 || !reflect.DeepEqual(again.Tree, live.Tree) {
					t.Fatalf("seed %d: %s is not up to date in %s", seed, owner, toText(live.Tree))
				}
			}
			if got := object.Map(live.Tree["spec"])["list"].([]any); len(got) != 2+2*len(rendered) {
				t.Fatalf("seed %d: got the list %v for %d instances", seed, got, len(rendered))
			}
		}
		for owner := range rendered {
			live = owner.Release(live, false)
		}
		if !reflect.DeepEqual(live.Tree, original.Tree) {
			t.Fatalf("seed %d: got %s, want %s", seed, toText(live.Tree), toText(original.Tree))
		}
	}
}

func TestFieldOwner_FollowsTheRenderedOrder(t *testing.T) {
	const owner = FieldOwner("ns/a")
	live := widget(t, "", "l: [{name: theirs}]")
	for _, step := range []struct{ want, merged string }{
		{"l: [{name: a}, {k: 1}], s: [a, b]", "l: [{name: theirs}, {name: a}, {k: 1}], s: [a, b]"},
		{"l: [{k: 1}, {name: b}, {name: a}], s: [b, a]", "l: [{name: theirs}, {k: 1}, {name: b}, {name: a}], s: [b, a]"},
		{"l: [{k: 2}, {name: theirs}, {name: a}], s: []", "l: [{name: theirs}, {k: 2}, {name: a}], s: []"},
	} {
		live = owner.Merge(live, widget(t, "", step.want), false).Object
		if got, want := toText(live.Tree["spec"]), toText(widget(t, "", step.merged).Tree["spec"]); got != want {
			t.Fatalf("rendering %s: got %s, want %s", step.want, got, want)
		}
	}
}

func TestFieldOwner_FormerOwnerNeedsNoOwnerAnnotation(t *testing.T) {
	const owner = FieldOwner("ns/a")
	live := owner.Merge(widget(t, "templates.zaentrum.io/instance: ns/a", "k: 1"), widget(t, "", "k: 1"), false).Object
	delete(object.Child(live.Tree, "metadata", "annotations"), "templates.zaentrum.io/instance")
	if merged := owner.Merge(live, widget(t, "", "k: 2"), false); len(merged.Conflicts) > 0 || toText(merged.Tree["spec"]) != `{"k":2}` {
		t.Errorf("got %v with conflicts %v, want k: 2", merged.Tree["spec"], merged.Conflicts)
	}
}
