package login

import (
	"context"
	"errors"
	"os"
	"runtime"
	"strconv"
	"time"

	"github.com/zalando/go-keyring"
)

// Keyring is a persistent secret store. Its methods may block indefinitely; Store applies a timeout.
type Keyring interface {
	// Get returns the account's secret, or ErrNoItem.
	Get(account string) (string, error)
	Set(account, secret string) error
	// Delete removes the account's secret, or returns ErrNoItem.
	Delete(account string) error
}

// Errors returned by a Keyring.
var (
	ErrNoItem = errors.New("no such item")
	ErrTooBig = errors.New("tokens exceed the keyring's size limit")
)

var (
	errKeyringTimeout = errors.New("timed out")
	errNoKeyring      = errors.New("no keyring is available")
)

// KeyringTimeout is the timeout of one keyring call. D-Bus can take a second or two to start the service.
const KeyringTimeout = 5 * time.Second

// unlockTimeout replaces KeyringTimeout if the user may be typing the keyring's password.
const unlockTimeout = time.Minute

// unlockNotice is how long a call takes before the keyring is presumed to be locked.
const unlockNotice = 2 * time.Second

// SystemKeyring returns the operating system's keyring, or nil if there is none. It connects on first use.
func SystemKeyring(env func(string) (string, bool)) Keyring {
	if !keyringAvailable(env, runtime.GOOS, os.Getuid(), exists) {
		return nil
	}
	return systemKeyring{}
}

// keyringAvailable reports whether the keyring can be used without side effects. Without a session bus, the library
// would start one that outlives the command and holds an empty keyring.
func keyringAvailable(env func(string) (string, bool), goos string, uid int, exists func(string) bool) bool {
	switch goos {
	case "darwin", "windows":
		return true
	case "linux", "freebsd", "netbsd", "openbsd", "dragonfly":
		bus, _ := env("DBUS_SESSION_BUS_ADDRESS")
		at := "/run/user/" + strconv.Itoa(uid)
		return (bus != "" && bus != "autolaunch:") || exists(at+"/bus") || exists(at+"/dbus-session")
	default:
		return false
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

type systemKeyring struct{}

const keyringService = "zae"

func (systemKeyring) Get(account string) (string, error) {
	secret, err := keyring.Get(keyringService, account)
	return secret, translateError(err)
}

func (systemKeyring) Set(account, secret string) error {
	return translateError(keyring.Set(keyringService, account, secret))
}

func (systemKeyring) Delete(account string) error {
	return translateError(keyring.Delete(keyringService, account))
}

func translateError(err error) error {
	switch {
	case errors.Is(err, keyring.ErrNotFound):
		return ErrNoItem
	case errors.Is(err, keyring.ErrSetDataTooBig):
		return ErrTooBig
	default:
		return err
	}
}

// timedKeyring adds a timeout to a Keyring. After one timeout, all further calls fail immediately.
type timedKeyring struct {
	keyring  Keyring
	timeout  time.Duration
	timedOut bool
	// onWait, if set, is called when a call has taken unlockNotice.
	onWait func()
}

func (p *timedKeyring) get(ctx context.Context, account string) (string, error) {
	var secret string
	err := p.call(ctx, func() (err error) {
		secret, err = p.keyring.Get(account)
		return err
	})
	if err != nil {
		return "", err // an abandoned call may still write to secret
	}
	return secret, nil
}

func (p *timedKeyring) set(ctx context.Context, account, secret string) error {
	return p.call(ctx, func() error { return p.keyring.Set(account, secret) })
}

func (p *timedKeyring) remove(ctx context.Context, account string) error {
	err := p.call(ctx, func() error { return p.keyring.Delete(account) })
	if errors.Is(err, ErrNoItem) {
		return nil
	}
	return err
}

// call runs do with a timeout. Keyring calls cannot be cancelled, so one that times out is abandoned.
func (p *timedKeyring) call(ctx context.Context, do func() error) error {
	if p.timedOut {
		return errKeyringTimeout
	}
	if p.onWait != nil {
		notice := time.AfterFunc(unlockNotice, p.onWait)
		defer notice.Stop()
	}

	answer := make(chan error, 1)
	go func() { answer <- do() }()
	select {
	case err := <-answer:
		return err
	case <-time.After(p.timeout):
		p.timedOut = true
		return errKeyringTimeout
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// describe summarizes a keyring error without its text, which might quote the secret. p may be nil.
func (p *timedKeyring) describe(err error) string {
	switch {
	case p == nil:
		return errNoKeyring.Error()
	case errors.Is(err, errKeyringTimeout):
		return "timed out after " + p.timeout.String()
	case errors.Is(err, ErrTooBig):
		return ErrTooBig.Error()
	case errors.Is(err, ErrNoItem):
		return "session not found"
	default:
		return "access denied"
	}
}
