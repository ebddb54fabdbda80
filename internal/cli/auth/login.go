// Package auth implements zae login, logout and whoami.
package auth

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/session"
)

type loginOptions struct {
	device     bool
	tokenStdin bool
	output     cmdutil.Format
}

// loginResult is the document of a sign-in: what zae whoami has of a session, under the same names.
type loginResult struct {
	Instance string `json:"instance,omitempty"`
	// Source is keyring or file, or ZAE_TOKEN when that is set, and nobody had to sign in.
	Source string `json:"source"`
	// File is the file that the session is in.
	File    string     `json:"file,omitempty"`
	User    string     `json:"user,omitempty"`
	Issuer  string     `json:"issuer,omitempty"`
	Client  string     `json:"client,omitempty"`
	Expires *time.Time `json:"expires,omitempty"`
	Renewed bool       `json:"renewed,omitempty"`
}

func NewLogin(a *cmdutil.App) *cobra.Command {
	var o loginOptions
	cmd := &cobra.Command{
		Use:   "login",
		Short: "sign in to an instance",
		Long: `Sign in to an instance: with a browser where one can be opened here, else with a device code, which is
entered in a browser anywhere. BROWSER names another browser than the system's.

The session is kept in the system's keyring when it answers in time, else in a file that only you can
read, and it is renewed before it expires. The instance becomes a context, and the first one is what
later commands talk to (zae context).

With ZAE_TOKEN set, signing in is not needed.`,
		Example: `  zae login --url https://media.example.org
  zae login --url https://media.example.org --device
  zae login --url https://media.example.org --token-stdin < token.txt`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 && strings.HasPrefix(args[0], "http") {
				return fault.New(fault.Usage, "the instance is no argument").WithHint("zae login --url %s", ui.Printable(args[0]))
			}
			return cmdutil.ExactArgs()(cmd, args)
		},
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runLogin(ctx, a, o) }),
	}
	cmd.Flags().BoolVar(&o.device, "device", false, "sign in with a device code, also where a browser can be opened")
	cmd.Flags().BoolVar(&o.tokenStdin, "token-stdin", false, "read a token from standard input and keep it as the session")
	o.output.Register(cmd.Flags())
	return cmd
}

func runLogin(ctx context.Context, a *cmdutil.App, o loginOptions) error {
	if o.device && o.tokenStdin {
		return fault.New(fault.Usage, "--device and --token-stdin are two ways to sign in: give one")
	}
	if a.Token() != "" {
		a.Err.Printf("signing in is not needed: ZAE_TOKEN is set, and comes before any session\n")
		doc := loginResult{Source: "ZAE_TOKEN"}
		if i, err := a.Instance(); err == nil {
			doc.Instance = i.String()
		}
		return a.Print(o.output, doc, nil, func() {})
	}
	i, err := a.Instance()
	if err != nil {
		return err
	}
	b, err := a.Sessions()
	if err != nil {
		return err
	}
	signIn := signIn
	if o.tokenStdin {
		signIn = signInWithToken
	}
	one, err := signIn(ctx, a, b, i, o)
	if err != nil {
		return err
	}
	at, err := b.Store.Keep(ctx, one)
	if err != nil {
		return err
	}
	a.Err.Printf("%s to %s%s; the session is in %s\n", ui.Style(ui.Good, "signed in"), i, userSuffix(a, one), locationText(a, at))
	if one.RefreshToken == "" {
		a.Err.Printf("note: the session ends %s and cannot be renewed\n", a.Until(one.Expiry))
	}
	saveContext(ctx, a, i)
	doc := newLoginResult(i, one, at)
	return a.Print(o.output, doc, ui.NonEmpty(doc.User), func() {})
}

func newLoginResult(i client.Instance, one session.Session, at session.Place) loginResult {
	doc := loginResult{
		Instance: i.String(), Source: "keyring", File: at.File, Issuer: one.Issuer, Client: one.ClientID, Renewed: one.RefreshToken != "",
	}
	if at.File != "" {
		doc.Source = "file"
	}
	if c, ok := session.Read(one.AccessToken); ok {
		doc.User = c.User
	}
	if !one.Expiry.IsZero() {
		expires := one.Expiry.UTC().Truncate(time.Second)
		doc.Expires = &expires
	}
	return doc
}

// userSuffix says who somebody is signed in as, where the token says it.
func userSuffix(a *cmdutil.App, s session.Session) string {
	if c, ok := session.Read(s.AccessToken); ok && c.User != "" {
		return " as " + c.User
	}
	return ""
}

// locationText says where a session is and, where it is not in a keyring, why.
func locationText(a *cmdutil.App, at session.Place) string {
	switch {
	case at.File == "":
		return "the system keyring"
	case at.Why != "":
		return at.File + " (of the system keyring, " + at.Why + ")"
	case a.Keyring() == nil:
		return at.File + " (there is no system keyring)"
	default:
		return at.File + " (as the setting sessions says)"
	}
}

