package login

import (
	"context"
	"time"
)

// SignInTime returns when the provider issued the first token of an instance's session, or the zero time if that is
// unknown. The server refuses the refreshed tokens of a session that is older than a sign-out.
func (b TokenSource) SignInTime(ctx context.Context, instance string) time.Time {
	sess, err := b.load(ctx, instance)
	if err != nil {
		return time.Time{}
	}
	return sess.signInTime()
}

// signInTime uses the provider's clock, as the server does for tokens, because this machine's may be wrong.
func (s Session) signInTime() time.Time {
	if !s.FirstIssued.IsZero() {
		return s.FirstIssued
	}

	claims, _ := ParseClaims(s.AccessToken)
	seconds, ok := claims.All["iat"].(float64)
	if !ok {
		return time.Time{}
	}

	issued := time.Unix(int64(seconds), 0).UTC()
	if s.SignedIn.IsZero() || s.Obtained.Before(s.SignedIn) {
		return issued
	}

	// The age is zero unless an earlier release has refreshed the session.
	age := s.Obtained.Sub(s.SignedIn).Truncate(time.Second)
	return issued.Add(-age)
}
