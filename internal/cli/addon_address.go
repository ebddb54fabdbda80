package cli

import (
	"context"
	"encoding/json"
	"reflect"
	"strings"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/store/capability"
)

// An addon that somebody else runs is registered from its address, a Service inside the cluster. It has no chart: there is nothing to
// plan, and what runs there is never touched.

// addressFlags are what adding an address takes besides.
type addressFlags struct {
	space string
	move  bool
}

func (f *addressFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.space, "space", "", "of an address: the `KEY` of the launchpad's section that its tiles go into")
	flags.BoolVar(&f.move, "replace-address", false, "of an address: move an addon that is registered at another one")
}

// given is the first of the flags that is given; empty for none.
func (f *addressFlags) given() string {
	switch {
	case f.space != "":
		return "space"
	case f.move:
		return "replace-address"
	}
	return ""
}

// forAddresses are the flags of zae addon add that an address takes.
var forAddresses = []string{"yes", "wait", "timeout", "space", "replace-address"}

// isAddress tells the address of an addon from a chart: those come over oci:// and https://.
func isAddress(ref string) bool {
	return len(ref) >= len("http://") && strings.EqualFold(ref[:len("http://")], "http://")
}

// registerAddress shows what registering an address makes, asks, and registers it. only is a flag that is for charts, if one is given.
func (a *app) registerAddress(ctx context.Context, address string, o *addOptions, only string) error {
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
	if err := a.mayWrite(o.yes); err != nil {
		return err
	}
	c, err := a.connect(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	body := apitype.AddressRequest{ProxyURL: address, Space: o.address.space, ReplaceAddress: o.address.move, DryRun: true}
	would, err := c.AddAddress(ctx, body)
	if err != nil {
		return ofFlags(err)
	}
	to := a.out
	if o.output != asTable {
		to = a.err
	}
	shown := o.output == asTable || !o.yes // who reads a document and is not asked has it there
	if shown {
		showRegistration(to, &would.Doc)
	}
	if !o.yes {
		if err := a.confirm(ctx, "Register it?"); err != nil {
			a.err.printf("nothing was registered\n")
			return err
		}
	}
	body.DryRun = false
	steady, cancel := a.steady(ctx)
	got, err := c.AddAddress(steady, body)
	cancel()
	if err != nil {
		if unsure(err) {
			a.err.printf("%s may be registered all the same; to see it: %s\n", would.Doc.Name, commandLine("zae addon status", would.Doc.Name))
		}
		return ofFlags(err)
	}
	would.Doc.DryRun = false
	if shown && !reflect.DeepEqual(would.Doc, got.Doc) {
		a.err.printf("it changed since it was shown; this is registered:\n")
		showRegistration(to, &got.Doc)
	}
	remove := commandLine("zae addon remove", got.Doc.Name)
	if e := a.err.events; e != nil {
		e.ended(got.Doc.Name, endReady, remove)
	}
	return a.respond(o.output, got.Raw, []string{got.Doc.Name}, func() {
		a.out.printf("%s%s is registered\n", a.out.mark(good), got.Doc.Name)
		a.err.printf("to open it: %s; to remove it: %s\n", commandLine("zae addon open", got.Doc.Name), remove)
	})
}

// ofFlags is a refusal in the words of the command line.
func ofFlags(err error) error {
	if f := fault.From(err); strings.Contains(f.Hint, "replaceAddress") {
		return f.WithHint("to move it, give --replace-address")
	}
	return err
}

// showRegistration lists the rows that registering an addon from its address makes.
func showRegistration(p *printer, doc *apitype.AddressAnswer) {
	p.printf("%s  %s\n", style(strong, "Registration of "+doc.Name), strings.Join(nonEmpty(doc.Version, doc.Address), "   "))
	if doc.Replaced {
		p.printf("  in place of what it is registered with now\n")
	}
	t := table{indent: "  "}
	t.row("app", doc.App.Key, doc.App.Title)
	for _, tile := range doc.Tiles {
		in := ""
		if tile.Space != nil {
			in = " in " + tile.Space.Key
		}
		t.row("tile", tile.Key, tile.Title+in)
	}
	for _, slot := range doc.Slots {
		t.row("slot", slot.Key, strings.Join(nonEmpty(slot.Label, "in "+slot.Slot), " "))
	}
	for _, part := range doc.Components {
		t.row("component", part.Name, strings.Join(nonEmpty(part.Role, part.Summary), ": "))
	}
	t.print(p)
}

// addressed is an addon that was registered from its address, as the list has it. It is the error of commands that are for charts.
type addressed struct {
	doc apitype.Addon
	raw json.RawMessage
}

func (at *addressed) Error() string { return fault.From(at.Unwrap()).Message }

func (at *addressed) Unwrap() error {
	return fault.New(fault.NotFound, "%s is registered from its address, %s, and has no chart", at.doc.Name, at.doc.Address).
		WithHint("zae addon status, open and remove are for it")
}

// addressedIn is the addon of that name that the list has with an address; nil where it has none.
func addressedIn(list *client.Answer[apitype.Addons], name string) *addressed {
	var whole struct {
		Addons []json.RawMessage `json:"addons"`
	}
	_ = json.Unmarshal(list.Raw, &whole) // it was read as the list already
	for i, one := range list.Doc.Addons {
		if one.Name == name && one.Address != "" && i < len(whole.Addons) {
			return &addressed{one, whole.Addons[i]}
		}
	}
	return nil
}

func (a *app) showAddressed(doc *apitype.Addon) {
	var t table
	t.row("addon", doc.Name)
	if doc.Title != "" {
		t.row("title", doc.Title)
	}
	t.row("address", doc.Address)
	t.row("registered", registeredText(doc.Registered, doc.RegistrationError))
	t.print(a.out)
	a.err.printf("to read its manifest again: %s\n", commandLine("zae addon add", doc.Address))
}

// removeAddressed removes the rows of an addon that was registered from its address.
func (a *app) removeAddressed(ctx context.Context, c *client.Client, at *addressed, o *removeOptions) error {
	name := at.doc.Name
	if !o.yes {
		a.err.printf("removing %s deletes its registry rows: app, tiles and slots; what runs at %s is left alone\n", name, at.doc.Address)
		if err := a.confirm(ctx, "Remove "+name+"?"); err != nil {
			a.err.printf("%s stays as it is; nothing was removed\n", name)
			return err
		}
	}
	steady, cancel := a.steady(ctx)
	gone, err := c.RemoveAddress(steady, name)
	cancel()
	if err != nil {
		return err
	}
	return a.respond(o.output, gone.Raw, []string{gone.Doc.Name}, func() {
		a.showGone(&gone.Doc, nil)
		a.err.printf("to add it again: %s\n", commandLine("zae addon add", at.doc.Address))
	})
}
