package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// DataList names objects that hold stored data, such as PVCs and Namespaces.
type DataList struct {
	// Count is the number of objects.
	Count int `json:"count"`

	// Objects names the first objects.
	// +listType=atomic
	Objects []string `json:"objects,omitempty"`
}

// HeldPrune is a set of deletions that needs approval.
type HeldPrune struct {
	// Digest identifies the set. An approval applies to one digest.
	Digest string `json:"digest"`

	// Count is the number of objects in the set.
	Count int `json:"count"`

	// Objects names the first objects of the set.
	// +listType=atomic
	Objects []string `json:"objects,omitempty"`

	// Nested is the number of objects beneath the child instances in the set.
	Nested int `json:"nested,omitempty"`

	// Data is the data that the set deletes, including that of child instances.
	Data *DataList `json:"data,omitempty"`
}

// PendingPrune is data that is no longer rendered and is waiting for its grace period to end.
type PendingPrune struct {
	// Data includes the data of child instances.
	Data DataList `json:"data"`

	// DeleteAfter is the earliest time at which any of the data is deleted.
	DeleteAfter metav1.Time `json:"deleteAfter"`

	// BlockedBy is the namespace/name of an instance that must first be corrected or approved.
	BlockedBy string `json:"blockedBy,omitempty"`
}

// KeptObjects are objects that are no longer rendered, and stay for one reason.
type KeptObjects struct {
	// Reason names a row of the deletion table in the controller reference.
	Reason string `json:"reason"`

	// Count is the number of objects.
	Count int `json:"count"`

	// Objects names the first objects.
	// +listType=atomic
	Objects []string `json:"objects,omitempty"`
}

// BrakeStatus is the state of the mass-deletion brake. All counts include the objects beneath child instances.
type BrakeStatus struct {
	// Engaged is true from the time that deletions are held until they are approved or no longer need approval.
	Engaged bool `json:"engaged,omitempty"`

	// Baseline is the number of objects that the instance had when the outstanding deletions began.
	Baseline int `json:"baseline,omitempty"`

	// BaselineByKind is the baseline of a brake for data, by Kind.group. A parent also keeps it while no deletions are
	// outstanding.
	BaselineByKind map[string]int `json:"baselineByKind,omitempty"`

	// Deferred is the number of outstanding deletions that were already added to Recent, and do not count again.
	Deferred int `json:"deferred,omitempty"`

	// Recent counts past deletions, oldest first.
	// +listType=atomic
	Recent []RecentDeletions `json:"recent,omitempty"`
}

// RecentDeletions counts the objects that were pruned at about the same time.
type RecentDeletions struct {
	// Count is the number of deleted objects.
	Count int `json:"count"`

	// Total is the number of objects that the instance had before.
	Total int `json:"total"`

	// Expires is the time after which the deletions no longer count, unless the brake is engaged.
	Expires metav1.Time `json:"expires"`
}
