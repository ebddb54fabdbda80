package v1alpha1

import (
	"fmt"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const (
	// Finalizer is set on every service before anything is created for it.
	Finalizer = "zaentrum.io/service"
	// AnnotationAbandon set to "true" lets a service be deleted without cleanup.
	AnnotationAbandon = "zaentrum.io/abandon"
)

// Kind is a kind of service.
type Kind string

// The kinds of service.
const (
	KindPostgres    Kind = "PostgresCluster"
	KindClickHouse  Kind = "ClickHouseInstance"
	KindRedis       Kind = "RedisInstance"
	KindMeilisearch Kind = "MeilisearchInstance"
	KindGateway     Kind = "Gateway"
	KindChatUI      Kind = "ChatUI"
)

// Kinds returns all kinds of service.
func Kinds() []Kind {
	return []Kind{KindPostgres, KindClickHouse, KindRedis, KindMeilisearch, KindGateway, KindChatUI}
}

// ParseKind accepts a kind or its alias, ignoring case.
func ParseKind(s string) (Kind, error) {
	var aliases []string
	for _, k := range Kinds() {
		if strings.EqualFold(s, string(k)) || strings.EqualFold(s, k.Alias()) {
			return k, nil
		}
		aliases = append(aliases, k.Alias())
	}
	return "", fmt.Errorf("unknown service kind %q; use one of %s", s, strings.Join(aliases, ", "))
}

// Alias returns the short name of the kind, such as postgres.
func (k Kind) Alias() string {
	return strings.ToLower(strings.TrimSuffix(strings.TrimSuffix(string(k), "Cluster"), "Instance"))
}

// IsDatastore reports whether the kind supports spec.mode. Other kinds are always managed.
func (k Kind) IsDatastore() bool { return k != KindGateway && k != KindChatUI }

// GVK returns the kind with its group and version.
func (k Kind) GVK() schema.GroupVersionKind { return GroupVersion.WithKind(string(k)) }

// GVR returns the kind's API resource.
func (k Kind) GVR() schema.GroupVersionResource {
	return GroupVersion.WithResource(strings.ToLower(string(k)) + "s")
}

// Ref identifies a service within a namespace.
//
// +kubebuilder:object:generate=false
type Ref struct {
	Kind Kind
	Name string
}

var serviceName = regexp.MustCompile(`^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$`)

// ParseRef parses KIND/NAME, such as postgres/main.
func ParseRef(s string) (Ref, error) {
	alias, name, ok := strings.Cut(s, "/")
	if !ok {
		return Ref{}, fmt.Errorf("invalid service %q: use KIND/NAME, such as postgres/main", s)
	}
	kind, err := ParseKind(alias)
	if err != nil {
		return Ref{}, err
	}
	if !serviceName.MatchString(name) {
		return Ref{}, fmt.Errorf("invalid service name %q: use a DNS label of at most 40 characters that starts with a letter", name)
	}
	return Ref{kind, name}, nil
}

// String returns the form that ParseRef accepts.
func (r Ref) String() string { return r.Kind.Alias() + "/" + r.Name }

// Service is a service of any kind. It has the JSON form of the resource, but is not registered with a scheme: convert
// it from and to unstructured.
type Service struct {
	APIVersion        string `json:"apiVersion,omitempty"`
	Kind              Kind   `json:"kind"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ServiceSpec   `json:"spec"`
	Status ServiceStatus `json:"status,omitempty"`
}

// ServiceSpec is the union of the specs of all kinds.
type ServiceSpec struct {
	Mode           Mode            `json:"mode,omitempty"`
	Type           string          `json:"type,omitempty"`
	Managed        *Managed        `json:"managed,omitempty"`
	Adopt          *LocalReference `json:"adopt,omitempty"`
	External       *External       `json:"external,omitempty"`
	DeletionPolicy DeletionPolicy  `json:"deletionPolicy,omitempty"`
	PostgresRef    *LocalReference `json:"postgresRef,omitempty"`
	GatewayRef     *LocalReference `json:"gatewayRef,omitempty"`
	MeilisearchRef *LocalReference `json:"meilisearchRef,omitempty"`

	DeletionProtection bool  `json:"deletionProtection,omitempty"`
	SkipVerify         bool  `json:"skipVerify,omitempty"`
	CopyData           bool  `json:"copyData,omitempty"`
	CopyAttempt        int64 `json:"copyAttempt,omitempty"`
	PasswordRevision   int64 `json:"passwordRevision,omitempty"`

	AcceptDataLoss string `json:"acceptDataLoss,omitempty"`

	Backup  *Backup  `json:"backup,omitempty"`
	Restore *Restore `json:"restore,omitempty"`

	TemporaryAddon string `json:"temporaryAddon,omitempty"`
}

// FromUnstructured converts a resource of any service kind.
func FromUnstructured(u *unstructured.Unstructured) (*Service, error) {
	s := &Service{}
	return s, runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, s)
}

// Unstructured converts s for a Kubernetes client.
func (s *Service) Unstructured() (*unstructured.Unstructured, error) {
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(s)
	u := &unstructured.Unstructured{Object: object}
	u.SetGroupVersionKind(s.Kind.GVK())
	return u, err
}

// Ref returns the kind and name of s.
func (s *Service) Ref() Ref { return Ref{s.Kind, s.Name} }

// Mode returns spec.mode or its default.
func (s *Service) Mode() Mode {
	if s.Spec.Mode == "" {
		return ModeManaged
	}
	return s.Spec.Mode
}

// References returns the services that the spec refers to.
func (s *Service) References() []Ref {
	var refs []Ref
	add := func(kind Kind, ref *LocalReference) {
		if ref != nil {
			refs = append(refs, Ref{kind, ref.Name})
		}
	}
	add(KindPostgres, s.Spec.PostgresRef)
	add(KindGateway, s.Spec.GatewayRef)
	add(KindMeilisearch, s.Spec.MeilisearchRef)
	return refs
}
