package cmdutil

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// The groups that help shows the commands in.
const (
	GroupAddons = "admins"
	GroupCharts = "authors"
)

// Group makes a command that only has commands under it. Alone it shows its help; an unknown command is
// a usage fault with the nearest one.
func Group(cmd *cobra.Command) *cobra.Command {
	cmd.Args = cobra.ArbitraryArgs
	cmd.DisableFlagsInUseLine = true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cmd.Help()
		}
		return UnknownCommand(cmd, args[0])
	}
	return cmd
}

// UnknownCommand is an unknown command, with the nearest one.
func UnknownCommand(cmd *cobra.Command, name string) error {
	f := fault.New(fault.Usage, "%s has no command %q", cmd.CommandPath(), name)
	if near := SuggestCommand(cmd, name); near != "" {
		return f.WithHint("did you mean %s %s?", cmd.CommandPath(), near)
	}
	if below := SuggestSubcommand(cmd, name); below != "" {
		return f.WithHint("did you mean %s?", below)
	}
	return f.WithHint("see: %s --help", cmd.CommandPath())
}

// SuggestCommand is the command below that goes by a name elsewhere, or nearly has it; empty for none.
func SuggestCommand(cmd *cobra.Command, name string) string {
	var names []string
	for _, c := range cmd.Commands() {
		if slices.Contains(c.SuggestFor, name) {
			return c.Name()
		}
		names = append(names, c.Name())
	}
	return ui.Nearest(name, names)
}

// SuggestSubcommand is the command further down that has a name, or nearly; empty for none.
func SuggestSubcommand(cmd *cobra.Command, name string) string {
	for _, c := range cmd.Commands() {
		var names []string
		for _, below := range c.Commands() {
			if slices.Contains(below.SuggestFor, name) {
				return below.CommandPath()
			}
			names = append(append(names, below.Name()), below.Aliases...)
		}
		if near := ui.Nearest(name, names); near != "" || slices.Contains(names, name) {
			return c.CommandPath() + " " + cmp.Or(near, name)
		}
	}
	return ""
}

// ExactArgs takes these arguments and no others.
func ExactArgs(names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) < len(names):
			return fault.New(fault.Usage, "%s is missing", strings.Join(names[len(args):], " and "))
		case len(args) > len(names):
			// What is too much is not repeated: after a space in place of a = it may be a secret.
			if len(names) == 0 {
				return fault.New(fault.Usage, "this command takes no argument")
			}
			return fault.New(fault.Usage, "this command takes %s, and there is an argument too many", strings.Join(names, " and "))
		default:
			return nil
		}
	}
}

// OptionalArg takes this argument or none.
func OptionalArg(name string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return ExactArgs(name)(cmd, args)
	}
}

// run is a command's body with its context.
func RunE(do func(ctx context.Context, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error { return do(cmd.Context(), args) }
}

// CheckTimeout refuses a --timeout that leaves no time.
func CheckTimeout(d time.Duration) error {
	if d <= 0 {
		return fault.New(fault.Usage, "--timeout must be more than nothing")
	}
	return nil
}

// UsageError turns a fault about what was typed into a usage fault, so that it ends with exit 2.
func UsageError(err error) error {
	if err == nil {
		return nil
	}
	f := *fault.From(err)
	f.Code = fault.Usage
	switch {
	case errors.Is(err, chart.ErrNoVersion):
		f.Hint = "give --version, such as --version 1.2.0, or the tag behind the reference, as in oci://registry/path/chart:1.2.0"
	case errors.Is(err, chart.ErrDigest):
		f.Hint = "leave @… out of the reference, and give --digest and --version"
	}
	return &f
}

// BareRefError is the fault of a reference that no flags go with: what it lacks is given in it.
func BareRefError(err error) error {
	switch {
	case errors.Is(err, chart.ErrNoVersion):
		return fault.From(err).WithHint("give the tag behind the reference, as in oci://registry/path/chart:1.2.0")
	case errors.Is(err, chart.ErrDigest):
		return fault.From(err).WithHint("leave @… out of the reference")
	default:
		return err
	}
}

// CheckNewName refuses what cannot be the name of a new addon.
func CheckNewName(name string) error { return UsageError(chart.CheckName(name)) }

// CheckName refuses what cannot be the name of any resource. It takes more than checkName does: a
// committed resource with a name that no addon may have can still be looked at and removed.
func CheckName(name string) error {
	if strings.Trim(name, ".-") == "" || len(name) > 253 || strings.ContainsFunc(name, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9') && r != '-' && r != '.'
	}) {
		return fault.New(fault.Usage, "that is no name of an addon").WithHint("see: zae addon list")
	}
	return nil
}

// FirstFlagExcept is the first flag given that only charts have; empty for none.
func FirstFlagExcept(cmd *cobra.Command, allowed []string) (only string) {
	allowed = append(slices.Clone(allowed), "addon", "output")
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if only == "" && !slices.Contains(allowed, f.Name) && cmd.InheritedFlags().Lookup(f.Name) == nil {
			only = f.Name
		}
	})
	return only
}

// FlagValue is what a flag was given; empty when it was not, or there is none.
func FlagValue(cmd *cobra.Command, name string) string {
	if f := cmd.Flags().Lookup(name); f != nil && f.Changed {
		return f.Value.String()
	}
	return ""
}
