package addons

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
)

func TestChangedValuePaths(t *testing.T) {
	for _, tc := range []struct{ before, after, want string }{
		{`{"a":{"b":1,"c":2},"d":3}`, `{"a":{"b":1,"c":3},"d":3}`, "a.c"},
		{`{"a":{"b":1}}`, `{"a":{"b":1,"c":2}}`, "a.c"},
		{`{"a":{"b":1,"c":2}}`, `{"a":{"b":1}}`, "a.c"},
		{`{"a":{"b":1}}`, `{"a":null}`, "a a.b"},
		{`{"a":[1],"b":1}`, `{"a":[2],"b":1}`, "a"},
		{`{"a":{"b":{"c":{"d":{"e":1,"f":1}}}}}`, `{"a":{"b":{"c":{"d":{"e":2,"f":1}}}}}`, "a.b.c.d.e"},
		{`{"a":{"b":1,"c":2}}`, `{"a": {"c": 2, "b": 1}}`, ""},
	} {
		paths := changedValuePaths("notes", &runtime.RawExtension{Raw: []byte(tc.before)}, &runtime.RawExtension{Raw: []byte(tc.after)})
		slices.Sort(paths)
		if got := strings.Join(paths, " "); got != tc.want {
			t.Errorf("from %s to %s: got %q, want %q", tc.before, tc.after, got, tc.want)
		}
	}
}
