package template

import (
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// Checkpoint is what the controller must know about an instance even if its status is lost. It is stored in
// AnnotationCheckpoint.
type Checkpoint struct {
	// UID is that of the instance, so that a copy of the annotation has no effect.
	UID   types.UID                  `json:"uid"`
	Kinds []templatesv1.RenderedKind `json:"kinds,omitempty"`
	// CascadeMarker is true once the instance has the object that detects an orphaning deletion.
	CascadeMarker bool `json:"cascadeMarker,omitempty"`
	// AppliedOnce is the number of objects, once an instance with sync: once has applied them.
	AppliedOnce *int `json:"appliedOnce,omitempty"`
	// SavedKeysIn are the namespaces in which a root instance or its descendants have saved keys.
	SavedKeysIn []string `json:"savedKeysIn,omitempty"`
	// DataLeftIn are those in which they orphan or hand over data. "*" stands for too many to list.
	DataLeftIn []string `json:"dataLeftIn,omitempty"`
	// KeysBesideOrphans are the namespaces in which this instance has orphaned data, and still owns keys.
	KeysBesideOrphans []string `json:"keysBesideOrphans,omitempty"`
}

// AnyNamespace replaces a list of namespaces that is too long for a checkpoint.
const AnyNamespace = "*"

// CheckpointOf returns an empty checkpoint if the instance has no valid one.
func CheckpointOf(instance *templatesv1.TemplateInstance) Checkpoint {
	var c Checkpoint
	if json.Unmarshal([]byte(instance.Annotations[templatesv1.AnnotationCheckpoint]), &c) != nil || c.UID != instance.UID {
		return Checkpoint{UID: instance.UID}
	}
	return c
}

// RenderedKinds returns the kinds of which an instance may own objects. It can repeat a kind.
func RenderedKinds(instance *templatesv1.TemplateInstance) []templatesv1.RenderedKind {
	return slices.Concat(instance.Status.Kinds, CheckpointOf(instance).Kinds)
}
