package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// AnnotationBackupRequest on a PostgresCluster starts one backup each time its value changes.
const AnnotationBackupRequest = "zaentrum.io/backup-request"

// ConditionBackedUp is true while WAL archiving works and the latest backup succeeded on time. It is only set on a
// service with backups, and does not affect the phase.
const ConditionBackedUp = "BackedUp"

// Reasons of ConditionBackedUp. It also reports the reasons for an unusable Secret or a rejected request.
const (
	ReasonBackupSucceeded = "BackupSucceeded"
	ReasonNoBackupYet     = "NoBackupYet"
	ReasonBackupFailed    = "BackupFailed"
	ReasonBackupOverdue   = "BackupOverdue"
	ReasonArchivingFailed = "ArchivingFailed"
)

// ObjectStorage is a location in an S3-compatible object store.
type ObjectStorage struct {
	// Destination is s3://BUCKET or s3://BUCKET/PATH. Each archive is a directory in it, so services can share it.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^s3://[a-zA-Z0-9][-._a-zA-Z0-9]*(/[-._=a-zA-Z0-9]+)*/?$')",message="must be an s3 URL with a bucket and an optional path"
	Destination string `json:"destination"`

	// Endpoint is the URL of the S3 server. The default is Amazon S3.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^https?://[^@?#/ ]+(/[^@?# ]*)?$')",message="must be an http or https URL without credentials or a query"
	Endpoint string `json:"endpoint,omitempty"`

	// SecretName names a Secret in the same namespace with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and
	// optionally AWS_REGION, AWS_SESSION_TOKEN and ca.crt. zae never modifies the Secret.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	SecretName string `json:"secretName"`
}

// Backup configures the backups of a managed PostgreSQL database.
type Backup struct {
	ObjectStorage `json:",inline"`

	// Schedule is a cron expression with five fields, in UTC.
	// +kubebuilder:default="0 3 * * *"
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-*?,/a-zA-Z0-9]+( +[-*?,/a-zA-Z0-9]+){4}$')",message="must be a cron expression with five fields, such as 0 3 * * *"
	Schedule string `json:"schedule,omitempty"`

	// Retention is how far back the database can be restored, in days (d), weeks (w) or months (m).
	// +kubebuilder:default="30d"
	// +kubebuilder:validation:MaxLength=6
	// +kubebuilder:validation:XValidation:rule="self.matches('^[1-9][0-9]*[dwm]$')",message="must be a number of days, weeks or months, such as 30d, 8w or 6m"
	Retention string `json:"retention,omitempty"`
}

// Restore selects the archive and the point in time that a new database starts from.
type Restore struct {
	ObjectStorage `json:",inline"`

	// Archive is the name of the archive's directory in the destination.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Archive string `json:"archive"`

	// Time is the point in time to restore, in RFC 3339 format. The default is the end of the archive.
	// +kubebuilder:validation:Format=date-time
	// +kubebuilder:validation:MaxLength=40
	Time string `json:"time,omitempty"`
	// Database is the database to publish. It is only needed if the archive does not record it, and then defaults to app.
	// +kubebuilder:validation:MaxLength=63
	Database string `json:"database,omitempty"`
	// Owner is the owner of that database. The default is the database's name.
	// +kubebuilder:validation:MaxLength=63
	Owner string `json:"owner,omitempty"`
}

// RecoveryWindow describes the successful backups in an archive. It is empty if there are none.
type RecoveryWindow struct {
	// FirstRecoverableAt is the earliest point in time that can be restored.
	FirstRecoverableAt *metav1.Time `json:"firstRecoverableAt,omitempty"`
	// LastSuccessfulAt is when the latest successful backup finished.
	LastSuccessfulAt *metav1.Time `json:"lastSuccessfulAt,omitempty"`
}

// BackupStatus describes the archive that a service writes to.
type BackupStatus struct {
	// Archive names the PostgresArchive.
	Archive        string `json:"archive"`
	RecoveryWindow `json:",inline"`
	// DueAt is the first scheduled time that no successful backup has followed.
	DueAt *metav1.Time `json:"dueAt,omitempty"`
	// Request is the last value of the annotation zaentrum.io/backup-request for which a backup was started.
	Request string `json:"request,omitempty"`
}

