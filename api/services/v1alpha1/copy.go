package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CopyPhase is a step of a data copy.
type CopyPhase string

// The phases of a data copy, in order.
const (
	// CopyChecking tests the copy without stopping or changing anything.
	CopyChecking CopyPhase = "Checking"
	// CopyStopping waits until the pods of the bound addons are gone.
	CopyStopping CopyPhase = "Stopping"
	// CopyCopying runs the Job that copies the data.
	CopyCopying CopyPhase = "Copying"
	// CopySwitching publishes the connection of the new datastore.
	CopySwitching CopyPhase = "Switching"
	// CopyFailed means that the addons use the old datastore again. The copy is not retried until spec.copyAttempt changes.
	CopyFailed CopyPhase = "Failed"
)

// ReasonCopyFailed is the reason of ConditionReady after a data copy has failed.
const ReasonCopyFailed = "CopyFailed"

// CopyStatus is the state of a data copy. Each phase is recorded before it has any effect.
type CopyStatus struct {
	// ID identifies this attempt in the names of its Jobs.
	ID string `json:"id"`
	// Phase is Checking, Stopping, Copying, Switching or Failed.
	Phase CopyPhase `json:"phase"`
	// Since is when the phase began.
	Since metav1.Time `json:"since"`
	// Message is the cause of a failure.
	Message string `json:"message,omitempty"`
	// Target is the datastore that receives the data.
	Target Target `json:"target"`
	// Attempt is the value of spec.copyAttempt that started the copy.
	Attempt int64 `json:"attempt,omitempty"`
	// SourceRevision is the revision of the connection Secret that leads to the old datastore.
	SourceRevision string `json:"sourceRevision"`
	// Cluster names the CloudNativePG Cluster whose image provides pg_dump.
	Cluster string `json:"cluster"`
}

// StopsAddons reports whether the bound addons must be stopped. c may be nil.
func (c *CopyStatus) StopsAddons() bool {
	return c != nil && (c.Phase == CopyStopping || c.Phase == CopyCopying || c.Phase == CopySwitching)
}
