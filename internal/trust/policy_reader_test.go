package trust_test

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/trust"
)

func TestParse_ReadsLikeOtherFiles(t *testing.T) {
	for policy, want := range map[string]string{
		"rules: []\n---\nrules: []":                     "found 2 documents",
		"rules:\n\t- match: '*'":                        "line 2: not valid YAML: indented with a tab",
		`{"rules": [{"match": "oci:\/\/example.org"}]}`: "rules[0]:", // the escapes are read, and the rule has no signer
	} {
		if _, err := trust.Parse([]byte(policy)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", policy, err, want)
		}
	}
}
