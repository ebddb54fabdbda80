package e2e

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// soakRound is the shortest time between rounds. It leaves room for timers, such as resyncs and expiries.
const soakRound = 10 * time.Second

// soak is the expected state of all three controllers. New resources get new names, so that per-name state can leak.
type soak struct {
	*model
	servers  map[string]*stack.Operator
	serial   int
	services map[string]bool   // PostgresCluster to whether it is managed
	tenants  map[string]tenant // by namespace
}

// Each round injects a fault, changes addons, services and tenants, and waits until the cluster matches the model.
// Servers are killed only in the first fifth of the rounds, because a restart would hide a leak.
func TestSoak(t *testing.T) {
	duration := time.Duration(envInt(t, "SOAK_MINUTES", 0)) * time.Minute
	if duration <= 0 {
		t.Skip("run make soak")
	}
	s := newSoak(t, duration)
	usage, pace := usageSamples{}, time.Tick(soakRound)
	round, warmUp := 0, int(duration/soakRound/5)
	for end := time.Now().Add(duration); time.Now().Before(end) && !t.Failed(); <-pace {
		round++
		fault, heal := s.injectFault(round <= warmUp)
		changes := append(s.changeAddons(), s.changeService(), s.changeTenant())
		t.Logf("round %d: %s during %q", round, fault, changes)
		heal()
		s.waitAll()
		s.preview()
		if round > warmUp {
			usage.sample(s.harness, s.servers)
		}
	}
	t.Logf("%d rounds: %s", round, formatCounts(s.steps))
	usage.checkFlat(t)
	s.checkNoOrphans()
	s.deleteAll()
}

func newSoak(t *testing.T, duration time.Duration) *soak {
	t.Setenv("GOGC", "100") // otherwise the addon controller's heap goal stays the same while a small heap grows
	h := newHarnessWith(t, options{serial: true, timeout: duration + 15*time.Minute})
	s := &soak{model: newModel(h, []string{"soak-a", "soak-b", "soak-c"}, seed(t)), services: map[string]bool{}}
	s.servers = map[string]*stack.Operator{
		"addons":    {Process: h.Operator, MetricsURL: h.MetricsURL},
		"api":       {Process: h.API, MetricsURL: h.URL + "/metrics"},
		"services":  h.startServices(),
		"templates": h.startTemplates("--prune-brake-window=0"),
	}
	s.tenants = map[string]tenant{"acme-dev": {"acme", "small"}, "acme-prod": {"acme", "large"}, "globex-dev": {"globex", "small"}}
	h.login()
	s.lossy = true // a killed operator's last request may be logged as failed
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.kubectl("create", "secret", "generic", "company-db", "--from-literal=uri=postgresql://app:not-a-real-password@db.example.org/app")
	return s
}

// injectFault starts a fault. heal returns when it is over. Pauses are shorter than a Lease's renewal deadline.
func (s *soak) injectFault(mayKill bool) (name string, heal func()) {
	targets := map[string]*testbed.Process{"etcd": bed.Process("etcd"), "kube-apiserver": bed.Process("kube-apiserver"), "registry": bed.Process("registry")}
	for name, server := range s.servers {
		targets[name] = server.Process
	}
	target := pickKey(s, targets)
	p, delay := targets[target], time.Duration(s.random.IntN(3000))*time.Millisecond
	done := make(chan error, 1)
	if mayKill && s.servers[target] != nil {
		name = "kill " + target
		time.AfterFunc(delay/3, func() { done <- p.Kill() })
		heal = func() {
			s.must(<-done)
			s.must(p.Start(s.ctx))
		}
	} else {
		name = "pause " + target
		s.must(p.Pause())
		time.AfterFunc(delay, func() { done <- p.Resume() })
		heal = func() { s.must(<-done) }
	}
	s.steps[name]++
	return name, heal
}

func (s *soak) waitAll() {
	s.Helper()
	s.waitConverged()
	s.waitServices()
	s.waitTenants()
}

// deleteAll deletes every resource and checks that none of their objects remains.
func (s *soak) deleteAll() {
	for _, m := range s.addons {
		if m.exists {
			s.remove(m)
		}
	}
	s.kubectl("delete", "postgresclusters", "--all", "--wait=false")
	clear(s.services)
	for namespace := range s.tenants { // all at once would need an approval
		s.kubectl("label", "namespace", namespace, tenantLabel+"-")
		delete(s.tenants, namespace)
		s.waitTenants()
	}
	s.waitAll()
	s.waitOperatorsAbsent()
	s.waitField("zaentrumaddonpreviews", ".items[*].metadata.name", "")
	wait.For(s, "no Helm release or tenant binding remains", func() error {
		releases := s.kubectl("get", "secrets", "-A", "-o", "name", "-l", "owner=helm")
		bindings := s.kubectl("get", "rolebindings", "-A", "-o", "name", "--field-selector", "metadata.name=tenant-viewers")
		return wait.Equal(releases+bindings, "")
	})
}

func (s *soak) newName(prefix string) string {
	s.serial++
	return fmt.Sprintf("%s-%04d", prefix, s.serial)
}

func pickKey[V any](s *soak, m map[string]V) string {
	return slices.Sorted(maps.Keys(m))[s.random.IntN(len(m))]
}
