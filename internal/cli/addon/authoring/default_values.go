package authoring

import (
	"context"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// DefaultValues implements zae addon show values.
type DefaultValues struct {
	chart chartFlags
	repo  string
}

// Register adds the flags that only this form of the command has.
func (d *DefaultValues) Register(flags *pflag.FlagSet) {
	flags.StringVar(&d.repo, "repo", "", "look the chart up by name in the repository at `URL`")
	cmdutil.RegisterLoopback(flags, &d.chart.loopback)
	cmdutil.RegisterRegistryConfig(flags, &d.chart.registryConfig)
}

// Print prints a chart's values.yaml: as it is written, or converted to another format.
func (d *DefaultValues) Print(ctx context.Context, a *cmdutil.App, arg, version string, output cmdutil.Format) error {
	d.chart.version = version
	archive, err := d.load(ctx, a, arg)
	if err != nil {
		return err
	}
	files, err := chart.Files(archive)
	if err != nil {
		return err
	}
	var text []byte
	if i := slices.IndexFunc(files, func(f chart.File) bool { return f.Name == "values.yaml" }); i >= 0 {
		text = files[i].Data
	}

	if output == cmdutil.FormatTable {
		printFile(a.Out, string(text))
		return nil
	}
	tree, err := values.DecodeFile(text)
	if err != nil {
		return fault.New(fault.Chart, "chart: values.yaml: %s", fault.From(err).Message).WithCause(err)
	}
	return a.Print(output, values.Overlay(nil, tree), cmdutil.Names(values.LeafPaths(tree), values.JoinPath), func() {})
}

// printFile prints an untrusted file. Only a terminal gets its control characters escaped.
func printFile(p *ui.Printer, text string) {
	if p.TTY {
		text = ui.EscapeControls(text)
	}
	p.Raw(text)
}

func (d *DefaultValues) load(ctx context.Context, a *cmdutil.App, arg string) (*chart.Archive, error) {
	_, statErr := os.Stat(arg)
	isLocal := statErr == nil && (cmdutil.IsChartDirectory(arg) || strings.HasSuffix(arg, ".tgz"))
	switch {
	case d.repo != "", isUntagged(arg):
		return fetchNewest(ctx, d.repo, arg, &d.chart)
	case isLocal, !cmdutil.IsCatalogName(arg):
		return loadArchive(ctx, arg, &d.chart)
	}
	return d.loadFromCatalog(ctx, a, arg)
}

// loadFromCatalog asks the server for a chart's location, and pulls it from there. The API serves no chart's files.
func (d *DefaultValues) loadFromCatalog(ctx context.Context, a *cmdutil.App, name string) (*chart.Archive, error) {
	c, err := a.Connect(ctx)
	if err != nil {
		return nil, err
	}
	got, err := c.CatalogChart(ctx, name, d.chart.version)
	if err != nil {
		return nil, err
	}
	found := &got.Doc
	d.chart.version = found.Version
	if !chart.IsBuiltin(found.Chart) { // another build of zae may compress it differently
		d.chart.digest = found.Digest
	}
	if found.Repo != "" {
		return fetchNewest(ctx, found.Repo, found.Chart, &d.chart)
	}
	return fetchArchive(ctx, found.Chart, &d.chart)
}
