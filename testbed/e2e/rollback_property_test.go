package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// After any sequence of changes, a rollback deploys what its revision deployed, or has named the difference.
func TestRollback_RendersRevisionOrNamesDifference(t *testing.T) {
	m := &rollbackModel{
		revisions: newHarness(t).newRevisions("any-sequence"), random: rand.New(rand.NewPCG(seed(t), 0)),
		rendered: map[string]map[string]string{},
	}
	m.deploy("add")
	m.snapshot()
	// Start with a Secret and a document that only an earlier revision uses.
	for _, change := range []func(){m.switchDocument, m.setSecret, m.setSecret, m.switchDocument} {
		change()
		m.snapshot()
	}
	changes := []func(){
		func() { m.change("upgrade --version " + m.choose("1.0.0", "1.1.0")) },
		func() { m.change("upgrade --set level=" + m.unique()) },
		func() { m.change("upgrade -f " + m.notesFile(16<<10+m.random.IntN(1000)-500)) },
		func() { m.change("upgrade --reset-values") },
		func() { m.change("upgrade --set fault=" + m.choose("image-pull", "crash-loop")) },
		func() { m.run(1, "upgrade --set fault=[ --yes") },
		m.setSecret, m.clearSecret, m.switchDocument, m.suspendAndResume,
		m.expireSecret, m.expireSecret, m.alterDocument, m.alterDocument, m.alterDocument,
	}
	for step := range pick(18, 150) {
		if step%3 == 2 {
			m.rollBack()
		} else {
			changes[m.random.IntN(len(changes))]()
		}
		m.snapshot()
	}
	t.Logf("%d rollbacks were exact, and %d named a difference", m.exact, m.named)
}

type rollbackModel struct {
	*revisions
	random       *rand.Rand
	rendered     map[string]map[string]string // what each revision deployed last
	count        int
	exact, named int
}

func (m *rollbackModel) choose(options ...string) string { return options[m.random.IntN(len(options))] }

func (m *rollbackModel) unique() string {
	m.count++
	return fmt.Sprintf("value%04d", m.count)
}

func (m *rollbackModel) change(command string, env ...string) {
	m.Helper()
	m.check(m.try(command+" --yes", env...), 0)
}

// deployed waits until the operator has applied the spec, and reads what the addon's objects hold.
func (m *rollbackModel) deployed() map[string]string {
	m.Helper()
	wait.For(m, "the spec is applied", func() error {
		f := strings.Fields(m.field(".metadata.generation} {.status.observedGeneration} {.status.phase"))
		applied := f[0] == f[1] && slices.Contains([]string{"Installing", "Ready", "Degraded"}, f[2])
		return wait.That(applied, "generation, observed generation and phase: %q", f)
	})
	var objects map[string]string
	m.must(json.Unmarshal([]byte(m.get("cm/"+m.name, ".data")), &objects))
	objects["token"] = m.get("secret/"+m.name, ".data.token")
	objects["pod"] = m.get("deploy/"+m.name, `.spec.template.spec.containers[0].image} {.spec.template.metadata.annotations.testbed\.zaentrum\.io/fault`)
	return objects
}

func (m *rollbackModel) snapshot() {
	m.Helper()
	objects := m.deployed()
	m.rendered[m.field(".status.history[0].revision")] = objects
}

func (m *rollbackModel) rollBack() {
	m.Helper()
	number := m.choose(strings.Fields(m.field(".status.history[*].revision"))...)
	if m.random.IntN(4) == 0 { // a rollback replaces a pending change
		m.change("upgrade --plan-only --set level=" + m.unique())
	}
	result := m.try("rollback --yes --keep-secrets=false --revision " + number)
	if result.Exit != 0 && !strings.Contains(result.Stderr, "nothing of that revision") {
		m.Fatal(result)
	}
	got, want := m.deployed(), maps.Clone(m.rendered[number])
	exact := true
	for key, note := range map[string]string{"token": "Secret for token", "document": "ConfigMap/zaentrum-addon-"} {
		if strings.Contains(result.Stderr, note) {
			want[key], exact = got[key], false
		}
	}
	if !maps.Equal(got, want) {
		m.Fatalf("revision %s deployed %v, but its rollback deployed %v\n%s", number, want, got, result)
	}
	if exact {
		m.exact++
	} else {
		m.named++
	}
}

