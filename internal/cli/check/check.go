// Package check implements zae check.
package check

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

func New(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	timeout := defaultFetch
	cmd := &cobra.Command{
		Use:   "check [REF]",
		Short: "check the instance, the sign-in and what addons need",
		Long: `Check, one line each, whether the instance answers, whether you are signed in, and as an admin,
whether it manages chart addons, whether its operator lives, and whether the operator reaches the
registries of the addons that are there. Nothing is changed. What cannot be known is told as unknown,
and is no failure.

With the REF of a chart, as zae addon add takes it, the operator fetches that chart now: an addon
check-… is planned for it and removed again, and nothing of it is installed.

Exit status: 0 nothing failed; 1 the operator or a registry failed, or the instance has no database;
3 the instance cannot manage chart addons, or its cluster does not answer it; 4 the instance or the
issuer cannot be reached; 5 not signed in, or no admin. The first failure counts.`,
		Example: `  zae check --url https://media.example.org
  zae check oci://ghcr.io/example/charts/example:1.2.0
  zae check -o json`,
		Args: cmdutil.OptionalArg("REF"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error {
			ref := ""
			if len(args) > 0 {
				ref = args[0]
			}
			return run(ctx, a, ref, timeout, out)
		}),
	}
	cmd.Flags().DurationVar(&timeout, "timeout", timeout, "`DURATION` that the operator may take for REF, such as 90s")
	out.Register(cmd.Flags())
	return cmd
}

// result is one line of a check.
type result struct {
	Name  string             `json:"name"`
	About string             `json:"about,omitempty"`
	State apitype.CheckState `json:"state"`
	Note  string             `json:"note"`
	Hint  string             `json:"hint,omitempty"`

	code fault.Code // what it means for the exit status when it failed
}

// report is what a check found, as -o prints it.
type report struct {
	Instance string   `json:"instance"`
	OK       bool     `json:"ok"`
	Checks   []result `json:"checks"`
}

// checker makes the findings, in order. What depends on something that failed is unknown.
type checker struct {
	a          *cmdutil.App
	report     report
	skipReason string // why nothing more can be known; empty as long as it can

	chart   *v1alpha1.ChartSource // what the operator is to fetch; nil for nothing
	timeout time.Duration         // for that
}

func (k *checker) ok(name, note string, args ...any) {
	k.report.Checks = append(k.report.Checks, result{Name: name, State: apitype.CheckOK, Note: fmt.Sprintf(note, args...)})
}

// failed notes a failure, and that what follows cannot be known.
func (k *checker) failed(name string, err error, code fault.Code) {
	f := fault.From(err)
	k.report.Checks = append(k.report.Checks, result{
		Name: name, State: apitype.CheckFailed, Note: f.Message, Hint: k.a.Hint(f), code: code,
	})
	k.skipReason = name + " failed"
}

func (k *checker) skip(names ...string) {
	for _, name := range names {
		k.report.Checks = append(k.report.Checks, result{Name: name, State: apitype.CheckUnknown, Note: "not looked at: " + k.skipReason})
	}
}

func run(ctx context.Context, a *cmdutil.App, ref string, timeout time.Duration, out cmdutil.Format) error {
	k := &checker{a: a, timeout: timeout}
	if err := cmdutil.CheckTimeout(timeout); err != nil {
		return err
	}
	if ref != "" {
		src, err := chart.Source(ref, "", "")
		if err != nil {
			return cmdutil.BareRefError(cmdutil.UsageError(err))
		}
		k.chart = &src
	}
	i, err := a.Instance()
	if err != nil {
		return err
	}
	k.report = report{Instance: i.String(), OK: true, Checks: []result{}}
	if err := k.run(ctx, i); err != nil {
		return err
	}
	var first *result
	for n := range k.report.Checks {
		if one := &k.report.Checks[n]; one.State == apitype.CheckFailed && first == nil {
			first, k.report.OK = one, false
		}
	}
	var names []string
	for _, one := range k.report.Checks {
		names = append(names, strings.Join(ui.NonEmpty(one.Name, one.About), "/"))
	}
	if err := a.Print(out, k.report, names, k.print); err != nil {
		return err
	}
	if first == nil {
		return nil
	}
	return fault.New(first.code, "%s is not as it has to be", strings.Join(ui.NonEmpty(first.Name, first.About), " ")).WithHint("%s", first.Hint)
}

