package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func copyWrapper(t *testing.T, path string) string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS(path)))
	return dir
}

func TestWrapper_UpdateEqualsNewWrapper(t *testing.T) {
	forEachRelease(t, "wrapper", func(t *testing.T, path string) {
		config := t.TempDir()
		updated := copyWrapper(t, path)
		created := t.TempDir()
		zae(t, config, "addon", "plan", updated)
		zae(t, config, "addon", "init", "notes", "--dir", updated, "--chart", path+"-next", "--update")
		zae(t, config, "addon", "init", "notes", "--dir", created, "--chart", path+"-next", "--set", "title=Minutes")
		for _, name := range []string{"values.yaml", "values.schema.json", "derived.yaml", "templates/derived/primary.yaml"} {
			if d := cmp.Diff(read(t, filepath.Join(created, name)), read(t, filepath.Join(updated, name))); d != "" {
				t.Errorf("%s (-new +updated):\n%s", name, d)
			}
		}
		if objects := zae(t, config, "addon", "render", updated); !strings.Contains(objects, "targetPort: 9090") {
			t.Errorf("the primary does not target the new version's port:\n%s", objects)
		}
		if objects := zae(t, config, "addon", "render", updated, "--name", "second"); !strings.Contains(objects, "name: second-primary") {
			t.Errorf("the primary of a copy is not named after it:\n%s", objects)
		}
	})
}

func TestWrapper_UpdateKeepsEditedService(t *testing.T) {
	const path = "testdata/ed07d9c7/wrapper"
	dir := copyWrapper(t, path)
	service := filepath.Join(dir, "templates", "service.yaml")
	must(t, os.WriteFile(service, []byte(strings.Replace(read(t, service), "8080", "7070", 1)), 0o600))
	zae(t, t.TempDir(), "addon", "init", "notes", "--dir", dir, "--chart", path+"-next", "--update")
	if objects := zae(t, t.TempDir(), "addon", "render", dir); !strings.Contains(objects, "targetPort: 7070") {
		t.Errorf("the author's port is lost:\n%s", objects)
	}
}
