package portal_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/tier"
)

type credentialKind string

const (
	providerToken  credentialKind = "provider token"
	refreshToken   credentialKind = "refresh token"
	cliSignIn      credentialKind = "CLI sign-in"
	apiToken       credentialKind = "API token"
	hostSession    credentialKind = "session"
	clientPassword credentialKind = "password"
	accessToken    credentialKind = "access token"
)

// accessPerson is what the model knows about a person.
type accessPerson struct {
	subject, login, email string // at the provider
	name                  string // in applications
	admin, blocked        bool
}

type issuedCredential struct {
	kind   credentialKind
	owner  *accessPerson
	header string
	// id is the public ID of a password or an API token, or the name of a refresh token's object at Dex.
	id string
	// admin is false for an external provider's token that never had the role, or whose owner has lost it since.
	admin, ended bool
}

// accessModel predicts what every credential that was ever issued can do. notes has OpenID Connect, and wiki accepts
// passwords. It starts with a fake bundled provider.
type accessModel struct {
	*hostFixture
	random      *rand.Rand
	newDatabase func() string

	database, backup, issuerURL string
	bundled                     bool
	serial                      int

	people      []*accessPerson
	credentials []*issuedCredential
	// owners has the first user of each name, address and subject that applications have seen.
	owners map[string]*accessPerson
	// subjects has the first subject of each person in each kind of token.
	subjects map[string]string
}

func (m *accessModel) unique(prefix string) string {
	m.serial++
	return fmt.Sprint(prefix, m.serial)
}

func (m *accessModel) owns(p *accessPerson, value string) bool {
	if value = strings.ToLower(value); m.owners[value] == nil {
		m.owners[value] = p
	}
	return m.owners[value] == p
}

// end ends the credentials of these kinds, of one person or, with nil, of all.
func (m *accessModel) end(p *accessPerson, kinds ...credentialKind) {
	for _, c := range m.credentials {
		if (p == nil || c.owner == p) && slices.Contains(kinds, c.kind) {
			c.ended = true
		}
	}
}

func (m *accessModel) endStored(p *accessPerson) {
	m.end(p, cliSignIn, apiToken, hostSession, clientPassword, accessToken)
}

func (m *accessModel) anyReplica() *fixture { return oneOf(m.random, m.fixture, m.second) }

// wait passes the time in which a change must reach every replica, less the interval at which streams are checked.
func (m *accessModel) wait() { m.skew.Add(int64(4 * time.Second)) }

func (m *accessModel) call(token, method, path string, body any) (out map[string]any) {
	m.t.Helper()
	r := m.anyReplica().do(method, path, body, bearer(token))
	m.must(r.wantStatus(http.StatusOK))
	m.must(json.Unmarshal(r.body, &out))
	return out
}

func (m *accessModel) add(kind credentialKind, p *accessPerson, header string) *issuedCredential {
	c := &issuedCredential{kind: kind, owner: p, header: header, admin: p.admin || m.bundled}
	m.credentials = append(m.credentials, c)
	return c
}

func (p *accessPerson) roles() []string {
	if p.admin {
		return []string{"staff", "zaentrum-admin"}
	}
	return []string{"staff"}
}

// newToken signs a person in at the provider.
func (m *accessModel) newToken(p *accessPerson) string {
	m.wait()
	now := time.Now().Add(time.Duration(m.skew.Load())).Unix()
	claims := map[string]any{"iss": m.issuerURL, "azp": "zae", "iat": now, "auth_time": now, "email": p.email, "groups": p.roles()}
	if m.bundled {
		list := dex.NewList("Password")
		m.must(m.cluster.List(m.t.Context(), list, client.InNamespace(m.namespace)))
		for _, object := range list.Items {
			if account := dex.Decode(&object); account.Email == p.email {
				p.subject, claims["groups"] = account.Subject(), account.Groups
			}
		}
		claims["auth_time"], claims["c_hash"], claims["at_hash"] = nil, m.unique("code"), dexAccessTokenHash
	}
	token := m.personToken(p.subject, p.login, claims)
	m.add(providerToken, p, "Authorization: Bearer "+token)
	if m.bundled && !p.blocked { // the replicas watch the accounts in real time
		m.onBoth("the account", func(b *fixture) error {
			r := b.do("GET", apitype.PathMe, nil, bearer(token))
			if !strings.Contains(r.String(), fmt.Sprint(`"isAdmin":`, p.admin)) {
				return errors.New(r.String())
			}
			return nil
		})
	}
	return token
}

