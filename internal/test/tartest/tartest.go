// Package tartest builds chart archives and directories without package chart, for its own tests.
package tartest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/fault"
)

// Tgz archives files under the directory "chart".
func Tgz(t testing.TB, files map[string]string) []byte {
	t.Helper()
	var headers []tar.Header
	for _, name := range slices.Sorted(maps.Keys(files)) {
		headers = append(headers, tar.Header{Name: "chart/" + name, Typeflag: tar.TypeReg})
	}
	return Pack(t, headers, func(h tar.Header) string { return files[strings.TrimPrefix(h.Name, "chart/")] })
}

// Pack writes an archive with exactly these headers.
func Pack(t testing.TB, headers []tar.Header, content func(tar.Header) string) []byte {
	t.Helper()
	var out bytes.Buffer
	zip := gzip.NewWriter(&out)
	w := tar.NewWriter(zip)
	for _, h := range headers {
		text := ""
		if h.Typeflag == tar.TypeReg && content != nil {
			text = content(h)
		}
		if h.Typeflag != tar.TypeXGlobalHeader {
			h.Size, h.Mode = int64(len(text)), 0o644
		}
		if err := w.WriteHeader(&h); err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := zip.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// ChartYAML is the metadata of a minimal chart.
const ChartYAML = "apiVersion: v2\nname: example\nversion: 1.2.0\n"

// Example is a chart archive whose content depends on mark.
func Example(t testing.TB, mark string) []byte {
	return Tgz(t, map[string]string{"Chart.yaml": ChartYAML + "description: " + mark + "\n", "values.yaml": "a: 10737418240\n"})
}

// WantFault checks an error's code and parts of its message.
func WantFault(t testing.TB, err error, code fault.Code, parts ...string) {
	t.Helper()
	if got := fault.CodeOf(err); got != code {
		t.Fatalf("code %q, want %q (%v)", got, code, err)
	}
	for _, p := range parts {
		if !strings.Contains(err.Error(), p) {
			t.Errorf("%q does not contain %q", err, p)
		}
	}
}

// Tree writes files below a new directory.
func Tree(t testing.TB, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
