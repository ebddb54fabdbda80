package helmrelease

// Package capability tests the operations against an API server.

import (
	"bytes"
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

func TestKeepCRDs_ChangesOnlyCRDs(t *testing.T) {
	t.Parallel()
	const other = "---\n# Source: a.yaml\nkind: ConfigMap\ndata:\n  script: |\n    ---\n    true\n"
	const crd = "---\nkind: CustomResourceDefinition\n"
	const spec = "spec:\n  maximum: 9007199254740993\n"
	got, err := keepCRDs{}.Run(bytes.NewBufferString(other + "---\n# empty\n" + crd + spec))
	if want := other + crd + "metadata:\n  annotations:\n    helm.sh/resource-policy: keep\n" + spec; err != nil || got.String() != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestRedact(t *testing.T) {
	t.Parallel()
	spec := Spec{
		Release: types.NamespacedName{Namespace: "team", Name: "search"},
		Values:  map[string]any{"fullnameOverride": "search", "env": []any{"hunter22", "hunter22-long"}},
	}
	got := redactError(errors.New("search: hunter22-long\naHVudGVyMjI=: Invalid value: \"gene\\\"rated\""), spec)
	if want := "release team/search: search: [redacted] [redacted]: Invalid value: [redacted]"; got.Error() != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWithinNamespace(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]bool{
		"/version":      true,
		"/apis/apps/v1": true,
		"/apis/apps/v1/namespaces/team/deployments/x":              true,
		"/proxy/api/v1/namespaces/team/secrets":                    true,
		"/proxy/api/v1/secrets":                                    false,
		"/api/v1/namespaces/team":                                  false,
		"/api/v1/namespaces/team2/secrets":                         false,
		"/api/v1/namespaces/team/resourcequotas":                   false,
		"/apis/example.com/v1/namespaces/team/secrets":             false,
		"/apis/example.com/stable/widgets":                         false,
		"/apis/rbac.authorization.k8s.io/v1/namespaces/team/roles": false,
	} {
		if got := withinNamespace(path, "team"); got != want {
			t.Errorf("%s: got %v", path, got)
		}
	}
}
