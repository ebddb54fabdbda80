package session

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

	"zaentrum.io/zae/internal/atomicfile"
	"zaentrum.io/zae/internal/fault"
)

// Session is what a sign-in left: the tokens of one person at one instance.
type Session struct {
	// Instance and Issuer are the key: tokens of one issuer are never mistaken for another's.
	Instance string `json:"instance"`
	Issuer   string `json:"issuer"`
	ClientID string `json:"clientId"`

	// InKeyring tells that the tokens are in the keyring, and that what the file has of them is only when they end.
	InKeyring bool `json:"inKeyring,omitempty"`

	AccessToken  string    `json:"accessToken"`
	RefreshToken string    `json:"refreshToken,omitempty"`
	Expiry       time.Time `json:"expiry,omitzero"`   // of the access token; zero when the issuer named none
	Obtained     time.Time `json:"obtained,omitzero"` // when the access token was
	SignedIn     time.Time `json:"signedIn"`
}

func (s Session) sameKey(o Session) bool { return s.Instance == o.Instance && s.Issuer == o.Issuer }

// sameSignIn tells whether two are the same sign-in, renewed or not.
func (s Session) sameSignIn(o Session) bool { return s.sameKey(o) && s.SignedIn.Equal(o.SignedIn) }

// Store keeps sessions in a file that only its owner can read, with the tokens in a keyring where there is one.
//
// Two locks are respected by other processes. That of renewals lets one at a time ask an issuer, and is held as long as
// that takes. That of changes is held for a moment, by whoever changes the file, on what it holds at that moment. Who needs
// both takes the one of renewals first.
//
// A keyring is asked only when tokens of a session that is in it are needed, and waited for a while only.
type Store struct {
	dir      string
	keyring  *patient // nil: none
	fileOnly bool
	spare    *spare
	// renewal is how long a session that is to be forgotten waits for a renewal under way.
	renewal time.Duration
}

const (
	storeName  = "sessions.json"
	lockName   = "sessions.lock"
	changeName = "sessions.change.lock"
	lockRetry  = 20 * time.Millisecond
	lockWait   = 45 * time.Second // longer than a refresh may take
	changeWait = 15 * time.Second // longer than a keyring may take
	forgetWait = 3 * time.Second
	maxStore   = 1 << 20
)

// NewStore is a store in this directory, which is made when a session is first kept. It has no keyring.
func NewStore(dir string) *Store { return &Store{dir: dir, spare: new(spare), renewal: forgetWait} }

// WithKeyring is the store with a keyring, each call of which is waited for that long. A nil keyring is none.
func (s *Store) WithKeyring(k Keyring, wait time.Duration) *Store {
	if k == nil {
		return NewStore(s.dir)
	}
	with := *s
	with.keyring = &patient{keyring: k, wait: wait}
	return &with
}

// FileOnly is the store that keeps new sessions in the file. Those that are in the keyring stay of use.
func (s *Store) FileOnly() *Store {
	only := *s
	only.fileOnly = true
	return &only
}

// spare are renewed sessions that could not be stored, by instance: for as long as this process lives.
type spare struct {
	mu       sync.Mutex
	sessions map[string]Session
}

func (s *spare) of(instance string) (Session, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	one, ok := s.sessions[instance]
	return one, ok
}

func (s *spare) set(one Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.sessions == nil {
		s.sessions = map[string]Session{}
	}
	s.sessions[one.Instance] = one
}

func (s *spare) clear(instance string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.sessions, instance)
}

// Place is where a session's tokens are.
type Place struct {
	// File is the file they are in; empty: the keyring.
	File string
	// Why says why they are not in the keyring, where there is one.
	Why string
	// Unwritten says why the file was not told of a renewal whose tokens the keyring has; nil: it was.
	Unwritten error
}

// Place is where the tokens of one stored session are.
func (s *Store) Place(one Session) Place {
	if one.InKeyring {
		return Place{}
	}
	return Place{File: s.Path()}
}

// account is what the keyring knows a session by. Two stores of one person have each its own: a session that they shared
// would be renewed by both, without a lock between them.
func (s *Store) account(one Session) string {
	sum := sha256.Sum256([]byte(s.dir))
	return one.Instance + " " + one.Issuer + " " + hex.EncodeToString(sum[:4])
}

// Path is the file the sessions are in.
func (s *Store) Path() string { return filepath.Join(s.dir, storeName) }

type document struct {
	Sessions []Session `json:"sessions"`
}

