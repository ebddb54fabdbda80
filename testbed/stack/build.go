package stack

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"zaentrum.io/zae/testbed"
)

// BuildPrimary builds the example addon's server into dir.
func BuildPrimary(ctx context.Context, dir string) (string, error) {
	return build(ctx, "./examples/example/primary", dir)
}

// BuildTestbedCommand builds a program of testbed/cmd into dir.
func BuildTestbedCommand(ctx context.Context, name, dir string) (string, error) {
	return build(ctx, "./testbed/cmd/"+name, dir)
}

// build uses the compiler flags of the Makefile, so that it shares the build cache.
func build(ctx context.Context, pkg, dir string) (string, error) {
	out := filepath.Join(dir, filepath.Base(pkg))
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-o", out, ".")
	cmd.Dir = filepath.Join(testbed.Root(), pkg)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if output, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w\n%s", pkg, err, output)
	}
	return out, nil
}
