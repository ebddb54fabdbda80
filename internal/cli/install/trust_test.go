package install

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/chart/trust/signers"
	"zaentrum.io/zae/internal/test/signtest"
)

func TestExport_TrustPolicy(t *testing.T) {
	t.Parallel()
	signer, file := signtest.New(t, "release"), filepath.Join(t.TempDir(), "values.yaml")
	exportWith := func(publicKey string) (string, error) {
		values := fmt.Sprintf(`trust: {rules: [{match: "*", keys: [{name: release, publicKey: %q}]}]}`, publicKey)
		if err := os.WriteFile(file, []byte(values), 0o600); err != nil {
			t.Fatal(err)
		}
		return export(t, required+"--set services.enabled=true,templates.enabled=true -f "+file)
	}
	if _, err := exportWith("cosign.pub"); err == nil || !strings.Contains(err.Error(), "trust: rules[0]: keys[0]") {
		t.Errorf("an invalid key: got %v", err)
	}
	out, err := exportWith(signer.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	policies := 0
	for document := range strings.SplitSeq(out, "\n---\n") {
		var object struct{ Data map[string]string }
		if yaml.Unmarshal([]byte(document), &object) != nil || object.Data["policy.yaml"] == "" {
			continue
		}
		policies++
		policy, err := signers.ParsePolicy([]byte(object.Data["policy.yaml"]))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := policy.Match("oci://example.org/a").Verify(signer.Sign(trust.Bundle, "sha256:"+strings.Repeat("a", 64))); err != nil {
			t.Error(err)
		}
	}
	const components = 4
	for _, text := range []string{"--trust-policy=/etc/zae/trust/policy.yaml", "mountPath: /etc/zae/trust", "checksum/trust:"} {
		if n := strings.Count(out, text); n != components || policies != components {
			t.Errorf("got %d policies and %q %d times, want %d", policies, text, n, components)
		}
	}
}

func TestCheckTrustPolicy_WarnsAboutUncoveredSources(t *testing.T) {
	t.Parallel()
	var tree map[string]any
	if err := yaml.Unmarshal([]byte(`
trust: {rules: [{match: "https://a.example.org/stable/index.yaml"}, {match: "https://b.example.org", charts: [templates]}]}
catalog: {sources: [{name: covered, url: "https://a.example.org/stable"}, {name: other, url: "https://b.example.org"}]}`), &tree); err != nil {
		t.Fatal(err)
	}
	a, stderr := newApp()
	err := checkTrustPolicy(a, tree)
	if got := stderr.String(); err != nil || !strings.Contains(got, "catalog source other") || strings.Contains(got, "covered") {
		t.Errorf("got %q, %v; want one warning", got, err)
	}
}
