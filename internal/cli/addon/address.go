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
	"zaentrum.io/zae/internal/store/capability"
)

// An addon that somebody else runs is registered from its address, a Service inside the cluster. It has no chart: there is nothing to
// plan, and what runs there is never touched.

// addressFlags are what adding an address takes besides.
type addressFlags struct {
	space   string
	replace bool
}

func (f *addressFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.space, "space", "", "of an address: the `KEY` of the launchpad's section that its tiles go into")
	flags.BoolVar(&f.replace, "replace-address", false, "of an address: move an addon that is registered at another one")
}

// firstSet is the first of the flags that is given; empty for none.
func (f *addressFlags) firstSet() string {
	switch {
	case f.space != "":
		return "space"
	case f.replace:
		return "replace-address"
	}
	return ""
}

// addressFlagNames are the flags of zae addon add that an address takes.
var addressFlagNames = []string{"yes", "wait", "timeout", "space", "replace-address"}

// isAddress tells the address of an addon from a chart: those come over oci:// and https://.
func isAddress(ref string) bool {
	return len(ref) >= len("http://") && strings.EqualFold(ref[:len("http://")], "http://")
}

// registerAddress shows what registering an address makes, asks, and registers it. only is a flag that is for charts, if one is given.
func registerAddress(ctx context.Context, a *cmdutil.App, address string, o *addOptions, only string) error {
	if only != "" {
		return fault.New(fault.Usage, "--%s is for charts, and http:// is for the address of an addon that runs already", only).
			WithHint("a chart is oci://registry/path/chart or an https:// link to its archive")
	}
	if _, err := capability.ParseAddress(address, ""); err != nil {
		_, what, _ := strings.Cut(fault.From(err).Message, ": ")
		return fault.New(fault.Usage, "http:// is for the address of an addon that runs already, and that one %s", what).
			WithHint("name a Service, as in http://my-addon or http://my-addon:8080; a chart is oci://… or https://…")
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
	defer c.Close()
	body := apitype.AddressRequest{ProxyURL: address, Space: o.address.space, ReplaceAddress: o.address.replace, DryRun: true}
	would, err := c.AddAddress(ctx, body)
	if err != nil {
		return withFlagHint(err)
	}
	to := a.Out
	if o.output != cmdutil.FormatTable {
		to = a.Err
	}
	shown := o.output == cmdutil.FormatTable || !o.yes // who reads a document and is not asked has it there
	if shown {
		printRegistration(to, &would.Doc)
	}
	if !o.yes {
		if err := a.Confirm(ctx, "Register it?"); err != nil {
			a.Err.Printf("nothing was registered\n")
			return err
		}
	}
	body.DryRun = false
	steady, cancel := a.WriteContext(ctx)
	got, err := c.AddAddress(steady, body)
	cancel()
	if err != nil {
		if cmdutil.MayHaveApplied(err) {
			a.Err.Printf("%s may be registered all the same; to see it: %s\n", would.Doc.Name, ui.CommandLine("zae addon status", would.Doc.Name))
		}
		return withFlagHint(err)
	}
	would.Doc.DryRun = false
	if shown && !reflect.DeepEqual(would.Doc, got.Doc) {
		a.Err.Printf("it changed since it was shown; this is registered:\n")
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

// withFlagHint is a refusal in the words of the command line.
func withFlagHint(err error) error {
	if f := fault.From(err); strings.Contains(f.Hint, "replaceAddress") {
		return f.WithHint("to move it, give --replace-address")
	}
	return err
}

// printRegistration lists the rows that registering an addon from its address makes.
func printRegistration(p *ui.Printer, doc *apitype.AddressAnswer) {
	p.Printf("%s  %s\n", ui.Style(ui.Strong, "Registration of "+doc.Name), strings.Join(ui.NonEmpty(doc.Version, doc.Address), "   "))
	if doc.Replaced {
		p.Printf("  in place of what it is registered with now\n")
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
	a.Err.Printf("to read its manifest again: %s\n", ui.CommandLine("zae addon add", doc.Address))
}

// removeExternal removes the rows of an addon that was registered from its address.
func removeExternal(ctx context.Context, a *cmdutil.App, c *client.Client, at *cmdutil.ExternalAddonError, o *removeOptions) error {
	name := at.Doc.Name
	if !o.yes {
		a.Err.Printf("removing %s deletes its registry rows: app, tiles and slots; what runs at %s is left alone\n", name, at.Doc.Address)
		if err := a.Confirm(ctx, "Remove "+name+"?"); err != nil {
			a.Err.Printf("%s stays as it is; nothing was removed\n", name)
			return err
		}
	}
	steady, cancel := a.WriteContext(ctx)
	gone, err := c.RemoveAddress(steady, name)
	cancel()
	if err != nil {
		return err
	}
	return a.Print(o.output, gone.Raw, []string{gone.Doc.Name}, func() {
		printRemoved(a, &gone.Doc, nil)
		a.Err.Printf("to add it again: %s\n", ui.CommandLine("zae addon add", at.Doc.Address))
	})
}
