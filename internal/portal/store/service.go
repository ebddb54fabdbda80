package store

import (
	"context"

	"zaentrum.io/zae/internal/fault"
)

// OpenService is Open for the database of a PostgreSQL service. It refuses an empty database, because the installation's
// data is then elsewhere. Data that belonged to another service has been restored from a backup: OpenService deletes its
// credentials, and reports that. serviceUID is "" if the service no longer exists.
func OpenService(ctx context.Context, dsn, serviceUID string) (_ Store, restored bool, _ error) {
	s, err := connectService(ctx, dsn)
	if err != nil {
		return nil, false, err
	}
	restored, err = s.prepareService(ctx, serviceUID)
	if err != nil {
		_ = s.Close()
		return nil, false, s.startupError(err)
	}
	return s, restored, nil
}

// connectService waits for the first connection, which a NetworkPolicy can refuse to a new pod.
func connectService(ctx context.Context, dsn string) (*sqlStore, error) {
	s, err := openPostgres(dsn, readWrite)
	if err != nil {
		return nil, err
	}
	s.awaitsSwitchover = true
	if err := s.query(ctx, func(ctx context.Context, _ querier) error { return s.db.PingContext(ctx) }); err != nil {
		_ = s.Close()
		return nil, s.startupError(err)
	}
	return s, nil
}

func (s *sqlStore) prepareService(ctx context.Context, serviceUID string) (restored bool, _ error) {
	version, err := s.schemaVersion(ctx)
	if err != nil {
		return false, err
	}
	if version == 0 { // do not create tables in another application's database
		return false, lacksData()
	}
	if err := s.migrate(ctx); err != nil {
		return false, err
	}
	err = s.updateUnserialized(ctx, func(ctx context.Context, tx querier) (err error) {
		restored, err = s.assignService(ctx, tx, serviceUID)
		return err
	})
	return restored, err
}

// assignService marks the data as that of a service.
func (s *sqlStore) assignService(ctx context.Context, tx querier, serviceUID string) (restored bool, _ error) {
	found, err := s.lockMark(ctx, tx)
	if err != nil {
		return false, err
	}
	if err := s.checkServable(ctx, tx); err != nil {
		return false, err
	}
	if found.state == unmarked { // it was filled with Copy, or used by its URL
		if err := requireRows(ctx, tx); err != nil {
			return false, err
		}
	}
	if serviceUID == "" || serviceUID == found.serviceUID {
		return false, nil
	}
	restored = found.state == active
	if restored {
		if err := clearTables(ctx, tx, credentialTables); err != nil {
			return false, err
		}
	}
	return restored, writeMark(ctx, tx, mark{active, serviceUID})
}

func requireRows(ctx context.Context, q querier) error {
	for _, table := range movedTables {
		rows, err := countRows(ctx, q, table)
		if err != nil {
			return err
		}
		if rows > 0 {
			return nil
		}
	}
	return lacksData()
}

func lacksData() error {
	return fault.New(fault.Refused, "it has none of zae's data").
		WithHint("move the data with zae install, or copy it with zae registry copy; to start empty, set postgresql.url instead of postgresql.service")
}
