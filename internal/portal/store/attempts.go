package store

import (
	"context"
	"time"
)

// Attempt is the result of registering one revision of a chart addon.
type Attempt struct {
	// Revision is an opaque identifier. It is empty if no revision has been tried.
	Revision   string
	Registered bool
	// Since is when the revision was first registered or, if it has not been, when it first failed.
	Since time.Time
}

func (s *sqlStore) RecordAttempt(ctx context.Context, key string, attempt Attempt) error {
	registered := 0
	if attempt.Registered {
		registered = 1
	}
	return s.exec(ctx, `INSERT INTO registration_attempts (addon, revision, registered, since) VALUES ($1, $2, $3, $4)
		ON CONFLICT (addon) DO UPDATE SET revision = excluded.revision, registered = excluded.registered, since = excluded.since
		WHERE registration_attempts.revision <> excluded.revision OR registration_attempts.registered < excluded.registered`,
		key, attempt.Revision, registered, attempt.Since.UnixMilli())
}

func (s *sqlStore) Attempt(ctx context.Context, key string) (Attempt, error) {
	found, err := s.attempts(ctx, "WHERE addon = $1", key)
	return found[key], err
}

func (s *sqlStore) Attempts(ctx context.Context) (map[string]Attempt, error) {
	return s.attempts(ctx, "")
}

func (s *sqlStore) attempts(ctx context.Context, where string, args ...any) (map[string]Attempt, error) {
	fields := func(a *Attempt) []any { return []any{&a.Revision, &a.Registered, (*millis)(&a.Since)} }
	return s.rowsByKey(ctx, "SELECT addon, revision, registered, since FROM registration_attempts "+where, fields, args...)
}
