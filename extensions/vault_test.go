package extensions_test

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/template"
)

const (
	vaultPrefix = "vault.stakater.com/"
	vaultValues = `
vault: {address: "https://vault.invalid", reservedNamespaces: [legacy]}
tenantChart: {registry: "oci://registry.invalid/charts"}
tenants: {apiVersion: tenancy.zaentrum.io/v1alpha1}
`
	vaultSSOValues = "tenantValues: {sso: {issuer: 'https://id.invalid'}}\n"
)

func vaultField(object map[string]any, path string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(object, strings.Split(path, ".")...)
	return value
}

func vaultTenant(name string) string {
	return fmt.Sprintf("---\n{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, metadata: {name: %q}}\n", name)
}

func vaultNamespace(name, tenant string) string {
	return fmt.Sprintf("---\n{apiVersion: v1, kind: Namespace, metadata: {name: %q, labels: {stakater.com/tenant: %q}}}\n", name, tenant)
}

// vaultAccount returns a ServiceAccount. The annotations are flow-style YAML in which @ is the prefix.
func vaultAccount(namespace, name, annotations string) string {
	return fmt.Sprintf("---\n{apiVersion: v1, kind: ServiceAccount, metadata: {namespace: %q, name: %q, annotations: {%s}}}\n",
		namespace, name, strings.ReplaceAll(annotations, "@", vaultPrefix))
}

func vaultDeployment(namespace, name, annotations, pod string) string {
	return strings.ReplaceAll(fmt.Sprintf(
		"---\n{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: %q, name: %q, annotations: {%s}}, spec: {template: {%s}}}\n",
		namespace, name, annotations, pod), "@", vaultPrefix)
}

// vaultRender returns the objects of all instances, none of which may fail.
func vaultRender(t *testing.T, r template.Renderer, input string) (objects []*unstructured.Unstructured) {
	t.Helper()
	for _, result := range renderTree(t, r, input) {
		check(t, result.Err)
		for _, o := range result.Objects {
			objects = append(objects, o.Unstructured())
		}
	}
	return objects
}

func TestVault_Fixtures(t *testing.T) {
	checkFixtures(t, "vault-bootstrap", vaultValues+vaultSSOValues, "testdata/vault", "--chart", "vault-tenant")
}

func TestVault_InstallGuards(t *testing.T) {
	cases := map[string]string{
		"tenantChart: {registry: 'oci://registry.invalid'}":                       "vault.address is required",
		"vault: {address: 'https://vault.invalid'}":                               "tenantChart.registry is required",
		strings.Replace(vaultValues, "{registry", "{version: 9.0.0, registry", 1): "tenantChart.version must be",
		vaultValues + "tenantValues: {ssoo: {}}":                                  "tenantValues.ssoo is unknown",
		vaultValues + "tenantValues: {sso: {url: x}}":                             "url",
		strings.Replace(vaultValues, "{address", "{caCert: ca.pem, address", 1):   "caCert",
		vaultValues + "dataDeletionPolicy: orphan":                                "dataDeletionPolicy",
	}
	for key := range strings.FieldsSeq("component tenant knownTenants accessControl serviceAccounts deployments bootstrap") {
		cases[vaultValues+"tenantValues: {"+key+": x}"] = "tenantValues." + key + " collides"
	}
	for values, want := range cases {
		_, err := helmTemplate(t, "vault-bootstrap", values)
		expect(t, err, want)
	}
	_, err := helmTemplate(t, "vault-tenant", "bootstrap: {version: 9.0.0}")
	expect(t, err, "but the bootstrap chart has 9.0.0")
}

// The template controller caches a chart by its version, so a published version must never change.
func TestVault_ChangedTenantChartHasNewVersion(t *testing.T) {
	const file = "testdata/vault-tenant.sum"
	hash := sha256.New()
	check(t, filepath.WalkDir("vault-tenant", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			hash.Write([]byte(readFile(t, path)))
		}
		return err
	}))
	_, version, _ := strings.Cut(readFile(t, "vault-tenant/Chart.yaml"), "\nversion: ")
	if want := fmt.Sprintf("%s %x\n", strings.TrimSpace(version), hash.Sum(nil)); readFile(t, file) != want {
		t.Errorf("the tenant chart has changed: unless its version is unreleased, raise that of both Vault charts; then write this to %s:\n%s", file, want)
	}
}

func TestVault_OptionalValues(t *testing.T) {
	const ca = "-----BEGIN CERTIFICATE-----"
	withCA := strings.Replace(vaultValues, "{address", "{caCert: '"+ca+"', address", 1)
	renderer := newRenderer(t)
	for values, want := range map[string][]string{
		withCA: {`"caBundle":"` + base64.StdEncoding.EncodeToString([]byte(ca)), `"VAULT_CACERT_BYTES":"` + ca, `"tlsSecret":{"name":"zae-vault-ca"}`},
		withCA + "tenantValues: {eso: {caCert: own}}": {`"caBundle":"b3du"`},
		vaultValues + "tokenReviewer: {create: true}": {`"tokenReviewerServiceAccount":{"name":"zae-vault-token-reviewer"}`, "system:auth-delegator"},
		vaultValues + "tokenReviewer: {create: true}\ntenantValues: {kubernetes: {tokenReviewer: own}}": {
			`"tokenReviewerServiceAccount":{"name":"own"}`, `{"kind":"ServiceAccount","name":"own","namespace":"zae-vault"}`,
		},
		// The values of a release of version 0.1.0, as helm upgrade --reuse-values passes them.
		strings.Replace(vaultValues, "{registry", "{version: 0.1.0, registry", 1) + "tokenReviewer: null": {`"name":"vault-tenant","url":"oci://registry.invalid/charts","version":"0.3.0"`},
	} {
		bootstrap, err := helmTemplate(t, "vault-bootstrap", values)
		check(t, err)
		input := bootstrap + vaultTenant("shop") + vaultNamespace("prod", "shop") +
			vaultAccount("prod", "default", "@access: read") + vaultDeployment("prod", "site", "@secrets: db=db", "")
		expect(t, bootstrap+toJSON(t, vaultRender(t, renderer, input)), want...)
	}
}

