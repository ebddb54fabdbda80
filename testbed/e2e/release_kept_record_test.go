package e2e

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// The fixtures of three addons, before and after their removal.
const (
	deployedFixture = "deployed-objects.yaml"
	removedFixture  = "removed-objects.yaml"
)

func recordingDir(t *testing.T) string {
	t.Helper()
	dir := os.Getenv("RECORD_KEPT")
	if dir == "" {
		t.Skip("records fixtures: needs their directory in RECORD_KEPT")
	}
	return dir
}

// TestRecordRelease_KeptData has the latest release install, upgrade and remove three addons with random keys. ledger
// keeps its data and its database, drafts only its values, and feeds only its database.
func TestRecordRelease_KeptData(t *testing.T) {
	dir := recordingDir(t)
	released := releaseDir(t, latestRelease)
	h := dayTwo{newHarnessWith(t, options{binary: filepath.Join(released, "bin", "zae"), manifests: filepath.Join(released, "deploy"), apps: true, services: true})}
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	h.zae(0, "service", "create", "postgres/ledger", "--yes", "--wait")
	h.zae(0, "service", "create", "postgres/feeds", "--yes", "--wait")

	for name, flags := range map[string]string{
		"ledger": "--bind database=postgres/ledger",
		"drafts": "",
		"feeds":  "--bind database=postgres/feeds --set tls=true",
	} {
		ref := h.pushRecordedChart(dir, name, "1.0.0")
		h.run(0, "add "+ref+" --name "+name+" --set-secret token=env:DATABASE_URL --yes --wait "+flags)
		// The record of random keys retains the password of the account that this upgrade removes.
		h.pushRecordedArchive(name)
		h.run(0, "upgrade "+name+" --version 1.1.0 --set image.tag=29.0.0 --set accounts=admin --set host=books.example.org"+
			" --role "+name+"-staff --public-path /health --yes --wait")
	}
	h.readoptKeys("drafts", "hashed-key", "app.ini")
	h.writeObjects(filepath.Join(dir, deployedFixture), "zaddon", "deploy,pvc,configmaps,secrets -l zaentrum.io/addon")

	h.run(0, "remove ledger --keep-data --yes --wait")
	h.run(0, "remove drafts --keep-values --yes --wait")
	h.run(0, "remove feeds --yes --wait")
	h.waitObjectsDeleted("drafts")
	h.waitObjectsDeleted("feeds")
	h.waitField("postgresclusters", ".items[*].status.usedBy", "")
	h.writeObjects(filepath.Join(dir, removedFixture),
		"pvc,configmaps,secrets -l zaentrum.io/addon", "postgresclusters", "secrets ledger-postgres-connection feeds-postgres-connection")
}

// pushRecordedChart pushes the chart in a release's fixtures for one addon, and returns its reference.
func (h *harness) pushRecordedChart(dir, addon, version string) string {
	h.Helper()
	edits := strings.NewReplacer("primary: ledger", "primary: "+addon, "version: 1.1.0", "version: "+version)
	var entries []tarEntry
	h.must(fs.WalkDir(os.DirFS(dir), "ledger", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, path))
		if err != nil {
			return err
		}
		entries = append(entries, tarEntry{name: path, text: edits.Replace(string(text))})
		return nil
	}))
	ref, _, err := h.PushArchive(h.ctx, tarball(h.T, entries...), h.Namespace+"/"+addon+"/ledger", version)
	h.must(err)
	return ref
}

// pushRecordedArchive pushes version 1.1.0 of that chart with the bytes that the releases deployed. Their records depend
// on its digest, which another version of Go's compressor does not reproduce.
func (h *harness) pushRecordedArchive(addon string) string {
	h.Helper()
	archive, err := os.ReadFile("../../internal/test/compat/testdata/ac1d291a/ledger-archives/" + addon + ".tgz")
	h.must(err)
	ref, _, err := h.PushArchive(h.ctx, archive, h.Namespace+"/"+addon+"/ledger", "1.1.0")
	h.must(err)
	return ref
}

// readoptKeys removes fields from the record of random keys. The operator then records their deployed values, as it does
// for keys that Helm or an earlier release rendered.
func (h *harness) readoptKeys(addon string, fields ...string) {
	h.Helper()
	generated := "secret/zaentrum-addon-" + addon + "-generated"
	for _, field := range fields {
		key := ".random." + addon + "-keys_" + field
		h.kubectl("patch", generated, "--type=json", "-p", `[{"op": "remove", "path": "/data/`+key+`"}]`)
		h.kubectl("wait", generated, "--timeout=2m", "--for=jsonpath={.data."+strings.ReplaceAll(key, ".", `\.`)+"}")
	}
	h.waitPhase(addon, "Ready")
}

// writeObjects writes what kubectl get returns for each selection to a file, including the data of Secrets.
func (h *harness) writeObjects(file string, selections ...string) {
	h.Helper()
	var out []byte
	for _, selection := range selections {
		var list unstructured.UnstructuredList
		h.must(list.UnmarshalJSON([]byte(h.kubectl(strings.Fields("get -o json " + selection)...))))
		for _, o := range list.Items {
			text, err := yaml.Marshal(o.Object)
			h.must(err)
			out = append(out, "---\n"...)
			out = append(out, text...)
		}
	}
	h.must(os.WriteFile(file, out, 0o644))
}
