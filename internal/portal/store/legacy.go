package store

import (
	"context"
	"fmt"
)

// versionTable records the applied migrations. Earlier releases used goose's default table, which another application
// in the same database may use too, so that table is neither trusted nor changed.
const versionTable = "zae_schema_version"

// legacyMigrations are those that earlier releases recorded in goose's default table, each with a query that succeeds
// only if the migration has been applied.
var legacyMigrations = []struct {
	version int64
	probe   string
}{
	{1, "SELECT addon, message, since FROM registration_errors"},
	{10, "SELECT fingerprint, attempt, suffix, busy_until FROM requests"},
	{11, "SELECT subject, verb, addon, outcome, changes FROM audit"},
}

// legacyVersions returns the legacy migrations whose tables exist.
func (s *sqlStore) legacyVersions(ctx context.Context) (versions []int64, _ error) {
	for _, m := range legacyMigrations {
		switch _, err := s.db.ExecContext(ctx, m.probe+" LIMIT 0"); {
		case err == nil:
			versions = append(versions, m.version)
		case isConnectionError(err), isUnavailable(err), ctx.Err() != nil:
			return nil, err
		}
	}
	return versions, nil
}

// recordLegacyVersions records in versionTable the migrations that an earlier release applied.
func (s *sqlStore) recordLegacyVersions(ctx context.Context) error {
	versions, err := s.legacyVersions(ctx)
	if err != nil {
		return err
	}
	const insert = "INSERT INTO %[1]s (version_id, is_applied) SELECT %[2]d, TRUE WHERE NOT EXISTS (SELECT 1 FROM %[1]s WHERE version_id = %[2]d)"
	for _, version := range versions {
		if err := s.exec(ctx, fmt.Sprintf(insert, versionTable, version)); err != nil {
			return err
		}
	}
	return nil
}

// schemaVersion returns the latest applied migration without writing to the database.
func (s *sqlStore) schemaVersion(ctx context.Context) (version int64, _ error) {
	if s.db.QueryRowContext(ctx, "SELECT MAX(version_id) FROM "+versionTable+" WHERE version_id < $1", retiredVersion).Scan(&version) == nil {
		return version, nil
	}
	versions, err := s.legacyVersions(ctx)
	if len(versions) > 0 {
		version = versions[len(versions)-1]
	}
	return version, err
}