// RestoreStatus records the restore that a service was created with.
type RestoreStatus struct {
	Archive     string       `json:"archive"`
	Time        string       `json:"time,omitempty"`
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// Reached is the requested time, or else the time of the last restored commit or base backup. It is empty if it is unknown.
	Reached string `json:"reached,omitempty"`
	// End is the end of the archive, which a restore of the latest state must reach.
	End *ArchivePosition `json:"end,omitempty"`
	// Version, Storage and Database describe the source, as far as the archive records it.
	Version  string    `json:"version,omitempty"`
	Storage  string    `json:"storage,omitempty"`
	Database *Database `json:"database,omitempty"`
}

// ArchivePosition is a record in the WAL of an archive.
type ArchivePosition struct {
	// Backup is the ID of a base backup that precedes the record.
	Backup   string `json:"backup"`
	Timeline int64  `json:"timeline"`
	LSN      string `json:"lsn"`
}

// PostgresArchive records a directory of backups and WAL files in an object store. The services controller writes it,
// and it outlives the service. Deleting it deletes nothing in the object store.
//
// +kubebuilder:object:root=true
// +kubebuilder:metadata:annotations={"argocd.argoproj.io/sync-options=Prune=false,Delete=false","kustomize.toolkit.fluxcd.io/prune=disabled"}
// +kubebuilder:printcolumn:name=Service,type=string,JSONPath=`.spec.service`
// +kubebuilder:printcolumn:name=Destination,type=string,JSONPath=`.spec.destination`
// +kubebuilder:printcolumn:name=Last backup,type=date,JSONPath=`.status.lastSuccessfulAt`
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
type PostgresArchive struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ArchiveSpec   `json:"spec"`
	Status ArchiveStatus `json:"status,omitempty"`
}

// ArchiveSpec holds what is needed to restore from an archive.
type ArchiveSpec struct {
	ObjectStorage `json:",inline"`

	// Service is the name of the PostgresCluster that was backed up.
	Service string `json:"service"`
	// Cluster is the name of its CloudNativePG Cluster.
	Cluster string `json:"cluster"`
	// Version is the PostgreSQL version. A restore needs the same major version.
	Version string `json:"version,omitempty"`
	// Storage is the size of the database's volume.
	Storage  string    `json:"storage,omitempty"`
	Database *Database `json:"database,omitempty"`
}

// ArchiveStatus describes the content of an archive, as last observed.
type ArchiveStatus struct {
	RecoveryWindow `json:",inline"`
	// ClosedAt is when the database stopped writing to the archive.
	ClosedAt *metav1.Time `json:"closedAt,omitempty"`
	// LastWAL is the last WAL file that zae has seen in the archive. A restore fails if the archive ends before it.
	LastWAL string `json:"lastWAL,omitempty"`
	// Manifest is a checksum of what was last written to the file zae.json in the archive.
	Manifest string `json:"manifest,omitempty"`
	// Backups are the latest 100 backups, newest first.
	Backups []BackupRun `json:"backups,omitempty"`
}

// BackupPhase is the state of one backup.
type BackupPhase string

// The phases of a backup.
const (
	BackupPending   BackupPhase = "Pending"
	BackupRunning   BackupPhase = "Running"
	BackupCompleted BackupPhase = "Completed"
	BackupFailed    BackupPhase = "Failed"
)

// BackupRun is one attempt to take a base backup.
type BackupRun struct {
	Name        string       `json:"name"`
	Phase       BackupPhase  `json:"phase"`
	StartedAt   metav1.Time  `json:"startedAt"`
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// Message is the cause of a failure.
	Message string `json:"message,omitempty"`
}

// PostgresArchiveList is a list of PostgresArchive resources.
//
// +kubebuilder:object:root=true
type PostgresArchiveList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []PostgresArchive `json:"items"`
}
