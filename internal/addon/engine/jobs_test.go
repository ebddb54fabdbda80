package engine

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestSkippedJobs(t *testing.T) {
	m := applytest.Options(applytest.Owner)
	rendered := applytest.Parse(t, applytest.Job+"---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: setup}}")
	run := decorate.RunID(rendered[0], m)
	over := func(state v1alpha1.JobState, run string) []v1alpha1.JobRun {
		return []v1alpha1.JobRun{{Name: "setup", State: state, Run: run}}
	}
	live := func(terminating, status string) manifest.Set {
		return applytest.Parse(t, "{apiVersion: batch/v1, kind: Job, metadata: {name: setup, "+terminating+"annotations: {zaentrum.io/run: "+run+"}}, status: {"+status+"}}")
	}
	const complete = `conditions: [{type: Complete, status: "True"}]`
	const backoffExceeded = `conditions: [{type: Failed, status: "True"}]`
	const terminating = "deletionTimestamp: '2026-01-01T00:00:00Z', "
	for name, tc := range map[string]struct {
		before  []v1alpha1.JobRun
		owned   manifest.Set
		skipped bool
	}{
		"nothing is known of it":                      {nil, nil, false},
		"it ran and is gone":                          {over(v1alpha1.JobComplete, run), nil, true},
		"it failed and is gone":                       {over(v1alpha1.JobFailed, run), nil, true},
		"deleted while running":                       {over(v1alpha1.JobRunning, run), nil, false},
		"it waited":                                   {over(v1alpha1.JobWaiting, ""), nil, false},
		"it ran with another spec":                    {over(v1alpha1.JobComplete, "another"), nil, false},
		"it ran and is there":                         {over(v1alpha1.JobComplete, run), live("", complete), false},
		"it ran and is terminating":                   {over(v1alpha1.JobComplete, run), live(terminating, complete), true},
		"it ran, is terminating, not yet recorded":    {nil, live(terminating, complete), true},
		"it failed, is terminating, not yet recorded": {nil, live(terminating, backoffExceeded), true},
		"terminating while running":                   {nil, live(terminating, "active: 1"), false},
	} {
		got := skippedJobs(rendered, m, tc.before, tc.owned)
		if skipped := slices.Equal(got, rendered[:1].IDs()); skipped != tc.skipped || len(got) > 1 {
			t.Errorf("%s: %v", name, got)
		}
	}
	changed := applytest.Parse(t, strings.Replace(applytest.Job, "setup:1", "setup:2", 1))
	if got := skippedJobs(changed, m, nil, live(terminating, complete)); len(got) > 0 {
		t.Errorf("it ran with another spec and is terminating: %v", got)
	}
}

func TestCurrentRuns_DropsRunsOfChangedJobs(t *testing.T) {
	c := &Converged{Previewed: &Previewed{Checked: &Checked{Objects: applytest.Parse(t, applytest.Job)}}}
	runs := []v1alpha1.JobRun{{Run: "old"}, {Run: decorate.RunID(c.Objects[0], Decoration(applytest.Owner, "", ""))}}
	if d := cmp.Diff(runs[1:], c.currentRuns(Request{Jobs: runs}, applytest.Owner)); d != "" {
		t.Error(d)
	}
}
