package openid

import (
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/zitadel/oidc/v3/pkg/oidc"
)

const (
	// askedParameter holds the time at which the browser was sent to authenticate again, so that this happens only once.
	// A browser that forges it gains nothing: it could as well remove max_age, and the ID token has the true auth_time.
	askedParameter = "zae_asked"
	// providerLag is how many seconds the provider's clock may be behind.
	providerLag = 5
)

var errNotRecent = oidc.ErrLoginRequired().WithDescription("the identity provider did not confirm a recent sign-in with auth_time")

// forcesLogin reports whether no earlier authentication satisfies a request.
func forcesLogin(request *oidc.AuthRequest) bool {
	return slices.Contains(request.Prompt, oidc.PromptLogin) || (request.MaxAge != nil && *request.MaxAge == 0)
}

// isRecent reports whether an authentication, whose time is 0 if unknown, satisfies max_age and prompt=login.
func isRecent(request *oidc.AuthRequest, form url.Values, authTime int64, now time.Time) bool {
	asked, err := strconv.ParseInt(form.Get(askedParameter), 10, 64)
	switch {
	case request.MaxAge == nil && !forcesLogin(request):
		return true
	case authTime == 0:
		return false
	case err == nil && authTime+providerLag >= asked:
		return true
	}
	return !forcesLogin(request) && uint(max(now.Unix()-authTime, 0)) <= *request.MaxAge
}
