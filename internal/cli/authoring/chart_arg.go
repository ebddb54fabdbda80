package authoring

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
)

// chartHelp says what CHART may be.
const chartHelp = `CHART is a chart's directory, a chart archive (.tgz), or a reference: oci://registry/path/chart or an
https:// link to an archive. Only a reference is fetched, anonymously; nothing else here uses the
network, and nothing a cluster or an instance.`

// chartFlags say more about a CHART argument.
type chartFlags struct {
	version, digest string
	loopback        []string
}

func (c *chartFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&c.version, "version", "", "`VERSION` of the chart; needed for oci:// without a tag")
	flags.StringVar(&c.digest, "digest", "", "`DIGEST`, sha256:…, that the chart archive must have")
	cmdutil.RegisterLoopback(flags, &c.loopback)
}

// isReference tells a reference from a path.
func isReference(arg string) bool { return strings.Contains(arg, "://") }

// loadArchive is what a CHART argument stands for: a directory is packed, an archive read, a reference fetched.
func loadArchive(ctx context.Context, a *cmdutil.App, arg string, c *chartFlags) (*chart.Archive, error) {
	if isReference(arg) {
		return fetchArchive(ctx, a, arg, c)
	}
	if c.version != "" {
		return nil, fault.New(fault.Usage, "--version is for oci:// references: a directory or archive has one version")
	}
	if _, err := chart.Source("oci://registry/chart:1", "", c.digest); err != nil {
		return nil, cmdutil.UsageError(err)
	}
	found, err := chart.ReadLocal(arg)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, chartNotFound(arg)
	case err != nil:
		return nil, err
	case c.digest != "" && c.digest != found.Digest:
		return nil, fault.New(fault.Digest, "chart %s is not %s (archive %s)", arg, c.digest, found.Digest)
	}
	return found, nil
}

func fetchArchive(ctx context.Context, a *cmdutil.App, arg string, c *chartFlags) (*chart.Archive, error) {
	src, err := chart.Source(arg, c.version, c.digest)
	if err != nil {
		return nil, cmdutil.UsageError(err)
	}
	f, err := chart.NewFetcher(chart.FetcherOptions{AllowLoopback: c.loopback})
	if err != nil {
		return nil, cmdutil.UsageError(fault.New(fault.Usage, "%s", err).WithHint("see --allow-loopback-registry"))
	}
	defer func() { _ = f.Close() }() // ends what is under way; there is nothing to lose
	return f.Fetch(ctx, src)
}

// checkChartArg refuses what can be no chart, before anybody is asked for a secret.
func checkChartArg(arg string, o *offlineFlags) error {
	if !isReference(arg) {
		if _, err := os.Stat(arg); errors.Is(err, fs.ErrNotExist) {
			return chartNotFound(arg)
		}
		return nil
	}
	_, err := chart.Source(arg, o.chart.version, o.chart.digest)
	if err == nil && o.name == "" {
		_, err = chart.DefaultName(arg)
	}
	return cmdutil.UsageError(err)
}

func chartNotFound(arg string) error {
	return fault.New(fault.Usage, "there is no chart %s: no such file or directory", arg).
		WithHint("give a chart's directory, a .tgz archive, or oci://registry/path/chart")
}

// nameHelp says how a name is told from a chart.
const nameHelp = `NAME, a word without / or a dot, is an addon of the instance, unless a file or directory of that name
is here, or a flag is given that only a chart takes: then it is a chart. --addon says that the addon
is meant all the same, and ./NAME the chart.`

// addonFlag is the flag of commands that take a chart or an addon.
type addonFlag struct{ addon bool }

func (f *addonFlag) register(flags *pflag.FlagSet) {
	flags.BoolVar(&f.addon, "addon", false, "the argument is the NAME of an addon of the instance, also where there is a chart of that name here")
}

// isAddon tells whether an argument names an addon of the instance, and no chart. A word for which there is neither a chart
// nor an instance to ask is taken for a chart, so that whoever works without an instance is told of the file. allowed are
// the flags that a command takes for both.
func isAddon(a *cmdutil.App, arg string, f addonFlag, cmd *cobra.Command, allowed ...string) (bool, error) {
	only := cmdutil.FirstFlagExcept(cmd, allowed)
	if f.addon {
		if only != "" {
			return false, fault.New(fault.Usage, "--%s is for charts, and %s is an addon of the instance", only, ui.Printable(arg)).
				WithHint("to plan a change of an addon: zae addon upgrade NAME --plan-only, with --version, --set or another flag")
		}
		return true, cmdutil.CheckName(arg)
	}
	if only != "" || !couldBeName(arg) {
		return false, nil
	}
	if _, err := os.Stat(arg); !errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	url, err := a.ServerURL()
	return url != "" && err == nil, nil
}

// couldBeName tells whether a word has the form of an addon's name.
func couldBeName(word string) bool {
	return word != "" && !strings.ContainsAny(word, `/\.:`) && cmdutil.CheckName(word) == nil
}

// readAddon reads an addon of the instance.
func readAddon(ctx context.Context, a *cmdutil.App, name string) (*client.Client, *client.Answer[apitype.AddonChart], error) {
	c, err := a.Connect(ctx)
	if err != nil {
		return nil, nil, err
	}
	got, err := cmdutil.FindAddon(ctx, c, name)
	if err != nil {
		c.Close()
		if f := fault.From(err); f.Code == fault.NotFound && f.Hint == "" {
			err = f.WithHint("there is no chart %s here either; see: zae addon list", name)
		}
		return nil, nil, err
	}
	return c, got, nil
}

// ChartInputs are the inputs of a chart here, or at a registry that answers in time.
func ChartInputs(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, ref string) []inputs.Input {
	var o offlineFlags
	o.chart.loopback, _ = cmd.Flags().GetStringSlice("allow-loopback-registry")
	o.chart.version, o.chart.digest = cmdutil.FlagValue(cmd, "version"), cmdutil.FlagValue(cmd, "digest")
	b, err := newOfflineEnv(ctx, a, &o)
	if err != nil {
		return nil
	}
	defer b.close()
	_, facts, err := b.inspect(ctx, ref)
	if err != nil {
		return nil
	}
	return facts.Inputs
}
