package login

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/base/atomicfile"
	"zaentrum.io/zae/internal/fault"
)

// leeway is how long before expiry a token is refreshed, so that it outlives a request. Short-lived tokens are
// refreshed in the last quarter of their lifetime instead.
const leeway = 30 * time.Second

var (
	// ErrNoSession means that the user has not signed in to the instance.
	ErrNoSession = errors.New("no session")
	// ErrExpired means that the session can no longer be refreshed.
	ErrExpired = errors.New("session expired")
)

// TokenSource returns the access tokens of stored sessions, refreshing them as needed. All callbacks are optional.
type TokenSource struct {
	Store *Store
	HTTP  HTTPConfig
	Now   func() time.Time
	// OnFileFallback is called when a refreshed session falls back from the keyring to the file.
	OnFileFallback func(Location)
	// OnSaveError is called when a refreshed session cannot be saved. This process can still use it, but the stored refresh
	// token is now invalid.
	OnSaveError func(instance string, why error)
	// OnMetadataError is called when a refreshed session was saved to the keyring but the file could not be updated.
	OnMetadataError func(instance string, why error)
	// Grace is how long to wait for an in-flight refresh after cancellation. It defaults to 5s.
	Grace time.Duration
	// OnGracePeriod is called when the grace period starts.
	OnGracePeriod func(issuer string, timeout time.Duration)

	cache *atomic.Pointer[Session] // nil unless WithCache was called
}

// WithCache returns a copy of b that reads the keyring again only if the session has changed or needs a refresh.
func (b TokenSource) WithCache() TokenSource {
	b.cache = new(atomic.Pointer[Session])
	return b
}

const defaultGrace = 5 * time.Second

// NewSession builds a session from the tokens of a sign-in.
func (b TokenSource) NewSession(instance, issuer, clientID string, t *oauth2.Token) Session {
	return Session{
		Instance:     instance,
		Issuer:       issuer,
		ClientID:     clientID,
		AccessToken:  t.AccessToken,
		RefreshToken: t.RefreshToken,
		Expiry:       t.Expiry,
		Obtained:     b.Now().UTC(),
		SignedIn:     b.Now().UTC(),
	}
}

// refreshMargin returns how long before expiry the access token is refreshed.
func (s Session) refreshMargin() time.Duration {
	if s.Obtained.IsZero() {
		return leeway
	}
	return min(leeway, s.Expiry.Sub(s.Obtained)/4)
}

