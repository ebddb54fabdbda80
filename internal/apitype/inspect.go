package apitype

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// Resource is the response to GET /api/portal/addon-charts/{name}/resource: the ZaentrumAddon without server-set
// fields, ready for kubectl apply.
type Resource struct {
	APIVersion string       `json:"apiVersion"`
	Kind       string       `json:"kind"`
	Metadata   ResourceMeta `json:"metadata"`
	Spec       ResourceSpec `json:"spec"`
}

// ResourceMeta holds the name, the namespace and the keep-values and keep-data annotations, if set.
type ResourceMeta struct {
	Name        string            `json:"name"`
	Namespace   string            `json:"namespace"`
	Annotations map[string]string `json:"annotations,omitempty"`
}

// ResourceSpec is the spec of a ZaentrumAddon.
type ResourceSpec struct {
	Chart      Chart                   `json:"chart"`
	Values     map[string]any          `json:"values,omitempty"`
	ValuesFrom []v1alpha1.ValuesSource `json:"valuesFrom,omitempty"`
	Suspend    bool                    `json:"suspend,omitempty"`
	// How the addon is served. Omitted for a shared addon whose resource has no route.
	Route *v1alpha1.Route `json:"route,omitempty"`
	// The number of revisions to keep. Defaults to 10.
	RevisionHistoryLimit int32 `json:"revisionHistoryLimit,omitempty"`
	// Whether the addon is temporary. It cannot be changed.
	Temporary bool `json:"temporary,omitempty"`
}

// History is the response to GET /api/portal/addon-charts/{name}/history, newest first.
type History struct {
	Name     string    `json:"name"`
	Installs []Install `json:"installs"`
}

// Install is a revision that differs from the previous one in chart, values or valuesFrom.
type Install struct {
	// A number that increases with each revision and never changes.
	Revision int64 `json:"revision,omitempty"`
	// The applied chart, with the digest of its archive.
	Chart  v1alpha1.AppliedChart `json:"chart"`
	Values map[string]any        `json:"values"`
	// Whether values is empty because the values contained a secret, are lost, or do not fit in this response.
	ValuesLeftOut bool `json:"valuesLeftOut,omitempty"`
	// Whether the values are left out only because of the size of this response. getRollback returns them.
	ValuesStored bool `json:"valuesStored,omitempty"`
	// Whether the values are left out because the caller is a viewer.
	ValuesHidden bool `json:"valuesHidden,omitempty"`
	// The source of each secret input.
	SecretRefs  map[string]SecretRef `json:"secretRefs"`
	InstalledAt metav1.Time          `json:"installedAt"`
	// Whether the revision was healthy: its rollout finished and its Jobs completed.
	Ready bool `json:"ready"`
	// The version in Chart.yaml, which is also known for an archive URL.
	ChartVersion string `json:"chartVersion,omitempty"`
	// The application's version: the tag of its image if the chart has the input image.tag, or else the chart's appVersion.
	AppVersion string `json:"appVersion,omitempty"`
	// All valuesFrom entries, in order, including the secret inputs.
	ValuesFrom []v1alpha1.ValuesSource `json:"valuesFrom,omitempty"`
	// The user who installed the revision, or the field manager of a change that was not made through the API.
	ChangedBy string `json:"changedBy,omitempty"`
	// The revision that this one restored, if it was deployed by a rollback.
	RollbackTo int64 `json:"rollbackTo,omitempty"`
	// The ID of the backup that this revision restored, if it was deployed by a restore.
	RestoredBackup string `json:"restoredBackup,omitempty"`
	// The secret inputs that have another source than in the previous revision, and another value.
	ChangedSecrets []string `json:"changedSecrets,omitempty"`
	// The secret inputs that have another source than in the previous revision, but the same value.
	UnchangedSecrets []string `json:"unchangedSecrets,omitempty"`
	// What differs from the next older revision in the list, without any value.
	Changes []string `json:"changes,omitempty"`
	// Whether this is the newest revision that matches the addon's spec.
	Desired bool `json:"desired,omitempty"`
}

// ChartVersions is the response to GET /api/portal/addon-charts/{name}/versions.
type ChartVersions struct {
	Name string `json:"name"`
	// The desired chart.
	Chart Chart `json:"chart"`
	// The deployed version of this chart, if any.
	Running string `json:"running,omitempty"`
	// The versions in the registry, newest first. Limited to 500.
	Versions []string `json:"versions"`
	// The versions newer than the desired one. Includes prereleases only if the desired version is a prerelease.
	Newer []string `json:"newer"`
	// Set if the chart is an archive URL, which has no versions, or if the list is incomplete.
	Note string `json:"note,omitempty"`
}

// EventLog is the response to GET /api/portal/addon-charts/{name}/event-log: the operator's Kubernetes events for an
// addon, oldest first. By default, a cluster keeps events for one hour.
type EventLog struct {
	Name   string        `json:"name"`
	Events []LoggedEvent `json:"events"`
}

// LoggedEvent is one Kubernetes event.
type LoggedEvent struct {
	// The time of the last occurrence. For a repeated event, the since field holds the time of the first.
	At    metav1.Time  `json:"at"`
	Since *metav1.Time `json:"since,omitempty"`
	Count int32        `json:"count"`
	// Normal or Warning.
	Type string `json:"type"`
	// A phase or another one-word reason.
	Reason string `json:"reason"`
	Note   string `json:"note"`
}
