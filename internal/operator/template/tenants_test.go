package template

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

var (
	tenantKind      = schema.FromAPIVersionAndKind("tenantoperator.stakater.com/v1beta3", "Tenant")
	integrationKind = schema.FromAPIVersionAndKind("tenantoperator.stakater.com/v1beta1", "IntegrationConfig")
)

// useTenants installs the sources of testdata/projects.yaml. They are cluster-wide, so only one test may use them.
func (f *fixture) useTenants(tenants []string, namespacesEach int) {
	f.useProjects()
	f.grant("", readVerbs, "namespaces", "tenants."+tenantKind.Group, "integrationconfigs."+tenantKind.Group)
	f.apply(crd(tenantKind, "Cluster"))
	f.apply(crd(integrationKind, "Namespaced"))
	f.addNamespace("multi-tenant-operator", "")
	f.apply(`{apiVersion: tenantoperator.stakater.com/v1beta1, kind: IntegrationConfig,
  metadata: {name: tenant-operator-config, namespace: multi-tenant-operator}, spec: {accessControl: {privileged: {namespaces: ["^infra-"]}}}}`)
	for _, tenant := range tenants {
		f.addTenant(tenant, "true")
		for _, namespace := range numbered(tenant+"-", namespacesEach) {
			f.addNamespace(namespace, tenant)
		}
	}
}

func (f *fixture) addTenant(name, purge string) {
	f.apply(fmt.Sprintf(`{apiVersion: tenantoperator.stakater.com/v1beta3, kind: Tenant, metadata: {name: %s, annotations: {purge: %q}},
  spec: {accessControl: {owners: {groups: [%[1]s-owners]}}}}`, name, purge))
}

func (f *fixture) addNamespace(name, tenant string) {
	f.apply(fmt.Sprintf(`{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {stakater.com/tenant: %q}}}`, name, tenant))
}

func (f *fixture) awaitDestinations(tenant string, n int) {
	f.Helper()
	wait.For(f, func() error {
		return wait.Equal("destinations", len(object.Items(f.field(projectKind, tenant, "spec", "destinations"))), n)
	})
}

func TestTenants_Lifecycle(t *testing.T) {
	f := newFixture(t)
	tenants := numbered(f.ns+"-", tier.Pick(11, 100))
	acme, sibling := tenants[0], tenants[1]
	f.useTenants(tenants, 1)
	f.addNamespace("infra-logs", acme)
	var accepted journal // the API server refuses to watch a new kind until its own cache is ready
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		response, err := next.RoundTrip(r)
		if err == nil && response.StatusCode != http.StatusTooManyRequests {
			fmt.Fprint(&accepted, r.URL.RequestURI())
		}
		return response, err
	})
	stop := f.start()
	f.apply(f.file("testdata/projects.yaml"))
	for _, name := range append([]string{"parent"}, tenants...) {
		f.await(name, "Ready")
	}
	f.awaitDestinations(acme, 1)

	t.Log("each source and each rendered kind has one watch")
	wait.For(f, func() error { return wait.Equal("conditions", len(f.await("parent", "Ready").Conditions), 1) })
	f.idle()
	requests := accepted.take()
	for _, resource := range []string{"tenants", "namespaces", "integrationconfigs", "appprojects"} {
		f.equal(len(matching(requests, "/"+resource+"?", "watch=true")), 1)
	}
	f.equal(f.metric("zae_template_watches", ""), 5)

	t.Log("a namespace event rewrites only its tenant's child, while the parent is Reconciling")
	f.addNamespace(acme+"-new", acme)
	f.awaitDestinations(acme, 2)
	f.await(acme, "Ready")
	wait.For(f, func() error { return wait.Equal("conditions", len(f.await("parent", "Ready").Conditions), 1) })
	writes := matching(f.idle(), "PATCH")
	f.equal(len(matching(writes, "/parent/status")), 2)
	f.equal(len(writes), len(matching(writes, "/"+acme))+2)

	t.Log("a restart writes nothing")
	f.await(acme, "Ready")
	stop()
	f.requests.take()
	f.start()
	wait.For(f, func() error { return wait.Equal("watches", f.metric("zae_template_watches", ""), 5) })
	f.equal(matching(f.idle(), "PATCH"), "[]")

	t.Log("a broken child affects no sibling")
	f.addTenant(acme, "True")
	f.await(acme, "Failed", `on-delete-purge must be exactly "true" or "false", got "True"`)
	f.addNamespace(sibling+"-new", sibling)
	f.awaitDestinations(sibling, 2)
	f.equal(f.owned(projectKind), tenants)

	t.Log("an orphan keeps its content and is taken back")
	f.addTenant(acme, "false")
	f.await(acme, "Ready")
	uid, spec := f.field(projectKind, acme, "metadata", "uid"), f.field(projectKind, acme, "spec")
	f.must(f.delete(tenantKind, acme))
	f.awaitGone(instanceKind, acme)
	f.equal(f.owned(projectKind), tenants[1:])
	f.equal(f.field(projectKind, acme, "spec"), spec)
	f.addTenant(acme, "true")
	f.await(acme, "Ready")
	f.equal(f.field(projectKind, acme, "metadata", "uid"), uid)

	t.Log("a parent that renders nothing is held")
	f.must(f.patch(templateKind, "parent", `spec: {gotemplate: "# nothing"}`))
	f.equal(f.await("parent", "needs approval").HeldPrune.Count, len(tenants))
	f.equal(f.owned(instanceKind), tenants)

	t.Log("teardown needs neither the sources nor their CRDs")
	for _, name := range []string{"integrationconfigs." + tenantKind.Group, "tenants." + tenantKind.Group} {
		f.must(f.delete(crdKind, name))
		f.awaitGone(crdKind, name)
	}
	f.await("parent", "Failed")
	f.must(f.delete(instanceKind, "parent"))
	f.awaitGone(instanceKind, "parent")
	f.equal(len(f.list(projectKind))+len(f.list(instanceKind)), 0)
	wait.For(f, func() error { return wait.Equal("watches", f.metric("zae_template_watches", ""), 0) })
}

