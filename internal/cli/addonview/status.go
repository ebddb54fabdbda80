package addonview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// NewStatus returns the zae addon status command.
func NewStatus(a *cmdutil.App) *cobra.Command {
	var o viewOptions
	cmd := &cobra.Command{
		Use:     "status NAME",
		Aliases: []string{"get", "describe"},
		Short:   "show an addon's status",
		Long: `Show an addon's desired and deployed chart, plan, components, Jobs, registration and its use of
disk and memory.

With --watch, print each change until the addon is removed or you press Ctrl-C. With -o json, each
change is a single line.`,
		Example: `  zae addon status example
  zae addon status example -o yaml`,
		Args: cmdutil.AddonArg,
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runStatus(ctx, a, args[0], &o) }),
	}
	o.output.Register(cmd.Flags())
	cmd.Flags().BoolVar(&o.json, "json", false, "print the server's JSON response unchanged")
	cmd.Flags().BoolVarP(&o.watch, "watch", "w", false, "watch for changes")
	return cmd
}

func runStatus(ctx context.Context, a *cmdutil.App, name string, o *viewOptions) error {
	c, err := o.connect(ctx, a)
	if err != nil {
		return err
	}
	if o.watch {
		err := watchStatus(ctx, a, c, name, o.output)
		if fault.CodeOf(err) == fault.NotFound {
			if _, why := cmdutil.FindAddon(ctx, c, name); why != nil {
				return why
			}
		}
		return err
	}
	got, err := cmdutil.FindAddon(ctx, c, name)
	if external, ok := errors.AsType[*cmdutil.ExternalAddonError](err); ok {
		return a.Print(o.output, external.Raw, []string{external.Doc.Name}, func() { printExternal(a, &external.Doc) })
	}
	if err != nil {
		return err
	}
	if got.Doc.Supports(apitype.FeatureUsage) {
		if got, err = c.GetWithUsage(ctx, name); err != nil {
			return err
		}
	}
	return a.Print(o.output, document(o, got), []string{got.Doc.Name}, func() {
		printStatus(a, &got.Doc)
		noteNewerVersion(ctx, a, c, &got.Doc)
	})
}

func printStatus(a *cmdutil.App, doc *apitype.AddonChart) {
	var t ui.Table
	t.Row("addon", doc.Name)
	t.Row("phase", phaseText(doc.Phase, doc.Suspended))
	t.Field("message", doc.Message)
	for _, current := range doc.Operations {
		if current.Kind != operation.Suspended && current.Kind != operation.ApplyFailed { // the phase and the hints report these
			t.Row("operation", doc.Name+" "+current.State+"; "+current.Exit)
		}
	}
	t.Row("chart", chartText(doc.Chart))
	if doc.Plan != nil && doc.Plan.Chart.Signature != nil {
		t.Row("signature", doc.Plan.Chart.Signature.String())
	}
	if r := doc.LastAppliedChart; r != nil {
		t.Row("deployed", strings.TrimSpace(cmp.Or(doc.DeployedVersion, r.Version)+" "+ui.ShortDigest(r.Digest)))
	} else {
		t.Row("deployed", "nothing yet")
	}
	t.Field("app version", doc.AppVersion)
	if doc.Pending != nil {
		t.Row("pending", doc.Pending.Summary)
	}
	if atomic := doc.Atomic; atomic != nil && atomic.State != v1alpha1.AtomicSucceeded {
		t.Row("atomic install", strings.Join(ui.NonEmpty(string(atomic.State), atomic.Reason, atomic.Note), "; "))
	}
	for _, object := range doc.PendingPrune {
		t.Row("to be deleted", object.String()+", once the revision is healthy")
	}
	t.Field("managed by", doc.ManagedBy)
	if doc.AutoUpdate != nil {
		AddAutoUpdateRows(&t, doc.AutoUpdate)
	}
	addBackupRows(a, &t, doc)
	if doc.BackupWarning != "" {
		t.Row("backup", ui.Style(ui.Changed, "warning: "+doc.BackupWarning))
	}
	addUsageRows(a, &t, doc.Usage)
	t.Row("plan", planText(doc))
	t.Row("registered", registeredText(doc.Registered, doc.RegistrationError))
	if doc.LastAppliedChart != nil {
		planview.AddRouteRows(&t, cmp.Or(doc.DeployedRoute, &v1alpha1.RouteStatus{}))
	}
	if deployed := doc.Deployed(); deployed.Isolated() && doc.Route.Isolated() && !doc.Route.Equal(deployed) {
		effect := "where it is narrower, the pending route already applies"
		if doc.RouteUnconfirmed {
			effect = "it applies once it is installed"
		}
		t.Row("pending access", route.DescribeAccess(doc.Route)+"; "+effect)
	}
	if doc.IssuerWarning != "" {
		t.Row("sign-in", ui.Style(ui.Changed, "warning: "+doc.IssuerWarning))
	}
	if doc.NetworkWarning != "" {
		t.Row("network", ui.Style(ui.Changed, "warning: "+doc.NetworkWarning))
	}
	if c := doc.Certificate; c != nil {
		t.Row("certificate", c.Reason+": "+c.Message)
	}
	t.Field("secrets set", strings.Join(doc.SecretKeys, ", "))
	for _, path := range doc.SecretKeys {
		if b, ok := doc.SecretRefs[path].Binding(doc.Name, path); ok {
			t.Row("binding", path+"="+b.Source())
		}
	}
	t.Print(a.Out)
	if len(doc.Components) > 0 {
		a.Out.Printf("\n")
		var t ui.Table
		t.Header("COMPONENT", "READY", "REASON")
		for _, c := range doc.Components {
			t.Row(c.Name, fmt.Sprintf("%d/%d", c.Ready, c.Desired), ui.OrDash(c.Reason))
		}
		t.Print(a.Out)
	}
	printJobs(a, doc.Jobs)
	if doc.Plan != nil && doc.PlanCurrent() {
		v := planview.New(doc, nil, nil)
		if doc.Suspended && !doc.Plan.Changes.Empty() {
			a.Out.Printf("\n")
			v.PrintObjects(a.Out)
		}
		v.PrintStatusNotices(a.Out)
		if why, ok := errors.AsType[*ui.DetailedError](v.Refusal()); ok {
			a.Out.Printf("\nthe plan is refused:\n")
			why.Print(a.Out)
		}
	}
	switch {
	case !doc.Suspended:
	case doc.DeployedVersion != "" && doc.Pending == nil:
		a.Err.Printf("drift is not corrected while it is suspended; to resume it: zae addon resume %s\n", doc.Name)
	case doc.Phase == v1alpha1.PhasePlanned:
		a.Err.Printf("to install the plan: zae addon install %s\n", doc.Name)
	}
	if doc.Pending != nil {
		a.Err.Printf("to discard it: zae addon discard %s\n", doc.Name)
	}
}