// sources returns the names of the objects of a kind that the spec uses, and of those that only earlier revisions use.
func (m *rollbackModel) sources(kind string) (current, earlier []string) {
	filter := "[?(@.kind==" + strconv.Quote(kind) + ")].name"
	current = strings.Fields(m.field(".spec.valuesFrom" + filter))
	earlier = slices.DeleteFunc(strings.Fields(m.field(".status.history[*].valuesFrom"+filter)), func(name string) bool {
		return slices.Contains(current, name)
	})
	return current, earlier
}

// waitSourceState waits until every revision that used an object reports its state.
func (m *rollbackModel) waitSourceState(name, state string) {
	m.Helper()
	filter := ".status.history[*].sources[?(@.name==" + strconv.Quote(name) + ")]"
	wait.For(m, name+" is reported as "+state, func() error {
		states := m.field(filter + ".state")
		sources := strings.Fields(m.field(filter + ".name"))
		return wait.That(strings.Count(states, state) == len(sources), "the states of %q are %q", sources, states)
	})
}

func (m *rollbackModel) setSecret() {
	m.change("upgrade --set-secret token=env:TOKEN", "TOKEN=secret-"+m.unique())
}

func (m *rollbackModel) clearSecret() {
	if current, _ := m.sources("Secret"); len(current) > 0 {
		m.change("upgrade --clear-secret token")
	}
}

// expireSecret does what the operator does ten minutes after a Secret's last use.
func (m *rollbackModel) expireSecret() {
	if _, earlier := m.sources("Secret"); len(earlier) > 0 {
		name := m.choose(earlier...)
		m.kubectl("delete", "secret", name, "--ignore-not-found")
		m.waitSourceState(name, "Deleted")
	}
}

func (m *rollbackModel) switchDocument() {
	var from []map[string]string
	if text := m.field(".spec.valuesFrom"); text != "" {
		m.must(json.Unmarshal([]byte(text), &from))
	}
	from = slices.DeleteFunc(from, func(entry map[string]string) bool { return entry["kind"] == "ConfigMap" })
	document := map[string]string{"kind": "ConfigMap", "name": m.setDocument(m.unique(), "document: "+m.unique())}
	m.patchSpec(map[string]any{"valuesFrom": slices.Insert(from, m.random.IntN(len(from)+1), document)})
}

// alterDocument edits the deployed document in place, or edits or deletes an earlier one.
func (m *rollbackModel) alterDocument() {
	current, earlier := m.sources("ConfigMap")
	if len(current)+len(earlier) == 0 {
		return
	}
	name, content := m.choose(slices.Concat(current, earlier)...), m.unique()
	if !slices.Contains(current, name) && m.random.IntN(2) == 0 {
		m.kubectl("delete", "cm", name, "--ignore-not-found")
		m.waitSourceState(name, "Deleted")
		return
	}
	digest := func() string { return m.field(`.status.history[0].sources[?(@.kind=="ConfigMap")].digest`) }
	before := digest()
	m.setDocument(strings.TrimPrefix(name, "zaentrum-addon-"+m.name+"-"), "document: "+content)
	if !slices.Contains(current, name) {
		m.waitSourceState(name, "Changed")
		return
	}
	wait.For(m, "the edited document is deployed", func() error {
		if err := wait.Equal(m.get("cm/"+m.name, ".data.document"), content); err != nil {
			return err
		}
		return wait.NotEqual(digest(), before)
	})
}

func (m *rollbackModel) suspendAndResume() {
	before := m.field(".status.history[0].revision")
	m.run(0, "suspend")
	m.waitPhase(m.name, "Planned")
	m.run(0, "resume")
	if m.deployed(); m.field(".status.history[0].revision") != before {
		m.Fatalf("a suspension added a revision after %s", before)
	}
}
