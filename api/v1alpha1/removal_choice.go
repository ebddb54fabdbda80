package v1alpha1

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// AnnotationRemoval on an addon, a service or a top-level template instance holds a RemovalChoice as JSON. A removal sets it
// just before it deletes the resource. Unlike AnnotationKeepData, no manifest has it, so no apply reverts it.
const AnnotationRemoval = "zaentrum.io/removal"

// removalWindowSeconds is how long a choice to delete waits for its deletion. It limits the effect of a removal that failed,
// and could not withdraw its choice.
const removalWindowSeconds = 5 * 60

// Choice is what a removal does with the data or the values. If it is empty, the resource's other metadata decides.
type Choice string

// The values of Choice.
const (
	ChoiceKeep Choice = "keep"
	// ChoiceDelete deletes, unless the annotation keep-data or keep-values is "true".
	ChoiceDelete Choice = "delete"
	// ChoiceOverride deletes, even if that annotation is "true".
	ChoiceOverride Choice = "override"
)

// RemovalChoice is the value of AnnotationRemoval.
// +kubebuilder:object:generate=false
type RemovalChoice struct {
	// UID makes the annotation void on a copy of the resource.
	UID types.UID `json:"uid"`
	// Time is read from the Kubernetes API server, whose clock also sets the deletionTimestamp.
	Time metav1.Time `json:"time,omitzero"`
	Data Choice      `json:"data"`
	// Values is set only for an addon.
	Values Choice `json:"values,omitempty"`
}

// String returns the value of the annotation.
func (c RemovalChoice) String() string {
	encoded, _ := json.Marshal(c) // cannot fail
	return string(encoded)
}

// removalChoiceOf returns the choices that count for o. A choice to keep always does. A choice to delete counts only once
// the deletion has started, and only if it started in time.
func removalChoiceOf(o metav1.Object) RemovalChoice {
	encoded := o.GetAnnotations()[AnnotationRemoval]
	if encoded == "" {
		return RemovalChoice{}
	}
	var choice RemovalChoice
	if err := json.Unmarshal([]byte(encoded), &choice); err != nil || choice.UID != o.GetUID() {
		return RemovalChoice{}
	}

	deleted := o.GetDeletionTimestamp()
	if deleted != nil && deleted.Unix()-choice.Time.Unix() <= removalWindowSeconds {
		return choice
	}
	if choice.Data != ChoiceKeep {
		choice.Data = ""
	}
	if choice.Values != ChoiceKeep {
		choice.Values = ""
	}
	return choice
}

// AsksToKeepData reports whether o has AnnotationKeepData "true", and no removal has overridden it.
func AsksToKeepData(o metav1.Object) bool {
	return o.GetAnnotations()[AnnotationKeepData] == "true" && removalChoiceOf(o).Data != ChoiceOverride
}

// MayBePruned reports whether the manager of o prunes, and o has not opted in to losing its data when it is deleted.
func MayBePruned(o metav1.Object) bool {
	return o.GetAnnotations()[AnnotationKeepData] != "false" && ManagerOf(o).Prunes
}

// RemovalDeletesData reports whether o is being deleted by a removal through zae that chose to delete its data. It is false
// after kubectl delete and after a prune.
func RemovalDeletesData(o metav1.Object) bool {
	choice := removalChoiceOf(o).Data
	return (choice == ChoiceDelete || choice == ChoiceOverride) && !AsksToKeepData(o)
}

// DeletionKeepsData reports whether the data of an addon, a service or a top-level template instance outlives it.
func DeletionKeepsData(o metav1.Object) bool {
	if RemovalDeletesData(o) {
		return false
	}
	return keepsDataOnRequest(o) || MayBePruned(o)
}

func keepsDataOnRequest(o metav1.Object) bool {
	return removalChoiceOf(o).Data == ChoiceKeep || AsksToKeepData(o)
}
