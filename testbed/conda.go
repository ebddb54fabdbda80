package testbed

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// condaVersion is the Kubernetes version that is installed by default.
const condaVersion = "1.34.3"

var versionPattern = regexp.MustCompile(`^\d+\.\d+(\.\d+)?$`)

// installFromConda installs Kubernetes from conda-forge into the cache, once per version, and returns the prefix.
func installFromConda(ctx context.Context, cache, version string, progress progressFunc) (string, error) {
	version = cmp.Or(version, condaVersion)
	if !versionPattern.MatchString(version) {
		return "", fmt.Errorf("invalid version %q; use a version such as %s", version, condaVersion)
	}
	return fillOnce(ctx, filepath.Join(cache, "kubernetes-"+version), progress, func(prefix string) error {
		if _, err := findConda(); err != nil {
			return err
		}
		progress("installing Kubernetes %s from conda-forge", version)
		return CondaCreate(ctx, prefix, "kubernetes-server="+version, "kubernetes-client="+version)
	})
}

// KubernetesVersion returns the selected version of conda-forge's Kubernetes packages.
func KubernetesVersion() string {
	return cmp.Or(strings.TrimPrefix(os.Getenv(versionEnv), "v"), condaVersion)
}

// CondaCreate installs packages from conda-forge into a new prefix.
func CondaCreate(ctx context.Context, prefix string, packages ...string) error {
	tool, err := findConda()
	if err != nil {
		return err
	}
	args := []string{"create", "--prefix", prefix, "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"}
	if output, err := exec.CommandContext(ctx, tool, append(args, packages...)...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", tool, err, bytes.TrimSpace(output))
	}
	return nil
}

func findConda() (string, error) {
	for _, tool := range []string{"micromamba", "mamba", "conda"} {
		if _, err := exec.LookPath(tool); err == nil {
			return tool, nil
		}
	}
	return "", errors.New("none of micromamba, mamba and conda is installed")
}
