package auth

import (
	"context"
	"crypto/sha256"
	"errors"
	"net/http"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

const (
	// userInfoTTL is how long a change of the user's groups can go unnoticed.
	userInfoTTL     = time.Minute
	maxUserInfoSize = 512
)

// userInfoCache holds userinfo responses by the hash of their access token.
type userInfoCache struct {
	mu      sync.Mutex
	entries map[[sha256.Size]byte]userInfo
}

type userInfo struct {
	claims  map[string]any
	fetched time.Time
}

// addUserInfo adds the userinfo claims of accessToken to the claims of a verified ID token.
func (i *issuer) addUserInfo(ctx context.Context, claims map[string]any, accessToken string) error {
	info, err := i.userInfo(ctx, accessToken)
	if err != nil {
		return err
	}
	if stringClaim(info, "sub") != stringClaim(claims, "sub") { // OpenID Connect Core §5.3.2
		return invalidToken("the ID token and the access token belong to different users")
	}
	for name, value := range info {
		if _, signed := claims[name]; !signed && name != "azp" && name != "client_id" {
			claims[name] = value
		}
	}
	return nil
}

func (i *issuer) userInfo(ctx context.Context, accessToken string) (map[string]any, error) {
	cache, key := &i.userInfos, sha256.Sum256([]byte(accessToken))
	cache.mu.Lock()
	entry, found := cache.entries[key]
	cache.mu.Unlock()
	if found && i.now().Sub(entry.fetched).Abs() < userInfoTTL {
		return entry.claims, nil
	}
	i.mu.Lock()
	provider := i.provider
	i.mu.Unlock()
	entry = userInfo{fetched: i.now()}
	response, err := provider.UserInfo(oidc.ClientContext(ctx, i.client), oauth2.StaticTokenSource(&oauth2.Token{AccessToken: accessToken}))
	if err == nil {
		err = response.Claims(&entry.claims)
	}
	if refused, ok := errors.AsType[*statusError](err); ok && (refused.status == http.StatusUnauthorized || refused.status == http.StatusForbidden) {
		return nil, invalidToken("the issuer's userinfo endpoint refused the access token")
	}
	if err != nil {
		return nil, issuerUnavailable("cannot read the user's claims from the issuer's userinfo endpoint: " + summarize(err))
	}
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if cache.entries == nil || len(cache.entries) >= maxUserInfoSize {
		cache.entries = map[[sha256.Size]byte]userInfo{}
	}
	cache.entries[key] = entry
	return entry.claims, nil
}
