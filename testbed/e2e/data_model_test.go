package e2e

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

// TestDataModel checks the rule that zae deletes data only when someone asked for that deletion, and only after its
// replacement is known to work.
//
// A subject is one addon, service or template instance, with a model of what its user asked for. It runs a random
// sequence of operations and records in the ledger which data may be deleted. The subjects of a system work in rounds,
// during which their controller may be stopped or killed. The three systems run concurrently; SYSTEM selects one.
func TestDataModel(t *testing.T) {
	var r *dataRun
	var failure error
	t.Cleanup(func() { // after the harness's dump, of which CI keeps only the end
		if failure != nil {
			t.Logf("SEED=%d failed: %v", r.seed, failure)
		}
	})
	r = newDataRun(newHarnessWith(t, options{services: true, apps: true, timeout: time.Hour, operatorArgs: []string{noElection}}))
	systems := []*system{
		{name: "addon", controller: r.h.Operator, rounds: pick(7, 60)},
		{name: "service", controller: r.services, rounds: pick(6, 50)},
		{name: "template", controller: r.templates, rounds: pick(6, 60)},
	}
	addons, services, templates := systems[0], systems[1], systems[2]
	addons.add(r, pick(2, 5), "addon", newAddonSubject)
	addons.add(r, 1, "reinstall-volume", reinstallWith(storesInVolume))
	addons.add(r, 1, "reinstall-database", reinstallWith(storesInDatabase))
	addons.add(r, pick(0, 1), "reinstall-stateless", reinstallWith(storesNothing))
	services.add(r, pick(2, 6), "db", newDatabaseSubject)
	services.add(r, pick(1, 2), "pruned-db", newPrunedDatabaseSubject)
	services.add(r, 1, "search", newSearchSubject)
	services.add(r, pick(0, 1), "gateway", newGatewaySubject)
	templates.add(r, pick(2, 5), "stores", newInstanceSubject)
	templates.add(r, pick(1, 2), "family", newFamilySubject)
	templates.add(r, pick(1, 2), "cascade", newCascadeSubject)

	var running sync.WaitGroup
	for _, s := range systems {
		if only := os.Getenv("SYSTEM"); only == "" || only == s.name {
			running.Go(func() { s.run(r.newActor(s.name + "-controller")) })
		}
	}
	running.Wait()
	r.ledger.checkAll()
	t.Logf("%d operations on %d objects that hold data: %s", r.operations, r.ledger.size(), formatCounts(r.counts))
	t.Logf("faults: %s", formatCounts(r.faults))
	if failure = context.Cause(r.ctx); failure != nil {
		t.FailNow()
	}
}

// noElection lets a restarted controller work at once, and keeps a starved one from exiting.
const noElection = "--leader-elect=false"

// dataRun is the state that all subjects share.
type dataRun struct {
	h *harness
	// ctx is cancelled with the first failure.
	ctx                 context.Context
	stop                context.CancelCauseFunc
	seed                uint64
	ledger              *ledger
	services, templates *testbed.Process

	mu             sync.Mutex
	operations     int
	counts, faults map[string]int
}

func newDataRun(h *harness) *dataRun {
	r := &dataRun{h: h, seed: seed(h.T), counts: map[string]int{}, faults: map[string]int{}}
	r.services = h.startServices(noElection).Process
	r.templates = h.startController(&templatesLock, h.StartTemplates, noElection, "--prune-grace-period", gracePeriod.String()).Process
	h.must(h.StartFakePostgresOperator(h.ctx))
	h.login()
	h.applyStoresTemplate()
	r.ctx, r.stop = context.WithCancelCause(h.ctx)
	r.ledger = newLedger(r)
	h.Cleanup(r.cleanUp)
	return r
}

