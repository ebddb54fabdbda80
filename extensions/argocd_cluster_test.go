package extensions_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/extension"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

const argoInstall = "install argocd --zae-tenancy "

// newArgoCluster returns a cluster with the tenants argo-a and argo-b. Only argo-b has on-delete-purge.
func newArgoCluster(t *testing.T) *cluster {
	t.Helper()
	c := newCluster(t)
	upstreamtest.InstallCRDs(t, c.config, "argo-cd")
	c.apply(readFile(t, "testdata/argocd-cluster.yaml"))
	return c
}

func (c *cluster) deleteArgoTenants() {
	for _, name := range []string{"argo-a", "argo-b"} {
		check(c, c.admin.Delete(c.Context(), &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "tenancy.zaentrum.io/v1alpha1", "kind": "Tenant", "metadata": map[string]any{"name": name},
		}}))
	}
}

func (c *cluster) zaeExtension(args string) string {
	return runCommand(c, extension.New, "", append(strings.Fields(args), "--kubeconfig", c.kubeconfig)...)
}

func argoProject(name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "argoproj.io/v1alpha1", "kind": "AppProject", "metadata": map[string]any{"name": name, "namespace": "argocd"},
	}}
}

// awaitProject waits until a project's spec, or the error from reading it, contains want.
func (c *cluster) awaitProject(name, want string) {
	c.Helper()
	wait.For(c, func() error {
		project := argoProject(name)
		err := c.admin.Get(c.Context(), client.ObjectKeyFromObject(project), project)
		return contains(fmt.Sprint(err, project.Object["spec"]), want)
	})
}

func TestArgoCD_FixturesPassCRDs(t *testing.T) {
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	files, err := filepath.Glob("testdata/argocd/*.golden.yaml")
	check(t, err)
	for _, file := range files {
		objects, err := template.DecodeFile(file, []byte(readFile(t, file)))
		check(t, err)
		for _, o := range objects {
			check(t, c.admin.Create(t.Context(), o.Unstructured(), client.DryRunAll, client.FieldValidation("Strict")))
		}
	}
}

func TestArgoCD_InstallAndUninstall(t *testing.T) {
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	expect(t, c.zaeExtension(argoInstall+"-y -n default --set tenants.kind=Team,argocd.namespace=absent,integrationConfig.name=absent"),
		"missing kind Team", "missing Namespace/absent", "missing IntegrationConfig/zaentrum/absent", "missing ServiceAccount/default/zae-templates", "exit 1")
	expect(t, c.zaeExtension(argoInstall+"-y --set scafolding.mode=Never"), "scaffolding.mode", "exit 2")
	expect(t, c.zaeExtension(argoInstall+"-y --set scaffolding.mode=never"), "OnAnnotation", "exit 1")
	expect(t, c.zaeExtension(argoInstall+"--dry-run"), "add TemplateInstance/zaentrum/zae-argocd", "exit 0")
	expect(t, c.zaeExtension(argoInstall), "--yes", "exit 2")
	expect(t, c.zaeExtension("uninstall argocd -y"), "not installed", "exit 3")

	expect(t, c.zaeExtension(argoInstall+"-y"), "plan: 9 add", "exit 0")
	wait.For(c, func() error { return contains(c.zaeExtension("list"), "3/3") })
	c.awaitProject("argo-a", "destinations:[map[namespace:argo-a-dev ")

	t.Log("an upgrade keeps the values, and Never still cleans up")
	expect(t, c.zaeExtension("install argocd -y --set scaffolding.mode=Never"), "0 add, 2 update", "exit 0")
	c.awaitProject("argo-b", "not found")
	c.await("zae-argocd-argo-a", "not found")
	expect(t, c.zaeExtension(argoInstall+"-y --reset-values"), "exit 0")
	wait.For(c, func() error { return contains(c.zaeExtension("list"), "3/3") })

	expect(t, c.zaeExtension("uninstall argocd -y"), "3 delete, 6 orphan", "exit 0")
	c.awaitProject("argo-b", "not found")
	c.awaitProject("argo-a", "argo-a-dev")
	expect(t, c.zaeExtension("list"), "argocd - not-installed 0/0")
	c.awaitArgoTeardown()
}

