package backup

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

// valueDatabaseService names the service that holds zae's own database, which a new cluster does not have.
const valueDatabaseService = "postgresql.service"

// printRecovery lists what returns of another installation, once for all of its addons.
func (r *restorer) printRecovery(p *ui.Printer, plan *v1alpha1.RestorePlan) {
	recovery := plan.Recovery
	installation := plan.Backup.Installation
	if recovery == nil || r.described[installation] {
		return
	}
	r.described[installation] = true
	p.Printf("recovering installation %s:\n", installation)
	t := ui.Table{Indent: "  "}
	if recovery.UsersSavedAt != nil {
		t.Row("restores", "users and blocks, saved "+r.a.Since(recovery.UsersSavedAt))
	}
	for _, name := range recovery.Secrets {
		t.Row("creates", "Secret "+name)
	}
	t.Field("values to apply", strings.Join(recovery.Values, ", "))
	alreadySet, clusterSpecific := splitSkipped(recovery.SkippedValues)
	if len(alreadySet) > 0 {
		t.Row("values skipped", strings.Join(alreadySet, ", ")+" (already set)")
	}
	if len(clusterSpecific) > 0 {
		t.Row("values to review", strings.Join(clusterSpecific, ", ")+" (specific to the old cluster; set those that this one needs)")
	}
	t.Field("not backed up", strings.Join(recovery.LeftOut, ", "))
	t.Print(p)
}

// splitSkipped separates the skipped values that need nothing from those that an admin may have to set again. The plan does
// not say whether a service holds zae's database, so a skipped value of that database is always one to review.
func splitSkipped(paths []string) (alreadySet, clusterSpecific []string) {
	for _, path := range paths {
		if operation.IsClusterValue(path, true) {
			clusterSpecific = append(clusterSpecific, path)
		} else {
			alreadySet = append(alreadySet, path)
		}
	}
	return alreadySet, clusterSpecific
}

// noteValues remembers the commands that apply an installation's values. An addon whose restore has failed may need them.
func (r *restorer) noteValues(task *apitype.BackupTask) {
	status := &task.Status
	if status.Plan != nil && status.Plan.Recovery != nil && slices.Contains(status.Plan.Recovery.SkippedValues, valueDatabaseService) {
		r.skippedDatabaseService = true
	}
	stored := status.Restore != nil && status.Restore.ValuesStored
	if !stored || status.Plan == nil || status.Plan.Recovery == nil {
		return
	}
	for _, command := range status.Plan.Recovery.Commands {
		if !slices.Contains(r.valuesCommands, command) {
			r.valuesCommands = append(r.valuesCommands, command)
		}
	}
}

// recallValues finds the command that an earlier recovery has left to run.
func (r *restorer) recallValues(ctx context.Context) {
	got, err := r.c.Problems(ctx)
	if err != nil { // it is only a reminder, and zae check has it too
		return
	}
	for _, p := range got.Doc.Problems {
		if p.Kind == apitype.KindValuesUnapplied && p.NeedsAction() {
			r.valuesCommands = append(r.valuesCommands, p.Next.Command)
		}
	}
}

func (r *restorer) printValuesCommands() {
	if len(r.valuesCommands) > 0 {
		r.a.Err.Printf("to apply the recovered values of zae, unless this is a drill:\n")
	}
	for _, command := range r.valuesCommands {
		r.a.Err.Printf("  %s\n", command)
	}
	if r.skippedDatabaseService {
		r.a.Err.Printf("to make zae highly available again, unless it already uses PostgreSQL:\n")
		r.a.Err.Printf("  zae service create postgres/zae --instances 2 --wait\n")
		r.a.Err.Printf("  zae install --set %s=zae\n", valueDatabaseService)
	}
}
