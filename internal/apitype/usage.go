package apitype

import "time"

// FeatureUsage means that getAddonChart accepts the parameter usage.
const FeatureUsage = "usage"

// Usage is what a volume or a container uses.
type Usage struct {
	// disk or memory.
	Resource string `json:"resource"`
	// The PVC, or COMPONENT/CONTAINER. Of several replicas, the one that uses the most memory is reported.
	Name      string `json:"name,omitempty"`
	UsedBytes int64  `json:"usedBytes,omitempty"`
	// The size of the volume's file system, or the container's limit. Omitted if it is unknown or there is none.
	LimitBytes int64     `json:"limitBytes,omitempty"`
	MeasuredAt time.Time `json:"measuredAt,omitzero"`
	// Why there is no measurement.
	Unknown string `json:"unknown,omitempty"`
}

// ExecRequest is the body of POST /api/portal/addon-charts/{name}/exec.
type ExecRequest struct {
	// The default is the only component, or the one that is named like the addon.
	Component string `json:"component,omitempty"`
}

// ExecTarget identifies a component for a client that connects to Kubernetes itself.
type ExecTarget struct {
	Namespace string `json:"namespace"`
	// The UID of the ZaentrumAddon. A Deployment that it does not control belongs to another cluster.
	AddonUID  string `json:"addonUID"`
	Component string `json:"component"`
}
