package transcript

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	recorded = "notes  1.0.0, 3s ago\nReady\n"
	page     = "```console\n$ excerpt\n```\n<!-- recorded -->\n```console\n$ status\n" + recorded + "$ list\nnotes\n```\n"
)

func writePage(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "page.md")
	if err := os.WriteFile(file, []byte(page), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestCheck(t *testing.T) {
	for name, test := range map[string]struct {
		output string
		same   bool
	}{
		"another age":     {"notes 1.0.0, 1m4s ago\nReady\n", true},
		"progress":        {"10:04:05 notes applied\n" + recorded, true},
		"long progress":   {"10:04:05 notes is waiting\n         for its pods\n" + recorded, true},
		"another version": {"notes  1.0.1, 3s ago\nReady\n", false},
		"a new line":      {recorded + "warning\n", false},
		"a missing line":  {"Ready\n", false},
	} {
		t.Run(name, func(t *testing.T) {
			file := writePage(t)
			if err := Check(file, "status", test.output, false); (err == nil) != test.same {
				t.Errorf("got %v, want a match: %t", err, test.same)
			}
			if err := Check(file, "status", test.output, true); err != nil {
				t.Fatal(err)
			}
			got, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			want := page
			if !test.same {
				want = strings.Replace(page, recorded, test.output, 1)
			}
			if string(got) != want {
				t.Errorf("the updated page is\n%s\nwant\n%s", got, want)
			}
		})
	}
}

func TestCheck_RecordsThePromptsOfARealTerminal(t *testing.T) {
	file := writePage(t)
	if err := Check(file, "status", "Values are missing (? for help, Ctrl-C to cancel)\nInstall? [Y/n] y\n", true); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	want := strings.Replace(page, recorded, "Values are missing (Enter to confirm, Esc to cancel)\nInstall? [Y/n] yes\n", 1)
	if string(got) != want {
		t.Errorf("the updated page is\n%s\nwant\n%s", got, want)
	}
}

func TestCheck_NeedsARecordedCommand(t *testing.T) {
	if err := Check(writePage(t), "excerpt", "", true); err == nil {
		t.Error("a block without the comment was updated")
	}
}
