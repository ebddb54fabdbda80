package e2e

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const (
	// rerunByValues change with any value, and shopWorkloads with the image.
	rerunByValues = "Deployment/shop Job/shop-migrate"
	shopWorkloads = "CronJob/shop-report " + rerunByValues
)

func TestPipeline_CommentDescribesDeploy(t *testing.T) {
	p := newPipeline(newHarnessWith(t, options{apps: true, first: true}))
	p.gateMigration()

	t.Log("a first install, and an unchanged rerun")
	p.deploy("ConfigMap/shop " + shopWorkloads + " Secret/shop Service/shop")
	pods := p.list("pod", "")
	if r := p.deploy("", "no changes|up to date"); strings.Contains(r.Stderr, "warning:") || strings.Contains(r.Stderr, "note:") {
		t.Errorf("the unchanged rerun printed %s", r.Stderr)
	}
	if got := p.list("pod", ""); !slices.Equal(got, pods) {
		t.Errorf("the rerun replaced the pods %v with %v", pods, got)
	}

	t.Log("a new tag, a deleted value and a rotated secret")
	p.export("IMAGE_TAG=1.1.0")
	p.deploy(shopWorkloads, `1\.1\.0`)
	history := p.zae(0, "addon", "history", "shop")
	p.checkOutput(history, `(?m)^2 +0\.1\.0 +1\.1\.0 `)
	p.must(wait.NotContains(history.Stdout, "secrets"))
	p.editFile(p.path("production.yaml"), `banner: .*`, "")
	merged := p.zae(0, "addon", "diff", "shop", "-f", p.path("production.yaml"), "-o", "markdown")
	prints("keeping values that are not in the file: banner")(p.shell, merged.Stdout)
	p.deploy("ConfigMap/shop "+rerunByValues, "Winter sale")
	p.export("DATABASE_URL=" + p.canary + "-rotated")
	p.deploy(rerunByValues + " Secret/shop")
	p.checkOutput(p.zae(0, "addon", "history", "shop"), `(?m)^4 .* secrets: databaseUrl$`)

	t.Log("a failed migration, and a retry that is killed")
	p.export("IMAGE_TAG=1.2.0")
	var finish func(int) stack.Result
	p.failMigration(func() { _, finish = p.start("deploy") })
	finish(1)
	p.wantTag("1.1.0")
	p.killDeploy()
	p.deploy(shopWorkloads, "replaces the pending change")
	p.wantTag("1.2.0")

	t.Log("a Job that stays failed, without and with another change")
	failJob := func() {
		p.failMigration(func() { p.zae(0, "addon", "rerun", "shop", "shop-migrate") })
		p.waitField("zaddon/shop", ".status.jobs[0].state", "Failed")
	}
	failJob()
	p.deploy("Job/shop-migrate", "its last run failed|which had failed")
	failJob()
	p.editFile(p.path("chart/templates/config.yaml"), `BANNER`, "HEADLINE")
	p.deploy("ConfigMap/shop "+rerunByValues, "its last run failed", "variables")

	t.Log("a suspension")
	p.zae(0, "addon", "suspend", "shop")
	p.waitPhase("shop", "Planned")
	p.kubectl("scale", "deploy/shop", "--replicas=0")
	suspended := p.objects()
	prints("the plan is refused", "--no-resume")(p.shell, p.script(1, "comment").Stdout)
	p.checkOutput(p.script(1, "deploy"), "zae addon resume shop")
	if !maps.Equal(p.objects(), suspended) || p.get("zaddon/shop", ".spec.suspend") != "true" {
		t.Error("the deploy changed the suspended addon")
	}
	p.zae(0, "addon", "resume", "shop")
	p.waitPhase("shop", "Ready")

	t.Log("a pending change of the access, which the deploy does not replace")
	p.zae(0, "addon", "upgrade", "shop", "--role", "finance", "--plan-only", "--yes")
	prints("the plan is refused", "has a pending change")(p.shell, p.script(1, "comment").Stdout)
	p.checkOutput(p.script(1, "deploy"), "zae addon discard shop")
	p.script(0, "comment", "--include-pending")
	p.zae(0, "addon", "discard", "shop", "--yes")
	p.waitPhase("shop", "Ready")

	t.Log("a release that rotates the secret and opens a path, its rollback, a retry, and the reverted commit")
	good := p.get("zaddon/shop", ".status.history[0].revision")
	rotated := p.canary + "-rotated-again"
	p.export("IMAGE_TAG=1.3.0", "DATABASE_URL="+rotated)
	p.editFile(p.path("pipeline.sh"), `(?m)^public_paths=$`, "public_paths="+probedPath)
	p.script(0, "deploy")
	p.waitAnonymous(http.StatusOK)
	p.checkOutput(p.script(0, "rollback", good), `Wider access\s+the access stays wider`)
	p.checkOutput(p.script(0, "rollback", good), "is up to date")
	p.wantTag("1.2.0")
	if p.secretValue("shop", "DATABASE_URL") != rotated {
		t.Error("the rollback restored the replaced secret")
	}
	p.export("IMAGE_TAG=1.2.1")
	p.editFile(p.path("pipeline.sh"), `(?m)^public_paths=.*`, "public_paths=")
	p.deploy(shopWorkloads, probedPath+" → none")
	p.waitAnonymous(http.StatusUnauthorized)

	t.Log("a rollback to the revision whose migration failed")
	failed := p.get("zaddon/shop", `.status.history[?(@.rollbackTo)].revision`)
	undone, err := strconv.Atoi(failed[strings.LastIndex(failed, " ")+1:])
	p.must(err)
	p.failMigration(func() { _, finish = p.start("rollback", strconv.Itoa(undone-1)) })
	p.checkOutput(finish(1), "Never ready")
	p.wantTag("1.2.1")
}

