package portal_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	zaechart "zaentrum.io/zae/deploy"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/portal"
)

// dexIssuer has the host of the addon wiki. Nothing resolves it, so zae must use Dex's Service.
const dexIssuer = "https://wiki." + appsDomain

func (b *fixture) withDex(o *portal.Options) {
	o.Dex = b.issuer.url
	o.Auth.Issuer, o.Auth.RoleClaim = dexIssuer, "groups"
	o.Apps = route.Apps{Scheme: "https", Domain: appsDomain, Issuer: appsIssuer}
}

// installDex creates the chart's CRDs and Role, and returns the content of Dex's ConfigMap.
func (h *hostFixture) installDex() (files map[string]string) {
	if h.inMemory { // it needs no CRD or Role
		return nil
	}
	t := h.t
	archive, err := zaechart.Archive("dev")
	h.must(err)
	release := client.ObjectKey{Namespace: h.namespace, Name: "zae"}
	chart, err := helmrelease.Preview(helmrelease.Spec{Release: release, Archive: archive, Values: map[string]any{
		"image": "zae", "url": "https://media.example.org", "issuer": dexIssuer,
		"apps": map[string]any{"domain": appsDomain}, "dex": map[string]any{"enabled": true},
	}})
	h.must(err)
	for _, o := range chart.Objects {
		if o.ID().Kind == "ConfigMap" && o.ID().Name == dex.Name {
			files, _, err = unstructured.NestedStringMap(o.Tree, "data")
			h.must(err)
		}
		if o.ID().Kind == "RoleBinding" {
			o.Tree["subjects"] = []any{map[string]any{"kind": "User", "name": limitedUser}}
		}
		if o.ID().Kind == "CustomResourceDefinition" || o.ID().Name == "zae-api-dex" {
			h.must(client.IgnoreAlreadyExists(h.cluster.Create(t.Context(), o.Unstructured())))
		}
	}
	for _, kind := range []string{"Password", "RefreshToken"} {
		h.eventually(kind, func() error { return h.limited.List(t.Context(), dex.NewList(kind), client.InNamespace(h.namespace)) })
	}
	return files
}

// newDexFixture has a fake bundled provider. Its admin is the user of a connector.
func newDexFixture(t *testing.T) *hostFixture {
	h := newHostFixture(t)
	h.installDex()
	for _, stop := range h.stops {
		stop()
	}
	h.issuer = newTestIssuer(t)
	h.issuer.overrides = map[string]any{"issuer": dexIssuer, "jwks_uri": dexIssuer + "/keys"}
	h.token = h.issuer.token(map[string]any{"iss": dexIssuer, "groups": []string{"zaentrum-admin"}})
	h.second = h.restarted(h.withDex).fixture
	return h.restarted(h.withDex)
}

// changeDev changes the only account, and returns a token with the claims that Dex would now issue.
func (h *hostFixture) changeDev(c apitype.AccountChange) string {
	h.t.Helper()
	if c.User = "dev@example.org"; dex.SetsPassword(c.Action) {
		_, c.PasswordHash = dex.NewPassword()
	}
	h.expect("POST", apitype.PathAccountChanges, c, http.StatusOK, &apitype.Account{})
	list := dex.NewList("Password")
	h.must(h.cluster.List(h.t.Context(), list, client.InNamespace(h.namespace)))
	account := dex.Decode(&list.Items[0])
	return h.personToken(account.Subject(), account.Name, map[string]any{"iss": dexIssuer, "groups": account.Groups})
}

