package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// hack/verifyrelease checks the contents of real images.
func TestWrite_RejectsInvalidInput(t *testing.T) {
	t.Parallel()
	own, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	text := filepath.Join(t.TempDir(), "text")
	if err := os.WriteFile(text, []byte("no program"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct{ binary, version, epoch, says string }{
		"no time":       {own, "1.0.0", "", "SOURCE_DATE_EPOCH must be"},
		"no tag":        {own, "1.0.0+more", "1", "tag can only contain"},
		"nothing there": {text + "s", "1.0.0", "1", "no such file"},
		"no program":    {text, "1.0.0", "1", text + ": "},
	} {
		archive := filepath.Join(t.TempDir(), "image.tar")
		err := write(tc.binary, archive, tc.version, tc.epoch, false)
		if err == nil || !strings.Contains(err.Error(), tc.says) {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := os.Stat(archive); err == nil {
			t.Errorf("%s: an archive was written", name)
		}
	}
}
