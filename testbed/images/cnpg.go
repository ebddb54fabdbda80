package images

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"zaentrum.io/zae/testbed"
)

const cnpgModule = "github.com/cloudnative-pg/cloudnative-pg"

// CloudNativePG is the release of the operator that testbed/cnpg pins.
type CloudNativePG struct {
	Version string
	// Source is the module's directory.
	Source string
	// Manager is the path of the binary. It hashes itself at operator/manager_ARCH under its working directory.
	Manager string
}

// BuildCloudNativePG builds the operator once per version.
func BuildCloudNativePG(ctx context.Context, progress io.Writer) (c CloudNativePG, err error) {
	module := filepath.Join(testbed.Root(), "testbed", "cnpg")
	goCommand := func(args ...string) (string, error) {
		var stderr bytes.Buffer
		cmd := exec.CommandContext(ctx, "go", args...)
		cmd.Dir, cmd.Env, cmd.Stderr = module, append(os.Environ(), "GOWORK=off", "CGO_ENABLED=0"), &stderr
		output, err := cmd.Output()
		if err != nil {
			return "", fmt.Errorf("go %s in %s: %w\n%s", args[0], module, err, &stderr)
		}
		return strings.TrimSpace(string(output)), nil
	}
	if _, err := goCommand("mod", "download", cnpgModule); err != nil {
		return c, err
	}
	listed, err := goCommand("list", "-m", "-f", "{{.Version}} {{.Dir}}", cnpgModule)
	if err != nil {
		return c, err
	}
	c.Version, c.Source, _ = strings.Cut(strings.TrimPrefix(listed, "v"), " ")
	sums, err := os.ReadFile(filepath.Join(module, "go.sum"))
	if err != nil {
		return c, err
	}
	dir, err := testbed.Cached(ctx, fmt.Sprintf("cloudnative-pg-%s-%.4x", c.Version, sha256.Sum256(sums)), progress, func(dir string) error {
		_, err := goCommand("build", "-trimpath", "-ldflags=-s -w", "-o", filepath.Join(dir, managerPath), cnpgModule+"/cmd/manager")
		return err
	})
	c.Manager = filepath.Join(dir, managerPath)
	return c, err
}

const managerPath = "/operator/manager_" + runtime.GOARCH

// Image returns the operator's image.
func (c CloudNativePG) Image() (Image, error) {
	archive, err := layer{copies: map[string]string{managerPath: c.Manager}, links: map[string]string{"/manager": managerPath}}.archive()
	return Image{Layers: [][]byte{archive}, Config: v1.Config{User: nonRoot, WorkingDir: "/", Entrypoint: []string{"/manager"}}}, err
}
