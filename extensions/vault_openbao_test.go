package extensions_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/test/wait"
)

// realOperator is a vault-config-operator process that writes to one OpenBao server.
type realOperator struct {
	vaultCluster
	server vaultClient // logged in as the operator
}

// operatorEnv returns the environment that the capability catalog sets for vault-config-operator.
func operatorEnv(tb testing.TB) (env []string) {
	tb.Helper()
	catalog, err := capability.LoadCatalog("")
	check(tb, err)
	entry, _ := catalog.Get("vault-config-operator")
	variables, _ := entry.Values["env"].([]any)
	for _, v := range variables {
		env = append(env, fmt.Sprint(v.(map[string]any)["name"], "=", v.(map[string]any)["value"]))
	}
	return env
}

func TestVault_CatalogEnablesDriftDetection(t *testing.T) {
	expect(t, operatorEnv(t), "ENABLE_DRIFT_DETECTION=true", "SYNC_PERIOD_SECONDS=600")
}

// startRealOperator prepares the root namespace as docs/tenants/vault.md describes, and starts the operator.
func startRealOperator(c vaultCluster, root vaultClient) realOperator {
	policy := c.awaitObject("policy.hcl", vaultRef("v1", "ConfigMap", vaultRelease, "zae-vault-operator-policy"))
	root.must(http.MethodPut, "sys/auth/kubernetes", map[string]any{"type": "kubernetes"})
	root.must(http.MethodPut, "auth/kubernetes/config", map[string]any{
		"kubernetes_host": strings.TrimSuffix(c.config.Host, "/"), "kubernetes_ca_cert": string(c.config.CAData), "disable_local_ca_jwt": true,
	})
	root.must(http.MethodPut, "sys/policies/acl/zae-vault", map[string]any{"policy": policy["data"].(map[string]any)["policy.hcl"]})
	root.must(http.MethodPut, "auth/kubernetes/role/zae-vault", map[string]any{
		"token_policies": "zae-vault", "bound_service_account_names": vaultRelease, "bound_service_account_namespaces": vaultRelease,
	})
	server, err := root.login("kubernetes", "zae-vault", c.token(vaultRelease, vaultRelease))
	check(c, err)

	log, err := os.Create(filepath.Join(c.TempDir(), "operator.log"))
	check(c, err)
	cmd := exec.CommandContext(c.Context(), program(c, "vault-config-operator"),
		"--metrics-bind-address=0", "--health-probe-bind-address=0", "--zap-log-level=error", "--zap-stacktrace-level=panic")
	cmd.Env = append(operatorEnv(c), "SYNC_PERIOD_SECONDS=10", "ENABLE_WEBHOOKS=false", "KUBECONFIG="+c.kubeconfig)
	cmd.Stdout, cmd.Stderr = log, log
	check(c, cmd.Start())
	c.Cleanup(func() {
		_ = cmd.Wait() // the context kills it
		check(c, log.Close())
		if text := readFile(c, log.Name()); c.Failed() {
			c.Logf("vault-config-operator:\n%s", text[max(0, len(text)-4000):])
		}
	})
	return realOperator{c, server}
}

func (o realOperator) in(namespace string) vaultClient { return o.server.in(namespace) }

func (o realOperator) sync() {
	o.Helper()
	for _, kind := range append([]string{"Namespace"}, vaultKinds...) {
		wait.For(o, func() error {
			for _, u := range o.objects(kind) {
				if !isWritten(u) {
					return fmt.Errorf("%s/%s is not written: %v", kind, u.GetName(), u.Object["status"])
				}
			}
			return nil
		})
	}
	for _, u := range o.objects("Namespace") {
		o.in(u.GetName()).awaitMount(o.cluster, "kv")
	}
}

// isWritten reports whether the operator has written an object's spec, and would revoke it on deletion.
func isWritten(u unstructured.Unstructured) bool {
	deletedWithMount := strings.HasSuffix(u.GetKind(), "Config")
	if u.GetDeletionTimestamp() != nil || (len(u.GetFinalizers()) == 0 && !deletedWithMount) {
		return false
	}
	conditions, _ := vaultField(u.Object, "status.conditions").([]any)
	for _, c := range conditions {
		if c := c.(map[string]any); c["type"] == "ReconcileSuccessful" {
			return c["observedGeneration"] == u.GetGeneration()
		}
	}
	return false
}

// The operator watches all its kinds, so the directory vault-config-operator-crds next to it must hold all its CRDs.
func TestVault_OpenBao(t *testing.T) {
	program(t, "bao")
	crds := program(t, "vault-config-operator") + "-crds"
	c := vaultCluster{cluster: newCluster(t)}
	_, err := envtest.InstallCRDs(c.config, envtest.CRDInstallOptions{Paths: []string{crds}, ErrorIfPathMissing: true, MaxTime: 2 * time.Minute})
	check(t, err)
	root := startVault(c.cluster, "bao")
	s := installVaultScenario(t, c, fmt.Sprintf("vault: {address: %q, caCert: %q}", root.url, root.caCert))
	s.operator = startRealOperator(c, root)

	s.checkAccess()
	expect(t, root.must("LIST", "sys/namespaces", nil), "path:bank/", "path:shared/", "path:shop/")
	s.checkNamespaceIsolation()
	s.checkDocumentedLogin()
	s.checkRecreatedMount()
	s.checkReviewerRenewal()
	s.checkLastNamespace()
	s.checkDeletedTenant()
	s.checkUninstall()
}

