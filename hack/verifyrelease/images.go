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

// images looks into the container image for each architecture of Linux, and starts the program in that of the machine with
// nothing around it but what the image holds.
func (r *release) images(ctx context.Context, temp string) {
	for _, t := range r.targets {
		if t.os != "linux" {
			continue
		}
		name := r.image(t)
		path := filepath.Join(r.dir, name)
		if _, err := os.Stat(path); err != nil {
			continue // names has said so
		}
		image, err := tarball.ImageFromPath(path, nil)
		if err != nil {
			r.finding("%s: %v", name, err)
			continue
		}
		if err := r.configured(t, image); err != nil {
			r.finding("%s: %v", name, err)
		}
		have, err := layered(image)
		if err != nil {
			r.finding("%s: %v", name, err)
			continue
		}
		const authorities = "etc/ssl/certs/ca-certificates.crt"
		if n, err := certificates(have[authorities].body); n < 100 || err != nil {
			r.finding("%s: %d certificate authorities: %v", name, n, err)
		}
		r.holds(name, have, map[string]want{
			"usr/bin/zae": {r.binary[t], 0o755}, authorities: {sum(have[authorities].body), 0o644},
		})
		if t.arch == runtime.GOARCH && runtime.GOOS == "linux" {
			r.alone(ctx, name, filepath.Join(temp, "image"), have)
		}
	}
}

// configured holds what is set for a container against what deploy/ relies on.
func (r *release) configured(t target, image v1.Image) error {
	c, err := image.ConfigFile()
	if err != nil {
		return err
	}
	if c.OS != t.os || c.Architecture != t.arch || !c.Created.Equal(r.time) {
		return fmt.Errorf("it is for %s/%s, of %s", c.OS, c.Architecture, c.Created)
	}
	if !slices.Equal(c.Config.Entrypoint, []string{"/usr/bin/zae"}) || c.Config.User != "65532:65532" {
		return fmt.Errorf("it starts %q as %s", c.Config.Entrypoint, c.Config.User)
	}
	return nil
}

// layered are the files of an image, each of which is in one layer only.
func layered(image v1.Image) (tree, error) {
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

// certificates counts those in a file that names some.
func certificates(text []byte) (n int, err error) {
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

// alone runs the program where there is nothing but the image's files, as its user.
func (r *release) alone(ctx context.Context, name, root string, files tree) {
	for path, f := range files {
		path = filepath.Join(root, path)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			r.finding("%v", err)
			return
		}
		if err := os.WriteFile(path, f.body, f.mode); err != nil {
			r.finding("%v", err)
			return
		}
	}
	r.says(ctx, name+", alone,", "chroot", "--userspec=65532:65532", root, "/usr/bin/zae")
}
