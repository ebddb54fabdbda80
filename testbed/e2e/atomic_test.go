package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// cliProxy sits between the CLI and the API.
type cliProxy struct {
	url       string
	fired     atomic.Bool
	installed atomic.Bool // the API accepted an install
}

// interceptCLI returns a proxy that runs action once, before or after the first request that matches. match receives
// the request's number, and its method with the last segment of its path, such as "POST /install".
func (h *harness) interceptCLI(match func(n int, request string) bool, after bool, action func()) *cliProxy {
	h.Helper()
	target, err := url.Parse(h.URL)
	h.must(err)
	p := &cliProxy{}
	var count atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request := r.Method + " /" + path.Base(r.URL.Path)
		fire := match(int(count.Add(1)), request) && p.fired.CompareAndSwap(false, true)
		if fire && !after {
			action()
		}
		proxy := httputil.NewSingleHostReverseProxy(target)
		proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
		proxy.ModifyResponse = func(response *http.Response) error {
			if request == "POST /install" && response.StatusCode == http.StatusAccepted {
				p.installed.Store(true)
			}
			if fire && after {
				action()
			}
			return nil
		}
		proxy.ServeHTTP(w, r)
	}))
	h.Cleanup(server.Close)
	p.url = server.URL
	return p
}

// atomicUpgrade upgrades to 1.1.0, whose Job fails unless it works.
func atomicUpgrade(works bool) string {
	return "upgrade --version 1.1.0 --atomic --yes --set migration=" + map[bool]string{true: "ok", false: "fail"}[works]
}

// waitOutcome waits until an atomicUpgrade has been decided, and checks that the addon runs the right version.
func (r *revisions) waitOutcome(works bool) {
	r.Helper()
	state, deployed := "RolledBack", "1.0.0 info"
	if works {
		state, deployed = "Succeeded", "1.1.0 info"
	}
	r.waitAtomic(state)
	r.waitHealthy()
	r.wantDeployed(deployed)
	if got := r.field(".spec.suspend}{.spec.chart.digest"); got != "" && got != "false" {
		r.Errorf("%s is left suspended or pinned: %s", r.name, got)
	}
}

func (r *revisions) atomicRequest() string {
	return r.field(`.metadata.annotations.zaentrum\.io/atomic`)
}

func (r *revisions) waitAtomic(state string) {
	r.Helper()
	wait.For(r, "the atomic install of "+r.name+" is "+state, func() error {
		return wait.Contains(r.atomicRequest(), `"state":"`+state+`"`)
	})
}

// wantUntouched checks an addon whose upgrade never reached the install request. It may have a pending plan.
func (r *revisions) wantUntouched() {
	r.Helper()
	r.wantDeployed("1.0.0 info")
	r.run(0, "discard --yes")
	r.waitHealthy()
	r.wantDeployed("1.0.0 info")
}

func TestAtomic_IgnoresManifestThatNeverWorked(t *testing.T) {
	r := newHarness(t).newRevisions("unregistered")
	r.run(0, "add --atomic --yes", "unregistered 1.0.0 is Ready", "is not registered")
	r.run(0, "upgrade --set level=debug --atomic --yes", "is not registered")
	r.wantDeployed("1.0.0 debug")
}

func TestAtomic_RemovesFailedFirstInstall(t *testing.T) {
	r := newHarness(t).newRevisions("first-install")
	r.run(1, "add --set migration=fail --atomic --yes", "it was removed because --atomic is set")
	r.waitObjectsDeleted(r.name)
	if got := r.field(".metadata.name"); got != "" {
		t.Errorf("%s still exists", got)
	}
}

func TestAtomic_ReportsThatAFailedFirstInstallKeepsItsData(t *testing.T) {
	r := newHarness(t).newRevisions("first-install-kept")
	r.run(0, "add --set migration=fail,size=1Gi --plan-only --yes")
	r.kubectl("annotate", "zaddon/"+r.name, "zaentrum.io/keep-data=true")

	result := r.run(1, "install --atomic --yes", "PersistentVolumeClaim/"+r.name+" is kept", "it was removed because --atomic is set")
	if strings.Contains(result.Stderr, "this deletes") {
		t.Errorf("the command announces a deletion: %s", result)
	}
	if got := r.get("pvc/"+r.name, ".metadata.name}{.metadata.deletionTimestamp"); got != r.name {
		t.Errorf("the PVC is %q, want it to be kept", got)
	}
}

