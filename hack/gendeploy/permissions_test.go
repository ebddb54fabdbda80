package main

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"
)

var update = flag.Bool("update", false, "rewrite the API server's table in docs/reference/permissions.md")

func TestAPIPermissions_Documented(t *testing.T) {
	const page, begin, end = "../../docs/reference/permissions.md", "<!-- api: begin -->\n", "<!-- api: end -->"
	rendered, err := plainManifest{name: "api.yaml"}.render("latest")
	if err != nil {
		t.Fatal(err)
	}
	want := "| API group | Resources | Verbs | Only these names |\n|---|---|---|---|\n"
	for doc := range strings.SplitSeq(rendered, "\n---\n") {
		var role rbacv1.Role
		if err := yaml.Unmarshal([]byte(doc), &role); err != nil {
			t.Fatal(err)
		}
		for _, r := range role.Rules {
			want += fmt.Sprintf("| %s | `%s` | %s | %s |\n",
				strings.Join(r.APIGroups, ", "), strings.Join(r.Resources, "`, `"), strings.Join(r.Verbs, ", "), strings.Join(r.ResourceNames, ", "))
		}
	}
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	got, after, _ := strings.Cut(rest, end)
	if *update {
		if err := os.WriteFile(page, []byte(before+begin+want+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if got != want {
		t.Errorf("%s differs from the Role: run go test ./hack/gendeploy -update", page)
	}
}
