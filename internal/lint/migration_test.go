package lint_test

import (
	"slices"
	"testing"

	"zaentrum.io/zae/internal/lint"
)

func TestCheck_SuggestsThePreUpgradeHook(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	for metadata, want := range map[string][]string{
		`name: setup`:     nil,
		`name: migration`: {"migration-order"},
		`name: migrate, annotations: {helm.sh/hook: post-upgrade}`:                          {"hook", "migration-order"},
		`name: migrate, annotations: {helm.sh/hook: "pre-install, pre-upgrade"}`:            nil,
		`name: migrate, annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-weight: "1"}`: {"helm-annotation"},
		`name: migrate, annotations: {zaentrum.io/schedule: "0 1 * * *"}`:                   nil,
	} {
		job := "{apiVersion: batch/v1, kind: Job, metadata: {" + metadata + "}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}"
		rep := check(t, pool, lint.Source{Archive: withFiles(t, "tiny", map[string]string{"templates/job.yaml": job})}, lint.Options{})
		got := slices.DeleteFunc([]string{"helm-annotation", "hook", "migration-order"}, func(rule string) bool { return len(findingsOf(rep, rule)) == 0 })
		if !slices.Equal(got, want) {
			t.Errorf("%s: got the rules %q, want %q", metadata, got, want)
		}
	}
}
