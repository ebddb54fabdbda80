package auth

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/session"
)

func NewWhoami(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "whoami",
		Short: "show who is signed in to the instance",
		Long: `Show who is signed in to the instance, by what, with which roles and until when. The instance is asked
whether it believes it.

Exit status: 0 valid; 5 expired, refused or none, which the state tells apart; 4 the instance or the
issuer did not answer.`,
		Example: `  zae whoami
  zae whoami -o json`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runWhoami(ctx, a, out) }),
	}
	out.Register(cmd.Flags())
	return cmd
}

// The states of a bearer.
const (
	stateValid       = "valid"
	stateExpired     = "expired"     // its time is over, or the issuer ended the session
	stateRefused     = "refused"     // the instance does not believe it, for another reason
	stateNone        = "none"        // there is none
	stateUnreachable = "unreachable" // nobody could say
)

// identity is the document of whoami. What is of the token is as the token says.
type identity struct {
	State    string `json:"state"`
	Instance string `json:"instance"`
	// Source is ZAE_TOKEN, keyring or file.
	Source string `json:"source,omitempty"`
	// File is the file that the session is in.
	File    string   `json:"file,omitempty"`
	User    string   `json:"user,omitempty"`
	Name    string   `json:"name,omitempty"`
	Subject string   `json:"subject,omitempty"`
	Issuer  string   `json:"issuer,omitempty"`
	Client  string   `json:"client,omitempty"`
	Roles   []string `json:"roles,omitempty"`
	// Admin tells whether the instance lets it administer; there only when the instance said so.
	Admin   *bool      `json:"admin,omitempty"`
	Expires *time.Time `json:"expires,omitempty"`
	// Renewed tells that the token is renewed before it expires.
	Renewed bool `json:"renewed,omitempty"`
}

func runWhoami(ctx context.Context, a *cmdutil.App, out cmdutil.Format) error {
	i, err := a.Instance()
	if err != nil {
		return err
	}
	who := identity{Instance: i.String()}
	token, err := findToken(ctx, a, i, &who)
	if err == nil {
		a.Err.Redactor.Add(token)
		who.setClaims(token)
		var admin bool
		if admin, err = verifyToken(ctx, a, i, token); err == nil {
			who.Admin = &admin
		}
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if fault.CodeOf(err) == fault.Usage { // of the settings: nobody was asked
		return err
	}
	verdict := who.setState(err, token != "", a.Process.Now())
	if err := printIdentity(a, out, &who); err != nil {
		return err
	}
	return verdict
}

// findToken finds the bearer and where it is from.
func findToken(ctx context.Context, a *cmdutil.App, i client.Instance, who *identity) (string, error) {
	if token := a.Token(); token != "" {
		who.Source = "ZAE_TOKEN"
		return token, cmdutil.CheckEnvToken(token)
	}
	b, err := a.Sessions()
	if err != nil {
		return "", err
	}
	token, err := cmdutil.SessionToken(ctx, b, i)
	// Afterwards: a session that has ended is not there any more, and one that was renewed may have moved.
	if one, ok, ferr := b.Store.Of(i.String()); ferr == nil && ok {
		who.Source, who.Renewed = "keyring", true
		if at := b.Store.Place(one); at.File != "" {
			who.Source, who.File, who.Renewed = "file", at.File, one.RefreshToken != ""
		}
		who.Issuer, who.Client = one.Issuer, one.ClientID
		if !one.Expiry.IsZero() {
			who.Expires = &one.Expiry
		}
	}
	return token, err
}

// setClaims takes over what a token says of itself.
func (w *identity) setClaims(token string) {
	c, ok := session.Read(token)
	if !ok {
		return
	}
	w.User, w.Name, w.Subject, w.Issuer, w.Client = c.User, c.Name, c.Subject, c.Issuer, c.Client
	w.Roles = slices.Sorted(slices.Values(c.Roles))
	if !c.Expires.IsZero() {
		w.Expires = &c.Expires
	}
}

// setState sets the state by what came of asking, given says with a token. The error that is left has the exit status of the
// state.
func (w *identity) setState(err error, given bool, now time.Time) error {
	f := fault.From(err)
	over := w.Expires != nil && !w.Expires.After(now)
	switch {
	case err == nil && over: // the instance's clock is behind, or it does not look
		w.State = stateExpired
		return fault.New(fault.NoBearer, "the token ended at %s", w.Expires.UTC().Format(time.RFC3339))
	case err == nil:
		w.State = stateValid
	case errors.Is(err, session.ErrEnded), given && f.Code == fault.NoBearer && over:
		w.State = stateExpired
	case f.Code == fault.NoBearer && given:
		w.State = stateRefused
	case f.Code == fault.NoBearer:
		w.State = stateNone
	case f.Code.Means().Exit == fault.Unreachable.Means().Exit:
		w.State = stateUnreachable
	default:
		w.State = stateUnreachable
		return fault.New(fault.Unreachable, "%s did not say whether it believes the token: %s", w.Instance, f.Message).Because(err)
	}
	return err
}

func printIdentity(a *cmdutil.App, out cmdutil.Format, w *identity) error {
	return a.Print(out, w, ui.NonEmpty(cmp.Or(w.User, w.Subject)), func() { printIdentityTable(a, w) })
}

func printIdentityTable(a *cmdutil.App, w *identity) {
	var t ui.Table
	line := func(what, text string) {
		if text != "" {
			t.Row(what, text)
		}
	}
	stateRole := ui.Bad
	if w.State == stateValid {
		stateRole = ui.Good
	}
	t.Row("state", ui.Style(stateRole, w.State))
	user := w.User
	if w.Name != "" {
		user = strings.TrimSpace(user + " (" + w.Name + ")")
	}
	line("user", user)
	line("instance", w.Instance)
	line("from", map[string]string{
		"ZAE_TOKEN": "ZAE_TOKEN", "keyring": "the session in the system keyring", "file": "the session in " + w.File,
	}[w.Source])
	line("issuer", w.Issuer)
	line("client", w.Client)
	line("roles", strings.Join(w.Roles, ", "))
	if w.Admin != nil {
		line("admin", map[bool]string{true: "yes", false: "no: this instance lets it change no addons"}[*w.Admin])
	}
	line("expires", w.expiry(a.Out, a.Process.Now()))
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
		text += ", and is renewed before"
	}
	return text
}
