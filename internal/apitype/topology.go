package apitype

import "time"

// Topology is the response to GET /api/portal/addon-charts/{name}/topology. It adds to the addon's components and Jobs
// their pods, and the volumes and services that they use.
type Topology struct {
	Name string `json:"name"`
	// The components and Jobs that have pods to show.
	Workloads []TopologyWorkload `json:"workloads"`
	// Why the server cannot list pods. If set, workloads is empty.
	PodsUnknown string            `json:"podsUnknown,omitempty"`
	Volumes     []TopologyVolume  `json:"volumes"`
	Services    []TopologyService `json:"services"`
	// Whether a state is likely to change without a change of the addon's status, so that a client should poll.
	Changing bool `json:"changing,omitempty"`
}

// TopologyWorkload holds the pods of a component, or those of a Job's runs that have not completed.
type TopologyWorkload struct {
	// Deployment or Job.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// At most 12 pods: failing ones first, then the newest.
	Pods []TopologyPod `json:"pods"`
	// The number of further pods.
	PodsOmitted int `json:"podsOmitted,omitempty"`
}

// TopologyPod is the state of a pod.
type TopologyPod struct {
	Name string `json:"name"`
	// Starting, NotReady, Ready, Running, Failing, Failed or Terminating. Only a Job's pod is Running.
	State string `json:"state"`
	// Explains the state. It names containers, images and objects only if the addon's status reports the same cause.
	Cause string `json:"cause,omitempty"`
	// New or Old: whether the pod has the Deployment's current template. Set only while the Deployment has old pods.
	Rollout string `json:"rollout,omitempty"`
	// How often its containers have restarted.
	Restarts  int32     `json:"restarts,omitempty"`
	CreatedAt time.Time `json:"createdAt"`
}

// The values of TopologyPod.Rollout.
const (
	RolloutNew = "New"
	RolloutOld = "Old"
)

// TopologyVolume is the state of a PVC, as far as the addon's status and pods show it.
type TopologyVolume struct {
	Name string `json:"name"`
	// InUse, Waiting (no pod that mounts it has started), Unused, Kept, PendingDeletion, or Deployed if the pods are unknown.
	State string `json:"state"`
	// The components and Jobs whose pods mount it.
	UsedBy []string `json:"usedBy,omitempty"`
}

// The values of TopologyVolume.State.
const (
	VolumeInUse           = "InUse"
	VolumeWaiting         = "Waiting"
	VolumeUnused          = "Unused"
	VolumeKept            = "Kept"
	VolumePendingDeletion = "PendingDeletion"
	VolumeDeployed        = "Deployed"
)

// TopologyService is the state of a bound service.
type TopologyService struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	// The state in the service's summary, Missing, or Unknown if it cannot be read.
	State string `json:"state"`
	// The product and, if known, its version.
	Engine string `json:"engine,omitempty"`
}

// The values of TopologyService.State for a service without a summary.
const (
	ServiceMissing = "Missing"
	ServiceUnknown = "Unknown"
)
