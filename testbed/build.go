package testbed

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"
)

// program is a binary, its Go package, and its field in Binaries.
type program struct {
	name string
	pkg  string
	path func(*Binaries) *string
}

// module is a separate Go module that pins the versions of some programs and isolates their dependencies.
type module struct {
	dir      string // relative to testbed/
	require  string // the module path whose version names the build
	ldflags  func(version string) []string
	programs []program
}

func modules() []module {
	return []module{{
		dir: "etcd", require: "go.etcd.io/etcd/server/v3",
		programs: []program{
			{"etcd", "go.etcd.io/etcd/server/v3", func(b *Binaries) *string { return &b.Etcd }},
		},
	}, {
		dir: "kwok", require: "sigs.k8s.io/kwok",
		programs: []program{
			{"kwok", "sigs.k8s.io/kwok/cmd/kwok", func(b *Binaries) *string { return &b.Kwok }},
		},
	}, {
		dir: "kubernetes", require: "k8s.io/kubernetes",
		// Clients reject a server that reports no version.
		ldflags: func(version string) []string {
			const p = "k8s.io/component-base/version."
			flags := []string{"-X", p + "gitVersion=" + version}
			if f := strings.SplitN(strings.TrimPrefix(version, "v"), ".", 3); len(f) == 3 {
				flags = append(flags, "-X", p+"gitMajor="+f[0], "-X", p+"gitMinor="+f[1])
			}
			return flags
		},
		programs: []program{
			{"kube-apiserver", "k8s.io/kubernetes/cmd/kube-apiserver", func(b *Binaries) *string { return &b.APIServer }},
			{"kube-controller-manager", "k8s.io/kubernetes/cmd/kube-controller-manager", func(b *Binaries) *string { return &b.ControllerManager }},
			{"kube-scheduler", "k8s.io/kubernetes/cmd/kube-scheduler", func(b *Binaries) *string { return &b.Scheduler }},
			{"kubectl", "k8s.io/kubernetes/cmd/kubectl", func(b *Binaries) *string { return &b.Kubectl }},
		},
	}}
}

func (m module) build(ctx context.Context, dir, cache string, bins *Binaries, progress progressFunc) error {
	version, err := requiredVersion(filepath.Join(dir, "go.mod"), m.require)
	if err != nil {
		return err
	}
	sums, err := os.ReadFile(filepath.Join(dir, "go.sum"))
	if err != nil {
		return err
	}
	ldflags := []string{"-s", "-w"}
	if m.ldflags != nil {
		ldflags = append(ldflags, m.ldflags(version)...)
	}
	// Explicit flags keep the caller's GOFLAGS from changing the result.
	flags := []string{"-trimpath", "-buildvcs=false", "-mod=readonly", "-ldflags=" + strings.Join(ldflags, " ")}
	sum := sha256.Sum256(append(sums, strings.Join(flags, "\x00")...))
	key := version + "-" + runtime.GOOS + "-" + runtime.GOARCH + "-" + hex.EncodeToString(sum[:6])
	for _, p := range m.programs {
		*p.path(bins) = filepath.Join(cache, p.name+"-"+key, p.name)
	}
	if len(m.missing(bins)) == 0 {
		return nil
	}

	if err := os.MkdirAll(cache, 0o755); err != nil {
		return err
	}
	// One module builds at a time, because they share packages.
	unlock, err := lock(ctx, filepath.Join(cache, "build.lock"), func() {
		progress("%s %s: waiting for another build", m.dir, version)
	})
	if err != nil {
		return err
	}
	defer unlock()
	missing := m.missing(bins) // another process may have built them meanwhile
	if len(missing) == 0 {
		return nil
	}

	var names, packages []string
	for _, p := range missing {
		names, packages = append(names, p.name), append(packages, p.pkg)
	}
	what := strings.Join(names, ", ") + " " + version
	progress("building %s (the result is cached)", what)
	start := time.Now()
	out, err := os.MkdirTemp(cache, "build-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(out)
	// Build all programs at once, since they share most packages. A single program is named explicitly, because its
	// name can differ from its package's.
	target := out + string(filepath.Separator)
	if len(missing) == 1 {
		target = filepath.Join(out, missing[0].name)
	}
	args := append(append([]string{"build", "-o", target}, flags...), packages...)
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOWORK=off", "CGO_ENABLED=0", "GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH)
	// On SIGINT, the go command stops its compilers and cleans up.
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = 10 * time.Second
	if output, err := cmd.CombinedOutput(); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return fmt.Errorf("go build in %s: %w\n%s", dir, err, bytes.TrimSpace(output))
	}
	for _, p := range missing {
		path := *p.path(bins)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		// Rename so that other processes never see a partial binary.
		if err := os.Rename(filepath.Join(out, p.name), path); err != nil {
			return err
		}
	}
	progress("built %s in %.0f s", what, time.Since(start).Seconds())
	return nil
}

func (m module) missing(bins *Binaries) []program {
	var missing []program
	for _, p := range m.programs {
		if _, err := os.Stat(*p.path(bins)); err != nil {
			missing = append(missing, p)
		}
	}
	return missing
}

// requiredVersion returns the version at which a go.mod requires a module.
func requiredVersion(gomod, path string) (string, error) {
	data, err := os.ReadFile(gomod)
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(string(data)) {
		f := strings.Fields(strings.TrimPrefix(strings.TrimSpace(line), "require "))
		if len(f) >= 2 && f[0] == path && strings.HasPrefix(f[1], "v") {
			return f[1], nil
		}
	}
	return "", fmt.Errorf("%s: no version of %s", gomod, path)
}

// progressFunc prints one line. It is safe for concurrent use.
type progressFunc func(format string, args ...any)

func progressTo(w io.Writer) progressFunc {
	var mu sync.Mutex
	return func(format string, args ...any) {
		if w == nil {
			return
		}
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintf(w, format+"\n", args...)
	}
}
