package sessions

import (
	"context"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// ended drops the sessions that the store has ended from the cache.
func (s *Service) ended(ctx context.Context, ids []string) apitype.SessionsEnded {
	if len(ids) > 0 {
		s.People.Cache.Sync(ctx)
	}
	return apitype.SessionsEnded{Ended: len(ids)}
}

// End serves DELETE /api/portal/sessions.
func (s *Service) End(c *httpx.Call, _ httpx.Empty) (out apitype.SessionsEnded, _ error) {
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return out, err
	}
	var ids []string
	if browser := c.Request.URL.Query().Get("browser"); browser == "" {
		ids, err = s.Store.EndSessions(c.WriteCtx, user.ID, user.Subject)
	} else if ids, err = s.Store.EndOtherUsersSessions(c.WriteCtx, hash(browser), ""); err == nil {
		out, err = s.endSignIn(c.WriteCtx, user.ID, user.SignIn)
	}
	if out.SignIns > 0 && user.HasPassword {
		auth.SignInCookie{}.Set(c.Header, -1)
	}
	if out.Ended += s.ended(c.WriteCtx, ids).Ended; out.Ended+out.SignIns > 0 {
		s.Audit.UserEvent(c.WriteCtx, store.VerbSignOut, user, "")
	}
	return out, err
}

// ClaimBrowser serves PUT /api/portal/sessions/browser.
func (s *Service) ClaimBrowser(c *httpx.Call, in apitype.BrowserRequest) (none apitype.SessionsEnded, _ error) {
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return none, err
	}
	if in.Browser == "" {
		return none, httpx.Invalid("browser is required")
	}
	return s.claimBrowser(c.WriteCtx, in.Browser, user)
}

func (s *Service) claimBrowser(ctx context.Context, browser string, user *auth.Person) (apitype.SessionsEnded, error) {
	if browser == "" {
		return apitype.SessionsEnded{}, nil
	}
	ids, err := s.Store.EndOtherUsersSessions(ctx, hash(browser), user.ID)
	return s.ended(ctx, ids), err
}

// EndOfUser serves DELETE /api/portal/users/{user}/sessions.
func (s *Service) EndOfUser(c *httpx.Call, _ httpx.Empty) (none apitype.SessionsEnded, _ error) {
	user, err := s.People.Target(c)
	if err != nil {
		return none, err
	}
	query := c.Request.URL.Query()
	if !query.Has("session") {
		return s.People.SignOut(c.WriteCtx, user)
	}
	all, err := s.Store.SessionsOf(c.Ctx, user.ID(), s.Now())
	if err != nil {
		return none, err
	}
	id := httpx.Sanitize(query.Get("session"))
	if i := slices.IndexFunc(all, func(session store.Session) bool { return session.PublicID() == id }); i >= 0 {
		ids, err := s.Store.EndSession(c.WriteCtx, all[i].ID)
		return s.ended(c.WriteCtx, ids), err
	}
	out, err := s.endSignIn(c.WriteCtx, user.ID(), id)
	if err == nil && out.SignIns == 0 {
		return none, fault.New(fault.NotFound, "the user has no session or sign-in %q", id)
	}
	return out, err
}

// SignOut ends the session with this secret, if there is one.
func (s *Service) SignOut(ctx context.Context, addon *v1alpha1.ZaentrumAddon, secret string) error {
	user, err := s.User(ctx, addon, secret)
	if user == nil {
		return err
	}
	if _, err := s.Store.EndSession(ctx, hash(secret)); err != nil {
		return err
	}
	s.People.Cache.Sync(ctx)
	s.Audit.UserEvent(ctx, store.VerbSignOut, user, addon.Name)
	return nil
}
