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
	browser := c.Request.URL.Query().Get("browser")
	if browser == "" {
		out, err = s.endEverywhere(c.WriteCtx, user)
	} else {
		out, err = s.endInBrowser(c.WriteCtx, user, browser)
	}
	if out.Ended+out.SignIns > 0 { // also after a partial failure
		s.Audit.UserEvent(c.WriteCtx, store.VerbSignOut, user, "")
	}
	if err != nil {
		return out, err
	}
	if out.SignIns > 0 && user.HasPassword {
		auth.SignInCookie{}.Set(c.Header, -1)
	}
	return out, nil
}

func (s *Service) endEverywhere(ctx context.Context, user *auth.Person) (none apitype.SessionsEnded, _ error) {
	ids, err := s.Store.EndSessions(ctx, user.ID, user.Subject)
	if err != nil {
		return none, err
	}
	return s.ended(ctx, ids), nil
}

// endInBrowser ends a browser's sessions, and then its sign-in. If that fails, it still returns the sessions.
func (s *Service) endInBrowser(ctx context.Context, user *auth.Person, browser string) (none apitype.SessionsEnded, _ error) {
	ids, err := s.Store.EndOtherUsersSessions(ctx, hash(browser), "")
	if err != nil {
		return none, err
	}
	sessions := s.ended(ctx, ids)
	out, err := s.endSignIn(ctx, user.ID, user.SignIn)
	if err != nil {
		return sessions, err
	}
	out.Ended += sessions.Ended
	return out, nil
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
	if err != nil {
		return apitype.SessionsEnded{}, err
	}
	return s.ended(ctx, ids), nil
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
		if err != nil {
			return none, err
		}
		return s.ended(c.WriteCtx, ids), nil
	}

	out, err := s.endSignIn(c.WriteCtx, user.ID(), id)
	if err != nil {
		return none, err
	}
	if out.SignIns == 0 {
		return none, fault.New(fault.NotFound, "the user has no session or sign-in %q", id)
	}
	return out, nil
}

// SignOut ends the session with this secret, if there is one.
func (s *Service) SignOut(ctx context.Context, addon *v1alpha1.ZaentrumAddon, secret string) error {
	user, err := s.User(ctx, addon, secret)
	if err != nil {
		return err
	}
	if user == nil {
		return nil
	}
	if _, err := s.Store.EndSession(ctx, hash(secret)); err != nil {
		return err
	}
	s.People.Cache.Sync(ctx)
	s.Audit.UserEvent(ctx, store.VerbSignOut, user, addon.Name)
	return nil
}
