package store

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/internal/fault"
)

func TestCheckUnchanged_DetectsAnotherProcess(t *testing.T) {
	for name, tc := range map[string]struct {
		written map[string]string // the content by suffix
		changed bool
	}{
		"nothing happened":             {nil, false},
		"a server wrote and stopped":   {map[string]string{"": "after!"}, true},
		"a server left a -wal file":    {map[string]string{walSuffix: "frame"}, true},
		"a server has opened the file": {map[string]string{walSuffix: "", shmSuffix: ""}, true},
	} {
		file := filepath.Join(t.TempDir(), "registry.db")
		if err := os.WriteFile(file, []byte("before"), 0o600); err != nil {
			t.Fatal(err)
		}
		digest, err := readDatabaseFiles(file, func(_ string, content io.Reader) error {
			_, err := io.Copy(io.Discard, content)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}

		for suffix, content := range tc.written {
			if err := os.WriteFile(file+suffix, []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}

		err = checkUnchanged("registry.db", file, digest)
		if refused := err != nil && fault.CodeOf(err) == fault.Conflict; refused != tc.changed {
			t.Errorf("%s: got %v, want a refusal: %t", name, err, tc.changed)
		}
	}
}
