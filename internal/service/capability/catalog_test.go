package capability

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/test/upstreamtest"
)

// IDs of built-in capabilities.
const (
	CloudNativePG   = "cloudnative-pg"
	ClickHouse      = "clickhouse-operator"
	Redis           = "redis-operator"
	LiteLLM         = "litellm-operator"
	ExternalSecrets = "external-secrets"
	VaultConfig     = "vault-config-operator"
)

func builtin(t *testing.T, id string) *Descriptor {
	t.Helper()
	catalog, err := LoadCatalog("")
	if err != nil {
		t.Fatal(err)
	}
	d, _ := catalog.Get(id)
	return d
}

func TestCatalog_MergesOverrides(t *testing.T) {
	t.Parallel()
	catalog, err := parseCatalog([]byte(`
capabilities:
  - {id: cloudnative-pg, chart: {ref: "oci://mirror.example/cnpg"}, release: {namespace: pg}, prerequisites: [redis-operator]}
workloads:
  - {id: meilisearch, chart: {version: 9.0.0}, values: {persistence: null}}
  - {id: librechat, chart: {repo: "oci://mirror.example"}}`))
	if err != nil {
		t.Fatal(err)
	}
	if d, _ := catalog.Get(CloudNativePG); d.Chart.Repo != "" || d.Chart.Digest == "" || d.Release.String() != "pg/cnpg" {
		t.Errorf("a mirror must replace the location and keep the digest: %+v", d)
	}
	if w := catalog.Workloads[0]; w.Chart.Repo == "" || w.Chart.Digest != "" || len(w.Values) != 1 {
		t.Errorf("another version must keep the location and drop the digest: %+v", w)
	}
	if w := catalog.Workloads[1]; w.Chart.FormerRefs != nil {
		t.Errorf("a mirror must serve the earlier versions too: %+v", w)
	}
	if got := catalog.WithPrerequisites(CloudNativePG); !slices.Equal(got, []string{CertManager, Redis, CloudNativePG}) {
		t.Errorf("install order is %v", got)
	}
}

func TestCatalog_RejectsInvalidOverrides(t *testing.T) {
	t.Parallel()
	for fields, want := range map[string]string{
		"chrat: {}":                                                 "chrat",
		"chart: {version: ^1.0}":                                    "exact semantic version",
		"chart: {repo: 'http://plain.example'}":                     "must start with",
		"upgradeFrom: any":                                          "exact semantic version",
		"chart: {digest: abc}":                                      "invalid digest",
		"prerequisites: [cloudnative-pg]":                           "cycle",
		"prerequisites: [typo]":                                     "IDs in the catalog",
		"crdsRequired: [other]":                                     "must include crdsRequired",
		"cleanup: {crds: delete}":                                   "keep or purge",
		"release: {name: cnpg, namespace: cnpg-system}":             "also used",
		"identity: {labels: [{control-plane: controller-manager}]}": "unrelated controllers",
	} {
		if _, err := parseCatalog([]byte("capabilities: [{id: cert-manager, " + fields + "}]")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", fields, err, want)
		}
	}
}

func TestCatalog_AcceptsUpstreamCRDs(t *testing.T) {
	t.Parallel()
	for _, id := range []string{CertManager, CloudNativePG, ClickHouse, Redis, LiteLLM, ExternalSecrets, VaultConfig} {
		d := builtin(t, id)
		var usable []string
		for _, crd := range upstreamtest.CRDs(t, id) {
			if d.Readiness.missingFrom(crd) == "" {
				usable = append(usable, crd.Name)
			}
		}
		if !subset(d.CRDsRequired, usable) {
			t.Errorf("%s requires %v, but only %v are usable", id, d.CRDsRequired, usable)
		}
	}
}

