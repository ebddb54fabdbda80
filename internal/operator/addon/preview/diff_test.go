package preview

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// objectA returns an object named a with the given fields.
func objectA(t *testing.T, body string) manifest.Set {
	t.Helper()
	documents, err := manifest.Decode([]byte("metadata: {name: a}\n" + body))
	if err != nil {
		t.Fatal(err)
	}
	return manifest.Set{{Tree: documents[0].(map[string]any)}}
}

func TestDiff(t *testing.T) {
	decode := func(body string) manifest.Set { return objectA(t, body) }
	large := strings.Repeat("x", maxFieldBytes*2/3)
	for name, tt := range map[string]struct{ live, deployed, desired, want string }{
		"quantity": {
			"spec: {resources: {cpu: 500m}}", "spec: {resources: {cpu: 0.5}}", "spec: {resources: {cpu: 1}}", "[{spec.resources.cpu 0.5 1}] 0",
		},
		"removed item with defaults": {
			"containers: [{name: a, imagePullPolicy: Always}]", "containers: [{name: a}]", "containers: []", `[{containers[a].name "a" }] 0`,
		},
		"reordered":        {"env: [{name: a}, {name: b}]", "", "env: [{name: b}, {name: a}]", "[{env  }] 0"},
		"secret in a list": {"args: [a, secret]", "args: [a, placeholder]", "args: [a]", `[{args (masked) ["a"]}] 0`},
		"secret as a key":  {"data: {a: b, se.cr.et: c}", "", "data: {a: b}", "[{data.(masked) (masked) }] 0"},
		"constant Secret": {
			"kind: Secret\ndata: {a: YQ==}", "kind: Secret\ndata: {a: YQ==}", "kind: Secret\ndata: {a: Yg==}", "[{data.a (masked) (masked)}] 0",
		},
		"large on both sides":            {"a: " + large, "a: " + large, "a: y" + large, fmt.Sprintf("[{a %q %q}] 0", large, "y"+large)},
		"too large":                      {"", "", "b: 1\na: " + strings.Repeat("x", maxFieldBytes), "[{a  (too large)} {b  1}] 0"},
		"grows too large":                {"a: x", "a: x", "a: " + large + large, "[{a (too large) (too large)}] 0"},
		"too large after a masked value": {"a: secret", "a: placeholder", "a: " + large + large, "[{a (masked) (too large)}] 0"},
	} {
		live, desired := decode(tt.live), decode(tt.desired)
		diff := Diff(&engine.Previewed{
			Desired: desired, Observed: &apply.Observation{Owned: live}, Plan: &v1alpha1.Plan{},
			Changeset: &apply.Changeset{Changes: []apply.Change{{ID: live[0].ID(), Fields: apply.ChangedFields(live[0].Tree, desired[0].Tree)}}},
		}, append(decode(tt.deployed), desired...), func(string) bool { return false })
		if got := fmt.Sprint(diff[0].Fields, diff[0].Omitted); got != tt.want {
			t.Errorf("%s: got %s, want %s", name, got, tt.want)
		}
	}
}

func TestDiff_StaysWithinItsLimit(t *testing.T) {
	const keys = 400
	var body strings.Builder
	for i := range keys {
		fmt.Fprintf(&body, "key%05d: %s\n", i, strings.Repeat("x", 1000))
	}
	live := objectA(t, "")
	desired := objectA(t, body.String())
	diff := Diff(&engine.Previewed{
		Desired:   desired,
		Observed:  &apply.Observation{Owned: live},
		Plan:      &v1alpha1.Plan{},
		Changeset: &apply.Changeset{Changes: []apply.Change{{ID: live[0].ID(), Fields: apply.ChangedFields(live[0].Tree, desired[0].Tree)}}},
	}, desired, func(string) bool { return false })[0]

	size := 0
	for _, field := range diff.Fields {
		size += encodedSize(field)
	}
	if size > maxDiffBytes || len(diff.Fields)+int(diff.Omitted) != keys {
		t.Errorf("got %d fields of %d bytes and %d omitted ones, want %d in all within %d bytes", len(diff.Fields), size, diff.Omitted, keys, maxDiffBytes)
	}
}

func TestDiff_OmitsAnAddedDefault(t *testing.T) {
	live := objectA(t, "spec: {strategy: {type: Recreate}}")
	desired := objectA(t, "spec: {}")
	for changed, want := range map[string]string{
		"spec.strategy.rollingUpdate spec.strategy.type": `[{spec.strategy.type "Recreate" }]`,
		"spec.strategy.rollingUpdate":                    "[{spec.strategy.(masked)  }]",
	} {
		previewed := &engine.Previewed{
			Desired:   desired,
			Observed:  &apply.Observation{Owned: live},
			Plan:      &v1alpha1.Plan{},
			Changeset: &apply.Changeset{Changes: []apply.Change{{ID: live[0].ID(), Fields: strings.Fields(changed)}}},
		}
		diff := Diff(previewed, append(live, desired...), func(string) bool { return false })
		if got := fmt.Sprint(diff[0].Fields); got != want {
			t.Errorf("a change of %s has the fields %s, want %s", changed, got, want)
		}
	}
}

func TestDiff_NamesADeletedPVCThatNoRenderHas(t *testing.T) {
	previewed := &engine.Previewed{Observed: &apply.Observation{}, Plan: &v1alpha1.Plan{}, Changeset: &apply.Changeset{}}
	previewed.Plan.Changes.Removed = []v1alpha1.ObjectRef{
		{Kind: "PersistentVolumeClaim", Name: "data"},
		{Kind: "PersistentVolumeClaim", Name: "hunter2"},
		{Kind: "ConfigMap", Name: "derived"},
	}
	var names []string
	for _, o := range Diff(previewed, nil, func(text string) bool { return text == "hunter2" }) {
		names = append(names, o.Name)
	}
	if got, want := strings.Join(names, " "), "data (masked) (masked)"; got != want {
		t.Errorf("the deleted objects are named %q, want %q", got, want)
	}
}
