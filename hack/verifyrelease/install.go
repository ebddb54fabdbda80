package main

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// checkInstall installs the host architecture's deb and rpm into temporary roots, using dpkg and rpm.
func (r *release) checkInstall(ctx context.Context, temp string) {
	if runtime.GOOS != "linux" {
		r.errorf("verifying package installation requires Linux")
		return
	}
	t := target{runtime.GOOS, runtime.GOARCH}

	root := filepath.Join(temp, "deb")
	admin := filepath.Join(root, "var", "lib", "dpkg")
	for _, dir := range []string{"info", "updates"} {
		if err := os.MkdirAll(filepath.Join(admin, dir), 0o755); err != nil {
			r.errorf("%v", err)
			return
		}
	}
	if err := os.WriteFile(filepath.Join(admin, "status"), nil, 0o644); err != nil {
		r.errorf("%v", err)
		return
	}
	dpkg := []string{"dpkg", "--root=" + root, "--log=/dev/null", "--force-not-root", "--force-bad-path", "--force-architecture"}
	r.checkLifecycle(ctx, r.packageName(t, "deb"), root,
		append(dpkg, "--install", filepath.Join(r.dir, r.packageName(t, "deb"))), append(dpkg, "--verify", "zae"), append(dpkg, "--purge", "zae"))

	root = filepath.Join(temp, "rpm")
	rpm := []string{"rpm", "--root=" + root, "--nodeps", "--nosignature"}
	r.checkLifecycle(ctx, r.packageName(t, "rpm"), root,
		append(rpm, "--install", abs(filepath.Join(r.dir, r.packageName(t, "rpm")))), append(rpm, "--verify", "zae"), append(rpm, "--erase", "zae"))
}

// checkLifecycle installs, runs, verifies and removes a package.
func (r *release) checkLifecycle(ctx context.Context, name, root string, install, verify, remove []string) {
	if _, err := run(ctx, install[0], install[1:]...); err != nil {
		r.errorf("%s: %v", name, err)
		return
	}
	program := filepath.Join(root, "usr", "bin", "zae")
	r.checkVersion(ctx, name+" (installed)", program)
	output, err := run(ctx, verify[0], verify[1:]...)
	if output = strings.TrimSpace(output); err != nil || output != "" {
		r.errorf("%s: %s --verify after the installation: %q: %v", name, verify[0], output, err)
	}
	if _, err := run(ctx, remove[0], remove[1:]...); err != nil {
		r.errorf("%s: %v", name, err)
	}
	if _, err := os.Lstat(program); err == nil {
		r.errorf("%s: the binary still exists after uninstalling", name)
	}
}
