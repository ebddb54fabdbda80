package template

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	"zaentrum.io/zae/internal/kube/manifest"
)

// clusterScoped lists the cluster-scoped kinds of every built-in API group, for rendering without discovery.
var clusterScoped = map[string][]string{
	"": {"ComponentStatus", "Namespace", "Node", "PersistentVolume"},
	"admissionregistration.k8s.io": {
		"MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "MutatingWebhookConfiguration",
		"ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "ValidatingWebhookConfiguration",
	},
	"apiextensions.k8s.io":         {"CustomResourceDefinition"},
	"apiregistration.k8s.io":       {"APIService"},
	"apps":                         nil,
	"autoscaling":                  nil,
	"batch":                        nil,
	"certificates.k8s.io":          {"CertificateSigningRequest", "ClusterTrustBundle"},
	"coordination.k8s.io":          nil,
	"discovery.k8s.io":             nil,
	"events.k8s.io":                nil,
	"flowcontrol.apiserver.k8s.io": {"FlowSchema", "PriorityLevelConfiguration"},
	"networking.k8s.io":            {"IPAddress", "IngressClass", "ServiceCIDR"},
	"node.k8s.io":                  {"RuntimeClass"},
	"policy":                       nil,
	"rbac.authorization.k8s.io":    {"ClusterRole", "ClusterRoleBinding"},
	"resource.k8s.io":              {"DeviceClass", "DeviceTaintRule", "ResourceSlice"},
	"scheduling.k8s.io":            {"PriorityClass"},
	"storage.k8s.io":               {"CSIDriver", "CSINode", "StorageClass", "VolumeAttachment", "VolumeAttributesClass"},
	"storagemigration.k8s.io":      {"StorageVersionMigration"},
	"templates.zaentrum.io":        nil,
}

// NamespacedMapping implements Source.Namespaced for a result of discovery. Discovery also accepts lower-case kinds, so
// it refuses any other spelling of Secret, which would bypass the rules for Secrets.
func NamespacedMapping(mapping *meta.RESTMapping) (bool, error) {
	isSecret := mapping.Resource.GroupResource() == schema.GroupResource{Resource: "secrets"}
	if kind := mapping.GroupVersionKind; isSecret && kind != secretKind {
		return false, fmt.Errorf("kind %q must be spelled %s", kind.Kind, secretKind.Kind)
	}
	return mapping.Scope.Name() == meta.RESTScopeNameNamespace, nil
}

// Knows reports whether a kind is built in, or the snapshot has its CRD or one of its objects.
func (s *Snapshot) Knows(kind schema.GroupKind) bool {
	_, builtIn := clusterScoped[kind.Group]
	_, seen := s.namespaced[kind]
	return builtIn || seen
}

// Namespaced implements Source. A custom kind's scope comes from its CRD, or else from its objects in the snapshot.
// With neither, the kind is assumed to be namespaced.
func (s *Snapshot) Namespaced(gvk schema.GroupVersionKind) (bool, error) {
	kind := gvk.GroupKind()
	if !s.serves(gvk) {
		return false, &meta.NoKindMatchError{GroupKind: kind, SearchedVersions: []string{gvk.Version}}
	}
	if kinds, builtIn := clusterScoped[kind.Group]; builtIn {
		return !slices.Contains(kinds, kind.Kind), nil
	}
	namespaced, seen := s.namespaced[kind]
	return namespaced || !seen, nil
}

// serves is false for a version that a CRD lacks and for a misspelled built-in kind.
func (s *Snapshot) serves(gvk schema.GroupVersionKind) bool {
	if versions := s.served[gvk.GroupKind()]; versions != nil {
		return slices.Contains(versions, gvk.Version)
	}
	return clientgoscheme.Scheme.Recognizes(gvk) || !clientgoscheme.Scheme.IsGroupRegistered(gvk.Group)
}

// learnScope records what an object implies about the scope of kinds.
func (s *Snapshot) learnScope(o manifest.Object) {
	for gvk, namespaced := range definedKinds(o) {
		kind := gvk.GroupKind()
		s.namespaced[kind], s.served[kind] = namespaced, append(s.served[kind], gvk.Version)
	}
	id := o.QualifiedID()
	if kind := id.GVK().GroupKind(); s.served[kind] == nil {
		s.namespaced[kind] = s.namespaced[kind] || id.Namespace != ""
	}
}
