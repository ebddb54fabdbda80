package login

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/gofrs/flock"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/atomicfile"
	"zaentrum.io/zae/internal/fault"
)

// Session holds a user's tokens for one instance.
type Session struct {
	// Instance and Issuer form the key, so tokens of different issuers never mix.
	Instance string `json:"instance"`
	Issuer   string `json:"issuer"`
	ClientID string `json:"clientId"`
	// ClaimsFrom is the server's source of claims, which determines the kind of token in AccessToken. See Bearer.
	ClaimsFrom string `json:"claimsFrom,omitempty"`

	// InKeyring is true if the tokens are in the keyring and the file holds only metadata. If they are too large for
	// the keyring, the file also holds the short-lived access token.
	InKeyring bool `json:"inKeyring,omitempty"`

	AccessToken  string    `json:"accessToken"`
	RefreshToken string    `json:"refreshToken,omitempty"`
	Expiry       time.Time `json:"expiry,omitzero"`   // of the access token; zero if unknown
	Obtained     time.Time `json:"obtained,omitzero"` // when the access token was issued
	SignedIn     time.Time `json:"signedIn"`
	// FirstIssued is SignedIn by the provider's clock. It is set by the first refresh.
	FirstIssued time.Time `json:"firstIssued,omitzero"`
}

// IssuedByServer reports whether the token is a sign-in of the zae server itself, which cannot be refreshed.
func (s Session) IssuedByServer() bool { return s.Issuer == s.Instance+apitype.PathSignIns }

func (s Session) sameKey(o Session) bool { return s.Instance == o.Instance && s.Issuer == o.Issuer }

// sameSignIn reports whether both sessions come from the same sign-in, ignoring refreshes.
func (s Session) sameSignIn(o Session) bool { return s.sameKey(o) && s.SignedIn.Equal(o.SignedIn) }

// Store saves sessions in an owner-only file, with their tokens in a keyring if one is available. The keyring is
// accessed only when those tokens are needed.
//
// Two file locks coordinate processes. The refresh lock is held during a request to the issuer. The write lock is held
// briefly for each read-modify-write of the file. To hold both, take the refresh lock first.
type Store struct {
	dir          string
	keyring      *timedKeyring // may be nil
	fileOnly     bool
	providerOnly bool
	unsaved      *sync.Map // instance -> refreshed Session that could not be saved
	// refreshWait is how long a logout waits for an in-flight refresh.
	refreshWait time.Duration
}

const (
	storeName       = "sessions.json"
	refreshLockName = "sessions.lock"
	writeLockName   = "sessions.change.lock"
	lockRetry       = 20 * time.Millisecond
	refreshLockWait = 45 * time.Second               // longer than a refresh may take
	writeLockWait   = unlockTimeout + 15*time.Second // longer than a keyring call may take
	logoutWait      = 3 * time.Second
	maxStore        = 1 << 20
)

// NewStore returns a store without a keyring. The directory is created on the first save.
func NewStore(dir string) *Store {
	return &Store{dir: dir, unsaved: new(sync.Map), refreshWait: logoutWait}
}

// WithKeyring returns a copy of the store that uses k, which may be nil, with a timeout per call.
func (s *Store) WithKeyring(k Keyring, wait time.Duration) *Store {
	if k == nil {
		return NewStore(s.dir)
	}
	with := *s
	with.keyring = &timedKeyring{keyring: k, timeout: wait}
	return &with
}

// WaitForUnlock allows each keyring call enough time for the user to type a password. onWait is called if one is slow.
func (s *Store) WaitForUnlock(onWait func()) {
	if s.keyring != nil {
		s.keyring.timeout = unlockTimeout
		s.keyring.onWait = onWait
	}
}

// FileOnly returns a copy of the store that saves new sessions to the file but still reads the keyring.
func (s *Store) FileOnly() *Store {
	only := *s
	only.fileOnly = true
	return &only
}

