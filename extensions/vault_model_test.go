package extensions_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/test/tier"
)

var (
	vaultHostileText = []string{
		"", "*", "+", "../a", "a/*", "a\nb: c", "a\n---\nkind: Policy", "{{identity.entity.name}}", "a<no value>", "a\x7f\u0085\uffff",
		`a/*" { capabilities = ["sudo"] } path "*`, "shared", "legacy", "a.b",
	}
	vaultRule = regexp.MustCompile(`^path "kv/(?:data|metadata|delete|undelete)/([^"]+)" \{ capabilities = \[((?:"(?:read|list|create|update|patch|delete)"(?:, )?)+)\] \}\n$`)
)

// vaultModel generates a random cluster together with the facts that its render must contain.
type vaultModel struct {
	rand    *rand.Rand
	input   strings.Builder
	tenants []string // only the valid ones
	facts   sets.Set[string]
}

func newVaultModel(seed uint64) *vaultModel {
	m := &vaultModel{rand: rand.New(rand.NewPCG(seed, 0)), facts: sets.New("data shared")}
	valid := []string{"a", "a-b", "no", "123", strings.Repeat("x", 63)}
	invalid := []string{"a.b", "shared", "sys", "legacy", strings.Repeat("x", 64)}
	for _, i := range m.rand.Perm(len(valid))[:3] {
		m.tenants = append(m.tenants, valid[i])
		m.facts.Insert("data " + valid[i])
	}
	for _, name := range slices.Concat(m.tenants, invalid) {
		m.input.WriteString(vaultTenant(name))
	}
	for _, namespace := range []string{"b", "b-c", "c", "null", "007", "sso"} {
		tenant := m.pick(m.tenants, slices.Concat(valid, invalid))
		m.input.WriteString(vaultNamespace(namespace, tenant))
		for _, name := range []string{"d", "c-d", "true", "shared", "d.shared"} {
			m.addAccount(tenant, namespace, name)
		}
	}
	return m
}

func (m *vaultModel) pick(usual, rare []string) string {
	if m.rand.IntN(5) == 0 {
		usual = rare
	}
	return usual[m.rand.IntN(len(usual))]
}

func (m *vaultModel) addAccount(tenant, namespace, name string) {
	access := m.pick([]string{"read", "write"}, vaultHostileText)
	annotations := []string{fmt.Sprintf("@access: %q", access)}
	valid := (access == "read" || access == "write") && !strings.Contains(name, ".")
	var facts []string
	grant := func(target, path string, write bool) {
		fact := fmt.Sprintf("[%s] [%s] in %s: %s/* ", namespace, name, target, path)
		if facts = append(facts, fact+"read"); write {
			facts = append(facts, fact+"write")
		}
	}
	grant(tenant, namespace+"/"+name, access == "write")
	for _, option := range []string{"share-with", "read-from"} {
		if m.rand.IntN(2) == 0 {
			continue
		}
		peer := m.pick(append(slices.Clone(m.tenants), "deleted"), vaultHostileText)
		annotations = append(annotations, fmt.Sprintf("@%s: %q", option, peer))
		valid = valid && peer != tenant && len(validation.IsDNS1123Label(peer)) == 0 && (option != "share-with" || access == "write")
		switch {
		case !slices.Contains(m.tenants, peer):
			facts = append(facts, namespace+"/vault-config-"+name+".error")
		case option == "share-with":
			grant("shared", tenant+"/"+peer, true)
		default:
			grant("shared", peer+"/"+tenant, false)
		}
	}
	m.input.WriteString(vaultAccount(namespace, name, strings.Join(annotations, ", ")))
	switch config := namespace + "/vault-config-" + name; {
	case !slices.Contains(m.tenants, tenant):
	case valid:
		m.facts.Insert(config).Insert(facts...)
	default:
		m.facts.Insert(config + ".error")
	}
}

// vaultFacts follows each login role to its policies, as Vault would.
func vaultFacts(t *testing.T, objects []*unstructured.Unstructured) sets.Set[string] {
	t.Helper()
	facts, policies := sets.New[string](), map[string]any{}
	for _, u := range objects {
		if u.GetKind() == "Policy" {
			policies[fmt.Sprintf("%s[%s]", vaultField(u.Object, "spec.authentication.targetNamespace"), u.GetName())] = vaultField(u.Object, "spec.policy")
		}
	}
	for _, u := range objects {
		spec := func(path string) string { return fmt.Sprint(vaultField(u.Object, "spec."+path)) }
		switch target := spec("authentication.targetNamespace"); {
		case u.GetKind() == "SecretEngineMount":
			facts.Insert("data " + target)
		case u.GetKind() == "ConfigMap" && u.GetNamespace() != home:
			facts.Insert(u.GetNamespace() + "/" + u.GetName())
		case u.GetKind() == "KubernetesAuthEngineRole":
			for line := range strings.Lines(fmt.Sprint(policies[target+spec("policies")])) {
				rule, access := vaultRule.FindStringSubmatch(line), "write"
				if rule == nil {
					t.Fatalf("role %s has the unexpected rule %q", u.GetName(), line)
				} else if rule[2] == `"read"` || rule[2] == `"read", "list"` {
					access = "read"
				}
				facts.Insert(fmt.Sprintf("%s %s in %s: %s %s", spec("targetNamespaces.targetNamespaces"), spec("targetServiceAccounts"), target, rule[1], access))
			}
		}
	}
	return facts
}

func TestVault_MatchesModel(t *testing.T) {
	bootstrap, err := helmTemplate(t, "vault-bootstrap", vaultValues)
	check(t, err)
	renderer := newRenderer(t)
	for seed := range tier.Pick[uint64](8, 100) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			model := newVaultModel(seed)
			if got := vaultFacts(t, vaultRender(t, renderer, bootstrap+model.input.String())); !got.Equal(model.facts) {
				t.Errorf("unexpected: %q\nmissing: %q", sets.List(got.Difference(model.facts)), sets.List(model.facts.Difference(got)))
			}
		})
	}
}
