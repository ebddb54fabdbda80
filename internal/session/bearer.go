package session

import (
	"cmp"
	"context"
	"errors"
	"time"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/atomicfile"
	"zaentrum.io/zae/internal/fault"
)

// leeway is how long before its expiry a token is renewed: longer than a call takes. A token that lives
// for a few minutes or less is renewed in the last quarter of its life, not for each call.
const leeway = 30 * time.Second

// Why there is no bearer.
var (
	// ErrNone is an instance that nobody signed in to.
	ErrNone = errors.New("no session")
	// ErrEnded is a session whose token cannot be renewed any more.
	ErrEnded = errors.New("the session has ended")
)

// Bearers hands out the bearer of stored sessions and renews them.
type Bearers struct {
	Store *Store
	Web   Web
	Now   func() time.Time
	// Moved is told of a session that was in the keyring and is in a file since it was renewed; nil: nobody is.
	Moved func(Place)
	// Unkept is told why a renewed session could not be stored. Its token is of use as long as the store is; the session
	// that is stored is spent. Nil: nobody is told.
	Unkept func(instance string, why error)
	// Unwritten is told why the file does not know of a renewed session that the keyring has; nil: nobody is.
	Unwritten func(instance string, why error)
	// Grace is how long a renewal that was sent may still be answered once the context has ended; GraceWait when zero.
	Grace time.Duration
	// Waiting is told that it is, for that long at most; nil: nobody is.
	Waiting func(issuer string, most time.Duration)
}

// GraceWait is how long an interrupted renewal is waited for.
const GraceWait = 5 * time.Second

// From is the session that a sign-in's tokens make.
func (b Bearers) From(instance, issuer, clientID string, t *oauth2.Token) Session {
	return Session{
		Instance: instance, Issuer: issuer, ClientID: clientID,
		AccessToken: t.AccessToken, RefreshToken: t.RefreshToken, Expiry: t.Expiry, Obtained: b.Now().UTC(), SignedIn: b.Now().UTC(),
	}
}

// lead is how long before its expiry the session's token is renewed.
func (s Session) lead() time.Duration {
	if s.Obtained.IsZero() {
		return leeway
	}
	return min(leeway, s.Expiry.Sub(s.Obtained)/4)
}

// Bearer is a token of the instance's session that does not expire at once. It renews under the store's
// lock and reads the store again first: two processes that use one rotating refresh token log each
// other out. Absent and ended sessions are fault.NoBearer.
func (b Bearers) Bearer(ctx context.Context, instance string) (string, error) {
	if one, ok := b.Store.spare.of(instance); ok && b.fresh(one, one.lead()) {
		return one.AccessToken, nil
	}
	one, ok, err := b.Store.Of(instance)
	if err != nil {
		return "", err
	}
	if !ok {
		return "", none(instance)
	}
	if one, err = b.Store.open(ctx, one); err != nil {
		return "", err
	}
	if b.fresh(one, one.lead()) {
		return one.AccessToken, nil
	}
	var token string
	err = b.Store.renewing(ctx, one, func() (err error) {
		token, err = b.renew(ctx, instance)
		return err
	})
	switch {
	case ctx.Err() != nil:
		return "", context.Cause(ctx)
	case err != nil:
		return "", err
	}
	return token, nil
}

// AtHand is the token of the instance's session if it is there and does not end at once, and empty otherwise. It renews
// nothing: for callers that cannot wait for a renewal, or end in the middle of one.
func (b Bearers) AtHand(ctx context.Context, instance string) string {
	one, ok, err := b.Store.Of(instance)
	if err != nil || !ok {
		return ""
	}
	if one, err = b.Store.open(ctx, one); err != nil || !b.fresh(one, 0) {
		return ""
	}
	return one.AccessToken
}

