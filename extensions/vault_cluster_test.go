package extensions_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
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

// valuesFlags returns the flags that set vaultValues, and then values.
func (c vaultCluster) valuesFlags(values string) (flags string) {
	c.Helper()
	for _, text := range []string{vaultValues, values} {
		file := filepath.Join(c.TempDir(), "values.yaml")
		check(c, os.WriteFile(file, []byte(text), 0o600))
		flags += " -f " + file
	}
	return flags
}

func (c vaultCluster) install(values string) {
	c.Helper()
	upstreamtest.InstallCRDs(c, c.config, "vault-config-operator")
	c.apply(readFile(c, vaultFixture))
	if c.useHelm {
		c.helm(strings.Fields("install zae-vault ./vault-bootstrap" + c.valuesFlags(values))...)
	} else {
		expect(c, c.zaeExtension("install vault --yes"+c.valuesFlags(values)), "exit 0")
	}
	c.await("zae-vault-shop", "Ready")
	c.await("zae-vault-bank", "Ready")
}

func (c vaultCluster) uninstall() {
	c.Helper()
	if c.useHelm {
		root := vaultRef(templatesv1.GroupVersion.String(), templatesv1.KindTemplateInstance, home, vaultRelease)
		optOut := []byte(`{"metadata": {"annotations": {"zaentrum.io/keep-data": "false"}}}`) // otherwise Helm's deletion is a prune
		check(c, c.admin.Patch(c.Context(), root, client.RawPatch(types.MergePatchType, optOut)))
		c.helm("uninstall", vaultRelease)
	} else {
		expect(c, c.zaeExtension("uninstall vault --yes"), "on cluster https://", "exit 0")
	}
	c.await(vaultRelease, "not found")
	for _, suffix := range []string{"", "-core", "-eso"} {
		c.awaitObject("not found", vaultRef(templatesv1.GroupVersion.String(), "Template", home, vaultRelease+suffix))
	}
	check(c, c.admin.DeleteAllOf(c.Context(), vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", "")))
}

// deleteData deletes the Namespace and SecretEngineMount objects that an uninstall has left.
func (c vaultCluster) deleteData() {
	c.Helper()
	for _, u := range append(c.objects("Namespace"), c.objects("SecretEngineMount")...) {
		check(c, c.admin.Delete(c.Context(), &u))
		check(c, client.IgnoreNotFound(c.admin.Patch(c.Context(), &u, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": null}}`)))))
	}
}

func vaultRef(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": namespace, "name": name},
	}}
}

// awaitObject reads u until it, or the error, contains want.
func (c vaultCluster) awaitObject(want string, u *unstructured.Unstructured) map[string]any {
	c.Helper()
	wait.For(c, func() error {
		if err := c.admin.Get(c.Context(), client.ObjectKeyFromObject(u), u); err != nil {
			return contains(err, want)
		}
		return contains(u.Object, want)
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
	c.install(`vault: {caCert: "-----BEGIN CERTIFICATE-----"}
tenantValues:
  sso: {issuer: "https://id.invalid", caCert: "-----BEGIN CERTIFICATE-----"}
  kubernetes: {caCert: pem, tokenReviewer: r, audience: vault}`)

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
	child := c.awaitObject("sealed", vaultRef(templatesv1.GroupVersion.String(), "TemplateInstance", home, "zae-vault-bank"))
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

func TestVault_LosingTheLastNamespaceKeepsData(t *testing.T) {
	c := vaultCluster{newCluster(t), true}
	c.install(`{dataDeletionPolicy: Delete, eso: {enabled: false}, tenants: {source: namespaces}}`)
	data := []*unstructured.Unstructured{vaultRef(vaultAPI, "Namespace", vaultRelease, "bank"), vaultRef(vaultAPI, "SecretEngineMount", vaultRelease, "bank-kv")}
	var before []string
	for _, u := range data {
		c.awaitObject(templatesv1.LabelOwner, u)
		before = append(before, "uid:"+string(u.GetUID()))
	}
	c.apply(vaultNamespace("bank-prod", ""))
	c.await("zae-vault-bank", "not found")
	c.await(vaultRelease, "Ready")
	c.apply(vaultNamespace("bank-prod", "bank"))
	c.await("zae-vault-bank", "Ready")
	for i, u := range data {
		expect(t, c.awaitObject(templatesv1.LabelOwner, u), before[i])
	}
	c.uninstall()
	c.deleteData()
}

func TestVault_OldCRDs(t *testing.T) {
	c := vaultCluster{newCluster(t), true}
	upstreamtest.InstallCRDs(t, c.config, "vault-config-operator")
	defer upstreamtest.InstallCRDs(t, c.config, "vault-config-operator")
	old := upstreamtest.Schemaless(schema.FromAPIVersionAndKind(vaultAPI, "SecretEngineMount"))
	old.Spec.Versions[0].Schema = &apiextensionsv1.CustomResourceValidation{}
	check(t, yaml.Unmarshal([]byte(`openAPIV3Schema:
  type: object
  properties:
    spec:
      type: object
      properties:
        name: &text {type: string}
        type: *text
        connection: &any {type: object, x-kubernetes-preserve-unknown-fields: true}
        options: *any
        config: *any
        authentication: {type: object, properties: {path: *text, role: *text, serviceAccount: *any}}`), old.Spec.Versions[0].Schema))
	_, err := envtest.InstallCRDs(c.config, envtest.CRDInstallOptions{CRDs: []*apiextensionsv1.CustomResourceDefinition{old}})
	check(t, err)

	t.Log("zae names the field and the version, and installs nothing")
	expect(t, c.zaeExtension("install vault --yes"+c.valuesFlags("{}")),
		"missing field spec.authentication.targetNamespace of SecretEngineMount: apply the CRDs of vault-config-operator v1.0.3 or later", "exit 1")
	expect(t, c.zaeExtension("list"), "vault - not-installed")

	t.Log("after helm install, the instance names the field, and recovers with the new CRDs")
	c.helm(strings.Fields("install zae-vault ./vault-bootstrap" + c.valuesFlags("{}"))...)
	c.await(vaultRelease, "spec.authentication.targetNamespace")
	upstreamtest.InstallCRDs(t, c.config, "vault-config-operator")
	c.await(vaultRelease, "Ready")
	c.uninstall()
}

func TestVault_WarnsWithoutDriftDetection(t *testing.T) {
	c := vaultCluster{cluster: newCluster(t)}
	upstreamtest.InstallCRDs(t, c.config, "vault-config-operator")
	for value, want := range map[string]bool{"false": true, "true": false} {
		c.apply(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: operator, labels: {app.kubernetes.io/name: vault-config-operator}},
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},
    spec: {containers: [{name: manager, image: example, env: [{name: ENABLE_DRIFT_DETECTION, value: "` + value + `"}]}]}}}}`)
		out := c.zaeExtension("install vault --dry-run" + c.valuesFlags("{}"))
		expect(t, out, "exit 0")
		if got := strings.Contains(out, "warning: Deployment zaentrum/operator does not set ENABLE_DRIFT_DETECTION=true"); got != want {
			t.Errorf("ENABLE_DRIFT_DETECTION=%s: warning = %t, want %t in:\n%s", value, got, want, out)
		}
	}
	check(t, c.admin.Delete(t.Context(), vaultRef("apps/v1", "Deployment", home, "operator")))
}
