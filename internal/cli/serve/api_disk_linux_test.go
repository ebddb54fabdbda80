package serve_test

import (
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/cli"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/mounttest"
)

func TestServeAPI_NamesAFullDiskAtARestart(t *testing.T) {
	mounttest.Run(t, func(t *testing.T) {
		disk := mounttest.Disk(t, "8m")
		file := filepath.Join(disk, "registry.db")
		openAndClose := func() {
			t.Helper()
			db, err := store.Open(t.Context(), file)
			if err != nil {
				t.Fatal(err)
			}
			if err := db.Close(); err != nil {
				t.Fatal(err)
			}
		}
		openAndClose()
		free := mounttest.Fill(t, disk, 0)

		var output strings.Builder
		dir := func() (string, error) { return t.TempDir(), nil }
		exit := cli.Main(cli.Process{
			Args:      []string{"serve-api", "--listen", "127.0.0.1:0", "--database", file},
			Stdin:     strings.NewReader(""),
			Stdout:    &output,
			Stderr:    &output,
			ConfigDir: dir,
			CacheDir:  dir,
			Env:       func(string) (string, bool) { return "", false },
		})
		if exit == 0 {
			t.Error("the server exited with 0")
		}
		for _, want := range []string{"the disk is full", "disk I/O error (4874)", "free space on the disk of PVC zae-api-registry"} {
			if !strings.Contains(output.String(), want) {
				t.Errorf("the output lacks %q:\n%s", want, &output)
			}
		}

		free()
		openAndClose()
	})
}
