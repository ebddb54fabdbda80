package preupgrade

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Previous describes the addon that an upgrade changes.
type Previous struct {
	// Healthy is set if its latest revision has been healthy.
	Healthy bool
	// Progress is status.preUpgrade, which may be of an earlier change.
	Progress *v1alpha1.PreUpgrade
	// Restored is set if it is stopped, and a restore has replaced only its data. The Jobs then upgrade that data.
	Restored bool
}

// Upgrade is a change to a deployed addon, with the state of its objects.
type Upgrade struct {
	Previous Previous
	// Change identifies the chart and the values.
	Change        string
	Desired, Live manifest.Set
	// Primary is the name of the primary Service.
	Primary string
	// Jobs are the rendered pre-upgrade Jobs.
	Jobs       []Job
	Components []v1alpha1.Component
	Pods       []*corev1.Pod
}

// Job is a rendered Job with the state of its desired run, which is JobWaiting until that run is created.
type Job struct {
	manifest.Object
	State v1alpha1.JobState
}

// Order is the next action of an upgrade, with the objects that it concerns.
type Order struct {
	Action Action
	// Started is set if objects of this change have been applied.
	Started bool
	// Restored is as in Previous.
	Restored bool
	// Change and Immediate are as in v1alpha1.PreUpgrade.
	Change    string
	Immediate []string
	// Jobs names the pre-upgrade Jobs, and Incomplete those among them that have not completed.
	Jobs, Incomplete []string
	// Postponed are the desired objects that are not written.
	Postponed []manifest.ID
	// Stopped names the Deployments that have no pods while the Jobs run.
	Stopped []string
}

// Waits reports whether a part of the upgrade is postponed. It is false for nil.
func (o *Order) Waits() bool { return o != nil && o.Action != Release }

// Order decides what the upgrade does next.
func (u Upgrade) Order() *Order {
	order := &Order{Change: u.Change, Restored: u.Previous.Restored}
	switch progress := u.Previous.Progress; {
	case u.Previous.Restored: // nothing serves, and the Jobs may need any other component
		order.Immediate = u.otherThanPrimary()
		order.Started = true
	case progress != nil && progress.Change == u.Change:
		order.Immediate = progress.Immediate
		order.Started = len(progress.Jobs) > 0
	default:
		order.Immediate = u.immediateDeployments()
	}

	observed := state{started: order.Started, deployments: u.waitingDeployments(order.Immediate)}
	for _, job := range u.Jobs {
		observed.jobs = append(observed.jobs, job.State)
		order.Jobs = append(order.Jobs, job.ID().Name)
		if job.State != v1alpha1.JobComplete {
			order.Incomplete = append(order.Incomplete, job.ID().Name)
		}
	}

	order.Action = next(observed)
	for _, o := range u.Desired {
		if u.postpones(order, o) {
			order.Postponed = append(order.Postponed, o.ID())
		}
	}
	for _, d := range observed.deployments {
		if d.exclusive && order.Waits() && order.Action != Hold {
			order.Stopped = append(order.Stopped, d.name)
		}
	}
	return order
}

// postpones reports whether an action leaves out a desired object.
func (u Upgrade) postpones(order *Order, o manifest.Object) bool {
	id := o.ID()
	_, exists := u.Live.Find(id)
	switch {
	case order.Action == Release:
		return false
	case order.Action == AwaitStart:
		return true
	case object.IsDeployment(o):
		return !slices.Contains(order.Immediate, id.Name)
	case isService(o):
		return exists && !u.selectsOnly(id, order.Immediate)
	case object.IsJob(o) && slices.Contains(order.Jobs, id.Name):
		return order.Action == AwaitStop && !exists // the previous run is deleted meanwhile
	}
	return object.IsJob(o) || o.IsCronJob()
}
