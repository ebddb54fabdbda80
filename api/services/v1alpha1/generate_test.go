package v1alpha1_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestGeneratedFilesAreCurrent(t *testing.T) {
	if testing.Short() {
		t.Skip("skipped with -short: runs controller-gen")
	}
	dir := t.TempDir()
	out, err := exec.CommandContext(t.Context(), "go", "tool", "controller-gen", "object", "paths=.", "crd:crdVersions=v1", "output:dir="+dir).CombinedOutput()
	files, _ := os.ReadDir(dir)
	if err != nil || len(files) == 0 {
		t.Fatalf("controller-gen: %v\n%s", err, out)
	}
	for _, file := range files {
		path := file.Name()
		if filepath.Ext(path) == ".yaml" {
			path = "../../../deploy/crds/services/" + path
		}
		generated, _ := os.ReadFile(filepath.Join(dir, file.Name()))
		if committed, err := os.ReadFile(path); err != nil || !bytes.Equal(committed, generated) {
			t.Errorf("%s is stale: run make generate", path)
		}
	}
}
