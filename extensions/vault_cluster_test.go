package extensions_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/testutil/upstreamtest"
)

const (
	vaultAPI     = "redhatcop.redhat.io/v1alpha1"
	vaultRelease = "zae-vault" // also the parent instance and the config namespace
	vaultFixture = "testdata/vault/sharing.yaml"
)

// vaultKinds are the kinds within a Vault namespace, in the order of their dependencies.
var vaultKinds = []string{
	"SecretEngineMount", "AuthEngineMount", "KubernetesAuthEngineConfig", "JWTOIDCAuthEngineConfig",
	"Policy", "KubernetesAuthEngineRole", "JWTOIDCAuthEngineRole",
}

// vaultCluster is a cluster with the extension and the objects of vaultFixture.
type vaultCluster struct {
	*cluster
	useHelm bool // instead of zae extension
}

func (c vaultCluster) install(values string) {
	c.Helper()
	file := filepath.Join(c.TempDir(), "values.yaml")
	check(c, os.WriteFile(file, []byte(vaultValues+values), 0o600))
	upstreamtest.InstallCRDs(c, c.config, "vault-config-operator")
	c.apply(readFile(c, vaultFixture))
	if c.useHelm {
		c.helm("install", vaultRelease, "./vault-bootstrap", "-f", file)
	} else {
		expect(c, c.zaeExtension("install vault --yes -f "+file), "exit 0")
	}
	c.await("zae-vault-shop", "Ready")
	c.await("zae-vault-bank", "Ready")
}

func (c vaultCluster) uninstall() {
	c.Helper()
	if c.useHelm {
		c.helm("uninstall", vaultRelease)
	} else {
		expect(c, c.zaeExtension("uninstall vault --yes"), "on cluster https://", "exit 0")
	}
	c.await(vaultRelease, "not found")
	for _, suffix := range []string{"", "-core", "-eso"} {
		c.awaitObject("not found", vaultRef(templates.GroupVersion.String(), "Template", home, vaultRelease+suffix))
	}
	check(c, c.admin.DeleteAllOf(c.Context(), vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", "")))
}

func vaultRef(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": namespace, "name": name},
	}}
}

// awaitObject reads u until it, or the error, contains want.
func (c vaultCluster) awaitObject(want string, u *unstructured.Unstructured) map[string]any {
	c.Helper()
	c.eventually(want, func() any {
		if err := c.admin.Get(c.Context(), client.ObjectKeyFromObject(u), u); err != nil {
			return err
		}
		return u.Object
	})
	return u.Object
}

func (c vaultCluster) objects(kind string) []unstructured.Unstructured {
	c.Helper()
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": vaultAPI, "kind": kind + "List"}}
	check(c, c.admin.List(c.Context(), list))
	return list.Items
}

