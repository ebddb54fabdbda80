package template

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/test/tier"
)

var (
	modelQuotaKind  = corev1.SchemeGroupVersion.WithKind("ResourceQuota")
	modelPolicyKind = networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy")
)

// crewParent is the guide's parent. A namespace's annotations stand for its tenant's settings.
const crewParent = `{{ $teams := dict }}
{{ range .parameters.names }}{{ $team := get .labels "$NS/team" }}
{{ $namespace := dict "name" .name "guests" (dig "annotations" "guests" "" .) "size" (dig "annotations" "size" "small" .) }}
{{ $_ := set $teams $team (append (get $teams $team | default list) $namespace) }}{{ end }}
{{ range $team, $namespaces := $teams }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ $team }} },
  spec: {templateRef: {name: child}, isolateFailures: $ISOLATE, parameters: [{name: names, value: {{ toJson $namespaces }} }]}}
{{ end }}`

// crewChild shares one key between a tenant's namespaces. Only one of its bindings has the same name for all tenants.
const crewChild = `{{ $key := randAlphaNum 32 }}{{ range dig "names" list .parameters }}
{{ if ne .size "small" }}{{ fail "invalid size" }}{{ end }}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: crew, namespace: {{ .name }} }, spec: {hard: {requests.memory: 8Gi}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: crew, namespace: {{ .name }} }, spec: {podSelector: {}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: crew, namespace: {{ .name }} }, stringData: {key: {{ quote $key }} }}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: crew, namespace: {{ .name }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin},
  subjects: [{{ range splitList " " .guests | compact }}{kind: Group, name: {{ . }} }, {{ end }}{kind: Group, name: {{ $.instance.name }} }]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: {{ $.instance.name }}, namespace: {{ .name }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: Group, name: {{ $.instance.name }} }]}
{{ end }}`

// fleetChild adds what a slip must not lose, and what a guest must lose: a password, data, a policy and a key per guest.
const fleetChild = crewChild + `{{ range dig "names" list .parameters }}{{ $guests := splitList " " .guests | compact }}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: {{ .name }} },
  stringData: { {{ range $guests }}{{ . }}: {{ randAlphaNum 32 | quote }}, {{ end }}password: {{ randAlphaNum 32 | quote }} }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: files, namespace: {{ .name }}, annotations: {templates.zaentrum.io/data: "true"}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: mail, namespace: {{ .name }}, annotations: {templates.zaentrum.io/data: "true"}}}
{{ if has "contractors" $guests }}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: contractors, namespace: {{ .name }} }, spec: {podSelector: {}, ingress: [{}]}}
{{ end }}{{ end }}`

// newCrewFixture applies the parent x and its Templates.
func newCrewFixture(t *testing.T, isolated bool) (f *fixture, advance func(time.Duration)) {
	f, advance = newDataFixture(t)
	f.useCrews(crewChild)
	f.applyCrewParent(isolated)
	return f, advance
}

func (f *fixture) useCrews(child string) {
	f.grantBindings()
	f.grant("", allVerbs, "secrets", "resourcequotas", "networkpolicies.networking.k8s.io")
	f.template("child", child)
}

func (f *fixture) applyCrewParent(isolated bool) {
	f.template("x", strings.ReplaceAll(crewParent, "$ISOLATE", fmt.Sprint(isolated)))
	f.instance("x", selectNamespaces)
}

// space is what the model knows about one namespace.
type space struct {
	name     string
	team     string // "" once it is offboarded
	guests   []string
	groups   sets.Set[string] // all that ever had access
	broken   bool             // its tenant cannot render
	conflict bool             // its quota was replaced by hand
	slipping bool             // a mistake asks for the deletion of its objects
	left     bool             // it has been without a tenant
	returned bool             // it has left a tenant, and come back

	password   string
	key        string // shared with its tenant's other namespaces
	keyRetired bool
	keyShared  bool // another namespace had the key when it was retired, so it may not have been saved
}

