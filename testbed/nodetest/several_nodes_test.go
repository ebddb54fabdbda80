package nodetest

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const (
	ownCluster   = "clusters.postgresql.cnpg.io/zae"
	minifluxPods = "zaentrum.io/addon=miniflux"

	createOwnDatabase = "service create postgres/zae --instances 2 --yes --wait --timeout 10m"

	walSettings = `SELECT current_setting('archive_timeout'), current_setting('max_wal_size'), current_setting('wal_keep_size'),
		(SELECT count(*) FROM pg_replication_slots)`
)

// TestSeveralNodes follows docs/operate/nodes.md, with Kubernetes' default timers. Each step can run alone. With BENCH=1,
// it is the benchmark of the outages.
func TestSeveralNodes(t *testing.T) {
	tier.Slow(t)
	w := installOnWorkers(t)
	processes := w.describeProcesses()
	w.must(wait.Equal(w.sql("zae-1", walSettings), "5min|1GB|512MB|1"))
	w.upgradeTo(zae)
	w.step("new defaults", w.testNewDefaults)
	w.step("move", func() { w.checkMoveToPostgres(w.password) })
	w.cli(0, moveCommand) // changes nothing after that step
	w.awaitSettled()
	w.step("new image", w.testNewImage)
	w.step("no restart", func() { w.must(wait.Equal(w.describeProcesses(), processes)) })
	saved := t.TempDir()
	w.step("backups for the recovery", func() { w.testBackups(saved) })
	w.step("drain", w.testDrains)
	w.step("absent replica", w.testAbsentReplica)
	w.step("absent primary", w.testAbsentPrimary)
	w.step("heavy writes", w.testHeavyWrites)
	w.step("heavy writes with slots", w.testHeavyWritesWithSlots)
	w.step("single database", w.testSingleDatabase)
	w.step("lost node", w.testLostNode)
	w.step("uninstall", func() { w.cli(0, "uninstall --yes --delete-addons --delete-services --delete-data --timeout 5m") })
	w.step("recovery", func() { w.testRecovery(saved) })
}