func TestDex_ChangesEndAccess(t *testing.T) {
	t.Parallel()
	h, browser := newDexFixture(t), newFakeBrowser("browser-of-the-user-dev")
	h.setRoute("notes", v1alpha1.Route{
		Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"family"}, Passwords: true,
	}, true)
	await := func(token string, api, session int) {
		t.Helper()
		h.onBoth("the token", func(b *fixture) error { return b.do("GET", apitype.PathUsers, nil, bearer(token)).wantStatus(api) })
		h.onBoth("the session", func(b *fixture) error { return browser.visit(b, "notes", "GET", "/").wantStatus(session) })
	}
	signIn := func(token string, api int) {
		t.Helper()
		await(token, api, http.StatusUnauthorized)
		browser.open(h.fixture, "notes", token)
		await(token, api, http.StatusOK)
	}
	token := h.changeDev(apitype.AccountChange{Action: "add", Roles: []string{"family", "zaentrum-admin"}})
	signIn(token, http.StatusOK)
	demoted := h.do("POST", apitype.PathAccountChanges, `{"action":"set-roles","user":"dev"}`, bearer(token))
	h.expectProblem(demoted, http.StatusBadRequest, "invalid")

	h.changeDev(apitype.AccountChange{Action: "set-roles"})
	await(token, http.StatusForbidden, http.StatusForbidden)
	h.changeDev(apitype.AccountChange{Action: "set-roles", Roles: []string{"family"}})
	await(token, http.StatusForbidden, http.StatusOK)
	if groups := h.app.last().Header.Get("Remote-Groups"); groups != "family" {
		t.Errorf("the application sees the groups %q", groups)
	}

	var phone apitype.NewPassword
	h.must(json.Unmarshal(h.do("POST", apitype.PathPasswords, `{"addon":"notes","name":"phone"}`, bearer(token)).body, &phone))
	basic := basicHeader("dev", phone.Password)
	h.must(h.visit("notes", "GET", "/", basic).wantStatus(http.StatusOK))

	second := h.changeDev(apitype.AccountChange{Action: "reset-password"})
	await(token, http.StatusUnauthorized, http.StatusUnauthorized)
	h.onBoth("the phone", func(b *fixture) error { return b.visit("notes", "GET", "/", basic).wantStatus(http.StatusUnauthorized) })
	signIn(second, http.StatusForbidden)

	await(h.changeDev(apitype.AccountChange{Action: "remove"}), http.StatusUnauthorized, http.StatusUnauthorized)
	third := h.changeDev(apitype.AccountChange{Action: "add", Returning: true, Roles: []string{"family"}})
	signIn(third, http.StatusForbidden)
	await(second, http.StatusUnauthorized, http.StatusOK)

	deleted := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "dex.coreos.com/v1", "kind": "Password"}}
	h.must(h.cluster.DeleteAllOf(t.Context(), deleted, client.InNamespace(h.namespace)))
	await(third, http.StatusUnauthorized, http.StatusUnauthorized)
}

func TestDex_Host(t *testing.T) {
	t.Parallel()
	b, now := newClusterlessFixture(t), time.Now()
	b.serve(b.withDex, func(o *portal.Options) { o.Now = func() time.Time { return now } })
	b.must(b.visit("wiki", "GET", "/keys").wantStatus(http.StatusOK))
	b.must(b.visit("wiki", "GET", apitype.PathDiscovery).wantStatus(http.StatusNotFound))
	b.must(b.visit("wiki", "GET", "/auth/local?state="+strings.Repeat("x", 5000)).wantStatus(http.StatusRequestEntityTooLarge))

	const page = "https://media.example.org/portal/settings/addons/signed-in"
	for callback, want := range map[string]string{page: page + "?error=login_required&state=s", "https://other.invalid": ""} {
		r := b.visit("wiki", "GET", "/auth?prompt=none&state=s&redirect_uri="+url.QueryEscape(callback))
		if got := r.header.Get("Location"); got != want {
			t.Errorf("prompt=none redirects to %q, want %q", got, want)
		}
	}
	for client, want := range []int{150, 300, 300} {
		for range 151 {
			b.visit("wiki", "GET", "/auth/local", fmt.Sprint("X-Forwarded-For: 192.0.2.", client))
		}
		if got := b.issuer.requestCount("/auth/local"); got != want {
			t.Errorf("after client %d, Dex got %d requests, want %d", client, got, want)
		}
	}
	b.must(b.visit("wiki", "GET", "/keys").wantStatus(http.StatusOK))
}

func TestDex_RenameSparesAnInvitedUsersName(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.changeDev(apitype.AccountChange{Action: "add"})
	invited := h.enterPassword()
	h.expectName(h.personToken("1", "other", map[string]any{"iss": dexIssuer}), "other")
	h.expectProblem(h.do("PATCH", apitype.PathUsers+"/other", `{"name": "Dev"}`), http.StatusConflict, "name-taken")
	h.expectName(invited, "dev")
}

// The fake responds as Dex does to a sign-in that it does not know. TestDex_RealPages uses the real one.
func TestDex_StaleAddressesLeadHome(t *testing.T) {
	t.Parallel()
	fake := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("state") != "open" {
			w.WriteHeader(http.StatusBadRequest)
		}
		w.Header().Set("Back", r.FormValue("back"))
	}))
	defer fake.Close()
	b := newClusterlessFixture(t)
	b.serve(b.withDex, func(o *portal.Options) { o.Dex = fake.URL })
	const home = "https://media.example.org" + apitype.PathHomePage
	for target, want := range map[string]string{"/": home, "/auth/local/login?state=used": home, "/callback": home, "/auth/local": "", "/token": ""} {
		if got := b.visit("wiki", "GET", target).header.Get("Location"); got != want {
			t.Errorf("%s redirects to %q, want %q", target, got, want)
		}
	}
	for back, want := range map[string]string{"/auth?a=b": "/auth?a=b", "https://other.invalid": "", "//other.invalid/auth?": ""} {
		if got := b.visit("wiki", "GET", "/auth/local/login?state=open&back="+url.QueryEscape(back)).header.Get("Back"); got != want {
			t.Errorf("for the link %s, Dex got %q, want %q", back, got, want)
		}
	}
}