// Of is the newest session of an instance, as the file has it: see open for its tokens. No keyring is asked.
func (s *Store) Of(instance string) (Session, bool, error) {
	doc, err := s.read()
	if err != nil {
		return Session{}, false, err
	}
	found, ok := newest(doc, instance)
	return found, ok, nil
}

func newest(doc document, instance string) (Session, bool) {
	var found Session
	ok := false
	for _, one := range doc.Sessions {
		if one.Instance == instance && (!ok || one.SignedIn.After(found.SignedIn)) {
			found, ok = one, true
		}
	}
	return found, ok
}

// All are the stored sessions in the order they were kept, as the file has them. No keyring is asked.
func (s *Store) All() ([]Session, error) {
	doc, err := s.read()
	return doc.Sessions, err
}

// open is a session with its tokens. One whose tokens cannot be had is fault.NoBearer.
func (s *Store) open(ctx context.Context, one Session) (Session, error) {
	if newer, ok := s.spare.of(one.Instance); ok && newer.sameSignIn(one) {
		return newer, nil
	}
	if !one.InKeyring {
		return one, nil
	}
	err := errNoKeyring
	var text string
	if s.keyring != nil {
		text, err = s.keyring.get(ctx, s.account(one))
	}
	switch {
	case ctx.Err() != nil:
		return Session{}, context.Cause(ctx)
	case errors.Is(err, ErrNoItem):
		return Session{}, fault.New(fault.NoBearer, "the session of %s is not in the keyring any more", one.Instance).
			WithHint("%s", signIn(one.Instance)).Because(err)
	case err != nil:
		return Session{}, s.closed(one, err)
	}
	var inside Session
	if err := json.Unmarshal([]byte(text), &inside); err != nil || !inside.sameKey(one) {
		return Session{}, fault.New(fault.NoBearer, "what the keyring has as the session of %s is none", one.Instance).
			WithHint("%s", signIn(one.Instance))
	}
	inside.InKeyring = true
	return inside, nil
}

var errNoKeyring = errors.New("there is none to ask")

// closed is the fault of a keyring that has a session and does not give it.
func (s *Store) closed(one Session, err error) error {
	why := errNoKeyring.Error()
	if !errors.Is(err, errNoKeyring) {
		why = keyringText(err, s.keyring.wait)
	}
	return fault.New(fault.NoBearer, "the session of %s is in the system keyring, which cannot be used: %s", one.Instance, why).
		WithHint("unlock the keyring, sign in again with ZAE_SESSIONS=file set, or set ZAE_TOKEN").Because(err)
}

// Keep stores a session in place of an earlier one with the same key, and tells where its tokens are.
func (s *Store) Keep(ctx context.Context, one Session) (Place, error) {
	one.InKeyring = s.keyring != nil && !s.fileOnly
	var at Place
	err := s.changing(ctx, func() error {
		doc, err := s.read()
		if err != nil {
			return err
		}
		room, err := s.begin()
		if err != nil {
			return err
		}
		defer room.Drop()
		at, err = s.replace(ctx, doc, one, room)
		return err
	})
	return at, err
}

// errGone is a session that was forgotten, or signed in to anew, while it was renewed.
var errGone = errors.New("the session is not there any more")

// renewed stores a session in the place of the one it was renewed from, which has to be there still. No room is for one
// whose tokens the keyring can have.
func (s *Store) renewed(ctx context.Context, one Session, room *atomicfile.Pending) (Place, error) {
	var at Place
	err := s.locked(ctx, changeName, changeWait, s.outlasts(one), func() error {
		doc, err := s.read()
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(doc.Sessions, one.sameSignIn) {
			return errGone
		}
		at, err = s.replace(ctx, doc, one, room)
		return err
	})
	if err == nil {
		s.spare.clear(one.Instance)
	}
	return at, err
}

// outlasts tells whether a session can be renewed though no file can be written: its tokens are in the keyring.
func (s *Store) outlasts(one Session) bool {
	return one.InKeyring && s.keyring != nil && !s.keyring.silent
}

// reserve makes room on the disk for what a session is renewed to. There is none, and no error, where there has to be none.
func (s *Store) reserve(one Session) (*atomicfile.Pending, error) {
	room, err := s.room(one)
	if err != nil && s.outlasts(one) {
		return nil, nil
	}
	return room, err
}

