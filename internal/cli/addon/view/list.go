package view

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// NewList returns the zae addon list command.
func NewList(a *cmdutil.App) *cobra.Command {
	var o viewOptions
	var kept bool
	cmd := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "list addons",
		Long: `List all addons, whether installed from a chart or registered by address. UPDATE is a newer version
as of the server's last check; zae addon outdated checks now.

With --watch, print changes until you press Ctrl-C. With -o json, each change prints the whole list
on one line.

With --kept, list the PVCs and values Secrets that removed addons left instead.`,
		Example: `  zae addon list
  zae addon list -o json
  zae addon list --kept`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error {
			if o.output == cmdutil.FormatWide {
				o.output = cmdutil.FormatTable
				o.details = true
			}
			if kept {
				return runListKept(ctx, a, &o)
			}
			return runList(ctx, a, &o)
		}),
	}

	o.output.RegisterWithWide(cmd.Flags())
	cmd.Flags().BoolVar(&o.json, "json", false, "print a JSON array of addons, without the enclosing object of -o json")
	cmd.Flags().BoolVarP(&o.watch, "watch", "w", false, "watch for changes")
	cmd.Flags().BoolVar(&kept, "kept", false, "list the data and values that removed addons left")
	cmd.Flags().BoolVar(&o.details, "details", false, "the same as -o wide, which shows every column on a terminal")
	return cmd
}

func runList(ctx context.Context, a *cmdutil.App, o *viewOptions) error {
	c, err := o.connect(ctx, a)
	if err != nil {
		return err
	}
	if o.watch {
		return watchList(ctx, a, c, o)
	}
	got, err := c.List(ctx)
	isTable := o.output == cmdutil.FormatTable // a script would take a partial list for the whole
	if fault.CodeOf(err) == fault.Database && isTable && !c.IsPlatform(ctx) {
		got, err = c.ListPartial(ctx)
	}
	if err != nil {
		return err
	}
	if got.Doc.Warning != "" {
		a.Err.Warnf("%s", got.Doc.Warning)
	}
	names := cmdutil.Names(got.Doc.Addons, func(addon apitype.Addon) string { return addon.Name })
	return a.Print(o.output, o.listDocument(got), names, func() { printList(a, &got.Doc, o.details) })
}

// listDocument returns the list to print. With --json it is a bare array, as the platform's scripts expect.
func (o *viewOptions) listDocument(got *client.Response[apitype.Addons]) json.RawMessage {
	raw := document(o, got)
	var list struct{ Addons json.RawMessage }
	if o.json && json.Unmarshal(raw, &list) == nil && list.Addons != nil {
		return list.Addons
	}
	return raw
}

func printList(a *cmdutil.App, doc *apitype.Addons, details bool) {
	if len(doc.Addons) == 0 {
		a.Err.Printf("no addons found; to find one: zae addon search; to add one: zae addon add NAME or oci://registry/path/chart\n")
		return
	}
	t := listTable(doc)
	var dropped []string
	if a.Out.TTY && !details { // scripts rely on the columns of a piped list
		dropped = shortenList(a.Out, &t, doc)
	}
	t.Print(a.Out)
	noteDropped(a.Err, dropped, "-o wide")
}

// noteDropped names the columns that had no room, and what shows them.
func noteDropped(p *ui.Printer, columns []string, see string) {
	if len(columns) > 0 {
		p.Wrapped("", ui.Style(ui.Faint, "Not shown: "+strings.Join(columns, ", ")+" (see "+see+")"))
	}
}

