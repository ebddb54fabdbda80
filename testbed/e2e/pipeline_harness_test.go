package e2e

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// pipeline is a copy of examples/pipeline. Its script has only a token for its addon, as in the guide.
type pipeline struct{ *shell }

func newPipeline(h *harness) pipeline {
	h.Helper()
	h.login()
	p := pipeline{newShell(h)}
	h.must(os.CopyFS(p.dir, os.DirFS(filepath.Join(testbed.Root(), "examples", "pipeline"))))
	token := strings.TrimSpace(h.zae(0, "token", "create", "shop-ci", "--addon", "shop").Stdout)
	home := h.TempDir()
	p.export("HOME="+home, "XDG_CONFIG_HOME="+home, "ZAE_URL="+h.URL, "ZAE_TOKEN="+token, "IMAGE_TAG=1.0.0")
	return p
}

func (p pipeline) export(variables ...string) { p.env = append(p.env, variables...) }

// start runs the script without a terminal. finish waits for it, and checks its exit status.
func (p pipeline) start(args ...string) (_ *os.Process, finish func(exit int) stack.Result) {
	p.Helper()
	var stdout, stderr strings.Builder
	// A parallel test's fork can hold the copy open for writing, which would fail a direct exec.
	cmd := exec.CommandContext(p.ctx, "sh", append([]string{p.path("pipeline.sh")}, args...)...)
	cmd.Env = p.env
	cmd.Stdout = &stdout
	cmd.Stderr = &stderr
	p.must(cmd.Start())
	return cmd.Process, func(exit int) stack.Result {
		p.Helper()
		_ = cmd.Wait() // ProcessState has the result
		r := stack.Result{Args: args, Stdout: stdout.String(), Stderr: stderr.String(), Exit: cmd.ProcessState.ExitCode()}
		p.record(r.Stdout, r.Stderr)
		p.Log(r)
		if r.Exit != exit {
			p.Fatalf("exit %d, want %d", r.Exit, exit)
		}
		return r
	}
}

func (p pipeline) script(exit int, args ...string) stack.Result {
	p.Helper()
	_, finish := p.start(args...)
	return finish(exit)
}

// objects returns the identity and content of the chart's objects, by KIND/NAME.
func (p pipeline) objects() map[string]string {
	p.Helper()
	objects := map[string]string{}
	for _, object := range p.list("ConfigMap,Deployment,Job,Secret,Service", "zaentrum.io/addon=shop") {
		if !strings.Contains(object, "/zaentrum-addon-") {
			objects[object] = p.get(object, ".metadata.uid} {.metadata.generation} {.metadata.labels} {.spec} {.data")
		}
	}
	for _, object := range p.list("CronJob", "zaentrum.io/addon=shop") { // each migration suspends it, which raises its generation
		objects[object] = p.get(object, ".metadata.uid} {.metadata.labels} {.spec.schedule} {.spec.jobTemplate")
	}
	return objects
}

var commentedObject = regexp.MustCompile(`(?m)^@@ \w+ (\S+) @@$`)

// deploy checks that the comment lists exactly the objects in want, which is sorted, and that the deploy then changes
// exactly those. Both must print each pattern.
func (p pipeline) deploy(want string, patterns ...string) stack.Result {
	p.Helper()
	before := p.objects()
	comment := p.script(0, "comment").Stdout
	var listed, changed []string
	for _, match := range commentedObject.FindAllStringSubmatch(comment, -1) {
		listed = append(listed, match[1])
	}
	slices.Sort(listed)
	r := p.script(0, "deploy")
	after := p.objects()
	all := maps.Clone(before)
	maps.Copy(all, after)
	for _, object := range slices.Sorted(maps.Keys(all)) {
		if before[object] != after[object] {
			changed = append(changed, object)
		}
	}
	if !slices.Equal(listed, changed) || strings.Join(changed, " ") != want {
		p.Errorf("the comment lists %v, and the deploy changed %v; want %s", listed, changed, want)
	}
	p.checkOutput(stack.Result{Stdout: comment}, patterns...)
	p.checkOutput(r, patterns...)
	return r
}

// wantTag checks the deployed image, and that the addon is not left suspended.
func (p pipeline) wantTag(tag string) {
	p.Helper()
	if got := p.get("deploy/shop", ".spec.template.spec.containers[0].image"); got != "ghcr.io/example/shop:"+tag {
		p.Errorf("the deployed image is %s, want the tag %s", got, tag)
	}
	if p.get("zaddon/shop", ".spec.suspend") == "true" {
		p.Error("the addon is suspended")
	}
}

// waitAnonymous waits for the proxy's response to a request without credentials.
func (p pipeline) waitAnonymous(status int) {
	p.Helper()
	wait.For(p, "the proxy has the route", func() error { return wait.Equal(p.anonymousStatus("shop"), status) })
}

// useIngress sends the script's requests through a handler in front of the API.
func (p pipeline) useIngress(handle func(w http.ResponseWriter, r *http.Request, api http.Handler)) {
	target, err := url.Parse(p.URL)
	p.must(err)
	api := httputil.NewSingleHostReverseProxy(target)
	ingress := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { handle(w, r, api) }))
	p.Cleanup(ingress.Close)
	p.export("ZAE_URL=" + ingress.URL)
}

// killDeploy kills a deploy that has stored its change, but not installed it.
func (p pipeline) killDeploy() {
	p.Helper()
	running := make(chan *os.Process, 1)
	p.useIngress(func(w http.ResponseWriter, r *http.Request, api http.Handler) {
		if strings.HasSuffix(r.URL.Path, "/install") {
			_ = (<-running).Kill() // finish checks the result
			return
		}
		api.ServeHTTP(w, r)
	})
	process, finish := p.start("deploy")
	running <- process
	finish(-1)
	p.export("ZAE_URL=" + p.URL)
}

// gateMigration makes the migration select a label of the nodes, so that failMigration can hold its pod.
func (p pipeline) gateMigration() {
	p.Helper()
	p.editFile(p.path("chart/templates/migrate.yaml"), `restartPolicy: Never`, "$0\n      nodeSelector: {"+p.Namespace+": open}")
	p.kubectl("label", "nodes", "--all", p.Namespace+"=open")
}

// failMigration fails the one run that trigger starts, for a reason outside the chart.
func (p pipeline) failMigration(trigger func()) {
	p.Helper()
	p.kubectl("label", "nodes", "--all", p.Namespace+"-")
	trigger()
	var pod string
	wait.For(p, "the migration's pod is pending", func() error {
		for _, pod = range p.list("pod", "job-name=shop-migrate") {
			if p.get(pod, ".status.phase") == "Pending" {
				return nil
			}
		}
		return wait.That(false, "there is none")
	})
	p.kubectl("annotate", pod, "testbed.zaentrum.io/fault=fail")
	p.kubectl("label", "nodes", "--all", p.Namespace+"=open")
}
