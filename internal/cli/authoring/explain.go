package authoring

import (
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lint"
)

func NewExplain(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "explain [RULE]",
		Short: "say what a rule is for, and the way out",
		Long: `Say what a rule is for, and the way out: of the guardrails, which the operator judges by, and of what
zae addon lint tells authors. Without a rule, list them all.`,
		Example: `  zae addon explain no-host-path
  zae addon explain`,
		Args: cmdutil.OptionalArg("RULE"),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			var ids []string
			for _, r := range lint.Catalogue() {
				ids = append(ids, r.ID+"\t"+r.Title)
			}
			return ids, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: cmdutil.RunE(func(_ context.Context, args []string) error {
			if len(args) == 0 {
				return listRules(a, out)
			}
			return runExplain(a, args[0], out)
		}),
	}
	out.Register(cmd.Flags())
	return cmd
}

func listRules(a *cmdutil.App, out cmdutil.Format) error {
	var t ui.Table
	t.Header("RULE", "SEVERITY", "WHAT MUST HOLD")
	var ids []string
	all := lint.Catalogue()
	for _, r := range all {
		t.Row(r.ID, severityText(r.Severity), r.Title)
		ids = append(ids, r.ID)
	}
	return a.Print(out, all, ids, func() { t.Print(a.Out) })
}

func runExplain(a *cmdutil.App, id string, out cmdutil.Format) error {
	r, ok := lint.RuleByID(id)
	if !ok {
		f := fault.New(fault.Usage, "there is no rule %q", ui.Printable(id))
		var ids []string
		for _, r := range lint.Catalogue() {
			ids = append(ids, r.ID)
		}
		if near := ui.Nearest(id, ids); near != "" {
			return f.WithHint("did you mean %s?", near)
		}
		return f.WithHint("zae addon explain lists all rules")
	}
	return a.Print(out, r, []string{r.ID}, func() { printRule(a, r) })
}

func printRule(a *cmdutil.App, r lint.Rule) {
	a.Out.Printf("%s  %s\n", ui.Style(ui.Strong, r.ID), severityText(r.Severity))
	a.Out.Wrapped("", r.Title)
	a.Out.Printf("\n")
	a.Out.Wrapped("why  ", r.Why)
	a.Out.Wrapped("fix  ", r.Fix)
	switch {
	case r.Notice:
		a.Out.Printf("\nThis is a notice: plans tell it to the admin who reads them, and lint tells nobody.\n")
		return
	case r.Guardrail && r.Fixed:
		a.Out.Printf("\nThis is a guardrail: the operator refuses the plan.\n")
	case r.Guardrail:
		a.Out.Printf("\nThis is a guardrail that warns: the operator says so in the plan, and refuses nothing.\n")
	}
	if !r.Fixed {
		a.Out.Printf("\nTo leave it as it is, with a reason, in %s of the chart's directory:\n  ignore:\n    - rule: %s\n      reason: why this is right here\n", lint.ExceptionsFile, r.ID)
	}
}

func severityText(s lint.Severity) ui.Styled {
	switch s {
	case lint.Error:
		return ui.Style(ui.Bad, string(s))
	case lint.Warning:
		return ui.Style(ui.Changed, string(s))
	default:
		return ui.Style(ui.Faint, string(s))
	}
}