func TestVault_RequestsCapabilities(t *testing.T) {
	for eso, want := range map[bool]string{true: `["vault-config-operator","external-secrets"]`, false: `["vault-config-operator"]`} {
		rendered, err := helmTemplate(t, "vault-bootstrap", fmt.Sprintf("%scapabilities: {request: true}\neso: {enabled: %t}", vaultValues, eso))
		check(t, err)
		expect(t, rendered, "CapabilityRequest", want)
	}
}

func TestVault_MistakeYieldsOnlyAnErrorConfigMap(t *testing.T) {
	const ns = "$NS"
	long := strings.Repeat("a", 253)
	app := func(name, annotations, pod string) string {
		return vaultAccount(ns, "default", "@access: read") + vaultDeployment(ns, name, annotations, pod)
	}
	cases := []struct{ input, want string }{
		{vaultAccount(ns, "bad", "@access: Read"), `must be "read" or "write", got "Read"`},
		{vaultAccount(ns, "bad", "@read-from: bank"), `must be "read" or "write", got ""`},
		{vaultAccount(ns, "bad", "@access: read, @role: bank"), "unknown annotation " + vaultPrefix + "role"},
		{vaultAccount(ns, "bad.error", "@access: read"), "no dots"},
		{vaultAccount(ns, long, "@access: read"), "at most 63 characters"},
		{vaultAccount(ns, "bad", "@access: read, @share-with: bank"), "requires write access"},
		{vaultAccount(ns, "bad", "@access: read, @read-from: 'bank,+'"), `"+" is not the name of another tenant`},
		{vaultAccount(ns, "bad", "@access: read, @read-from: shop"), `"shop" is not the name of another tenant`},
		{vaultAccount(ns, "bad", "@access: read, @read-from: '"+strings.Repeat("bank,", 100)+"bank'"), "more than 100 entries"},
		{vaultDeployment(ns, "bad", "@secrets: a=b", ""), "ServiceAccount default has no Vault access"},
		{vaultAccount(ns, "default", "@access: all") + vaultDeployment(ns, "bad", "@secrets: a=b", ""), "has no Vault access"},
		{app("bad", "@secrets: a=b, @secret: c", ""), "unknown annotation"},
		{app("bad", "", "metadata: {annotations: {@secrets: a=b}}"), "no effect on the pod template"},
		{app("bad", "@secrets: 'a=b,c=../d'", ""), "expected NAME=PATH"},
		{app("bad", `@secrets: "a=b\nkind: \x7f"`, ""), "expected NAME=PATH"},
		{app("bad", "@secrets: 'a=b,a=c'", ""), `duplicate name "a"`},
		{app("bad", "@secrets: 'a=bank:b'", ""), "not in the ServiceAccount's read-from"},
		{app("bad", "@secrets: '"+strings.Repeat(",", 100)+"'", ""), "more than 100 entries"},
		{app(long, "@secrets: a=b", ""), "longer than 253 characters"},
	}
	bootstrap, err := helmTemplate(t, "vault-bootstrap", vaultValues)
	check(t, err)
	input := []string{bootstrap, vaultTenant("shop"), vaultTenant("bank")}
	for i, c := range cases {
		input = append(input, strings.ReplaceAll(vaultNamespace(ns, "shop")+c.input, ns, fmt.Sprintf("case%02d", i)))
	}
	objects := vaultRender(t, newRenderer(t), strings.Join(input, ""))
	for i, c := range cases {
		got := slices.DeleteFunc(slices.Clone(objects), func(u *unstructured.Unstructured) bool {
			return !strings.Contains(u.GetNamespace()+u.GetName(), fmt.Sprintf("case%02d", i)) || strings.Contains(u.GetName(), "default")
		})
		if len(got) != 1 || !strings.HasSuffix(got[0].GetName(), ".error") || len(got[0].GetName()) > 253 {
			t.Fatalf("%s: got %s, want one error ConfigMap", c.want, toJSON(t, got))
		}
		expect(t, vaultField(got[0].Object, "data.error"), c.want)
	}
}

func TestVault_DeletedPeerLeavesOwnAccess(t *testing.T) {
	bootstrap, err := helmTemplate(t, "vault-bootstrap", vaultValues)
	check(t, err)
	input := bootstrap + vaultTenant("shop") + vaultNamespace("prod", "shop") +
		vaultAccount("prod", "default", "@access: read, @read-from: deleted") + vaultDeployment("prod", "site", "@secrets: 'db=db,orders=deleted:orders'", "")
	var names []string
	for _, u := range vaultRender(t, newRenderer(t), input) {
		names = append(names, u.GetKind()+"/"+u.GetName())
		if strings.HasSuffix(u.GetName(), ".error") {
			expect(t, vaultField(u.Object, "data.error"), `tenant "deleted" does not exist`)
		}
	}
	for name, want := range map[string]bool{
		"KubernetesAuthEngineRole/shop.prod.default": true, "KubernetesAuthEngineRole/shop.prod.default.shared": false,
		"ExternalSecret/site.db": true, "ExternalSecret/site.orders": false,
		"ConfigMap/vault-config-default.error": true, "ConfigMap/vault-secrets-site.error": true,
	} {
		if slices.Contains(names, name) != want {
			t.Errorf("%s rendered = %t, want %t; got %v", name, !want, want, names)
		}
	}
}
