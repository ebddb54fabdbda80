package auth

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

func TestAddUserInfo(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "); token {
		case "":
			fmt.Fprintf(w, `{"issuer":"http://%s","jwks_uri":"http://%[1]s/keys","userinfo_endpoint":"http://%[1]s/userinfo"}`, r.Host)
		case "revoked":
			w.WriteHeader(http.StatusUnauthorized)
		case "outage":
			w.WriteHeader(http.StatusServiceUnavailable)
		default:
			requests.Add(1)
			fmt.Fprintf(w, `{"sub":%q,"groups":["admins"],"aud":"zae","azp":"zae"}`, token)
		}
	}))
	defer server.Close()
	now := time.Now()
	a, err := New(Config{Issuer: server.URL, ClaimsFrom: apitype.ClaimsFromUserInfo}, func() time.Time { return now }, nil)
	if err != nil || !a.Check(t.Context()).OK {
		t.Fatal(err)
	}
	defer a.Close()
	for token, want := range map[string]fault.Code{"other-user": fault.Unauthenticated, "revoked": fault.Unauthenticated, "outage": fault.SignIn} {
		if err := a.issuer.addUserInfo(t.Context(), map[string]any{"sub": "user"}, token); fault.CodeOf(err) != want {
			t.Errorf("%s: got %v, want %s", token, err, want)
		}
	}
	requests.Store(0)
	for _, want := range []int32{1, 1, 2} {
		claims := map[string]any{"sub": "user", "aud": "media-player"}
		err := a.issuer.addUserInfo(t.Context(), claims, "user")
		if err != nil || fmt.Sprint(claims["groups"]) != "[admins]" || a.issuedTo(claims) != "media-player" || requests.Load() != want {
			t.Errorf("got %v, %v after %d requests, want %d", claims, err, requests.Load(), want)
		}
		now = now.Add(userInfoTTL * 2 / 3)
	}
}
