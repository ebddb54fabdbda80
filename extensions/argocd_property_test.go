package extensions_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/tier"
)

// argoGroups maps a group to its form in a project, or to "" if it must be refused.
var argoGroups = map[string]string{
	"dev": "dev", "true": "true", "Équipe A": "Équipe A", "a: {b} #c": "a: {b} #c", "{{ . }}": "{{ . }}", `a\n`: `a\n`, "*": "*",
	"x, role:admin": `"x, role:admin"`,

	"x\np, x, *, *, *, allow": "", `x", "role:admin`: "", "proj:a:a-owner": "", "role:admin": "", " x": "", "x\u0085y": "", "": "",
}

// argoModel is an independent model of the chart under one set of values.
type argoModel struct {
	mode         string
	controlPlane bool
}

// generate returns a random cluster, and the expected argoAccess of each tenant that gets a project.
func (m argoModel) generate(random *rand.Rand) (input string, want map[string]string) {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	tenants, prefix := []string{"a", "a-b", "ab", "no", "1e3", "project"}, pick("kube-", "a", "team")
	docs := []string{argoConfig("{privileged: {groups: [admins], namespaces: [^" + prefix + ", -prod$]}}")}
	allowed := map[string][]string{}
	for name := range strings.FieldsSeq("007 a a-prod argocd b-prod-2 kube-system multi-tenant-operator my-kube-x null team-1 zaentrum") {
		owner := pick(pick(tenants...), pick(tenants...), pick(tenants...), pick("", "A", "unknown"))
		docs = append(docs, argoNamespace(name, owner))
		reserved := name == home || name == "multi-tenant-operator" || (name == "argocd" && !m.controlPlane)
		if !reserved && !strings.HasPrefix(name, prefix) && !strings.HasSuffix(name, "-prod") {
			allowed[owner] = append(allowed[owner], name)
		}
	}
	want = map[string]string{}
	for _, name := range tenants {
		group := pick(slices.Sorted(maps.Keys(argoGroups))...)
		key, value := pick("enabled", "enabled", "on-delete-purge", "unknown"), pick("true", "true", "false", "yes")
		docs = append(docs, argoTenant(name, group, key, value))
		optedIn := m.mode == "Always" || (m.mode == "OnAnnotation" && key == "enabled" && value == "true")
		refused := key == "unknown" || (key == "on-delete-purge" && value == "yes")
		if optedIn && !refused && argoGroups[group] != "" {
			want[name] = fmt.Sprintf("%q %q", allowed[name], [][]string{{argoGroups[group], "admins"}, {"admins"}, {"admins"}})
		}
	}
	return strings.Join(docs, ""), want
}

// argoAccess returns a project's namespaces and groups, and checks that its policies cover only itself.
func argoAccess(t *testing.T, project manifest.Object) string {
	t.Helper()
	var spec struct {
		Destinations []map[string]string `json:"destinations"`
		Roles        []struct {
			Name     string   `json:"name"`
			Groups   []string `json:"groups"`
			Policies []string `json:"policies"`
		} `json:"roles"`
	}
	check(t, json.Unmarshal([]byte(toJSON(t, project.Tree["spec"])), &spec))
	namespaces, groups := make([]string, len(spec.Destinations)), make([][]string, len(spec.Roles))
	for i, destination := range spec.Destinations {
		namespaces[i] = destination["namespace"]
	}
	for i, role := range spec.Roles {
		groups[i] = role.Groups
		scoped := regexp.MustCompile(fmt.Sprintf(`^p, proj:%s:%s, \w+, [\w/*]+, %[1]s/\*, allow$`, project.ID().Name, role.Name))
		for _, policy := range role.Policies {
			if !scoped.MatchString(policy) {
				t.Errorf("role %s has the policy %q", role.Name, policy)
			}
		}
	}
	return fmt.Sprintf("%q %q", namespaces, groups)
}

func TestArgoCD_MatchesModel(t *testing.T) {
	t.Parallel()
	r := newRenderer(t)
	for _, m := range []argoModel{{"Always", false}, {"Always", true}, {"OnAnnotation", false}, {"Never", false}} {
		rendered := argoChart(t, fmt.Sprintf("{scaffolding: {mode: %s}, argocd: {allowControlPlaneNamespace: %t}}", m.mode, m.controlPlane))
		for seed := range tier.Pick[uint64](20, 200) {
			input, want := m.generate(rand.New(rand.NewPCG(seed, 0)))
			results, got := renderTree(t, r, rendered+input), map[string]string{}
			check(t, results[0].Err)
			for _, child := range results[1:] {
				for _, project := range child.Objects {
					got[project.ID().Name] = argoAccess(t, project)
				}
			}
			if !maps.Equal(got, want) {
				t.Fatalf("%+v, seed %d:\n got %v\nwant %v", m, seed, got, want)
			}
		}
	}
}
