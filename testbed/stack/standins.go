package stack

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/registry"
)

// Catalog returns the path of the capability catalog, which exists once the stand-in charts have been pushed.
func (s *Stack) Catalog() string { return filepath.Join(s.Home, "stand-ins", "catalog.yaml") }

// pushStandIns pushes the charts in examples/capabilities and returns the path of a catalog that points to them.
func (s *Stack) pushStandIns(ctx context.Context) (string, error) {
	catalog := s.Catalog()
	dir := filepath.Dir(catalog)
	if err := copyResolved(dir, os.DirFS(filepath.Join(testbed.Root(), "examples", "capabilities"))); err != nil {
		return "", err
	}
	charts, err := fs.Glob(os.DirFS(dir), "*/Chart.yaml")
	if err != nil {
		return "", err
	}
	for _, chart := range charts {
		name := filepath.Dir(chart)
		archive, err := registry.Package(filepath.Join(dir, name))
		if err != nil {
			return "", err
		}
		if _, _, err := s.PushArchive(ctx, archive, name, "0.1.0"); err != nil {
			return "", err
		}
	}
	data, err := os.ReadFile(catalog)
	if err != nil {
		return "", err
	}
	// A release without backups refuses a catalog that lists their plugin.
	if s.options.Zae != "" {
		help, err := exec.CommandContext(ctx, s.options.Zae, "service", "--help").Output()
		if err != nil {
			return "", fmt.Errorf("zae service --help: %w", err)
		}
		if !bytes.Contains(help, []byte("backups")) {
			data = regexp.MustCompile(`  - id: plugin-barman-cloud\n.*\n`).ReplaceAll(data, nil)
		}
	}
	return catalog, os.WriteFile(catalog, []byte(strings.ReplaceAll(string(data), "REGISTRY", s.Bed.Registry)), 0o600)
}

// copyResolved copies a tree and replaces symlinks, which registry.Package rejects, with their targets. edits are
// pairs of old and new strings.
func copyResolved(dir string, source fs.FS, edits ...string) error {
	replacer := strings.NewReplacer(edits...)
	return fs.WalkDir(source, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.MkdirAll(filepath.Join(dir, path), 0o700)
		}
		data, err := fs.ReadFile(source, path)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(dir, path), []byte(replacer.Replace(string(data))), 0o600)
	})
}
