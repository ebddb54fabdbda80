package nodetest

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// workersHarness is an installation on three workers. The first node is cordoned, and runs only the addon webdav.
type workersHarness struct {
	*dexHarness
	password string // of dexAdmin
}

func installOnWorkers(t *testing.T) *workersHarness {
	w := &workersHarness{dexHarness: prepareDexNode(newNodeWith(t, node.Options{Workers: 3}), seededStorage(t))}
	t.Log("to enter the cluster:", w.Node.Enter)
	w.pushDex()
	services, err := w.PushCloudNativePG(w.ctx)
	w.must(err)
	w.scheduleOn(w.Node.Workers()...)
	values := "operator.replicas=2,services.replicas=2,apps.sessionLifetime=8h," + noSchedule +
		",addonBackups.postgresImage=" + w.Image("cloudnative-pg/postgresql:"+images.PostgresVersion)
	w.password = dex.Password(w.cli(0, w.installArgs+" "+strings.Join(services, " ")+" --set "+values).Stdout)
	w.awaitDex()
	w.loginAsAdmin(w.password)
	w.cli(0, "service create postgres/zae --instances 2 --yes --wait --timeout 10m")
	w.scheduleOn(node.Name)
	w.cli(0, "addon add webdav --yes --wait")
	w.scheduleOn(w.Node.Workers()...)
	return w
}

// step runs a subtest. Steps run in sequence, and share the harness.
func (w *workersHarness) step(name string, test func()) {
	parent := w.T
	parent.Run(name, func(t *testing.T) {
		w.T = t
		defer func() { w.T = parent }()
		defer w.dumpIfFailed()
		test()
	})
}

// scheduleOn cordons all other nodes.
func (w *workersHarness) scheduleOn(nodes ...string) {
	w.kubectl("cordon", "-l", "kubernetes.io/hostname notin ("+strings.Join(nodes, ",")+")")
	w.kubectl(append([]string{"uncordon"}, nodes...)...)
}

// movePods replaces the pods of a Deployment, so that one runs on each of the nodes.
func (w *workersHarness) movePods(namespace, selector string, nodes ...string) {
	pods := strings.Fields(w.kubectl("get", "pods", "-n", namespace, "-l", selector, "-o", "name"))
	w.must(wait.Len(pods, len(nodes)))
	for i, pod := range pods {
		w.scheduleOn(nodes[i])
		w.kubectl("delete", "-n", namespace, pod)
		w.awaitSettled()
	}
	w.scheduleOn(w.Node.Workers()...)
}

// awaitSettled waits until all Deployments and zae's database have all their pods.
func (w *workersHarness) awaitSettled() {
	wait.For(w, "all pods are ready", func() error {
		unavailable, err := w.Reader.JSONPath(w.ctx, "", "deploy", ".items[?(@.status.unavailableReplicas)].metadata.name")
		w.must(err)
		return wait.Equal(unavailable+w.get("pods", ".items[?(@.metadata.deletionTimestamp)].metadata.name"), "")
	})
	wait.For(w, "postgres/zae is ready", func() error {
		return wait.Equal(w.get(ownCluster, ".status.readyInstances")+" "+w.get("postgrescluster/zae", ".status.phase"), "2 Ready")
	})
}

func (w *workersHarness) nodeOf(pod string) string { return w.get("pod/"+pod, ".spec.nodeName") }

// spareWorker returns the worker that has no instance of zae's database.
func (w *workersHarness) spareWorker() string {
	taken := []string{w.nodeOf("zae-1"), w.nodeOf("zae-2")}
	spare := slices.DeleteFunc(w.Node.Workers(), func(name string) bool { return slices.Contains(taken, name) })
	w.must(wait.Len(spare, 1))
	return spare[0]
}

// needMiniflux adds an application that keeps a connection to a single PostgreSQL open.
func (w *workersHarness) needMiniflux() {
	if w.get("zaddon/miniflux", ".metadata.uid") != "" {
		return
	}
	w.scheduleOn(w.spareWorker())
	w.cli(0, "addon add miniflux --create-services --yes --wait --timeout 10m")
	w.scheduleOn(w.Node.Workers()...)
}

// report logs a time. Only the benchmark compares it with its target, because other tests share the CPU.
func (w *workersHarness) report(what string, took, target time.Duration) {
	w.Helper()
	w.Logf("%s: %.0f s", what, took.Seconds())
	if os.Getenv("BENCH") != "" && took > target {
		w.Errorf("the target is %s", target)
	}
}

// traffic is the result of requests to an application.
type traffic struct {
	mu           sync.Mutex
	sent, failed int
	firstFailure string
	from, until  time.Time // span all failed requests
}

func (t *traffic) record(started time.Time, status int, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.sent++
	if err == nil && status == http.StatusOK {
		return
	}
	if t.failed == 0 {
		t.from = started
		t.firstFailure = fmt.Sprintf("; the first at %s: %d %v", started.Format(time.TimeOnly), status, err)
	}
	t.failed++
	t.until = time.Now()
}

func (t *traffic) outage() time.Duration { return t.until.Sub(t.from) }

// underLoad sends signed-in requests while change runs. It sends six at a time, because sequential ones would share one
// database connection, and hide refused ones.
func (w *workersHarness) underLoad(addon, path string, change func()) *traffic {
	visit := visitAppWithToken(w.harness, addon, w.tokenOf(dexAdmin, w.password))
	visit.HTTP.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse } // a sign-in page is a failure
	visit.HTTP.Timeout = 10 * time.Second
	visit.do(http.MethodGet, path, "")
	result := &traffic{}
	request := func() {
		started := time.Now()
		status, _, err := visit.send(http.MethodGet, visit.origin+path, "")
		result.record(started, status, err)
	}
	ctx, stop := context.WithCancel(w.ctx)
	var sender sync.WaitGroup
	sender.Go(func() {
		for tick := time.Tick(500 * time.Millisecond); ctx.Err() == nil; <-tick {
			var round sync.WaitGroup
			for range 6 {
				round.Go(request)
			}
			round.Wait()
		}
	})
	defer stop()
	change()
	stop()
	sender.Wait()
	w.Logf("%d of %d requests to %s failed within %.0f s%s", result.failed, result.sent, addon, result.outage().Seconds(), result.firstFailure)
	return result
}
