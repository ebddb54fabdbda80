package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// KindZaentrumAddonPreview is the kind of a preview.
	KindZaentrumAddonPreview = "ZaentrumAddonPreview"
	// PreviewTTLSeconds is how long after its creation the operator deletes a preview.
	PreviewTTLSeconds = 120
	// MaxPreviews limits the number of previews in a namespace.
	MaxPreviews = 20
	// PreviewArchiveKey is the key of a local chart's archive in a preview's Secret. It cannot be the path of an input.
	PreviewArchiveKey = ".chart.tgz"
)

// PreviewSecretPrefix returns the name prefix of the Secrets that hold the secret inputs of an addon's previews.
func PreviewSecretPrefix(addon string) string { return ValuesObjectPrefix(addon) + "preview-" }

// ZaentrumAddonPreview asks the operator to plan a proposed spec without changing the addon. The operator writes the
// status once, and deletes the preview two minutes after its creation.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:annotations={"argocd.argoproj.io/sync-options=Prune=false,Delete=false","kustomize.toolkit.fluxcd.io/prune=disabled"}
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Addon",type=string,JSONPath=`.spec.addon`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type ZaentrumAddonPreview struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   PreviewSpec   `json:"spec"`
	Status PreviewStatus `json:"status,omitempty"`
}

// Expiry returns when the operator deletes the preview.
func (p *ZaentrumAddonPreview) Expiry() metav1.Time {
	return metav1.Unix(p.CreationTimestamp.Unix()+PreviewTTLSeconds, 0)
}

// Complete reports whether the status holds the result for the current spec.
func (p *ZaentrumAddonPreview) Complete() bool {
	return p.Status.Phase != "" && p.Status.ObservedGeneration == p.Generation
}

// ZaentrumAddonPreviewList is a list of ZaentrumAddonPreview.
//
// +kubebuilder:object:root=true
type ZaentrumAddonPreviewList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ZaentrumAddonPreview `json:"items"`
}

// PreviewSpec is a proposed change to an addon, or a request to list what removed addons left.
//
// +kubebuilder:validation:XValidation:rule="(has(self.listKept) && self.listKept) || (has(self.addon) && has(self.proposed))",message="addon and proposed are required unless listKept is set"
type PreviewSpec struct {
	// Addon is the name of the addon, which need not exist.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Addon string `json:"addon"`

	// Proposed replaces the addon's spec. Its suspend field is ignored.
	// +optional
	Proposed ZaentrumAddonSpec `json:"proposed"`

	// ListKept asks for status.kept instead of a plan.
	// +optional
	ListKept bool `json:"listKept,omitempty"`

	// Unconfirmed plans the spec as if it were applied directly, as with kubectl. That confirms no deletion of a PVC.
	// +optional
	Unconfirmed bool `json:"unconfirmed,omitempty"`

	// Annotations are added to those of the addon.
	// +optional
	Annotations map[string]string `json:"annotations,omitempty"`

	// Secret names a Secret in proposed.valuesFrom that exists only for this preview. It must be named
	// zaentrum-addon-<addon>-preview-… and owned by the preview. The operator waits for it, and deletes it after use.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^zaentrum-addon-[-a-z0-9]+$`
	Secret string `json:"secret,omitempty"`
}

