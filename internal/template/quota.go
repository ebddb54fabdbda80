package template

import (
	"fmt"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// WithQuotaAdvice extends the hint of a refusal by a quota that the same instance renders. The dry run checks an object
// against the live quota, so its refusal also blocks the write that would raise that quota.
func WithQuotaAdvice(r apply.Refusal, rendered []manifest.ID, sync templatesv1.SyncMode) apply.Refusal {
	quota := manifest.ID{APIVersion: "v1", Kind: "ResourceQuota", Namespace: r.ID.Namespace, Name: r.Quota}
	if r.Quota == "" || !slices.Contains(rendered, quota) {
		return r
	}

	advice := fmt.Sprintf("you can raise it first with kubectl edit resourcequota %s -n %s", quota.Name, quota.Namespace)
	if sync == templatesv1.SyncStrict { // the webhook would deny that edit
		advice = "raise it first, in a separate change of the Template or its parameters"
	}
	r.Hint += ", which this instance renders (" + advice + ")"
	return r
}