// ProviderOnly returns a copy of the store whose Get skips the sessions that the server has issued.
func (s *Store) ProviderOnly() *Store {
	only := *s
	only.providerOnly = true
	return &only
}

func (s *Store) unsavedSession(instance string) (Session, bool) {
	v, _ := s.unsaved.Load(instance)
	sess, ok := v.(Session)
	return sess, ok
}

// Location describes where a session's tokens are stored.
type Location struct {
	// File is empty if the tokens are in the keyring.
	File string
	// FallbackReason explains a fallback from the keyring to the file.
	FallbackReason string
	// MetadataErr is set if the keyring was updated but the file could not be.
	MetadataErr error
}

// Location returns where the session's tokens are stored.
func (s *Store) Location(sess Session) Location {
	if sess.InKeyring {
		return Location{}
	}
	return Location{File: s.Path()}
}

// account returns the session's keyring account name. The name includes a hash of the store's directory: stores in
// different directories share no lock, so they must not refresh the same session.
func (s *Store) account(sess Session) string {
	sum := sha256.Sum256([]byte(s.dir))
	return sess.Instance + " " + sess.Issuer + " " + hex.EncodeToString(sum[:4])
}

// Path returns the path of the sessions file.
func (s *Store) Path() string { return filepath.Join(s.dir, storeName) }

type document struct {
	Sessions []Session `json:"sessions"`
}

// Get returns the newest session of an instance, without reading its tokens from the keyring.
func (s *Store) Get(instance string) (newest Session, found bool, _ error) {
	doc, err := s.read()
	for _, sess := range doc.Sessions {
		if s.providerOnly && sess.IssuedByServer() {
			continue
		}
		if sess.Instance == instance && (!found || sess.SignedIn.After(newest.SignedIn)) {
			newest, found = sess, true
		}
	}
	return newest, found, err
}

// List returns the sessions in the order they were saved, without reading the keyring.
func (s *Store) List() ([]Session, error) {
	doc, err := s.read()
	return doc.Sessions, err
}

// loadTokens returns the session with its tokens, or fault.Unauthenticated if they are unavailable.
func (s *Store) loadTokens(ctx context.Context, sess Session) (Session, error) {
	if newer, ok := s.unsavedSession(sess.Instance); ok && newer.sameSignIn(sess) {
		return newer, nil
	}
	if !sess.InKeyring {
		return sess, nil
	}

	err := errNoKeyring
	var text string
	if s.keyring != nil {
		text, err = s.keyring.get(ctx, s.account(sess))
	}
	switch {
	case ctx.Err() != nil:
		return Session{}, context.Cause(ctx)
	case errors.Is(err, ErrNoItem):
		return Session{}, fault.New(fault.Unauthenticated, "session for %s is no longer in the keyring", sess.Instance).
			WithHint("%s", loginHint(sess.Instance)).WithCause(err)
	case err != nil:
		return Session{}, s.keyringError(sess, err)
	}

	var inside Session
	if err := json.Unmarshal([]byte(text), &inside); err != nil || !inside.sameKey(sess) {
		return Session{}, fault.New(fault.Unauthenticated, "keyring entry for %s is not a valid session", sess.Instance).
			WithHint("%s", loginHint(sess.Instance))
	}

	inside.InKeyring = true
	if inside.AccessToken == "" {
		inside.AccessToken, inside.Expiry, inside.Obtained = sess.AccessToken, sess.Expiry, sess.Obtained
	}
	return inside, nil
}

func (s *Store) keyringError(sess Session, err error) error {
	return fault.New(fault.Unauthenticated, "cannot read the session for %s from the system keyring: %s", sess.Instance, s.keyring.describe(err)).
		WithHint("unlock the keyring, sign in again with ZAE_SESSIONS=file set, or set ZAE_TOKEN").WithCause(err)
}

// CheckWritable returns the error that Save would return for an unusable directory or file.
func (s *Store) CheckWritable() error {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return s.fileError("create the directory of", err)
	}
	if _, err := s.read(); err != nil {
		return err
	}

	pending, err := s.begin()
	if err != nil {
		return err
	}
	pending.Drop()
	return nil
}

