package user

import (
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
)

func newSignOut(a *cmdutil.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "sign-out USER",
		Short: "end a person's sessions",
		Long: `End a person's sessions on all applications, in every browser. A browser that is still signed in at
the identity provider can start a new one; to prevent that, use zae user block. Their passwords for
other clients keep working until you run zae user revoke.`,
		Example: "  zae user sign-out dev\n  zae user sign-out dev --session 4a6b31517a30",
		Args:    cmdutil.ExactArgs("USER"),
	}
	var output cmdutil.Format
	output.Register(cmd.Flags())
	cmdutil.AcceptYes(cmd)
	session := cmd.Flags().String("session", "", "end only the session with this `ID`, as zae user show lists it")
	cmd.RunE = cmdutil.RunE(func(ctx context.Context, args []string) error {
		c, err := a.Connect(ctx)
		if err != nil {
			return err
		}
		if !cmd.Flags().Changed("session") {
			session = nil
		}
		got, err := c.EndUserSessions(ctx, args[0], session)
		if err != nil {
			return err
		}
		return a.Print(output, got.Doc, args, func() { a.Out.Printf("sessions ended: %d\n", got.Doc.Ended) })
	})
	return cmd
}

func newBlock(a *cmdutil.App) *cobra.Command {
	return setBlocked(a, true, &cobra.Command{
		Use:   "block USER",
		Short: "refuse a person everywhere",
		Long: `End a person's sessions, revoke their passwords, and refuse their sign-ins and tokens on all
applications and on zae's API, within six seconds. Keys that an application issued itself still
work on its public paths.`,
		Example: "  zae user block dev",
		Args:    cmdutil.ExactArgs("USER"),
	})
}

func newUnblock(a *cmdutil.App) *cobra.Command {
	return setBlocked(a, false, &cobra.Command{
		Use:     "unblock USER",
		Short:   "let a blocked person sign in again",
		Long:    "Let a blocked person sign in again, with the name that they had.",
		Example: "  zae user unblock dev",
		Args:    cmdutil.ExactArgs("USER"),
	})
}

func setBlocked(a *cmdutil.App, blocked bool, cmd *cobra.Command) *cobra.Command {
	var output cmdutil.Format
	output.Register(cmd.Flags())
	cmdutil.AcceptYes(cmd)
	cmd.RunE = cmdutil.RunE(func(ctx context.Context, args []string) error {
		c, err := a.Connect(ctx)
		if err != nil {
			return err
		}
		got, err := c.PatchUser(ctx, args[0], apitype.PatchUserRequest{Blocked: &blocked})
		if err != nil {
			return err
		}
		return a.Print(output, got.Doc, []string{got.Doc.ID}, func() { a.Out.Printf("%s is %sed\n", fullLabel(got.Doc), cmd.Name()) })
	})
	return cmd
}
