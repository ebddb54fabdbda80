package v1alpha1

import (
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// ZaentrumAddon installs a Helm chart as an addon.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:annotations={"argocd.argoproj.io/sync-options=Prune=false,Delete=false","kustomize.toolkit.fluxcd.io/prune=disabled"}
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=zaddon
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Chart",type=string,JSONPath=`.spec.chart.ref`
// +kubebuilder:printcolumn:name="Version",type=string,JSONPath=`.status.plan.chart.version`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Deployed",type=string,JSONPath=`.status.lastAppliedChart.version`
// +kubebuilder:printcolumn:name="Suspended",type=boolean,JSONPath=`.spec.suspend`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type ZaentrumAddon struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +kubebuilder:validation:XValidation:rule="(has(self.temporary) && self.temporary) == (has(oldSelf.temporary) && oldSelf.temporary)",message="temporary can only be set when the addon is created, and cannot be changed"
	Spec ZaentrumAddonSpec `json:"spec"`

	// Status has a default so that kstatus does not report a new addon as current before its first reconcile.
	// +kubebuilder:default={observedGeneration:0}
	Status ZaentrumAddonStatus `json:"status,omitempty"`

	// SpecError is set only by zae's own clients, if they cannot decode the spec. Spec is then empty except possibly
	// for ValuesFrom, and must not be applied or written back.
	SpecError string `json:"-"`
	// StatusError is set likewise if fields of the status cannot be decoded. Those fields are empty.
	StatusError string `json:"-"`
}

// Undecodable reports whether SpecError or StatusError is set.
func (a *ZaentrumAddon) Undecodable() bool { return a.SpecError != "" || a.StatusError != "" }

// Traceparent returns the W3C traceparent of the change that created the current generation, or "" if unknown.
func (a *ZaentrumAddon) Traceparent() string {
	if g := a.Annotations[AnnotationTracedGeneration]; g != "" && g != strconv.FormatInt(a.Generation, 10) {
		return ""
	}
	return a.Annotations[AnnotationTraceparent]
}

// ZaentrumAddonList is a list of ZaentrumAddon.
//
// +kubebuilder:object:root=true
type ZaentrumAddonList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ZaentrumAddon `json:"items"`
}

// ZaentrumAddonSpec is the desired state of an addon.
type ZaentrumAddonSpec struct {
	// Chart is the chart to install.
	Chart ChartSource `json:"chart"`

	// Values are the non-secret values: a JSON object.
	//
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *runtime.RawExtension `json:"values,omitempty"`

	// ValuesFrom are values from Secrets or ConfigMaps of the addon, applied in order.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	ValuesFrom []ValuesSource `json:"valuesFrom,omitempty"`

	// Route is how users and other pods reach the addon. Without it, an isolated addon keeps its route, a new addon takes
	// that of its kept data, and any other is served as in the mode Shared. It is not part of a revision, so a rollback
	// leaves it unchanged.
	// +optional
	Route *Route `json:"route,omitempty"`

	// Suspend makes the operator compute and report the plan without applying or pruning anything.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// RevisionHistoryLimit is the number of revisions to keep for rollback, 10 by default.
	//
	// +optional
	// +kubebuilder:validation:Minimum=2
	// +kubebuilder:validation:Maximum=50
	RevisionHistoryLimit int32 `json:"revisionHistoryLimit,omitempty"`

	// Temporary marks an addon that is not backed up, and whose deletion, even by a prune, deletes its data and the
	// services that name it in spec.temporaryAddon. Only a new addon without kept data can be temporary.
	// +optional
	Temporary bool `json:"temporary,omitempty"`
}

// ChartSource names a chart.
//
// +kubebuilder:validation:XValidation:rule="!self.ref.startsWith('oci://') || (has(self.version) && self.version != \"\")",message="version is required for an oci:// chart"
// +kubebuilder:validation:XValidation:rule="!self.ref.startsWith('oci://') || !self.ref.substring(6).contains('@')",message="ref must not include a digest; set digest instead"
// +kubebuilder:validation:XValidation:rule="!self.ref.startsWith('oci://') || !self.ref.substring(self.ref.lastIndexOf('/')).contains(':')",message="ref must not include a tag; set version instead"
type ChartSource struct {
	// Ref is oci://registry/path/chart, without a tag or digest, or an https:// link to a chart archive.
	//
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^(oci|https)://[^\s]+$`
	Ref string `json:"ref"`

	// Version is the tag, required for an oci:// chart. It is ignored for an https:// archive, whose URL determines the
	// version.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9_][A-Za-z0-9._+-]*)?$`
	Version string `json:"version,omitempty"`

	// Digest is sha256:… and, when set, must match the fetched archive.
	//
	// +optional
	// +kubebuilder:validation:Pattern=`^(sha256:[a-f0-9]{64})?$`
	Digest string `json:"digest,omitempty"`
}