func TestIdentify(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		id, app, image string
		want           bool
	}{
		{CloudNativePG, "cloudnative-pg", "rebuilt", true},
		{CloudNativePG, "x", "ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0@sha256:abc", true},
		{CloudNativePG, "x", "mirror.example:5000/ghcr.io/cloudnative-pg/cloudnative-pg", true},
		{CloudNativePG, "x", "ghcr.io/cloudnative-pg/cloudnative-pg-testing:1", false},
		{CloudNativePG, "x", "ghcr.io/not-cloudnative-pg/cloudnative-pg", false},
		{CloudNativePG, "pooler", "ghcr.io/cloudnative-pg/pgbouncer", false},
		{ClickHouse, "clickhouse-operator", "altinity/clickhouse-operator:0.25", false},
	} {
		d := builtin(t, tc.id)
		w := deployment(d.Release.Namespace, d.ID, tc.app, tc.image)
		w.Spec.Template.Spec.InitContainers = []corev1.Container{{Image: d.Identity.Images[0]}}
		if got := d.identify(newLiveWorkload(w)); (got != "") != tc.want {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}

func TestUpgradePolicy_Target(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ policy, pin, want string }{
		{"pinned", "v2.0.0", "v2.0.0"},
		{"pinned", "1.1.0", "1.2.0"},
		{"patch", "1.2.5", "1.2.5"},
		{"patch", "1.3.0", "1.2.0"},
		{"none", "1.2.5", "1.2.0"},
	} {
		policy, err := ParseUpgradePolicy(tc.policy)
		if got := policy.target("1.2.0", tc.pin); got != tc.want || err != nil {
			t.Errorf("%+v: got %s, %v", tc, got, err)
		}
	}
}

func TestCatalog_MergesDocumentsInOrder(t *testing.T) {
	t.Parallel()
	const documents = "---\n# a comment\n---\ncapabilities: [{id: cloudnative-pg, release: {name: first, namespace: pg}}]\n" +
		"---\ncapabilities: [{id: cloudnative-pg, release: {name: second}}]\n"
	catalog, err := parseCatalog([]byte("\ufeff" + strings.ReplaceAll(documents, "\n", "\r\n")))
	if err != nil {
		t.Fatal(err)
	}
	if d, _ := catalog.Get(CloudNativePG); d.Release.String() != "pg/second" {
		t.Errorf("got the release %s, want pg/second", d.Release)
	}
	if _, err := parseCatalog([]byte(documents + "---\ncapabilitys: []")); err == nil {
		t.Error("an unknown field in the last document was accepted")
	}
}

func TestCatalog_DetectsTheScopeOfLiteLLM(t *testing.T) {
	t.Parallel()
	w := deployment("default", "their-litellm", "a", "ghcr.io/palenaai/litellm-operator:v0.21.0")
	w.Spec.Template.Spec.Containers[0].Args = []string{"--watch-namespaces=team-a"}
	d := builtin(t, LiteLLM)
	s := detect(d, &observation{crds: []liveCRD{{name: d.CRDsRequired[0], established: true}}, workloads: []*liveWorkload{newLiveWorkload(w)}})
	if s.For("team-b").Reason != ReasonAdoptedScopeMismatch || s.For("team-a").Reason == ReasonAdoptedScopeMismatch {
		t.Errorf("got %+v, want the scope team-a", s)
	}
}

// A service that is handed over and then used by its URI is dumped with addonBackups.postgresImage.
func TestCatalog_NewPostgresCanBeDumped(t *testing.T) {
	t.Parallel()
	chartValues, err := os.ReadFile("../../../deploy/chart/values.yaml")
	if err != nil {
		t.Fatal(err)
	}
	tools := regexp.MustCompile(`postgresImage: \S+:(\d+)`).FindSubmatch(chartValues)
	server := regexp.MustCompile(`POSTGRES_IMAGE_NAME:\S+:(\d+)\.\d+`).FindStringSubmatch(fmt.Sprint(builtin(t, CloudNativePG).Values))
	if tools == nil || server == nil || string(tools[1]) < server[1] {
		t.Errorf("the catalog pins %q, and the chart has the tools %q", server, tools)
	}
}
