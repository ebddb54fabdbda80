package service

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func newBackups(a *cmdutil.App) *cobra.Command {
	var output cmdutil.Format
	var bucket servicesv1.ObjectStorage
	cmd := &cobra.Command{
		Use:   "backups [KIND/NAME]",
		Short: "list backups",
		Long: `List the archives of all postgres services, including deleted ones. An archive holds the backups and
the WAL of one database. With a service's name, also list the backups in its archives.

With --destination, list the archives in a bucket instead, for example after the loss of the cluster.
This needs no server, and takes the credentials from the AWS CLI's environment variables.

To restore, pass a service or an archive to zae service create --restore.`,
		Example: `  zae service backups
  zae service backups postgres/main -o json`,
		Args: cmdutil.OptionalArg("KIND/NAME"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runBackups(ctx, a, args, bucket, output) }),
	}
	output.Register(cmd.Flags())
	cmd.Flags().StringVar(&bucket.Destination, "destination", "", "list the archives at this `URL`, such as s3://bucket/path")
	cmd.Flags().StringVar(&bucket.Endpoint, "endpoint", "", "`URL` of the S3 server for --destination (default Amazon S3)")
	return cmd
}

func runBackups(ctx context.Context, a *cmdutil.App, args []string, bucket servicesv1.ObjectStorage, output cmdutil.Format) (err error) {
	var ref servicesv1.Ref
	if len(args) > 0 {
		if ref, err = servicesv1.ParseRef(args[0]); err != nil {
			return cmdutil.UsageError(err)
		}
		if ref.Kind != servicesv1.KindPostgres {
			return fault.New(fault.Usage, "zae only backs up postgres services")
		}
	}

	if bucket != (servicesv1.ObjectStorage{}) {
		return listBucket(ctx, a, bucket, ref.Name, output)
	}

	got, err := cmdutil.Fetch(ctx, a, cmdutil.ByName((*client.Client).Backups, ref.Name))
	if err != nil {
		return err
	}

	archives := got.Doc.Archives
	return a.Print(output, got.Raw, cmdutil.Names(archives, func(a apitype.BackupArchive) string { return a.Name }), func() {
		if len(archives) == 0 {
			a.Err.Printf("no backups found; to enable them: zae service update postgres/%s --backup-destination s3://BUCKET --backup-secret SECRET\n", cmp.Or(ref.Name, "NAME"))
			a.Err.Printf("to list those of another cluster: zae service backups --destination s3://BUCKET\n")
			return
		}
		printArchives(a, archives)
		if ref.Name != "" {
			a.Out.Printf("\n")
			printBackups(a.Out, archives)
		}
	})
}

func printArchives(a *cmdutil.App, archives []apitype.BackupArchive) {
	var t ui.Table
	t.Header("ARCHIVE", "SERVICE", "LAST BACKUP", "FROM", "UNTIL", "DESTINATION")
	for _, archive := range archives {
		s := archive.Status
		t.Row(archive.Name, "postgres/"+archive.Spec.Service, ui.OrDash(a.Since(s.LastSuccessfulAt)),
			timeText(s.FirstRecoverableAt), timeText(s.ClosedAt), archive.Spec.Destination)
	}
	t.Print(a.Out)
}

var backupRoles = map[servicesv1.BackupPhase]ui.Role{
	servicesv1.BackupPending:   ui.Changed,
	servicesv1.BackupRunning:   ui.Changed,
	servicesv1.BackupCompleted: ui.Good,
	servicesv1.BackupFailed:    ui.Bad,
}

func printBackups(p *ui.Printer, archives []apitype.BackupArchive) {
	var t ui.Table
	t.Header("BACKUP", "PHASE", "STARTED", "COMPLETED", "MESSAGE")
	for _, archive := range archives {
		for _, run := range archive.Status.Backups {
			t.Row(run.Name, ui.Style(backupRoles[run.Phase], string(run.Phase)), timeText(&run.StartedAt), timeText(run.CompletedAt),
				ui.Advice(ui.OrDash(run.Message)))
		}
	}
	t.Print(p)
}

// timeText formats a time as --restore-time accepts it.
func timeText(t *metav1.Time) string {
	if t.IsZero() {
		return ui.OrDash("")
	}
	return t.UTC().Format(time.RFC3339)
}

// restoreText returns the archive that a service was restored from and the time that it reached, or "".
func restoreText(s apitype.Service) string {
	if r := s.Status.Restore; r != nil && r.CompletedAt != nil && r.Archive != "" {
		return serviceplan.DescribeRestore(r)
	}
	return ""
}
