package extension

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/helmrelease"
)

func TestDescribeSecretDeletion_NamesThePolicyInForce(t *testing.T) {
	archive, err := chart.Pack("../../../extensions/vault-bootstrap")
	if err != nil {
		t.Fatal(err)
	}
	const required = "vault: {address: 'https://vault.example.org'}\ntenantChart: {registry: 'oci://registry.example.org/charts'}\n"

	for _, tc := range []struct {
		values    string
		listsData bool
		want      string
	}{
		{"", true, "is Delete, so their secrets are deleted"},
		{"dataDeletionPolicy: Orphan", false, "is Orphan, so their secrets are kept"},
		{"dataDeletionPolicy: Orphan", true, "is Orphan, but the data that the plan lists is still deleted"},
		{"dataDeletionPolicy: Delete\ntenants: {source: namespaces}", false, "is Orphan, so their secrets are kept"},
	} {
		spec := helmrelease.Spec{Release: types.NamespacedName{Namespace: "zaentrum", Name: "zae-vault"}, Archive: archive}
		if err := yaml.Unmarshal([]byte(required+tc.values), &spec.Values); err != nil {
			t.Fatal(err)
		}
		rendered, err := helmrelease.Preview(spec)
		if err != nil {
			t.Fatal(err)
		}
		if got := describeSecretDeletion(dataDeletionPolicy(rendered.Objects), tc.listsData); !strings.Contains(got, tc.want) {
			t.Errorf("with %q: got %q, want %q", tc.values, got, tc.want)
		}
	}
}
