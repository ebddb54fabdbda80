package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// RecordName is the name of the ConfigMap that records what was last deployed under an addon's name. Because of the dot,
// no values object can have it.
func RecordName(addon string) string { return ReservedPrefix + "record." + addon }

// KeptRevision is what a removed addon had deployed when its data or its values were kept.
type KeptRevision struct {
	// ChartName and Version identify the chart.
	ChartName string `json:"chartName"`
	Version   string `json:"version"`

	// AppImage is that of the revision's plan.
	// +optional
	AppImage string `json:"appImage,omitempty"`

	// Values are the revision's plain values.
	//
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *runtime.RawExtension `json:"values,omitempty"`

	// ValuesLeftOut is true if Values omits the values, because they are too large or contain a secret.
	// +optional
	ValuesLeftOut bool `json:"valuesLeftOut,omitempty"`

	// ValuesFrom lists the revision's secret inputs whose Secret was kept, and its bindings whose service still exists.
	// +optional
	// +listType=atomic
	ValuesFrom []ValuesSource `json:"valuesFrom,omitempty"`

	// KeepData is true if a user had set the annotation zaentrum.io/keep-data to "true". An addon that is added through the
	// API inherits it.
	// +optional
	KeepData bool `json:"keepData,omitempty"`

	// RemovedAt is when this was recorded.
	RemovedAt metav1.Time `json:"removedAt"`
}

// WithoutValues returns a copy that leaves out the values. It returns nil for nil.
func (k *KeptRevision) WithoutValues() *KeptRevision {
	if k == nil || k.Values == nil {
		return k
	}
	out := *k
	out.Values = nil
	out.ValuesLeftOut = true
	return &out
}