// Save saves a session, replacing any with the same key, and returns where its tokens are stored.
func (s *Store) Save(ctx context.Context, sess Session) (Location, error) {
	sess.InKeyring = s.keyring != nil && !s.fileOnly
	var loc Location
	err := s.edit(ctx, false, func(doc document) error {
		pending, err := s.begin()
		if err != nil {
			return err
		}
		defer pending.Drop()
		loc, err = s.replace(ctx, doc, sess, pending)
		return err
	})
	return loc, err
}

// errReplaced means that a logout or a new login happened during a refresh.
var errReplaced = errors.New("session no longer exists")

// saveRefreshed replaces a session with its refreshed version, if it still exists. pending may be nil.
func (s *Store) saveRefreshed(ctx context.Context, sess Session, pending *atomicfile.Pending) (Location, error) {
	var loc Location
	err := s.edit(ctx, s.usesKeyring(sess), func(doc document) (err error) {
		if !slices.ContainsFunc(doc.Sessions, sess.sameSignIn) {
			return errReplaced
		}
		loc, err = s.replace(ctx, doc, sess, pending)
		return err
	})
	if err == nil {
		s.unsaved.Delete(sess.Instance)
	}
	return loc, err
}

// usesKeyring reports whether the tokens are in a working keyring, so that a refresh needs no writable disk.
func (s *Store) usesKeyring(sess Session) bool {
	return sess.InKeyring && s.keyring != nil && !s.keyring.timedOut
}

// reserve allocates disk space for a refreshed session. It returns nil, nil if that fails but the keyring can take the
// tokens.
func (s *Store) reserve(sess Session) (*atomicfile.Pending, error) {
	pending, err := s.allocate(sess)
	if err != nil && s.usesKeyring(sess) {
		return nil, nil
	}
	return pending, err
}

func (s *Store) allocate(sess Session) (*atomicfile.Pending, error) {
	wrap := func(err error) error {
		return fault.New(fault.Unauthenticated, "cannot refresh the session for %s: cannot write to %s%s", sess.Instance, s.dir, osReason(err)).
			WithCause(err).WithHint("the session was kept; free up space or make the directory writable and try again, or set ZAE_TOKEN")
	}
	pending, err := s.begin()
	if err != nil {
		return nil, wrap(err)
	}
	size := int64(16 << 10) // tokens may grow
	if info, err := os.Stat(s.Path()); err == nil {
		size += 2 * info.Size()
	}
	if err := pending.Reserve(size); err != nil {
		pending.Drop()
		return nil, wrap(err)
	}
	return pending, nil
}

// Delete removes an instance's sessions and returns them with their tokens. It fails if they cannot be removed from the
// keyring. It waits only briefly for an in-flight refresh, which never restores a deleted session.
func (s *Store) Delete(ctx context.Context, instance string) ([]Session, error) {
	if _, err := os.Stat(s.Path()); errors.Is(err, fs.ErrNotExist) {
		return nil, nil // avoid creating the directory
	}

	release, err := s.lock(ctx, refreshLockName, s.refreshWait)
	switch {
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case err == nil:
		defer release()
	case !errors.Is(err, errHeld):
		return nil, err
	}

	var deleted []Session
	err = s.edit(ctx, false, func(doc document) (err error) {
		kept := slices.DeleteFunc(slices.Clone(doc.Sessions), func(sess Session) bool { return sess.Instance == instance })
		if len(kept) == len(doc.Sessions) {
			return nil
		}

		for _, sess := range doc.Sessions {
			if sess.Instance != instance {
				continue
			}
			if sess, err = s.removeFromKeyring(ctx, sess); err != nil {
				return err
			}
			deleted = append(deleted, sess)
		}

		return s.write(document{Sessions: kept})
	})
	if err != nil {
		return nil, err
	}

	return deleted, nil
}

