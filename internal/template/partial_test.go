package template

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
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

func merge(t *testing.T, owner FieldOwner, live, want manifest.Object) manifest.Object {
	t.Helper()
	merged, err := owner.Merge(live, want, MergeOptions{})
	check(t, err)
	return merged.Object
}

func mergeError(owner FieldOwner, live, want manifest.Object) string {
	_, err := owner.Merge(live, want, MergeOptions{})
	return fmt.Sprint(err)
}

func TestFieldOwner_MergeAndRelease(t *testing.T) {
	const owner, adopt = FieldOwner("ns/a"), "templates.zaentrum.io/adopt: ns/a"
	for name, c := range map[string]struct{ live, annotations, policy, want, merged, released string }{
		"named items":     {live: "l: [{name: a}]", want: "l: [{name: b}]", merged: "l: [{name: a}, {name: b}]", released: "l: [{name: a}]"},
		"an equal item":   {live: "l: [{name: a}]", want: "l: [{name: a}]", merged: "l: [{name: a}]", released: "l: [{name: a}]"},
		"overwritten":     {live: "k: 1", policy: `templates.zaentrum.io/overwrite: "true"`, want: "k: 2", merged: "k: 2", released: "k: 2"},
		"other items":     {live: "l: [a, {k: 1}]", want: "l: [b, a, {k: 2}]", merged: "l: [a, {k: 1}, b, {k: 2}]", released: "l: [a, {k: 1}]"},
		"a command line":  {live: "k: 1", want: "args: [-a, x, -b, x]", merged: "k: 1, args: [-a, x, -b, x]", released: "k: 1"},
		"any scalar list": {live: "k: 1", want: "weights: [2, 1, 2]", merged: "k: 1, weights: [2, 1, 2]", released: "k: 1"},
		"an empty list":   {live: "l: [{name: a}]", want: "l: []", merged: "l: [{name: a}]", released: "l: [{name: a}]"},
		"an empty map":    {live: "m: {}", want: "m: {k: {l: [a]}}", merged: "m: {k: {l: [a]}}", released: "m: {}"},
		"the same value":  {live: "k: 1", want: "k: 1.0", merged: "k: 1", released: "k: 1"},
		"an adopted one":  {live: "k: 1", annotations: adopt, want: "k: 2", merged: "k: 2", released: "k: 2"},
		"an orphaned one": {policy: "templates.zaentrum.io/deletion-policy: Orphan", want: "k: 2", merged: "k: 2", released: "k: 2"},
	} {
		merged := merge(t, owner, widget(t, c.annotations, c.live), widget(t, c.policy, c.want))
		if got, want := toText(merged.Tree["spec"]), toText(widget(t, "", c.merged).Tree["spec"]); got != want {
			t.Errorf("%s: merged %s, want %s", name, got, want)
		}
		if got, want := toText(owner.Release(merged, false).Tree["spec"]), toText(widget(t, "", c.released).Tree["spec"]); got != want {
			t.Errorf("%s: released %s, want %s", name, got, want)
		}
	}

	expect(t, mergeError(owner, widget(t, "", "args: [-a, x]"), widget(t, "", "args: [-b, x]")), "spec.args already has another value")
	expect(t, mergeError(owner, widget(t, "", "searches: [a, b]"), widget(t, "", "searches: [b, a]")), "spec.searches already has another value")
	expect(t, mergeError(owner, widget(t, "", "l: [{name: a, p: 1}]"), widget(t, "", "l: [{name: a, q: 2}]")), `spec.l already has another item named "a"`)
	live := widget(t, "", "k: 1")
	expect(t, mergeError(owner, live, widget(t, "", "k: 2")), "Widget/w: spec.k already has another value", "adopt=ns/a")
	taken := merge(t, FieldOwner("ns/b"), widget(t, adopt, ""), live)
	expect(t, mergeError(owner, taken, widget(t, "", "k: 2")), "from instance ns/b")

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
				live = merge(t, owner, live, rendered[owner])
			}
			for owner, want := range rendered {
				if again := merge(t, owner, live, want); !reflect.DeepEqual(again.Tree, live.Tree) {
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
		live = merge(t, owner, live, widget(t, "", step.want))
		if got, want := toText(live.Tree["spec"]), toText(widget(t, "", step.merged).Tree["spec"]); got != want {
			t.Fatalf("rendering %s: got %s, want %s", step.want, got, want)
		}
	}
}

func TestFieldOwner_FormerOwnerNeedsNoOwnerAnnotation(t *testing.T) {
	const owner = FieldOwner("ns/a")
	live := merge(t, owner, widget(t, "templates.zaentrum.io/instance: ns/a", "k: 1"), widget(t, "", "k: 1"))
	delete(object.Child(live.Tree, "metadata", "annotations"), "templates.zaentrum.io/instance")
	if merged := merge(t, owner, live, widget(t, "", "k: 2")); toText(merged.Tree["spec"]) != `{"k":2}` {
		t.Errorf("got %v, want k: 2", merged.Tree["spec"])
	}
}