// tenantModel makes a platform team's ordinary changes and mistakes at random.
type tenantModel struct {
	*fixture
	random   *rand.Rand
	isolated bool
	roots    bool // each tenant has a root instance, instead of a child of x
	advance  func(time.Duration)
	stop     func()
	emptied  bool // the child's Template renders nothing
	renamed  bool // the child's Template mistypes the field of the password
	teams    int
	pruned   bool // the roots have been pruned and restored

	mu        sync.Mutex // guards what the watches read
	spaces    []*space
	disposals sets.Set[string] // the UIDs that may be deleted, although their namespace has a tenant
}

// Odd seeds isolate failures, as the guide does, and two of four have root instances. SEEDS sets their number, and SEED
// the first.
func TestModel_TenantsLoseNothing(t *testing.T) {
	for i := range envInt("SEEDS", tier.Pick(2, 12)) {
		seed := envInt("SEED", 1) + i
		t.Run(fmt.Sprint("SEED=", seed), func(t *testing.T) {
			m := &tenantModel{random: rand.New(rand.NewPCG(uint64(seed), 0)), isolated: seed%2 == 1, roots: seed%4 >= 2, disposals: sets.New[string]()}
			m.fixture, m.advance = newDataFixture(t)
			m.options.MaxRetryDelay = 2 * time.Second
			m.useCrews(fleetChild)
			if !m.roots {
				m.applyCrewParent(m.isolated)
			}
			m.run(seed%3 == 1)
		})
	}
}

// run ends with a prune of the roots, if that is requested. Afterwards all data is adopted, and so never deleted.
func (m *tenantModel) run(prune bool) {
	m.watch()
	for _, size := range []int{3, 1, 1, 1, 1}[:2+m.random.IntN(4)] {
		team := m.newTeam()
		for range size {
			m.add(team)
		}
	}
	m.stop = m.start()
	m.check()
	steps := []func(){
		m.onboard, m.move, m.move, m.split, m.offboard, m.removeGuest, m.removeGuest, m.causeConflict,
		m.breakTenant, m.repair, m.revertBrokenTemplate, m.revertMistypedField, m.revertMistypedLabel, m.endGracePeriod,
		m.revertRenamedVolume, m.revertLargestDeparture,
	}
	for _, i := range m.random.Perm(len(steps)) {
		steps[i]()
		if m.random.IntN(4) == 0 {
			m.restart()
		}
		m.check()
	}
	m.repair()
	m.checkConverged()
	if !m.roots {
		m.deleteTenantChild()
	}
	if prune {
		m.revertPrune()
	}
	m.checkTeardown()
}

func (m *tenantModel) newTeam() string {
	m.teams++
	return fmt.Sprint("team", m.teams)
}

func (m *tenantModel) active() []*space {
	return slices.DeleteFunc(slices.Clone(m.spaces), func(s *space) bool { return s.team == "" })
}

func (m *tenantModel) pick() *space {
	active := m.active()
	return active[m.random.IntN(len(active))]
}

func (m *tenantModel) byTeam() map[string][]*space {
	teams := map[string][]*space{}
	for _, s := range m.active() {
		teams[s.team] = append(teams[s.team], s)
	}
	return teams
}

func (m *tenantModel) add(team string) {
	s := &space{name: fmt.Sprint(m.ns, "-", len(m.spaces)), guests: []string{"auditors", "contractors"}}
	s.groups = sets.New(s.guests...)
	m.mu.Lock()
	m.spaces = append(m.spaces, s)
	m.mu.Unlock()
	m.assign(s, team)
}

// assign writes a namespace.
func (m *tenantModel) assign(s *space, team string) {
	label := ""
	former := s.team
	m.mu.Lock()
	s.team = team
	s.left = s.left || team == ""
	if team != "" {
		label = "$NS/team: " + team
		s.returned = s.returned || (team != former && s.groups.Has(team))
		s.groups.Insert(team)
	}
	m.mu.Unlock()
	size := s.size()
	m.Logf("%s: team %q, guests %v, size %s", s.name, team, s.guests, size)
	m.apply(fmt.Sprintf("{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {%s}, annotations: {guests: %q, size: %s}}}",
		s.name, label, strings.Join(s.guests, " "), size))
	m.applyRoot(team) // first, so that the namespace always has a tenant
	if former != team {
		m.applyRoot(former)
	}
}

