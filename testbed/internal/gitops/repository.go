package gitops

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Commit replaces the manifests in the Git repository dir, which it creates if needed, and returns its URL.
func Commit(ctx context.Context, dir string, manifests ...string) (url string, _ error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(dir, "all.yaml"), []byte("---\n"+strings.Join(manifests, "\n---\n")), 0o600); err != nil {
		return "", err
	}

	cmd := exec.CommandContext(ctx, "sh", "-ec", "git init -qb main; git add .; git -c user.name=test -c user.email=test@example.org commit -qm update")
	cmd.Dir = dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + filepath.Dir(dir)}
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("git: %w\n%s", err, out)
	}
	return "file://" + dir, nil
}
