package portal_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/login"
)

var (
	signInKinds = []credentialKind{providerToken, refreshToken, cliSignIn, hostSession, accessToken}
	allKinds    = append([]credentialKind{apiToken, clientPassword}, signInKinds...)
)

func (m *accessModel) refreshTokenObject(name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "dex.coreos.com/v1", "kind": "RefreshToken", "metadata": map[string]any{"namespace": m.namespace, "name": name},
	}}
}

// addRefreshToken models the refresh token that comes with a provider's token. Dex stores it in the cluster.
func (m *accessModel) addRefreshToken(p *accessPerson, token string) {
	c := m.add(refreshToken, p, token)
	if !m.bundled {
		return
	}
	account, err := dex.NewAccount(p.email, "")
	m.must(err)
	c.id = m.unique("refresh")
	object := m.refreshTokenObject(c.id)
	object.Object["claims"] = map[string]any{"userID": account.UserID}
	m.must(m.cluster.Create(m.t.Context(), object))
}

// refreshes reports whether a refresh token still leads to access. An external provider issues a token with the person's
// present claims, and the original auth_time.
func (m *accessModel) refreshes(c *issuedCredential) bool {
	if m.bundled {
		object := m.refreshTokenObject(c.id)
		err := m.cluster.Get(m.t.Context(), client.ObjectKeyFromObject(object), object)
		m.must(client.IgnoreNotFound(err))
		return err == nil
	}
	claims, _ := login.ParseClaims(c.header)
	maps.Copy(claims.All, map[string]any{"groups": c.owner.roles(), "email": c.owner.email, "preferred_username": c.owner.login})
	return m.anyReplica().do("GET", apitype.PathMe, nil, bearer(m.refreshed(m.issuer.token(claims.All)))).status == http.StatusOK
}

func (m *accessModel) checkRefreshTokens() {
	m.wait()
	for i, c := range m.credentials {
		if c.kind == refreshToken && m.refreshes(c) != c.worksAs(refreshToken) {
			m.t.Fatalf("credential %d, a refresh token of %+v: want it to work: %t", i, *c.owner, c.worksAs(refreshToken))
		}
	}
}

// endAccess runs a command that must end these kinds of credentials, and report exactly those that had worked.
func (m *accessModel) endAccess(p *accessPerson, kinds []credentialKind, command func() map[string]any) {
	m.t.Helper()
	wantSignIns := len(decoded[apitype.User](m.fixture, m.do("GET", m.userURL(p), nil)).SignIns)
	var wantSessions int
	var wantIDs, gotIDs []string
	for _, c := range m.credentials {
		if c.owner != p || !c.worksAs(kinds...) {
			continue
		}
		switch c.kind {
		case hostSession:
			wantSessions++
		case apiToken, clientPassword:
			wantIDs = append(wantIDs, c.id)
		}
	}
	encoded, err := json.Marshal(command()["accessEnded"])
	m.must(err)
	m.end(p, kinds...)
	var got apitype.AccessEnded
	m.must(json.Unmarshal(encoded, &got))
	for _, token := range got.Tokens {
		gotIDs = append(gotIDs, token.ID)
	}
	for _, password := range got.Passwords {
		gotIDs = append(gotIDs, password.ID)
	}
	slices.Sort(gotIDs)
	slices.Sort(wantIDs)
	if got.SignIns != wantSignIns || got.Sessions != wantSessions || !slices.Equal(gotIDs, wantIDs) {
		m.t.Errorf("the report is %s, want %d sign-ins, %d sessions and %v", encoded, wantSignIns, wantSessions, wantIDs)
	}
}

func (m *accessModel) signOut(p *accessPerson) {
	m.endAccess(p, signInKinds, func() map[string]any { return m.call(m.token, "DELETE", m.userURL(p)+"/sessions", nil) })
}

func (m *accessModel) toggleBlock(p *accessPerson) {
	m.endAccess(p, allKinds, func() map[string]any {
		return m.call(m.token, "PATCH", m.userURL(p), map[string]any{"blocked": !p.blocked})
	})
	p.blocked = !p.blocked
}

func (m *accessModel) blockAndUnblock(p *accessPerson) {
	m.toggleBlock(p)
	m.addRefreshToken(p, m.newToken(p)) // the provider does not know of the block
	m.toggleBlock(p)
	m.signIn(p)
}

func (m *accessModel) changeAccount(p *accessPerson, change apitype.AccountChange) map[string]any {
	change.User = p.email
	if dex.SetsPassword(change.Action) {
		_, change.PasswordHash = dex.NewPassword()
	}
	return m.call(m.token, "POST", apitype.PathAccountChanges, change)
}

func (m *accessModel) reset(p *accessPerson) {
	if !m.bundled {
		return
	}
	m.endAccess(p, allKinds, func() map[string]any { return m.changeAccount(p, apitype.AccountChange{Action: "reset-password"}) })
	m.signIn(p)
}

func (m *accessModel) removeAndReturn(p *accessPerson) {
	if !m.bundled {
		return
	}
	m.endAccess(p, allKinds, func() map[string]any { return m.changeAccount(p, apitype.AccountChange{Action: "remove"}) })
	m.changeAccount(p, apitype.AccountChange{Action: "add", Returning: true, Roles: p.roles()})
	m.signIn(p)
}

// takeName gives a person a new account at the provider, as for a change of address. The former one must not work again.
func (m *accessModel) takeName(p *accessPerson) {
	former := *p
	former.blocked = true
	p.subject = m.unique("subject")
	p.login = m.unique("user")
	p.email = m.unique("mail") + "@example.org"
	if m.bundled {
		m.changeAccount(p, apitype.AccountChange{Action: "add", Name: p.login, Roles: p.roles()})
	}
	earlier := m.credentials
	m.endAccess(p, allKinds, func() map[string]any {
		newcomer := *p
		m.call(m.newToken(&newcomer), "GET", apitype.PathMe, nil)
		m.credentials = earlier // that token only introduces the new account
		return m.call(m.token, "PATCH", apitype.PathUsers+"/"+p.email, map[string]any{"name": p.name, "take": true})
	})
	for _, c := range earlier {
		if c.owner == p {
			c.owner = &former
		}
	}
	m.newToken(&former)
	m.owns(p, p.email)
	m.signIn(p)
}
