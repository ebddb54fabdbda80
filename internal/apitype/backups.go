package apitype

import servicesv1 "zaentrum.io/zae/api/services/v1alpha1"

// PathBackups is the path of the endpoint that lists backups.
const PathBackups = "/api/portal/backups"

// BackupList is the response to GET /api/portal/backups.
type BackupList struct {
	// Newest first.
	Archives []BackupArchive `json:"archives"`
}

// BackupArchive is a directory of backups and WAL files in an object store. It outlives its service.
type BackupArchive struct {
	// Pass this as restore.archive to create a service from the archive.
	Name   string                   `json:"name"`
	Spec   servicesv1.ArchiveSpec   `json:"spec"`
	Status servicesv1.ArchiveStatus `json:"status"`
}

// BackupRequest is the response to POST /api/portal/services/{kind}/{name}/backups.
type BackupRequest struct {
	Archive string `json:"archive"`
	// The backup appears under this name in the archive once the controller has started it.
	Name string `json:"name"`
}
