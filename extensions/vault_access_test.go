package extensions_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// The secrets that shop-prod/web and bank-prod/web own, and one that shop shares with bank.
const (
	shopSecret   = "kv/data/shop-prod/web/db"
	bankSecret   = "kv/data/bank-prod/web/database"
	sharedSecret = "kv/data/shop/bank/api/orders"
)

// vaultOperator writes the cluster's objects to Vault.
type vaultOperator interface {
	// sync returns when Vault reflects the objects.
	sync()
	// in returns a client for a Vault namespace, with the operator's policy.
	in(namespace string) vaultClient
}

// vaultScenario holds the checks that must pass with both Vault and OpenBao.
type vaultScenario struct {
	vaultCluster
	operator vaultOperator
	provider vaultFakeProvider
}

// installVaultScenario installs the extension for a Vault outside the cluster. The caller sets the operator.
func installVaultScenario(t *testing.T, c vaultCluster, values string) vaultScenario {
	t.Helper()
	s := vaultScenario{vaultCluster: c, provider: newVaultFakeProvider(t)}
	c.apply(readFile(t, "../deploy/crds/services/services.zaentrum.io_capabilityrequests.yaml"))
	c.install(fmt.Sprintf(`eso: {enabled: false}
tokenReviewer: {create: true}
tenantValues: {sso: {issuer: %q, caCert: %q}, kubernetes: {host: %q, caCert: %q}}
%s`, s.provider.url, s.provider.caCert, strings.TrimSuffix(c.config.Host, "/"), c.config.CAData, values))
	c.apply(`{apiVersion: v1, kind: Secret, metadata: {name: vault-oidc, namespace: zae-vault}, stringData: {client_id: vault, client_secret: test-only}}`)
	return s
}

func (c vaultCluster) token(namespace, name string) string {
	c.Helper()
	var request authenticationv1.TokenRequest
	account := &corev1.ServiceAccount{Namespace: namespace, Name: name}
	check(c, c.admin.SubResource("token").Create(c.Context(), account, &request))
	return request.Status.Token
}

// workload logs in as a ServiceAccount, with the namespace and role under a key prefix of its ConfigMap.
func (s vaultScenario) workload(namespace, name, prefix string) vaultClient {
	s.Helper()
	config := s.awaitObject(prefix, vaultRef("v1", "ConfigMap", namespace, "vault-config-"+name))
	get := func(key string) string { return fmt.Sprint(vaultField(config, "data."+key)) }
	v, err := s.operator.in(get(prefix+"NAMESPACE")).login(get("VAULT_AUTH_PATH"), get(prefix+"ROLE"), s.token(namespace, name))
	check(s, err)
	return v
}

// loginAsShop logs in to the role of shop-prod/web with the token of any ServiceAccount.
func (s vaultScenario) loginAsShop(namespace, name string) error {
	_, err := s.operator.in("shop").login("kubernetes/shop", "shop.shop-prod.web", s.token(namespace, name))
	return err
}

func (s vaultScenario) checkAccess() {
	s.operator.sync()

	s.Log("a workload reaches only its own path")
	web := s.workload("shop-prod", "web", "VAULT_")
	web.only("PUT "+shopSecret, "PUT kv/data/shop-prod/web2/db", "PUT sys/policy/mine")
	web.only("GET "+shopSecret, "GET kv/data/shop-prod/plain/db", "PUT kv/destroy/shop-prod/web/db")
	web.only("LIST kv/metadata/shop-prod/web/", "LIST kv/metadata/shop-prod/", "DELETE kv/metadata/shop-prod/web/db")
	s.operator.in("bank").as(vaultRootToken).only("PUT " + bankSecret)
	s.workload("bank-prod", "web", "VAULT_").only("GET "+bankSecret, "PUT "+bankSecret)
	check(s, s.loginAsShop("shop-prod", "web"))
	expect(s, s.loginAsShop("bank-prod", "web"), "namespace not authorized")
	expect(s, s.loginAsShop("shop-prod", "plain"), "name not authorized")

	s.Log("sharing needs both sides")
	sender, recipient := s.workload("shop-prod", "web", "VAULT_SHARED_"), s.workload("bank-prod", "web", "VAULT_SHARED_")
	sender.only("PUT "+sharedSecret, "PUT kv/data/shop/other/x", "GET kv/data/bank/shop/x")
	recipient.only("GET "+sharedSecret, "PUT "+sharedSecret, "GET kv/data/shop/other/x")
	_, err := recipient.login("kubernetes/bank", "bank.bank-prod.web.shared", s.token("bank-prod", "batch"))
	expect(s, err, "name not authorized")

	s.Log("SSO roles match members literally")
	owner, err := s.provider.login(web, "owners-groups", "bob@example.org", "shop-admins")
	check(s, err)
	owner.only("DELETE kv/metadata/old", "PUT sys/policy/mine")
	viewer, err := s.provider.login(web, "viewers-users", "ada@example.org", "staff")
	check(s, err)
	viewer.only("GET "+shopSecret, "PUT "+shopSecret)
	for _, role := range []string{"owners-groups", "viewers-groups", "viewers-users"} {
		_, err = s.provider.login(web, role, "eve@example.org", "ab")
		expect(s, err, "does not match")
	}

	s.Log("the operator can neither read nor delete data")
	s.operator.in("shop").only("GET sys/mounts/kv/tune", "DELETE sys/mounts/kv", "PUT sys/remount", "GET "+shopSecret)
}