// removeFromKeyring deletes the session's keyring entry. The result includes the tokens if they were readable.
func (s *Store) removeFromKeyring(ctx context.Context, sess Session) (Session, error) {
	if !sess.InKeyring {
		return sess, nil
	}
	if s.keyring == nil {
		return sess, s.keyringError(sess, errNoKeyring)
	}
	opened, err := s.loadTokens(ctx, sess)
	switch {
	case err == nil:
		sess = opened
	case s.keyring.timedOut || ctx.Err() != nil:
		return sess, err
	}
	if err := s.keyring.remove(ctx, s.account(sess)); err != nil {
		return sess, s.keyringError(sess, err)
	}
	return sess, nil
}

// replace saves a session over the one with the same key. The caller must have held the write lock since reading doc.
func (s *Store) replace(ctx context.Context, doc document, sess Session, pending *atomicfile.Pending) (Location, error) {
	kept, loc := s.moveToKeyring(ctx, sess)
	if loc.FallbackReason != "" && ctx.Err() != nil { // Ctrl-C at a locked keyring must not put the tokens in the file
		return Location{}, context.Cause(ctx)
	}
	i := slices.IndexFunc(doc.Sessions, sess.sameKey)
	wasInKeyring := i >= 0 && doc.Sessions[i].InKeyring
	if wasInKeyring && !kept.InKeyring && s.keyring != nil {
		_ = s.keyring.remove(ctx, s.account(sess)) // best effort: the entry is stale
	}
	known := i >= 0 && doc.Sessions[i].sameSignIn(sess)
	doc.Sessions = slices.DeleteFunc(doc.Sessions, sess.sameKey)
	doc.Sessions = append(doc.Sessions, kept)
	var err error
	if pending == nil { // reserving disk space failed earlier, but space may be free now
		if pending, err = s.begin(); err == nil {
			defer pending.Drop()
		}
	}
	if err == nil {
		err = s.commit(pending, doc)
	}
	if known && wasInKeyring && kept.InKeyring {
		loc.MetadataErr, err = err, nil // the old file still points to the keyring entry
	}
	return loc, err
}

// moveToKeyring saves the tokens of an InKeyring session and returns the record for the file. If the keyring fails, the
// tokens stay in the record so that a refreshed session is not lost.
func (s *Store) moveToKeyring(ctx context.Context, sess Session) (Session, Location) {
	loc := Location{File: s.Path()}
	if !sess.InKeyring {
		return sess, loc
	}
	record := sess
	record.AccessToken, record.RefreshToken = "", ""
	err := s.setKeyringEntry(ctx, sess)
	if errors.Is(err, ErrTooBig) && sess.RefreshToken != "" { // Windows and macOS allow less than 3 KB
		entry := sess
		entry.AccessToken, record.AccessToken = "", sess.AccessToken
		err = s.setKeyringEntry(ctx, entry)
	}
	if err != nil {
		loc.FallbackReason = s.keyring.describe(err)
		sess.InKeyring = false
		return sess, loc
	}
	return record, Location{}
}

func (s *Store) setKeyringEntry(ctx context.Context, sess Session) error {
	if s.keyring == nil {
		return errNoKeyring
	}
	text, err := json.Marshal(sess)
	if err != nil {
		return err
	}
	return s.keyring.set(ctx, s.account(sess), string(text))
}

// drop removes a session unless a newer sign-in has replaced it.
func (s *Store) drop(ctx context.Context, sess Session) error {
	return s.edit(ctx, false, func(doc document) error {
		if !slices.ContainsFunc(doc.Sessions, sess.sameSignIn) {
			return nil
		}
		if sess.InKeyring && s.keyring != nil {
			_ = s.keyring.remove(ctx, s.account(sess)) // best effort: the tokens are invalid
		}
		doc.Sessions = slices.DeleteFunc(doc.Sessions, sess.sameSignIn)
		return s.write(doc)
	})
}

func (s *Store) withRefreshLock(ctx context.Context, sess Session, do func() error) error {
	return s.withLock(ctx, refreshLockName, refreshLockWait, s.usesKeyring(sess), do)
}

