package sessions

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// freshFor is how long after entering their password a user can start a lasting sign-in or change the password.
const freshFor = 5 * time.Minute

var errNotFresh = fault.New(fault.Forbidden, "this requires a sign-in with your password in the last five minutes").
	WithHint("sign in again")

// freshUser returns a caller who has just entered their password at the bundled provider.
func (s *Service) freshUser(c *httpx.Call) (*auth.Person, error) {
	s.People.Cache.Sync(c.Ctx)
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	switch {
	case err != nil:
		return nil, err
	case !user.HasPassword:
		return nil, httpx.Invalid("your password and the length of your sign-in are managed by your identity provider")
	case s.Now().Sub(user.AuthenticatedAt.Time()) > freshFor:
		return nil, errNotFresh
	}
	return user, nil
}

// StartSignIn serves POST /api/portal/sign-ins. A sign-in gets a secret only once, and not for the ID token alone,
// which shared addons receive.
func (s *Service) StartSignIn(c *httpx.Call, in apitype.SignInRequest) (none apitype.NewSignIn, _ error) {
	user, err := s.freshUser(c)
	if err != nil {
		return none, err
	}

	credential, err := s.Auth.Credential(c.Ctx, c.Request)
	if err != nil {
		return none, err
	}
	if !credential.IssuedWith(in.AccessToken) {
		return none, fault.New(fault.Forbidden, "accessToken was not issued together with this ID token").
			WithHint("sign in again")
	}

	previous, err := s.cookieSignIn(c)
	if err != nil {
		return none, err
	}

	sameUser := previous != nil && previous.UserID == user.ID
	secret := auth.NewSecret(auth.PrefixSignIn)
	expires := s.Now().Add(s.People.SignInLifetime)
	err = s.Store.UpdateUsers(c.WriteCtx, func(ctx context.Context, tx store.UserTx) error {
		signIn, err := tx.Credential(ctx, user.SignIn)
		if err != nil {
			return err
		}
		if signIn == nil || signIn.Kind != store.KindSignIn || signIn.Hash != "" {
			return errNotFresh
		}
		signIn.Hash = route.SecretHash(secret)
		signIn.Expires = expires

		if err := tx.PutCredential(ctx, *signIn); err != nil {
			return err
		}
		if sameUser { // the browser keeps its sessions
			return tx.EndSignIn(ctx, *previous, signIn.ID)
		}
		return nil
	})
	if err != nil {
		return none, err
	}

	if previous != nil && !sameUser {
		if _, err := s.People.EndSignIn(c.WriteCtx, previous.UserID, previous.ID); err != nil {
			return none, err
		}
	}

	s.People.Cache.Sync(c.WriteCtx)
	s.Audit.UserEvent(c.WriteCtx, store.VerbSignIn, user, "")
	if in.Cookie {
		cookie := auth.SignInCookie{Secret: secret, Token: auth.NewCookieToken()}
		if sameUser { // the user's open tabs continue
			cookie.Token = auth.SignInCookieOf(c.Request).Token
		}
		cookie.Set(c.Header, int(s.People.SignInLifetime.Seconds()))
		secret = cookie.Token
	}

	return apitype.NewSignIn{Token: secret, ExpiresAt: metav1.NewTime(expires)}, nil
}

// cookieSignIn returns the sign-in that the browser has so far, or nil.
func (s *Service) cookieSignIn(c *httpx.Call) (*store.Credential, error) {
	secret := auth.SignInCookieOf(c.Request).Secret
	if secret == "" {
		return nil, nil
	}
	found, err := s.Store.CredentialByHash(c.Ctx, route.SecretHash(secret))
	if err != nil {
		return nil, err
	}
	if found == nil || found.Kind != store.KindSignIn {
		return nil, nil
	}
	return found, nil
}

// ListSignIns serves GET /api/portal/sign-ins.
func (s *Service) ListSignIns(c *httpx.Call, _ httpx.Empty) (out apitype.SignIns, _ error) {
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return out, err
	}
	out.SignIns, err = s.People.SignIns(c.Ctx, user.ID)
	if err != nil {
		return out, err
	}
	for i, signIn := range out.SignIns {
		out.SignIns[i].Current = signIn.ID == user.SignIn
	}
	return out, nil
}

// EndSignIn serves DELETE /api/portal/sign-ins/{id}.
func (s *Service) EndSignIn(c *httpx.Call, _ httpx.Empty) (none apitype.SessionsEnded, _ error) {
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return none, err
	}
	id := httpx.Sanitize(c.Request.PathValue("id"))
	if id == apitype.CurrentSignIn {
		id = user.SignIn
	}
	out, err := s.endSignIn(c.WriteCtx, user.ID, id)
	switch {
	case err != nil:
		return none, err
	case out.SignIns == 0:
		return none, fault.New(fault.NotFound, "you have no such sign-in")
	}
	s.Audit.UserEvent(c.WriteCtx, store.VerbSignOut, user, "")
	return out, nil
}

// endSignIn ends nothing if the user has no such sign-in.
func (s *Service) endSignIn(ctx context.Context, userID, id string) (out apitype.SessionsEnded, _ error) {
	sessions, err := s.Store.SessionsOf(ctx, userID, s.Now())
	if err != nil {
		return out, err
	}
	found, err := s.People.EndSignIn(ctx, userID, id)
	if err != nil {
		return out, err
	}
	if !found {
		return out, nil
	}
	out.SignIns = 1
	for _, session := range sessions {
		if session.SignIn == id {
			out.Ended++
		}
	}
	return out, nil
}

// ChangePassword serves PUT /api/portal/me/password.
func (s *Service) ChangePassword(c *httpx.Call, in apitype.OwnPasswordRequest) (apitype.Account, error) {
	user, err := s.freshUser(c)
	if err != nil {
		return apitype.Account{}, err
	}
	if token, _ := auth.BearerToken(c.Request); !auth.IsOwnToken(token) { // shared addons receive the provider's tokens
		return apitype.Account{}, fault.New(fault.Forbidden, "a token of the identity provider cannot change the password").
			WithHint("allow cookies and site data, and change it on the home page")
	}
	return s.People.ChangePassword(c.WriteCtx, user, in.Password)
}