func (c *cluster) awaitArgoTeardown() {
	c.Helper()
	for _, name := range []string{"zae-argocd", "zae-argocd-project"} {
		wait.For(c, func() error {
			return contains(c.admin.Get(c.Context(), client.ObjectKey{Namespace: home, Name: name}, &templatesv1.Template{}), "not found")
		})
	}
}

func TestArgoCD_AdoptedProjectLosesItsAccess(t *testing.T) {
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	check(t, client.IgnoreNotFound(c.admin.Delete(t.Context(), argoProject("argo-b"))))
	c.apply(`{apiVersion: argoproj.io/v1alpha1, kind: AppProject,
  metadata: {name: argo-b, namespace: argocd, annotations: {templates.zaentrum.io/adopt: zaentrum/zae-argocd-argo-b}},
  spec: {sourceRepos: [legacy], sourceNamespaces: [legacy], destinations: [{server: legacy, namespace: legacy}],
    clusterResourceWhitelist: [{group: legacy, kind: Legacy}]}}`)
	expect(t, c.zaeExtension(argoInstall+"-y"), "exit 0")
	c.await("zae-argocd-argo-b", "Ready")
	project := argoProject("argo-b")
	check(t, c.admin.Get(t.Context(), client.ObjectKeyFromObject(project), project))
	if spec := fmt.Sprint(project.Object["spec"]); strings.Contains(spec, "legacy") {
		t.Errorf("the adopted project keeps its previous access: %s", spec)
	}
	expect(t, c.zaeExtension("uninstall argocd -y"), "exit 0")
	c.awaitArgoTeardown()
}

func TestArgoCD_FailedTenantLosesRemovedMembers(t *testing.T) {
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	applyTenant := func(repositories, owners string) {
		c.apply(fmt.Sprintf(`{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, spec: {accessControl: {owners: {users: [%s]}}},
  metadata: {name: argo-a, annotations: {argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io/source-repos: %q}}}`, owners, repositories))
	}
	applyTenant(`["https://git.example.org/a"]`, "rye, spelt, wheat")
	expect(t, c.zaeExtension(argoInstall+"-y"), "exit 0")
	c.awaitProject("argo-a", "groups:[rye spelt wheat admins]")

	applyTenant("https://git.example.org/a", "oat, spelt, wheat")
	c.await("zae-argocd-argo-a", "must be a JSON list")
	c.awaitProject("argo-a", "groups:[spelt wheat admins]")
	applyTenant("[]", `oat, spelt, "role:admin"`)
	c.await("zae-argocd-argo-a", "invalid user or group")
	c.awaitProject("argo-a", "groups:[spelt admins]")
	c.awaitProject("argo-a", "sourceRepos:[https://git.example.org/a]")

	applyTenant("[]", "oat, spelt")
	c.awaitProject("argo-a", "groups:[oat spelt admins]")

	c.apply(`{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, spec: {accessControl: {owners: {users: [oat, rye]}}},
  metadata: {name: argo-a, annotations: {argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io/sync-window: "[]"}}}`)
	c.await("zae-argocd-argo-a", "unknown annotation argocd.zaentrum.io/sync-window")
	c.awaitProject("argo-a", "groups:[oat admins]")
	c.await("zae-argocd-argo-b", "Ready")
	expect(t, c.zaeExtension("uninstall argocd -y"), "exit 0")
	c.awaitArgoTeardown()
}

func TestArgoCD_HelmUninstallFinishesTeardown(t *testing.T) {
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	c.helm("install", "zae-argocd", "./argocd", "-f", "argocd/zae-tenancy.yaml")
	wait.For(c, func() error { return contains(c.zaeExtension("list"), "3/3") })
	expect(t, c.zaeExtension("uninstall argocd -y"), "managed with Helm", "exit 1")
	c.helm("uninstall", "zae-argocd")
	c.awaitArgoTeardown()
	c.awaitProject("argo-b", "not found")
	c.awaitProject("argo-a", "argo-a-dev")
}
