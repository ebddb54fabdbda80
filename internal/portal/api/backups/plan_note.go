package backups

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// describePlan summarizes a restore for the audit log. It names values and secrets, and never quotes them.
func describePlan(plan *v1alpha1.RestorePlan) string {
	parts := []string{"backup " + plan.Backup.ID}
	secrets := "the secrets"
	if plan.From != "" {
		parts = append(parts, "copied from "+plan.From)
		secrets = "the generated values"
	}
	if plan.DataOnly {
		parts = append(parts, "only the data")
	}
	add := func(label string, items []string) {
		if len(items) > 0 {
			parts = append(parts, label+" "+strings.Join(items, ", "))
		}
	}
	add("replaces", plan.Replaces)
	add("deletes", plan.Deletes)

	if plan.SecretsChoice == v1alpha1.SecretsKept {
		add("keeps "+secrets, plan.Secrets)
	}
	if plan.SecretsChoice == v1alpha1.SecretsRestored {
		add("restores "+secrets, plan.Secrets)
	}

	var images []string
	for _, image := range plan.Images {
		if !slices.Contains(images, image.To) {
			images = append(images, image.To)
		}
	}
	add("restores the images", images)
	add("restores the values", plan.Values)
	return strings.Join(parts, ", ")
}
