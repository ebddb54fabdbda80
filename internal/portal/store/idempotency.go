package store

import (
	"context"
	"database/sql"
	"errors"
	"time"
)

// Request is one attempt at a write with an idempotency key.
type Request struct {
	// ID is a hash of the caller and the key.
	ID string
	// Fingerprint is a hash of the request, in which secret values are replaced by their HMACs.
	Fingerprint string
	// Attempt is unique to this attempt.
	Attempt string
	// Suffix is the name suffix of the objects that the write creates. All attempts use the first attempt's suffix.
	Suffix string
	// At is the current time. The attempt is considered abandoned after BusyUntil, and the key is deleted after
	// Expires.
	At, BusyUntil, Expires time.Time
}

// RequestState is the state of an idempotency key when an attempt starts.
type RequestState int

// Request states.
const (
	RequestNew      RequestState = iota
	RequestResumed               // an earlier attempt ended with an unknown outcome
	RequestBusy                  // another attempt is running
	RequestDone                  // a response is stored
	RequestMismatch              // the key was used for a different request
)

// RequestStatus is the result of BeginRequest.
type RequestStatus struct {
	State RequestState
	// Suffix is set for RequestNew and RequestResumed.
	Suffix string
	// Response is set for RequestDone.
	Response []byte
}

func (s *sqlStore) BeginRequest(ctx context.Context, r Request) (b RequestStatus, err error) {
	now := r.At.UnixMilli()
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		b = RequestStatus{Suffix: r.Suffix}
		if _, err := tx.ExecContext(ctx, "DELETE FROM requests WHERE expires <= $1", now); err != nil {
			return err
		}

		var fingerprint, attempt, suffix, response string
		var busy int64
		err := tx.QueryRowContext(ctx, "SELECT fingerprint, attempt, suffix, busy_until, answer FROM requests WHERE id = $1", r.ID).
			Scan(&fingerprint, &attempt, &suffix, &busy, &response)
		switch {
		case errors.Is(err, sql.ErrNoRows):
			_, err := tx.ExecContext(ctx, `INSERT INTO requests (id, fingerprint, attempt, suffix, busy_until, expires)
				VALUES ($1, $2, $3, $4, $5, $6)`, r.ID, r.Fingerprint, r.Attempt, r.Suffix, r.BusyUntil.UnixMilli(), r.Expires.UnixMilli())
			return err
		case err != nil:
			return err
		case attempt == r.Attempt:
			return nil // a retry of this same transaction
		case fingerprint != r.Fingerprint:
			b = RequestStatus{State: RequestMismatch}
			return nil
		case response != "":
			b = RequestStatus{State: RequestDone, Response: []byte(response)}
			return nil
		case busy > now:
			b = RequestStatus{State: RequestBusy}
			return nil
		}

		b = RequestStatus{State: RequestResumed, Suffix: suffix}
		_, err = tx.ExecContext(ctx, "UPDATE requests SET attempt = $1, busy_until = $2 WHERE id = $3", r.Attempt, r.BusyUntil.UnixMilli(), r.ID)
		return err
	})

	return b, err
}

func (s *sqlStore) CompleteRequest(ctx context.Context, id, attempt string, response []byte) error {
	return s.exec(ctx, "UPDATE requests SET answer = $1 WHERE id = $2 AND attempt = $3", string(response), id, attempt)
}

func (s *sqlStore) ReleaseRequest(ctx context.Context, id, attempt string) error {
	return s.exec(ctx, "UPDATE requests SET busy_until = 0 WHERE id = $1 AND attempt = $2", id, attempt)
}

func (s *sqlStore) DeleteRequest(ctx context.Context, id, attempt string) error {
	return s.exec(ctx, "DELETE FROM requests WHERE id = $1 AND attempt = $2", id, attempt)
}
