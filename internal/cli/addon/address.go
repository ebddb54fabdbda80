package addon

import (
	"context"
	"reflect"
	"strings"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/store/appmanifest"
)

// An external addon is deployed by other means and registered by its Service address. It has no chart or plan, and zae
// never touches its workloads.

// addressFlags are the flags of zae addon add that apply only to an address.
type addressFlags struct {
	space   string
	replace bool
}

func (f *addressFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.space, "space", "", "`KEY` of the launchpad section for the addon's tiles (addresses only)")
	flags.BoolVar(&f.replace, "replace-address", false, "move an addon that is registered at another address")
}

func (f *addressFlags) firstSet() string {
	switch {
	case f.space != "":
		return "space"
	case f.replace:
		return "replace-address"
	}
	return ""
}

// addressFlagNames lists all flags of zae addon add that are valid with an address.
var addressFlagNames = []string{"yes", "wait", "timeout", "space", "replace-address"}

// isAddress distinguishes an address from a chart reference, which uses oci:// or https://.
func isAddress(ref string) bool {
	return len(ref) >= len("http://") && strings.EqualFold(ref[:len("http://")], "http://")
}

// registerAddress previews, confirms and performs a registration. only names a chart-only flag that was set, if any.
func registerAddress(ctx context.Context, a *cmdutil.App, address string, o *addOptions, flag string) error {
	if flag != "" {
		return fault.New(fault.Usage, "--%s applies only to charts, and http:// is the address of a running addon", flag).
			WithHint("a chart reference is oci://registry/path/chart or the https:// URL of an archive")
	}
	if _, err := appmanifest.ParseAddress(address, ""); err != nil {
		_, what, _ := strings.Cut(fault.From(err).Message, ": ")
		return fault.New(fault.Usage, "invalid addon address: %s", what).
			WithHint("use a Service address such as http://my-addon:8080, or a chart reference (oci:// or https://)")
	}
	if err := o.check(); err != nil {
		return err
	}
	if err := a.RequireConfirmable(o.yes); err != nil {
		return err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	body := apitype.AddressRequest{ProxyURL: address, Space: o.address.space, ReplaceAddress: o.address.replace, DryRun: true}
	preview, err := c.AddAddress(ctx, body)
	if err != nil {
		return withFlagHint(err)
	}
	to := a.Out
	if o.output != cmdutil.FormatTable {
		to = a.Err
	}
	shown := o.output == cmdutil.FormatTable || !o.yes // with -o and --yes, the result document is enough
	if shown {
		printRegistration(to, &preview.Doc)
	}
	if !o.yes {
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
	preview.Doc.DryRun = false
	if shown && !reflect.DeepEqual(preview.Doc, got.Doc) {
		a.Err.Printf("the manifest changed after the preview; registered:\n")
		printRegistration(to, &got.Doc)
	}
	remove := ui.CommandLine("zae addon remove", got.Doc.Name)
	if e := a.Err.Events; e != nil {
		e.End(got.Doc.Name, ui.EndReady, remove)
	}
	return a.Print(o.output, got.Raw, []string{got.Doc.Name}, func() {
		a.Out.Printf("%s%s is registered\n", a.Out.Mark(ui.Good), got.Doc.Name)
		a.Err.Printf("to open it: %s; to remove it: %s\n", ui.CommandLine("zae addon open", got.Doc.Name), remove)
	})
}

// withFlagHint rewrites a server hint that names an API field to name the flag.
func withFlagHint(err error) error {
	if f := fault.From(err); strings.Contains(f.Hint, "replaceAddress") {
		return f.WithHint("pass --replace-address to move it")
	}
	return err
}

func printRegistration(p *ui.Printer, doc *apitype.AddressAnswer) {
	p.Printf("%s  %s\n", ui.Style(ui.Strong, "Registration of "+doc.Name), strings.Join(ui.NonEmpty(doc.Version, doc.Address), "   "))
	if doc.Replaced {
		p.Printf("  replaces the current registration\n")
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
}

func printExternal(a *cmdutil.App, doc *apitype.Addon) {
	var t ui.Table
	t.Row("addon", doc.Name)
	if doc.Title != "" {
		t.Row("title", doc.Title)
	}
	t.Row("address", doc.Address)
	t.Row("registered", registeredText(doc.Registered, doc.RegistrationError))
	t.Print(a.Out)
	a.Err.Printf("to reload its manifest: %s\n", ui.CommandLine("zae addon add", doc.Address))
}

func removeExternal(ctx context.Context, a *cmdutil.App, c *client.Client, external *cmdutil.ExternalAddonError, o *removeOptions) error {
	name := external.Doc.Name
	if !o.yes {
		a.Err.Printf("removing %s unregisters its app, tiles and slots; the service at %s keeps running\n", name, external.Doc.Address)
		if err := a.Confirm(ctx, "Remove "+name+"?"); err != nil {
			a.Err.Printf("%s was not removed\n", name)
			return err
		}
	}
	writeCtx, cancel := a.WriteContext(ctx)
	removed, err := c.RemoveAddress(writeCtx, name)
	cancel()
	if err != nil {
		return err
	}
	return a.Print(o.output, removed.Raw, []string{removed.Doc.Name}, func() {
		printRemoved(a, &removed.Doc, nil)
		a.Err.Printf("to add it again: %s\n", ui.CommandLine("zae addon add", external.Doc.Address))
	})
}
