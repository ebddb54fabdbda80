// Package v1alpha1 contains the templates.zaentrum.io/v1alpha1 API types: Template and TemplateInstance.
//
// +kubebuilder:object:generate=true
// +groupName=templates.zaentrum.io
package v1alpha1

//go:generate go run sigs.k8s.io/controller-tools/cmd/controller-gen object paths=./... crd:crdVersions=v1 output:crd:artifacts:config=../../../deploy/crds
