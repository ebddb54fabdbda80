package restore

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/pgarchive"
)

// inspectTimeout is less than the timeout of a reconcile.
const inspectTimeout = 40 * time.Second

// inspect stores in the status what the Cluster needs to know about the archive, and where its recovery must end.
func (p Restorer) inspect(ctx context.Context) error {
	spec := p.Service.Spec.Restore
	if _, err := p.ObjectStoreSpec(ctx, spec.ObjectStorage); err != nil {
		return err
	}

	record, err := p.GetArchive(ctx, spec.Archive)
	if err != nil {
		return err
	}
	if strings.TrimSuffix(record.Spec.Destination, "/") != strings.TrimSuffix(spec.Destination, "/") {
		record = &servicesv1.PostgresArchive{}
	}

	status := &servicesv1.RestoreStatus{
		Archive:  spec.Archive,
		Time:     spec.Time,
		Reached:  spec.Time,
		Version:  record.Spec.Version,
		Storage:  record.Spec.Storage,
		Database: record.Spec.Database,
	}

	trustedImage := cmp.Or(record.Spec.Database, &servicesv1.Database{}).Image
	if p.Dial != nil {
		err = p.readArchive(ctx, status, record.Status.LastWAL)
	}
	switch {
	case errors.Is(err, pgarchive.ErrNoBackup):
		p.RequeueWithin(poll)
		return failure(spec.Archive, "%v in %s; check the archive and the destination", err, spec.Destination)
	case err != nil:
		if err := p.Unreadable("read archive "+spec.Archive, err); err != nil {
			return err
		}
	}

	database := cmp.Or(status.Database, &servicesv1.Database{})
	// Anyone who can write to a bucket could otherwise choose the image, which only kubectl may override.
	if database.Image != trustedImage {
		if !upstream.OverridesImage(p.Service) {
			return failure(spec.Archive, "its source ran the image %q; select an image with managed.overrides.imageName", database.Image)
		}
		database.Image = ""
	}

	if spec.Database != "" && spec.Database != database.Name {
		database.Name = spec.Database
		database.Owner = spec.Database
		database.Locale = servicesv1.Locale{}
	}

	database.Owner = cmp.Or(spec.Owner, database.Owner)
	status.Database = database
	p.Service.Status.Restore = status
	return p.Save(ctx)
}

// readArchive adds to status what the object store has. lastWAL is where the archive is known to have reached.
func (p Restorer) readArchive(ctx context.Context, status *servicesv1.RestoreStatus, lastWAL string) error {
	ctx, cancel := context.WithTimeout(ctx, inspectTimeout)
	defer cancel()
	store, err := p.OpenStore(ctx, p.Service.Spec.Restore.ObjectStorage)
	if err != nil {
		return err
	}
	found, err := store.Describe(ctx, status.Archive)
	if err != nil {
		return err
	}
	status.Version = cmp.Or(status.Version, upstream.TagVersion(found.Version))
	status.Storage = cmp.Or(status.Storage, found.Storage)
	status.Database = cmp.Or(status.Database, found.Database, &servicesv1.Database{})
	status.Database.SystemID = cmp.Or(status.Database.SystemID, found.SystemID)
	if status.Time != "" {
		return nil
	}
	found.LastWAL = max(found.LastWAL, lastWAL)
	end, err := store.FindEnd(ctx, found)
	if err != nil {
		return err
	}
	status.End = &end.Position
	if !end.Time.IsZero() {
		status.Reached = end.Time.Format(time.RFC3339Nano)
	}
	return nil
}
