package inputs

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/values"
)

func TestUnknownKeys(t *testing.T) {
	const schema = `{"type":"object","properties":{"worker":{"type":"object","properties":{"replicas":{"type":"integer"}}}}}`
	for _, tc := range []struct{ schema, outline, values, want string }{
		{schema, "{}", "{worker: {replicas: 1, replica: 3}, debug: true}", "debug worker.replica"},
		{schema, `{"labels":{},"tag":"x"}`, "{labels: {a: b}, tag: v1, global: {x: 1}, worker: {}}", ""},
		{"", `{"image":{"tag":"x"}}`, "{image: {tag: a, tga: b}}", "image.tga"},
		{"", "{}", "{anything: 1}", ""},
	} {
		s, err := DescribeWithOutline([]byte(tc.schema), tc.outline)
		if err != nil {
			t.Fatal(err)
		}
		tree, err := values.Decode([]byte(tc.values))
		if got := strings.Join(s.UnknownKeys(tree), " "); err != nil || got != tc.want {
			t.Errorf("%s: got %q, %v; want %q", tc.values, got, err, tc.want)
		}
	}
}
