package store

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"
)

// Outcome is the result of an audited write.
type Outcome string

// Audit outcomes.
const (
	AuditBegun     Outcome = "begun" // in progress, or the process crashed
	AuditDone      Outcome = "done"
	AuditReplayed  Outcome = "replayed" // an idempotent retry
	AuditRefused   Outcome = "refused"  // nothing changed
	AuditForbidden Outcome = "forbidden"
	AuditDryRun    Outcome = "dry-run"
	AuditFailed    Outcome = "failed" // possibly applied in part
)

// The verbs of events that any user can cause. They cannot displace other entries.
const (
	VerbSignIn     = "signIn"
	VerbSignOut    = "signOut"
	VerbOmitGroups = "omitGroups"

	VerbGuessPassword  = "guessPassword"
	VerbCreatePassword = "createPassword"
	VerbRevokePassword = "revokePassword"
	VerbChoosePassword = "choosePassword"

	isUserEvent = "verb IN ('" + VerbSignIn + "', '" + VerbSignOut + "', '" + VerbOmitGroups + "', '" +
		VerbCreatePassword + "', '" + VerbRevokePassword + "', '" + VerbChoosePassword + "', '" + VerbGuessPassword + "')"
)

// AuditEntry records one write request.
type AuditEntry struct {
	// ID increases over time. It is based on Unix microseconds, so it fits in a JavaScript number.
	ID                        int64
	At                        time.Time
	Subject, Client, Username string
	// Verb is the operation id. Addon is empty if the request failed before the addon's name was known.
	Verb, Addon string
	Outcome     Outcome
	// Code is the error code, if any. Status is the HTTP status, or 0 while in progress.
	Code   string
	Status int
	Trace  string
	// Changes is the JSON form of apitype.AuditChanges.
	Changes []byte
}

// AuditQuery selects entries.
type AuditQuery struct {
	// Addon optionally filters by addon.
	Addon string
	// Resource optionally filters by apitype.AuditChanges.Resource. It must consist of letters, digits, '-' and '/'.
	Resource string
	// Search optionally selects the entries whose addon or caller contains this text, in any case, and those whose resource
	// starts with one of SearchResources.
	Search          string
	SearchResources []string
	SkipDryRuns     bool
	// Before optionally selects entries with a lower id.
	Before int64
	// Verb and Since optionally select the entries of one operation, and those after a time.
	Verb  string
	Since time.Time
	Limit int
}

func (s *sqlStore) AddAudit(ctx context.Context, e AuditEntry) (int64, error) {
	id, first := int64(0), true
	err := s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		s.mu.Lock()
		id = max(e.At.UnixMicro(), s.lastAudit+1)
		if !first { // the id may have collided with another replica's
			id += rand.Int64N(1000)
		}
		s.lastAudit, first = id, false
		s.mu.Unlock()
		_, err := tx.ExecContext(ctx, `INSERT INTO audit
			(id, at, subject, client, username, verb, addon, outcome, code, status, trace, changes)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)`,
			id, e.At.UnixMilli(), e.Subject, e.Client, e.Username, e.Verb, e.Addon, string(e.Outcome), e.Code, e.Status, e.Trace, cmp.Or(string(e.Changes), "{}"))
		return err
	})
	return id, err
}

func (s *sqlStore) EndAudit(ctx context.Context, e AuditEntry) error {
	return s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		_, err := tx.ExecContext(ctx, "UPDATE audit SET addon = $1, outcome = $2, code = $3, status = $4, changes = $5 WHERE id = $6",
			e.Addon, string(e.Outcome), e.Code, e.Status, cmp.Or(string(e.Changes), "{}"), e.ID)
		return err
	})
}

func (s *sqlStore) Audit(ctx context.Context, q AuditQuery) ([]AuditEntry, error) {
	where, args := []string{"1 = 1"}, []any{}
	if q.Addon != "" {
		args = append(args, q.Addon)
		where = append(where, fmt.Sprintf("addon = $%d", len(args)))
	}

	if q.Resource != "" {
		// SQLite and PostgreSQL share no JSON operator for text. The pattern cannot match inside a string, where quotes
		// are escaped.
		args = append(args, `%"resource":"`+q.Resource+`"%`)
		where = append(where, fmt.Sprintf("addon = '' AND changes LIKE $%d", len(args)))
	}

	if q.Search != "" {
		args = append(args, "%"+escapeLike(q.Search)+"%")
		matches := []string{fmt.Sprintf("LOWER(addon) LIKE LOWER($%[1]d) ESCAPE '!' OR LOWER(username) LIKE LOWER($%[1]d) ESCAPE '!'", len(args))}
		for _, prefix := range q.SearchResources {
			args = append(args, `%"resource":"`+escapeLike(prefix)+"%")
			matches = append(matches, fmt.Sprintf("changes LIKE $%d ESCAPE '!'", len(args)))
		}
		where = append(where, "("+strings.Join(matches, " OR ")+")")
	}

	if q.SkipDryRuns {
		args = append(args, string(AuditDryRun))
		where = append(where, fmt.Sprintf("outcome <> $%d", len(args)))
	}
	if q.Verb != "" {
		args = append(args, q.Verb)
		where = append(where, fmt.Sprintf("verb = $%d", len(args)))
	}
	if !q.Since.IsZero() {
		args = append(args, q.Since.UnixMicro())
		where = append(where, fmt.Sprintf("id > $%d", len(args)))
	}
	if q.Before > 0 {
		args = append(args, q.Before)
		where = append(where, fmt.Sprintf("id < $%d", len(args)))
	}

	args = append(args, q.Limit)
	query := `SELECT id, at, subject, client, username, verb, addon, outcome, code, status, trace, changes
		FROM audit WHERE ` + strings.Join(where, " AND ") + fmt.Sprintf(" ORDER BY id DESC LIMIT $%d", len(args))
	return s.rowsOf(ctx, query, func(r *sql.Rows) (e AuditEntry, err error) {
		err = r.Scan(&e.ID, (*millis)(&e.At), &e.Subject, &e.Client, &e.Username, &e.Verb, &e.Addon, &e.Outcome, &e.Code, &e.Status, &e.Trace, &e.Changes)
		return e, err
	}, args...)
}

func (s *sqlStore) TrimAudit(ctx context.Context, before time.Time, limit int) error {
	keep := func(where string, n int) statement {
		return stmt("DELETE FROM audit WHERE "+where+" AND id <= (SELECT id FROM audit WHERE "+where+" ORDER BY id DESC LIMIT 1 OFFSET $1)", n)
	}
	return s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		return execAll(ctx, tx,
			stmt("DELETE FROM audit WHERE at < $1", before.UnixMilli()),
			// Trim forbidden entries first, so that unauthorized callers cannot push out real writes.
			keep("outcome = '"+string(AuditForbidden)+"' AND NOT "+isUserEvent, limit/10),
			keep("NOT "+isUserEvent, limit),
			keep(isUserEvent, limit),
		)
	})
}
