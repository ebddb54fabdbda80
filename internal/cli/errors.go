package cli

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// reportError tells of an error, once, and is the exit status it means. After an interruption that is the
// interruption's, whatever else it led to.
func reportError(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, err error) int {
	f := fault.From(err)
	exit := f.Code.Means().Exit
	if ctx.Err() != nil {
		cause := fault.From(context.Cause(ctx))
		exit = cause.Code.Means().Exit
		if errors.Is(err, context.Canceled) {
			f = cause
		}
	}
	printError(a, cmd, f, exit, err)
	return exit
}

func printError(a *cmdutil.App, cmd *cobra.Command, f *fault.Fault, exit int, err error) {
	if !a.Started && slices.Contains(a.Process.Args, "--events") { // the line was refused before it was read to its end
		a.EnableEvents()
	}
	if e := a.Err.Events; e != nil {
		e.Flush()
		e.Emit(errorEvent{e.Head("error"), newFailure(a, f, exit, err)})
		return
	}
	if printJSONError(a, cmd, newFailure(a, f, exit, err)) {
		return
	}
	a.PrintError(f, err, cmd)
}

// diagnoseURL is the fault of an address that is not where a platform is, such as that of its page, in place of what else
// came of it. Only an address with a path is asked: the others are a host's.
func diagnoseURL(ctx context.Context, a *cmdutil.App, err error) error {
	switch fault.CodeOf(err) {
	case fault.NotFound, fault.NoBearer:
	default:
		return err
	}
	i, unknown := a.Instance()
	if unknown != nil || ctx.Err() != nil {
		return err
	}
	if u, bad := url.Parse(i.String()); bad != nil || u.Path == "" {
		return err
	}
	if _, wrong := a.AnonymousClient(i).Discovery(ctx); fault.CodeOf(wrong) == fault.Unreachable {
		return wrong
	}
	return err
}

// failure is an error as scripts read it: with -o json the last line of standard error, and nothing else of an error. It is
// the same for every command.
type failure struct {
	Code    fault.Code `json:"code"`
	Exit    int        `json:"exit"`
	Message string     `json:"message"`
	Hint    string     `json:"hint"`
	// Findings are the single points of an error that has several.
	Findings []finding `json:"findings"`
	// Trace is the id under which the instance's log has it.
	Trace string `json:"trace,omitempty"`
}

// finding is one point of a failure, and the way out of it.
type finding struct {
	// Rule is the id of the guardrail that is broken, as zae addon explain takes it; not there for other points.
	Rule    string `json:"rule,omitempty"`
	Message string `json:"message"`
	Hint    string `json:"hint"`
}

func newFailure(a *cmdutil.App, f *fault.Fault, exit int, err error) failure {
	show := func(text string) string { return a.Err.WithServerURL(a.Err.Sanitize(text)) }
	out := failure{Code: f.Code, Exit: exit, Message: show(f.Message), Hint: show(a.Hint(f)), Findings: []finding{}, Trace: f.Trace}
	var d *ui.DetailedError
	if !errors.As(err, &d) {
		return out
	}
	for _, l := range d.Details {
		what := show(l.Message)
		if way, more := strings.CutPrefix(what, "  "); more && len(out.Findings) > 0 { // it belongs to the one above
			last := &out.Findings[len(out.Findings)-1]
			last.Hint = strings.Join(ui.NonEmpty(last.Hint, strings.TrimSpace(way)), "; ")
			continue
		}
		out.Findings = append(out.Findings, finding{show(l.Rule), what, show(strings.Join(ui.NonEmpty(l.Source, l.Fix), ": "))})
	}
	if out.Hint == "" {
		out.Hint = d.ExplainHint()
	}
	return out
}

// printJSONError writes an error as one line of JSON. It is false when it was not asked for.
func printJSONError(a *cmdutil.App, cmd *cobra.Command, out failure) bool {
	if !wantsJSON(a, cmd) {
		return false
	}
	line, err := ui.JSON(out)
	if err != nil {
		return false
	}
	a.Err.Raw(ui.EscapeControls(string(line)) + "\n")
	return true
}

// wantsJSON tells whether the answer was asked for as JSON, also where the command line could not be read to its end.
func wantsJSON(a *cmdutil.App, cmd *cobra.Command) bool {
	if cmd != nil {
		switch f := cmd.Flags().Lookup("output"); {
		case f != nil && !cmdutil.IsFormat(f), f == nil && a.Started:
			return false
		case f != nil && f.Changed:
			return f.Value.String() == string(cmdutil.FormatJSON)
		}
	}
	return !a.Started && formatFromArgs(a.Process.Args) == string(cmdutil.FormatJSON)
}

// formatFromArgs is the value of -o as typed, for a command line that cannot be read.
func formatFromArgs(args []string) string {
	out := ""
	for i, arg := range args {
		if arg == "--" {
			break
		}
		for _, flag := range []string{"--output=", "-o=", "-o"} {
			if value, is := strings.CutPrefix(arg, flag); is && value != "" {
				out = value
				break
			}
		}
		if (arg == "-o" || arg == "--output") && i+1 < len(args) {
			out = args[i+1]
		}
	}
	return out
}

// errorEvent is the last line of a command that failed.
type errorEvent struct {
	ui.EventHead
	failure
}

// flagError says what is wrong with a flag. A value is not repeated: it may be a secret in the wrong place.
func flagError(cmd *cobra.Command, err error) error {
	if errors.Is(err, pflag.ErrHelp) {
		return err
	}
	if given := cmd.Flags().Args(); cmd.HasSubCommands() && len(given) > 0 { // the flag is of a command that is none
		return cmdutil.UnknownCommand(cmd, given[0])
	}
	var unknown *pflag.NotExistError
	if errors.As(err, &unknown) {
		name := unknown.GetSpecifiedName()
		dashes := "--"
		if unknown.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		f := fault.New(fault.Usage, "unknown flag %s%s", dashes, name)
		var known []string
		cmd.Flags().VisitAll(func(fl *pflag.Flag) { known = append(known, fl.Name) })
		if near := ui.Nearest(name, known); near != "" && dashes == "--" {
			return f.WithHint("did you mean --%s?", near)
		}
		return f.WithHint("see: %s --help", cmd.CommandPath())
	}
	var bad *pflag.InvalidValueError
	if errors.As(err, &bad) {
		return fault.New(fault.Usage, "--%s is not %s", bad.GetFlag().Name, expected(bad.GetFlag())).Because(err)
	}
	var lone *pflag.ValueRequiredError
	if errors.As(err, &lone) {
		return fault.New(fault.Usage, "%s needs a value", flagName(lone.GetSpecifiedName())).Because(err)
	}
	return fault.New(fault.Usage, "a flag that cannot be read").Because(err).WithHint("see: %s --help", cmd.CommandPath())
}

func flagName(name string) string {
	if len(name) == 1 {
		return "-" + name
	}
	return "--" + name
}

func expected(f *pflag.Flag) string {
	switch f.Value.Type() {
	case "duration":
		return "a duration such as 90s or 10m"
	case "int":
		return "an integer"
	case "bool":
		return "true or false"
	default:
		if cmdutil.IsFormat(f) {
			return f.Value.Type()
		}
		return "a " + f.Value.Type()
	}
}

// asUsage turns what cobra itself refuses into a usage fault.
func asUsage(err error) error {
	var f *fault.Fault
	if errors.As(err, &f) {
		return err
	}
	return fault.New(fault.Usage, "%s", strings.SplitN(err.Error(), "\n", 2)[0]).Because(err)
}
