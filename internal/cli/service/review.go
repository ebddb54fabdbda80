package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// writeFlags are shared by the commands that show a plan and apply it.
type writeFlags struct {
	waitFlags
	yes, dryRun bool
}

func (f *writeFlags) register(flags *pflag.FlagSet, until string) {
	flags.BoolVarP(&f.yes, "yes", "y", false, "skip the confirmation prompt")
	flags.BoolVar(&f.dryRun, "dry-run", false, "show the plan and change nothing")
	f.waitFlags.register(flags, until)
}

// connect validates the flags and then connects to the server.
func (f *writeFlags) connect(ctx context.Context, a *cmdutil.App) (*client.Client, error) {
	if f.dryRun && f.wait {
		return nil, fault.New(fault.Usage, "--dry-run and --wait are mutually exclusive")
	}
	if err := a.RequireConfirmable(f.yes || f.dryRun); err != nil {
		return nil, err
	}
	return f.waitFlags.connect(ctx, a)
}

// review prints a plan and returns nil if it may be applied. To confirm data loss, the user types id.
func (f *writeFlags) review(ctx context.Context, a *cmdutil.App, id string, plan serviceplan.Plan, fields []apitype.FieldChange) error {
	to := a.Out
	if f.output != cmdutil.FormatTable {
		to = a.Err
	}
	printPlan(to, id, plan, fields)
	switch {
	case to.Err() != nil:
		return fault.New(fault.Internal, "cannot print the plan; nothing was changed").WithCause(to.Err())
	case len(plan.BlockedBy) > 0:
		return fault.New(fault.PlanBlocked, "service %s is in use by %s", id, fault.JoinFirst(plan.BlockedBy)).
			WithHint("remove its consumers, or unbind an addon with zae addon upgrade NAME --unbind PATH and wait for its rollout; " +
				"a required input also needs a new value")
	case plan.Protected:
		return fault.New(fault.PlanBlocked, "service %s has deletion protection, and this change deletes its data", id).
			WithHint("run zae service update %s with --deletion-protection=false, or with --deletion-policy Retain to keep the data", id)
	case f.yes || f.dryRun:
		return context.Cause(ctx)
	case plan.DeletesData:
		return a.ConfirmDataLoss(ctx, id)
	default:
		return a.Confirm(ctx, "Apply this plan?")
	}
}

var actionRoles = map[serviceplan.Action]ui.Role{
	serviceplan.Install: ui.Good, serviceplan.Create: ui.Good,
	serviceplan.Update: ui.Changed, serviceplan.HandOver: ui.Changed, serviceplan.Wait: ui.Changed,
	serviceplan.Stop: ui.Changed, serviceplan.Copy: ui.Good, serviceplan.Start: ui.Good, serviceplan.Rotate: ui.Changed, serviceplan.Restart: ui.Changed,
	serviceplan.Delete: ui.Bad, serviceplan.Uninstall: ui.Bad,
}

func printPlan(p *ui.Printer, id string, plan serviceplan.Plan, fields []apitype.FieldChange) {
	p.Printf("%s\n", ui.Style(ui.Strong, "Plan for "+id))
	if len(plan.Data) > 0 {
		p.Printf("  %s %s\n", ui.Style(ui.Bad, "Deletes data:"), strings.Join(plan.Data, ", "))
	}
	for _, e := range plan.Effects { // the steps and settings show the other kinds
		switch {
		case e.Kind == effect.Data && !slices.Contains(plan.Data, e.Subject):
			p.Printf("  %s %s\n", ui.Style(ui.Bad, "Deletes data:"), e.Message)
		case e.Kind == effect.Access:
			p.Printf("  %s %s\n", ui.Style(ui.Changed, "Access:"), e.Message)
		}
	}
	steps := ui.Table{Indent: "  "}
	for _, s := range plan.Steps {
		var detail any = s.Detail
		switch {
		case s.DeletesData && (s.Kind == serviceplan.KindClickHouse || s.Kind == serviceplan.KindKeeper):
			detail = ui.Style(ui.Bad, "its volumes are left behind")
		case s.DeletesData:
			detail = ui.Style(ui.Bad, "its data is permanently deleted")
		}
		steps.Row(ui.Style(actionRoles[s.Action], string(s.Action)), s.Kind+"/"+s.Name, detail)
	}
	steps.Print(p)
	if len(fields) > 0 {
		p.Printf("%s\n", ui.Style(ui.Strong, "Settings"))
		settings := ui.Table{Indent: "  "}
		for _, f := range fields {
			settings.Row(f.Path, strings.Join(ui.NonEmpty(f.From, cmp.Or(f.To, "not set")), " → "))
		}
		settings.Print(p)
	}
	for _, warning := range plan.Warnings {
		p.Warnf("%s", warning)
	}
}
