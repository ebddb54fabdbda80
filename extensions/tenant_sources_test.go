package extensions_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/cli/template"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

const capsuleTenants = `
{apiVersion: capsule.clastix.io/v1beta2, kind: Tenant, metadata: {name: north, annotations: {argocd.zaentrum.io/enabled: "true"}},
 spec: {owners: [{kind: Group, name: north-leads}, {kind: User, name: ann, clusterRoles: [view]}, {kind: Group, name: north-devs, clusterRoles: [edit]}]}}
---
{apiVersion: capsule.clastix.io/v1beta2, kind: Tenant, metadata: {name: south, annotations: {argocd.zaentrum.io/enabled: "true"}},
 spec: {owners: [{kind: ServiceAccount, name: "system:serviceaccount:ci:robot"}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: north-prod, labels: {capsule.clastix.io/tenant: north}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-north, labels: {capsule.clastix.io/tenant: north}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: south-prod, labels: {capsule.clastix.io/tenant: south}}}
---
`

// renderSource returns the objects of an extension as JSON by ID, and the errors by instance.
func renderSource(t *testing.T, chart, values, input string) map[string]string {
	t.Helper()
	rendered, err := helmTemplate(t, chart, values)
	check(t, err)
	out := map[string]string{}
	for _, result := range renderTree(t, newRenderer(t), rendered+input) {
		out[result.Instance.Name] = fmt.Sprint(result.Err)
		for _, o := range result.Objects {
			out[o.ID().String()] = toJSON(t, o.Tree)
		}
	}
	return out
}

func vaultSourceValues(tenants string) string {
	return strings.Replace(vaultValues, "apiVersion: tenancy.zaentrum.io/v1alpha1", tenants, 1) + vaultSSOValues
}

func TestTenantSources_ShareOneConversion(t *testing.T) {
	if readFile(t, "argocd/files/tenants.gotmpl") != readFile(t, "vault-bootstrap/files/tenants.gotmpl") {
		t.Error("the copies of tenants.gotmpl differ")
	}
}

func TestTenantSources_Capsule(t *testing.T) {
	t.Parallel()
	const collected = `{apiVersion: capsule.clastix.io/v1beta2, kind: Tenant, metadata: {name: west, annotations: {argocd.zaentrum.io/enabled: "true"}},
 status: {owners: [{kind: Group, name: matched, clusterRoles: [admin]}]}}` + "\n---\n"
	for values, config := range map[string]string{
		"tenants: {source: capsule}": "",
		"tenants: {apiVersion: capsule.clastix.io/v1beta2, namespaceLabel: capsule.clastix.io/tenant}": argoConfig("{privileged: {namespaces: [^kube-]}}"),
	} {
		argo := renderSource(t, "argocd", values, capsuleTenants+collected+config)
		expect(t, argo["AppProject/north"], `"destinations":[{"namespace":"north-prod","server":"https://kubernetes.default.svc"}]`,
			`["north-leads"],"name":"north-owner"`, `["north-devs"],"name":"north-edit"`, `["ann"],"name":"north-view"`)
		expect(t, argo["AppProject/west"], `["matched"],"name":"west-owner"`)
		expect(t, argo["TemplateInstance/zae-argocd-south"], "the tenant has no members")
		expect(t, argo["TemplateInstance/zae-argocd-north"], `"annotations":{"templates.zaentrum.io/grant":"true"},"name"`)
	}
	vault := renderSource(t, "vault-bootstrap", vaultSourceValues("source: capsule"), capsuleTenants)
	expect(t, vault["JWTOIDCAuthEngineRole/north.sso-owners-groups"], "north-leads")
	expect(t, vault["TemplateInstance/zae-vault-south"], "the tenant has no members")
}

func TestTenantSources_Namespaces(t *testing.T) {
	t.Parallel()
	const tenants = `source: namespaces, namespaceLabel: team, members: {"*": {owners: {groups: ["{tenant}-admins"]}}, empty: {}}`
	var input strings.Builder
	for name, metadata := range map[string]string{
		"a-1": `labels: {team: a}, annotations: {argocd.zaentrum.io/source-repos: '["https://git.example.org/a"]'}`,
		"a-2": "labels: {team: a}", "other": "labels: {}", "blank": `labels: {team: ""}`, "e": "labels: {team: empty}", "u": "labels: {team: Not_Valid}",
		"b-1": `labels: {team: b}, annotations: {argocd.zaentrum.io/source-repos: '["one"]'}`,
		"b-2": `labels: {team: b}, annotations: {argocd.zaentrum.io/source-repos: '["two"]'}`,
	} {
		fmt.Fprintf(&input, "{apiVersion: v1, kind: Namespace, metadata: {name: %s, %s}}\n---\n", name, metadata)
	}
	argo := renderSource(t, "argocd", argoAlways+"\ntenants: {"+tenants+"}", input.String())
	expect(t, argo["AppProject/a"], `"a-1"`, `"a-2"`, `["a-admins"],"name":"a-owner"`, "git.example.org/a", `"metadata":{"name"`)
	expect(t, argo["zae-argocd-b"], "different values on the tenant's namespaces, such as b-2")
	expect(t, argo["TemplateInstance/zae-argocd-empty"], "the tenant has no members")
	expect(t, argo, `the tenant name "Not_Valid" is not a DNS label`)
	expect(t, []string{argo["zae-argocd-Not_Valid"], argo["zae-argocd-"]}, "[ ]")

	vault := renderSource(t, "vault-bootstrap", vaultSourceValues(tenants), input.String())
	expect(t, vault["JWTOIDCAuthEngineRole/a.sso-owners-groups"], "a-admins")
	expect(t, vault["ConfigMap/zae-vault-skipped-tenants"], "Not_Valid")
	for _, data := range []string{"Namespace/a", "SecretEngineMount/a-kv"} {
		expect(t, vault[data], `deletion-policy":"Orphan"`)
	}
	_, err := helmTemplate(t, "argocd", "tenants: {members: {a: {}}}")
	expect(t, err, "requires tenants.source=namespaces")
}

