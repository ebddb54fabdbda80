package backup

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/prompt"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/fault"
)

// addSpecRows adds what a restore does to the addon's chart, values and secrets.
func addSpecRows(t *ui.Table, plan *v1alpha1.RestorePlan) {
	version := plan.Backup.Version
	inputs := "values and secrets"
	if plan.SecretsChoice == v1alpha1.SecretsKept {
		inputs = "values"
	}
	switch {
	case plan.DataOnly:
		t.Row("restores", "the generated values, and runs the Jobs again")
		t.Row("keeps", "version "+plan.DeployedVersion+" with its values and secret inputs; the data is of version "+version)
	case plan.DeployedVersion == "":
		t.Row("installs", "version "+version+" with its "+inputs)
	case plan.DeployedVersion == version:
		t.Row("restores", "the "+inputs+" of version "+version)
	default:
		t.Row("restores", "version "+version+" with its "+inputs+", in place of "+plan.DeployedVersion)
	}

	var images []string
	for _, image := range plan.Images {
		if change := image.From + " → " + image.To; !slices.Contains(images, change) {
			images = append(images, change)
			t.Row(ui.Style(ui.Changed, "image"), change)
		}
	}
	if len(plan.Values) > 0 {
		t.Row(ui.Style(ui.Changed, "values"), strings.Join(plan.Values, ", "))
	}

	switch secrets := strings.Join(plan.Secrets, ", "); plan.SecretsChoice {
	case v1alpha1.SecretsKept:
		t.Row(ui.Style(ui.Changed, "keeps"), "the current secrets: "+secrets)
	case v1alpha1.SecretsRestored, v1alpha1.SecretsUndecided:
		t.Row(ui.Style(ui.Bad, "secrets"), secrets)
	}
}

func printAlerts(p *ui.Printer, plan *v1alpha1.RestorePlan) {
	var alerts []effect.Effect
	for _, a := range plan.Alerts {
		alerts = append(alerts, effect.Effect{Kind: effect.Warning, Alert: a.Alert, Message: a.Message, Confirm: true})
	}
	planview.PrintAlerts(p, alerts)
}

// suggestDataOnly names the alternative to a restore that also changes the addon's release.
func (r *restorer) suggestDataOnly(plan *v1alpha1.RestorePlan) {
	changesSpec := len(plan.Images)+len(plan.Values)+len(plan.Secrets) > 0 || plan.DeployedVersion != plan.Backup.Version
	hasAnswered := r.o.Request.KeepSecrets != nil || r.o.Request.Revision != 0
	if changesSpec && !hasAnswered && !plan.DataOnly && plan.DeployedVersion != "" {
		dataOnly := v1alpha1.BackupTaskSpec{Addon: r.o.Request.Addon, DataOnly: true}
		r.a.Err.Notef("to keep the deployed release and restore only the data: %s", operation.RestoreLike(dataOnly, plan.Backup.ID))
	}
}

const (
	secretsHint = "to keep the current secrets, pass --keep-secrets; to use the backup's, pass --keep-secrets=false"
	secretsRisk = "The backup's secrets may have leaked, but its data may need them."
)

// chooseSecrets asks whether to keep the current secrets. Neither answer is safe, so --yes does not choose one.
func (r *restorer) chooseSecrets(ctx context.Context, plan *v1alpha1.RestorePlan) (keep bool, _ error) {
	if r.o.Yes {
		return false, fault.New(fault.Refused, "nothing was restored, because these secrets differ from the backup's: %s", fault.JoinFirst(plan.Secrets)).
			WithHint(secretsHint)
	}
	r.a.Err.Wrapped("", secretsRisk)
	choice, err := r.a.Prompter().Choose(ctx, prompt.Question{Label: "Secrets to use:"}, []string{"current", "backup"})
	if err != nil {
		r.a.Err.Printf("nothing was restored\n")
		return false, err
	}
	return choice == 0, nil
}

// undoFlags returns the flags with which the restore of a safety backup undoes a plan.
func undoFlags(plan *v1alpha1.RestorePlan) string {
	if plan.DataOnly {
		return " --data-only"
	}
	if plan.SecretsChoice == v1alpha1.SecretsRestored {
		return " --keep-secrets=false"
	}
	return ""
}