func (s *Store) room(one Session) (*atomicfile.Pending, error) {
	unkept := func(err error) error {
		return fault.New(fault.NoBearer, "the session of %s is not renewed: what it is renewed to cannot be kept in %s%s", one.Instance, s.dir, reason(err)).
			Because(err).WithHint("the session is kept as it is: make room there, or make it writable, and try again; or set ZAE_TOKEN")
	}
	room, err := s.begin()
	if err != nil {
		return nil, unkept(err)
	}
	size := int64(16 << 10) // tokens may grow
	if info, err := os.Stat(s.Path()); err == nil {
		size += 2 * info.Size()
	}
	if err := room.Fill(size); err != nil {
		room.Drop()
		return nil, unkept(err)
	}
	return room, nil
}

// Forget removes the sessions of an instance and returns them, with their tokens. One that the keyring does not give up
// stays. A renewal under way is waited for only a while: when it ends, it leaves forgotten what is forgotten.
func (s *Store) Forget(ctx context.Context, instance string) ([]Session, error) {
	if _, err := os.Stat(s.Path()); errors.Is(err, fs.ErrNotExist) {
		return nil, nil // do not make a directory to forget nothing
	}
	release, err := s.hold(ctx, lockName, s.renewal)
	switch {
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case err == nil:
		defer release()
	case !errors.Is(err, errHeld):
		return nil, err
	}
	var gone []Session
	err = s.changing(ctx, func() error {
		doc, err := s.read()
		if err != nil {
			return err
		}
		kept := slices.DeleteFunc(slices.Clone(doc.Sessions), func(one Session) bool { return one.Instance == instance })
		if len(kept) == len(doc.Sessions) {
			return nil
		}
		for _, one := range doc.Sessions {
			if one.Instance != instance {
				continue
			}
			if one, err = s.takeOut(ctx, one); err != nil {
				return err
			}
			gone = append(gone, one)
		}
		return s.write(document{Sessions: kept})
	})
	if err != nil {
		return nil, err
	}
	return gone, nil
}

// takeOut removes a session's tokens from the keyring, if they are there, and returns it with them as far as they can be
// read.
func (s *Store) takeOut(ctx context.Context, one Session) (Session, error) {
	if !one.InKeyring {
		return one, nil
	}
	if s.keyring == nil {
		return one, s.closed(one, errNoKeyring)
	}
	opened, err := s.open(ctx, one)
	switch {
	case err == nil:
		one = opened
	case s.keyring.silent || ctx.Err() != nil:
		return one, err
	}
	if err := s.keyring.remove(ctx, s.account(one)); err != nil {
		return one, s.closed(one, err)
	}
	return one, nil
}

// replace puts a session in the place of the one with its key. It goes into the keyring when it says that it is there, and
// into the file when the keyring does not take it: a session that was renewed must not be lost. The lock of changes must
// be held since the document was read.
func (s *Store) replace(ctx context.Context, doc document, one Session, room *atomicfile.Pending) (Place, error) {
	kept, at := s.putIn(ctx, one)
	i := slices.IndexFunc(doc.Sessions, one.sameKey)
	wasInKeyring := i >= 0 && doc.Sessions[i].InKeyring
	if wasInKeyring && !kept.InKeyring && s.keyring != nil {
		_ = s.keyring.remove(ctx, s.account(one)) // an older one, that nobody looks at any more
	}
	known := i >= 0 && doc.Sessions[i].sameSignIn(one)
	doc.Sessions = slices.DeleteFunc(doc.Sessions, one.sameKey)
	doc.Sessions = append(doc.Sessions, kept)
	var err error
	if room == nil { // there may be by now
		if room, err = s.begin(); err == nil {
			defer room.Drop()
		}
	}
	if err == nil {
		err = s.commit(room, doc)
	}
	if known && wasInKeyring && kept.InKeyring {
		at.Unwritten, err = err, nil // nothing is lost: the file leads to the keyring as it is
	}
	return at, err
}

// putIn is a session as the file is to have it, and where its tokens are.
func (s *Store) putIn(ctx context.Context, one Session) (Session, Place) {
	at := Place{File: s.Path()}
	if !one.InKeyring {
		return one, at
	}
	err := errNoKeyring
	if s.keyring != nil {
		var text []byte
		if text, err = json.Marshal(one); err == nil {
			err = s.keyring.set(ctx, s.account(one), string(text))
		}
	}
	if err != nil {
		if at.Why = errNoKeyring.Error(); s.keyring != nil {
			at.Why = keyringText(err, s.keyring.wait)
		}
		one.InKeyring = false
		return one, at
	}
	one.AccessToken, one.RefreshToken = "", ""
	return one, Place{}
}

