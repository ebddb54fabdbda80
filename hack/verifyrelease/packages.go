package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// checkPackages verifies the metadata and files of each Linux package.
func (r *release) checkPackages(ctx context.Context) {
	for _, t := range r.targets {
		if t.os != "linux" {
			continue
		}
		for _, kind := range packageFormats {
			name := r.packageName(t, kind)
			path := filepath.Join(r.dir, name)
			if _, err := os.Stat(path); err != nil {
				continue // reported by checkFileList
			}
			have, err := map[string]func(context.Context, target, string) (tree, error){"apk": r.apk, "deb": r.deb, "rpm": r.rpm}[kind](ctx, t, path)
			if err != nil {
				r.errorf("%s: %v", name, err)
				continue
			}
			r.checkTree(name, have, r.packageFiles(kind, r.binary[t]))
		}
	}
}

// packageFiles returns the expected files, in the distribution's standard locations.
func (r *release) packageFiles(kind string, binary digest) map[string]want {
	zsh, license := "usr/share/zsh/site-functions/_zae", "usr/share/licenses/zae/LICENSE"
	if kind == "deb" {
		zsh, license = "usr/share/zsh/vendor-completions/_zae", "usr/share/doc/zae/copyright"
	}
	all := map[string]want{
		"usr/bin/zae": {binary, 0o755},
		license:       {r.docs["LICENSE"], 0o644},
		zsh:           {r.completions["_zae"], 0o644},
		"usr/share/bash-completion/completions/zae":    {r.completions["zae.bash"], 0o644},
		"usr/share/fish/vendor_completions.d/zae.fish": {r.completions["zae.fish"], 0o644},
	}
	expectFiles(all, "usr/share/zae/deploy/", r.deploy)
	expectFiles(all, "usr/share/man/man1/", r.manPages)
	return all
}

// packageVersion returns the deb and rpm version, in which ~ makes a prerelease sort before the release.
func (r *release) packageVersion() string { return strings.Replace(r.version, "-", "~", 1) }

func (r *release) deb(ctx context.Context, t target, path string) (tree, error) {
	for field, value := range map[string]string{"Package": "zae", "Version": r.packageVersion(), "Architecture": t.arch} {
		out, err := run(ctx, "dpkg-deb", "--field", path, field)
		if err != nil {
			return nil, err
		}
		if is := strings.TrimSpace(out); is != value {
			r.errorf("%s: %s is %q", filepath.Base(path), field, is)
		}
	}
	out, err := run(ctx, "dpkg-deb", "--fsys-tarfile", path)
	if err != nil {
		return nil, err
	}
	return fromTar(strings.NewReader(out))
}

// rpmArch maps GOARCH to rpm and apk architecture names.
var rpmArch = map[string]string{"amd64": "x86_64", "arm64": "aarch64"}

func (r *release) rpm(ctx context.Context, t target, path string) (tree, error) {
	if _, err := run(ctx, "rpm", "-K", "--nosignature", path); err != nil { // rpm prints the details to stdout
		return nil, fmt.Errorf("digest verification failed: %w", err)
	}
	reported, err := run(ctx, "rpm", "-qp", "--qf", "%{NAME} %{VERSION} %{ARCH} %{LICENSE} %{BUILDHOST} %{BUILDTIME}", path)
	if err != nil {
		return nil, err
	}
	if want := fmt.Sprintf("zae %s %s Apache-2.0 zae %d", r.packageVersion(), rpmArch[t.arch], r.time.Unix()); reported != want {
		r.errorf("%s has metadata %q, want %q", filepath.Base(path), reported, want)
	}
	in, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	cmd := exec.CommandContext(ctx, "rpm2archive", "--nocompression", "-")
	cmd.Stdin = in
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("rpm2archive: %w", err)
	}
	return fromTar(bytes.NewReader(out))
}

// apkVersion matches valid Alpine versions.
var apkVersion = regexp.MustCompile(`^[0-9]+(\.[0-9]+)*(_(alpha|beta|pre|rc)[0-9]*)*(-r[0-9]+)?$`)

func (r *release) apk(_ context.Context, t target, path string) (tree, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	control, data, err := apkParts(b)
	if err != nil {
		return nil, err
	}
	controls, err := fromTarGzip(control)
	if err != nil {
		return nil, err
	}
	reported := map[string]string{}
	for line := range strings.Lines(string(controls[".PKGINFO"].body)) {
		if key, value, ok := strings.Cut(strings.TrimSpace(line), " = "); ok {
			reported[key] = value
		}
	}
	for key, value := range map[string]string{"pkgname": "zae", "arch": rpmArch[t.arch], "license": "Apache-2.0", "datahash": string(sum(data))} {
		if reported[key] != value {
			r.errorf("%s: %s is %q, want %q", filepath.Base(path), key, reported[key], value)
		}
	}
	if v := reported["pkgver"]; !apkVersion.MatchString(v) || strings.NewReplacer("_", "-").Replace(v) != r.version {
		r.errorf("%s: pkgver is %q", filepath.Base(path), v)
	}
	return fromTarGzip(data)
}

// apkParts splits an unsigned package into its control and data gzip streams.
func apkParts(b []byte) (control, data []byte, err error) {
	source := bytes.NewReader(b) // gzip does not read ahead on an io.ByteReader
	first, err := gzip.NewReader(source)
	if err != nil {
		return nil, nil, err
	}
	first.Multistream(false)
	if _, err := io.Copy(io.Discard, first); err != nil {
		return nil, nil, err
	}
	if source.Len() == 0 {
		return nil, nil, errors.New("package has no data stream")
	}
	n := len(b) - source.Len()
	return b[:n], b[n:], nil
}
