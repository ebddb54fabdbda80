package nodetest

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// workersHarness is an installation on three workers. The first node is cordoned, and runs only the addon webdav.
type workersHarness struct {
	*dexHarness
	password string // of dexAdmin
	link     string // to the CLI in use
}

// installOnWorkers installs release 0.9.0.
func installOnWorkers(t *testing.T) *workersHarness {
	h := newNodeWith(t, node.Options{Workers: 3})
	t.Log("to enter the cluster:", h.Node.Enter)
	link := filepath.Join(t.TempDir(), "zae")
	h.must(os.Symlink(filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-172a4002", "bin", "zae"), link))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: h.Namespace})
	h.must(err)
	w := &workersHarness{dexHarness: prepareDexNode(h, seededStorage(t)), link: link}
	w.scheduleOn(w.Node.Workers()...)
	w.password = w.installWithServices("operator.replicas=2", "services.replicas=2")
	w.cli(0, createOwnDatabase)
	w.scheduleOn(node.Name)
	w.cli(0, "addon add webdav --yes --wait")
	w.scheduleOn(w.Node.Workers()...)
	return w
}

// installWithServices signs in as the admin, and returns their password.
func (d *dexHarness) installWithServices(values ...string) string {
	d.pushDex()
	services, err := d.PushCloudNativePG(d.ctx)
	d.must(err)
	values = append(values, "apps.sessionLifetime=8h", noSchedule,
		"addonBackups.postgresImage="+d.Image("cloudnative-pg/postgresql:"+images.PostgresVersion))
	password := dex.Password(d.cli(0, d.installArgs+" "+strings.Join(services, " ")+" --set "+strings.Join(values, ",")).Stdout)
	d.awaitDex()
	d.loginAsAdmin(password)
	return password
}

// upgradeTo installs a program's image, and makes it the CLI.
func (w *workersHarness) upgradeTo(program string) {
	const image = ".spec.template.spec.containers[0].image"
	before := w.get("deploy/zae-api", image)
	w.must(os.Remove(w.link))
	w.must(os.Symlink(program, w.link))
	w.cli(0, "install --yes --push-image "+w.Registry+"/tools")
	w.must(wait.NotEqual(w.get("deploy/zae-api", image), before))
	w.must(w.WaitForAPI(w.ctx))
	w.awaitDex()
}

// step runs a subtest. Steps run in sequence, and share the harness.
func (w *workersHarness) step(name string, test func()) {
	parent := w.T
	parent.Run(name, func(t *testing.T) {
		w.T = t
		defer func() { w.T = parent }()
		w.dumped = false
		defer w.dumpIfFailed()
		w.kubectl("uncordon", "-l", "kubernetes.io/hostname!="+node.Name) // after a step that failed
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