// cleanUp removes whatever would keep the harness from deleting the resources and uninstalling the operators.
func (r *dataRun) cleanUp() {
	h := r.h
	r.stop(nil)
	for _, controller := range []*testbed.Process{h.Operator, r.services, r.templates} {
		if !controller.Running() {
			h.must(controller.Start(h.ctx))
		}
	}
	for _, service := range h.list("postgresclusters,meilisearchinstances", "") {
		// A service that was being deleted may be gone by now.
		_, _ = h.Kubectl(h.ctx, "", "patch", service, "--type=merge", "-p", `{"spec": {"deletionProtection": false}}`)
	}
	h.kubectl("delete", "zaddon,gateways,meilisearchinstances,postgresclusters", "--all", "--timeout="+wait.Timeout.String())
	// The CRD exists only while a datastore that was handed over uses it.
	_, _ = h.Kubectl(h.ctx, "", "delete", clusterResource, "--all")
}

// subject is the model of one resource and its data.
type subject interface {
	// operations lists what the user can do now. While the controller is stopped, none may wait for it.
	operations(stopped bool) []operation
	// settle waits until the controller has acted, and checks that the data that was to be deleted is gone.
	settle()
}

// operation updates the model and the ledger, and then changes the cluster.
type operation struct {
	name   string
	weight int
	do     func()
}

// when returns the operations if the condition holds.
func when(condition bool, operations ...operation) []operation {
	if condition {
		return operations
	}
	return nil
}

// system is a controller and its subjects.
type system struct {
	name       string
	controller *testbed.Process
	rounds     int
	subjects   map[*actor]subject
}

func (s *system) add(r *dataRun, count int, prefix string, newSubject func(*actor) subject) {
	if s.subjects == nil {
		s.subjects = map[*actor]subject{}
	}
	for i := range count {
		a := r.newActor(fmt.Sprint(prefix, i))
		s.subjects[a] = newSubject(a)
	}
}

// each runs f for all subjects at once.
func (s *system) each(f func(*actor, subject)) {
	var running sync.WaitGroup
	for a, subject := range s.subjects {
		running.Go(func() { f(a, subject) })
	}
	running.Wait()
}

func (s *system) run(a *actor) {
	started := time.Now()
	for round := 0; round < s.rounds && a.ctx.Err() == nil; round++ {
		fault := oneOf(a.random, "running", "running", "stopped", "killed")
		if fault == "stopped" {
			a.must(s.controller.Stop())
		}
		var killing sync.WaitGroup
		if delay := time.Duration(a.random.IntN(1500)) * time.Millisecond; fault == "killed" {
			killing.Go(func() {
				time.Sleep(delay)
				s.killAndRestart(a)
			})
		}
		s.each(func(a *actor, subject subject) { a.step(subject, fault) })
		killing.Wait()
		if fault == "stopped" {
			a.must(s.controller.Start(a.ctx))
		}
		s.each(func(_ *actor, subject subject) { subject.settle() })
		a.mu.Lock()
		a.faults[s.name+" controller "+fault]++
		a.mu.Unlock()
	}
	a.h.Logf("the %s rounds took %.0f s", s.name, time.Since(started).Seconds())
}

func (s *system) killAndRestart(a *actor) {
	a.must(s.controller.Kill())
	a.must(s.controller.Start(a.ctx))
}

// step runs one random operation.
func (a *actor) step(s subject, fault string) {
	operations := slices.Concat(s.operations(fault == "stopped"), when(len(a.leftovers) > 0, operation{"delete leftovers", 1, a.deleteLeftovers}))
	var weighted []operation
	for _, o := range operations {
		weighted = append(weighted, slices.Repeat([]operation{o}, o.weight)...)
	}
	chosen := oneOf(a.random, weighted...)
	a.note("%s (controller %s)", chosen.name, fault)
	a.killing = fault == "killed"
	chosen.do()
	a.killing = false
	a.mu.Lock()
	defer a.mu.Unlock()
	a.operations++
	a.counts[strings.TrimRight(a.name, "0123456789")+": "+chosen.name]++
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }
