package e2e

import (
	"os"
	"path/filepath"
	"testing"
)

func TestWrapper_FromReleaseInstallsAndUpdates(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	released, err := filepath.Abs("../../internal/test/compat/testdata/ed07d9c7/wrapper")
	h.must(err)
	dir := filepath.Join(t.TempDir(), "notes")
	h.must(os.CopyFS(dir, os.DirFS(released)))
	h.zae(0, "addon", "add", dir, "--yes", "--wait")
	uid := h.get("pvc/notes-data", ".metadata.uid")

	t.Log("the next version has another port, and the author then renames its pods")
	h.zae(0, "addon", "init", "notes", "--dir", dir, "--chart", released+"-next", "--update")
	h.editFile(filepath.Join(dir, "values.yaml"), "notes:", "$0\n  nameOverride: board")
	h.zae(0, "addon", "upgrade", "notes", "--chart", dir, "--atomic", "--no-delete-data", "--yes")
	h.waitField("service/notes-primary", ".spec.selector.app} {.spec.ports[0].targetPort", "board 9090")
	h.waitField("deploy/board", ".spec.template.spec.containers[0].args[0]", "Minutes")
	h.waitField("pvc/notes-data", ".metadata.uid}{.metadata.deletionTimestamp", uid)
}
