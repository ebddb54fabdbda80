// Package debian unpacks Debian packages into the testbed's cache. It installs nothing, so no daemon starts.
package debian

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"zaentrum.io/zae/testbed"
)

// Unpack returns a directory with the files of the packages. It does not resolve dependencies.
func Unpack(ctx context.Context, progress io.Writer, packages ...string) (string, error) {
	if _, err := exec.LookPath("apt-get"); err != nil {
		return "", fmt.Errorf("the real node needs Debian's packages: %w", err)
	}
	name := fmt.Sprintf("%s-%.4x", packages[0], sha256.Sum256(fmt.Append(nil, packages)))
	return testbed.Cached(ctx, name, progress, func(root string) error {
		downloads := filepath.Join(root, "downloads")
		// Private package lists work on a machine that has none, and leave the host's unchanged.
		if err := os.MkdirAll(filepath.Join(downloads, "lists", "partial"), 0o755); err != nil {
			return err
		}
		defer os.RemoveAll(downloads)
		apt := []string{"apt-get", "-qq", "-o", "Dir::State::Lists=" + downloads + "/lists", "-o", "Dir::Cache=" + downloads, "-o", "APT::Sandbox::User=root"}
		if err := run(ctx, downloads, append(apt, "update")...); err != nil {
			return err
		}
		if err := run(ctx, downloads, append(append(apt, "download"), packages...)...); err != nil {
			return err
		}
		archives, err := filepath.Glob(filepath.Join(downloads, "*.deb"))
		if err != nil {
			return err
		}
		for _, archive := range archives {
			if err := run(ctx, root, "dpkg-deb", "--extract", archive, root); err != nil {
				return err
			}
		}
		return nil
	})
}

func run(ctx context.Context, dir string, args ...string) error {
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", args[0], err, bytes.TrimSpace(output))
	}
	return nil
}
