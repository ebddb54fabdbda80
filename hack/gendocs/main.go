// Command gendocs generates the man pages and shell completion scripts. Its output is reproducible.
//
//	SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) go run ./hack/gendocs dist-docs
package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"

	"zaentrum.io/zae/hack/epoch"
	"zaentrum.io/zae/internal/cli"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: gendocs DIRECTORY")
		os.Exit(2)
	}
	if err := write(os.Args[1], os.Getenv("SOURCE_DATE_EPOCH")); err != nil {
		fmt.Fprintln(os.Stderr, "gendocs:", err)
		os.Exit(1)
	}
}

func write(dir, date string) error {
	made, err := epoch.Parse(date)
	if err != nil {
		return err
	}
	root := cli.Commands()
	if err := manPages(root, filepath.Join(dir, "man"), made); err != nil {
		return err
	}
	return completions(root, filepath.Join(dir, "completions"))
}

func manPages(root *cobra.Command, dir string, date time.Time) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	root.DisableAutoGenTag = true
	return doc.GenManTreeFromOpts(root, doc.GenManTreeOptions{
		Path:             dir,
		CommandSeparator: "-",
		Header:           &doc.GenManHeader{Section: "1", Date: &date, Source: "zae", Manual: "zae manual"},
	})
}

func completions(root *cobra.Command, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return errors.Join(
		root.GenBashCompletionFileV2(filepath.Join(dir, "zae.bash"), true),
		root.GenZshCompletionFile(filepath.Join(dir, "_zae")),
		root.GenFishCompletionFile(filepath.Join(dir, "zae.fish"), true),
		root.GenPowerShellCompletionFileWithDesc(filepath.Join(dir, "zae.ps1")),
	)
}
