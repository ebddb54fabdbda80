package authoring

import (
	"context"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

type packageOptions struct {
	dir    string
	output cmdutil.Format
}

func NewPackage(a *cmdutil.App) *cobra.Command {
	var o packageOptions
	cmd := &cobra.Command{
		Use:   "package CHART_DIR",
		Short: "make a chart archive of a directory",
		Long: `Make a chart archive, <name>-<version>.tgz, of a chart's directory, without what .helmignore names.
The same files are the same bytes: the archive tells no time, owner or right. It is what zae addon
plan and render look at, and is held to the limits that fetching has. An archive of that name that
is there already is replaced.`,
		Example: `  zae addon package ./example
  zae addon package ./example -d dist`,
		Args: cmdutil.ExactArgs("CHART_DIR"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runPackage(ctx, a, args[0], &o) }),
	}
	cmd.Flags().StringVarP(&o.dir, "destination", "d", ".", "write the archive to the directory `DIR`")
	o.output.Register(cmd.Flags())
	return cmd
}

func runPackage(ctx context.Context, a *cmdutil.App, dir string, o *packageOptions) error {
	switch info, err := os.Stat(dir); {
	case err != nil:
		return fault.New(fault.Usage, "there is no chart %s: no such directory", dir).WithHint("zae addon init NAME makes one").Because(err)
	case !info.IsDir():
		return fault.New(fault.Usage, "%s is no directory", dir).WithHint("give the directory that Chart.yaml is in")
	}
	found, err := loadLocal(ctx, a, dir)
	if err != nil {
		return err
	}
	name, err := found.FileName()
	if err != nil {
		return err
	}
	path := filepath.Join(o.dir, name)
	if err := os.MkdirAll(o.dir, 0o755); err != nil { //nolint:gosec // an archive is for everybody to read
		return fault.New(fault.Usage, "%s cannot be made", o.dir).Because(err)
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return fault.New(fault.Usage, "%s is there already, and no file", path)
	}
	if err := writeAtomic(path, found.Bytes, 0o644); err != nil {
		return fault.New(fault.Usage, "%s cannot be written", path).Because(err)
	}
	return printFields(a, o.output, []field{{"archive", path}, {"digest", found.Digest}})
}

// loadLocal is the archive of a chart on this machine that can be loaded: what is published is no broken one.
func loadLocal(ctx context.Context, a *cmdutil.App, name string) (*chart.Archive, error) {
	b, err := newOfflineEnv(ctx, a, &offlineFlags{})
	if err != nil {
		return nil, err
	}
	defer b.close()
	found, _, err := b.inspect(ctx, name)
	return found, err
}

// field is one line of an answer.
type field struct{ name, value string }

// printFields prints facts, as lines or as a document. The first is what others are about, and its name.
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
