// Package upstreamtest provides third-party CRDs, stand-in charts and the helm command to tests.
package upstreamtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"
)

// apis lists the kinds that zae uses from each project.
var apis = map[string]struct{ apiVersion, kinds string }{
	"argo-cd":             {"argoproj.io/v1alpha1", "AppProject Application"},
	"cert-manager":        {"cert-manager.io/v1", "Certificate Issuer"},
	"clickhouse-operator": {"clickhouse.com/v1alpha1", "ClickHouseCluster KeeperCluster"},
	"cloudnative-pg":      {"postgresql.cnpg.io/v1", "Backup Cluster Database ScheduledBackup"},
	"external-secrets":    {"external-secrets.io/v1", "ExternalSecret SecretStore"},
	"litellm-operator":    {"litellm.palena.ai/v1alpha1", "LiteLLMInstance LiteLLMVirtualKey"},
	"redis-operator":      {"redis.redis.opstreelabs.in/v1beta2", "Redis RedisReplication"},
	"vault-config-operator": {"redhatcop.redhat.io/v1alpha1", "Namespace Policy SecretEngineMount AuthEngineMount " +
		"KubernetesAuthEngineConfig KubernetesAuthEngineRole JWTOIDCAuthEngineConfig JWTOIDCAuthEngineRole"},
}

// CRDs returns the CRDs that zae uses from the given projects. It reads the real ones from
// $ZAE_UPSTREAM_CRDS/PROJECT/NAME.yaml, or generates schemaless ones if that variable is not set, and logs which.
func CRDs(tb testing.TB, projects ...string) []*apiextensionsv1.CustomResourceDefinition {
	tb.Helper()
	dir := os.Getenv("ZAE_UPSTREAM_CRDS")
	LogCRDs(tb)
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, project := range projects {
		api, ok := apis[project]
		if !ok {
			tb.Fatalf("unknown project %q", project)
		}
		for kind := range strings.FieldsSeq(api.kinds) {
			crd := Schemaless(schema.FromAPIVersionAndKind(api.apiVersion, kind))
			if dir != "" {
				data, err := os.ReadFile(filepath.Join(dir, project, crd.Name+".yaml"))
				check(tb, err)
				crd = &apiextensionsv1.CustomResourceDefinition{}
				check(tb, yaml.Unmarshal(data, crd))
			}
			crds = append(crds, crd)
		}
	}
	return crds
}

// LogCRDs states for the summary of a test run whether the test has the real third-party CRDs.
func LogCRDs(tb testing.TB) {
	tb.Helper()
	if os.Getenv("ZAE_UPSTREAM_CRDS") == "" {
		tb.Log("counterpart: schemaless CRDs, because ZAE_UPSTREAM_CRDS is not set")
	} else {
		tb.Log("counterpart: the real CRDs in ZAE_UPSTREAM_CRDS")
	}
}

// InstallCRDs creates or updates the projects' CRDs (see [CRDs]) and waits until they are served.
func InstallCRDs(tb testing.TB, config *rest.Config, projects ...string) {
	tb.Helper()
	_, err := envtest.InstallCRDs(config, envtest.CRDInstallOptions{CRDs: CRDs(tb, projects...), MaxTime: 2 * time.Minute})
	check(tb, err)
}

// Schemaless returns a namespaced CRD that accepts any object.
func Schemaless(gvk schema.GroupVersionKind) *apiextensionsv1.CustomResourceDefinition {
	plural, _ := meta.UnsafeGuessKindToResource(gvk)
	plural.Resource = strings.NewReplacer("redises", "redis", "keies", "keys").Replace(plural.Resource) // fix wrong plurals
	version := apiextensionsv1.CustomResourceDefinitionVersion{
		Name: gvk.Version, Served: true, Storage: true,
		Schema: &apiextensionsv1.CustomResourceValidation{
			OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)},
		},
	}
	if gvk.Group != "argoproj.io" { // Argo CD writes status to the main resource
		version.Subresources = &apiextensionsv1.CustomResourceSubresources{Status: &apiextensionsv1.CustomResourceSubresourceStatus{}}
	}
	crd := &apiextensionsv1.CustomResourceDefinition{Spec: apiextensionsv1.CustomResourceDefinitionSpec{
		Group:    gvk.Group,
		Names:    apiextensionsv1.CustomResourceDefinitionNames{Plural: plural.Resource, Kind: gvk.Kind},
		Scope:    apiextensionsv1.NamespaceScoped,
		Versions: []apiextensionsv1.CustomResourceDefinitionVersion{version},
	}}
	crd.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition"))
	crd.Name = plural.GroupResource().String()
	return crd
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
