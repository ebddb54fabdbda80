package main

import (
	"bufio"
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

// packages looks into each package for Linux: what it says of itself, and its files.
func (r *release) packages(ctx context.Context) {
	for _, t := range r.targets {
		if t.os != "linux" {
			continue
		}
		for _, kind := range packages {
			name := r.pack(t, kind)
			path := filepath.Join(r.dir, name)
			if _, err := os.Stat(path); err != nil {
				continue // names has said so
			}
			have, err := map[string]func(context.Context, target, string) (tree, error){"apk": r.apk, "deb": r.deb, "rpm": r.rpm}[kind](ctx, t, path)
			if err != nil {
				r.finding("%s: %v", name, err)
				continue
			}
			r.holds(name, have, r.inPackage(kind, r.binary[t]))
		}
	}
}

// inPackage says where a distribution looks for what belongs to a program.
func (r *release) inPackage(kind string, binary digest) map[string]want {
	zsh, license := "usr/share/zsh/site-functions/_zae", "usr/share/licenses/zae/LICENSE"
	if kind == "deb" {
		zsh, license = "usr/share/zsh/vendor-completions/_zae", "usr/share/doc/zae/copyright"
	}
	all := map[string]want{
		"usr/bin/zae": {binary, 0o755},
		license:       {r.docs["LICENSE"], 0o644},
		zsh:           {r.shells["_zae"], 0o644},
		"usr/share/bash-completion/completions/zae":    {r.shells["zae.bash"], 0o644},
		"usr/share/fish/vendor_completions.d/zae.fish": {r.shells["zae.fish"], 0o644},
	}
	for name, d := range r.pages {
		all["usr/share/man/man1/"+name] = want{d, 0o644}
	}
	return all
}

// packaged is the version as deb and rpm write it: what comes before a release is marked with ~, and sorts before it.
func (r *release) packaged() string { return strings.Replace(r.version, "-", "~", 1) }

func (r *release) deb(ctx context.Context, t target, path string) (tree, error) {
	for field, value := range map[string]string{"Package": "zae", "Version": r.packaged(), "Architecture": t.arch} {
		out, err := run(ctx, "dpkg-deb", "--field", path, field)
		if err != nil {
			return nil, err
		}
		if is := strings.TrimSpace(out); is != value {
			r.finding("%s: %s is %q", filepath.Base(path), field, is)
		}
	}
	out, err := run(ctx, "dpkg-deb", "--fsys-tarfile", path)
	if err != nil {
		return nil, err
	}
	return fromTar(strings.NewReader(out))
}

// rpmArch are the names that rpm and apk have for architectures.
var rpmArch = map[string]string{"amd64": "x86_64", "arm64": "aarch64"}

func (r *release) rpm(ctx context.Context, t target, path string) (tree, error) {
	if _, err := run(ctx, "rpm", "-K", "--nosignature", path); err != nil { // its reason is on standard output
		return nil, fmt.Errorf("the digests within are not those of what is within: %w", err)
	}
	told, err := run(ctx, "rpm", "-qp", "--qf", "%{NAME} %{VERSION} %{ARCH} %{LICENSE} %{BUILDHOST} %{BUILDTIME}", path)
	if err != nil {
		return nil, err
	}
	if want := fmt.Sprintf("zae %s %s Apache-2.0 zae %d", r.packaged(), rpmArch[t.arch], r.time.Unix()); told != want {
		r.finding("%s says that it is %q, not %q", filepath.Base(path), told, want)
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

// apkVersion is what Alpine takes for a version.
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
	about, err := gunzip(control)
	if err != nil {
		return nil, err
	}
	controls, err := fromTar(about)
	if err != nil {
		return nil, err
	}
	told := map[string]string{}
	for line := range strings.Lines(string(controls[".PKGINFO"].body)) {
		if key, value, ok := strings.Cut(strings.TrimSpace(line), " = "); ok {
			told[key] = value
		}
	}
	for key, value := range map[string]string{"pkgname": "zae", "arch": rpmArch[t.arch], "license": "Apache-2.0", "datahash": string(sum(data))} {
		if told[key] != value {
			r.finding("%s: %s is %q, not %q", filepath.Base(path), key, told[key], value)
		}
	}
	if v := told["pkgver"]; !apkVersion.MatchString(v) || strings.NewReplacer("_", "-").Replace(v) != r.version {
		r.finding("%s: pkgver is %q", filepath.Base(path), v)
	}
	files, err := gunzip(data)
	if err != nil {
		return nil, err
	}
	return fromTar(files)
}

// apkParts are the two gzip streams of an unsigned package: what it says of itself, and its files.
func apkParts(b []byte) (control, data []byte, err error) {
	in := bufio.NewReader(bytes.NewReader(b))
	source := &counter{in: in}
	first, err := gzip.NewReader(source)
	if err != nil {
		return nil, nil, err
	}
	first.Multistream(false)
	if _, err := io.Copy(io.Discard, first); err != nil {
		return nil, nil, err
	}
	if source.n >= len(b) {
		return nil, nil, errors.New("it has no files")
	}
	return b[:source.n], b[source.n:], nil
}

// counter counts what is taken from a reader: gzip takes no byte too many from one that can give single bytes.
type counter struct {
	in *bufio.Reader
	n  int
}

func (c *counter) Read(p []byte) (int, error) {
	n, err := c.in.Read(p)
	c.n += n
	return n, err
}

func (c *counter) ReadByte() (byte, error) {
	b, err := c.in.ReadByte()
	if err == nil {
		c.n++
	}
	return b, err
}

func gunzip(b []byte) (io.Reader, error) {
	in, err := gzip.NewReader(bytes.NewReader(b))
	if err != nil {
		return nil, err
	}
	in.Multistream(false)
	return in, nil
}
