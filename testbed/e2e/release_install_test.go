package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/wait"
)

func TestUpgradeFromRelease_Installation(t *testing.T) { upgradeInstallation(t, latestRelease) }

func TestUpgradeFromRelease_EarlierInstallation(t *testing.T) {
	forEachEarlierRelease(t, "0.2.0", upgradeInstallation)
}

// upgradeInstallation runs a release's zae install with every component, both extensions and one resource of each kind,
// and then the current one. The operator charts are stand-ins, and CloudNativePG is a fake.
func upgradeInstallation(t *testing.T, release string) {
	slow(t)
	runParallel(t, false)
	binary := filepath.Join(t.TempDir(), "zae")
	h := newEmptyCluster(t, binary)
	h.must(os.Symlink(filepath.Join(releaseDir(t, release), "bin", "zae"), binary))
	h.must(h.empty.UseStandIns(h.ctx))
	values := "services.enabled=true,templates.enabled=true,operator.replicas=1,services.replicas=1,templates.replicas=1"
	if release != release020 {
		values += ",catalog.updateInterval=2s"
	}
	h.install(0, h.pushFlags()+" --yes --set "+values)
	h.login()
	h.apply(h.run(0, "install --export=tenancy-crds"))
	resources, err := os.ReadFile("testdata/one-of-each-kind.yaml")
	h.must(err)
	wait.For(h, "the CRDs are served", func() error {
		return h.Apply(h.ctx, string(resources))
	})
	pushTenantChart := "extension push vault oci://" + h.Bed.Registry + "/charts --allow-loopback-registry " + h.Bed.Registry
	h.run(0, pushTenantChart)
	h.run(0, "extension install argocd -n zaentrum --zae-tenancy --yes --set scaffolding.mode=Always")
	h.run(0, "extension install vault -n zaentrum --zae-tenancy --yes --set capabilities.request=true"+
		" --set vault.address=https://vault.example.org,tenantChart.registry=oci://"+h.Bed.Registry+"/charts")
	waitReady := func() {
		h.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "postgrescluster/main", "meilisearchinstance/find", "templateinstance/zae-argocd")
		h.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "templateinstances", "--all")
	}
	waitReady()
	h.run(0, "addon add oci://"+h.Bed.Registry+"/charts/example --version 1.2.0 --bind database.url=postgres/main --yes --wait")
	useRecords := func() {}
	if release != release020 {
		useRecords = h.createRecords(release)
	}
	if file := os.Getenv("RECORD_OBJECTS"); file != "" {
		h.recordObjects(file)
	}

	const data = "pvc,clusters.postgresql.cnpg.io,statefulsets,appprojects -A"
	before := h.snapshot("deletionTimestamp", data)
	h.must(os.Remove(binary))
	h.must(os.Symlink(zae, binary))
	h.checkUndisturbed(func() {
		h.install(0, h.pushFlags()+" --yes", "zae upgraded")
		h.run(0, "extension install argocd -n zaentrum --yes")
		h.run(0, pushTenantChart)
		h.run(0, "extension install vault -n zaentrum --yes")
		h.run(0, "service update postgres/main --instances 2 --yes --wait")
		waitReady()
	})
	if after := h.snapshot("deletionTimestamp", data); after != before {
		t.Errorf("before:\n%s\nafter:\n%s", before, after)
	}
	h.install(0, "", "zae unchanged")
	h.run(0, "addon upgrade example --version 1.3.0 --yes --wait")
	useRecords()

	t.Log("the release replaces the newer CRD only on request")
	h.must(os.Remove(binary))
	h.must(os.Symlink(filepath.Join(releaseDir(t, release), "bin", "zae"), binary))
	before = h.crdSpecs()
	switch {
	case releases.AtLeast(release, "0.10.0"): // it warns only once a CRD has gained a field
		h.install(0, h.pushFlags()+" --yes")
	case releases.AtLeast(release, "0.6.0"):
		h.install(0, h.pushFlags()+" --yes", "zaentrumaddons.zaentrum.io is newer and is kept")
	default:
		h.install(1, h.pushFlags()+" --yes", "zaentrumaddons.zaentrum.io exists and is not part of this installation")
		h.install(0, h.pushFlags()+" --dry-run --take-over crd", "take-over CustomResourceDefinition/zaentrumaddons.zaentrum.io")
	}
	if h.crdSpecs() != before {
		t.Error("the release changed more than the descriptions in a CRD")
	}
}

var schemaDescription = regexp.MustCompile(`"description":"(?:[^"\\]|\\.)*"`)

// crdSpecs returns the specs of all CRDs without their descriptions. A CRD with the same fields does not count as newer,
// so a release may restore its own wording.
func (h *installHarness) crdSpecs() string {
	specs := h.kubectl("get", "crds", "-o", "jsonpath={.items[*].spec}")
	h.must(wait.Contains(specs, `"pendingPrune"`))
	return schemaDescription.ReplaceAllString(specs, "")
}

// recordObjects writes zae's resources, the objects that carry its marks and the Helm releases to a file. Of other
// Secrets it writes only the metadata.
func (h *installHarness) recordObjects(file string) {
	h.apply(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddonPreview
metadata: {name: example}
spec:
  addon: example
  proposed:
    chart: {ref: "oci://` + h.Bed.Registry + `/charts/example", version: 1.3.0}
    valuesFrom: ` + h.kubectl("get", "zaddon/example", "-o", "jsonpath={.spec.valuesFrom}"))
	h.kubectl("wait", "--for=jsonpath={.status.plan}", "--timeout=1m", "zaentrumaddonpreview/example")
	var resources []string
	for resource := range strings.FieldsSeq(h.kubectl("api-resources", "-o", "name")) {
		if strings.HasSuffix(resource, "zaentrum.io") {
			resources = append(resources, resource)
		}
	}
	var out []byte
	for _, selection := range []string{
		strings.Join(resources, ",") + " -A",
		"clusters.postgresql.cnpg.io,appprojects -A",
		"secrets -l app.kubernetes.io/managed-by,!zaentrum.io/addon",
		"secrets,pvc -l zaentrum.io/addon",
		"configmaps -l zaentrum.io/revision-values",
		"objectstores,scheduledbackups -l zaentrum.io/backup-of",
		"serviceaccounts --field-selector metadata.name=shared",
	} {
		var list unstructured.UnstructuredList
		h.must(json.Unmarshal([]byte(h.kubectl(strings.Fields("get -o json "+selection)...)), &list))
		for _, o := range list.Items {
			if o.GetKind() == "Secret" && o.GetLabels()["owner"] != "helm" {
				delete(o.Object, "data")
			}
			text, err := yaml.Marshal(o.Object)
			h.must(err)
			out = append(append(out, "---\n"...), text...)
		}
	}
	h.must(os.WriteFile(file, out, 0o644))
}
