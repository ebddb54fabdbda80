package portal_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/tier"
)

var (
	errWrongName     = errors.New("a request arrived under the wrong name")
	errBlockIgnored  = errors.New("a blocked person was admitted")
	errWrongDecision = errors.New("the access rule was not followed")
)

type modelPerson struct {
	subject string
	// tokens are all that the provider has issued, and newest is the index of the newest that zae has seen.
	tokens []modelToken
	newest int

	name    string
	blocked bool
}

type modelToken struct {
	raw, name string
	editor    bool
}

type modelBrowser struct {
	*fakeBrowser
	user     *modelPerson
	sessions map[string]bool
}

// peopleModel predicts the account under which each request reaches notes, which admits everyone, and wiki, which admits editors.
type peopleModel struct {
	*hostFixture
	random   *rand.Rand
	people   []*modelPerson
	browsers []*modelBrowser
	taken    map[string]bool
}

func oneOf[T any](random *rand.Rand, all ...T) T { return all[random.IntN(len(all))] }

func (m *peopleModel) anyReplica() *fixture { return oneOf(m.random, m.fixture, m.second) }

func (m *peopleModel) wait() { m.skew.Add(int64(6 * time.Second)) }

// issue changes a person's name and role at the provider, both at random.
func (m *peopleModel) issue(p *modelPerson) {
	token := modelToken{name: oneOf(m.random, "sam", "Sam", "kim", "lee", "user"+p.subject), editor: m.random.IntN(3) > 0}
	roles := map[string]any{"realm_access": nil} // like Dex, it omits an empty claim
	if token.editor {
		roles = withRoles("editor")
	}
	m.wait()
	roles["iat"] = time.Now().Add(time.Duration(m.skew.Load())).Unix()
	token.raw = m.personToken(p.subject, token.name, roles)
	p.tokens = append(p.tokens, token)
}

// present returns the account that an addon should open for one of a person's tokens, or "".
func (m *peopleModel) present(p *modelPerson, i int, addon string) string {
	p.newest = max(p.newest, i)
	if key := strings.ToLower(p.tokens[i].name); p.name == "" && !p.blocked && !m.taken[key] {
		p.name, m.taken[key] = p.tokens[i].name, true
	}
	if addon == "wiki" && !p.tokens[i].editor {
		return ""
	}
	return p.account(addon)
}

func (p *modelPerson) account(addon string) string {
	if p.blocked || (addon == "wiki" && !p.tokens[p.newest].editor) {
		return ""
	}
	return p.name
}

func (m *peopleModel) endSessions(p *modelPerson) {
	for _, b := range m.browsers {
		if b.user == p {
			clear(b.sessions)
		}
	}
}

func checkAccount(p *modelPerson, r reply, want string) error {
	got := ""
	if r.status == http.StatusOK {
		got = string(r.body)
	}
	kind := errWrongDecision
	switch {
	case got == want && r.status < http.StatusInternalServerError:
		return nil
	case got != "" && p.blocked:
		kind = errBlockIgnored
	case got != "" && got != p.name:
		kind = errWrongName
	}
	return fmt.Errorf("%w: subject %s got %s, want the account %q", kind, p.subject, r, want)
}

func (m *peopleModel) join() {
	p := &modelPerson{subject: fmt.Sprint(len(m.people))}
	m.issue(p)
	m.must(m.do("GET", apitype.PathMe, nil, bearer(p.tokens[0].raw)).wantStatus(http.StatusOK))
	m.people = append(m.people, p)
}

