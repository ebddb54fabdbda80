package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Phase summarizes the conditions of a service. It is empty before the first reconcile.
type Phase string

// The phases of a service.
const (
	PhaseProgressing Phase = "Progressing"
	PhaseMigrating   Phase = "Migrating"
	PhaseReady       Phase = "Ready"
	// PhaseBlocked needs action from the user. The service recovers by itself once the cause is fixed.
	PhaseBlocked  Phase = "Blocked"
	PhaseDeleting Phase = "Deleting"
)

// Condition types of a service.
const (
	ConditionReady             = "Ready"
	ConditionCapabilitiesReady = "CapabilitiesReady"
	ConditionDatastoreReady    = "DatastoreReady"
	ConditionMigrating         = "Migrating"
	ConditionDeleting          = "Deleting"
	ConditionLicensed          = "Licensed" // only set if a license is required
	// ConditionConnected reports whether the controller can connect with the published credentials. It does not affect
	// the phase.
	ConditionConnected = "Connected"
	// ConditionReconciling and ConditionStalled follow kstatus: each is either true or absent.
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
)

// Reasons of ConditionReady while the controller keeps data that the spec would have it delete.
const (
	// ReasonDeletionProtected means that spec.deletionProtection is set.
	ReasonDeletionProtected = "DeletionProtected"
	// ReasonDatastoreInUse means that the new connection, or another service, leads to the old datastore.
	ReasonDatastoreInUse = "DatastoreInUse"
	// ReasonVerificationFailed means that the new datastore is not known to work, or to be another server.
	ReasonVerificationFailed = "VerificationFailed"
	// ReasonDataNotCopied means that a migration would continue without the data, and spec.acceptDataLoss does not allow that.
	ReasonDataNotCopied = "DataNotCopied"
)

// ReasonInUse is the reason of ConditionDeleting while consumers block the deletion.
const ReasonInUse = "InUse"

// ReasonNameConflict is the reason of ConditionReady while a name that the service needs is taken by an object that it
// does not own.
const ReasonNameConflict = "NameConflict"

// ReasonReplicaNotStreaming is the reason of ConditionReady once a PostgreSQL replica has been disconnected for a minute.
const ReasonReplicaNotStreaming = "ReplicaNotStreaming"

// ReasonStaleReplicaPromoted is the reason of ConditionReady while a former primary's volume may have writes that the
// current primary lacks.
const ReasonStaleReplicaPromoted = "StaleReplicaPromoted"

