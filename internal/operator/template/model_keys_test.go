package template

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// keyModel relabels namespaces at random, one of which has a volume.
type keyModel struct {
	*fixture
	random *rand.Rand
	teams  map[string]string            // by namespace
	keys   map[string]map[string]string // the unshared ones, by namespace and team
}

const withVolume = "stores"

// See TestModel_TenantsLoseNothing.
func TestModel_KeysPassOnlyWithAVolume(t *testing.T) {
	for i := range envInt("SEEDS", tier.Pick(1, 12)) {
		seed := envInt("SEED", 1) + i
		t.Run(fmt.Sprint("SEED=", seed), func(t *testing.T) {
			m := &keyModel{random: rand.New(rand.NewPCG(uint64(seed), 0)), teams: map[string]string{}, keys: map[string]map[string]string{}}
			m.fixture, _ = newDeskFixture(t, deskTemplates)
			m.run()
		})
	}
}

func (m *keyModel) run() {
	namespaces := []string{"one", "two", withVolume}
	for _, name := range namespaces {
		m.setTeam(name, "")
		m.keys[name] = map[string]string{}
	}
	m.addClaimIn(withVolume)

	stop := m.start()
	for range 10 {
		for _, i := range m.random.Perm(len(namespaces))[:1+m.random.IntN(2)] {
			team := []string{"ann", "bob", "ann", "bob", "cat", ""}[m.random.IntN(6)]
			m.Logf("%s: team %q", namespaces[i], team)
			m.teams[namespaces[i]] = team
			m.setTeam(namespaces[i], team)
		}
		if m.random.IntN(4) == 0 {
			m.Log("the controller restarts")
			time.Sleep(time.Duration(m.random.IntN(500)) * time.Millisecond)
			stop()
			stop = m.start()
		}
		for name, team := range m.teams {
			m.check(name, team)
		}
	}
}

// check waits for the team's Secret. Its key must be the volume's, or else the one that the team had there before.
func (m *keyModel) check(name, team string) {
	if team == "" {
		m.awaitGone(secretKind, m.ns+"-"+name+"/login")
		return
	}

	key := m.awaitDesk(name+"/login", "desk-"+team).own
	if name == withVolume {
		team = "any team"
	}
	if earlier, found := m.keys[name][team]; found && earlier != key {
		m.Fatalf("the key of %s in %s has changed", team, name)
	}
	m.keys[name][team] = key

	wait.For(m, func() error {
		readable := strings.Join(m.readableIn(name), " ")
		for former, key := range m.keys[name] {
			if former != team && strings.Contains(readable, key) {
				return fmt.Errorf("%s can read the key of %s in %s", team, former, name)
			}
		}
		return nil
	})
}