// run makes all findings. An error is an interruption.
func (k *checker) run(ctx context.Context, i client.Instance) error {
	_, err := k.a.AnonymousClient(i).Discovery(ctx)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		k.failed("instance", err, fault.CodeOf(err))
		k.skip("sign-in", "role", "charts", "operator", "registry")
		return nil
	}
	k.ok("instance", "%s answers", i)
	c, err := k.a.Connect(ctx)
	if err == nil {
		defer c.Close()
		_, err = c.Apps(ctx)
	}
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		k.failed("sign-in", err, fault.CodeOf(err))
		k.skip("role", "charts", "operator", "registry")
		return nil
	}
	how := "the session is taken"
	if k.a.Token() != "" {
		how = "ZAE_TOKEN is taken"
	}
	k.ok("sign-in", "%s", how)
	found, err := c.Check(ctx)
	switch code := fault.CodeOf(err); {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case code == fault.Forbidden || code == fault.NoBearer:
		k.failed("role", err, code)
		k.skip("charts", "operator", "registry")
		return nil
	case code == fault.NotFound:
		return k.runLegacy(ctx, c)
	case err != nil:
		k.ok("role", "you are an admin")
		k.failed("charts", err, code)
		k.skip("operator", "registry")
		return nil
	}
	k.ok("role", "you are an admin")
	for _, one := range found.Doc.Checks {
		k.report.Checks = append(k.report.Checks, result{
			Name: one.Name, About: one.About, State: one.State, Note: one.Note, code: failureCode(one.Name), Hint: failureHint(one),
		})
	}
	return k.checkRegistry(ctx, c)
}

// runLegacy is for an instance that has no word on its parts: an older one.
func (k *checker) runLegacy(ctx context.Context, c *client.Client) error {
	got, err := c.Availability(ctx)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		k.failed("role", err, fault.CodeOf(err))
		k.skip("charts", "operator", "registry")
		return nil
	}
	k.ok("role", "you are an admin")
	if !got.Doc.Available {
		k.failed("charts", fault.New(fault.Unavailable, "%s", got.Doc.Note), fault.Unavailable)
	} else {
		k.ok("charts", "chart addons can be managed")
		k.skipReason = "this instance does not tell"
	}
	k.skip("operator", "registry")
	return k.checkRegistry(ctx, c)
}

// failureCode is what the failure of a part means for the exit status.
func failureCode(name string) fault.Code {
	switch name {
	case "charts":
		return fault.Unavailable
	case "registry":
		return fault.Registry
	default:
		return fault.NotReady
	}
}

func failureHint(one apitype.PartCheck) string {
	switch {
	case one.State != apitype.CheckFailed:
		return ""
	case one.Name == "operator":
		return "look at the pods of zae-operator, and at their log"
	case one.Name == "registry":
		return "what the operator met: zae addon status NAME, of one of these addons"
	default:
		return ""
	}
}

func (k *checker) print() {
	var t ui.Table
	for _, one := range k.report.Checks {
		mark := ui.Style(ui.Normal, string(one.State))
		switch one.State {
		case apitype.CheckOK:
			mark = ui.Style(ui.Good, string(one.State))
		case apitype.CheckFailed:
			mark = ui.Style(ui.Bad, string(one.State))
		}
		t.Row(mark, strings.Join(ui.NonEmpty(one.Name, one.About), " "), one.Note)
	}
	t.Print(k.a.Out)
}