func (m *peopleModel) step() error {
	p, b, addon := oneOf(m.random, m.people...), oneOf(m.random, m.browsers...), oneOf(m.random, "notes", "wiki")
	last := len(p.tokens) - 1
	switch n := m.random.IntN(20); {
	case n < 1:
		m.join()
	case n < 5:
		m.issue(p)
	case n < 7:
		if p.blocked = !p.blocked; p.blocked {
			m.endSessions(p)
		}
		m.anyReplica().patchUser(p.subject, fmt.Sprintf(`{"blocked": %t}`, p.blocked))
		p.tokens = nil // they have ended, which TestAccess_Model checks
		p.newest = 0
		m.issue(p)
	case n < 8 && !p.blocked:
		p.newest = last
		m.endSessions(p)
		m.must(m.anyReplica().do("DELETE", apitype.PathSessions, nil, bearer(p.tokens[last].raw)).wantStatus(http.StatusOK))
	case n < 15 && !p.blocked: // the previous user of the browser may not have signed out
		if b.user != p {
			b.user, b.sessions = p, map[string]bool{}
		}
		if m.present(p, last, addon) != "" {
			b.sessions[addon] = true
		}
		b.open(m.anyReplica(), addon, p.tokens[last].raw)
	default:
		i := m.random.IntN(len(p.tokens))
		return checkAccount(p, m.anyReplica().visit(addon, "GET", "/", "Authorization: Bearer "+p.tokens[i].raw), m.present(p, i, addon))
	}
	return nil
}

// checkBrowsers sends a request from each browser to each addon, on a private or a public path.
func (m *peopleModel) checkBrowsers() (err error) {
	for _, b := range m.browsers {
		for _, addon := range []string{"notes", "wiki"} {
			want := ""
			if b.sessions[addon] {
				want = b.user.account(addon)
			}
			err = errors.Join(err, checkAccount(b.user, b.visit(m.anyReplica(), addon, "GET", oneOf(m.random, "/", "/a/b", "/v1", "/v1/c")), want))
		}
	}
	return err
}

// mutatedUsers removes a protection, by changing each record that the server reads.
type mutatedUsers struct {
	store.Store
	mutate func(*store.User)
}

func (m mutatedUsers) User(ctx context.Context, id string) (*store.User, error) {
	user, err := m.Store.User(ctx, id)
	if user != nil {
		m.mutate(user)
	}
	return user, err
}

func runPeopleModel(t *testing.T, seed uint64, mutate func(*store.User)) error {
	t.Helper()
	h := newHostFixture(t, func(o *portal.Options) { o.Store = mutatedUsers{o.Store, mutate} })
	h.requireRole("wiki", "editor")
	h.app.with(keepsOwnSession)
	m := &peopleModel{hostFixture: h, random: rand.New(rand.NewPCG(seed, 0)), taken: map[string]bool{}}
	for i := range 3 {
		m.join()
		m.browsers = append(m.browsers, &modelBrowser{newFakeBrowser(fmt.Sprint(i)), m.people[i], map[string]bool{}})
	}
	for i := range 150 {
		err := m.step()
		m.wait()
		if err := errors.Join(err, m.checkBrowsers()); err != nil {
			return fmt.Errorf("seed %d, step %d: %w", seed, i, err)
		}
	}
	return nil
}

// requireRole limits an addon to a role, and waits until both replicas apply that.
func (h *hostFixture) requireRole(addon, role string) {
	h.t.Helper()
	h.setRoute(addon, v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{role}, PublicPaths: []string{"/v1", "/new"}}, true)
	outsider := "Authorization: Bearer " + h.personToken("outsider", "outsider", nil)
	h.onBoth("the rule", func(b *fixture) error {
		return errors.Join(b.visit(addon, "GET", "/new").wantStatus(http.StatusOK), b.visit(addon, "GET", "/", outsider).wantStatus(http.StatusForbidden))
	})
}

func TestPeople_Model(t *testing.T) {
	t.Parallel()
	for seed := range uint64(10) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if seed > 0 {
				tier.Slow(t)
			}
			if err := runPeopleModel(t, seed, func(*store.User) {}); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestPeople_ModelFindsRemovedProtections(t *testing.T) {
	t.Parallel()
	for want, mutate := range map[error]func(*store.User){
		errWrongName:    func(u *store.User) { u.Name = u.Claims.Username },
		errBlockIgnored: func(u *store.User) { u.Blocked = false },
	} {
		if err := runPeopleModel(t, 0, mutate); !errors.Is(err, want) {
			t.Errorf("got %v, want: %v", err, want)
		}
	}
}