// The rollback must find the PVC that the failed version renamed, and the archive that was deployed.
func TestAtomic_SurvivesInterrupt(t *testing.T) {
	r := newHarness(t).newRevisions("interrupted")
	r.deploy("add --set size=1Gi")
	claim, digest := r.get("pvc/"+r.name, ".metadata.uid"), r.field(".status.lastAppliedChart.digest")
	r.publish("1.0.0", "republished")

	call := r.call("upgrade --version 1.1.0 --set fault=image-pull,claim=renamed --atomic --timeout 10s --yes --delete-data")
	cmd := exec.CommandContext(r.ctx, r.Binary(), call.Args...)
	var output strings.Builder
	cmd.Env, cmd.Stdout, cmd.Stderr = append(r.Env(), call.Env...), &output, &output
	r.must(cmd.Start())
	wait.For(r, "the upgrade is applied", func() error { return wait.NotEqual(r.get("pvc/renamed", ".metadata.uid"), "") })
	r.must(cmd.Process.Signal(os.Interrupt))
	if err := cmd.Wait(); err == nil || !strings.Contains(output.String(), "the server continues") {
		t.Errorf("the interrupted command ended with %v:\n%s", err, &output)
	}

	r.waitOutcome(false)
	if got := r.get("pvc/"+r.name, ".metadata.uid}{.metadata.deletionTimestamp"); got != claim {
		t.Errorf("the PVC is %q, want %s", got, claim)
	}
	if got := r.field(".status.lastAppliedChart.digest"); got != digest {
		t.Errorf("the deployed archive is %s, want %s", got, digest)
	}
	if got := r.api(200, "admin", "GET", "/api/portal/audit?addon="+r.name, nil); !strings.Contains(fmt.Sprint(got), "atomicRollback") {
		t.Errorf("the audit log lacks the rollback: %v", got)
	}
}

func TestAtomic_KilledCLI(t *testing.T) {
	h := newHarness(t)
	var outcomes []func() // checked last, so that the server decides all upgrades at once
	kill := func(works, after bool, match func(int, string) bool) (fired bool) {
		r := h.newRevisions(fmt.Sprint("killed-cli-", len(outcomes)))
		r.deploy("add")
		ctx, cancel := context.WithCancel(h.ctx) // canceling sends SIGKILL
		exited := make(chan struct{})
		proxy := h.interceptCLI(match, after, func() {
			cancel()
			<-exited
		})
		result, _ := h.Zae(ctx, r.call(atomicUpgrade(works), "ZAE_URL="+proxy.url)) // the kill is an error
		close(exited)
		cancel()
		outcomes = append(outcomes, func() {
			// A request that was read before the kill may still reach the API.
			if proxy.installed.Load() || r.atomicRequest() != "" {
				r.waitOutcome(works)
			} else if r.wantUntouched(); !proxy.fired.Load() {
				t.Errorf("the upgrade ended without an install:\n%s", result)
			}
		})
		return proxy.fired.Load()
	}
	for _, works := range []bool{false, true} {
		if !allTiers() {
			kill(works, true, func(_ int, request string) bool { return request == "POST /install" })
			continue
		}
		for _, after := range []bool{false, true} {
			at := 1
			for kill(works, after, func(n int, _ string) bool { return n == at }) {
				at++
			}
			t.Logf("works=%t after=%t: killed at each of %d requests", works, after, at-1)
		}
	}
	for _, check := range outcomes {
		check()
	}
}

// The API gets SIGKILL before or after one of its writes: the change, the install, the verdict and, after a rollback,
// the removal of the digest.
func TestAtomic_KilledAPI(t *testing.T) {
	type point struct {
		works, after bool
		write        int
	}
	points := []point{{write: 2}}
	if allTiers() {
		points = nil
		for write := range 4 {
			points = append(points, point{false, false, write}, point{false, true, write})
			if write == 1 || write == 2 {
				points = append(points, point{true, false, write}, point{true, true, write})
			}
		}
	}
	g := &interceptor{}
	h := newHarnessWith(t, options{apiProxy: g.wrap, apiArgs: []string{"--leader-elect=false"}})
	for i, at := range points {
		r := h.newRevisions(fmt.Sprint("killed-api-", i))
		r.deploy("add")
		p := &breakpoint{n: at.write, writes: true, after: at.after, fired: make(chan struct{}), action: func() {
			if err := h.API.Kill(); err != nil {
				t.Error(err)
			}
		}}
		g.set(p)
		done := make(chan stack.Result, 1)
		go func() {
			result, _ := h.Zae(h.ctx, r.call(atomicUpgrade(at.works))) // a failure to start shows as a missing kill
			done <- result
		}()
		select {
		case <-p.fired:
		case result := <-done: // the CLI can see the last write before the kill has finished
			if g.cancel(p) {
				t.Fatalf("%+v: the API was not killed:\n%s", at, result)
			}
			done <- result
			<-p.fired
		}
		wait.For(h, "the API has exited", func() error { return wait.That(!h.API.Running(), "it is running") })
		h.must(h.API.Start(h.ctx))
		result := <-done
		t.Logf("%+v: exit %d", at, result.Exit)
		if result.Exit == 0 && !at.works {
			t.Errorf("%+v: a failed upgrade exited with 0:\n%s", at, result)
		}
		if installed := at.write > 1 || (at.write == 1 && at.after); installed || r.atomicRequest() != "" {
			r.waitOutcome(at.works)
		} else {
			r.wantUntouched()
		}
	}
}
