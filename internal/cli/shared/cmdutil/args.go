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

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// GroupCharts has the commands of zae addon that work on charts instead of installed addons.
const GroupCharts = "authors"

// Group configures a command that only has subcommands. Without arguments, or with "help", it prints help.
func Group(cmd *cobra.Command) *cobra.Command {
	cmd.Args = cobra.ArbitraryArgs
	cmd.DisableFlagsInUseLine = true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cmd.Help()
		}
		if args[0] != "help" {
			return UnknownCommand(cmd, args[0])
		}
		sub, rest, _ := cmd.Find(args[1:]) // an unknown name is left in rest
		if len(rest) > 0 {
			return UnknownCommand(sub, rest[0])
		}
		return sub.Help()
	}
	return cmd
}

// commandHints holds hints for command names from other tools, where suggesting the closest zae command would mislead.
var commandHints = map[string]string{
	"auth": "use zae login, zae logout or zae whoami",
	"repo": "zae stores no Helm repositories; name one when you install: zae addon add CHART --repo URL",
	"stop": "to delete an addon's pods and keep its data: zae addon remove NAME --keep-data",
	"wait": "pass --wait to zae addon add, install, upgrade or rollback",
}

// rootHints are like commandHints, and apply only to the first word.
var rootHints = map[string]string{
	"api":    "to run the API server: zae serve-api; to list the addons' own commands: zae discover",
	"config": "did you mean zae context?",
}

// OutOfScope reports whether name is a command of the platform's own CLI that zae does not provide.
func OutOfScope(name string) bool { return name == "platform" || name == "setup" || name == "debug" }

// UnknownCommand returns a usage error that suggests a similar command.
func UnknownCommand(cmd *cobra.Command, name string) error {
	if !cmd.HasParent() && OutOfScope(name) {
		return fault.New(fault.Usage, "%q is out of scope: zae does not manage the platform itself", name).
			WithHint("use the platform's own CLI; for diagnostics, run zae doctor or zae check")
	}
	fallback := "see: " + cmd.CommandPath() + " --help"
	if cmd.Name() == "template" { // as in helm template
		fallback = "to render an addon's chart, run zae addon render CHART; for tenant templates, " + fallback
	}
	return fault.New(fault.Usage, "unknown command %q for %q", name, cmd.CommandPath()).
		WithHint("%s", cmp.Or(CommandHint(cmd, name), fallback))
}

// CommandHint suggests the built-in command that name most likely means. It returns "" if none is similar.
func CommandHint(cmd *cobra.Command, name string) string {
	if hint := commandHints[name]; hint != "" {
		return hint
	}
	if hint := rootHints[name]; hint != "" && !cmd.HasParent() {
		return hint
	}
	near := SuggestCommand(cmd, name)
	below := SuggestSubcommand(cmd, name)
	exactBelow := strings.HasSuffix(below, " "+name) // zae logs means zae addon logs, not zae login
	if near != "" && !exactBelow {
		return "did you mean " + cmd.CommandPath() + " " + near + "?"
	}
	if below != "" {
		return "did you mean " + below + "?"
	}
	return ""
}

// SuggestCommand returns the child of cmd that name most likely means, or "".
func SuggestCommand(cmd *cobra.Command, name string) string {
	var names []string
	for _, c := range cmd.Commands() {
		if slices.Contains(c.SuggestFor, name) {
			return c.Name()
		}
		names = append(names, c.Name())
	}
	return display.Nearest(name, names)
}

// SuggestSubcommand is like SuggestCommand one level deeper, and returns the full command path.
func SuggestSubcommand(cmd *cobra.Command, name string) string {
	for _, c := range cmd.Commands() {
		var names []string
		for _, below := range c.Commands() {
			if slices.Contains(below.SuggestFor, name) {
				return below.CommandPath()
			}
			names = append(append(names, below.Name()), below.Aliases...)
		}
		if near := display.Nearest(name, names); near != "" || slices.Contains(names, name) {
			return c.CommandPath() + " " + cmp.Or(near, name)
		}
	}
	return ""
}

