package addon

import (
	"context"
	"net/url"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

func NewOpen(a *cmdutil.App) *cobra.Command {
	var only bool
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "open NAME",
		Short: "open an addon's console, or print its address",
		Long: `Open the console of a registered addon in a browser, at the address that the launchpad has for it. The
address is printed, and only printed with -o, and where there is no terminal, or no browser to be
opened.`,
		Example: `  zae addon open example
  zae addon open example --print`,
		Args: cmdutil.ExactArgs("NAME"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runOpen(ctx, a, args[0], only, out) }),
	}
	cmd.Flags().BoolVar(&only, "print", false, "print the address, and open nothing")
	out.Register(cmd.Flags())
	return cmd
}

// consoleLink is the document of where an addon's console is.
type consoleLink struct {
	Name    string `json:"name"`
	Address string `json:"address"`
}

func runOpen(ctx context.Context, a *cmdutil.App, name string, only bool, out cmdutil.Format) error {
	if err := cmdutil.CheckName(name); err != nil {
		return err
	}
	i, err := a.Instance()
	if err != nil {
		return err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	got, err := c.Apps(ctx)
	if err != nil {
		return err
	}
	app, ok := appOf(got.Doc.Apps, name)
	if !ok {
		return notRegisteredError(ctx, a, c, name)
	}
	address, err := consoleAddress(i, app.BaseURL)
	if err != nil {
		return err
	}
	err = a.Print(out, consoleLink{name, address}, []string{name}, func() { a.Out.Printf("%s\n", address) })
	if err != nil || only || out != cmdutil.FormatTable || !a.Interactive() || !ui.IsTerminal(a.Process.Stdout) {
		return err
	}
	open, why := a.Browser()
	if open == nil {
		a.Err.Printf("open it yourself: %s\n", why)
		return nil
	}
	select {
	case err := <-open(address):
		if err != nil {
			a.Err.Printf("the browser could not be opened: open the address yourself\n")
		}
	case <-time.After(browserStartTimeout): // it is open, and may stay so for longer than this command
	case <-ctx.Done():
	}
	return nil
}

// browserStartTimeout is how long a program that opens a browser may take to fail.
const browserStartTimeout = time.Second

// appOf is the app of an addon.
func appOf(apps []apitype.App, name string) (apitype.App, bool) {
	for _, one := range apps {
		if one.Addon == name || one.Addon == "" && one.Key == name {
			return one, true
		}
	}
	return apitype.App{}, false
}

// notRegisteredError says why an addon has no console.
func notRegisteredError(ctx context.Context, a *cmdutil.App, c *client.Client, name string) error {
	doc, err := getIfExists(ctx, c, name)
	switch code := fault.CodeOf(err); {
	case code == fault.Forbidden || code == fault.Unavailable: // who may see apps need not manage addons
		return fault.New(fault.NotFound, "no app of %s is registered", name)
	case err != nil:
		return err
	case doc == nil:
		return fault.New(fault.NotFound, "there is no addon %s, and no app of that name", name).WithHint("see: zae addon list")
	case doc.RegistrationError != "":
		return fault.New(fault.NotFound, "%s is not registered: %s", name, doc.RegistrationError).WithHint("see: zae addon status %s", name)
	default:
		return fault.New(fault.NotFound, "%s is not registered, so it has no console", name).WithHint("see: zae addon status %s", name)
	}
}

// consoleAddress is a path of the portal's origin as an address. What leads elsewhere is none.
func consoleAddress(i client.Instance, path string) (string, error) {
	origin, err := url.Parse(i.String())
	if err != nil {
		return "", fault.New(fault.Internal, "the instance has no address").Because(err)
	}
	to, err := url.Parse(path)
	if err != nil || to.Scheme != "" || to.Host != "" || to.User != nil || !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") ||
		strings.ContainsAny(path, "\\\r\n\t") {
		return "", fault.New(fault.Unreachable, "%s names an address of a console that is no path of its own", i)
	}
	origin.Path, origin.RawPath, origin.RawQuery, origin.Fragment = to.Path, to.RawPath, to.RawQuery, to.Fragment
	return origin.String(), nil
}
