package logincmd

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/login"
)

type whoamiOptions struct {
	output       cmdutil.Format
	platformJSON bool
	role         string
}

// NewWhoami returns the zae whoami command.
func NewWhoami(a *cmdutil.App) *cobra.Command {
	var o whoamiOptions
	cmd := &cobra.Command{
		Use:   "whoami",
		Short: "show the signed-in user",
		Long: `Show the signed-in user, their roles, and the token's source and expiry. The token is verified with
the server.

Exit status: 0 valid; 5 expired, refused or not signed in; 4 the server or issuer is unreachable.`,
		Example: `  zae whoami
  zae whoami -o json`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runWhoami(ctx, a, o) }),
	}
	o.output.Register(cmd.Flags())
	cmd.Flags().BoolVar(&o.platformJSON, "json", false, "print JSON with the field names of the platform's CLI")
	cmd.Flags().StringVar(&o.role, "role", "", "also report whether the token has `ROLE`")
	return cmd
}

// Token states.
const (
	stateValid       = "valid"
	stateExpired     = "expired"     // the token expired, or the issuer ended the session
	stateRefused     = "refused"     // rejected by the server for another reason
	stateNone        = "none"        // not signed in
	stateUnreachable = "unreachable" // could not be verified
)

// identity is the -o output of zae whoami. Claims are copied from the token unverified.
type identity struct {
	State    string `json:"state"`
	Instance string `json:"instance"`
	// Source is ZAE_TOKEN, keyring or file.
	Source  string   `json:"source,omitempty"`
	File    string   `json:"file,omitempty"`
	User    string   `json:"user,omitempty"`
	Name    string   `json:"name,omitempty"`
	Subject string   `json:"subject,omitempty"`
	Issuer  string   `json:"issuer,omitempty"`
	Client  string   `json:"client,omitempty"`
	Roles   []string `json:"roles,omitempty"`
	// Admin is set only if the server accepted the token.
	Admin   *bool      `json:"admin,omitempty"`
	Viewer  bool       `json:"viewer,omitempty"`
	Expires *time.Time `json:"expires,omitempty"`
	// Addons are the only ones that an API token may manage.
	Addons []string `json:"addons,omitempty"`
	// Renewed is true if the token is renewed automatically.
	Renewed bool `json:"renewed,omitempty"`
	// HasRole is set only with --role.
	HasRole *bool `json:"hasRole,omitempty"`

	adminRole string // empty unless the server reported it
}