// Token returns a valid access token for the instance, or fault.Unauthenticated if the session is missing or expired. It
// refreshes under a file lock, because two processes that use the same rotating refresh token sign each other out.
func (b TokenSource) Token(ctx context.Context, instance string) (string, error) {
	if sess, ok := b.Store.unsavedSession(instance); ok && b.validFor(sess, sess.refreshMargin()) {
		return sess.AccessToken, nil
	}
	sess, err := b.load(ctx, instance)
	if err != nil {
		return "", err
	}
	if b.validFor(sess, sess.refreshMargin()) {
		return sess.AccessToken, nil
	}
	var token string
	err = b.Store.withRefreshLock(ctx, sess, func() (err error) {
		token, err = b.refresh(ctx, instance)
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

// CachedToken returns the stored access token, or "" if it is missing or expired. It never refreshes, for callers that
// cannot wait or may be killed mid-request.
func (b TokenSource) CachedToken(ctx context.Context, instance string) string {
	sess, err := b.load(ctx, instance)
	if err != nil || !b.validFor(sess, 0) {
		return ""
	}
	return sess.AccessToken
}

// load returns the newest session of an instance, with its tokens.
func (b TokenSource) load(ctx context.Context, instance string) (Session, error) {
	sess, ok, err := b.Store.Get(instance)
	if err != nil {
		return sess, err
	}
	if !ok {
		return sess, notSignedIn(instance)
	}
	if b.cache == nil {
		return b.Store.loadTokens(ctx, sess)
	}

	if cached := b.cache.Load(); cached != nil {
		unchanged := cached.sameSignIn(sess) && cached.Obtained.Equal(sess.Obtained)
		if unchanged && b.validFor(*cached, cached.refreshMargin()) {
			return *cached, nil
		}
	}

	sess, err = b.Store.loadTokens(ctx, sess)
	if err != nil {
		return sess, err
	}
	b.cache.Store(&sess)
	return sess, nil
}

// refresh rereads the session and refreshes it if still needed. The caller must hold the refresh lock.
func (b TokenSource) refresh(ctx context.Context, instance string) (string, error) {
	sess, err := b.load(ctx, instance)
	if err != nil {
		return "", err
	}

	switch {
	case b.validFor(sess, sess.refreshMargin()): // another process already refreshed it
		return sess.AccessToken, nil
	case sess.RefreshToken == "":
		if b.validFor(sess, 0) {
			return sess.AccessToken, nil
		}
		return "", sessionExpired(instance)
	}

	p, token, pending, err := b.exchange(ctx, sess)
	if err != nil {
		return b.refreshFailed(ctx, sess, err)
	}
	defer pending.Drop()

	next := b.NewSession(sess.Instance, sess.Issuer, sess.ClientID, token)
	next.SignedIn, next.InKeyring, next.ClaimsFrom = sess.SignedIn, sess.InKeyring, sess.ClaimsFrom
	next.FirstIssued = sess.signInTime()
	if next.RefreshToken == "" {
		next.RefreshToken = sess.RefreshToken // the issuer does not rotate refresh tokens
	}

	// The old refresh token is now invalid, so save the new one even if interrupted.
	loc, err := b.Store.saveRefreshed(context.WithoutCancel(ctx), next, pending)
	switch {
	case errors.Is(err, errReplaced):
		newer, err := b.refresh(ctx, instance)
		if errors.Is(err, ErrNoSession) {
			late, cancel := context.WithTimeout(context.WithoutCancel(ctx), b.grace())
			defer cancel()
			_ = p.Revoke(late, next) // the concurrent logout could not revoke this token
		}
		return newer, err
	case err != nil:
		b.Store.unsaved.Store(next.Instance, next)
		if b.OnSaveError != nil {
			b.OnSaveError(instance, err)
		}
	case loc.MetadataErr != nil && b.OnMetadataError != nil:
		b.OnMetadataError(instance, loc.MetadataErr)
	case loc.FallbackReason != "" && b.OnFileFallback != nil:
		b.OnFileFallback(loc)
	}

	return next.AccessToken, nil
}

// exchange redeems the refresh token, after reserving disk space for the result.
func (b TokenSource) exchange(ctx context.Context, sess Session) (*Provider, *oauth2.Token, *atomicfile.Pending, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	p, err := Discover(ctx, b.HTTP, sess.Issuer, sess.ClientID)
	if err != nil {
		return nil, nil, nil, err
	}
	pending, err := b.Store.reserve(sess)
	if err != nil {
		return nil, nil, nil, err
	}
	if ctx.Err() != nil { // the refresh token is still unused
		pending.Drop()
		return nil, nil, nil, unreachable(ctx, sess.Issuer, ctx.Err())
	}
	ctx, end := b.withGrace(ctx, sess.Issuer)
	defer end()
	token, err := p.refresh(ctx, sess)
	if err != nil {
		pending.Drop()
		return nil, nil, nil, p.refreshError(ctx, sess, err)
	}
	if token, err = Bearer(token, sess.ClaimsFrom); err != nil { // the old refresh token may be used up
		pending.Drop()
		return nil, nil, nil, fault.New(fault.Unauthenticated, "the session for %s cannot be renewed: the issuer returned no new ID token", sess.Instance).
			WithHint("%s", loginHint(sess.Instance)).WithCause(ErrExpired)
	}
	return p, token, pending, nil
}

// withGrace returns a context that outlives the cancellation of ctx by the grace period. A refresh token is used up
// once the issuer receives it, so dropping the response would lose the session.
func (b TokenSource) withGrace(ctx context.Context, issuer string) (context.Context, func()) {
	return async.WithGrace(ctx, func() time.Duration {
		if errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
			return 0 // timeouts get no grace period
		}
		if b.OnGracePeriod != nil {
			b.OnGracePeriod(issuer, b.grace())
		}
		return b.grace()
	})
}

func (b TokenSource) grace() time.Duration { return cmp.Or(b.Grace, defaultGrace) }

// refreshFailed deletes a session that the issuer rejected. After any other error it falls back to the current access
// token if that is still valid.
func (b TokenSource) refreshFailed(ctx context.Context, sess Session, err error) (string, error) {
	if errors.Is(err, ErrExpired) {
		_ = b.Store.drop(context.WithoutCancel(ctx), sess) // on failure, the next refresh tries again
		return "", err
	}
	if ctx.Err() == nil && b.validFor(sess, 0) {
		return sess.AccessToken, nil
	}
	return "", err
}

func (b TokenSource) validFor(s Session, ahead time.Duration) bool {
	return s.AccessToken != "" && (s.Expiry.IsZero() || b.Now().Add(ahead).Before(s.Expiry))
}

func notSignedIn(instance string) *fault.Fault {
	return fault.New(fault.Unauthenticated, "not signed in to %s", instance).
		WithHint("%s", loginHint(instance)).WithCause(ErrNoSession)
}

func sessionExpired(instance string) *fault.Fault {
	return fault.New(fault.Unauthenticated, "session for %s has expired", instance).
		WithHint("%s", loginHint(instance)).WithCause(ErrExpired)
}

func loginHint(instance string) string { return "zae login --url " + instance }
