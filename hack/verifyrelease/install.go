package main

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// install puts the deb and the rpm of this architecture into roots of their own, with the distributions' own tools, runs what
// was installed, and removes it again.
func (r *release) install(ctx context.Context, temp string) {
	if runtime.GOOS != "linux" {
		r.finding("packages for Linux can only be installed there")
		return
	}
	t := target{runtime.GOOS, runtime.GOARCH}

	root := filepath.Join(temp, "deb")
	admin := filepath.Join(root, "var", "lib", "dpkg")
	for _, dir := range []string{"info", "updates"} {
		if err := os.MkdirAll(filepath.Join(admin, dir), 0o755); err != nil {
			r.finding("%v", err)
			return
		}
	}
	if err := os.WriteFile(filepath.Join(admin, "status"), nil, 0o644); err != nil {
		r.finding("%v", err)
		return
	}
	dpkg := []string{"dpkg", "--root=" + root, "--log=/dev/null", "--force-not-root", "--force-bad-path", "--force-architecture"}
	r.installed(ctx, r.pack(t, "deb"), root,
		append(dpkg, "--install", filepath.Join(r.dir, r.pack(t, "deb"))), append(dpkg, "--verify", "zae"), append(dpkg, "--purge", "zae"))

	root = filepath.Join(temp, "rpm")
	rpm := []string{"rpm", "--root=" + root, "--nodeps", "--nosignature"}
	r.installed(ctx, r.pack(t, "rpm"), root,
		append(rpm, "--install", abs(filepath.Join(r.dir, r.pack(t, "rpm")))), append(rpm, "--verify", "zae"), append(rpm, "--erase", "zae"))
}

// installed installs, runs and removes; verify must have nothing to say.
func (r *release) installed(ctx context.Context, name, root string, install, verify, remove []string) {
	if _, err := run(ctx, install[0], install[1:]...); err != nil {
		r.finding("%s: %v", name, err)
		return
	}
	program := filepath.Join(root, "usr", "bin", "zae")
	r.says(ctx, name+", installed,", program)
	said, err := run(ctx, verify[0], verify[1:]...)
	if said = strings.TrimSpace(said); err != nil || said != "" {
		r.finding("%s: %s --verify after the installation: %q: %v", name, verify[0], said, err)
	}
	if _, err := run(ctx, remove[0], remove[1:]...); err != nil {
		r.finding("%s: %v", name, err)
	}
	if _, err := os.Lstat(program); err == nil {
		r.finding("%s: the program is still there after it was removed", name)
	}
}
