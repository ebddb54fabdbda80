package portal_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func forRoles(roles ...string) v1alpha1.Route {
	return v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: roles}
}

func TestHost_PlanningChangesNoAccess(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.setRoute("notes", forRoles("hr", "audit"), true)
	// A new replica has certainly read the last write, so an unchanged answer is not a stale one.
	want := func(when string, hr, audit int) {
		t.Helper()
		b := h.replica(h.adjust...)
		defer b.run()()
		b.eventually(when, func() error {
			return errors.Join(
				b.visit("notes", "GET", "/", "Authorization: Bearer "+b.userToken("sam", "hr")).wantStatus(hr),
				b.visit("notes", "GET", "/", "Authorization: Bearer "+b.userToken("kim", "audit")).wantStatus(audit))
		})
	}
	patch := func(body string) {
		t.Helper()
		h.must(h.do(http.MethodPatch, chartPath("notes"), body).wantStatus(http.StatusAccepted))
	}
	const plan = `{"suspend":true,"route":{"mode":"Isolated","access":"Roles","roles":["finanse"]}}`
	patch(plan)
	patch(`{"values":{"title":"Payroll"}}`)
	want("a plan locks out no user", http.StatusOK, http.StatusOK)
	h.must(h.bodyContains(chartPath("notes"), `"routeUnconfirmed":true`))
	h.must(h.bodyContains(apitype.PathAddons, `"access":"users with the role hr or audit"`))
	h.must(h.bodyContains(apitype.PathAddons, `"access":"any signed-in user; anyone at /v1"`))

	h.setRoute("notes", forRoles("hr"), false)
	want("kubectl narrows the rule at once", http.StatusOK, http.StatusForbidden)
	patch(plan)
	want("a plan does not lift that rule", http.StatusOK, http.StatusForbidden)
	h.must(h.bodyContains(apitype.PathAddons, `limited by the spec to users with the role hr"`))
	patch(`{"suspend":false}`)
	want("a confirmed rule applies", http.StatusForbidden, http.StatusForbidden)
}

func TestHost_DrainKeepsRequestsOpenAndRevocable(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	b := h.replica(h.adjust...)
	ctx, terminate := context.WithCancel(t.Context())
	defer terminate()
	draining, ended := make(chan struct{}), make(chan error, 1)
	go func() {
		ended <- b.portal.RunAndDrain(ctx, func() {
			close(draining)
			<-t.Context().Done()
		})
	}()
	t.Cleanup(func() { h.must(<-ended) })
	b.eventually("the replica is ready", func() error { return b.do("GET", "/readyz", nil).wantStatus(http.StatusOK) })
	finish := make(chan struct{})
	h.app.with(func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).Flush()
		select {
		case <-finish:
			_, _ = io.WriteString(w, "complete")
		case <-r.Context().Done():
		}
	})
	download, revoked := b.hold("notes", "/v1"), b.hold("wiki", "/v1")
	terminate()
	<-draining
	h.setRoute("wiki", forRoles("hr"), false)
	h.must(revoked.ends())
	close(finish)
	if body, err := io.ReadAll(download.body); err != nil || string(body) != "complete" {
		t.Errorf("the download ended with %q, %v", body, err)
	}
}

func TestReadiness_NeedsAccessRulesAndOutlastsDatabase(t *testing.T) {
	t.Parallel()
	b := newFixture(t, withAppsDomain)
	b.transport.intercept(func(*http.Request) *http.Response { return failure(500, "InternalError") })
	b.run()
	if got := b.readiness(http.StatusServiceUnavailable); got.Checks["access rules"].Note == "" {
		t.Errorf("without the cluster: %+v", got)
	}
	b.transport.intercept(nil)
	b.eventually("the replica is ready", func() error { return b.do("GET", "/readyz", nil).wantStatus(http.StatusOK) })
	b.must(b.db.Close())
	if got := b.readiness(http.StatusOK); got.Checks["database"].OK {
		t.Errorf("the outage is not reported: %+v", got)
	}
}
