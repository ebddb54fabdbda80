// Package byaddress implements the commands for addons that are deployed by other means and registered by their Service
// address. They have no chart or plan, and zae never touches their workloads.
package byaddress

import (
	"cmp"
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// Options are the flags that apply to an address.
type Options struct {
	Yes, DryRun bool
	Output      cmdutil.Format

	name          string // if set, the addon that the address must serve
	changed       *bool  // whether the manifest has changed, if the addon list reports that
	space         string
	replace, json bool
}

// Register adds the flags of zae addon add that apply only to an address.
func (o *Options) Register(flags *pflag.FlagSet) {
	flags.StringVar(&o.space, "space", "", "`KEY` of the launchpad section for the addon's tiles (addresses only)")
	flags.BoolVar(&o.replace, "replace-address", false, "move an addon that is registered at another address")
	flags.BoolVar(&o.json, "json", false, "with --dry-run, print the server's JSON response (addresses only)")
}

// FirstSet returns the first flag from Register that is set, or "".
func (o *Options) FirstSet() string {
	switch {
	case o.space != "":
		return "space"
	case o.replace:
		return "replace-address"
	case o.json:
		return "json"
	}
	return ""
}

// addFlags lists all flags of zae addon add that are valid with an address.
var addFlags = []string{"yes", "wait", "timeout", "space", "replace-address", "dry-run", "json"}

// Is reports whether ref is an http:// address rather than a chart reference, which uses oci:// or https://.
func Is(ref string) bool {
	return len(ref) >= len("http://") && strings.EqualFold(ref[:len("http://")], "http://")
}

// Add runs zae addon add for an address.
func Add(cmd *cobra.Command, a *cmdutil.App, address string, o Options) error {
	if flag := cmdutil.FirstFlagExcept(cmd, addFlags); flag != "" {
		return fault.New(fault.Usage, "--%s applies only to charts, and http:// is the address of a running addon", flag).
			WithHint("a chart reference is oci://registry/path/chart or the https:// URL of an archive")
	}
	if _, err := appmanifest.ParseAddress(address, ""); err != nil {
		return fault.New(fault.Usage, "invalid addon address: %s", err).
			WithHint("use a Service address such as http://my-addon:8080, or a chart reference (oci:// or https://)")
	}
	if o.json {
		if !o.DryRun || o.Output != cmdutil.FormatTable {
			return fault.New(fault.Usage, "--json requires --dry-run and cannot be combined with -o").
				WithHint("use -o json")
		}
		o.Output = cmdutil.FormatJSON
	}
	c, err := o.connect(cmd.Context(), a)
	if err != nil {
		return err
	}
	return register(cmd.Context(), a, c, address, o)
}

func (o *Options) connect(ctx context.Context, a *cmdutil.App) (*client.Client, error) {
	if err := a.RequireConfirmable(o.Yes || o.DryRun); err != nil {
		return nil, err
	}
	return a.Connect(ctx)
}

// register previews, confirms and performs a registration.
func register(ctx context.Context, a *cmdutil.App, c *client.Client, address string, o Options) error {
	body := apitype.AddressRequest{ProxyURL: address, Space: o.space, ReplaceAddress: o.replace, DryRun: true}
	preview, err := c.AddAddress(ctx, body)
	if err != nil {
		return withFlagHint(err)
	}
	if o.name != "" && preview.Doc.Name != o.name {
		return fault.New(fault.Conflict, "%s now serves the addon %s, not %s", address, preview.Doc.Name, o.name).
			WithHint("to register it: %s", ui.CommandLine("zae addon add", address))
	}

	preview.Doc.Changed = cmp.Or(preview.Doc.Changed, o.changed)
	if o.json {
		preview.Raw = preview.Original
	}

	if o.DryRun {
		return a.Print(o.Output, preview.Raw, []string{preview.Doc.Name}, func() {
			printRegistration(a.Out, preview)
			a.Err.Printf("dry run: nothing was registered\n")
		})
	}

	to := a.Out
	if o.Output != cmdutil.FormatTable {
		to = a.Err
	}

	shown := o.Output == cmdutil.FormatTable || !o.Yes // with -o and --yes, the result document is enough
	if shown {
		printRegistration(to, preview)
	}

	if !o.Yes {
		if err := a.Confirm(ctx, "Register it?"); err != nil {
			a.Err.Printf("nothing was registered\n")
			return err
		}
	}

	body.DryRun = false
	writeCtx, cancel := a.WriteContext(ctx)
	got, err := c.AddAddress(writeCtx, body)
	cancel()
	if err != nil {
		if cmdutil.MayHaveApplied(err) {
			a.Err.Printf("%s may have been registered; to check: %s\n", preview.Doc.Name, ui.CommandLine("zae addon status", preview.Doc.Name))
		}
		return withFlagHint(err)
	}

	preview.Doc.DryRun, preview.Doc.Changed = false, got.Doc.Changed
	if shown && !reflect.DeepEqual(preview.Doc, got.Doc) {
		a.Err.Printf("the manifest changed after the preview; registered:\n")
		printRegistration(to, got)
	}
	remove := ui.CommandLine("zae addon remove", got.Doc.Name)
	if e := a.Err.Events; e != nil {
		e.End(got.Doc.Name, ui.EndReady, remove)
	}

	return a.Print(o.Output, got.Raw, []string{got.Doc.Name}, func() {
		a.Out.Printf("%s%s is registered\n", a.Out.Mark(ui.Good), got.Doc.Name)
		a.Err.Printf("to open it: %s; to remove it: %s\n", ui.CommandLine("zae addon open", got.Doc.Name), remove)
	})
}

// withFlagHint replaces a server hint about the replaceAddress API field with one about --replace-address.
func withFlagHint(err error) error {
	if f := fault.From(err); slices.Contains(f.Fields, "replaceAddress") {
		return f.WithHint("pass --replace-address to move it")
	}
	return err
}

func printRegistration(p *ui.Printer, got *client.Response[apitype.AddressAnswer]) {
	doc := &got.Doc
	p.Printf("%s  %s\n", ui.Style(ui.Strong, "Registration of "+doc.Name), strings.Join(ui.NonEmpty(doc.Version, doc.Address), "   "))
	if doc.Replaced {
		p.Printf("  replaces the current registration\n")
	}

	switch {
	case doc.Changed == nil:
	case *doc.Changed:
		p.Printf("  the manifest has changed\n")
	default:
		p.Printf("  the manifest is unchanged\n")
	}

	t := ui.Table{Indent: "  "}
	t.Row("app", doc.App.Key, doc.App.Title)
	for _, tile := range doc.Tiles {
		in := ""
		if tile.Space != nil {
			in = " in " + tile.Space.Key
		}
		t.Row("tile", tile.Key, tile.Title+in)
	}

	for _, slot := range doc.Slots {
		t.Row("slot", slot.Key, strings.Join(ui.NonEmpty(slot.Label, "in "+slot.Slot), " "))
	}

	for _, part := range doc.Components {
		t.Row("component", part.Name, strings.Join(ui.NonEmpty(part.Role, part.Summary), ": "))
	}

	t.Print(p)
	var n struct{ TileCount, SlotCount int } // the platform's own API reports only counts
	if json.Unmarshal(got.Raw, &n) == nil && n.TileCount+n.SlotCount > 0 {
		p.Printf("  %s, %s\n", display.Count(n.TileCount, "tile"), display.Count(n.SlotCount, "slot"))
	}
}
