package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/pgarchive"
	"zaentrum.io/zae/internal/values"
)

const (
	// bucketTimeout leaves the rest of a reconcile enough time if the object store does not answer.
	bucketTimeout = 15 * time.Second
	bucketRetry   = 15 * time.Second
	manifestRetry = 10 * time.Minute
)

// OpenStore connects to a destination with the credentials in its Secret. p.Dial must not be nil.
func (p Manager) OpenStore(ctx context.Context, storage servicesv1.ObjectStorage) (*pgarchive.Store, error) {
	data, err := p.RequireSecret(ctx, storage.SecretName)
	if err != nil {
		return nil, err
	}
	return pgarchive.Open(storage, func(key string) string { return string(data[key]) }, &http.Transport{DialContext: p.Dial})
}

// writeManifest stores an archive's record beside it after each backup, each change, and when it is closed. A failure
// does not affect the backups, so it is only an event.
func (p Manager) writeManifest(ctx context.Context, archive *servicesv1.PostgresArchive) {
	spec := archive.Spec
	status := &archive.Status
	checksum := values.Checksum(upstream.Tree{"spec": spec, "backup": status.LastSuccessfulAt, "closed": status.ClosedAt})
	if p.Dial == nil || status.LastSuccessfulAt == nil || status.Manifest == checksum {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	if err := p.uploadManifest(ctx, archive); err != nil {
		p.RequeueWithin(manifestRetry)
		p.Event(corev1.EventTypeWarning, "ManifestNotWritten", "backup", fmt.Sprintf("Cannot write zae.json to archive %s, which a restore on another cluster needs: %v", archive.Name, err))
		return
	}
	status.Manifest = checksum
}

// uploadManifest also records the last WAL file in the archive's status.
func (p Manager) uploadManifest(ctx context.Context, archive *servicesv1.PostgresArchive) error {
	spec := archive.Spec
	status := &archive.Status
	store, err := p.OpenStore(ctx, spec.ObjectStorage)
	if err != nil {
		return err
	}
	last, err := store.LastWAL(ctx, archive.Name)
	status.LastWAL = max(status.LastWAL, last) // an incomplete listing counts too
	if err != nil {
		return err
	}
	return store.WriteManifest(ctx, archive.Name, pgarchive.Manifest{
		Namespace: archive.Namespace,
		Service:   spec.Service,
		Version:   spec.Version,
		Storage:   spec.Storage,
		Database:  spec.Database,
		LastWAL:   status.LastWAL,
	})
}

// Unreadable reports that a check of the object store failed. It returns nil if the spec accepts that.
func (p Manager) Unreadable(what string, cause error) error {
	err := p.UnlessAccepted(servicesv1.AcceptUnverified,
		pending.Blocked(servicesv1.ReasonArchiveUnreadable, "cannot %s: %v; fix the cause, or continue without this check", what, cause))
	if err != nil {
		p.RequeueWithin(bucketRetry)
	}
	return err
}

// AwaitSystemID holds a database that cannot be compared with its record, unless the spec accepts that.
func (p Manager) AwaitSystemID() error {
	return p.UnlessAccepted(servicesv1.AcceptUnverified,
		pending.Waiting("WaitingForSystemID", "waiting for CloudNativePG to report the system identifier; to continue without this check"))
}

var archiveTime = lazy.Regexp(`-([0-9]{14})-[0-9a-f]{6}$`)

// createdAt returns the time in the name of an archive, in a form that sorts, or "".
func createdAt(archive string) string {
	if match := archiveTime().FindStringSubmatch(archive); match != nil {
		return match[1]
	}
	return ""
}

// CheckNoNewerArchive holds the first Cluster of a service if its destination has later data of the same service than the
// Cluster would start with. That is what a saved manifest finds after the loss of a cluster.
func (p Manager) CheckNoNewerArchive(ctx context.Context, cluster string) error {
	if p.Dial == nil {
		return nil
	}
	source := cmp.Or(p.Service.Spec.Restore, &servicesv1.Restore{}).Archive
	newer, err := p.newestArchive(ctx, cluster, createdAt(source))
	switch {
	case err != nil:
		return p.Unreadable("look for earlier backups in "+p.Service.Spec.Backup.Destination, err)
	case newer == "":
		return nil
	}
	return p.UnlessAccepted(newer, pending.Blocked(servicesv1.ReasonNewerArchive,
		"archive %s has later data of this service than it would start with; to restore that, delete the service and create it with --restore %[1]s "+
			"(spec.restore.archive, without a time); to start without that data", newer))
}

// newestArchive returns the service's newest restorable archive that was created after a time, or "".
func (p Manager) newestArchive(ctx context.Context, cluster, after string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	store, err := p.OpenStore(ctx, p.Service.Spec.Backup.ObjectStorage)
	if err != nil {
		return "", err
	}
	names, err := store.Names(ctx, cluster+"-")
	if errors.Is(err, pgarchive.ErrNoBucket) { // Barman creates it
		return "", nil
	}
	for _, name := range slices.Backward(names) {
		if archiveTime().ReplaceAllString(name, "") != cluster || createdAt(name) <= after {
			continue
		}
		switch found, err := store.Describe(ctx, name); {
		case errors.Is(err, pgarchive.ErrNoBackup):
			continue
		case err != nil:
			return "", err
		case found.Namespace == "" || found.Namespace == p.Service.Namespace:
			return name, nil
		}
	}
	return "", err
}
