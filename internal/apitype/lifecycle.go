package apitype

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// LatestVersion is the version range that selects the latest stable version.
const LatestVersion = "*"

// PendingChange is the difference between a suspended addon's spec and its deployed revision. Installing or
// unsuspending the addon would apply it.
type PendingChange struct {
	// What differs: any of chart, values, secrets, route and adoption.
	Changes []string `json:"changes"`
	// A one-line description, without values.
	Summary string `json:"summary"`
	// Whether the plan is current and has no errors.
	Installable bool `json:"installable"`
	// The user who stored the change. Omitted unless it was written through the API.
	ChangedBy string `json:"changedBy,omitempty"`
	// When the change was stored. Omitted unless it was written through the API.
	ChangedAt *metav1.Time `json:"changedAt,omitempty"`
	// The restrictions that are already in force, and that a discard therefore keeps. Omitted if there are none.
	Restrictions []string `json:"restrictions,omitempty"`
}

// The entries of PendingChange.Changes.
const (
	PendingChart    = "chart"
	PendingValues   = "values"
	PendingSecrets  = "secrets"
	PendingRoute    = "route"
	PendingAdoption = "adoption"
)

// Rollback is the response to GET /api/portal/addon-charts/{name}/rollback.
type Rollback struct {
	Name string `json:"name"`
	// The revision to restore.
	Target Install `json:"target"`
	// The patch that restores the revision and suspends the addon. Preview it, or send it and install the plan.
	Patch PatchRequest `json:"patch"`
	// Notes on the parts of the revision that cannot be restored.
	Notes []string `json:"notes"`
	// Whether the patch leaves the chart, values and valuesFrom as they are.
	Unchanged bool `json:"unchanged,omitempty"`
	// The same rollback with the current secret inputs and bindings. Omitted unless there is a choice: the patch changes them,
	// and something else too.
	KeepSecrets *RollbackChoice `json:"keepSecrets,omitempty"`
}

// RollbackChoice is an alternative to the patch and the notes of a rollback.
type RollbackChoice struct {
	Patch PatchRequest `json:"patch"`
	Notes []string     `json:"notes"`
	// Whether the current secrets are older than the revision's, because a rollback restored them. If so, do not
	// preselect this choice.
	Outdated bool `json:"outdated,omitempty"`
}

// FeatureTemporary in Availability means that the server accepts CreateRequest.Temporary.
const FeatureTemporary = "temporary"

// The entries of AddonChart.Features.
const (
	// FeatureAtomic is InstallRequest.Atomic.
	FeatureAtomic = "atomic"
	// FeatureRestore is ValuesFrom, ValuesRevision and KeepSuspended in PatchRequest.
	FeatureRestore = "restore"
	// FeatureRollback is RollbackTo in PatchRequest.
	FeatureRollback = "rollback"
)

// Supports reports whether the server that sent the document has a feature.
func (a *AddonChart) Supports(feature string) bool { return slices.Contains(a.Features, feature) }

// MaxAtomicSeconds is the longest timeout of an atomic install.
const MaxAtomicSeconds = 24 * 60 * 60

// AtomicOptions configures an atomic install.
type AtomicOptions struct {
	// How long the addon may take to become healthy, at most one day. Defaults to 300.
	TimeoutSeconds int64 `json:"timeoutSeconds,omitempty"`
}

// AtomicStatus is the progress of an atomic install.
type AtomicStatus struct {
	// Pending, Succeeded, RollingBack, RolledBack, Removing or Failed. Failed means that the install failed and was not
	// undone.
	State v1alpha1.AtomicState `json:"state"`
	// The generation that the install request wrote.
	Generation int64 `json:"generation"`
	// The revision to restore. Omitted for a first install, which is removed instead.
	Revision int64 `json:"revision,omitempty"`
	// When the install fails unless the addon is healthy.
	Deadline metav1.Time `json:"deadline"`
	// Whether a failure will not be undone.
	Irreversible bool `json:"irreversible,omitempty"`
	// Whether removing a failed first install keeps its PVCs, because the addon has the annotation zaentrum.io/keep-data.
	KeepsData bool `json:"keepsData,omitempty"`
	// Why the install failed.
	Reason string `json:"reason,omitempty"`
	// Why the install cannot be undone, or what the rollback could not restore.
	Note string `json:"note,omitempty"`
}

// Removal is the response to GET /api/portal/addon-charts/{name}/removal: what deleting the addon would delete.
type Removal struct {
	Name string `json:"name"`
	// Pass this to DELETE, so that it fails if the addon has changed.
	Generation int64 `json:"generation"`
	// Pass this to DELETE, so that it fails if the addon was removed and added again.
	UID string `json:"uid,omitempty"`
	// The deployed objects, except PVCs.
	Objects []v1alpha1.ObjectRef `json:"objects"`
	// The PersistentVolumeClaims, whose data may be lost.
	PVCs []string `json:"pvcs"`
	// The Secrets with secret inputs and generated values. They are not deleted if keepValues is set.
	ValuesSecrets []string `json:"valuesSecrets"`
	// The registration rows, as kind/key.
	Rows []string `json:"rows"`
	// Whether the list of objects may be incomplete, because the addon has no usable plan.
	Incomplete bool `json:"incomplete,omitempty"`
	// What the deletion does to the addon's data and values.
	Impact *RemovalImpact `json:"impact,omitempty"`
	// The services that the addon is bound to, and whose data is kept.
	Services []KeptService `json:"services,omitempty"`
	// The services, as KIND/NAME, that lose their data: bound ones that are being deleted, and those that were created for a
	// temporary addon. If there is one, keepData is refused.
	DeletedServices []string `json:"deletedServices,omitempty"`
	// Whether the addon is temporary and has no annotation that keeps its data or values. If so, keepData and keepValues are refused.
	Temporary bool `json:"temporary,omitempty"`
}

// KeepsNothingError refuses to keep the data or the values of an addon whose Removal is Temporary.
func KeepsNothingError(addon string) error {
	return fault.New(fault.Invalid, "addon %s is temporary, so it keeps neither data nor values; it was not removed", addon).
		WithHint("omit --keep-data and --keep-values")
}

// KeptService is a service that outlives an addon.
type KeptService struct {
	// KIND/NAME.
	Service string `json:"service"`
	// What happens to the addon's data in it.
	Note string `json:"note"`
	// Its other consumers, such as addon/notes.
	UsedBy []string `json:"usedBy,omitempty"`
	// The command that deletes it after the removal. Omitted unless it is known to have no other consumer.
	DeleteCommand string `json:"deleteCommand,omitempty"`
}
