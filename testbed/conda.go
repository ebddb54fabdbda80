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
	prefix := filepath.Join(cache, "kubernetes-"+version)
	unlock, err := lock(ctx, prefix+".lock", func() { progress("waiting for another process to install Kubernetes") })
	if err != nil {
		return "", err
	}
	defer unlock()
	complete := filepath.Join(prefix, ".complete")
	if _, err := os.Stat(complete); err == nil {
		return prefix, nil
	}
	for _, tool := range []string{"micromamba", "mamba", "conda"} {
		if _, err := exec.LookPath(tool); err != nil {
			continue
		}
		progress("installing Kubernetes %s with %s", version, tool)
		if err := os.RemoveAll(prefix); err != nil { // left by an interrupted install
			return "", err
		}
		cmd := exec.CommandContext(ctx, tool, "create", "--prefix", prefix, "--yes", "--quiet",
			"--override-channels", "--channel", "conda-forge", "kubernetes-server="+version, "kubernetes-client="+version)
		if output, err := cmd.CombinedOutput(); err != nil {
			return "", fmt.Errorf("%s: %w\n%s", tool, err, bytes.TrimSpace(output))
		}
		return prefix, os.WriteFile(complete, nil, 0o644)
	}
	return "", errors.New("none of micromamba, mamba and conda is installed")
}