// renew runs under the store's lock of renewals.
func (b Bearers) renew(ctx context.Context, instance string) (string, error) {
	doc, err := b.Store.read()
	if err != nil {
		return "", err
	}
	one, ok := newest(doc, instance)
	if !ok {
		return "", none(instance)
	}
	if one, err = b.Store.open(ctx, one); err != nil {
		return "", err
	}
	switch {
	case b.fresh(one, one.lead()): // another process was faster
		return one.AccessToken, nil
	case one.RefreshToken == "":
		if b.fresh(one, 0) {
			return one.AccessToken, nil
		}
		return "", ended(instance)
	}
	p, token, room, err := b.trade(ctx, one)
	if err != nil {
		return b.without(ctx, one, err)
	}
	defer room.Drop()
	next := b.From(one.Instance, one.Issuer, one.ClientID, token)
	next.SignedIn, next.InKeyring = one.SignedIn, one.InKeyring
	if next.RefreshToken == "" {
		next.RefreshToken = one.RefreshToken // the issuer does not rotate
	}
	// The refresh token is spent: what came for it is kept, whoever interrupts.
	at, err := b.Store.renewed(context.WithoutCancel(ctx), next, room)
	switch {
	case errors.Is(err, errGone):
		newer, err := b.renew(ctx, instance)
		if errors.Is(err, ErrNone) {
			late, cancel := context.WithTimeout(context.WithoutCancel(ctx), b.grace())
			defer cancel()
			_ = p.Revoke(late, next) // whoever signed out did not know of it
		}
		return newer, err
	case err != nil:
		b.Store.spare.set(next)
		if b.Unkept != nil {
			b.Unkept(instance, err)
		}
	case at.Unwritten != nil && b.Unwritten != nil:
		b.Unwritten(instance, at.Unwritten)
	case at.Why != "" && b.Moved != nil:
		b.Moved(at)
	}
	return next.AccessToken, nil
}

// trade renews a session at its issuer. What it gets has room on the disk before the refresh token is spent.
func (b Bearers) trade(ctx context.Context, one Session) (*Provider, *oauth2.Token, *atomicfile.Pending, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	p, err := Discover(ctx, b.Web, one.Issuer, one.ClientID)
	if err != nil {
		return nil, nil, nil, err
	}
	room, err := b.Store.reserve(one)
	if err != nil {
		return nil, nil, nil, err
	}
	if ctx.Err() != nil { // nothing is spent yet
		room.Drop()
		return nil, nil, nil, unreachable(ctx, one.Issuer, ctx.Err())
	}
	ctx, end := b.steady(ctx, one.Issuer)
	defer end()
	token, err := p.refresh(ctx, one)
	if err != nil {
		room.Drop()
		return nil, nil, nil, p.unrenewed(ctx, one, err)
	}
	return p, token, room, nil
}

// steady is a context for a renewal that is sent: the refresh token is spent once the issuer has it, so an interruption
// leaves it a while to answer.
func (b Bearers) steady(ctx context.Context, issuer string) (context.Context, func()) {
	out, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		cause := context.Cause(ctx)
		if errors.Is(cause, context.DeadlineExceeded) {
			cancel(cause) // it had its time
			return
		}
		if b.Waiting != nil {
			b.Waiting(issuer, b.grace())
		}
		late := time.NewTimer(b.grace())
		defer late.Stop()
		select {
		case <-late.C:
			cancel(cause)
		case <-out.Done():
		}
	})
	return out, func() {
		stop()
		cancel(nil)
	}
}

func (b Bearers) grace() time.Duration { return cmp.Or(b.Grace, GraceWait) }

// without decides what a failed renewal means: a session the issuer ended is removed; a token that still
// has a moment is used when it could not be renewed for another reason.
func (b Bearers) without(ctx context.Context, one Session, err error) (string, error) {
	if errors.Is(err, ErrEnded) {
		_ = b.Store.drop(context.WithoutCancel(ctx), one) // one that stays is told of its end again
		return "", err
	}
	if ctx.Err() == nil && b.fresh(one, 0) {
		return one.AccessToken, nil
	}
	return "", err
}

func (b Bearers) fresh(s Session, ahead time.Duration) bool {
	return s.AccessToken != "" && (s.Expiry.IsZero() || b.Now().Add(ahead).Before(s.Expiry))
}

func none(instance string) *fault.Fault {
	return fault.New(fault.NoBearer, "not signed in to %s", instance).WithHint("%s", signIn(instance)).Because(ErrNone)
}

func ended(instance string) *fault.Fault {
	return fault.New(fault.NoBearer, "the session of %s has ended", instance).WithHint("%s", signIn(instance)).Because(ErrEnded)
}

func signIn(instance string) string { return "zae login --url " + instance }