func pod(t *testing.T, annotations, container string) manifest.Object {
	t.Helper()
	return decodeOne(t, fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: p, annotations: {%s}}, spec: {containers: [{name: c, %s}]}}", annotations, container))
}

func TestFieldOwner_UsesTheKeysOfTheSchema(t *testing.T) {
	const owner = FieldOwner("ns/a")
	const theirs = "volumeMounts: [{name: v, mountPath: /a}], ports: [{containerPort: 53, protocol: TCP}]"
	merged := merge(t, owner, pod(t, "", theirs), pod(t, "", "volumeMounts: [{name: v, mountPath: /b}], ports: [{containerPort: 53, name: tcp}, {containerPort: 53, protocol: UDP}]"))
	expect(t, toText(merged.Tree["spec"]), toText(pod(t, "", `volumeMounts: [{name: v, mountPath: /a}, {name: v, mountPath: /b}],
  ports: [{containerPort: 53, protocol: TCP, name: tcp}, {containerPort: 53, protocol: UDP}]`).Tree["spec"]))
	expect(t, toText(owner.Release(merged, false).Tree["spec"]), toText(pod(t, "", theirs).Tree["spec"]))
	expect(t, mergeError(owner, pod(t, "", theirs), pod(t, "", "volumeMounts: [{name: v, readOnly: true}]")), "has no mountPath")
	expect(t, mergeError(owner, pod(t, "", "env: [{name: A}, {name: A}]"), pod(t, "", "env: [{name: A, value: x}]")), `env[name="A"] is ambiguous`)
	expect(t, mergeError(owner, pod(t, "", ""), pod(t, "", "env: [{name: A}, {name: A}]")), `env[name="A"] is ambiguous`)
}

func TestFieldOwner_InstancesShareAValue(t *testing.T) {
	const a, b = FieldOwner("ns/a"), FieldOwner("ns/b")
	first, second := widget(t, "", "k: 1, l: [{name: x}]"), widget(t, "", "k: 2, l: [{name: x}]")
	live := merge(t, b, merge(t, a, widget(t, "", ""), first), first)
	expect(t, toText(a.Release(live, false).Tree["spec"]), toText(first.Tree["spec"]))
	expect(t, toText(b.Release(a.Release(live, false), false).Tree["spec"]), "{}")

	object.Map(live.Tree["spec"])["k"] = "drift"
	live = merge(t, a, merge(t, b, live, first), second)
	expect(t, mergeError(b, live, first), "from instance ns/a")
	merge(t, b, live, second)
}

// An earlier version keyed every list by name, and did not distinguish added from overwritten fields.
func TestFieldOwner_ConvertsLegacyRecords(t *testing.T) {
	const owner = FieldOwner("ns/a")
	const container = `spec.containers[name="c"]`
	withRecord := func(o manifest.Object, paths ...string) manifest.Object {
		object.Child(o.Tree, "metadata", "annotations")[owner.Key()] = toText(map[string]any{"instance": owner, "object": o.QualifiedID().String(), "fields": paths})
		return o
	}
	binding := func(subjects string) manifest.Object {
		return decodeOne(t, "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: b}, spec: {}, subjects: ["+subjects+"]}")
	}
	const mounts, mount = "image: new, volumeMounts: [{name: v, mountPath: /v}", container + `.volumeMounts[name="v"]`
	for _, c := range []struct{ live, want, released manifest.Object }{
		{
			withRecord(pod(t, "templates.zaentrum.io/adopt: ns/a", mounts+", {name: w, mountPath: /w}]"), container+".image", mount, mount+".mountPath", mount+".name"),
			pod(t, "", mounts+"]"), pod(t, "", "image: new, volumeMounts: [{name: w, mountPath: /w}]"),
		},
		{
			withRecord(binding("{name: x, namespace: a}, {name: ops}"), `subjects[name="x"]`, `subjects[name="x"].name`, `subjects[name="x"].namespace`),
			binding("{name: x, namespace: a}"), binding("{name: ops}"),
		},
		{withRecord(widget(t, "", "l: [{name: a, p: 1, q: 2}]"), `spec.l[name="a"].q`), widget(t, "", "l: [{name: a, q: 2}]"), widget(t, "", "l: [{name: a, p: 1}]")},
	} {
		content := func(o manifest.Object) string { return toText([]any{o.Tree["spec"], o.Tree["subjects"]}) }
		merged := merge(t, owner, merge(t, owner, c.live, c.want), c.want)
		expect(t, content(merged), content(c.live))
		expect(t, content(owner.Release(merged, false)), content(c.released))
		expect(t, content(owner.Release(c.live, false)), content(c.released))
	}
}