// AppliedChart is a chart that was applied. Unlike in a ChartSource, Digest is always the digest of the chart archive.
type AppliedChart struct {
	Ref string `json:"ref"`
	// +optional
	Version string `json:"version,omitempty"`
	// +optional
	Digest string `json:"digest,omitempty"`
}

// ValuesSourceKind is the kind of object a ValuesSource reads.
//
// +kubebuilder:validation:Enum=Secret;ConfigMap
type ValuesSourceKind string

// The kinds of object that values are read from.
const (
	ValuesFromSecret    ValuesSourceKind = "Secret"
	ValuesFromConfigMap ValuesSourceKind = "ConfigMap"
)

// DefaultValuesKey is the key a ValuesSource reads when it names none.
const DefaultValuesKey = "values.yaml"

// ValuesSource reads values from one key of a Secret or ConfigMap. The object must be named zaentrum-addon-<addon>-…
// and labeled zaentrum.io/addon=<addon>; any other is refused without being read.
type ValuesSource struct {
	Kind ValuesSourceKind `json:"kind"`

	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`

	// ValuesKey is the key to read, values.yaml by default. The key must hold a complete YAML or JSON values document
	// unless TargetPath is set.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ValuesKey string `json:"valuesKey,omitempty"`

	// TargetPath is a dotted values path. If set, the key's content is assigned to that path as a string instead of
	// being parsed as a values document.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	TargetPath string `json:"targetPath,omitempty"`

	// Optional tolerates a missing object or key.
	//
	// +optional
	Optional bool `json:"optional,omitempty"`
}

// IsSecretInput reports whether s sets one input from a Secret. That includes a binding.
func (s ValuesSource) IsSecretInput() bool { return s.Kind == ValuesFromSecret && s.TargetPath != "" }

// Key is the key that s reads.
func (s ValuesSource) Key() string {
	if s.ValuesKey == "" {
		return DefaultValuesKey
	}
	return s.ValuesKey
}

// Phase is the lifecycle phase of an addon. It is empty before the first reconcile.
type Phase string

// The phases of an addon.
const (
	PhasePlanned    Phase = "Planned"
	PhasePlanFailed Phase = "PlanFailed"
	PhaseInstalling Phase = "Installing"
	PhaseReady      Phase = "Ready"
	PhaseDegraded   Phase = "Degraded"
	PhaseFailed     Phase = "Failed"
)

// Condition types of an addon.
const (
	ConditionPlanned = "Planned"
	ConditionReady   = "Ready"
	// ConditionReconciling and ConditionStalled follow kstatus: each is either true or absent.
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
	// ConditionIssuerReachable reports whether pods can reach the addon's OpenID Connect issuer.
	ConditionIssuerReachable = "IssuerReachable"
	// ConditionNetworkIsolated reports whether the cluster enforces the NetworkPolicy of an isolated addon.
	ConditionNetworkIsolated = "NetworkIsolated"
)

// Reasons that clients act on.
const (
	// ReasonPlanPending is the reason of ConditionReady when a suspended addon has changes that are not applied.
	ReasonPlanPending = "PlanPending"
	// ReasonStatusRejected means that the installed CRD does not accept the operator's status.
	ReasonStatusRejected = "StatusRejected"
	// ReasonControllerConflict means that another controller applies the addon's objects.
	ReasonControllerConflict = "ControllerConflict"
)

// ReasonRegistry is the reason of ConditionPlanned when the chart's registry is unavailable.
const ReasonRegistry = "RegistryFailed"

// ZaentrumAddonStatus is the observed state of an addon.
type ZaentrumAddonStatus struct {
	// +optional
	Phase Phase `json:"phase,omitempty"`

	// Message is a one-line, human-readable summary.
	// +optional
	Message string `json:"message,omitempty"`

	// ObservedGeneration is the generation the status was written for. The plan is current when this field equals
	// metadata.generation.
	//
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// LastAppliedChart is the deployed chart.
	// +optional
	LastAppliedChart *AppliedChart `json:"lastAppliedChart,omitempty"`

	// Reviewed is the chart last planned while the addon was suspended. When set, content republished under the same
	// version is not applied until it has been planned too. The field is retained when a later plan fails.
	// +optional
	Reviewed *AppliedChart `json:"reviewed,omitempty"`

	// +optional
	// +structType=atomic
	Plan *Plan `json:"plan,omitempty"`

	// Route is the deployed spec.route.
	// +optional
	Route *RouteStatus `json:"route,omitempty"`

	// Components are the applied Deployments.
	//
	// +optional
	// +listType=atomic
	Components []Component `json:"components,omitempty"`

	// VolumeClaims are the sorted names of the deployed PVCs, which are deleted with the addon.
	// +optional
	// +listType=atomic
	VolumeClaims []string `json:"volumeClaims,omitempty"`

	// KeptVolumeClaims are the sorted names of the PVCs that are kept data of the addon's name. The addon does not own
	// them, so they outlive it. A revision that renders one takes it back.
	// +optional
	// +listType=atomic
	KeptVolumeClaims []string `json:"keptVolumeClaims,omitempty"`

	// PendingPrune lists the objects that the chart no longer renders, PVCs first. They are deleted once the deployed
	// revision is healthy; until then a rollback finds them intact. A PVC stays in this list instead, unless a confirmed
	// plan deletes it, a failed atomic install created it and never used it, or the annotation zaentrum.io/keep-data is "false".
	// +optional
	// +listType=atomic
	PendingPrune []ObjectRef `json:"pendingPrune,omitempty"`

	// Jobs lists the last run of each Job, sorted by name. A finished Job stays listed after it is deleted, and does
	// not run again until it changes.
	// +optional
	// +listType=atomic
	Jobs []JobRun `json:"jobs,omitempty"`

	// PreUpgrade is set while an upgrade waits for its pre-upgrade Jobs, or for the backup before them.
	// +optional
	// +structType=atomic
	PreUpgrade *PreUpgrade `json:"preUpgrade,omitempty"`

	// Schedules lists the Jobs that run on a schedule, sorted by name. They are not in jobs.
	// +optional
	// +listType=atomic
	Schedules []ScheduledJob `json:"schedules,omitempty"`

	// ValuesSecrets lists the addon's values Secrets without their data, sorted by name. It includes unreferenced
	// Secrets, those kept from a previous addon of the same name, and the Secret with the generated values.
	// +optional
	// +listType=atomic
	ValuesSecrets []ValuesSecret `json:"valuesSecrets,omitempty"`

	// Backups is set if the installation has a backup repository.
	// +optional
	// +structType=atomic
	Backups *AddonBackups `json:"backups,omitempty"`

	// History lists the revisions for rollback, newest first. It always includes the last healthy one.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	History []Installation `json:"history,omitempty"`

	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

const (
	// DefaultRevisionHistoryLimit is the default of spec.revisionHistoryLimit.
	DefaultRevisionHistoryLimit = 10
	// MaxHistory is the maximum length of status.history in the CRDs of releases without spec.revisionHistoryLimit.
	MaxHistory = 5
)

// Installation is one deployed revision of an addon.
type Installation struct {
	// Revision numbers the revisions from 1. It never changes and is not reused.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Chart is the chart that was applied.
	Chart AppliedChart `json:"chart"`

	// ChartVersion is the version in Chart.yaml. Unlike chart.version, it is also set for an https archive.
	// +optional
	ChartVersion string `json:"chartVersion,omitempty"`

	// ChartName is the name in Chart.yaml.
	// +optional
	ChartName string `json:"chartName,omitempty"`

	// AppVersion is the appVersion in Chart.yaml.
	// +optional
	AppVersion string `json:"appVersion,omitempty"`

	// AppImage is that of the revision's plan.
	// +optional
	AppImage string `json:"appImage,omitempty"`

	// DigestPinned is true if spec.chart.digest was set.
	// +optional
	DigestPinned bool `json:"digestPinned,omitempty"`

	// Values are the spec.values of this revision.
	//
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *runtime.RawExtension `json:"values,omitempty"`

	// ValuesLeftOut is true if Values omits the values. Large values are in ValuesConfigMaps instead, and values that
	// contain a secret are not recorded.
	// +optional
	ValuesLeftOut bool `json:"valuesLeftOut,omitempty"`

	// ValuesDigest identifies values that are left out.
	// +optional
	ValuesDigest string `json:"valuesDigest,omitempty"`

	// ValuesConfigMaps names the ConfigMaps that hold the compressed values, in order.
	// +optional
	// +listType=atomic
	ValuesConfigMaps []string `json:"valuesConfigMaps,omitempty"`

	// ValuesFrom is the spec.valuesFrom of this revision. It holds references only, never secret data.
	// +optional
	// +listType=atomic
	ValuesFrom []ValuesSource `json:"valuesFrom,omitempty"`

	// Sources tracks the content of the objects in ValuesFrom.
	// +optional
	// +listType=atomic
	Sources []RevisionSource `json:"sources,omitempty"`

	// ChangedSecrets and UnchangedSecrets list the secret inputs that have another source than in the previous revision, by
	// whether their value differs. An input is in neither list if its previous value could not be read.
	// +optional
	// +listType=atomic
	ChangedSecrets []string `json:"changedSecrets,omitempty"`
	// +optional
	// +listType=atomic
	UnchangedSecrets []string `json:"unchangedSecrets,omitempty"`

	// Route is the last route that was deployed with this revision. A rollback compares it with the current route, but does
	// not restore it. It is omitted if an earlier release recorded the revision.
	// +optional
	Route *Route `json:"route,omitempty"`

	// UserHeader is the header in which the chart expects the user's name, from its annotation zaentrum.io/user-header.
	// +optional
	UserHeader string `json:"userHeader,omitempty"`

	// RenderVersion identifies the rules by which the chart's schema and values are read. A revision keeps its rules
	// across upgrades of zae.
	// +optional
	RenderVersion int32 `json:"renderVersion,omitempty"`

	// UpgradeHooks is true if the hook Jobs of a wrapped chart are rendered as for an upgrade.
	// +optional
	UpgradeHooks bool `json:"upgradeHooks,omitempty"`

	// AwaitsPreUpgrade is true if the revision's Deployments were not applied, because a pre-upgrade Job has not completed.
	// +optional
	AwaitsPreUpgrade bool `json:"awaitsPreUpgrade,omitempty"`

	// KeptClaims lists the PVCs that stayed larger than the revision renders them, as NAME=SIZE with the rendered size.
	// +optional
	// +listType=atomic
	KeptClaims []string `json:"keptClaims,omitempty"`

	// ChangedBy is the user who installed the revision through the API, or else the field manager that wrote the spec.
	// +optional
	ChangedBy string `json:"changedBy,omitempty"`

	// RollbackTo is the revision that this one restored, if it was deployed by a rollback.
	// +optional
	RollbackTo int64 `json:"rollbackTo,omitempty"`

	// RestoredBackup is the ID of the backup that this revision restored, if it was deployed by a restore.
	// +optional
	RestoredBackup string `json:"restoredBackup,omitempty"`

	// InstalledAt is when the revision was first applied.
	InstalledAt metav1.Time `json:"installedAt"`

	// Generation is the addon's metadata.generation when the revision was applied.
	// +optional
	Generation int64 `json:"generation,omitempty"`

	// Ready is true if the revision was healthy: its rollout finished and its Jobs completed.
	// +optional
	Ready bool `json:"ready,omitempty"`
}

// RevisionSource is a Secret or ConfigMap that a revision read values from.
type RevisionSource struct {
	Kind ValuesSourceKind `json:"kind"`
	Name string           `json:"name"`

	// Digest identifies the content that the revision last read. It is empty if the object did not exist. For a Secret
	// it is a keyed hash, which cannot be used to test a guessed value.
	// +optional
	Digest string `json:"digest,omitempty"`

	// State is set if the object no longer has that content.
	// +optional
	State SourceState `json:"state,omitempty"`
}

// SourceState is what happened to a RevisionSource after its revision was deployed.
//
// +kubebuilder:validation:Enum=Changed;Deleted
type SourceState string

// The states of a RevisionSource.
const (
	SourceChanged SourceState = "Changed"
	SourceDeleted SourceState = "Deleted"
)

// ValuesSecret is a values Secret of an addon, without its data.
type ValuesSecret struct {
	Name string `json:"name"`
	// Keys are the Secret's keys, sorted. Each is an input path or the name of a values document.
	// +optional
	// +listType=atomic
	Keys []string `json:"keys,omitempty"`
	// CreatedAt is the Secret's creation time.
	CreatedAt metav1.Time `json:"createdAt"`
	// Kept is true if the Secret outlives the addon.
	// +optional
	Kept bool `json:"kept,omitempty"`
	// Generated is true if the Secret holds the generated values.
	// +optional
	Generated bool `json:"generated,omitempty"`
}

// Component is one applied Deployment.
type Component struct {
	Name    string `json:"name"`
	Kind    string `json:"kind"`
	Ready   int32  `json:"ready"`
	Desired int32  `json:"desired"`

	// Reason explains why the component is not ready.
	// +optional
	Reason string `json:"reason,omitempty"`

	// Code is the fixed name of a pod's problem in Reason, such as CrashLoopBackOff or ImagePullBackOff.
	// +optional
	Code string `json:"code,omitempty"`

	// Cause is Reason without its advice to read the logs. It is omitted if Reason has no such advice.
	// +optional
	Cause string `json:"cause,omitempty"`

	// Eviction is the part of Reason that describes an eviction, if any.
	// +optional
	Eviction string `json:"eviction,omitempty"`

	// Failing is true if Reason is a problem, such as a crashing container, rather than normal rollout progress.
	// +optional
	Failing bool `json:"failing,omitempty"`

	// RollingOut is true if Reason only reports a step of a normal rollout, such as the number of updated pods.
	// +optional
	RollingOut bool `json:"rollingOut,omitempty"`

	// Crashes is how often a crash-looping container has exited. It is reported only while a rollout has no ready pod or
	// still has old ones, and once the container has crashed while the bound services were Ready.
	// +optional
	Crashes int32 `json:"crashes,omitempty"`

	// RestartDowntime is true if a restart stops all pods before a new one is ready.
	// +optional
	RestartDowntime bool `json:"restartDowntime,omitempty"`

	// RestartedAt is the time of the last restart request that was applied.
	// +optional
	RestartedAt *metav1.Time `json:"restartedAt,omitempty"`
}

// JobRun is the last run of one applied Job.
type JobRun struct {
	Name  string   `json:"name"`
	State JobState `json:"state"`

	// Reason explains why the Job failed or cannot run.
	// +optional
	Reason string `json:"reason,omitempty"`

	// LastExit is how the container of a crash-looping Job exited last.
	// +optional
	LastExit string `json:"lastExit,omitempty"`

	// StartTime is when the Job was created.
	//
	// +optional
	StartTime *metav1.Time `json:"startTime,omitempty"`

	// FinishTime is when the Job completed or failed.
	// +optional
	FinishTime *metav1.Time `json:"finishTime,omitempty"`

	// Deleted is true if the Job was deleted after it finished.
	// +optional
	Deleted bool `json:"deleted,omitempty"`

	// Run is a digest of the Job's inputs. The Job runs again when the digest changes.
	// +optional
	Run string `json:"run,omitempty"`

	// RerunAt is the time of the last rerun request that was applied.
	// +optional
	RerunAt *metav1.Time `json:"rerunAt,omitempty"`
}

// JobState is the state of a Job.
//
// +kubebuilder:validation:Enum=Waiting;Running;Suspended;Complete;Failed
type JobState string

// The states of a Job.
const (
	// JobWaiting means that the previous Job or its pods are still terminating.
	JobWaiting JobState = "Waiting"
	// JobRunning means that the Job has not finished. Its pods may not have started yet.
	JobRunning JobState = "Running"
	// JobSuspended means that the Job has spec.suspend set.
	JobSuspended JobState = "Suspended"
	// JobComplete means that the Job succeeded.
	JobComplete JobState = "Complete"
	// JobFailed means that the Job failed and will not be retried.
	JobFailed JobState = "Failed"
)