// shortenList leaves one line per addon, and returns the columns that have content but no room.
func shortenList(p *ui.Printer, t *ui.Table, doc *apitype.Addons) []string {
	deploysOther := func(addon apitype.Addon) bool {
		desired, deployed := listedVersions(addon)
		return deployed != "" && deployed != desired
	}
	failsToRegister := func(addon apitype.Addon) bool {
		return addon.RegistrationError != "" || (!addon.Registered && addon.Phase == v1alpha1.PhaseReady)
	}
	t.DropColumns("FROM")
	if !slices.ContainsFunc(doc.Addons, deploysOther) {
		t.DropColumns("DEPLOYED")
	}
	if !slices.ContainsFunc(doc.Addons, failsToRegister) {
		t.DropColumns("REGISTERED")
	}
	t.DropEmptyColumns(p)
	return t.Fit(p)
}

func listedVersions(addon apitype.Addon) (desired, deployed string) {
	c := addon.Chart
	if c == nil {
		return addon.DesiredVersion, addon.DeployedVersion
	}
	deployed = addon.DeployedVersion
	if c.LastApplied != nil {
		deployed = cmp.Or(deployed, c.LastApplied.Version)
	}
	return cmp.Or(addon.DesiredVersion, c.Version), deployed
}

func listTable(doc *apitype.Addons) ui.Table {
	var t ui.Table
	t.Header("NAME", "PHASE", "VERSION", "DEPLOYED", "READY", "REGISTERED", "FROM", "UPDATE", "ACCESS", "APP VERSION")
	for _, addon := range doc.Addons {
		desired, deployed := listedVersions(addon)
		from := addon.Address
		if addon.Chart != nil {
			from = chart.DisplayOrigin(addon.Chart.Ref)
		}
		registered := registeredText(addon.Registered, addon.RegistrationError)
		if doc.Warning != "" {
			registered = "unknown"
		}
		phase := phaseText(addon.Phase, addon.Suspended)
		if addon.Temporary {
			phase.Text += ",temporary"
		}
		t.Row(addon.Name, phase, ui.OrDash(desired), ui.OrDash(deployed), readyText(addon.Components),
			ui.Advice(registered), from, updateText(addon.Update), ui.OrDash(addon.Access), ui.OrDash(addon.AppVersion))
	}
	return t
}

func phaseText(p v1alpha1.Phase, suspended bool) ui.Styled {
	text := ui.OrDash(string(p))
	if suspended {
		text = strings.Join(ui.NonEmpty(string(p), "suspended"), ",")
	}
	switch p {
	case v1alpha1.PhaseReady:
		return ui.Style(ui.Good, text)
	case v1alpha1.PhaseFailed, v1alpha1.PhasePlanFailed:
		return ui.Style(ui.Bad, text)
	case v1alpha1.PhaseDegraded, v1alpha1.PhaseInstalling:
		return ui.Style(ui.Changed, text)
	}
	return ui.Style(ui.Normal, text)
}

func readyText(components []v1alpha1.Component) string {
	if len(components) == 0 {
		return "-"
	}
	ready := 0
	for _, c := range components {
		stopped := c.Desired == 0 && c.Failing
		if c.Ready >= c.Desired && !stopped { // during a rolling update, the old pods still serve
			ready++
		}
	}
	return fmt.Sprintf("%d/%d", ready, len(components))
}

func registeredText(registered bool, why string) string {
	switch {
	case registered && why != "":
		return "yes, but the last fetch failed: " + why
	case registered:
		return "yes"
	case why != "":
		return "no: " + why
	default:
		return "no"
	}
}

func watchList(ctx context.Context, a *cmdutil.App, c *client.Client, o *viewOptions) error {
	view := &watch.Table{Printer: a.Out}
	show := watch.Changes(a, o.output, func(list *apitype.Addons) {
		t := listTable(list)
		// Rows that are appended rather than redrawn need constant columns.
		redrawn := a.Out.Live && len(t.Rows) < a.Out.Height
		if redrawn && !o.details && len(list.Addons) > 0 {
			shortenList(a.Out, &t, list)
		}
		view.Update(t)
	})
	return c.WatchList(ctx, func(got *client.Response[apitype.Addons]) (bool, error) {
		return show(&client.Response[apitype.Addons]{Doc: got.Doc, Raw: o.listDocument(got)})
	})
}
