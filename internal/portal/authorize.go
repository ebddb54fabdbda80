package portal

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/gateway/people"
	"zaentrum.io/zae/internal/portal/viewer"
)

// checkAccess checks the credential of a request to a route that is not public.
func (s *Server) checkAccess(ctx context.Context, rt route, r *http.Request) (auth.Caller, error) {
	if rt.access == signedIn {
		return s.auth.Authenticate(ctx, r)
	}
	from, err := s.auth.RequireAdmin(ctx, r)
	if err == nil && from.APIToken != nil {
		err = rt.admitAPIToken(from, r)
		from.Viewer = err != nil
	}
	if from.Viewer && viewer.MayCall(rt.id) {
		return from, nil
	}
	return from, err
}

// admitAPIToken lists what an admin's API token may do as an admin. One that is limited to addons is a viewer elsewhere.
func (rt route) admitAPIToken(from auth.Caller, r *http.Request) error {
	switch {
	case rt.peopleOnly:
		return auth.ErrNotAPerson
	case rt.path == apitype.PathCheck: // scripts run it first, and it summarizes what a viewer can read
		return nil
	case strings.HasPrefix(rt.path, apitype.PathAddonCharts+"/{name}"):
		return checkScope(from, r.PathValue("name"))
	case rt.in == bodyType[apitype.CreateRequest](), rt.in == bodyType[apitype.PreviewRequest]():
		return nil // checkBodyScope decides
	}
	return checkScope(from, "")
}

// checkBodyScope checks the requests that name their addon in the body.
func checkBodyScope(from auth.Caller, body any) error {
	switch body := body.(type) {
	case apitype.CreateRequest:
		return checkScope(from, body.Name)
	case apitype.PreviewRequest:
		if body.Name == "" && body.Create != nil { // the handler refuses two different names
			return checkScope(from, body.Create.Name)
		}
		return checkScope(from, body.Name)
	}
	return nil
}

func checkScope(from auth.Caller, addon string) error {
	token := from.APIToken
	if token == nil || len(token.Addons) == 0 || slices.Contains(token.Addons, addon) {
		return nil
	}
	return fault.New(fault.Forbidden, "the API token %s may manage only %s", token.Name, fault.JoinFirst(token.Addons)).
		WithHint("name one of these addons, or use a token that was created without --addon")
}

// whileAuthorized returns r with a context that ends once the caller loses the access that they had. An outage does not end it.
func (s *Server) whileAuthorized(rt route, r *http.Request, from auth.Caller) (_ *http.Request, stop func()) {
	ctx, cancel := context.WithCancel(r.Context())
	go func() {
		for async.Sleep(ctx, s.proxy.Limits.Recheck) {
			now, err := s.checkAccess(ctx, rt, r)
			lost := people.IsRefusal(err) || (now.Viewer && !from.Viewer)
			if lost && s.o.Now().Before(from.Expires) { // a stream reports its own expiry
				cancel()
			}
		}
	}()
	return r.WithContext(ctx), cancel
}
