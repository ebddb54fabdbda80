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

func TestWrite_CompleteAndReproducible(t *testing.T) {
	t.Parallel()
	first, second := t.TempDir(), t.TempDir()
	for _, dir := range []string{first, second} {
		if err := write(dir, "1790000000"); err != nil {
			t.Fatal(err)
		}
	}
	pages := 0
	for c := range everyCommand(cli.Commands()) {
		if c.Hidden || (!c.IsAvailableCommand() && !c.IsAdditionalHelpTopicCommand()) {
			continue
		}
		page := filepath.Join("man", strings.ReplaceAll(c.CommandPath(), " ", "-")+".1")
		text, err := os.ReadFile(filepath.Join(first, page))
		if c.IsAdditionalHelpTopicCommand() {
			if err == nil {
				t.Errorf("%s: unexpected page for a help topic", page)
			}
			continue
		}
		if err != nil {
			t.Error(err)
			continue
		}
		pages++
		if !strings.Contains(string(text), c.Short) || !strings.Contains(string(text), "Sep 2026") {
			t.Errorf("%s lacks the summary or the date", page)
		}
		again, err := os.ReadFile(filepath.Join(second, page))
		if err != nil || string(again) != string(text) {
			t.Errorf("%s differs between runs: %v", page, err)
		}
	}
	if pages < 20 {
		t.Errorf("%d pages", pages)
	}
	for shell, file := range map[string]string{"bash": "zae.bash"} {
		if out, err := exec.CommandContext(t.Context(), shell, "-n", filepath.Join(first, "completions", file)).CombinedOutput(); err != nil {
			t.Errorf("%s rejects its completion script: %v: %s", shell, err, out)
		}
	}
	for _, file := range []string{"_zae", "zae.fish", "zae.ps1"} {
		if text, err := os.ReadFile(filepath.Join(first, "completions", file)); err != nil || !strings.Contains(string(text), "__complete") {
			t.Errorf("%s does not call __complete: %v", file, err)
		}
	}
	if err := write(t.TempDir(), ""); err == nil {
		t.Error("want an error without SOURCE_DATE_EPOCH")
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