func (m *accessModel) userURL(p *accessPerson) string { return apitype.PathUsers + "/" + p.name }

// join adds a person. At an external provider, they may get a name or an address that another person had.
func (m *accessModel) join(other *accessPerson) {
	p := &accessPerson{subject: m.unique("subject"), login: m.unique("user"), email: m.unique("mail") + "@example.org", admin: true}
	if m.bundled {
		m.changeAccount(p, apitype.AccountChange{Action: "add", Name: p.login, Roles: p.roles()})
	} else {
		p.login, p.email = other.login, strings.ToUpper(other.email)
		m.renameAtProvider(other)
	}
	m.anyReplica().visit("wiki", "GET", "/", "Authorization: Bearer "+m.newToken(p))
	if p.name = p.login; !m.owns(p, p.name) {
		p.name = p.subject
		m.rename(p)
	}
	m.owns(p, p.email)
	m.people = append(m.people, p)
	m.signIn(p)
}

func (m *accessModel) signIn(p *accessPerson) {
	token := m.newToken(p)
	m.addRefreshToken(p, token)
	if m.bundled {
		token = fmt.Sprint(m.call(token, "POST", apitype.PathSignIns, cliExchange)["token"])
		m.add(cliSignIn, p, "Authorization: Bearer "+token)
	}
	callback, nonce := m.anyReplica().beginSignIn("notes", token, authorizeTarget(""))
	session := m.anyReplica().visit("notes", "GET", callback, nonce).cookie()
	m.add(hostSession, p, session)
	code, _ := m.anyReplica().authorize("", session)
	m.add(accessToken, p, "Authorization: Bearer "+m.anyReplica().redeem("notes", code, "").Access)
	password := m.call(token, "POST", apitype.PathPasswords, `{"addon": "wiki", "name": "phone"}`)
	m.add(clientPassword, p, basicHeader("", fmt.Sprint(password["password"]))).id = fmt.Sprint(password["id"])
	if p.admin {
		created := m.call(token, "POST", "/api/portal/tokens", map[string]any{"name": m.unique("ci"), "role": "admin"})
		m.add(apiToken, p, fmt.Sprint("Authorization: Bearer ", created["token"])).id = fmt.Sprint(created["id"])
	}
}

func (m *accessModel) toggleRole(p *accessPerson) {
	p.admin = !p.admin
	if m.bundled {
		m.call(m.token, "POST", apitype.PathAccountChanges, apitype.AccountChange{Action: "set-roles", User: p.email, Roles: p.roles()})
	}
	for _, c := range m.credentials {
		if c.owner == p && c.kind == providerToken && !m.bundled {
			c.admin = false
		}
	}
	m.call(m.newToken(p), "GET", apitype.PathMe, nil)
}

func (m *accessModel) rename(p *accessPerson) {
	name := m.unique("name")
	m.call(m.token, "PATCH", m.userURL(p), map[string]any{"name": name})
	p.name = name
	m.end(p, hostSession, accessToken)
}

func (m *accessModel) renameAtProvider(p *accessPerson) {
	if !m.bundled {
		p.login, p.email = m.unique("login"), m.unique("mail")+"@example.org"
		m.call(m.newToken(p), "GET", apitype.PathMe, nil)
		m.owns(p, p.email)
	}
}

// startReplica starts a server with its own connections to the database.
func (m *accessModel) startReplica() *fixture {
	db, err := store.Open(m.t.Context(), m.database)
	m.must(err)
	m.t.Cleanup(func() { _ = db.Close() })
	adjust := append(slices.Clone(m.adjust), func(o *portal.Options) {
		o.Store, o.Auth.Issuer, o.Auth.RoleClaim = db, m.issuerURL, "groups"
		if m.bundled {
			o.Dex = m.issuer.url
		}
	})
	replica := m.replica(adjust...)
	m.stops = append(m.stops, replica.run(), func() { _ = db.Close() })
	return replica
}

