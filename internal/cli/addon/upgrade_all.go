package addon

import (
	"context"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/fault"
)

// bulkResult is what zae addon upgrade --all did with one addon.
type bulkResult struct {
	Name string `json:"name"`
	From string `json:"from"`
	To   string `json:"to,omitempty"`
	// Result is upgraded, planned (by a dry run), skipped or failed.
	Result  string `json:"result"`
	Message string `json:"message,omitempty"`
}

const (
	resultUpgraded = "upgraded"
	resultPlanned  = "planned"
	resultSkipped  = "skipped"
	resultFailed   = "failed"
)

func checkAllArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fault.New(fault.Usage, "NAME and --all are mutually exclusive")
	}
	if flag := cmdutil.FirstFlagExcept(cmd, []string{"all", "yes", "wait", "atomic", "timeout", "dry-run"}); flag != "" {
		return fault.New(fault.Usage, "--%s and --all are mutually exclusive", flag)
	}
	return nil
}

// runUpgradeAll upgrades each outdated addon to its latest version. Only an interrupt or a lack of permission stops it.
func runUpgradeAll(ctx context.Context, cmd *cobra.Command, a *cmdutil.App, flags changeFlags) error {
	if err := flags.check(); err != nil {
		return err
	}
	if err := a.RequireConfirmable(flags.yes || flags.dryRun); err != nil {
		return err
	}
	got, err := cmdutil.Fetch(ctx, a, (*client.Client).Updates)
	if err != nil {
		return err
	}
	flags.bulk = true
	results := []bulkResult{}
	var failed, done []string
	for _, addon := range got.Doc.Addons {
		result, err := upgradeOutdated(ctx, a, addon, flags)
		if ctx.Err() != nil || slices.Contains([]fault.Code{fault.Interrupted, fault.Terminated, fault.Forbidden, fault.Unauthenticated}, fault.CodeOf(err)) {
			printBulkResults(a.Err, results)
			if err == nil {
				err = context.Cause(ctx)
			}
			return err
		}
		if err != nil {
			a.PrintError(fault.From(err), err, cmd)
		}
		switch results = append(results, result); result.Result {
		case resultFailed:
			failed = append(failed, addon.Name)
		case resultUpgraded, resultPlanned:
			done = append(done, addon.Name)
		}
	}
	err = a.Print(flags.output, map[string][]bulkResult{"addons": results}, done, func() {
		if len(results) == 0 {
			a.Out.Printf("all addons are up to date\n")
		}
		printBulkResults(a.Out, results)
	})
	if err != nil || len(failed) == 0 {
		return err
	}
	return fault.New(fault.NotReady, "%s of %d failed: %s", display.Count(len(failed), "upgrade"), len(results), fault.JoinFirst(failed))
}

// upgradeOutdated upgrades one addon unless it must be skipped. The error is that of a failed upgrade.
func upgradeOutdated(ctx context.Context, a *cmdutil.App, addon apitype.OutdatedAddon, flags changeFlags) (bulkResult, error) {
	result := bulkResult{Name: addon.Name, From: addon.DeployedVersion, Result: resultSkipped}
	update := addon.Update
	if update != nil {
		result.To = update.Latest
	}
	switch {
	case addon.Skip != "":
		result.Message = addon.Skip
		return result, nil
	case addon.Error != "" || update == nil:
		result.Result, result.Message = resultFailed, addon.Error
		return result, nil
	case flags.yes && !flags.dryRun && update.State == apitype.UpdateNeedsReview && update.Version == update.Latest:
		result.Message = "waiting for review: " + update.Message
		return result, nil
	}
	err := runUpgrade(ctx, a, addon.Name, &upgradeOptions{changeFlags: flags, chart: chartFlags{version: update.Latest}})
	switch {
	case fault.CodeOf(err) == fault.Declined:
		result.Message = "declined"
		return result, nil
	case err != nil:
		result.Result, result.Message = resultFailed, fault.From(err).Message
		if refusal, ok := errors.AsType[*ui.DetailedError](err); ok && len(refusal.Details) > 0 {
			result.Message += ": " + a.Err.Sanitize(refusal.Details[0].Message)
		}
	case flags.dryRun:
		result.Result = resultPlanned
	default:
		result.Result = resultUpgraded
	}
	return result, err
}

// checkBulkPlan keeps a blanket --yes from deleting data.
func (ch *change) checkBulkPlan(doc *apitype.AddonChart) error {
	if !ch.flags.bulk || !ch.flags.yes || len(doc.Plan.DeletesData) == 0 {
		return nil
	}
	return fault.New(fault.PlanBlocked, "the plan for %s deletes data, which --all --yes does not confirm", ch.name).
		WithHint("to review it: %s", ui.CommandLine("zae addon upgrade", ch.name, "--version", doc.DesiredVersion))
}

func printBulkResults(p *ui.Printer, results []bulkResult) {
	if len(results) == 0 {
		return
	}
	if slices.ContainsFunc(results, func(r bulkResult) bool { return r.Result != resultSkipped }) {
		p.Printf("\n")
	}
	var t ui.Table
	t.Header("NAME", "FROM", "TO", "RESULT", "MESSAGE")
	for _, r := range results {
		t.Row(r.Name, r.From, ui.OrDash(r.To), r.Result, ui.OrDash(r.Message))
	}
	t.Print(p)
}
