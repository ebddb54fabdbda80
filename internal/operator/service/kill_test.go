package service_test

import (
	"cmp"
	"errors"
	"fmt"
	mathrand "math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// fakeKill makes the API server see a killed process: one write is applied but its response is lost, and no later
// request arrives.
type fakeKill struct{ writesLeft atomic.Int64 }

func (k *fakeKill) dead() bool { return k.writesLeft.Load() <= 0 }

func (k *fakeKill) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if k.dead() {
			return nil, errors.New("killed")
		}
		bookkeeping := func(resource string) bool { return strings.Contains(r.URL.Path, resource) }
		counts := r.Method != http.MethodGet && !slices.ContainsFunc([]string{"/events", "/capabilities", "/selfsubject"}, bookkeeping)
		last := counts && k.writesLeft.Add(-1) <= 0
		response, err := next.RoundTrip(r)
		if err == nil && last {
			return nil, errors.Join(errors.New("killed"), response.Body.Close())
		}
		return response, err
	})
}

func intFromEnv(tb testing.TB, name string, fallback int) int {
	n, err := strconv.Atoi(cmp.Or(os.Getenv(name), strconv.Itoa(fallback)))
	if err != nil {
		tb.Fatalf("%s: %v", name, err)
	}
	return n
}

// TestKills repeats a service's lifecycle until the controller has been killed KILLS times. SEED selects the points.
func TestKills(t *testing.T) {
	total, seed := intFromEnv(t, "KILLS", tier.Pick(3, 100)), intFromEnv(t, "SEED", 1)
	random := mathrand.New(mathrand.NewPCG(uint64(seed), 0))
	f := newCluster(t)
	f.createExternalSecret()
	f.create("Redis/their-db", "spec: {kubernetesConfig: {image: redis}}")
	var kill *fakeKill
	kills, byStage := 0, map[string]int{}
	const never = 1 << 60
	// stage makes a change, and kills the controller up to limit times before the service reaches a state.
	stage := func(name string, limit int, change func(), want string, installed bool) {
		arm := func() {
			kill.writesLeft.Store(never)
			if limit--; limit >= 0 && kills < total {
				kill.writesLeft.Store(1 + random.Int64N(10))
			}
		}
		for changed := false; ; changed = true {
			if kill == nil || kill.dead() {
				kill = &fakeKill{}
				arm()
				f.start(kill.wrap)
			} else {
				arm()
			}
			if !changed {
				change()
			}
			wait.For(f, func() error {
				if reason, message := f.state(db); reason != want && !kill.dead() {
					return fmt.Errorf("seed %d, kill %d, %s: got %s, want %s: %s", seed, kills, name, reason, want, message)
				}
				return nil
			})
			if !kill.dead() {
				break
			}
			f.stop()
			kills++
			byStage[name]++
			f.checkConsistent()
		}
		f.checkConsistent()
		f.checkExists(installed, "Cluster/main")
		current := slices.DeleteFunc(f.releases(), func(r string) bool {
			return installed && (strings.HasSuffix(r, ":superseded") || strings.HasSuffix(r, ":failed"))
		})
		f.equal("releases after "+name, map[bool]string{true: bothInstalled, false: "[]"}[installed], current)
	}
	for limit := 1; kills < total && !t.Failed(); limit = 5 {
		stage("install", limit, func() { f.create(db, "") }, "Ready", true)
		stage("migration", limit, func() { f.patch(db, "spec: {"+external+"}") }, "Ready", false)
		stage("migration back", limit-1, func() { f.patch(db, "spec: {"+managed+"}") }, "Ready", true)
		stage("deletion", limit, func() { f.delete(db) }, gone, false)
	}
	f.checkExists(true, "Secret/their-secret", "Redis/their-db")
	t.Logf("%d kills: %v", kills, byStage)
}

// checkConsistent verifies what must hold at any instant.
func (f *fixture) checkConsistent() {
	f.Helper()
	recorded := slices.ContainsFunc(f.releases(), func(r string) bool { return strings.HasPrefix(r, "cnpg:") })
	controllers := len(f.list("Deployment", client.MatchingLabels{"app.kubernetes.io/name": "cloudnative-pg"}))
	if controllers > 1 || (controllers == 1 && !recorded) {
		f.Errorf("%d controllers; release recorded: %t", controllers, recorded)
	}
	if f.exists("Cluster/main") && (controllers == 0 || len(serviceplan.Owned(f.service(db))) == 0) {
		f.Error("the Cluster has no operator, or is missing from the service's status")
	}
}
