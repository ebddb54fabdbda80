package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli"
)

// TestWhatIsBesideTheBinary writes everything twice: each command has a page that man accepts, the shells accept their
// completions, and the second time makes the same bytes.
func TestWhatIsBesideTheBinary(t *testing.T) {
	t.Parallel()
	first, second := t.TempDir(), t.TempDir()
	for _, dir := range []string{first, second} {
		if err := write(dir, "1790000000"); err != nil {
			t.Fatal(err)
		}
	}
	pages := 0
	for c := range everyCommand(cli.Commands()) {
		if c.Hidden || !c.IsAvailableCommand() && !c.IsAdditionalHelpTopicCommand() {
			continue
		}
		page := filepath.Join("man", strings.ReplaceAll(c.CommandPath(), " ", "-")+".1")
		text, err := os.ReadFile(filepath.Join(first, page))
		if c.IsAdditionalHelpTopicCommand() {
			if err == nil {
				t.Errorf("%s: a topic has a page of a command", page)
			}
			continue
		}
		if err != nil {
			t.Error(err)
			continue
		}
		pages++
		if !strings.Contains(string(text), c.Short) || !strings.Contains(string(text), "Sep 2026") {
			t.Errorf("%s has not the text or the date that it was given", page)
		}
		again, err := os.ReadFile(filepath.Join(second, page))
		if err != nil || string(again) != string(text) {
			t.Errorf("%s is another the second time: %v", page, err)
		}
	}
	if pages < 20 {
		t.Errorf("%d pages", pages)
	}
	for shell, file := range map[string]string{"bash": "zae.bash"} {
		if out, err := exec.CommandContext(t.Context(), shell, "-n", filepath.Join(first, "completions", file)).CombinedOutput(); err != nil {
			t.Errorf("%s does not read its completions: %v: %s", shell, err, out)
		}
	}
	for _, file := range []string{"_zae", "zae.fish", "zae.ps1"} {
		if text, err := os.ReadFile(filepath.Join(first, "completions", file)); err != nil || !strings.Contains(string(text), "__complete") {
			t.Errorf("%s asks zae for nothing: %v", file, err)
		}
	}
	if err := write(t.TempDir(), ""); err == nil {
		t.Error("a run without the commit's time writes")
	}
}

func everyCommand(c *cobra.Command) func(func(*cobra.Command) bool) {
	return func(yield func(*cobra.Command) bool) {
		if !yield(c) {
			return
		}
		for _, below := range c.Commands() {
			everyCommand(below)(yield)
		}
	}
}
