package auth

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

// userInfoTTL is how long a change of the user's groups can go unnoticed.
const userInfoTTL = time.Minute

// addUserInfo adds the userinfo claims of accessToken to the claims of a verified ID token.
func (i *issuer) addUserInfo(ctx context.Context, claims map[string]any, accessToken string) error {
	info, err := i.userInfos.Get(accessToken, func() (*map[string]any, error) { return i.fetchUserInfo(ctx, accessToken) })
	if err != nil {
		return err
	}
	if stringClaim(*info, "sub") != stringClaim(claims, "sub") { // OpenID Connect Core §5.3.2
		return invalidToken("the ID token and the access token belong to different users")
	}
	for name, value := range *info {
		if _, signed := claims[name]; !signed && name != "azp" && name != "client_id" {
			claims[name] = value
		}
	}
	return nil
}

func (i *issuer) fetchUserInfo(ctx context.Context, accessToken string) (*map[string]any, error) {
	i.mu.Lock()
	provider := i.provider
	i.mu.Unlock()
	response, err := provider.UserInfo(oidc.ClientContext(ctx, i.client), oauth2.StaticTokenSource(&oauth2.Token{AccessToken: accessToken}))
	if err != nil {
		return nil, userInfoError(err)
	}
	var claims map[string]any
	if err := response.Claims(&claims); err != nil {
		return nil, userInfoError(err)
	}
	return &claims, nil
}

func userInfoError(err error) error {
	refused, ok := errors.AsType[*statusError](err)
	if ok && (refused.status == http.StatusUnauthorized || refused.status == http.StatusForbidden) {
		return invalidToken("the issuer's userinfo endpoint refused the access token")
	}
	return issuerUnavailable("cannot read the user's claims from the issuer's userinfo endpoint: " + summarize(err))
}
