// Package diff implements zae addon diff and prints the diff of a preview.
package diff

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/fault"
)

// FormatMarkdown is the value of -o that prints a comment for a pull request.
const FormatMarkdown = "markdown"

// Proposal is a change described by the flags of zae addon upgrade.
type Proposal interface {
	Register(*pflag.FlagSet)
	// Empty reports whether none of the upgrade flags is set.
	Empty() bool
	Preview(ctx context.Context, a *cmdutil.App, name string, timeout time.Duration) (*Result, error)
}

// Result is a preview, with warnings about the command that requested it.
type Result struct {
	Preview  *apitype.Preview
	Warnings []string

	laterEffects []effect.Effect // see effectsAfterNull
}

type options struct {
	proposal Proposal
	file     string
	exitCode bool
	timeout  time.Duration
	output   cmdutil.Format
}

// New returns the zae addon diff command.
func New(a *cmdutil.App, p Proposal) *cobra.Command {
	o := options{proposal: p}
	cmd := &cobra.Command{
		Use:   "diff [NAME]",
		Short: "preview a change, field by field",
		Long: `Show how an addon's objects would change, without changing or suspending the addon. Describe the
change with the flags of zae addon upgrade, select a revision with --revision, or pass a ZaentrumAddon
resource with --file. Otherwise, the stored spec is compared with the deployed objects.

Secrets and values that may derive from them are masked. A refused plan exits with status 1.

For the plan instead of the fields, use zae addon upgrade --dry-run.`,
		Example: `  zae addon diff example --version 1.3.0 --set worker.replicas=3
  zae addon diff --file addons/example.yaml -o markdown > comment.md
  zae addon diff example --revision 1
  zae addon diff example --exit-code`,
		Args: cmdutil.OptionalArg("NAME"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return run(ctx, a, cmp.Or(args...), &o) }),
	}
	flags := cmd.Flags()
	p.Register(flags)
	flags.StringVar(&o.file, "file", "", "`FILE` with a ZaentrumAddon resource, or - for stdin")
	flags.BoolVar(&o.exitCode, "exit-code", false, "exit with status 1 if anything would change")
	flags.DurationVar(&o.timeout, "timeout", time.Minute, "maximum `DURATION` to wait for the diff")
	o.output.Register(flags, "json", "yaml", "table", FormatMarkdown)
	return cmd
}

func run(ctx context.Context, a *cmdutil.App, name string, o *options) error {
	got, err := o.preview(ctx, a, name)
	if err != nil {
		return err
	}
	r := newReport(got.Preview)
	r.Warnings = slices.Concat(got.Warnings, r.Warnings)
	r.addEffects(got.laterEffects)
	if o.output == FormatMarkdown {
		a.Out.Raw(r.markdown(a.Out.Sanitize))
	} else if err := a.Print(o.output, r, nil, func() { r.print(a.Out) }); err != nil {
		return err
	}
	view := planview.New(&got.Preview.Addon, nil, &valueflags.Values{})
	view.FromFile = o.file != ""
	if err := view.Refusal(); err != nil {
		return err
	}
	if o.exitCode && r.Changed {
		return fault.New(fault.Differs, "addon %s would change", r.Name)
	}
	return nil
}

func (o *options) preview(ctx context.Context, a *cmdutil.App, name string) (*Result, error) {
	if err := cmdutil.CheckTimeout(o.timeout); err != nil {
		return nil, err
	}

	if o.file == "" {
		if cmdutil.CheckName(name) != nil {
			return nil, fault.New(fault.Usage, "diff takes an addon name, or a ZaentrumAddon resource with --file").
				WithHint("-f passes a values file, as in zae addon upgrade")
		}
		return o.proposal.Preview(ctx, a, name, o.timeout)
	}

	if !o.proposal.Empty() {
		return nil, fault.New(fault.Usage, "--file cannot be combined with flags that change the chart or values")
	}

	file, err := readRequest(ctx, a, o.file, name)
	if err != nil {
		return nil, err
	}

	c, err := a.Connect(ctx)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeoutCause(ctx, o.timeout, fault.New(fault.NotReady, "the diff timed out after %s", o.timeout))
	defer cancel()

	return file.previewApply(ctx, c)
}
