package addonbackup

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
)

func newList(a *cmdutil.App) *cobra.Command {
	var f Flags
	cmd := &cobra.Command{
		Use:   "backups [NAME]",
		Short: "list the backups of addons",
		Long: `List the backups in the installation's repository, newest first, including those of addons that are
not installed. This takes a few seconds, because a Job reads the repository.`,
		Example: `  zae addon backups
  zae addon backups example -o json`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			return cmdutil.AddonArg(cmd, args)
		},
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runList(ctx, a, strings.Join(args, ""), &f) }),
	}
	f.register(cmd.Flags(), 10*time.Minute)
	return cmd
}

func runList(ctx context.Context, a *cmdutil.App, name string, f *Flags) error {
	r, err := f.connect(ctx, a)
	if err != nil {
		return err
	}
	backups, err := r.list(ctx, name)
	if err != nil {
		return err
	}
	ids := cmdutil.Names(backups, func(b v1alpha1.Backup) string { return b.ID })
	return a.Print(f.Output, map[string]any{"backups": backups}, ids, func() {
		if len(backups) == 0 {
			a.Err.Printf("no backups found\n")
			return
		}
		var t ui.Table
		t.Header("ID", "ADDON", "TIME", "CAUSE", "VERSION", "SIZE", "DATA", "LEFT OUT")
		for _, b := range backups {
			t.Row(b.ID, b.Addon, a.Since(&b.Time), causeText(&b), ui.OrDash(b.Version), formatBytes(b.Bytes),
				ui.OrDash(strings.Join(b.Data, ", ")), ui.OrDash(strings.Join(b.LeftOut, ", ")))
		}
		t.Print(a.Out)
	})
}

// list returns the backups of an addon, or of all addons if name is empty. The result is not nil.
func (r *taskRunner) list(ctx context.Context, name string) ([]v1alpha1.Backup, error) {
	task, err := send(ctx, r, r.c.ListAddonBackups, name)
	if err != nil {
		return nil, err
	}
	defer r.discard(ctx, task)
	err = r.wait(ctx, task)
	r.printWarnings(task.Status.Warnings)
	return append([]v1alpha1.Backup{}, task.Status.Backups...), err
}

func causeText(b *v1alpha1.Backup) string {
	text := strings.ToLower(string(b.Cause))
	switch b.Cause {
	case v1alpha1.CauseUpgrade, v1alpha1.CauseDowngrade, v1alpha1.CauseRestore:
		text = "before " + text
	}
	if b.Live {
		text += ", live"
	}
	return text
}

func formatBytes(n int64) string {
	if n < 1024 {
		return fmt.Sprintf("%d B", n)
	}
	size, prefixes := float64(n)/1024, "KMGTPE"
	for size >= 1024 {
		size, prefixes = size/1024, prefixes[1:]
	}
	return fmt.Sprintf("%.1f %ciB", size, prefixes[0])
}