// signIn signs a person in at the issuer that the instance names.
func signIn(ctx context.Context, a *cmdutil.App, b session.Bearers, i client.Instance, o loginOptions) (session.Session, error) {
	auth, err := discoverIssuer(ctx, a, i)
	if err != nil {
		return session.Session{}, err
	}
	p, err := session.Discover(ctx, b.Web, auth.issuer, auth.client)
	if err != nil {
		return session.Session{}, err
	}
	token, err := authorize(ctx, a, p, fmt.Sprintf("%s at %s", i, auth.issuer), o)
	if err != nil {
		return session.Session{}, err
	}
	a.Err.Redactor.Add(token.AccessToken)
	if !client.Sendable(token.AccessToken) {
		return session.Session{}, fault.New(fault.Unreachable, "the issuer %s gave a token that no request can carry", auth.issuer)
	}
	return b.From(i.String(), auth.issuer, auth.client, token), nil
}

// authorize signs in one way or the other, and says which and why.
func authorize(ctx context.Context, a *cmdutil.App, p *session.Provider, where string, o loginOptions) (*oauth2.Token, error) {
	browser, why := a.Browser()
	switch {
	case o.device:
		why = "--device is given"
	case !p.WithCode():
		why = "the issuer offers no other way"
	case browser == nil && !p.WithDevice():
		return nil, fault.New(fault.Unavailable, "the issuer offers only sign-in with a browser, and %s", why).
			WithHint("sign in where a browser can be opened, name one with BROWSER, or give a token: zae login --token-stdin")
	case browser != nil:
		a.Err.Printf("signing in to %s with a browser: %s\n", where, why)
		token, err := browserFlow(ctx, a, p, browser)
		if !errors.Is(err, session.ErrNoBrowser) || !p.WithDevice() {
			return token, err
		}
		a.Err.Printf("going on with a device code: %s\n", browserFailure(err))
		return deviceFlow(ctx, a, p)
	}
	a.Err.Printf("signing in to %s with a device code: %s\n", where, why)
	return deviceFlow(ctx, a, p)
}

func browserFlow(ctx context.Context, a *cmdutil.App, p *session.Provider, browser cmdutil.Opener) (*oauth2.Token, error) {
	return p.Code(ctx, session.Browse{
		Wait: a.Timing.Browser,
		Open: func(address string) <-chan error {
			a.Err.Printf("\n  if no browser shows up, open this on this machine:\n  %s\n\nwaiting for the sign-in, which ends %s …\n",
				address, a.Until(a.Process.Now().Add(a.Timing.Browser)))
			return browser(address)
		},
	})
}

// browserFailure says why no browser was of use.
func browserFailure(err error) string {
	var f *fault.Fault
	if errors.As(err, &f) {
		return f.Message
	}
	return "the browser could not be used"
}

func deviceFlow(ctx context.Context, a *cmdutil.App, p *session.Provider) (*oauth2.Token, error) {
	down := &countdown{a: a}
	defer down.stop()
	return p.Device(ctx, func(prompt session.Prompt) {
		printDeviceCode(a, prompt)
		down.start(prompt.Expires)
	})
}

// maxTokenText is what standard input may hold of a token.
const maxTokenText = 64 << 10

// signInWithToken makes a session of a token from standard input, once the instance has taken it.
func signInWithToken(ctx context.Context, a *cmdutil.App, b session.Bearers, i client.Instance, _ loginOptions) (session.Session, error) {
	text, err := readToken(ctx, a)
	token := strings.TrimSpace(text)
	none := fault.New(fault.Usage, "standard input holds no token").WithHint("zae login --token-stdin < token.txt")
	switch {
	case err != nil:
		return session.Session{}, cmdutil.ReadError(err, none)
	case token == "":
		return session.Session{}, none
	}
	a.Err.Redactor.Add(token)
	if !client.Sendable(token) {
		return session.Session{}, fault.New(fault.Usage, "standard input holds something that is no token").WithHint(tokenAlone)
	}
	a.Err.Printf("signing in to %s with the token of standard input\n", i)
	claims, _ := session.Read(token)
	if !claims.Expires.IsZero() && !claims.Expires.After(a.Process.Now()) {
		return session.Session{}, fault.New(fault.NoBearer, "the token ended at %s", claims.Expires.UTC().Format(time.RFC3339)).
			WithHint("give one that holds, or sign in without --token-stdin")
	}
	if _, err := verifyToken(ctx, a, i, token); err != nil {
		return session.Session{}, err
	}
	return b.From(i.String(), claims.Issuer, claims.Client, &oauth2.Token{AccessToken: token, Expiry: claims.Expires}), nil
}

// readToken reads standard input; at a terminal, a line that is not shown.
func readToken(ctx context.Context, a *cmdutil.App) (string, error) {
	if ui.IsTerminal(a.Process.Stdin) {
		return a.LinePrompter().Hidden(ctx, "token (not shown):", prompt.ReadRawLine)
	}
	text, err := a.ReadStdin(ctx, maxTokenText)
	return string(text), err
}

