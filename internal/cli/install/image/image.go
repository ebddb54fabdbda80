// Package image builds zae's container image without a container engine.
package image

import (
	"archive/tar"
	"bytes"
	"debug/buildinfo"
	"encoding/pem"
	"fmt"
	"io"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

const (
	labelTitle   = "org.opencontainers.image.title"
	labelVersion = "org.opencontainers.image.version"
)

// Build returns a reproducible image with a static Linux binary, Mozilla's CA certificates and /tmp.
func Build(program []byte, version string, created time.Time) (v1.Image, error) {
	info, err := buildinfo.Read(bytes.NewReader(program))
	if err != nil {
		return nil, err
	}

	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}

	if settings["GOOS"] != "linux" || settings["CGO_ENABLED"] != "0" {
		return nil, fmt.Errorf("a static linux binary is required, got GOOS=%s CGO_ENABLED=%s", settings["GOOS"], settings["CGO_ENABLED"])
	}

	// The binary gets its own layer because it changes with every release.
	var layers []mutate.Addendum
	for _, l := range []struct {
		what  string
		files []file
	}{
		{"certificate authorities", []file{{"etc/ssl/certs/ca-certificates.crt", 0o644, caBundle()}, {"tmp/", 0o1777, nil}}},
		{"zae " + version, []file{{"usr/bin/zae", 0o755, program}}},
	} {
		packed, err := pack(l.files, created)
		if err != nil {
			return nil, err
		}
		layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(packed)), nil }, tarball.WithCompressedCaching)
		if err != nil {
			return nil, err
		}
		layers = append(layers, mutate.Addendum{Layer: layer, History: v1.History{Created: v1.Time{Time: created}, CreatedBy: l.what}})
	}

	image, err := mutate.Append(empty.Image, layers...)
	if err != nil {
		return nil, err
	}

	config, err := image.ConfigFile()
	if err != nil {
		return nil, err
	}
	config = config.DeepCopy()
	config.OS, config.Architecture, config.Created = "linux", settings["GOARCH"], v1.Time{Time: created}

	config.Config = v1.Config{
		Entrypoint: []string{"/usr/bin/zae"},
		User:       "65532:65532", // numeric, as runAsNonRoot requires
		Env:        []string{"PATH=/usr/bin"},
		WorkingDir: "/",
		Labels: map[string]string{
			labelTitle:                          Name,
			labelVersion:                        version,
			"org.opencontainers.image.licenses": "Apache-2.0",
		},
	}

	return mutate.ConfigFile(image, config)
}

// caBundle returns Mozilla's root certificates as PEM. Constrained roots are omitted because PEM cannot express their
// constraints.
func caBundle() []byte {
	var out bytes.Buffer
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			_ = pem.Encode(&out, &pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate}) // writing to a buffer cannot fail
		}
	}
	return out.Bytes()
}

// file is a root-owned layer entry. A trailing slash makes it a directory.
type file struct {
	name string
	mode int64
	body []byte
}

func pack(files []file, created time.Time) ([]byte, error) {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, f := range files {
		if err := w.WriteHeader(&tar.Header{Name: f.name, Mode: f.mode, Size: int64(len(f.body)), ModTime: created, Format: tar.FormatPAX}); err != nil {
			return nil, err
		}
		if _, err := w.Write(f.body); err != nil {
			return nil, err
		}
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