func (m *accessModel) restart() {
	for _, stop := range m.stops {
		stop()
	}
	m.stops = nil
	m.token = m.personToken("root", "root", map[string]any{"iss": m.issuerURL, "groups": []string{"zaentrum-admin"}})
	m.fixture, m.second = m.startReplica(), m.startReplica()
	m.onBoth("the restart", func(b *fixture) error {
		return errors.Join(b.visit("notes", "GET", "/").wantStatus(http.StatusOK), b.visit("wiki", "GET", "/v1").wantStatus(http.StatusOK),
			b.do("GET", apitype.PathUsers, nil).wantStatus(http.StatusOK))
	})
}

// moveProvider changes the domain of the bundled provider, or replaces an external one.
func (m *accessModel) moveProvider(*accessPerson) {
	m.issuer = newTestIssuer(m.t)
	if m.issuerURL = m.issuer.url; m.bundled {
		m.issuerURL = "https://" + m.unique("id") + ".example.org"
		m.issuer.overrides = map[string]any{"issuer": m.issuerURL, "jwks_uri": m.issuerURL + "/keys"}
	}
	m.restart()
	m.end(nil, providerToken)
	m.credentials = slices.DeleteFunc(m.credentials, func(c *issuedCredential) bool { return c.kind == refreshToken })
	for _, p := range m.people {
		if !m.bundled {
			p.subject = m.unique("subject")
		}
		if token := m.newToken(p); m.random.IntN(2) == 0 { // some return before the migration
			if r := m.do("GET", apitype.PathUsers, nil, bearer(token)); p.blocked && r.status != http.StatusForbidden {
				m.t.Fatalf("%s is blocked, and got %d from the new provider's first token", p.name, r.status)
			}
		}
	}
	if !m.bundled {
		m.endStored(nil)
		m.call(m.token, "POST", apitype.PathUserMigrations, `{"match": "name"}`)
	}
}

// restoreDatabase replaces the database with the copy from the previous call, or at first with an empty one.
func (m *accessModel) restoreDatabase(*accessPerson) {
	next := m.newDatabase()
	_, err := store.Copy(m.t.Context(), m.database, next)
	m.must(err)
	m.database, m.backup = m.backup, next
	m.restart()
	m.endStored(nil)
}

func (c *issuedCredential) worksAs(kinds ...credentialKind) bool {
	return !c.ended && !c.owner.blocked && slices.Contains(kinds, c.kind)
}

func (m *accessModel) checkAPI(c *issuedCredential) error {
	name, value, _ := strings.Cut(c.header, ": ")
	r := m.anyReplica().do("GET", apitype.PathMe, nil, func(r *http.Request) { r.Header = http.Header{name: {value}} })
	var got, want apitype.Me
	m.must(json.Unmarshal(r.body, &got))
	if c.worksAs(providerToken, cliSignIn, apiToken) {
		want.Subject, want.IsAdmin = c.owner.subject, c.admin && c.owner.admin
	}
	if got.Subject != want.Subject || got.IsAdmin != want.IsAdmin || r.status >= http.StatusInternalServerError {
		return fmt.Errorf("the API answered %s, want the subject %q and admin %t", r, want.Subject, want.IsAdmin)
	}
	return nil
}

// seenPerson is what an application learns.
type seenPerson struct {
	Name       string `json:"preferred_username"`
	Sub, Email string
	Groups     []string
}

func (m *accessModel) checkSeen(where string, p *accessPerson, works bool, got seenPerson) error {
	var want seenPerson
	if works {
		key := fmt.Sprintf("%s %p", where, p)
		if m.subjects[key] == "" && m.owns(p, where+got.Sub) {
			m.subjects[key] = got.Sub
		}
		if want = (seenPerson{Name: p.name, Sub: m.subjects[key], Groups: p.roles()}); m.owns(p, p.email) {
			want.Email = p.email
		}
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		return fmt.Errorf("%s: got %+v, want %+v", where, got, want)
	}
	return nil
}