// tokenAlone is the way out of a token that no request can carry.
const tokenAlone = "give the token alone, without \"Bearer\", quotes or line breaks"

// verifyToken asks the instance about a token: whether it holds, which is a nil error, and whether it is an admin's.
func verifyToken(ctx context.Context, a *cmdutil.App, i client.Instance, token string) (admin bool, err error) {
	o := a.ClientOptions(i)
	o.Bearer = func(context.Context) (string, error) { return token, nil }
	_, err = client.New(o).List(ctx)
	switch fault.CodeOf(err) {
	case "":
		return true, nil
	case fault.Forbidden:
		return false, nil
	case fault.Unavailable: // past the door: what is not available are addons
		return true, nil
	default:
		return false, err
	}
}

type issuerInfo struct{ issuer, client string }

// discoverIssuer asks the instance where to sign in.
func discoverIssuer(ctx context.Context, a *cmdutil.App, i client.Instance) (issuerInfo, error) {
	found, err := a.AnonymousClient(i).Discovery(ctx)
	if err != nil {
		return issuerInfo{}, err
	}
	auth := found.Doc.Auth
	if auth == nil || auth.Issuer == "" {
		return issuerInfo{}, fault.New(fault.Unavailable, "%s names no issuer to sign in at", i).
			WithHint("set ZAE_TOKEN to an admin bearer")
	}
	return issuerInfo{auth.Issuer, auth.ClientID}, nil
}

// printDeviceCode shows the device code large enough to be read across a desk.
func printDeviceCode(a *cmdutil.App, p session.Prompt) {
	code := p.Code
	if a.Err.TTY { // elsewhere a program may read it
		code = spaced(code)
	}
	a.Err.Printf("\n  open  %s\n  enter %s\n\n", ui.Style(ui.Strong, p.URL), ui.Style(ui.Strong, code))
	if p.Complete != "" {
		a.Err.Printf("  or open %s and check that it shows the same code\n\n", p.Complete)
	}
	if !p.Expires.IsZero() && !showsCountdown(a) {
		a.Err.Printf("the code ends %s; waiting for the approval …\n", a.Until(p.Expires))
	}
}

// showsCountdown tells whether the code's end is counted down: where lines may be drawn again, and nothing else is shown between.
func showsCountdown(a *cmdutil.App) bool { return a.Err.Live && a.Err.Events == nil && !a.Flags.Debug }

// countdown shows how long a device code still holds, on one line.
type countdown struct {
	a    *cmdutil.App
	quit chan struct{}
	done sync.WaitGroup
}

func (c *countdown) start(end time.Time) {
	if end.IsZero() || !showsCountdown(c.a) {
		return
	}
	c.quit = make(chan struct{})
	c.done.Go(func() {
		each := time.NewTicker(time.Second)
		defer each.Stop()
		for {
			left := max(0, end.Sub(c.a.Process.Now())).Round(time.Second)
			text := fmt.Sprintf("the code ends in %d:%02d; waiting for the approval …", int(left.Minutes()), int(left.Seconds())%60)
			c.a.Err.Raw("\r" + c.a.Err.Truncate(c.a.Err.ToASCII(text), c.a.Err.Width-1) + "\x1b[K")
			select {
			case <-each.C:
			case <-c.quit:
				c.a.Err.Raw("\n")
				return
			}
		}
	})
}

func (c *countdown) stop() {
	if c.quit != nil {
		close(c.quit)
		c.done.Wait()
	}
}

// spaced sets a code apart letter by letter.
func spaced(code string) string {
	if len(code) > 32 {
		return code
	}
	return strings.Join(strings.Split(ui.Printable(code), ""), " ")
}

// saveContext makes a context of an instance that is signed in to, and the first one the current one. A config file
// that cannot be changed is no reason to fail.
func saveContext(ctx context.Context, a *cmdutil.App, i client.Instance) {
	c, err := a.Config()
	if err != nil {
		return
	}
	if c.HasInstance(i) {
		return
	}
	name, current := "", false
	err = a.UpdateConfig(ctx, func(c *configfile.Config, f *configfile.File) error {
		var free bool
		if name, free = c.FreeName(i); !free {
			return cmdutil.ErrUnchanged
		}
		f.AddContext(configfile.Context{Name: name, URL: i.String()})
		if current = c.V.GetString(configfile.KeyContext) == "" && c.V.GetString(configfile.KeyURL) == ""; current {
			f.Set(configfile.KeyContext, name)
		}
		return nil
	})
	switch {
	case errors.Is(err, cmdutil.ErrUnchanged):
	case err != nil:
		a.Err.Printf("note: %s\n", fault.From(err).Message)
	case current:
		a.Err.Printf("commands without --url now talk to it: it is the context %s (%s)\n", name, c.Path)
	default:
		a.Err.Printf("to talk to it without --url: zae context use %s\n", name)
	}
}
