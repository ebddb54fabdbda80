package serve

import (
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/operator/backup"
)

func registerBackups(flags *pflag.FlagSet, o *backup.Options) {
	flags.StringVar(&o.Repository, "backup-repository", "", "back up addons to the restic `REPOSITORY`")
	flags.StringVar(&o.Secret, "backup-secret", "", "`NAME` of the Secret with restic's variables")
	flags.StringVar(&o.Schedule, "backup-schedule", "", "`CRON` expression for backups, in UTC")
	flags.StringVar(&o.Retention, "backup-retention", "30d", "`AGE` at which backups are deleted")
	flags.DurationVar(&o.MaxDowntime, "backup-max-downtime", 30*time.Minute, "maximum `DURATION` for which a backup stops an addon")
	flags.StringVar(&o.Image, "backup-image", "", "zae's `IMAGE`, for backup Jobs")
	flags.StringVar(&o.ResticImage, "backup-restic-image", "", "`IMAGE` with restic")
	flags.StringVar(&o.PostgresImage, "backup-postgres-image", "", "`IMAGE` with the tools for external PostgreSQL databases")
	flags.StringSliceVar(&o.PullSecrets, "backup-pull-secret", nil, "`NAME` of a pull Secret for these images")
}

// NewSeal returns the hidden command with which a backup Job prints its encrypted result.
func NewSeal(a *cmdutil.App) *cobra.Command {
	return &cobra.Command{Use: backup.SealCommand + " DIR", Hidden: true, Args: cobra.ExactArgs(1), RunE: func(_ *cobra.Command, args []string) error {
		sealed, err := backup.Seal(os.DirFS(args[0]), a.Env(backup.KeyVariable))
		if err == nil {
			_, err = fmt.Fprintln(a.Process.Stdout, sealed)
		}
		return err
	}}
}
