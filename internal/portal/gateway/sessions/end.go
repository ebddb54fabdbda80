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

// forget drops the sessions that the store has ended from the cache.
func (s *Service) forget(ids []string, err error) (apitype.SessionsEnded, error) {
	s.cache.Forget(ids...)
	return apitype.SessionsEnded{Ended: len(ids)}, err
}

// End serves DELETE /api/portal/sessions.
func (s *Service) End(c *httpx.Call, _ httpx.Empty) (none apitype.SessionsEnded, _ error) {
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return none, err
	}
	out, err := s.forget(s.Store.EndSessions(c.WriteCtx, user.ID, user.Subject))
	if out.Ended > 0 {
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

func (s *Service) claimBrowser(ctx context.Context, browser string, user *auth.User) (apitype.SessionsEnded, error) {
	if browser == "" {
		return apitype.SessionsEnded{}, nil
	}
	return s.forget(s.Store.EndOtherUsersSessions(ctx, hash(browser), user.ID))
}

// EndOfUser serves DELETE /api/portal/users/{user}/sessions.
func (s *Service) EndOfUser(c *httpx.Call, _ httpx.Empty) (none apitype.SessionsEnded, _ error) {
	user, err := s.People.Target(c)
	if err != nil {
		return none, err
	}
	query := c.Request.URL.Query()
	if !query.Has("session") {
		return s.forget(s.Store.EndSessions(c.WriteCtx, user.ID(), user.Subject))
	}
	all, err := s.Store.SessionsOf(c.Ctx, user.ID(), s.Now())
	if err != nil {
		return none, err
	}
	i := slices.IndexFunc(all, func(session store.Session) bool { return session.PublicID() == query.Get("session") })
	if i < 0 {
		return none, fault.New(fault.NotFound, "the user has no session %q", httpx.Sanitize(query.Get("session")))
	}
	return s.forget(s.Store.EndSession(c.WriteCtx, all[i].ID))
}

// SignOut ends the session with this secret, if there is one.
func (s *Service) SignOut(ctx context.Context, addon *v1alpha1.ZaentrumAddon, secret string) error {
	user, err := s.User(ctx, addon, secret)
	if user == nil {
		return err
	}
	if _, err := s.forget(s.Store.EndSession(ctx, hash(secret))); err != nil {
		return err
	}
	s.Audit.UserEvent(ctx, store.VerbSignOut, user, addon.Name)
	return nil
}