// ServiceStatus is the observed state of a service.
type ServiceStatus struct {
	Phase Phase `json:"phase,omitempty"`
	// Message is a one-line, human-readable summary.
	Message            string `json:"message,omitempty"`
	ObservedGeneration int64  `json:"observedGeneration,omitempty"`
	// DataLossID is the value of spec.acceptDataLoss with which a held service continues.
	DataLossID string `json:"dataLossID,omitempty"`

	// Binding names the connection Secret. The name is the same in every mode.
	Binding *LocalReference `json:"binding,omitempty"`
	// Address is the HOST:PORT in the connection Secret. It is not set for an external datastore, whose URI is secret.
	Address string `json:"address,omitempty"`
	// DatabaseName is the database at that address, if the datastore has databases.
	DatabaseName string `json:"databaseName,omitempty"`
	// Capabilities are the operators that the service needs, in install order.
	Capabilities []CapabilityState `json:"capabilities,omitempty"`
	// Datastore is the datastore that the spec selects.
	Datastore *Datastore `json:"datastore,omitempty"`
	Applied   *Applied   `json:"applied,omitempty"`
	// UsedBy lists the addons and services that block deletion, such as addon/notes or gateway/llm.
	UsedBy []string `json:"usedBy,omitempty"`
	// TakenBack is true if the service has taken over the datastore and consumers of a pruned service of the same name.
	TakenBack bool `json:"takenBack,omitempty"`
	// TakeBackPending is true until the service has been Ready on the data that it took back. Until then, deleting the
	// resource keeps that data again, unless the deletion is confirmed.
	TakeBackPending bool `json:"takeBackPending,omitempty"`
	// Temporary is Claimed once the addon in spec.temporaryAddon exists, and Released if the service no longer depends on it.
	Temporary TemporaryState `json:"temporary,omitempty"`

	// Backup is set while backups are enabled. The condition BackedUp reports any failure.
	Backup  *BackupStatus  `json:"backup,omitempty"`
	Restore *RestoreStatus `json:"restore,omitempty"`
	// Copy is set while a migration copies data, and after the copy has failed.
	Copy *CopyStatus `json:"copy,omitempty"`
	// PasswordRevision is the last spec.passwordRevision that the controller has handled. The condition
	// PasswordRotated has the result.
	PasswordRevision int64 `json:"passwordRevision,omitempty"`

	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// Target identifies a datastore. A change of target is a migration.
type Target struct {
	Mode Mode   `json:"mode,omitempty"`
	Type string `json:"type,omitempty"`
	// Ref is the third-party operator's custom resource, the Helm release or the external Secret, as KIND/NAME.
	Ref string `json:"ref,omitempty"`
}

// Datastore describes a datastore and who owns it.
type Datastore struct {
	Target `json:",inline"`
	// Provenance is owned, adopted or external.
	Provenance string `json:"provenance,omitempty"`
	ObjectUID  string `json:"objectUID,omitempty"`
	// ChartVersion is set if the datastore is a Helm release.
	ChartVersion string `json:"chartVersion,omitempty"`
	// Version is the version that the datastore ran when it was last ready.
	Version string `json:"version,omitempty"`
	// Storage describes the existing volumes of a managed datastore.
	Storage *Volumes `json:"storage,omitempty"`
	// Database describes a managed PostgreSQL database when it was last ready, and DatabaseUID is the UID of its Cluster.
	Database    *Database `json:"database,omitempty"`
	DatabaseUID string    `json:"databaseUID,omitempty"`
	// LostAt is when zae found that the published datastore no longer exists.
	LostAt *metav1.Time `json:"lostAt,omitempty"`
	// DisconnectedReplica is a running replica of a managed PostgreSQL that does not stream from its ready primary.
	DisconnectedReplica *DisconnectedReplica `json:"disconnectedReplica,omitempty"`
	// Replication records which instances of a managed PostgreSQL have its latest writes.
	Replication *Replication `json:"replication,omitempty"`
}

// Replication is the last known state of a PostgreSQL with replicas. It is kept through failovers and failed queries.
type Replication struct {
	// Primary is the name of the primary instance.
	Primary string `json:"primary"`
	// Streaming lists the replicas that streamed from that primary when it last answered.
	Streaming []string `json:"streaming,omitempty"`
	// FormerPrimaries were replaced by a replica that was not known to stream, and have not streamed since.
	FormerPrimaries []FormerPrimary `json:"formerPrimaries,omitempty"`
}

// FormerPrimary is a PostgreSQL instance whose volume may have writes that the current primary lacks.
type FormerPrimary struct {
	// Name is that of the instance's pod and PVC.
	Name string `json:"name"`
	// PVCUID identifies the PVC, because instance names are reused.
	PVCUID string `json:"pvcUID"`
	// Since is when zae found it replaced.
	Since metav1.Time `json:"since"`
	// Overdue is set once it has not streamed for a minute.
	Overdue bool `json:"overdue,omitempty"`
}

// DisconnectedReplica is a PostgreSQL instance that does not stream from the primary.
type DisconnectedReplica struct {
	// Name is that of the instance's pod.
	Name string `json:"name"`
	// Since is when zae first found it disconnected.
	Since metav1.Time `json:"since"`
}

// Volumes describes the data volumes of a datastore.
type Volumes struct {
	// Size is the size that the smallest volume requests.
	Size  string `json:"size"`
	Class string `json:"class,omitempty"`
	// Expandable reports whether the storage class allows volumes to grow.
	Expandable bool `json:"expandable,omitempty"`
}

// Applied records the datastore that the connection Secret points to, and everything that must be cleaned up. Objects
// are recorded before they are created, so a crash cannot leak any.
type Applied struct {
	Target `json:",inline"`
	// Previous is the datastore, as KIND/NAME, that the connection Secret pointed to before an unfinished migration.
	Previous string `json:"previous,omitempty"`
	// ExpiredLossIDs are the values of spec.acceptDataLoss whose migration has ended. They release no later migration.
	ExpiredLossIDs []string `json:"expiredLossIDs,omitempty"`
	// Restricted is the adopted datastore, as KIND/NAME, for which the service was created with managed.consumersOnly.
	Restricted string `json:"restricted,omitempty"`
	// References maps each referenced service to the revision of its connection that is in use.
	References map[string]string `json:"references,omitempty"`
	// Objects are the objects that the spec needs, in creation order.
	Objects []ObjectReference `json:"objects,omitempty"`
	// Orphans are objects of an earlier spec that have yet to be deleted or, with the Retain policy, handed over to the
	// user.
	Orphans []ObjectReference `json:"orphans,omitempty"`
	// TakenOver lists the datastores, as KIND/NAME, that zae created and the user now manages, for example after a helm
	// upgrade. They are never deleted, and neither are the objects that they need.
	TakenOver []string `json:"takenOver,omitempty"`
	// Capabilities are the operators that this service has requested and not yet released.
	Capabilities []string `json:"capabilities,omitempty"`
}

// ObjectReference identifies an object in the service's namespace. A Helm release has the kind HelmRelease.
type ObjectReference struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
	UID  string `json:"uid,omitempty"`
}

// String returns KIND/NAME.
func (o ObjectReference) String() string { return o.Kind + "/" + o.Name }

// Is reports whether two references have the same kind and name.
func (o ObjectReference) Is(other ObjectReference) bool {
	return o.Kind == other.Kind && o.Name == other.Name
}
