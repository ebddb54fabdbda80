package auth

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/session"
)

// NewLogout returns the zae logout command.
func NewLogout(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "logout",
		Short: "sign out of a server",
		Long:  `Delete the stored session for a server, and revoke it at the issuer if possible.`,
		Example: `  zae logout
  zae logout --url https://media.example.org`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runLogout(ctx, a, out) }),
	}
	out.Register(cmd.Flags())
	return cmd
}

// logoutResult is the -o output of zae logout.
type logoutResult struct {
	Instance string `json:"instance"`
	// SignedOut is true if a session existed.
	SignedOut bool `json:"signedOut"`
	// IssuerTold is true if the session was revoked.
	IssuerTold bool `json:"issuerTold"`
}

// revokeTimeout limits the wait for the issuer. The local session is deleted regardless.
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
	removed, err := b.Store.Delete(ctx, i.String())
	if err != nil {
		return err
	}
	doc := logoutResult{Instance: i.String(), SignedOut: len(removed) > 0, IssuerTold: len(removed) > 0}
	for _, s := range removed {
		doc.IssuerTold = revoke(ctx, a, b, s) && doc.IssuerTold
	}
	if len(removed) == 0 {
		a.Err.Printf("not signed in to %s\n", i)
	} else {
		a.Err.Printf("signed out of %s\n", i)
	}
	if a.Token() != "" {
		a.Err.Printf("note: ZAE_TOKEN is set and will still be used\n")
	}
	return a.Print(out, doc, []string{doc.Instance}, func() {})
}

// revoke revokes a session at the issuer. On failure it prints a note and returns false.
func revoke(ctx context.Context, a *cmdutil.App, b session.TokenSource, s session.Session) bool {
	if s.RefreshToken == "" && s.AccessToken == "" {
		return false // the keyring entry is missing
	}
	ctx, cancel := context.WithTimeout(ctx, revokeTimeout)
	defer cancel()
	p, err := session.Discover(ctx, b.HTTP, s.Issuer, s.ClientID)
	if err == nil && !p.SupportsRevocation() {
		a.Err.Printf("note: session deleted locally; issuer %s does not support revocation, so it remains valid until it expires\n", s.Issuer)
		return false
	}
	if err == nil {
		err = p.Revoke(ctx, s)
	}
	if err != nil {
		a.Err.Printf("note: session deleted locally but not revoked at the issuer: %s\n", err)
	}
	return err == nil
}
