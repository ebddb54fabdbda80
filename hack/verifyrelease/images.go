package main

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// checkImages verifies each container image and runs the one for the host architecture.
func (r *release) checkImages(ctx context.Context, temp string) {
	for _, t := range r.targets {
		if t.os != "linux" {
			continue
		}

		name := r.image(t)
		path := filepath.Join(r.dir, name)
		if _, err := os.Stat(path); err != nil {
			continue // reported by checkFileList
		}

		image, err := tarball.ImageFromPath(path, nil)
		if err != nil {
			r.errorf("%s: %v", name, err)
			continue
		}
		if err := r.checkImageConfig(t, image); err != nil {
			r.errorf("%s: %v", name, err)
		}

		have, err := imageFiles(image)
		if err != nil {
			r.errorf("%s: %v", name, err)
			continue
		}

		const authorities = "etc/ssl/certs/ca-certificates.crt"
		if n, err := countCertificates(have[authorities].body); n < 100 || err != nil {
			r.errorf("%s: found %d valid CA certificates, want at least 100 and no parse error: %v", name, n, err)
		}

		r.checkTree(name, have, map[string]want{
			"usr/bin/zae": {r.binary[t], 0o755},
			authorities:   {sum(have[authorities].body), 0o644},
		})

		if t.arch == runtime.GOARCH && runtime.GOOS == "linux" {
			r.runInChroot(ctx, name, filepath.Join(temp, "image"), have)
		}
	}
}

// checkImageConfig verifies the settings that deploy/ relies on.
func (r *release) checkImageConfig(t target, image v1.Image) error {
	c, err := image.ConfigFile()
	if err != nil {
		return err
	}
	if c.OS != t.os || c.Architecture != t.arch || !c.Created.Equal(r.time) {
		return fmt.Errorf("unexpected platform or creation time: %s/%s, %s", c.OS, c.Architecture, c.Created)
	}
	if !slices.Equal(c.Config.Entrypoint, []string{"/usr/bin/zae"}) || c.Config.User != "65532:65532" {
		return fmt.Errorf("unexpected entrypoint %q or user %s", c.Config.Entrypoint, c.Config.User)
	}
	return nil
}

// imageFiles returns an image's files. It fails if a file is in more than one layer.
func imageFiles(image v1.Image) (tree, error) {
	layers, err := image.Layers()
	if err != nil {
		return nil, err
	}
	all := tree{}
	for _, l := range layers {
		content, err := l.Uncompressed()
		if err != nil {
			return nil, err
		}
		files, err := fromTar(content)
		_ = content.Close() // read only
		if err != nil {
			return nil, err
		}
		for name, f := range files {
			if _, twice := all[name]; twice {
				return nil, fmt.Errorf("%s is in two layers", name)
			}
			all[name] = f
		}
	}
	return all, nil
}

func countCertificates(text []byte) (n int, err error) {
	for {
		block, rest := pem.Decode(text)
		if block == nil {
			return n, nil
		}
		if _, err := x509.ParseCertificate(block.Bytes); err != nil {
			return n, err
		}
		n, text = n+1, rest
	}
}

// runInChroot runs the binary as the image's user, with only the image's files.
func (r *release) runInChroot(ctx context.Context, name, root string, files tree) {
	for path, f := range files {
		path = filepath.Join(root, path)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			r.errorf("%v", err)
			return
		}
		if err := os.WriteFile(path, f.body, f.mode); err != nil {
			r.errorf("%v", err)
			return
		}
	}
	r.checkVersion(ctx, name+" (chroot)", "chroot", "--userspec=65532:65532", root, "/usr/bin/zae")
}
