package login

import (
	"encoding/base64"
	"fmt"
	"testing"
	"time"

	"zaentrum.io/zae/internal/login/issuertest"
)

func tokenIssuedAt(seconds int64) string {
	return "e30." + base64.RawURLEncoding.EncodeToString(fmt.Appendf(nil, `{"iat": %d}`, seconds)) + ".unsigned"
}

// The provider's clock is decades behind this machine's.
func TestSignInTime_SurvivesRefreshes(t *testing.T) {
	t.Parallel()
	obtained := time.Now().Add(-time.Hour)
	for name, tc := range map[string]struct {
		token    string
		signedIn time.Time
		want     time.Time
	}{
		"a new session":                   {tokenIssuedAt(5000), obtained.Add(time.Microsecond), time.Unix(5000, 0)},
		"refreshed by an earlier release": {tokenIssuedAt(5000), obtained.Add(-time.Hour), time.Unix(1400, 0)},
		"without the time of the sign-in": {tokenIssuedAt(5000), time.Time{}, time.Unix(5000, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Claims = map[string]any{"iat": 900_000} })
			b := stored(t, i, web, -time.Minute)
			sess, _, err := b.Store.Get(instance)
			if err != nil {
				t.Fatal(err)
			}
			sess.AccessToken = tc.token
			sess.Obtained = obtained
			sess.SignedIn = tc.signedIn
			if _, err := b.Store.Save(t.Context(), sess); err != nil {
				t.Fatal(err)
			}

			for refreshes := range 3 {
				if got := b.SignInTime(t.Context(), instance); !got.Equal(tc.want) || i.Refreshes() != refreshes {
					t.Fatalf("got %v after %d refreshes, want %v after %d", got, i.Refreshes(), tc.want, refreshes)
				}
				if _, err := b.Token(t.Context(), instance); err != nil {
					t.Fatal(err)
				}
				b.Now = func() time.Time { return time.Now().Add(24 * time.Hour) }
			}
		})
	}
}

func TestSignInTime_IsUnknownForOpaqueToken(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	if got := stored(t, i, web, time.Hour).SignInTime(t.Context(), instance); !got.IsZero() {
		t.Errorf("got %v, want the zero time", got)
	}
}
