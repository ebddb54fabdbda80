// Package charttest serves charts from an in-process OCI registry for tests.
package charttest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/registry"
	"sigs.k8s.io/yaml"
)

// Registry is a running registry.
type Registry struct {
	// Host is its host:port, over plain http.
	Host string

	tb     testing.TB
	server *httptest.Server
}

// Serve starts a registry that stops when the test ends.
func Serve(tb testing.TB) *Registry {
	tb.Helper()
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0))))
	tb.Cleanup(server.Close)
	return &Registry{Host: strings.TrimPrefix(server.URL, "http://"), tb: tb, server: server}
}

// Close stops the registry before the test ends.
func (r *Registry) Close() { r.server.Close() }

// Push packages and pushes a chart directory. It returns the reference, without a tag, and the version.
func (r *Registry) Push(dir string) (ref, version string) {
	r.tb.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "Chart.yaml"))
	if err != nil {
		r.tb.Fatal(err)
	}
	var meta struct{ Name, Version string }
	if err := yaml.Unmarshal(text, &meta); err != nil {
		r.tb.Fatal(err)
	}
	r.PushArchive(meta.Name, meta.Version, Package(r.tb, dir, meta.Name))
	return "oci://" + r.Host + "/charts/" + meta.Name, meta.Version
}

// PushArchive pushes any bytes as a chart archive.
func (r *Registry) PushArchive(chart, version string, archive []byte) {
	r.tb.Helper()
	blob := func(mediaType string, data []byte) string {
		digest := fmt.Sprintf("sha256:%x", sha256.Sum256(data))
		r.upload(http.MethodPost, chart+"/blobs/uploads/?digest="+digest, "application/octet-stream", data)
		return fmt.Sprintf(`{"mediaType":%q,"size":%d,"digest":%q}`, mediaType, len(data), digest)
	}
	const manifestType = "application/vnd.oci.image.manifest.v1+json"
	config := blob("application/vnd.cncf.helm.config.v1+json", fmt.Appendf(nil, `{"apiVersion":"v2","name":%q,"version":%q}`, chart, version))
	layer := blob("application/vnd.cncf.helm.chart.content.v1.tar+gzip", archive)
	r.upload(http.MethodPut, chart+"/manifests/"+version, manifestType,
		fmt.Appendf(nil, `{"schemaVersion":2,"mediaType":%q,"config":%s,"layers":[%s]}`, manifestType, config, layer))
}

func (r *Registry) upload(method, path, contentType string, body []byte) {
	r.tb.Helper()
	req := httptest.NewRequestWithContext(context.Background(), method, "/v2/charts/"+path, bytes.NewReader(body))
	req.Header.Set("Content-Type", contentType)
	resp := httptest.NewRecorder()
	r.server.Config.Handler.ServeHTTP(resp, req)
	if resp.Code != http.StatusCreated {
		r.tb.Fatalf("%s %s: %d %s", method, path, resp.Code, resp.Body)
	}
}

// Package archives every file in dir under folder. Unlike chart.Pack it checks nothing, so it can build invalid charts.
func Package(tb testing.TB, dir, folder string) []byte {
	tb.Helper()
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	root := os.DirFS(dir)
	err := fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, file)
		if err != nil {
			return err
		}
		if err := archive.WriteHeader(&tar.Header{Name: path.Join(folder, file), Mode: 0o644, Size: int64(len(text))}); err != nil {
			return err
		}
		_, err = archive.Write(text)
		return err
	})
	if err != nil {
		tb.Fatal(err)
	}
	if err := archive.Close(); err != nil {
		tb.Fatal(err)
	}
	if err := zipped.Close(); err != nil {
		tb.Fatal(err)
	}
	return out.Bytes()
}