// ExactArgs requires exactly the named arguments.
func ExactArgs(names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) < len(names):
			return fault.New(fault.Usage, "%s is missing", strings.Join(names[len(args):], " and "))
		case len(args) > len(names):
			// Never echo the extra argument: it may be a secret typed after a space instead of "=".
			if len(names) == 0 {
				return fault.New(fault.Usage, "this command takes no arguments")
			}
			return fault.New(fault.Usage, "too many arguments; expected %s", strings.Join(names, " and "))
		default:
			return nil
		}
	}
}

// OptionalArg accepts at most one argument.
func OptionalArg(name string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return ExactArgs(name)(cmd, args)
	}
}

// RunE adapts a function to cobra's RunE.
func RunE(do func(ctx context.Context, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error { return do(cmd.Context(), args) }
}

// CheckTimeout validates --timeout.
func CheckTimeout(d time.Duration) error {
	if d <= 0 {
		return fault.New(fault.Usage, "--timeout must be greater than zero")
	}
	return nil
}

// UsageError turns err into a usage error (exit code 2).
func UsageError(err error) error {
	if err == nil {
		return nil
	}
	f := *fault.From(err)
	f.Code = fault.Usage
	switch {
	case errors.Is(err, chart.ErrNoVersion):
		f.Hint = "pass --version 1.2.0, or add a tag to the reference: oci://registry/path/chart:1.2.0"
	case errors.Is(err, chart.ErrDigest):
		f.Hint = "remove @… from the reference and pass --digest and --version"
	}
	return &f
}

// BareRefError adjusts the hint for commands that take a reference without --version and --digest.
func BareRefError(err error) error {
	switch {
	case errors.Is(err, chart.ErrNoVersion):
		return fault.From(err).WithHint("add a tag to the reference: oci://registry/path/chart:1.2.0")
	case errors.Is(err, chart.ErrDigest):
		return fault.From(err).WithHint("remove @… from the reference")
	default:
		return err
	}
}

// CheckNewName validates the name of a new addon.
func CheckNewName(name string) error { return UsageError(chart.CheckName(name)) }

// CheckName validates the name of an existing addon. It is more lenient than CheckNewName, so that a resource created
// with kubectl under an invalid addon name can still be inspected and removed.
func CheckName(name string) error {
	if strings.Trim(name, ".-") == "" || len(name) > 253 || strings.ContainsFunc(name, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9') && r != '-' && r != '.'
	}) {
		return fault.New(fault.Usage, "invalid addon name").WithHint("see: zae addon list")
	}
	return nil
}

// AddonArg requires the name of an existing addon as the only argument.
func AddonArg(cmd *cobra.Command, args []string) error {
	if err := ExactArgs("NAME")(cmd, args); err != nil {
		return err
	}
	return CheckName(args[0])
}

// FirstFlagExcept returns the first local flag that is set, other than allowed, --addon and --output, or "".
func FirstFlagExcept(cmd *cobra.Command, allowed []string) (name string) {
	allowed = append(slices.Clone(allowed), "addon", "output")
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if name == "" && !slices.Contains(allowed, f.Name) && cmd.InheritedFlags().Lookup(f.Name) == nil {
			name = f.Name
		}
	})
	return name
}

// FlagValue returns the value of a flag, or "" if it is unset or unknown.
func FlagValue(cmd *cobra.Command, name string) string {
	if f := cmd.Flags().Lookup(name); f != nil && f.Changed {
		return f.Value.String()
	}
	return ""
}

// AcceptYes lets a command that never prompts accept --yes, since scripts always pass it.
func AcceptYes(cmd *cobra.Command) {
	cmd.Flags().BoolP("yes", "y", false, "")
	cmd.Flags().Lookup("yes").Hidden = true
}
