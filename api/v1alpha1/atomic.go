package v1alpha1

import (
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// AnnotationAtomic on a ZaentrumAddon holds an AtomicRequest as JSON. The API server writes it, and the operator only
// removes names from AddedClaims.
const AnnotationAtomic = "zaentrum.io/atomic"

// AtomicState is the state of an atomic install.
type AtomicState string

// The states of an atomic install.
const (
	// AtomicPending means that the addon is neither healthy nor has failed yet.
	AtomicPending AtomicState = "Pending"
	// AtomicSucceeded means that the addon became healthy.
	AtomicSucceeded AtomicState = "Succeeded"
	// AtomicRollingBack means that the previous spec is stored, with a digest that pins its archive until it is applied.
	AtomicRollingBack AtomicState = "RollingBack"
	// AtomicRolledBack means that the previous spec is restored.
	AtomicRolledBack AtomicState = "RolledBack"
	// AtomicRemoving means that the first install failed and the addon is being removed.
	AtomicRemoving AtomicState = "Removing"
	// AtomicFailed means that the install failed and cannot be undone.
	AtomicFailed AtomicState = "Failed"
)

// AtomicRequest asks the API server to undo an install that does not become healthy. It is stored with the addon, so it
// outlives the client and the server process.
//
// +kubebuilder:object:generate=false
type AtomicRequest struct {
	State AtomicState `json:"state"`
	// UID and Current identify the addon and the generation that the request applies to. Any other change to the spec,
	// including a suspension, ends the request.
	UID     types.UID `json:"uid"`
	Current int64     `json:"current"`
	// Generation is the generation that the install wrote.
	Generation int64 `json:"generation"`
	// Revision is the revision to restore, or 0 to remove the addon.
	Revision int64       `json:"revision,omitempty"`
	Deadline metav1.Time `json:"deadline"`
	// TimeoutSeconds is the requested timeout. It is 0 in the requests of earlier releases.
	TimeoutSeconds int64 `json:"timeoutSeconds,omitempty"`
	// VolumeClaims are the PVCs that the addon had before the install. A rollback never deletes them.
	VolumeClaims []string `json:"volumeClaims,omitempty"`
	// AddedClaims are the PVCs that the install's plan adds. A rollback deletes them without a confirmation, so the
	// operator first removes those that may hold data.
	AddedClaims []string `json:"addedClaims,omitempty"`
	// ChangesRoute is true if the install changes the route. Route is then the previous one, which may be nil.
	ChangesRoute bool   `json:"changesRoute,omitempty"`
	Route        *Route `json:"route,omitempty"`
	// Registered is true if the addon had a working manifest, which the install must not break.
	Registered bool `json:"registered,omitempty"`
	// Irreversible is true if a failure must not be undone.
	Irreversible bool `json:"irreversible,omitempty"`
	// RollbackStalled is true in the state Failed if the spec has the previous revision, which could not be applied.
	RollbackStalled bool `json:"rollbackStalled,omitempty"`
	// ApplyBy is when the window of an automatic update closes. An update that still waits for its backup is then withdrawn.
	ApplyBy metav1.Time `json:"applyBy,omitzero"`
	// User requested the install.
	User string `json:"user,omitempty"`
	// Reason is why the install failed.
	Reason string `json:"reason,omitempty"`
	// Note is why the install cannot be undone or, after a rollback, what was not restored.
	Note string `json:"note,omitempty"`
}

// LastAtomicRequest returns the addon's last atomic request, or nil. A later change may have ended it.
func (a *ZaentrumAddon) LastAtomicRequest() *AtomicRequest {
	text := a.Annotations[AnnotationAtomic]
	var request AtomicRequest
	if text == "" || json.Unmarshal([]byte(text), &request) != nil || request.UID != a.UID {
		return nil
	}
	if request.State == AtomicPending && request.Note != "" { // earlier releases stored only the note
		request.Irreversible = true
	}
	return &request
}

// AtomicRequest returns the atomic request that applies to the current generation, or nil.
func (a *ZaentrumAddon) AtomicRequest() *AtomicRequest {
	if request := a.LastAtomicRequest(); request != nil && request.Current == a.Generation {
		return request
	}
	return nil
}

// AtomicPending reports whether the current generation may still be rolled back by an atomic request.
func (a *ZaentrumAddon) AtomicPending() bool { return a.AtomicRequest().IsPending() }

// IsPending reports whether the request may still roll back. It is false for nil.
func (r *AtomicRequest) IsPending() bool { return r != nil && r.State == AtomicPending }

// IsRollback reports whether the request has restored the previous spec, applied or not. It is false for nil.
func (r *AtomicRequest) IsRollback() bool {
	return r != nil && (r.State == AtomicRollingBack || r.State == AtomicRolledBack || r.RollbackStalled)
}

// MissedWindow reports whether the request is pending although ApplyBy has passed. It is false for nil.
func (r *AtomicRequest) MissedWindow(now metav1.Time) bool {
	return r.IsPending() && !r.ApplyBy.IsZero() && !now.Before(&r.ApplyBy)
}

// AtomicOpen reports whether the API server has yet to decide or finish an atomic request.
func (a *ZaentrumAddon) AtomicOpen() bool {
	open := []AtomicState{AtomicPending, AtomicRollingBack, AtomicRemoving}
	request := a.AtomicRequest()
	return request != nil && a.DeletionTimestamp == nil && slices.Contains(open, request.State)
}
