package dex

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"golang.org/x/crypto/bcrypt"

	"zaentrum.io/zae/internal/fault"
)

const (
	// LinkLifetime is how long a link to choose a password works.
	LinkLifetime = 7 * 24 * time.Hour

	minPassword           = 12
	maxPasswordBytes      = 72 // bcrypt's limit
	minDistinctCharacters = 5
)

// ErrInvalidLink is the error for a link that no account accepts.
var ErrInvalidLink = fault.New(fault.Forbidden, "this link has expired, was already used, or is incomplete").
	WithHint("ask an admin for a new one")

// LinkHash returns what is stored of a link's secret.
func LinkHash(secret string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(secret))) }

// AcceptsLink reports whether a link's secret can set the account's password.
func (a Account) AcceptsLink(secret string, now time.Time) bool {
	return !a.Removed && a.LinkHash == LinkHash(secret) && now.Before(a.LinkExpiry())
}

// LinkExpiry returns the zero time if the account has no unused link.
func (a Account) LinkExpiry() time.Time {
	if a.LinkHash == "" {
		return time.Time{}
	}
	return time.UnixMilli(a.Stamp).Add(LinkLifetime)
}

// NeedsPassword reports whether the user cannot sign in until they choose a password.
func (a Account) NeedsPassword() bool { return !a.Removed && string(a.Hash) == unusableHash }

func (a Account) checkPassword(password, issuer string) error {
	if utf8.RuneCountInString(password) < minPassword || len(password) > maxPasswordBytes {
		return fault.New(fault.Invalid, "a password must have at least %d characters, and at most %d bytes", minPassword, maxPasswordBytes)
	}
	guessable, err := isGuessable(password, a.Email, a.Name, issuer, "zaentrum-administrator", "changeme")
	if err != nil {
		return err
	}
	distinct := len(slices.Compact(slices.Sorted(slices.Values([]rune(password)))))
	if guessable || distinct < minDistinctCharacters {
		return fault.New(fault.Invalid, "this password is too easy to guess").
			WithHint("avoid common passwords, sequences and your address; use several unrelated words, or a password manager")
	}
	return nil
}

// Choose sets a user's own password, unless it has changed since seen was read. It ends their sign-ins at Dex, and uses
// up their link. signIn is the one that makes the change, or "".
func (s Storage) Choose(ctx context.Context, seen Account, password, signIn string, now time.Time) error {
	if err := seen.checkPassword(password, s.Issuer); err != nil {
		return err
	}
	hash, err := bcrypt.GenerateFromPassword([]byte(password), 10)
	if err != nil {
		return err
	}
	err = s.update(ctx, func(stored content) ([]Account, error) {
		i := slices.IndexFunc(stored.accounts, func(a Account) bool { return a.Email == seen.Email && a.Stamp == seen.Stamp && !a.Removed })
		if i < 0 {
			return nil, fault.New(fault.Conflict, "the password has just been changed by another request")
		}
		account := stored.accounts[i]
		account.Changed = max(now.UnixMilli(), account.Changed+1, account.Stamp+1)
		account.Hash, account.Stamp = hash, account.Changed
		account.ChosenBy, account.LinkHash = signIn, ""
		account.Invited = false
		account.setRoles(account.Roles())
		return []Account{account}, s.Revoke(ctx, seen.Subject(), "") // first, because a refresh would obtain the new stamp
	})
	if err != nil {
		return err
	}
	return s.Revoke(ctx, seen.Subject(), "") // the old password was still valid during the first call
}
