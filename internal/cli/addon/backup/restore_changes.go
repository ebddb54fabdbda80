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
		if plan.From != "" {
			t.Row("copies", "the files and rows of "+plan.From+", and runs the Jobs again")
		} else {
			t.Row("restores", "the generated values, and runs the Jobs again")
		}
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

	secrets := strings.Join(plan.Secrets, ", ")
	switch {
	case plan.SecretsChoice == v1alpha1.SecretsKept:
		t.Row(ui.Style(ui.Changed, "keeps"), "the current "+secretsQuestionOf(plan).subject+": "+secrets)
	case plan.SecretsChoice == v1alpha1.SecretsRestored && plan.From != "":
		t.Row(ui.Style(ui.Bad, "copies"), "the generated values: "+secrets)
	case plan.SecretsChoice != "":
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

// secretsQuestion is the wording of the choice between the current secrets and the backup's.
type secretsQuestion struct{ subject, label, risk, hint string }

func secretsQuestionOf(plan *v1alpha1.RestorePlan) secretsQuestion {
	if plan.From != "" {
		return secretsQuestion{
			subject: "generated values",
			label:   "Generated values to use:",
			risk:    "With the backup's generated values, the copy could forge the sessions of " + plan.From + ". Without them, it cannot read encrypted data.",
			hint:    "to keep the current generated values, pass --keep-secrets; to copy those of " + plan.From + ", pass --keep-secrets=false",
		}
	}
	return secretsQuestion{
		subject: "secrets",
		label:   "Secrets to use:",
		risk:    "The backup's secrets may have leaked, but its data may need them.",
		hint:    "to keep the current secrets, pass --keep-secrets; to use the backup's, pass --keep-secrets=false",
	}
}

// chooseSecrets asks whether to keep the current secrets. Neither answer is safe, so --yes does not choose one.
func (r *restorer) chooseSecrets(ctx context.Context, plan *v1alpha1.RestorePlan) (keep bool, _ error) {
	question := secretsQuestionOf(plan)
	if r.o.Yes {
		return false, fault.New(fault.Refused, "nothing was restored, because these %s differ from the backup's: %s", question.subject, fault.JoinFirst(plan.Secrets)).
			WithHint("%s", question.hint)
	}
	r.a.Err.Wrapped("", question.risk)
	choice, err := r.a.Prompter().Choose(ctx, prompt.Question{Label: question.label}, []string{"current", "backup"})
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