// edit reads the file and runs do under the write lock. do must not take longer than a keyring call.
func (s *Store) edit(ctx context.Context, lockOptional bool, do func(document) error) error {
	return s.withLock(ctx, writeLockName, writeLockWait, lockOptional, func() error {
		doc, err := s.read()
		if err != nil {
			return err
		}
		return do(doc)
	})
}

// withLock runs do under a file lock. An optional lock is skipped if its file cannot be created: that risks losing the
// session to a concurrent refresh, but otherwise the command would certainly fail.
func (s *Store) withLock(ctx context.Context, name string, timeout time.Duration, optional bool, do func() error) error {
	release, err := s.lock(ctx, name, timeout)
	switch {
	case optional && errors.Is(err, errNoLock):
		return do()
	case err != nil:
		return err
	}
	defer release()
	return do()
}

var (
	errHeld   = errors.New("the lock is held")
	errNoLock = errors.New("cannot create the lock")
)

func (s *Store) lock(ctx context.Context, name string, timeout time.Duration) (release func(), err error) {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return nil, s.fileError("create the directory of", errors.Join(errNoLock, err))
	}
	wait, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	lock := flock.New(filepath.Join(s.dir, name), flock.SetPermissions(0o600))
	held, err := lock.TryLockContext(wait, lockRetry)
	switch {
	case ctx.Err() != nil:
		if held {
			_ = lock.Unlock()
		}
		return nil, context.Cause(ctx)
	case err != nil && wait.Err() == nil:
		return nil, s.fileError("lock", errors.Join(errNoLock, err))
	case !held:
		return nil, fault.New(fault.Internal, "sessions in %s are locked by another zae process", s.dir).
			WithHint("wait for it to exit, or set ZAE_TOKEN").WithCause(errHeld)
	}
	return func() { _ = lock.Unlock() }, nil
}

func (s *Store) read() (document, error) {
	info, err := os.Stat(s.Path())
	if errors.Is(err, fs.ErrNotExist) {
		return document{}, nil
	}
	if err != nil {
		return document{}, s.fileError("read", err)
	}
	if !info.Mode().IsRegular() || info.Size() > maxStore {
		return document{}, s.fileError("read", &fs.PathError{Err: errors.New("not a regular file, or larger than 1 MiB")})
	}
	text, err := os.ReadFile(s.Path())
	if err != nil {
		return document{}, s.fileError("read", err)
	}
	var doc document
	if err := json.Unmarshal(text, &doc); err != nil {
		return document{}, s.fileError("parse", err)
	}
	return doc, nil
}

// write replaces the file. The caller must hold the write lock.
func (s *Store) write(doc document) error {
	next, err := s.begin()
	if err != nil {
		return err
	}
	defer next.Drop()
	return s.commit(next, doc)
}

func (s *Store) begin() (*atomicfile.Pending, error) {
	next, err := atomicfile.Begin(s.Path())
	if err != nil {
		return nil, s.fileError("write", err)
	}
	return next, nil
}

func (s *Store) commit(next *atomicfile.Pending, doc document) error {
	text, err := json.MarshalIndent(doc, "", "  ")
	if err == nil {
		err = next.Commit(append(text, '\n'), 0o600)
	}
	if err != nil {
		return s.fileError("write", err)
	}
	return nil
}

func (s *Store) fileError(verb string, err error) error {
	return fault.New(fault.Unauthenticated, "cannot %s sessions file %s%s", verb, s.Path(), osReason(err)).
		WithCause(err).WithHint("fix or delete the file and sign in again, or set ZAE_TOKEN")
}

// osReason returns ": " and the OS error in err, if any. Other errors are omitted because they may quote the file.
func osReason(err error) string {
	var pe *fs.PathError
	var le *os.LinkError
	switch {
	case errors.As(err, &pe):
		return ": " + pe.Err.Error()
	case errors.As(err, &le):
		return ": " + le.Err.Error()
	default:
		return ""
	}
}