// installCapsuleCRD uses the real CRD if $ZAE_UPSTREAM_CRDS has it.
func (c *cluster) installCapsuleCRD() {
	crd := upstreamtest.Schemaless(schema.FromAPIVersionAndKind("capsule.clastix.io/v1beta2", "Tenant"))
	crd.Spec.Scope = apiextensionsv1.ClusterScoped
	if data, err := os.ReadFile(filepath.Join(os.Getenv("ZAE_UPSTREAM_CRDS"), "capsule", crd.Name+".yaml")); err == nil {
		c.Log("using the real CRD of Capsule")
		crd = &apiextensionsv1.CustomResourceDefinition{}
		check(c, yaml.Unmarshal(data, crd))
	} else {
		c.Log("counterpart: a schemaless CRD for Capsule; add capsule/ to ZAE_UPSTREAM_CRDS to use the real one")
	}
	_, err := envtest.InstallCRDs(c.config, envtest.CRDInstallOptions{CRDs: []*apiextensionsv1.CustomResourceDefinition{crd}, MaxTime: 2 * time.Minute})
	check(c, err)
}

// sync requests a sync of a new Application in a tenant's project. It returns the response and the stored operation. The
// revision is a commit, so that the server needs no repository.
func (s argoServer) sync(token, tenant string) string {
	s.Helper()
	s.apply(fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %s, namespace: argocd},
  spec: {project: %[1]s, destination: {server: "https://kubernetes.default.svc", namespace: %[1]s-prod},
    source: {repoURL: "https://127.0.0.1/app", path: ., targetRevision: %s}}}`, tenant, strings.Repeat("a", 40)))
	wait.For(s, func() error {
		return contains(s.request(http.MethodGet, s.session("member", "root"), "applications?name="+tenant), `"project":"`+tenant)
	})
	response := s.request(http.MethodPost, token, "applications/"+tenant+"/sync")
	app := argoProject(tenant)
	app.SetKind("Application")
	check(s, s.admin.Get(s.Context(), client.ObjectKeyFromObject(app), app))
	check(s, s.admin.Delete(s.Context(), app))
	if user, found, _ := unstructured.NestedString(app.Object, "operation", "initiatedBy", "username"); found {
		return "operation initiated by " + user
	}
	return "no operation: " + response
}

func TestArgoCD_RealServerWithCapsule(t *testing.T) {
	tier.Slow(t)
	program(t, "argocd")
	program(t, "redis-server")
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	c.installCapsuleCRD()
	c.apply(capsuleTenants)
	expect(t, c.zaeExtension("install argocd -y --set tenants.source=capsule"), "exit 0")
	wait.For(c, func() error { return contains(c.zaeExtension("list"), "3/3") })
	expect(t, runCommand(t, template.New, "", "status", "zae-argocd", "--kubeconfig", c.kubeconfig), "warning zaentrum/zae-argocd-south the tenant has no members")

	s := startArgoServer(c)
	owner := s.session("member", "north-leads")
	wait.For(c, func() error { return contains(s.canI(owner, "applications/sync", "north"), `"yes"`) })
	expect(t, s.canI(s.session("ann"), "applications/get", "north"), `"yes"`)
	expect(t, s.sync(s.session("ann"), "north"), "permission denied", "no operation")
	expect(t, s.sync(owner, "south"), "permission denied", "no operation")
	expect(t, s.sync(owner, "north"), "operation initiated by member")
	expect(t, s.sync(s.session("member", "root"), "south"), "operation initiated by member")

	t.Log("a former owner loses access")
	c.apply(strings.Replace(capsuleTenants, "north-leads", "successors", 1))
	wait.For(c, func() error { return contains(s.canI(owner, "applications/sync", "north"), `"no"`) })
	expect(t, c.zaeExtension("uninstall argocd -y"), "exit 0")
	c.awaitArgoTeardown()
}