func (m *accessModel) checkProxy(c *issuedCredential) error {
	addon := "wiki"
	if c.kind == hostSession {
		addon = "notes"
	}
	m.app.last()
	m.anyReplica().visit(addon, "GET", "/v1", c.header)
	var got seenPerson
	if r := m.app.last(); r != nil {
		got = seenPerson{r.Header.Get("Remote-User"), r.Header.Get("Remote-Subject"), r.Header.Get("Remote-Email"), strings.Split(r.Header.Get("Remote-Groups"), ",")}
		ownSecret := c.kind != accessToken && c.kind != providerToken
		if ownSecret && strings.Contains(fmt.Sprint(r.Header), c.header[len(c.header)-20:]) {
			return errors.New("it reached the addon")
		}
	}
	return m.checkSeen("proxy", c.owner, c.worksAs(providerToken, cliSignIn, hostSession, clientPassword), got)
}

func (m *accessModel) checkOpenID(c *issuedCredential) error {
	if _, outcome := m.anyReplica().authorize("prompt=none", c.header); (outcome == "code") != c.worksAs(hostSession) {
		return fmt.Errorf("an authorization request ended with %s", outcome)
	}
	var got seenPerson
	m.must(json.Unmarshal(m.anyReplica().visit("notes", "GET", "/.zae/oidc/userinfo", c.header).body, &got))
	return m.checkSeen("userinfo", c.owner, c.worksAs(accessToken), got)
}

// round takes each kind of step once, in a random order.
func (m *accessModel) round() {
	type step struct {
		name string
		do   func(*accessPerson)
	}
	steps := []step{
		{"join", m.join}, {"sign in", m.signIn}, {"block", m.toggleBlock}, {"change the role", m.toggleRole}, {"rename", m.rename},
		{"rename at the provider", m.renameAtProvider}, {"sign out", m.signOut}, {"move the provider", m.moveProvider}, {"restore", m.restoreDatabase},
		{"block and unblock", m.blockAndUnblock}, {"reset", m.reset}, {"remove and add again", m.removeAndReturn}, {"take the name", m.takeName},
	}
	for _, i := range m.random.Perm(len(steps)) {
		p := oneOf(m.random, m.people...)
		for p.blocked && steps[i].name != "block" {
			p = oneOf(m.random, m.people...)
		}
		m.t.Log(steps[i].name, p.name)
		steps[i].do(p)
		m.checkAll()
	}
}

func (m *accessModel) checkAll() {
	m.checkRefreshTokens()
	for _, check := range []func(*issuedCredential) error{m.checkAPI, m.checkProxy, m.checkOpenID} {
		m.wait()
		for i, c := range m.credentials {
			if c.kind == refreshToken {
				continue
			}
			if err := check(c); err != nil {
				m.t.Fatalf("credential %d, a %s of %+v: %v", i, c.kind, *c.owner, err)
			}
		}
	}
}

func runAccessModel(t *testing.T, seed uint64, postgres bool) {
	h := newOIDCFixture(t)
	h.installDex()
	h.setRoute("wiki", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, PublicPaths: []string{"/v1"}, Passwords: true}, true)
	m := &accessModel{
		hostFixture: h, random: rand.New(rand.NewPCG(seed, 0)), newDatabase: h.emptyDatabase,
		owners: map[string]*accessPerson{}, subjects: map[string]string{},
	}
	if postgres {
		m.newDatabase = func() string { return postgrestest.URL(t) }
	}
	m.database, m.backup = m.newDatabase(), m.newDatabase()
	for _, m.bundled = range []bool{true, false} {
		m.moveProvider(nil)
		for len(m.people) < 2 {
			m.join(nil)
		}
		m.checkAll()
		for range tier.Pick(1, 2) {
			m.round()
		}
	}
}

func TestAccess_Model(t *testing.T) {
	t.Parallel()
	for seed := range uint64(tier.Pick(2, 8)) {
		postgres := seed%2 == 1
		t.Run(fmt.Sprintf("seed=%d,postgres=%t", seed, postgres), func(t *testing.T) { runAccessModel(t, seed, postgres) })
	}
}