func runWhoami(ctx context.Context, a *cmdutil.App, o whoamiOptions) error {
	if o.platformJSON && o.output != cmdutil.FormatTable {
		return fault.New(fault.Usage, "--json and --output are mutually exclusive")
	}

	i, err := a.Instance()
	if err != nil {
		return err
	}

	who := identity{Instance: i.String()}
	token, c, err := findToken(ctx, a, i, &who)
	if err == nil {
		a.Err.Redactor.Add(token)
		who.setClaims(token)
		var admin bool
		if admin, err = verifyToken(ctx, c); err == nil {
			who.addServerRoles(ctx, c)
			who.Admin = new(admin && !who.Viewer) // a viewer can list addons too
		}
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if fault.CodeOf(err) == fault.Usage { // invalid settings; the server was not contacted
		return err
	}

	verdict := who.setState(err, token != "", a.Process.Now())
	if err := printIdentity(a, o, &who); err != nil {
		return err
	}
	return verdict
}

// findToken returns the token and a client that sends it, and records its source in who.
func findToken(ctx context.Context, a *cmdutil.App, i client.Instance, who *identity) (string, *client.Client, error) {
	if token := a.Token(); token != "" {
		who.Source = "ZAE_TOKEN"
		return token, a.TokenClient(i, token), cmdutil.CheckEnvToken(token)
	}
	b, err := a.Sessions()
	if err != nil {
		return "", nil, err
	}
	b = b.WithCache()
	token, err := cmdutil.SessionToken(ctx, b, i)
	// Read the store afterwards: renewal may have deleted or moved the session.
	if sess, ok, ferr := b.Store.Get(i.String()); ferr == nil && ok {
		who.Source, who.Renewed = "keyring", !sess.IssuedByServer()
		if location := b.Store.Location(sess); location.File != "" {
			who.Source, who.File, who.Renewed = "file", location.File, sess.RefreshToken != ""
		}
		who.Issuer, who.Client = sess.Issuer, sess.ClientID
		if !sess.Expiry.IsZero() {
			who.Expires = &sess.Expiry
		}
	}
	return token, a.SessionClient(i, b, token), err
}

func (w *identity) setClaims(token string) {
	c, ok := login.ParseClaims(token)
	if !ok {
		return
	}
	w.User, w.Name, w.Subject, w.Issuer, w.Client = c.User, c.Name, c.Subject, c.Issuer, c.Client
	w.Roles = slices.Sorted(slices.Values(c.Roles))
	if !c.Expires.IsZero() {
		w.Expires = &c.Expires
	}
}

// setState derives the state from the verification error, and returns an error with the matching exit code.
func (w *identity) setState(err error, hasToken bool, now time.Time) error {
	f := fault.From(err)
	expired := w.Expires != nil && !w.Expires.After(now)
	switch {
	case err == nil && expired: // the server's clock is behind, or it ignores expiry
		w.State = stateExpired
		return fault.New(fault.Unauthenticated, "the token expired at %s", w.Expires.UTC().Format(time.RFC3339))
	case err == nil:
		w.State = stateValid
	case errors.Is(err, login.ErrExpired), hasToken && f.Code == fault.Unauthenticated && expired:
		w.State = stateExpired
	case f.Code == fault.Unauthenticated && hasToken:
		w.State = stateRefused
	case f.Code == fault.Unauthenticated:
		w.State = stateNone
	case f.Code.Meaning().Exit == fault.Unreachable.Meaning().Exit:
		w.State = stateUnreachable
	default:
		w.State = stateUnreachable
		return fault.New(fault.Unreachable, "%s could not verify the token: %s", w.Instance, f.Message).WithCause(err)
	}
	return err
}

func printIdentity(a *cmdutil.App, o whoamiOptions, w *identity) error {
	if o.role != "" {
		has := slices.Contains(w.Roles, o.role)
		w.HasRole = &has
	}
	if o.platformJSON {
		return a.Print(cmdutil.FormatJSON, w.platformShape(), nil, nil)
	}
	return a.Print(o.output, w, ui.NonEmpty(cmp.Or(w.User, w.Subject)), func() { printIdentityTable(a, w, o.role) })
}

func printIdentityTable(a *cmdutil.App, w *identity, role string) {
	var t ui.Table
	stateRole := ui.Bad
	if w.State == stateValid {
		stateRole = ui.Good
	}
	t.Row("state", ui.Style(stateRole, w.State))

	user := w.User
	if w.Name != "" && w.Name != user {
		user = strings.TrimSpace(user + " (" + w.Name + ")")
	}
	t.Field("user", user)
	t.Field("instance", w.Instance)

	t.Field("from", map[string]string{
		"ZAE_TOKEN": "ZAE_TOKEN",
		"keyring":   "the session in the system keyring",
		"file":      "the session in " + w.File,
	}[w.Source])

	t.Field("issuer", w.Issuer)
	t.Field("client", w.Client)
	t.Field("roles", strings.Join(w.Roles, ", "))
	if w.Viewer {
		t.Field("admin", "no (a viewer: cannot make changes or read values)")
	} else if w.Admin != nil {
		t.Field("admin", map[bool]string{true: "yes", false: "no (cannot manage addons)"}[*w.Admin])
	}

	t.Field("only for", strings.Join(w.Addons, ", "))
	if w.HasRole != nil {
		t.Field("role "+role, map[bool]string{true: "yes", false: "no"}[*w.HasRole])
	}

	t.Field("expires", w.expiry(a.Out, a.Process.Now()))
	t.Print(a.Out)
}

func (w *identity) expiry(p *ui.Printer, now time.Time) string {
	if w.Expires == nil {
		return ""
	}
	text := cmdutil.FormatUntil(p, *w.Expires, now)
	if p.Width > 0 && w.Expires.Before(now) {
		text = now.Sub(*w.Expires).Round(time.Second).String() + " ago"
	}
	if w.Renewed && w.State == stateValid {
		text += " (renewed automatically)"
	}
	return text
}
