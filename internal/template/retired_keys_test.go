package template

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestRetiredKeys(t *testing.T) {
	hash := "ann:$2a$10$" + strings.Repeat("a", 53)
	secret := func(annotations, fields string) manifest.Object {
		o := decodeOne(t, fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: s, annotations: {%s}}, stringData: {%s}}", annotations, fields))
		object.Normalize(o)
		return o
	}
	const recorded = AnnotationKeys + ": a b"
	const marked = templatesv1.AnnotationData + `: "true"`
	for _, tt := range []struct {
		name       string
		live, want manifest.Object
		generated  []string
		retired    string
	}{
		{"a pruned Secret", secret(recorded, "a: x, b: x, user: x"), manifest.Object{}, nil, "[a b]"},
		{"a pruned field", secret(recorded, "a: x, b: x"), secret("", "a: x"), []string{"a"}, "[b]"},
		{"an overwritten field", secret(recorded, "a: x, b: x"), secret("", "a: x, b: x"), []string{"a"}, "[b]"},
		{"an emptied key", secret(recorded, `a: "", b: x`), manifest.Object{}, nil, "[b]"},
		{"no record", secret("", "a: x"), manifest.Object{}, nil, "[]"},
		{"data without keys", secret(marked+", "+AnnotationKeys+`: ""`, "a: x"), manifest.Object{}, nil, "[]"},
		{"a pruned Secret of 0.9.0", secret(marked, fmt.Sprintf("a: x, auth: %q", hash)), manifest.Object{}, nil, "[a]"},
		{"a pruned field of 0.9.0", secret(marked, "a: x, user: x"), secret("", "user: x"), nil, "[a]"},
	} {
		random := Random{tt.live.QualifiedID(): {Generated: tt.generated}}
		if got := random.RetiredKeys(tt.live, tt.want); fmt.Sprint(got) != tt.retired {
			t.Errorf("%s: retires %v, want %s", tt.name, got, tt.retired)
		}
	}
}

// renderSecrets returns the objects of a Go template as the controller would store them for the instance home/i.
func renderSecrets(t *testing.T, r Renderer, text string) (manifest.Set, Random) {
	t.Helper()
	source, resources := load(t, goTemplate("t", text)+instanceOf("t", "i", "value: x"))
	results, err := r.RenderTree(t.Context(), source, resources, false)
	check(t, err)
	result := results[0]
	check(t, result.Err)

	for _, o := range result.Objects {
		object.Normalize(o)
		RecordKeys(o, result.Random, result.Instance)
		annotationsOf(o)[templatesv1.AnnotationOwner] = "home/i"
	}
	return result.Objects, result.Random
}

func TestReturningKeys_AfterASlip(t *testing.T) {
	r := newRenderer(t, DefaultLimits)
	const password = "password: {{ randAlpha 32 }}"
	retired := time.Unix(1000, 0)

	for _, other := range []string{"user: admin", "salt: {{ randAlpha 32 }}"} {
		render := func(field string) (manifest.Object, Random) {
			const secret = "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: { %s, %s }}"
			objects, random := renderSecrets(t, r, fmt.Sprintf(secret, field, other))
			return objects[0], random
		}
		original, random := render(password)
		saved := []SavedKey{NewSavedKey(original, "password", retired)}
		returns := func(secret manifest.Object, age time.Duration) bool {
			live := map[manifest.ID]manifest.Object{secret.QualifiedID().Unversioned(): secret}
			return len(random.ReturningKeys("home/i", live, saved, retired.Add(age))) > 0
		}

		for _, slip := range []string{"password: changeme", `password: ""`, "pasword: {{ randAlpha 32 }}"} {
			slipped, slippedRandom := render(slip)
			if got := slippedRandom.RetiredKeys(original, slipped); fmt.Sprint(got) != "[password]" {
				t.Errorf("%s, %s: retires %v, want the password", slip, other, got)
			}
			for age, want := range map[time.Duration]bool{time.Hour: true, KeyReturnPeriod + time.Hour: false} {
				if got := returns(slipped, age); got != want {
					t.Errorf("%s, %s: after %s, returns = %t, want %t", slip, other, age, got, want)
				}
			}
		}

		object.Map(original.Tree["data"])["password"] = ""
		if returns(original, time.Hour) {
			t.Errorf("%s: a saved key replaces one that was emptied by hand", other)
		}
	}
}

func TestLiveCopies_Find(t *testing.T) {
	secrets, random := renderSecrets(t, newRenderer(t, DefaultLimits), `{{ $key := randAlpha 32 }}{{ range list "a" "b" }}
---
{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: {{ . }} }, stringData: {key: {{ $key }} }}
{{ end }}`)
	key := NewSavedKey(secrets[0], "key", time.Time{})
	other := []manifest.ID{secrets[1].QualifiedID()}

	for _, tt := range []struct {
		name        string
		rendered    []manifest.ID
		annotations map[string]any
		data        map[string]any
		want        bool
	}{
		{name: "the instance has left the namespace", rendered: other, want: true},
		{name: "it renders something else there", rendered: []manifest.ID{other[0], secretID(key.Secret.Namespace, "t")}},
		{name: "both copies are pruned"},
		{name: "the copy differs", rendered: other, data: map[string]any{"key": "eA=="}},
		{name: "the copy is inherited", rendered: other, annotations: map[string]any{templatesv1.AnnotationInherited: "home/x"}},
		{name: "the copy is a fixed value", rendered: other, annotations: map[string]any{AnnotationKeys: ""}},
	} {
		live := secrets[1].Clone()
		maps.Copy(annotationsOf(live), tt.annotations)
		maps.Copy(object.Map(live.Tree["data"]), tt.data)

		copies := random.LiveCopies("home/i", tt.rendered, manifest.Set{secrets[0], live})
		if _, got := copies.Find(key, func(manifest.ID) bool { return true }); got != tt.want {
			t.Errorf("%s: found = %t, want %t", tt.name, got, tt.want)
		}
	}
}