func TestPipeline_FailedInstallChoosesNoAccess(t *testing.T) {
	t.Parallel()
	const secret = " --set-secret databaseUrl=env:DATABASE_URL"
	for name, tc := range map[string]struct{ flags, role string }{
		"refused":    {"--atomic", "finance"},
		"removed":    {"--atomic" + secret, "finance"},
		"degraded":   {"--wait" + secret, "finance"},
		"restricted": {"--role hr --atomic" + secret, "hr"},
	} {
		t.Run(name, func(t *testing.T) {
			if name == "degraded" || name == "restricted" {
				slow(t)
			}
			p := newPipeline(newHarnessWith(t, options{apps: true}))
			p.editFile(p.path("pipeline.sh"), `--public-path "\S+"`, "") // so that only the server can close the path
			chart := p.read("chart/Chart.yaml")
			migration := p.read("chart/templates/migrate.yaml")
			p.write("chart/Chart.yaml", chart+"  zaentrum.io/public-paths: /.well-known\n")
			p.write("chart/templates/migrate.yaml", migration+"    metadata: {annotations: {testbed.zaentrum.io/fault: fail}}\n")
			p.zae(1, append([]string{"addon", "add", p.path("chart"), "--yes"}, strings.Fields(tc.flags)...)...)
			if strings.Contains(tc.flags, "--atomic") {
				wait.For(p, "the failed install is deleted", func() error { return wait.Equal(len(p.objects()), 0) })
			}

			p.write("chart/Chart.yaml", chart+"  zaentrum.io/roles: finance\n")
			p.write("chart/templates/migrate.yaml", migration)
			prints("users with the role "+tc.role)(p.shell, p.script(0, "comment").Stdout)
			p.script(0, "deploy")
			if got := p.get("zaddon/shop", ".status.route.roles[*]}{.status.route.publicPaths[*]"); got != tc.role {
				t.Errorf("the roles and public paths are %q, want only %s", got, tc.role)
			}
			if status := p.anonymousStatus("shop"); status != http.StatusUnauthorized {
				t.Errorf("an anonymous request got %d, want 401", status)
			}
		})
	}
}

// badGateway responds as an ingress does when it loses its connection to the API, which may have handled a write.
func badGateway(w http.ResponseWriter, r *http.Request, api http.Handler, forwarded bool) {
	if forwarded && r.Method != http.MethodGet {
		api.ServeHTTP(httptest.NewRecorder(), r)
	}
	http.Error(w, "Bad Gateway", http.StatusBadGateway)
}

func TestPipeline_BadGateway(t *testing.T) {
	p := newPipeline(newHarnessWith(t, options{apps: true}))

	t.Log("the first attempt at every request fails")
	var failed sync.Map
	p.useIngress(func(w http.ResponseWriter, r *http.Request, api http.Handler) {
		endpoint := r.Method + " " + r.URL.Path
		if _, retried := failed.LoadAndDelete(endpoint); retried {
			api.ServeHTTP(w, r)
			return
		}
		failed.Store(endpoint, true)
		badGateway(w, r, api, true)
	})
	for _, tag := range []string{"1.0.0", "1.1.0"} {
		p.export("IMAGE_TAG=" + tag)
		p.script(0, "deploy")
		p.wantTag(tag)
	}

	t.Log("the API is unavailable once it has accepted the install")
	var down atomic.Bool
	p.useIngress(func(w http.ResponseWriter, r *http.Request, api http.Handler) {
		if down.Load() || strings.HasSuffix(r.URL.Path, "/install") {
			badGateway(w, r, api, !down.Swap(true))
			return
		}
		api.ServeHTTP(w, r)
	})
	p.export("IMAGE_TAG=1.2.0")
	r := p.script(4, "deploy")
	p.checkOutput(r, "the install may have been accepted")
	p.must(wait.NotContains(r.Stderr, "suspended"))
	p.waitPhase("shop", "Ready")
	p.wantTag("1.2.0")
}

func TestPipeline_BadGatewayAtEachRequestInTurn(t *testing.T) {
	slow(t)
	p := newPipeline(newHarnessWith(t, options{apps: true}))
	p.script(0, "deploy")
	for _, forwarded := range []bool{false, true} {
		for turn := int32(1); ; turn++ {
			var requests atomic.Int32
			p.useIngress(func(w http.ResponseWriter, r *http.Request, api http.Handler) {
				counts := !forwarded || r.Method != http.MethodGet // forwarding a read makes no difference
				if counts && requests.Add(1) == turn {
					t.Logf("502 for %s %s, forwarded: %t", r.Method, r.URL.Path, forwarded)
					badGateway(w, r, api, forwarded)
					return
				}
				api.ServeHTTP(w, r)
			})
			tag := fmt.Sprintf("%t-%d", forwarded, turn)
			p.export("IMAGE_TAG=" + tag)
			p.script(0, "deploy")
			p.wantTag(tag)
			if requests.Load() < turn {
				break
			}
		}
	}
}
