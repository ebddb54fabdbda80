package people

import (
	"context"
	"encoding/json"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// guessingPeriod is how long guessing is reported after it has stopped.
	guessingPeriod = 24 * time.Hour
	// maxGuessingEntries limits how much of the audit log is read. An account adds one entry in ten minutes.
	maxGuessingEntries = 1000
	// suspensionNotice is how long before API tokens are suspended that is announced.
	suspensionNotice = 14 * 24 * time.Hour
)

// Concerns holds the people who may need an admin's attention.
type Concerns struct {
	// Guessed have had many wrong passwords since they set their present one.
	Guessed []Concern
	// Superseded still have access, although another account has taken their name.
	Superseded []Concern
	// Suspending have API tokens that stop working at Concern.At, unless they sign in again.
	Suspending []Concern
}

// Concern is one of Concerns.
type Concern struct {
	ID string
	// Label names the person in a sentence.
	Label  string
	At     time.Time
	Detail string
}

// Concerns returns the accounts that need an admin's attention. tokens are the API tokens of all users.
func (s *Service) Concerns(ctx context.Context, tokens []store.Credential) (out Concerns, err error) {
	if out.Guessed, err = s.guessed(ctx); err != nil {
		return out, err
	}
	if out.Superseded, err = s.superseded(ctx); err != nil {
		return out, err
	}
	out.Suspending, err = s.suspending(ctx, tokens)
	return out, err
}

func (s *Service) guessed(ctx context.Context) (accounts []Concern, _ error) {
	if s.dex == nil {
		return nil, nil
	}
	entries, err := s.Store.Audit(ctx, store.AuditQuery{Verb: store.VerbGuessPassword, Since: s.Now().Add(-guessingPeriod), Limit: maxGuessingEntries})
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, entry := range entries { // newest first
		if seen[entry.Subject] {
			continue
		}
		seen[entry.Subject] = true
		found, err := s.record(ctx, store.Identity{Issuer: s.Auth.Issuer, Subject: entry.Subject}.ID())
		if err != nil {
			return nil, err
		}
		if found == nil || found.user.Record.Blocked || found.user.PasswordSetAt > store.MillisOf(entry.At) {
			continue
		}
		var changes apitype.AuditChanges
		if err := json.Unmarshal(entry.Changes, &changes); err != nil {
			return nil, err
		}
		accounts = append(accounts, Concern{ID: found.user.ID, Label: Label(found.user.Record), At: entry.At, Detail: changes.Note})
	}
	return accounts, nil
}

// superseded finds the accounts that releases up to 0.6.0 left when their name was taken. An upgrade does not block them,
// because they may be another person's, or own the tokens of a pipeline.
func (s *Service) superseded(ctx context.Context) (accounts []Concern, _ error) {
	users, err := s.Store.UsersWhoLostTheirName(ctx)
	if err != nil {
		return nil, err
	}
	live, err := s.onlyLive(users)
	if err != nil {
		return nil, err
	}
	for _, user := range live {
		accounts = append(accounts, Concern{ID: user.ID(), Label: accountLabel(&user), At: time.UnixMilli(int64(user.NamedAt))})
	}
	return accounts, nil
}

// suspending finds the owners of tokens that CheckAPIToken refuses, or soon will, before they expire.
func (s *Service) suspending(ctx context.Context, tokens []store.Credential) (accounts []Concern, _ error) {
	seen := map[string]bool{}
	for _, token := range tokens {
		if seen[token.UserID] || !s.Now().Before(token.Expires) {
			continue
		}
		owner, err := s.record(ctx, token.UserID)
		if err != nil {
			return nil, err
		}
		if owner == nil || !owner.current || owner.user.HasPassword {
			continue
		}
		suspension := owner.user.IssuedAt.Add(s.VouchLifetime)
		soon := suspension.Sub(s.Now()) < min(suspensionNotice, s.VouchLifetime/4)
		expiresAnyway := token.Expires.Sub(suspension) < 24*time.Hour // as with the default lifetimes
		if soon && !expiresAnyway {
			seen[token.UserID] = true
			accounts = append(accounts, Concern{ID: token.UserID, Label: Label(owner.user.Record), At: suspension})
		}
	}
	return accounts, nil
}
