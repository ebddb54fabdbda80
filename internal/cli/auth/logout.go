package auth

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/session"
)

func NewLogout(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "logout",
		Short: "forget the stored session of an instance",
		Long: `Forget the stored session of an instance. The issuer is told where it can be, so that the session ends
there as well.`,
		Example: `  zae logout
  zae logout --url https://media.example.org`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runLogout(ctx, a, out) }),
	}
	out.Register(cmd.Flags())
	return cmd
}

// logoutResult is the document of a sign-out.
type logoutResult struct {
	Instance string `json:"instance"`
	// SignedOut tells that there was a session.
	SignedOut bool `json:"signedOut"`
	// IssuerTold tells that the issuer knows that it is over.
	IssuerTold bool `json:"issuerTold"`
}

// revokeTimeout bounds how long the issuer is waited for: the session is forgotten in any case.
const revokeTimeout = 10 * time.Second

func runLogout(ctx context.Context, a *cmdutil.App, out cmdutil.Format) error {
	i, err := a.Instance()
	if err != nil {
		return err
	}
	b, err := a.Sessions()
	if err != nil {
		return err
	}
	gone, err := b.Store.Forget(ctx, i.String())
	if err != nil {
		return err
	}
	doc := logoutResult{Instance: i.String(), SignedOut: len(gone) > 0, IssuerTold: len(gone) > 0}
	for _, s := range gone {
		doc.IssuerTold = revoke(ctx, a, b, s) && doc.IssuerTold
	}
	if len(gone) == 0 {
		a.Err.Printf("there was no session of %s\n", i)
	} else {
		a.Err.Printf("signed out of %s\n", i)
	}
	if a.Token() != "" {
		a.Err.Printf("note: ZAE_TOKEN is set, and commands go on using it\n")
	}
	return a.Print(out, doc, []string{doc.Instance}, func() {})
}

// revoke tells the issuer that a session is over, and the person when that is not possible. It is true when the issuer knows.
func revoke(ctx context.Context, a *cmdutil.App, b session.Bearers, s session.Session) bool {
	if s.RefreshToken == "" && s.AccessToken == "" {
		return false // the keyring had lost it
	}
	ctx, cancel := context.WithTimeout(ctx, revokeTimeout)
	defer cancel()
	p, err := session.Discover(ctx, b.Web, s.Issuer, s.ClientID)
	if err == nil && !p.Revokes() {
		a.Err.Printf("note: the session is forgotten here; the issuer %s cannot be told, and ends it by itself in time\n", s.Issuer)
		return false
	}
	if err == nil {
		err = p.Revoke(ctx, s)
	}
	if err != nil {
		a.Err.Printf("note: the session is forgotten here, and the issuer could not be told: %s\n", err)
	}
	return err == nil
}
