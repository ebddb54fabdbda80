package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheck_FindsPlatformSpecificErrors(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, text := range map[string]string{
		"go.mod":               "module example.org/it\n\ngo 1.26\n",
		"cmd/it/main.go":       "package main\n\nimport \"example.org/it/part\"\n\nfunc main() { println(part.Name()) }\n",
		"part/part_test.go":    "package part\n\nimport \"testing\"\n\nfunc TestName(*testing.T) {}\n",
		"part/name_unix.go":    "//go:build unix\n\npackage part\n\nimport \"os\"\n\nfunc Name() string { return os.Args[0] }\n",
		"part/name_windows.go": "package part\n\nimport \"syscall\"\n\nfunc Name() string { return syscall.Getpgrp() }\n",
	} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := check(dir, "darwin/arm64"); err != nil {
		t.Error(err)
	}
	linuxOnly := "package part\n\nimport \"syscall\"\n\nvar _ = syscall.SysProcAttr{Pdeathsig: 1}\n"
	if err := os.WriteFile(filepath.Join(dir, "part/name_test.go"), []byte(linuxOnly), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := check(dir, "darwin/arm64"); err == nil || !strings.Contains(err.Error(), "Pdeathsig") {
		t.Errorf("macOS has no Pdeathsig: %v", err)
	}
	if err := check(dir, "windows/amd64"); err == nil || !strings.Contains(err.Error(), "name_windows.go:5") || !strings.Contains(err.Error(), "Getpgrp") {
		t.Errorf("windows has no Getpgrp: %v", err)
	}
	if err := check(dir, "js/wasm"); err == nil {
		t.Error("accepted a platform for which a package has no files")
	}
	if err := check(dir, "windows"); err == nil {
		t.Error("accepted a target without an architecture")
	}
}