func (s *space) size() string {
	if s.broken {
		return "huge"
	}
	return "small"
}

// applyRoot writes the instance of a tenant, unless the parent does.
func (m *tenantModel) applyRoot(team string) {
	if !m.roots || team == "" {
		return
	}
	var entries []string
	for _, s := range m.byTeam()[team] {
		entries = append(entries, fmt.Sprintf("{name: %s, guests: %q, size: %s}", s.name, strings.Join(s.guests, " "), s.size()))
	}
	m.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s},
		spec: {templateRef: {name: child}, isolateFailures: %t, parameters: [{name: names, %s}]}}`, team, m.isolated, literal(entries...)))
}

func (m *tenantModel) onboard() { m.add(m.pick().team) }

func (m *tenantModel) move() {
	s := m.pick()
	teams := m.byTeam()
	delete(teams, s.team)
	others := append(slices.Sorted(maps.Keys(teams)), m.newTeam())
	m.assign(s, others[m.random.IntN(len(others))])
}

// split moves all but one of a tenant's namespaces to a new tenant, or renames a tenant that has only one.
func (m *tenantModel) split() {
	spaces := m.byTeam()[m.pick().team]
	team := m.newTeam()
	for _, s := range spaces[:max(1, len(spaces)-1)] {
		m.assign(s, team)
	}
}

// offboard removes one namespace, or all of a tenant.
func (m *tenantModel) offboard() {
	teams := m.byTeam()
	spaces := teams[m.pick().team]
	if len(teams) == 1 || m.random.IntN(2) == 0 {
		spaces = spaces[:1]
	}
	for _, s := range spaces {
		m.assign(s, "")
	}
}

func (m *tenantModel) removeGuest() {
	for _, s := range m.byTeam()[m.pick().team] {
		s.guests = s.guests[:max(0, len(s.guests)-1)]
		m.assign(s, s.team)
	}
}

// causeConflict removes zae's marks from a quota, as kubectl replace does.
func (m *tenantModel) causeConflict() {
	s := m.pick()
	m.Logf("%s: the quota is replaced", s.name)
	err := m.patch(modelQuotaKind, s.name+"/crew", "metadata: {labels: null, annotations: null}")
	m.must(client.IgnoreNotFound(err))
	s.conflict = err == nil
}

func (m *tenantModel) breakTenant() {
	s := m.pick()
	s.broken = true
	m.assign(s, s.team)
}

// repair corrects the sizes, and has the replaced quotas recreated.
func (m *tenantModel) repair() {
	for _, s := range m.spaces {
		if s.broken {
			s.broken = false
			m.assign(s, s.team)
		}
		if s.conflict {
			m.Logf("%s: the replaced quota is deleted", s.name)
			s.conflict = false
			m.allowDeletion(modelQuotaKind, s.name+"/crew")
			m.must(client.IgnoreNotFound(m.delete(modelQuotaKind, s.name+"/crew")))
		}
	}
}

// revertBrokenTemplate applies a child that fails or that renders nothing. The second asks for deletions, so only the keys
// and the data must survive it.
func (m *tenantModel) revertBrokenTemplate() {
	text := fleetChild + "{{ .parameters.mistyped }}"
	m.emptied = m.random.IntN(2) == 0
	if m.emptied {
		text = strings.ReplaceAll(fleetChild, `dig "names"`, `dig "name"`)
		defer m.slip(m.active()...)()
	}
	m.Logf("the child's Template is broken (renders nothing: %t) and reverted", m.emptied)
	m.template("child", text)
	m.outlastGracePeriod()
	m.emptied = false
	m.template("child", fleetChild)
}

func (m *tenantModel) revertMistypedField() {
	m.Log("the field of the password is mistyped and reverted")
	m.renamed = true
	m.template("child", strings.Replace(fleetChild, "password:", "pasword:", 1))
	m.outlastGracePeriod()
	m.renamed = false
	m.template("child", fleetChild)
}

// revertMistypedLabel leaves a namespace without a tenant, and then assigns it to any. That asks for the deletion of its
// data too, so only the keys must survive it.
func (m *tenantModel) revertMistypedLabel() {
	s := m.pick()
	team := m.pick().team
	defer m.slip(s)()
	m.allowDeletion(configMapKind, s.name+"/files")
	m.allowDeletion(configMapKind, s.name+"/mail")
	m.assign(s, "")
	m.outlastGracePeriod()
	m.assign(s, team)
}

// revertRenamedVolume replaces half of every tenant's data, which the watch does not allow to be deleted.
func (m *tenantModel) revertRenamedVolume() {
	m.Log("the name of a volume is mistyped and reverted")
	m.template("child", strings.Replace(fleetChild, "name: files", "name: flies", 1))
	m.outlastGracePeriod()
	m.template("child", fleetChild)
}

// revertLargestDeparture offboards the tenant with the most namespaces, and restores it. No hold excuses its bindings.
func (m *tenantModel) revertLargestDeparture() {
	teams := m.byTeam()
	team := slices.MaxFunc(slices.Sorted(maps.Keys(teams)), func(a, b string) int { return len(teams[a]) - len(teams[b]) })
	m.Logf("%s, the largest tenant, leaves and returns", team)
	defer m.slip(teams[team]...)()
	for _, s := range teams[team] {
		m.allowDeletion(configMapKind, s.name+"/files")
		m.allowDeletion(configMapKind, s.name+"/mail")
		m.assign(s, "")
	}

	m.check()
	for _, s := range teams[team] {
		m.assign(s, team)
	}
}

// deleteTenantChild deletes a child that the parent still renders. Only its live keys may go, and they must return.
func (m *tenantModel) deleteTenantChild() {
	team := m.pick().team
	m.Logf("the child of %s is deleted", team)
	for _, s := range m.byTeam()[team] {
		m.allowDeletion(secretKind, s.name+"/crew")
		m.allowDeletion(secretKind, s.name+"/db")
	}

	m.deleteChild(team)
	if m.random.IntN(2) == 0 {
		m.restart()
	}
	m.checkConverged()
}

// revertPrune deletes the tenants' roots as a GitOps tool does. Only their access and their live keys may go.
func (m *tenantModel) revertPrune() {
	m.Log("the roots are pruned and restored")
	m.pruned = true
	for _, s := range m.active() {
		m.allowDeletion(secretKind, s.name+"/crew")
		m.allowDeletion(secretKind, s.name+"/db")
	}

	teams := slices.Sorted(maps.Keys(m.byTeam()))
	if m.roots {
		m.prune(teams...)
	} else {
		m.prune("x")
	}
	for _, s := range m.active() {
		for group := range s.groups {
			m.awaitAccess(group, strings.TrimPrefix(s.name, m.ns+"-"), false)
		}
	}

	m.restart()
	for _, team := range teams {
		m.applyRoot(team)
	}
	if !m.roots {
		m.applyCrewParent(m.isolated)
	}
	m.checkConverged()
}

// slip allows the deletion of everything but data in namespaces. end waits until the controller has seen the correction.
func (m *tenantModel) slip(spaces ...*space) (end func()) {
	setSlipping := func(slipping bool) {
		m.mu.Lock()
		defer m.mu.Unlock()
		for _, s := range spaces {
			s.slipping = slipping
		}
	}
	setSlipping(true)
	for _, s := range spaces {
		m.allowDeletion(modelQuotaKind, s.name+"/crew")
		m.allowDeletion(modelPolicyKind, s.name+"/crew")
		m.allowDeletion(secretKind, s.name+"/crew")
		m.allowDeletion(secretKind, s.name+"/db")
	}
	return func() {
		if !m.Failed() {
			m.check()
			setSlipping(false)
		}
	}
}

func (m *tenantModel) outlastGracePeriod() {
	m.check()
	m.endGracePeriod()
	m.check()
}

func (m *tenantModel) endGracePeriod() {
	m.Log("the grace period ends")
	m.advance(2 * m.options.GracePeriod)
}

// restart interrupts the controller at a random point of its reaction to the last step.
func (m *tenantModel) restart() {
	m.Log("the controller restarts")
	time.Sleep(time.Duration(m.random.IntN(500)) * time.Millisecond)
	m.stop()
	m.stop = m.start()
}
