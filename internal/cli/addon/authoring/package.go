package authoring

import (
	"context"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/fault"
)

type packageOptions struct {
	dir    string
	output cmdutil.Format
}

// NewPackage returns the zae addon package command.
func NewPackage(a *cmdutil.App) *cobra.Command {
	var o packageOptions
	cmd := &cobra.Command{
		Use:   "package CHART_DIR",
		Short: "package a chart directory into an archive",
		Long: `Package a chart directory into <name>-<version>.tgz, honoring .helmignore and replacing an existing
archive. It records no timestamps, owners or permissions, so the same build of zae reproduces it.
The size limits for pulled charts apply.

It omits .git, and the dotenv files, files of secrets and private keys that no template reads.`,
		Example: `  zae addon package ./example
  zae addon package ./example -d dist`,
		Args: cmdutil.ExactArgs("CHART_DIR"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runPackage(ctx, a, args[0], &o) }),
	}
	cmd.Flags().StringVarP(&o.dir, "destination", "d", ".", "write the archive to `DIR`")
	o.output.Register(cmd.Flags())
	return cmd
}

func runPackage(ctx context.Context, a *cmdutil.App, dir string, o *packageOptions) error {
	switch info, err := os.Stat(dir); {
	case err != nil:
		return fault.New(fault.Usage, "chart %s not found: no such directory", dir).
			WithHint("to create one: zae addon init NAME").WithCause(err)
	case !info.IsDir():
		return fault.New(fault.Usage, "%s is not a directory", dir).
			WithHint("pass the directory that contains Chart.yaml")
	}
	found, err := loadForPublishing(ctx, a, dir)
	if err != nil {
		return err
	}
	name, err := found.FileName()
	if err != nil {
		return err
	}
	path := filepath.Join(o.dir, name)
	if err := os.MkdirAll(o.dir, 0o755); err != nil {
		return fault.New(fault.Usage, "cannot create %s", o.dir).WithCause(err)
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return fault.New(fault.Usage, "%s exists and is not a regular file", path)
	}
	if err := writeAtomic(path, found.Bytes, 0o644); err != nil {
		return fault.New(fault.Usage, "cannot write %s", path).WithCause(err)
	}
	return printFields(a, o.output, []field{{"archive", path}, {"digest", found.Digest}})
}

// loadForPublishing checks that a chart loads. It warns about symlinks, which may lead to private files.
func loadForPublishing(ctx context.Context, a *cmdutil.App, arg string) (*chart.Archive, error) {
	found, _, err := inspectChart(ctx, a, arg, chartFlags{})
	if err != nil {
		return nil, err
	}
	cmdutil.WarnPrivateFiles(a.Err, found)
	for _, link := range found.Symlinks {
		a.Err.Warnf("the archive includes the target of the symlink %s", link)
	}
	return found, nil
}

type field struct{ name, value string }

// printFields prints name-value pairs. -o name prints the first value.
func printFields(a *cmdutil.App, f cmdutil.Format, facts []field) error {
	doc := make(map[string]string, len(facts))
	for _, one := range facts {
		doc[one.name] = one.value
	}
	return a.Print(f, doc, []string{facts[0].value}, func() {
		var t ui.Table
		for _, one := range facts {
			t.Row(one.name, one.value)
		}
		t.Print(a.Out)
	})
}