func TestHelm_OneDownloadAndTeardownWithoutRegistry(t *testing.T) {
	f := newFixture(t)
	registry := charttest.Serve(t)
	registry.Push("testdata/chart")
	f.registries = []string{registry.Host}
	f.grant("", readVerbs, "namespaces", "serviceaccounts")
	stop := f.start()
	f.apply(strings.ReplaceAll(f.file("testdata/helm.yaml"), "$REGISTRY", registry.Host))
	children := numbered("t", tier.Pick(5, 1000))
	f.instance("parent", literal(children[0]))
	f.await(children[0], "Failed", "matches no namespace")
	f.addNamespace("$NS-apps", "$NS")
	f.await(children[0], "Ready")
	f.apply(`{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: $NS-apps}}`)
	f.awaitField("web;", configMapKind, children[0], "data", "accounts")

	f.instance("parent", literal(children...))
	for _, name := range children {
		f.await(name, "Ready")
	}
	f.equal(f.metric("zae_chart_fetches_total", "downloaded"), 1)
	f.equal(f.metric("zae_template_watches", ""), 4)

	stop()
	registry.Close()
	f.must(f.delete(templateKind, "child"))
	f.must(f.patch(templateKind, "child", "metadata: {finalizers: null}"))
	f.must(f.delete(instanceKind, "parent"))
	f.start() // with an empty chart cache
	// Each child has its own timeout, in the order of deletion.
	for _, name := range slices.Backward(slices.Sorted(slices.Values(children))) {
		f.awaitGone(instanceKind, name)
	}
	f.awaitGone(instanceKind, "parent")
	f.equal(len(f.list(configMapKind))+len(f.list(instanceKind)), 0)
}

func TestTutorial_WorksWithItsOwnRole(t *testing.T) {
	f := newFixture(t)
	// Namespaces outlive a test, so each run has its own, and its own label to select them.
	unique := strings.NewReplacer(
		"namespace: zaentrum", "namespace: $NS",
		"name: acme-", "name: $NS-acme-",
		"name: globex-", "name: $NS-globex-",
		"example.zaentrum.io/tenant", "example.zaentrum.io/$NS",
	)
	for _, name := range []string{"rbac", "tenants", "templates"} {
		f.apply(unique.Replace(f.file("../../../examples/templates/" + name + ".yaml")))
	}
	// Stands in for role aggregation, which needs the controller manager.
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: $NS},
  roleRef: {kind: ClusterRole, name: zae-templates-example}, subjects: [{kind: ServiceAccount, name: zae-templates, namespace: $NS}]}`)
	f.start()
	f.await("tenants", "Ready", "2 objects")
	for _, child := range f.owned(instanceKind) {
		f.await(child, "Ready")
	}
	f.idle()
}