// checkLastNamespace checks that deleting a tenant's last namespace removes its grants and keeps its secrets.
func (s vaultScenario) checkLastNamespace() {
	s.Log("deleting the last namespace removes the grants and keeps the secrets")
	web, sender := s.workload("shop-prod", "web", "VAULT_"), s.workload("shop-prod", "web", "VAULT_SHARED_")
	web.only("GET " + shopSecret)
	sender.only("PUT " + sharedSecret)
	check(s, s.admin.Delete(s.Context(), vaultRef("v1", "Namespace", "", "shop-prod")))
	s.await("zae-vault-shop", "not found")
	s.operator.sync()
	web.denied("GET " + shopSecret)
	sender.denied("PUT " + sharedSecret)
	s.workload("bank-prod", "web", "VAULT_SHARED_").only("GET " + sharedSecret)

	var namespace corev1.Namespace
	check(s, s.admin.Get(s.Context(), client.ObjectKey{Name: "shop-prod"}, &namespace))
	namespace.Spec.Finalizers = nil // the test cluster has no namespace controller
	check(s, s.admin.SubResource("finalize").Update(s.Context(), &namespace))
	s.awaitObject("not found", vaultRef("v1", "Namespace", "", "shop-prod"))
	s.apply(readFile(s, vaultFixture))
	s.await("zae-vault-shop", "Ready")
	s.operator.sync()
	expect(s, s.workload("shop-prod", "web", "VAULT_").must(http.MethodGet, shopSecret, nil), vaultSecret)
}

func (s vaultScenario) checkUninstall() {
	s.Log("an uninstall that orphans the data removes the grants and keeps the secrets")
	web := s.workload("bank-prod", "web", "VAULT_")
	web.only("GET " + bankSecret)
	expect(s, s.zaeExtension("install vault --yes --set dataDeletionPolicy=Orphan --set capabilities.request=true"), "vault policy write", "exit 0")
	request := vaultRef("services.zaentrum.io/v1alpha1", "CapabilityRequest", "", vaultRelease)
	s.awaitObject("[vault-config-operator]", request)
	for _, u := range append(s.objects("Namespace"), s.objects("SecretEngineMount")...) {
		s.awaitObject("deletion-policy:Orphan", &u)
	}
	s.uninstall()
	s.awaitObject("not found", request)
	s.operator.sync()
	web.denied("GET " + bankSecret)
	expect(s, web.as(vaultRootToken).must(http.MethodGet, bankSecret, nil), vaultSecret)
	s.deleteData()
}

func TestVault_LargestTenantLosesAccessWithoutAnApproval(t *testing.T) {
	program(t, "vault")
	s := installVaultScenario(t, vaultCluster{cluster: newCluster(t)}, "")
	s.operator = &vaultFakeOperator{vaultCluster: s.vaultCluster, servers: map[string]vaultClient{}}
	for i := range 6 {
		name := fmt.Sprint("worker-", i)
		s.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: " + name + ", namespace: shop-prod, annotations: {vault.stakater.com/access: read}}}")
		defer func() { check(t, s.admin.Delete(t.Context(), vaultRef("v1", "ServiceAccount", "shop-prod", name))) }()
		s.awaitObject("uid", vaultRef(vaultAPI, "KubernetesAuthEngineRole", vaultRelease, "shop.shop-prod."+name))
	}
	s.await("zae-vault-shop", "Ready")
	s.operator.sync()
	web := s.workload("shop-prod", "web", "VAULT_")
	web.only("PUT " + shopSecret)

	check(t, s.admin.Delete(t.Context(), vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", "shop")))
	s.await(vaultRelease, "needs approval")
	s.await("zae-vault-shop", "after an approval")
	s.awaitObject("not found", vaultRef(vaultAPI, "AuthEngineMount", vaultRelease, "shop"))
	s.operator.sync()
	web.denied("GET " + shopSecret)
	expect(t, s.loginAsShop("shop-prod", "web"), "403 Forbidden")
	s.awaitObject("uid", vaultRef(vaultAPI, "SecretEngineMount", vaultRelease, "shop-kv"))

	t.Log("a revert restores the login, and the secret is still there")
	s.apply(readFile(t, vaultFixture))
	s.await("zae-vault-shop", "Ready")
	s.operator.sync()
	expect(t, s.workload("shop-prod", "web", "VAULT_").must(http.MethodGet, shopSecret, nil), vaultSecret)

	t.Log("an uninstall predicts and keeps the data of a marked instance")
	root := vaultRef(templatesv1.GroupVersion.String(), templatesv1.KindTemplateInstance, home, vaultRelease)
	expect(t, s.zaeExtension("uninstall vault --dry-run"), "Data at risk", "SecretEngineMount/zae-vault/shop-kv")
	mark := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"annotations": {"example.org/synced": "true"}}}`))
	check(t, s.admin.Patch(t.Context(), root, mark, client.FieldOwner("argocd-controller")))
	plan := s.zaeExtension("uninstall vault --dry-run")
	expect(t, plan, "Their secrets are kept, because Argo CD manages instance zae-vault.")
	if strings.Contains(plan, "Data at risk") {
		t.Errorf("the plan lists kept data:\n%s", plan)
	}
	s.uninstall()
	s.awaitObject(templatesv1.LabelKept, vaultRef(vaultAPI, "SecretEngineMount", vaultRelease, "shop-kv"))
	s.deleteData()
}

func TestVault_RealServer(t *testing.T) {
	program(t, "vault")
	s := installVaultScenario(t, vaultCluster{cluster: newCluster(t)}, "")
	s.operator = &vaultFakeOperator{vaultCluster: s.vaultCluster, servers: map[string]vaultClient{}}
	s.checkAccess()
	expect(t, s.operator.in("shop").must(http.MethodPut, "sys/capabilities-self", map[string]any{"path": "sys/namespaces/shop"}), "capabilities:[create read update]")
	s.checkRevocationsDespiteFailures()
	s.checkLastNamespace()
	s.checkUninstall()
}