func TestVault_Lifecycle(t *testing.T) {
	c := vaultCluster{newCluster(t), true}
	patch := func(text string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(text)) }
	// All optional fields are set, so that the CRDs validate them.
	c.install(`tenantValues: {sso: {issuer: "https://id.invalid"}, eso: {caCert: pem}, kubernetes: {caCert: pem, tokenReviewer: r, audience: vault}}`)

	t.Log("without the External Secrets CRDs, only the .eso child fails")
	c.await("zae-vault-bank.eso", "Failed")
	c.await("zae-vault-bank.eso", "external-secrets.io")
	c.await("zae-vault-bank", "Ready")
	c.await(vaultRelease, "Ready")
	upstreamtest.InstallCRDs(t, c.config, "external-secrets")
	c.await("zae-vault-bank.eso", "Ready")
	secret := vaultRef("external-secrets.io/v1", "ExternalSecret", "bank-prod", "site.orders")
	c.awaitObject("shop/bank/api/orders", secret)

	t.Log("the outputs report both conditions")
	check(t, c.admin.Status().Patch(t.Context(), vaultRef(vaultAPI, "Policy", vaultRelease, "bank.bank-prod.web"), patch(`{"status": {"conditions": [
		{"type": "ReconcileSuccessful", "status": "True", "reason": "R", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"},
		{"type": "ReconcileFailed", "status": "False", "reason": "R", "message": "sealed", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}`)))
	child := c.awaitObject("sealed", vaultRef(templates.GroupVersion.String(), "TemplateInstance", home, "zae-vault-bank"))
	expect(t, vaultField(child, "status.outputs.policyLastError"), "bank.bank-prod.web:sealed")
	expect(t, vaultField(child, "status.outputs.policyEverReconciled"), "bank.bank-prod.web:True")

	t.Log("a mount that stays in Terminating blocks neither revocation nor other tenants")
	mount := vaultRef(vaultAPI, "SecretEngineMount", vaultRelease, "shop-kv")
	check(t, c.admin.Patch(t.Context(), mount, patch(`{"metadata": {"finalizers": ["example.org/vault"]}}`)))
	check(t, c.admin.Delete(t.Context(), vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", "shop")))
	c.await("zae-vault-shop", "not found")
	c.awaitObject("deletionTimestamp", mount)
	c.apply(vaultTenant("late") + vaultNamespace("late-prod", "late"))
	c.await("zae-vault-late", "Ready")
	c.apply(vaultNamespace("late-prod", ""))
	c.await("zae-vault-late", "not found")

	t.Log("if its Tenant is recreated, other tenants are still added and pruned")
	c.apply(vaultTenant("shop") + vaultNamespace("late-prod", "late"))
	c.await("zae-vault-late", "Ready")
	c.apply(vaultNamespace("late-prod", ""))
	c.await(vaultRelease, "waiting for the deletion")
	c.await("zae-vault-late", "not found")
	check(t, c.admin.Patch(t.Context(), mount, patch(`{"metadata": {"finalizers": null}}`)))
	c.awaitObject("shop/bank/api/orders", secret)

	c.uninstall()
	c.awaitObject("not found", secret)
	c.awaitObject("uid", vaultRef("v1", "ServiceAccount", vaultRelease, vaultRelease))
	for _, kind := range append([]string{"Namespace"}, vaultKinds...) {
		if left := c.objects(kind); len(left) > 0 {
			t.Errorf("%d objects of kind %s remain after the uninstall", len(left), kind)
		}
	}
}

func TestVault_RealServer(t *testing.T) {
	program(t, "vault")
	c, provider := vaultCluster{cluster: newCluster(t)}, newVaultFakeProvider(t)
	c.apply(readFile(t, "../deploy/crds/services/services.zaentrum.io_capabilityrequests.yaml"))
	c.install(fmt.Sprintf(`eso: {enabled: false}
tenantValues: {sso: {issuer: %q}, kubernetes: {host: %q, caCert: %q, tokenReviewer: reviewer}}`,
		provider.url, strings.TrimSuffix(c.config.Host, "/"), c.config.CAData))
	c.apply(vaultAccount(vaultRelease, "reviewer", "") + `---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: vault-reviewer},
  roleRef: {kind: ClusterRole, name: "system:auth-delegator"}, subjects: [{kind: ServiceAccount, namespace: zae-vault, name: reviewer}]}`)
	o := &vaultFakeOperator{vaultCluster: c, servers: map[string]vaultClient{}}
	o.sync()
	const own, shared = "kv/data/shop-prod/web/db", "kv/data/shop/bank/api/orders"

	t.Log("a workload reaches only its own path")
	web := o.workload("shop-prod", "web", "VAULT_")
	web.only("PUT "+own, "PUT kv/data/shop-prod/web2/db", "PUT sys/policy/mine")
	web.only("GET "+own, "GET kv/data/shop-prod/plain/db", "PUT kv/destroy/shop-prod/web/db")
	web.only("LIST kv/metadata/shop-prod/web/", "LIST kv/metadata/shop-prod/", "DELETE kv/metadata/shop-prod/web/db")
	o.servers["bank"].as(vaultRootToken).only("PUT kv/data/bank-prod/web/database")
	o.workload("bank-prod", "web", "VAULT_").only("GET kv/data/bank-prod/web/database", "PUT kv/data/bank-prod/web/database")
	loginAs := func(namespace, name string) error {
		_, err := web.login("kubernetes/shop", "shop.shop-prod.web", o.token(namespace, name))
		return err
	}
	check(t, loginAs("shop-prod", "web"))
	expect(t, loginAs("bank-prod", "web"), "namespace not authorized")
	expect(t, loginAs("shop-prod", "plain"), "name not authorized")

	t.Log("sharing needs both sides")
	sender, recipient := o.workload("shop-prod", "web", "VAULT_SHARED_"), o.workload("bank-prod", "web", "VAULT_SHARED_")
	sender.only("PUT "+shared, "PUT kv/data/shop/other/x", "GET kv/data/bank/shop/x")
	recipient.only("GET "+shared, "PUT "+shared, "GET kv/data/shop/other/x")
	_, err := recipient.login("kubernetes/bank", "bank.bank-prod.web.shared", o.token("bank-prod", "batch"))
	expect(t, err, "name not authorized")

	t.Log("SSO roles match members literally")
	owner, err := provider.login(web, "owners-groups", "bob@example.org", "shop-admins")
	check(t, err)
	owner.only("DELETE kv/metadata/old", "PUT sys/policy/mine")
	viewer, err := provider.login(web, "viewers-users", "ada@example.org", "staff")
	check(t, err)
	viewer.only("GET "+own, "PUT "+own)
	for _, role := range []string{"owners-groups", "viewers-groups", "viewers-users"} {
		_, err = provider.login(web, role, "eve@example.org", "ab")
		expect(t, err, "does not match")
	}

	t.Log("the operator cannot delete data")
	o.servers["shop"].only("GET sys/mounts/kv/tune", "DELETE sys/mounts/kv", "GET "+own)
	expect(t, o.servers["shop"].must(http.MethodPut, "sys/capabilities-self", map[string]any{"path": "sys/namespaces/shop"}), "capabilities:[create read update]")

	t.Log("deleting the last namespace removes the grants and keeps the secrets")
	var namespace corev1.Namespace
	check(t, c.admin.Delete(t.Context(), vaultRef("v1", "Namespace", "", "shop-prod")))
	c.await("zae-vault-shop", "not found")
	o.sync()
	web.denied("GET " + own)
	sender.denied("PUT " + shared)
	recipient.only("GET " + shared)
	check(t, c.admin.Get(t.Context(), client.ObjectKey{Name: "shop-prod"}, &namespace))
	namespace.Spec.Finalizers = nil // the test cluster has no namespace controller
	check(t, c.admin.SubResource("finalize").Update(t.Context(), &namespace))
	c.awaitObject("not found", vaultRef("v1", "Namespace", "", "shop-prod"))
	c.apply(readFile(t, vaultFixture))
	c.await("zae-vault-shop", "Ready")
	o.sync()
	web = o.workload("shop-prod", "web", "VAULT_")
	expect(t, web.must(http.MethodGet, own, nil), vaultSecret)

	t.Log("so does an uninstall that orphans the data")
	expect(t, c.zaeExtension("install vault --yes --set dataDeletionPolicy=Orphan --set capabilities.request=true"), "vault policy write", "exit 0")
	request := vaultRef("services.zaentrum.io/v1alpha1", "CapabilityRequest", "", vaultRelease)
	c.awaitObject("[vault-config-operator]", request)
	for _, u := range append(c.objects("Namespace"), c.objects("SecretEngineMount")...) {
		c.awaitObject("deletion-policy:Orphan", &u)
	}
	c.uninstall()
	c.awaitObject("not found", request)
	o.sync()
	web.denied("GET " + own)
	expect(t, web.as(vaultRootToken).must(http.MethodGet, own, nil), vaultSecret)
}
