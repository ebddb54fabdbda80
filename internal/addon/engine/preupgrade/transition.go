// Package preupgrade orders an upgrade, so that its Jobs with the hook pre-upgrade complete before a serving Deployment
// changes. It sends no requests.
package preupgrade

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// An upgrade passes through these actions. The first two are skipped unless a Deployment needs them.
//
//	AwaitStart ──> AwaitStop ──> AwaitJobs ──> Release
//	                   ^             │
//	                   │             v
//	                   └─────────── Hold    (left by a rerun or a new change)

// Action is what an upgrade does next.
type Action int

// The actions.
const (
	// AwaitStart applies nothing, because the previous version is still starting, for example after a backup. Its pods must
	// not read the new ConfigMaps and Secrets.
	AwaitStart Action = iota
	// AwaitStop applies what the Jobs may need, and stops the Deployments that cannot run beside them.
	AwaitStop
	// AwaitJobs also creates the Jobs.
	AwaitJobs
	// Hold keeps the previous version running, because a Job has failed.
	Hold
	// Release applies everything.
	Release
)

// state is what the next action depends on.
type state struct {
	// started is set if objects of this change have been applied.
	started bool
	// jobs has the state of each Job's desired run. One that has not been created is JobWaiting.
	jobs []v1alpha1.JobState
	// deployments are the live ones that wait.
	deployments []deployment
}

type deployment struct {
	name string
	// exclusive is set if it has the strategy Recreate, and shares a PVC with a Job.
	exclusive bool
	// starting is set if it has no ready pod yet, and no problem. Its progress deadline ends that.
	starting bool
	hasPods  bool
}

// next is the transition function.
func next(s state) Action {
	incomplete := func(job v1alpha1.JobState) bool { return job != v1alpha1.JobComplete }
	active := func(job v1alpha1.JobState) bool { return incomplete(job) && job != v1alpha1.JobFailed }
	willServe := func(d deployment) bool { return d.starting && !d.exclusive }
	blocksJobs := func(d deployment) bool { return d.exclusive && d.hasPods }

	switch {
	case !slices.ContainsFunc(s.jobs, incomplete):
		return Release
	case !slices.ContainsFunc(s.jobs, active):
		return Hold
	case !s.started && slices.ContainsFunc(s.deployments, willServe):
		return AwaitStart
	case slices.ContainsFunc(s.deployments, blocksJobs):
		return AwaitStop
	}
	return AwaitJobs
}
