package trust_test

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/chart/trust/signers"
)

func TestParse_ReadsLikeOtherFiles(t *testing.T) {
	for policy, want := range map[string]string{
		"rules: []\n---\nrules: []": "found 2 documents",
		"rules:\n\t- match: '*'":    "line 2: not valid YAML: indented with a tab",
	} {
		if _, err := signers.ParsePolicy([]byte(policy)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", policy, err, want)
		}
	}
	if _, err := signers.ParsePolicy([]byte(`{"rules": [{"match": "oci:\/\/example.org"}]}`)); err != nil {
		t.Errorf("JSON with escapes: %v", err)
	}
}
