package e2e

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"os"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed/registry"
)

// sharedCharts are pushed once for all tests, which must not change them.
var sharedCharts = []struct{ dir, name, version string }{
	{"examples/example/1.2.0", "example", "1.2.0"},
	{"examples/example/1.3.0", "example", "1.3.0"},
	{"examples/refused/violation", "violation", "1.0.0"},
	{"examples/tiny", "tiny", "1.0.0"},
}

// ref returns the reference of a shared chart, or of one that the test pushes.
func (h *harness) ref(chart string) string {
	for _, shared := range sharedCharts {
		if shared.name == chart {
			return "oci://" + bed.Registry + "/charts/" + chart
		}
	}
	return "oci://" + h.chartPrefix + "/charts/" + chart
}

// PushArchive overrides the stack's method to push under the test's prefix.
func (h *harness) PushArchive(ctx context.Context, archive []byte, name, version string) (ref, digest string, err error) {
	repository := h.chartPrefix + "/charts/" + name
	if _, err := registry.Push(ctx, repository+":"+version, archive); err != nil {
		return "", "", err
	}
	return "oci://" + repository, registry.Digest(archive), nil
}

// publish pushes a chart whose ConfigMap contains mark, and returns the archive's digest.
func (h *harness) publish(name, version, mark string) string {
	h.Helper()
	return h.publishTo(h.chartPrefix, name, version, mark)
}

// publishTo is publish for another registry.
func (h *harness) publishTo(host, name, version, mark string) string {
	h.Helper()
	return h.pushTo(host, name, version, map[string]string{
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: " + name + "}\nspec: {selector: {app: " + name + "}, ports: [{port: 80}]}\n",
		"templates/mark.yaml":    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata: {mark: " + mark + "}\n",
	})
}

// push pushes a chart made of files and a generated Chart.yaml, and returns the archive's digest.
func (h *harness) push(name, version string, files map[string]string) string {
	h.Helper()
	return h.pushTo(h.chartPrefix, name, version, files)
}

// pushTo is push for another registry.
func (h *harness) pushTo(host, name, version string, files map[string]string) string {
	h.Helper()
	dir := h.TempDir()
	files["Chart.yaml"] = "apiVersion: v2\nname: " + name + "\nversion: " + version +
		"\nannotations: {zaentrum.io/addon: \"true\", zaentrum.io/primary: " + name + "}\n"
	for file, text := range files {
		path := filepath.Join(dir, file)
		h.must(os.MkdirAll(filepath.Dir(path), 0o700))
		h.must(os.WriteFile(path, []byte(text), 0o600))
	}
	archive, err := registry.Package(dir)
	h.must(err)
	if _, err := registry.Push(h.ctx, host+"/charts/"+name+":"+version, archive); err != nil {
		h.Fatal(err)
	}
	return registry.Digest(archive)
}

func (h *harness) mark(name string) string { return h.get("cm/"+name, ".data.mark") }

type tarEntry struct{ name, text, link string }

func tarball(t *testing.T, entries ...tarEntry) []byte {
	t.Helper()
	var out bytes.Buffer
	zip := gzip.NewWriter(&out)
	archive := tar.NewWriter(zip)
	for _, e := range entries {
		header := &tar.Header{Name: e.name, Mode: 0o644, Size: int64(len(e.text)), Typeflag: tar.TypeReg}
		if e.link != "" {
			header.Typeflag, header.Linkname = tar.TypeSymlink, e.link
		}
		if err := archive.WriteHeader(header); err != nil {
			t.Fatal(err)
		}
		if _, err := archive.Write([]byte(e.text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	if err := zip.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func addonChart(name string) tarEntry {
	return tarEntry{name: name + "/Chart.yaml", text: "apiVersion: v2\nname: " + name + "\nversion: 1.0.0\nannotations: {zaentrum.io/addon: \"true\", zaentrum.io/primary: " + name + "}\n"}
}
