package template

import (
	"fmt"
	"strings"
	"testing"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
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
	const marked = templates.AnnotationData + `: "true"`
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
