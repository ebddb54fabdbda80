// Package v1alpha1 contains the zaentrum.io/v1alpha1 API types: ZaentrumAddon, and the subset of the Zaentrum platform
// resource that zae reads.
//
// +kubebuilder:object:generate=true
// +groupName=zaentrum.io
package v1alpha1
