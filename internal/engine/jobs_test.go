package engine

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply/applytest"
	"zaentrum.io/zae/internal/engine/decorate"
	"zaentrum.io/zae/internal/manifest"
)

func TestWhichJobsRest(t *testing.T) {
	m := applytest.Options(applytest.Owner)
	rendered := applytest.Parse(t, applytest.Job+"---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: setup}}")
	run := decorate.RunID(rendered[0], m)
	over := func(state v1alpha1.JobState, run string) []v1alpha1.JobRun {
		return []v1alpha1.JobRun{{Name: "setup", State: state, Run: run}}
	}
	live := func(leaving, status string) manifest.Set {
		return applytest.Parse(t, "{apiVersion: batch/v1, kind: Job, metadata: {name: setup, "+leaving+"annotations: {zaentrum.io/run: "+run+"}}, status: {"+status+"}}")
	}
	const complete = `conditions: [{type: Complete, status: "True"}]`
	const gaveUp = `conditions: [{type: Failed, status: "True"}]`
	const leaving = "deletionTimestamp: '2026-01-01T00:00:00Z', "
	for name, tc := range map[string]struct {
		before []v1alpha1.JobRun
		owned  manifest.Set
		rests  bool
	}{
		"nothing is known of it":               {nil, nil, false},
		"it ran and is gone":                   {over(v1alpha1.JobComplete, run), nil, true},
		"it failed and is gone":                {over(v1alpha1.JobFailed, run), nil, true},
		"it was at work and is gone":           {over(v1alpha1.JobRunning, run), nil, false},
		"it waited":                            {over(v1alpha1.JobWaiting, ""), nil, false},
		"it ran as something else":             {over(v1alpha1.JobComplete, "another"), nil, false},
		"it ran and is there":                  {over(v1alpha1.JobComplete, run), live("", complete), false},
		"it ran and is going":                  {over(v1alpha1.JobComplete, run), live(leaving, complete), true},
		"it ran, is going, and nobody noticed": {nil, live(leaving, complete), true},
		"it failed, is going, nobody noticed":  {nil, live(leaving, gaveUp), true},
		"it is at work and going":              {nil, live(leaving, "active: 1"), false},
	} {
		got := skippedJobs(rendered, m, tc.before, tc.owned)
		if rests := slices.Equal(got, rendered[:1].IDs()); rests != tc.rests || len(got) > 1 {
			t.Errorf("%s: %v", name, got)
		}
	}
	changed := applytest.Parse(t, strings.Replace(applytest.Job, "setup:1", "setup:2", 1))
	if got := skippedJobs(changed, m, nil, live(leaving, complete)); len(got) > 0 {
		t.Errorf("it ran as something else and is going: %v", got)
	}
}

func TestCurrentRuns_DropsRunsOfChangedJobs(t *testing.T) {
	c := &Converged{Previewed: &Previewed{Checked: &Checked{Objects: applytest.Parse(t, applytest.Job)}}}
	runs := []v1alpha1.JobRun{{Run: "old"}, {Run: decorate.RunID(c.Objects[0], Marks(applytest.Owner, "", ""))}}
	if d := cmp.Diff(runs[1:], c.currentRuns(Request{Jobs: runs}, applytest.Owner)); d != "" {
		t.Error(d)
	}
}