// drop removes one session, if it is still the same sign-in.
func (s *Store) drop(ctx context.Context, one Session) error {
	return s.changing(ctx, func() error {
		doc, err := s.read()
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(doc.Sessions, one.sameSignIn) {
			return nil
		}
		if one.InKeyring && s.keyring != nil {
			_ = s.keyring.remove(ctx, s.account(one)) // it has ended, so what stays is of no use to anybody
		}
		doc.Sessions = slices.DeleteFunc(doc.Sessions, one.sameSignIn)
		return s.write(doc)
	})
}

// renewing runs do while no other process renews a session.
func (s *Store) renewing(ctx context.Context, one Session, do func() error) error {
	return s.locked(ctx, lockName, lockWait, s.outlasts(one), do)
}

// changing runs do while no other process changes the store. It must take no longer than a keyring does.
func (s *Store) changing(ctx context.Context, do func() error) error {
	return s.locked(ctx, changeName, changeWait, false, do)
}

// locked runs do under a lock. Where there can be none, for want of a file, it runs without one if that will do: somebody who
// renews at the same moment may lose the session, and whoever waits for a disk loses the command.
func (s *Store) locked(ctx context.Context, name string, most time.Duration, without bool, do func() error) error {
	release, err := s.hold(ctx, name, most)
	switch {
	case without && errors.Is(err, errNoLock):
		return do()
	case err != nil:
		return err
	}
	defer release()
	return do()
}

var (
	// errHeld is a lock that another process kept.
	errHeld = errors.New("the lock is held")
	// errNoLock is a lock that there cannot be.
	errNoLock = errors.New("there can be no lock")
)

// hold takes a lock that other processes respect, and waits for it for a while.
func (s *Store) hold(ctx context.Context, name string, most time.Duration) (release func(), err error) {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return nil, s.trouble("cannot be made", errors.Join(errNoLock, err))
	}
	wait, cancel := context.WithTimeout(ctx, most)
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
		return nil, s.trouble("cannot be locked", errors.Join(errNoLock, err))
	case !held:
		return nil, fault.New(fault.Internal, "another zae keeps the sessions in %s locked", s.dir).
			WithHint("wait for it to end, or set ZAE_TOKEN").Because(errHeld)
	}
	return func() { _ = lock.Unlock() }, nil
}

func (s *Store) read() (document, error) {
	info, err := os.Stat(s.Path())
	if errors.Is(err, fs.ErrNotExist) {
		return document{}, nil
	}
	if err != nil {
		return document{}, s.trouble("cannot be read", err)
	}
	if !info.Mode().IsRegular() || info.Size() > maxStore {
		return document{}, s.trouble("is not a file that zae wrote", nil)
	}
	text, err := os.ReadFile(s.Path())
	if err != nil {
		return document{}, s.trouble("cannot be read", err)
	}
	var doc document
	if err := json.Unmarshal(text, &doc); err != nil {
		return document{}, s.trouble("is damaged", err)
	}
	return doc, nil
}

// write replaces the file. The lock of changes must be held.
func (s *Store) write(doc document) error {
	next, err := s.begin()
	if err != nil {
		return err
	}
	defer next.Drop()
	return s.commit(next, doc)
}

// begin makes what takes the place of the store's file.
func (s *Store) begin() (*atomicfile.Pending, error) {
	next, err := atomicfile.Begin(s.Path())
	if err != nil {
		return nil, s.trouble("cannot be written", err)
	}
	return next, nil
}

// commit writes the document and puts it in the place of the store's.
func (s *Store) commit(next *atomicfile.Pending, doc document) error {
	text, err := json.MarshalIndent(doc, "", "  ")
	if err == nil {
		err = next.Commit(append(text, '\n'), 0o600)
	}
	if err != nil {
		return s.trouble("cannot be written", err)
	}
	return nil
}

// trouble is a fault of the store. The cause's text is left out where it may quote the file.
func (s *Store) trouble(what string, err error) error {
	f := fault.New(fault.NoBearer, "the stored sessions in %s: the file or its directory %s", s.Path(), what)
	f.Message += reason(err)
	return f.Because(err).WithHint("mend or remove it and sign in again, or set ZAE_TOKEN")
}

// reason is what the system says, with a colon before it. The rest of an error's text may quote the file.
func reason(err error) string {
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
