package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Template renders Kubernetes objects from parameters, once for each TemplateInstance that references it.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:annotations={"argocd.argoproj.io/sync-options=Prune=false,Delete=false","kustomize.toolkit.fluxcd.io/prune=disabled"}
// +kubebuilder:resource:shortName=ztpl
// +kubebuilder:printcolumn:name="Sync",type=string,JSONPath=`.spec.sync`
// +kubebuilder:printcolumn:name="Chart",type=string,JSONPath=`.spec.helm.chart.repository.name`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type Template struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec TemplateSpec `json:"spec"`
}

// TemplateList is a list of Templates.
//
// +kubebuilder:object:root=true
type TemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Template `json:"items"`
}

// TemplateSpec describes what to render and how to keep it in sync.
//
// +kubebuilder:validation:XValidation:rule="has(self.gotemplate) != has(self.helm)",message="set exactly one of gotemplate and helm"
type TemplateSpec struct {
	// Parameters declares the parameters that instances may set.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=256
	Parameters []ParameterDefinition `json:"parameters,omitempty"`

	// GoTemplate is a Go template that renders YAML documents from .parameters and .instance.
	// +kubebuilder:validation:MinLength=1
	GoTemplate string `json:"gotemplate,omitempty"`

	// Helm renders a chart.
	Helm *Helm `json:"helm,omitempty"`

	// Sync selects how changes to the rendered objects are handled.
	// +kubebuilder:default=revert
	Sync SyncMode `json:"sync,omitempty"`

	// IgnoreFields are the fields that users and other controllers may change, such as spec.roles[*].jwtTokens.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	IgnoreFields []string `json:"ignoreFields,omitempty"`

	// Outputs copy fields of the live objects into the status of each instance.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Outputs []Output `json:"outputs,omitempty"`
}

// SyncMode selects how changes to rendered objects are handled.
//
// +kubebuilder:validation:Enum=revert;strict;once
type SyncMode string

// The sync modes.
const (
	// SyncRevert corrects drift and recreates deleted objects.
	SyncRevert SyncMode = "revert"
	// SyncStrict is like SyncRevert, but also denies updates and deletes in an admission webhook.
	SyncStrict SyncMode = "strict"
	// SyncOnce applies the objects until one apply succeeds, and afterwards only refreshes outputs.
	SyncOnce SyncMode = "once"
)

// ParameterDefinition declares a parameter.
type ParameterDefinition struct {
	// Name is the key under .parameters.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_.-]+$`
	Name string `json:"name"`

	// Description documents the parameter.
	Description string `json:"description,omitempty"`

	// Required fails an instance if the parameter has neither a default nor an override.
	Required bool `json:"required,omitempty"`

	// Value is the default, of any JSON type. Without it, an optional parameter is the empty string.
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Value *runtime.RawExtension `json:"value,omitempty"`
}

// Helm renders a chart as helm template does. No Helm release is stored.
type Helm struct {
	Chart HelmChart `json:"chart"`

	// ReleaseName is .Release.Name. It defaults to the name of the instance.
	ReleaseName string `json:"releaseName,omitempty"`

	// Version is the Helm version. It is accepted only for compatibility: zae always uses its built-in Helm library.
	// +kubebuilder:validation:Enum=v3;v4
	Version string `json:"version,omitempty"`

	// ValuesTemplate is a Go template that renders the chart's values from .parameters and .instance.
	ValuesTemplate string `json:"valuesTemplate,omitempty"`
}

// HelmChart locates a chart.
type HelmChart struct {
	Repository ChartRepository `json:"repository"`
}

// ChartRepository identifies one version of a chart in a repository.
type ChartRepository struct {
	// URL is an oci:// prefix, or the https:// address of a repository with an index.yaml.
	// +kubebuilder:validation:MinLength=1
	URL string `json:"url"`

	// Name is the name of the chart.
	// +kubebuilder:validation:MinLength=1
	Name string `json:"name"`

	// Version is the exact version of the chart.
	// +kubebuilder:validation:MinLength=1
	Version string `json:"version"`
}

// Output reads a field from every rendered object of a kind.
//
// +kubebuilder:validation:XValidation:rule="self.apiVersion != 'v1' || self.kind != 'Secret'",message="outputs cannot read Secrets"
type Output struct {
	// Name is the key under status.outputs.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// +kubebuilder:validation:MaxLength=317
	APIVersion string `json:"apiVersion"`
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`

	// JSONPath selects the field, in kubectl's syntax.
	// +kubebuilder:validation:MinLength=1
	JSONPath string `json:"jsonPath"`
}
