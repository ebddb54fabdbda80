package preupgrade

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestNext(t *testing.T) {
	const (
		waiting   = v1alpha1.JobWaiting
		running   = v1alpha1.JobRunning
		suspended = v1alpha1.JobSuspended
		complete  = v1alpha1.JobComplete
		failed    = v1alpha1.JobFailed
	)
	type jobs = []v1alpha1.JobState
	for name, tc := range map[string]struct {
		started    bool
		jobs       jobs
		deployment deployment
		want       Action
	}{
		"a new change":                      {false, jobs{waiting}, deployment{hasPods: true}, AwaitJobs},
		"the old version is starting":       {false, jobs{waiting}, deployment{starting: true, hasPods: true}, AwaitStart},
		"it restarts during the Job":        {true, jobs{running}, deployment{starting: true, hasPods: true}, AwaitJobs},
		"it is starting, but has to stop":   {false, jobs{waiting}, deployment{starting: true, exclusive: true, hasPods: true}, AwaitStop},
		"its pod still has the PVC":         {true, jobs{waiting}, deployment{exclusive: true, hasPods: true}, AwaitStop},
		"it has stopped":                    {true, jobs{waiting}, deployment{exclusive: true}, AwaitJobs},
		"one of two Jobs has completed":     {true, jobs{complete, running}, deployment{}, AwaitJobs},
		"one has failed, and one runs":      {true, jobs{failed, running}, deployment{exclusive: true}, AwaitJobs},
		"one has failed, and none runs":     {true, jobs{failed, complete}, deployment{exclusive: true}, Hold},
		"a user has suspended the Job":      {true, jobs{suspended}, deployment{}, AwaitJobs},
		"all have completed":                {true, jobs{complete, complete}, deployment{exclusive: true}, Release},
		"the change does not rerun the Job": {false, jobs{complete}, deployment{starting: true}, Release},
	} {
		if got := next(state{tc.started, tc.jobs, []deployment{tc.deployment}}); got != tc.want {
			t.Errorf("%s: got action %d, want %d", name, got, tc.want)
		}
	}
}
