package addon_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// In this wrapped chart, "setup" is an install hook, and only an upgrade renders the migration and its ConfigMap.
var separateHooks = hookJob("post-install") + `{{- if .Release.IsUpgrade }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: script}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: "example/migrate:1", envFrom: [{configMapRef: {name: script}}]}]
{{- end }}
`

func TestUpgradeHooks_FollowAHealthyRevision(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	hasMigration := func() bool { return h.exists(&batchv1.Job{}, "migrate") }
	h.pushWrapper(separateHooks)
	h.create(h.wrapper(), v1alpha1.PhaseReady)

	failed := h.finishJob(batchv1.JobFailed)
	h.setTitle("two")
	setup := h.waitNewJob(failed)
	h.finishJob(batchv1.JobComplete)
	h.stop()
	h.start()
	h.waitReconciled("jobs")
	if hasMigration() || h.jobUID() != setup {
		t.Fatal("a revision that was rendered as an install has changed its Jobs")
	}

	h.setTitle("three")
	h.waitMessage("jobs", v1alpha1.PhaseInstalling, "pre-upgrade Job/migrate")
	h.waitReconciled("jobs")
	if !hasMigration() || !h.exists(&corev1.ConfigMap{}, "script") || h.jobUID() != setup {
		t.Fatalf("the upgrade has the Jobs %+v, want the migration with its ConfigMap, and no new install hook", h.getAddon("jobs").Status.Jobs)
	}

	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Values = rawValues(`{"title":"two"}`)
		a.Annotations[v1alpha1.AnnotationRollback] = "4:2"
	})
	h.waitPhase("jobs", v1alpha1.PhaseReady)
	h.waitReconciled("jobs")
	if hasMigration() || h.jobUID() != setup {
		t.Errorf("the rollback has the Jobs %+v, want those of its revision", h.getAddon("jobs").Status.Jobs)
	}
}