func (s vaultScenario) checkNamespaceIsolation() {
	s.Log("a token for all of one tenant's secrets reads no other namespace")
	owner, err := s.provider.login(s.operator.in("shop"), "owners-groups", "bob@example.org", "shop-admins")
	check(s, err)
	owner.only("GET " + shopSecret)
	owner.in("").only("GET shop/"+shopSecret, "GET bank/"+bankSecret, "GET shared/"+sharedSecret, "GET secret/config")
	owner.in("bank").denied("GET " + bankSecret)
	owner.in("shared").denied("GET " + sharedSecret)

	s.Log("the operator can create a namespace, but not delete, lock or seal it")
	s.operator.in("").only("PUT sys/namespaces/shop", "DELETE sys/namespaces/shop", "PUT sys/namespaces/api-lock/lock/shop", "PUT sys/namespaces/shop/seal")
}

func (s vaultScenario) checkDocumentedLogin() {
	s.Log("the bao command needs only the workload's ConfigMap and token")
	cmd := exec.CommandContext(s.Context(), "sh", "-ec", `
		export VAULT_TOKEN=$("$BAO" write -field=token "auth/$VAULT_AUTH_PATH/login" role="$VAULT_ROLE" jwt="$JWT")
		"$BAO" kv put -mount="$VAULT_KV_MOUNT" "$VAULT_KV_PATH/database" password=from-the-cli`)
	cmd.Env = []string{"HOME=" + s.TempDir(), "BAO=" + program(s, "bao"), "JWT=" + s.token("shop-prod", "web")}
	for key, value := range s.awaitObject("VAULT_ADDR", vaultRef("v1", "ConfigMap", "shop-prod", "vault-config-web"))["data"].(map[string]any) {
		cmd.Env = append(cmd.Env, fmt.Sprint(key, "=", value))
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		s.Fatalf("%v\n%s", err, out)
	}
	expect(s, s.operator.in("shop").as(vaultRootToken).must(http.MethodGet, "kv/data/shop-prod/web/database", nil), "from-the-cli")
}

func (s vaultScenario) awaitShopLogin(want bool) {
	s.Helper()
	wait.For(s, func() error {
		err := s.loginAsShop("shop-prod", "web")
		return contains(fmt.Sprintf("succeeds: %t: %v", err == nil, err), fmt.Sprint("succeeds: ", want))
	})
}

func (s vaultScenario) checkRecreatedMount() {
	s.Log("access returns after an auth mount is deleted by hand")
	web := s.workload("shop-prod", "web", "VAULT_")
	web.only("GET " + shopSecret)
	check(s, s.admin.Delete(s.Context(), vaultRef(vaultAPI, "AuthEngineMount", vaultRelease, "shop")))
	wait.For(s, func() error { return contains(web.try("GET "+shopSecret), "403 Forbidden") }) // the mount's tokens are revoked with it
	s.awaitShopLogin(true)
	s.workload("shop-prod", "web", "VAULT_").only("GET " + shopSecret)
}

// Deleting the reviewer's ServiceAccount invalidates the token that OpenBao stores, as its expiry would.
func (s vaultScenario) checkReviewerRenewal() {
	s.Log("the token reviewer's token is renewed")
	check(s, s.admin.Delete(s.Context(), vaultRef("v1", "ServiceAccount", vaultRelease, "zae-vault-token-reviewer")))
	s.awaitShopLogin(false)
	expect(s, s.zaeExtension("install vault --yes"), "exit 0")
	s.awaitShopLogin(true)
	wait.For(s, func() error {
		_, err := s.operator.in("bank").login("kubernetes/bank", "bank.bank-prod.web", s.token("bank-prod", "web"))
		return err
	})
	for _, tenant := range []string{"shop", "bank"} {
		wait.For(s, func() error {
			_, err := s.operator.in("shared").login("kubernetes/"+tenant, tenant+"."+tenant+"-prod.web.shared", s.token(tenant+"-prod", "web"))
			return err
		})
	}
}

func (s vaultScenario) checkDeletedTenant() {
	s.Log("deleting a Tenant revokes its access, but OpenBao denies deleting its data")
	web, peer := s.workload("shop-prod", "web", "VAULT_"), s.workload("bank-prod", "web", "VAULT_SHARED_")
	web.only("GET " + shopSecret)
	peer.only("GET " + sharedSecret)
	check(s, s.admin.Delete(s.Context(), vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", "shop")))
	s.await("zae-vault-shop", "not found")
	web.denied("GET " + shopSecret)
	for kind, name := range map[string]string{"Namespace": "shop", "SecretEngineMount": "shop-kv"} {
		u := vaultRef(vaultAPI, kind, vaultRelease, name)
		expect(s, s.awaitObject("URL: DELETE", u), "deletionTimestamp", "permission denied")
		check(s, s.admin.Patch(s.Context(), u, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": null}}`))))
	}
	expect(s, web.as(vaultRootToken).must(http.MethodGet, shopSecret, nil), vaultSecret)

	s.Log("the other tenant loses only the shared secrets")
	wait.For(s, func() error { return contains(peer.try("GET "+sharedSecret), "403 Forbidden") })
	s.workload("bank-prod", "web", "VAULT_").only("GET " + bankSecret)
}
