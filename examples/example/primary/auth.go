package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
)

var errUnauthenticated = errors.New("a valid bearer token is required")

// authenticator verifies bearer tokens: the provider's in the shared mode, and those that zae signs for this addon in
// the isolated mode. The proxy has checked the caller too, but other pods may reach the addon's Service without it.
type authenticator struct {
	issuer   string
	verifier atomic.Pointer[oidc.IDTokenVerifier] // nil until discovery succeeds
}

// user returns the caller's name. Any error other than errUnauthenticated means that the issuer is unavailable.
func (a *authenticator) user(r *http.Request) (string, error) {
	raw, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
	if !ok {
		return "", errUnauthenticated
	}
	verifier, err := a.discover(r.Context())
	if err != nil {
		return "", err
	}
	token, err := verifier.Verify(r.Context(), raw)
	if err != nil {
		return "", errUnauthenticated
	}
	var claims struct {
		Username string `json:"preferred_username"`
	}
	if err := token.Claims(&claims); err != nil {
		return "", errUnauthenticated
	}
	return cmp.Or(claims.Username, token.Subject), nil
}

// discover runs on first use, so that the addon can start while the issuer is down.
func (a *authenticator) discover(ctx context.Context) (*oidc.IDTokenVerifier, error) {
	if verifier := a.verifier.Load(); verifier != nil {
		return verifier, nil
	}
	provider, err := oidc.NewProvider(oidc.ClientContext(ctx, &http.Client{Timeout: 5 * time.Second}), a.issuer)
	if err != nil {
		return nil, fmt.Errorf("discover OIDC_ISSUER: %w", err)
	}
	// Every user may add notes, whichever client they signed in with. An isolated addon has an issuer of its own.
	verifier := provider.Verifier(&oidc.Config{SkipClientIDCheck: true})
	a.verifier.Store(verifier)
	return verifier, nil
}
