package extensions_test

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// takenTenant is a tenant whose Vault namespace belongs to someone else.
const takenTenant = "taken"

func (s vaultScenario) checkRevocationsDespiteFailures() {
	s.Log("neither another tenant's conflict nor its own postpones a tenant's revocations")
	instance := func(name string) *unstructured.Unstructured {
		return vaultRef(templatesv1.GroupVersion.String(), templatesv1.KindTemplateInstance, home, name)
	}
	const connection = "connection: {address: 'https://vault.invalid'}, authentication: {path: kubernetes, role: theirs}"
	s.apply("{apiVersion: " + vaultAPI + ", kind: Policy, metadata: {name: shop.shop-prod.plain, namespace: zae-vault}, spec: {policy: '# theirs', " +
		strings.Replace(connection, "role:", "targetNamespace: shop, role:", 1) + "}}")
	s.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: vault-config-plain, namespace: shop-prod}}")
	s.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: plain, namespace: shop-prod, annotations: {vault.stakater.com/access: read}}}")
	s.await("zae-vault-shop", "Failed")
	s.awaitObject("child instances need attention: zae-vault-shop", instance(vaultRelease))
	s.apply("{apiVersion: " + vaultAPI + ", kind: Namespace, metadata: {name: taken, namespace: zae-vault}, spec: {name: taken, " + connection + "}}")
	s.apply(vaultTenant(takenTenant) + vaultNamespace("taken-prod", takenTenant))
	s.awaitObject("zae-vault-taken: requires", instance(vaultRelease))

	s.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: shop-prod}}")
	s.apply("{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {accessControl: {viewers: {users: [new@example.org]}}}}")
	s.awaitObject("new@example.org", vaultRef(vaultAPI, "JWTOIDCAuthEngineRole", vaultRelease, "shop.sso-viewers-users"))
	for _, kind := range []string{"Policy", "KubernetesAuthEngineRole"} {
		s.awaitObject("not found", vaultRef(vaultAPI, kind, vaultRelease, "shop.shop-prod.web"))
	}
	s.operator.sync()
	_, err := s.provider.login(s.operator.in("shop"), "viewers-users", "ada@example.org", "staff")
	expect(s, err, "does not match")
	_, err = s.provider.login(s.operator.in("shop"), "viewers-users", "new@example.org", "staff")
	check(s, err)
	expect(s, s.loginAsShop("shop-prod", "web"), "invalid role name")

	s.Log("a conflict grants no access to what it conflicts with")
	s.awaitObject("not found", instance("zae-vault-taken"))
	s.awaitObject("not found", vaultRef(vaultAPI, "SecretEngineMount", vaultRelease, "taken-kv"))
	s.awaitObject("not found", vaultRef(vaultAPI, "KubernetesAuthEngineRole", vaultRelease, "shop.shop-prod.plain"))

	check(s, s.admin.Delete(s.Context(), vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", takenTenant)))
	s.apply(vaultNamespace("taken-prod", ""))
	s.apply(readFile(s, vaultFixture))
	s.await(vaultRelease, "Ready")
	s.awaitObject("ada@example.org", vaultRef(vaultAPI, "JWTOIDCAuthEngineRole", vaultRelease, "shop.sso-viewers-users"))
	s.await("zae-vault-shop", "Ready")
	check(s, s.admin.Delete(s.Context(), vaultRef(vaultAPI, "Namespace", vaultRelease, takenTenant)))
	check(s, s.admin.Delete(s.Context(), vaultRef(vaultAPI, "Policy", vaultRelease, "shop.shop-prod.plain")))
	s.operator.sync()
}
