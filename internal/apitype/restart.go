package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// RestartRequest is the body of POST /api/portal/addon-charts/{name}/restart.
type RestartRequest struct {
	// Defaults to all components.
	Component string `json:"component,omitempty"`
}

// RerunRequest is the body of POST /api/portal/addon-charts/{name}/rerun.
type RerunRequest struct {
	Job string `json:"job"`
}

// RestartAnswer is the response to a restart or rerun.
type RestartAnswer struct {
	Name string `json:"name"`
	// The names of the components, or the name of the Job.
	Workloads []string `json:"workloads"`
	// The request has been applied once a component's restartedAt, or the Job's rerunAt, is at least this time.
	RequestedAt metav1.Time `json:"requestedAt"`
}
