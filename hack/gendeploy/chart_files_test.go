package main

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// regularFiles reads a directory as Flux does, without following links.
func regularFiles(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		files[strings.TrimPrefix(path, dir)] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestChartCopies_AreCurrent(t *testing.T) {
	fresh := t.TempDir()
	if err := copyIntoChart("../../deploy", fresh); err != nil {
		t.Fatal(err)
	}

	for _, name := range sharedDirs {
		want := regularFiles(t, filepath.Join(fresh, name))
		got := regularFiles(t, filepath.Join("../../deploy/chart", name))
		if len(got) == 0 || !maps.Equal(got, want) {
			t.Errorf("deploy/chart/%s differs from deploy/%[1]s: edit the latter, and run make generate", name)
		}
	}
}
