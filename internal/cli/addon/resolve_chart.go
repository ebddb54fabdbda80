package addon

import (
	"cmp"
	"context"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/fault"
)

// resolve replaces a local chart or a name in the catalog with a reference, and validates that.
func (f *chartFlags) resolve(ctx context.Context, a *cmdutil.App, inputs *valueflags.Flags) error {
	if err := f.readLocal(a, inputs); err != nil {
		return err
	}
	if f.repo == "" && cmdutil.IsCatalogName(f.ref) {
		if err := f.findInCatalog(ctx, a); err != nil {
			return err
		}
	}
	_, err := f.source()
	return err
}

// findInCatalog replaces a name from the catalog with the chart's location and exact version.
func (f *chartFlags) findInCatalog(ctx context.Context, a *cmdutil.App) error {
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	got, err := c.CatalogChart(ctx, f.ref, f.version)
	if err != nil {
		return f.catalogError(err)
	}
	found := &got.Doc
	if found.Unavailable != "" {
		return fault.New(fault.PlanBlocked, "%s", found.Unavailable)
	}
	f.ref = found.Chart
	f.repo = found.Repo
	f.version = found.Version
	if chart.IsBuiltin(found.Chart) {
		a.Err.Printf("using the built-in chart %s %s\n", found.Name, found.Version)
	} else {
		a.Err.Printf("using %s %s from %s\n", found.ID, found.Version, cmp.Or(found.Repo, found.Chart))
	}
	if found.Deprecated {
		a.Err.Warnf("this chart is deprecated")
	}
	return nil
}

// catalogError turns a failed lookup into a usage error if the name is at fault.
func (f *chartFlags) catalogError(err error) error {
	code := fault.CodeOf(err)
	if code != fault.NotFound && code != fault.Unavailable && code != fault.Invalid {
		return err
	}
	usage := fault.From(cmdutil.UsageError(err))
	switch {
	case cmdutil.IsChartDirectory(f.ref):
		return usage.WithHint("to install the directory: %s", ui.CommandLine("zae addon add", "./"+f.ref))
	case f.unlistedHint != "" && f.version == "":
		return usage.WithHint("%s", f.unlistedHint)
	case code == fault.Unavailable || usage.Hint == "":
		return usage.WithHint("pass ./DIRECTORY, oci://registry/path/chart or the https:// URL of an archive")
	}
	return usage
}
