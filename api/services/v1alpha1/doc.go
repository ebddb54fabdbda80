// Package v1alpha1 contains the services.zaentrum.io/v1alpha1 API types: six kinds of platform service, and Capability,
// which reports on the operators that they need. [Service] represents a service of any kind.
//
// +kubebuilder:object:generate=true
// +groupName=services.zaentrum.io
package v1alpha1

//go:generate go run sigs.k8s.io/controller-tools/cmd/controller-gen object paths=. crd:crdVersions=v1 output:crd:artifacts:config=../../../deploy/crds/services