// PreviewStatus is the result of a preview.
type PreviewStatus struct {
	// Phase is Planned or PlanFailed once the preview is complete.
	// +optional
	Phase Phase `json:"phase,omitempty"`

	// Message is a one-line, human-readable summary.
	// +optional
	Message string `json:"message,omitempty"`

	// ObservedGeneration is the generation of the preview that the status was written for.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Plan is the plan that the addon would have if it were suspended with the proposed spec.
	// +optional
	Plan *Plan `json:"plan,omitempty"`

	// FirstRoute is the route with which to add an addon that has never been installed: plan.suggestedRoute, with the
	// restrictions that an admin chose for an earlier attempt.
	// +optional
	FirstRoute *Route `json:"firstRoute,omitempty"`

	// RestrictedRoute is the addon's route with the stricter settings that the planned chart suggests. It is set only if there
	// are any, and no revision has been healthy yet.
	// +optional
	RestrictedRoute *Route `json:"restrictedRoute,omitempty"`

	// Diff lists the objects that would be created, updated or deleted.
	// +optional
	// +listType=atomic
	Diff []ObjectDiff `json:"diff,omitempty"`

	// ValuesSecrets lists the addon's values Secrets without their data, including those kept from a removed addon.
	// +optional
	// +listType=atomic
	ValuesSecrets []ValuesSecret `json:"valuesSecrets,omitempty"`

	// Kept answers spec.listKept. It is sorted by addon, with data first.
	// +optional
	// +listType=atomic
	Kept []KeptObject `json:"kept,omitempty"`
}

// KeptObject is a PVC or values Secret that a removed addon left.
type KeptObject struct {
	// Addon is the name of the removed addon.
	Addon string `json:"addon"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`

	// Size is the storage that a PVC requests.
	// +optional
	Size string `json:"size,omitempty"`

	// Inputs lists the secret inputs that the last deployed revision read from a values Secret. It is empty for a Secret
	// that only an earlier revision used.
	// +optional
	Inputs []string `json:"inputs,omitempty"`

	// Access describes who could open the removed addon, if it was isolated. A new addon of its name inherits that.
	// +optional
	Access string `json:"access,omitempty"`

	// ChartName is the name in the Chart.yaml of the removed addon, if it was recorded.
	// +optional
	ChartName string `json:"chartName,omitempty"`

	// Version is the removed addon's chart version, if it was recorded together with its plain values.
	// +optional
	Version string `json:"version,omitempty"`

	// NeedsAdoption is true for a PVC that was orphaned or restored instead of kept. A new addon takes it back only when
	// asked to adopt it.
	// +optional
	NeedsAdoption bool `json:"needsAdoption,omitempty"`

	// OnlySecrets is true if the addon is removed, and none of its PVCs or datastores remains.
	// +optional
	OnlySecrets bool `json:"onlySecrets,omitempty"`

	// KeptFor names the datastores for which a Secret with generated values stays. It is deleted with the last of them.
	// +optional
	KeptFor []string `json:"keptFor,omitempty"`

	// Installed is true if an addon of that name is installed again, and does not use the object.
	// +optional
	Installed bool `json:"installed,omitempty"`

	// Namespace is the object's namespace.
	// +optional
	Namespace string `json:"namespace,omitempty"`

	CreatedAt metav1.Time `json:"createdAt"`
}

// DiffAction is what would happen to an object.
//
// +kubebuilder:validation:Enum=create;update;delete
type DiffAction string

// The actions in a diff.
const (
	DiffCreate DiffAction = "create"
	DiffUpdate DiffAction = "update"
	DiffDelete DiffAction = "delete"
)

// ObjectDiff is the change to one object.
type ObjectDiff struct {
	Kind   string     `json:"kind"`
	Name   string     `json:"name"`
	Action DiffAction `json:"action"`

	// Fields are the fields that change, sorted by path. A deleted object has none.
	// +optional
	// +listType=atomic
	Fields []FieldDiff `json:"fields,omitempty"`

	// Omitted counts the fields that were left out to limit the size of the diff.
	// +optional
	Omitted int32 `json:"omitted,omitempty"`
}

// FieldDiff is the change to one field.
type FieldDiff struct {
	// Path is the field, such as spec.template.spec.containers[worker].image.
	Path string `json:"path"`

	// Old is the deployed value as JSON, (masked) or (too large). It is omitted if the field is added.
	// +optional
	Old string `json:"old,omitempty"`

	// New is the proposed value as JSON, (masked) or (too large). It is omitted if the field is removed.
	// +optional
	New string `json:"new,omitempty"`
}

// Masked replaces a value in a FieldDiff that may derive from a secret. It is not JSON, so no value can equal it.
const Masked = "(masked)"
