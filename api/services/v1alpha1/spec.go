package v1alpha1

import "k8s.io/apimachinery/pkg/runtime"

// Mode selects who owns a datastore.
//
// +kubebuilder:validation:Enum=managed;adopt;external
type Mode string

// The modes of a datastore.
const (
	ModeManaged  Mode = "managed"
	ModeAdopt    Mode = "adopt"
	ModeExternal Mode = "external"
)

// DeletionPolicy selects what happens to a managed datastore that is no longer needed.
//
// +kubebuilder:validation:Enum=Delete;Retain
type DeletionPolicy string

// The deletion policies.
const (
	DeletionDelete DeletionPolicy = "Delete"
	DeletionRetain DeletionPolicy = "Retain"
)

// The types of a RedisInstance.
const (
	RedisStandalone  = "standalone"
	RedisReplication = "replication"
)

// CommonSpec holds the fields that every kind has.
type CommonSpec struct {
	// Managed configures the objects that zae creates. It is ignored in adopt and external mode, except for consumersOnly.
	Managed *Managed `json:"managed,omitempty"`

	// DeletionPolicy applies when the service is deleted or migrated to another datastore. With Retain, zae leaves the
	// objects in place and stops managing them.
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`

	// DeletionProtection holds any deletion or migration that would delete data, until it is set to false.
	DeletionProtection bool `json:"deletionProtection,omitempty"`

	// AcceptDataLoss lets a service continue without the data that its status reports as lost, newer or not copied. The
	// status names the value, which applies only to that loss.
	// +kubebuilder:validation:MaxLength=253
	AcceptDataLoss string `json:"acceptDataLoss,omitempty"`
	// PasswordRevision replaces the generated password each time it is increased.
	// +kubebuilder:validation:Minimum=0
	PasswordRevision int64 `json:"passwordRevision,omitempty"`
}

// DatastoreSpec is the desired state of a datastore.
//
// +kubebuilder:validation:XValidation:rule="!has(self.mode) || self.mode != 'adopt' || has(self.adopt)",message="mode adopt requires adopt.name"
// +kubebuilder:validation:XValidation:rule="!has(self.mode) || self.mode != 'external' || has(self.external)",message="mode external requires external.secretName"
// +kubebuilder:validation:XValidation:rule="!has(self.restore) || has(oldSelf.restore) && self.restore == oldSelf.restore",message="restore can only be set when the service is created; restore into a new service"
// +kubebuilder:validation:XValidation:rule="has(self.temporaryAddon) ? has(oldSelf.temporaryAddon) && self.temporaryAddon == oldSelf.temporaryAddon : !has(oldSelf.temporaryAddon)",message="temporaryAddon can only be set when the service is created, and cannot be changed"
type DatastoreSpec struct {
	CommonSpec `json:",inline"`

	// Mode is managed (zae creates the datastore), adopt (it exists in this namespace) or external (it runs elsewhere).
	// Changing it does not copy data, unless copyData is set.
	// +kubebuilder:default=managed
	Mode Mode `json:"mode,omitempty"`

	// Adopt names the existing custom resource of the datastore's operator or, for Meilisearch, the existing Helm
	// release. zae never modifies it.
	Adopt *LocalReference `json:"adopt,omitempty"`

	External *External `json:"external,omitempty"`

	// SkipVerify lets a migration delete the old datastore without connecting to the new one. A URI that names the old
	// datastore is still refused. Remove the field after the migration, or it applies to the next one too.
	SkipVerify bool `json:"skipVerify,omitempty"`

	// CopyData makes a migration copy the data to the new datastore. Only PostgresCluster supports it.
	CopyData bool `json:"copyData,omitempty"`
	// CopyAttempt retries a failed copy each time it is increased.
	// +kubebuilder:validation:Minimum=0
	CopyAttempt int64 `json:"copyAttempt,omitempty"`

	// Backup enables scheduled backups and continuous WAL archiving. It is ignored in adopt and external mode. Only
	// PostgresCluster supports it.
	Backup *Backup `json:"backup,omitempty"`
	// Restore fills the service's first managed database from an archive, and has no effect after that. Only
	// PostgresCluster supports it.
	Restore *Restore `json:"restore,omitempty"`

	// TemporaryAddon names the temporary addon that the service is created for. The service and its data are deleted with
	// that addon, unless the service is protected, has another consumer, or has taken kept data back.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	TemporaryAddon string `json:"temporaryAddon,omitempty"`
}

// RedisSpec is the desired state of a RedisInstance.
//
// +kubebuilder:validation:XValidation:rule="has(self.type) && self.type == 'replication' || !has(self.managed) || !has(self.managed.instances) || self.managed.instances == 1",message="more than one instance requires type replication"
type RedisSpec struct {
	DatastoreSpec `json:",inline"`

	// Type selects the Redis operator's resource kind: Redis or RedisReplication. Changing it replaces a managed
	// datastore.
	// +kubebuilder:validation:Enum=standalone;replication
	// +kubebuilder:default=standalone
	Type string `json:"type,omitempty"`
}

// GatewaySpec is the desired state of a Gateway.
type GatewaySpec struct {
	CommonSpec `json:",inline"`

	// PostgresRef names the PostgresCluster that stores the gateway's data.
	PostgresRef LocalReference `json:"postgresRef"`
}

// ChatUISpec is the desired state of a ChatUI.
type ChatUISpec struct {
	CommonSpec `json:",inline"`

	// GatewayRef names the Gateway that serves the models.
	GatewayRef LocalReference `json:"gatewayRef"`
	// MeilisearchRef names a MeilisearchInstance, which enables search.
	MeilisearchRef *LocalReference `json:"meilisearchRef,omitempty"`
}

// Managed configures the objects that zae creates.
type Managed struct {
	// Name replaces the service's name in the names of the objects. Changing it replaces the datastore.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name,omitempty"`

	// Version is the version of the datastore, such as 7.2.11. If it is not set, a running datastore keeps its version.
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9]+([.][0-9]+){0,3}$')",message="must be a version such as 17.5 or 7.2.11, without a prefix"
	Version string `json:"version,omitempty"`

	// Instances is the number of replicas. The default is 1, or 2 for Redis replication.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=99
	Instances int32 `json:"instances,omitempty"`

	// Storage is the volume size per instance. The default is 1Gi.
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule="self.matches('^[1-9][0-9]*([.][0-9]+)?[MGT]i?$')",message="must be a size such as 500Mi or 10Gi"
	Storage string `json:"storage,omitempty"`

	// StorageClass defaults to the cluster's default class.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	StorageClass string `json:"storageClass,omitempty"`

	// Locale is the locale of a new PostgreSQL database: a language tag for ICU, such as de-DE, or a locale of the image,
	// such as C or de_DE.UTF-8. The default is C.UTF-8, or that of the database that is copied.
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[a-zA-Z][-_.@a-zA-Z0-9]*$`
	Locale string `json:"locale,omitempty"`

	// Extensions are created in a PostgreSQL database. Only permitted ones are accepted. Removing one does not drop it.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=63
	Extensions *[]string `json:"extensions,omitempty"` // a pointer keeps Managed comparable

	// Memory is the memory limit of each PostgreSQL or Redis instance. The default for a new datastore is 2Gi.
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule="self.matches('^[1-9][0-9]*([.][0-9]+)?[MGT]i?$')",message="must be a size such as 512Mi or 4Gi"
	Memory string `json:"memory,omitempty"`

	// CPU is the CPU limit of each PostgreSQL or Redis instance. By default there is none.
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule="self.matches('^([1-9][0-9]*m?|[0-9]+[.][0-9]{1,3})$')",message="must be an amount such as 500m or 2"
	CPU string `json:"cpu,omitempty"`

	// ConsumersOnly adds a NetworkPolicy to a PostgreSQL or Redis that admits only its consumers, its operator and zae. In
	// adopt mode, it applies only to the datastore that the service was created with.
	ConsumersOnly bool `json:"consumersOnly,omitempty"`

	// Overrides is merged into the spec of the third-party operator's custom resource, or into the chart's values. It
	// must not contain credentials.
	// +kubebuilder:pruning:PreserveUnknownFields
	Overrides *runtime.RawExtension `json:"overrides,omitempty"`
}

// External describes a datastore that runs elsewhere.
type External struct {
	// SecretName names a Secret in the same namespace that has the key uri. zae never modifies the Secret.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	SecretName string `json:"secretName"`
}

// LocalReference names an object in the same namespace.
type LocalReference struct {
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
}
