package addon

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestUnknownKeyWarnings_GroupsByTopmostUnknownKey(t *testing.T) {
	const verdict = " not in the chart's schema or values.yaml, and may have no effect"
	p := &v1alpha1.Plan{
		ValuesSchema:  `{"properties": {"worker": {"type": "object", "properties": {"replicas": {"type": "integer"}}}}}`,
		ValuesOutline: `{"image": {"tag": "x"}}`,
	}
	for name, tc := range map[string]struct {
		values         string
		rendered, want []string
	}{
		"an unknown tree": {
			values: `{"extra": {"a": 1, "b": {"c": 2, "d": 3}}, "worker": {"replicas": 1}}`,
			want:   []string{"3 values under extra are" + verdict},
		},
		"a tree in a known group": {
			values: `{"image": {"old": {"a": 1, "b": 2}}, "worker": {"old": {"a": 1, "b": 2}}}`,
			want:   []string{"2 values under image.old are" + verdict, "2 values under worker.old are" + verdict},
		},
		"typos in a known group": {
			values: `{"worker": {"replica": 1, "size": 2}}`,
			want:   []string{"worker.replica is" + verdict, "worker.size is" + verdict},
		},
		"a single value": {
			values: `{"extra": {"a": 1}}`,
			want:   []string{"extra.a is" + verdict},
		},
		"a rendered value": {
			values:   `{"extra": {"a": 1, "b": 2}}`,
			rendered: []string{"extra.a"},
			want:     []string{"extra.b is" + verdict},
		},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.Spec.Values = &runtime.RawExtension{Raw: []byte(tc.values)}
		if got := unknownKeyWarnings(a, p, tc.rendered); !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