func (w *workersHarness) drain(name string, flags ...string) {
	w.kubectl(append([]string{"drain", name, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=5m"}, flags...)...)
	w.kubectl("uncordon", name)
}

func (w *workersHarness) wantNoFailure(what string, change func()) {
	w.Helper()
	result := w.underLoad("webdav", "/", func() {
		change()
		w.awaitSettled()
	})
	if result.failed > 0 {
		w.Errorf("%s failed %d requests", what, result.failed)
	}
}

func (w *workersHarness) testDrains() {
	for _, name := range w.Node.Workers() {
		w.awaitDex()
		w.wantNoFailure("the drain of "+name, func() { w.drain(name) })
	}
}

// describeProcesses changes when the addon or an instance of zae's database restarts, even within its pod.
func (w *workersHarness) describeProcesses() string {
	pods := w.list("pod", "app=webdav")
	w.must(wait.Len(pods, 1))
	text := w.get(pods[0], ".status.containerStatuses[*].containerID")
	for _, instance := range []string{"zae-1", "zae-2"} {
		text += " " + w.kubectl("exec", instance, "-c", "postgres", "--", "psql", "-Atc", "SELECT pg_postmaster_start_time()")
	}
	return text
}

func (w *workersHarness) testNewDefaults() {
	for _, instance := range []string{"zae-1", "zae-2"} {
		wait.For(w, instance+" limits its WAL", func() error { return wait.Equal(w.sql(instance, walSettings), "0|256MB|256MB|0") })
	}
	wait.For(w, "the replica streams", func() error { return wait.Equal(w.sql("zae-1", "SELECT state FROM pg_stat_replication"), "streaming") })
	w.must(wait.Equal(w.get(ownCluster, ".spec.smartShutdownTimeout"), "10"))
	seconds, err := w.Reader.JSONPath(w.ctx, "cnpg-system", "pods", ".items[*].spec.tolerations[*].tolerationSeconds")
	w.must(err)
	w.must(wait.Equal(seconds, "10 10"))
	w.awaitSettled()
}

// testNewImage upgrades two replicas to the same program with another digest.
func (w *workersHarness) testNewImage() {
	program, err := os.ReadFile(zae)
	w.must(err)
	next := w.link + "-next"
	w.must(os.WriteFile(next, append(program, 0), 0o700))
	w.awaitDex()
	w.wantNoFailure("the upgrade", func() { w.upgradeTo(next) })
}

func (w *workersHarness) testSingleDatabase() {
	w.needMiniflux()
	restart := func(what string, change func()) {
		before := w.get("pod/miniflux-1", ".metadata.uid")
		result := w.underLoad("miniflux", "/healthcheck", func() {
			change()
			wait.For(w, "the instance is replaced", func() error { return wait.NotEqual(w.get("pod/miniflux-1", ".metadata.uid"), before, "") })
			w.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "pod/miniflux-1", "postgrescluster/miniflux")
			w.awaitMiniflux()
		})
		w.report(what, result.outage(), 45*time.Second)
		if result.failed == 0 || result.outage() > 3*time.Minute {
			w.Errorf("%s: want an outage that is shorter than CloudNativePG's default timeout", what)
		}
	}
	restart("a drain", func() { w.drain(w.nodeOf("miniflux-1"), "--pod-selector=cnpg.io/cluster=miniflux") })
	restart("a resize", func() { w.cli(0, "service update postgres/miniflux --memory 1Gi --yes") })
}

func (w *workersHarness) awaitMiniflux() {
	token := w.tokenOf(dexAdmin, w.password)
	wait.For(w, "Miniflux reaches its database", func() error {
		status, _, _ := w.send(http.MethodGet, w.AddonURL("miniflux")+"/healthcheck", "", "Authorization", "Bearer "+token)
		return wait.Equal(status, http.StatusOK)
	})
}

func (w *workersHarness) testLostNode() {
	w.needMiniflux()
	primary := w.get(ownCluster, ".status.currentPrimary")
	lost := w.nodeOf(primary)
	w.movePods("cnpg-system", "app.kubernetes.io/name=cloudnative-pg", lost)
	w.movePods(w.Namespace, "app.kubernetes.io/name=zae-api", lost, w.spareWorker())
	w.movePods(w.Namespace, "app.kubernetes.io/name=zae-dex", lost)
	w.movePods(w.Namespace, minifluxPods, lost)
	w.awaitDex()
	w.Token = w.tokenOf(dexAdmin, w.password)
	w.must(w.tryWrite(w.ctx))

	w.underLoad("webdav", "/", func() {
		w.must(w.Node.KillWorker(lost))
		w.Log("killed", lost)
		writes := w.timeUntil(w.tryWrite)
		signIns := w.timeUntil(w.trySignIn)
		w.checkNamed(lost)
		w.report("until writes work", writes(), 2*time.Minute)
		w.report("until sign-ins work", signIns(), 2*time.Minute)
	})
	visitAppWithToken(w.harness, "webdav", w.tokenOf(dexAdmin, w.password)).do(http.MethodPut, "/after.txt", "the failover")
	ready := "ready: " + w.get(ownCluster, ".status.currentPrimary") + " (primary)"
	wait.For(w, "the service names its new primary", func() error { return wait.Contains(w.get("postgrescluster/zae", ".status.message"), ready) })
	w.cli(0, "service status postgres/zae", ready, "kubectl get nodes")
	w.checkBackupRefused(lost)

	w.Log("the node never returns")
	w.kubectl("delete", "node", lost)
	w.kubectl("delete", "pvc,pod", primary, "--ignore-not-found", "--timeout=4m")
	w.awaitSettled()
	w.cli(0, "addon backup miniflux")
}

// timeUntil repeats try in the background. The returned function waits for its first success.
func (w *workersHarness) timeUntil(try func(context.Context) error) func() time.Duration {
	started := time.Now()
	var took time.Duration
	result := make(chan error, 1)
	go func() {
		for range time.Tick(time.Second) {
			ctx, cancel := context.WithTimeout(w.ctx, 5*time.Second)
			err := try(ctx)
			cancel()
			took = time.Since(started)
			if err == nil || took > wait.Timeout { // less than Kubernetes' default toleration
				result <- err
				return
			}
		}
	}()
	return func() time.Duration {
		w.must(<-result)
		return took
	}
}

func (w *workersHarness) tryWrite(ctx context.Context) error { return w.createAPIToken(ctx, w.Token) }

// trySignIn includes a write, because a sign-in to an application stores a session.
func (w *workersHarness) trySignIn(ctx context.Context) error {
	token, err := dex.Token(ctx, w.HTTP, w.issuer, dexAdmin, w.password)
	if err != nil {
		return err
	}
	return w.createAPIToken(ctx, token)
}

func (w *workersHarness) createAPIToken(ctx context.Context, token string) error {
	limited := harness{Real: w.Real, ctx: ctx}
	body := fmt.Sprintf(`{"name": "probe-%d", "role": "viewer"}`, time.Now().UnixNano())
	status, _, err := limited.send(http.MethodPost, w.URL+"/api/portal/tokens", body, "Authorization", "Bearer "+token)
	return wait.That(status/100 == 2, "status %d, %v", status, err)
}

// checkNamed reads the problems as soon as Kubernetes has noticed the loss, while zae's database is still down. It uses
// the provider's token, because a replica then accepts only the sign-ins that it has cached.
func (w *workersHarness) checkNamed(lost string) {
	want := "node " + lost + " is not responding"
	w.waitPhase("miniflux", "Degraded")
	wait.For(w, "the service names the node", func() error { return wait.Contains(w.get("postgrescluster/zae", ".status.message"), want) })
	var list struct {
		Groups []struct {
			ID, Detail string
			Next       struct{ Command string }
		}
	}
	r, err := w.Zae(w.ctx, stack.Call{Args: []string{"problem", "list", "-o", "json"}, Env: []string{"ZAE_TOKEN=" + w.Token}})
	w.must(err)
	if err := json.Unmarshal([]byte(r.Stdout), &list); err != nil {
		w.Error(r)
	}
	w.Logf("problems: %q", list.Groups)
	if len(list.Groups) == 0 || !strings.Contains(list.Groups[0].Detail, want) {
		w.Errorf("the first problem lacks %q", want)
	} else if next := list.Groups[0].Next.Command; next != "kubectl get nodes" {
		w.Errorf("its next step is %q", next)
	}
	w.script(w.Token, 0, "addon list", "Degraded")
	w.script(w.Token, 0, "addon status miniflux", want)
}

func (w *workersHarness) checkBackupRefused(lost string) {
	w.kubectl("delete", "pod", "-l", minifluxPods, "--wait=false") // as Kubernetes would after five minutes
	w.waitPhase("miniflux", "Ready")
	w.awaitMiniflux()
	generation := w.get("deploy/miniflux", ".metadata.generation")
	result := w.underLoad("miniflux", "/healthcheck", func() {
		w.Log(w.cli(1, "addon backup miniflux", "kubectl delete node "+lost))
	})
	if result.failed > 0 || w.get("deploy/miniflux", ".metadata.generation") != generation {
		w.Error("the backup stopped the addon")
	}
}
