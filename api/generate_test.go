package api_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/internal/test/tier"
)

func TestGeneratedFilesAreCurrent(t *testing.T) {
	tier.Integration(t, "controller-gen")
	tier.Uncached()
	for pkg, crds := range map[string]string{
		"v1alpha1":           "../deploy/crds",
		"services/v1alpha1":  "../deploy/crds/services",
		"templates/v1alpha1": "../deploy/crds",
	} {
		dir := t.TempDir()
		// go tool ignores the compiler flags in GOFLAGS, so it would compile the Kubernetes libraries a second time.
		cmd := exec.CommandContext(t.Context(), "go", "run", "sigs.k8s.io/controller-tools/cmd/controller-gen",
			"object", "paths=./"+pkg, "crd:crdVersions=v1", "output:crd:artifacts:config="+dir, "output:object:dir="+dir)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("controller-gen: %v\n%s", err, out)
		}
		files, err := os.ReadDir(dir)
		if err != nil || len(files) < 3 {
			t.Fatalf("%s: controller-gen wrote %d files: %v", pkg, len(files), err)
		}
		for _, file := range files {
			path := filepath.Join(crds, file.Name())
			if filepath.Ext(path) == ".go" {
				path = filepath.Join(pkg, file.Name())
			}
			generated, err := os.ReadFile(filepath.Join(dir, file.Name()))
			if err != nil {
				t.Fatal(err)
			}
			if committed, _ := os.ReadFile(path); !bytes.Equal(committed, generated) {
				t.Errorf("%s is stale: run make generate", path)
			}
		}
	}
}
