package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// PathTemplateInstances is the read-only endpoint for template instances.
const PathTemplateInstances = "/api/portal/template-instances"

// TemplateInstances is the response to GET /api/portal/template-instances.
type TemplateInstances struct {
	// The matching instances, up to the limit: failures first, then parents, then by name.
	Instances []TemplateInstanceSummary `json:"instances"`
	// The number of matching instances, regardless of the limit.
	Matched int `json:"matched"`
	// The number of matching instances that have failed.
	Failed int `json:"failed"`
	// The number of instances that the limit leaves out. In a tree, it counts only the top level.
	Omitted int `json:"omitted,omitempty"`
}

// TemplateInstanceSummary is an entry in the list of template instances.
type TemplateInstanceSummary struct {
	Name     string `json:"name"`
	Template string `json:"template"`
	// The instance that rendered this one. Formatted as namespace/name if the parent is in another namespace.
	Parent string `json:"parent,omitempty"`
	// One of Pending, Planned, Ready, Failed or Deleting.
	Phase   string `json:"phase"`
	Message string `json:"message,omitempty"`
	// The reason of the Ready condition if the instance has failed, such as RenderFailed.
	Reason string `json:"reason,omitempty"`
	// Whether the message only repeats the phase and the number of objects.
	MessageRoutine bool `json:"messageRoutine,omitempty"`
	// The number of managed objects.
	Objects int `json:"objects"`
	// The number of deletions that are waiting for approval.
	HeldDeletions int `json:"heldDeletions,omitempty"`
	// The number of objects with stored data that are deleted on approval or after the grace period.
	DataDeletions int `json:"dataDeletions,omitempty"`
	// The number of child instances that have failed or have a failed descendant.
	FailedChildren int `json:"failedChildren,omitempty"`
	// The number of other child instances whose deletions, or those of a descendant, are waiting for approval.
	HeldChildren int `json:"heldChildren,omitempty"`
	// In a tree, the number of this instance's ancestors in the list.
	Depth int `json:"depth,omitempty"`
	// In a tree, the number of matching children that are not listed.
	ChildrenOmitted int `json:"childrenOmitted,omitempty"`
}

// TemplateInstance is the response to GET /api/portal/template-instances/{name}. Parameters are never returned, because
// a parent can pass secret values to its children.
type TemplateInstance struct {
	TemplateInstanceSummary
	Namespace string `json:"namespace"`
	// The first objects of the last apply, apart from child instances, as Kind/namespace/name or Kind/name.
	AppliedObjects []string `json:"appliedObjects,omitempty"`
	// The number of further applied objects.
	AppliedObjectsOmitted int `json:"appliedObjectsOmitted,omitempty"`
	// The first objects that have fields with a random part.
	Random []TemplateRandomFields `json:"random,omitempty"`
	// The number of further objects with such fields.
	RandomOmitted int `json:"randomOmitted,omitempty"`
	// The first of the objects that dataDeletions counts.
	DataToDelete []string `json:"dataToDelete,omitempty"`
	// The end of the grace period for that data. Absent if the deletions need approval.
	DeleteAfter *metav1.Time `json:"deleteAfter,omitempty"`
	// Whether deleting this top-level instance orphans its data, because a tool that prunes manages it, or it has the annotation
	// zaentrum.io/keep-data.
	KeepsData bool `json:"keepsData,omitempty"`
	// Whether withdrawn access may still work. The message names the objects.
	AccessRemains bool `json:"accessRemains,omitempty"`
	// The output values, sorted by name and object.
	Outputs []TemplateOutput `json:"outputs"`
	// The number of output values that did not fit in the status.
	OutputsOmitted int `json:"outputsOmitted,omitempty"`
}

// TemplateOutput is a value that was read from a rendered object.
type TemplateOutput struct {
	Name   string `json:"name"`
	Object string `json:"object"`
	Value  string `json:"value"`
}

// TemplateRandomFields names the fields of a rendered object that have a random part.
type TemplateRandomFields struct {
	Object string `json:"object"`
	// The keys of a Secret that keep their live value.
	Kept []string `json:"kept,omitempty"`
	// The paths of the fields that change with the template, its parameters or a kept key.
	Unkept []string `json:"unkept,omitempty"`
}
