package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Zaentrum is the platform. Another controller owns it; zae only reads the fields declared here.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:annotations={"argocd.argoproj.io/sync-options=Prune=false,Delete=false","kustomize.toolkit.fluxcd.io/prune=disabled"}
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=zaentrums
type Zaentrum struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Spec ZaentrumSpec `json:"spec,omitempty"`

	// Status belongs to the platform's own controller and is not read.
	//
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Status *runtime.RawExtension `json:"status,omitempty"`

	// SpecError is set only by zae's own clients, if they cannot decode the spec. Spec is then empty.
	SpecError string `json:"-"`
}

// ZaentrumList is a list of Zaentrum.
//
// +kubebuilder:object:root=true
type ZaentrumList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Zaentrum `json:"items"`
}

// ZaentrumSpec is the part of the platform's spec that is exposed to addons.
type ZaentrumSpec struct {
	// Hostname is the platform's public hostname; zaentrum.localhost when empty.
	//
	// +optional
	Hostname string `json:"hostname,omitempty"`

	// PartOf is the value of app.kubernetes.io/part-of; the namespace when empty.
	//
	// +optional
	PartOf string `json:"partOf,omitempty"`

	// ImagePullSecrets are pull secret names.
	//
	// +optional
	ImagePullSecrets []string `json:"imagePullSecrets,omitempty"`

	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Identity ZaentrumIdentity `json:"identity,omitempty"`

	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Network ZaentrumNetwork `json:"network,omitempty"`

	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	EventStreaming ZaentrumEventStreaming `json:"eventStreaming,omitempty"`

	// TLS, when set, makes the issuer URL that is derived from the hostname use https.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	TLS *ZaentrumTLS `json:"tls,omitempty"`

	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	VPN *ZaentrumVPN `json:"vpn,omitempty"`
}

// ZaentrumTLS is the certificate of the platform's hostname.
type ZaentrumTLS struct {
	// +optional
	SecretName string `json:"secretName,omitempty"`
}

// ZaentrumVPN is the proxy through which pods labeled zaentrum.io/vpn reach hosts outside the cluster.
type ZaentrumVPN struct {
	// Proxy is socks5://host:port or socks5h://host:port, without credentials or a path.
	// +optional
	Proxy string `json:"proxy,omitempty"`
	// ClusterCIDRs are the only destinations that such pods may connect to. Required with Proxy.
	// +optional
	ClusterCIDRs []string `json:"clusterCIDRs,omitempty"`
}

// Modes of a platform component.
const (
	ModeBundled  = "bundled"
	ModeExternal = "external"
)

// ZaentrumIdentity configures the platform's token issuer.
type ZaentrumIdentity struct {
	// Mode is bundled, the default, or external.
	//
	// +optional
	Mode string `json:"mode,omitempty"`
	// +optional
	Issuer string `json:"issuer,omitempty"`
	// IssuerScheme is the scheme of the bundled issuer; http when empty.
	//
	// +optional
	IssuerScheme string `json:"issuerScheme,omitempty"`
}

// ZaentrumNetwork is the platform's network.
type ZaentrumNetwork struct {
	// +optional
	IssuerHostAliasIP string `json:"issuerHostAliasIP,omitempty"`
}

// ZaentrumEventStreaming is the platform's event broker.
type ZaentrumEventStreaming struct {
	// Mode is bundled, the default, or external.
	//
	// +optional
	Mode string `json:"mode,omitempty"`
	// Bootstrap is the address of an external broker.
	//
	// +optional
	Bootstrap string `json:"bootstrap,omitempty"`
	// TopicPrefix is the tenant prefix of every topic. Defaults to "stube.".
	//
	// +optional
	TopicPrefix string `json:"topicPrefix,omitempty"`
	// CertSecret is the Secret with the client certificate for an external broker.
	//
	// +optional
	CertSecret string `json:"certSecret,omitempty"`
}