func chartText(c apitype.Chart) string {
	return strings.Join(ui.NonEmpty(chart.DisplayRef(c.Ref), c.Version, ui.ShortDigest(c.Digest)), " ")
}

func planText(doc *apitype.AddonChart) string {
	switch {
	case doc.BackupWait != "":
		return fmt.Sprintf("waiting for a backup, generation %d", doc.Generation)
	case !doc.PlanCurrent():
		return fmt.Sprintf("in progress, generation %d", doc.Generation)
	case doc.Plan == nil:
		return "none"
	case doc.Plan.Blocked():
		return fmt.Sprintf("refused, generation %d", doc.Generation)
	case doc.Suspended:
		return fmt.Sprintf("can be installed, generation %d", doc.Generation)
	default:
		return fmt.Sprintf("applied, generation %d", doc.Generation)
	}
}

func printJobs(a *cmdutil.App, list []v1alpha1.JobRun) {
	if len(list) == 0 {
		return
	}
	a.Out.Printf("\n")
	var t ui.Table
	t.Header("JOB", "STATE", "SINCE", "REASON")
	for _, j := range list {
		since := j.StartTime
		if j.FinishTime != nil {
			since = j.FinishTime
		}
		t.Row(j.Name, jobStyle(j), ui.OrDash(a.Since(since)), ui.OrDash(watch.JobReason(j)))
	}
	t.Print(a.Out)
}

func jobStyle(j v1alpha1.JobRun) any {
	if j.State == v1alpha1.JobFailed {
		return ui.Style(ui.Bad, string(j.State))
	}
	return string(j.State)
}

// watchStatus prints the status and then each change, until the addon is deleted or ctx is done.
func watchStatus(ctx context.Context, a *cmdutil.App, c *client.Client, name string, out cmdutil.Format) error {
	view := &watch.Progress{Printer: a.Out, Now: a.Process.Now, Name: name}
	stream, seen := watch.Changes[apitype.AddonChart](a, out, nil), false
	err := watch.Addon(ctx, a, c, name, 0, func(update *client.Response[apitype.AddonChart]) (bool, error) {
		first := !seen
		if seen = true; out != cmdutil.FormatTable {
			return stream(update)
		}
		if first {
			printStatus(a, &update.Doc)
			a.Out.Printf("\n")
		}
		view.Update(&update.Doc, update.Doc.Generation) // on every tick, for the elapsed time
		return false, a.Out.Err()
	})
	if fault.CodeOf(err) != fault.NotFound || !seen {
		return err
	}
	if out == cmdutil.FormatTable { // a deleted addon has no document to print
		view.End()
		view.Line(name, "was removed")
	}
	return a.Out.Err()
}

// noteNewerVersion mentions the latest version in an interactive session, if the server responds quickly.
func noteNewerVersion(ctx context.Context, a *cmdutil.App, c *client.Client, doc *apitype.AddonChart) {
	if doc.Suspended || !a.Interactive() {
		return // a pending plan takes priority
	}
	ctx, cancel := context.WithTimeout(ctx, a.Timing.Versions)
	defer cancel()
	listed, err := c.Versions(ctx, doc.Name)
	if err != nil || len(listed.Doc.Newer) == 0 {
		return
	}
	newest := listed.Doc.Newer[0]
	a.Err.Printf("version %s is available: %s\n", newest, ui.CommandLine("zae addon upgrade", doc.Name, "--version", newest))
}

func printExternal(a *cmdutil.App, doc *apitype.Addon) {
	var t ui.Table
	t.Row("addon", doc.Name)
	t.Field("title", doc.Title)
	t.Row("address", doc.Address)
	t.Field("access", doc.Access)
	t.Row("registered", registeredText(doc.Registered, doc.RegistrationError))
	t.Print(a.Out)
	a.Err.Printf("to reload its manifest: %s\n", ui.CommandLine("zae addon refresh", doc.Name))
}
