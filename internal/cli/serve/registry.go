package serve

import (
	"context"
	"errors"
	"os"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/portal/store"
)

// NewRegistry returns the zae registry command.
func NewRegistry(a *cmdutil.App) *cobra.Command {
	cmd := cmdutil.Group(&cobra.Command{
		Use:   "registry COMMAND",
		Short: "manage the API server's database",
		Long: `Manage the database in which zae serve-api stores addon registrations. These commands open the
database directly, and use neither the zae server nor your kubeconfig.`,
		Example: `  zae registry copy /var/lib/zae/registry.db backup.db`,
	})
	cmd.AddCommand(newRegistryCopy(a))
	return cmd
}

func newRegistryCopy(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	var serviceUID, errorFile string
	cmd := &cobra.Command{
		Use:   "copy FROM TO",
		Short: "copy the database to an empty one",
		Long: `Copy the database to an empty one, as a backup or to migrate between SQLite and PostgreSQL. FROM and
TO are SQLite file paths or postgres://USER@HOST:5432/NAME; put passwords in PGPASSWORD or
PGPASSFILE. FROM may be in use or read-only: the copy is a consistent snapshot. Sessions, API tokens
and the passwords that users created for their clients are not copied.`,
		Example: `  zae registry copy /var/lib/zae/registry.db backup.db
  zae registry copy /var/lib/zae/registry.db postgres://zae@db:5432/zae`,
		Args: cmdutil.ExactArgs("FROM", "TO"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error {
			from := resolveDatabase(a, args[0])
			to := resolveDatabase(a, args[1])
			if serviceUID != "" {
				return moveDatabase(ctx, a, from, to, serviceUID, errorFile)
			}

			tokens, err := store.UncopiedTokens(ctx, from)
			if err != nil {
				return err
			}

			rows, err := store.Copy(ctx, from, to)
			if err != nil {
				return err
			}
			a.Err.Printf("copied %d rows; sessions and the passwords of other clients are not copied\n", rows)

			for _, token := range tokens {
				a.Err.Warnf("API token %q is not copied; create it again", token.Name)
			}
			return a.Print(out, map[string]int{"rows": rows}, nil, func() {})
		}),
	}

	flags := cmd.Flags()
	out.Register(flags)
	flags.StringVar(&serviceUID, "move-to", "", "move everything to the service with this `UID`, and retire FROM")
	flags.StringVar(&errorFile, "error-file", "", "also write the error of a move to `FILE`")
	_ = flags.MarkHidden("move-to") // both are for the Job of zae install
	_ = flags.MarkHidden("error-file")
	cmd.MarkFlagsRequiredTogether("move-to", "error-file")
	return cmd
}

func moveDatabase(ctx context.Context, a *cmdutil.App, from, to, serviceUID, errorFile string) error {
	rows, err := store.Move(ctx, from, to, serviceUID)
	if err != nil { // the store's errors contain no password and no row
		return errors.Join(err, os.WriteFile(errorFile, []byte(err.Error()), 0o600))
	}
	a.Err.Printf("moved %d rows\n", rows)
	return nil
}
