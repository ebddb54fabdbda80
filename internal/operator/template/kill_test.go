package template

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/rest"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

const processEnv = "ZAE_TEST_TEMPLATE_CONTROLLER"

// processConfig configures the test binary to run as a controller.
type processConfig struct {
	Host, User, Namespace string
	TLS                   rest.TLSClientConfig
	KillAfter             int64 // successful writes; 0 means never
	Webhook               bool
}

// serveController runs the controller until stdin is closed, if the process was started by spawn. It prints each request.
func serveController() {
	var c processConfig
	if json.Unmarshal([]byte(os.Getenv(processEnv)), &c) != nil {
		return
	}
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	config := &rest.Config{Host: c.Host, TLSClientConfig: c.TLS, Impersonate: rest.ImpersonationConfig{UserName: c.User}}
	var writes atomic.Int64
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			fmt.Println(r.Method, r.URL.RequestURI())
			resp, err := next.RoundTrip(r)
			write := r.Method == http.MethodDelete || (r.Method == http.MethodPatch && !r.URL.Query().Has("dryRun"))
			if write && err == nil && resp.StatusCode < 300 && writes.Add(1) == c.KillAfter {
				self, _ := os.FindProcess(os.Getpid())
				_ = self.Kill()
			}
			return resp, err
		})
	})
	webhook, err := new(net.ListenConfig).Listen(context.Background(), "tcp", "127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	pool, err := worker.NewPool(worker.Options{Max: 2, Limits: template.DefaultLimits.Worker()})
	if err == nil {
		o := Options{
			Config: config, MetricsAddr: "0", ProbeAddr: "0",
			Namespace: c.Namespace, Renderer: template.Renderer{Workers: pool}, Telemetry: telemetry.NewTemplates(nil, nil),
		}
		if c.Webhook {
			o.Webhook, o.WebhookURL = webhook, &url.URL{Scheme: "https", Host: webhook.Addr().String()}
		}
		err = Run(context.Background(), o)
	}
	panic(err)
}

// spawn starts a controller process. It is stopped when the test ends.
func (f *fixture) spawn(killAfter int64) (cmd *exec.Cmd, exited <-chan struct{}) {
	c := f.options.Config
	config, err := json.Marshal(processConfig{c.Host, c.Impersonate.UserName, f.ns, c.TLSClientConfig, killAfter, f.spawnWebhook})
	f.must(err)
	cmd = exec.CommandContext(f.Context(), os.Args[0])
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), processEnv+"="+string(config)), &f.requests, os.Stderr
	_, err = cmd.StdinPipe()
	f.must(cmp.Or(err, cmd.Start()))
	done := make(chan struct{})
	go func() {
		_ = cmd.Wait()
		close(done)
	}()
	f.Cleanup(func() { <-done })
	return cmd, done
}

func envInt(name string, fallback int) int {
	n, _ := strconv.Atoi(os.Getenv(name))
	return cmp.Or(n, fallback)
}

func TestKills_HoldTheRestOfAnApprovedDeletion(t *testing.T) {
	f, _ := newDataFixture(t)
	stop := f.start()
	names := numbered("v", 12)
	f.template("x", pvcs)
	f.instance("x", literal(names...))
	f.await("x", "Ready")
	f.instance("x", literal(names[0]))
	held := f.await("x", "deleting 11 objects needs approval").HeldPrune
	stop()
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	_, exited := f.spawn(6)
	select {
	case <-exited:
	case <-time.After(2 * time.Minute):
		t.Fatal("the controller did not act on the approval")
	}

	rest := f.alive(pvcKind)
	if len(rest) == 1 || len(rest) == len(names) {
		t.Fatalf("the kill did not interrupt the deletion: %v remain", rest)
	}
	f.start()
	held = f.await("x", "deleting "+countObjects(len(rest)-1)+" needs approval").HeldPrune
	f.equal(f.alive(pvcKind), rest)
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	f.awaitAlive(pvcKind, names[:1])
}

// Each round changes the tenants and kills the controller after a random write, so the next round starts from
// unfinished work that may no longer be desired.
func TestKills_LeaveNothingLostOrStuck(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.template("child", `{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .instance.name }} }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ .instance.name }}, annotations: {templates.zaentrum.io/deletion-policy: Orphan}}, data: {k: dg==}}`)
	f.template("parent", `{{ range .parameters.names }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ . }} }, spec: {templateRef: {name: child}}}
{{ end }}`)
	seed := envInt("SEED", 1)
	t.Logf("SEED=%d", seed)
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	pool, tenants, secrets := numbered("t", 6), []string(nil), map[string]types.UID{}
	change := func() {
		random.Shuffle(len(pool), reflect.Swapper(pool))
		tenants = slices.Sorted(slices.Values(pool[:3]))
		f.instance("parent", literal(tenants...))
	}
	converged := func() bool {
		// Unfinished rounds can leave enough obsolete children to engage the brake.
		if digest, held := f.field(instanceKind, "parent", "status", "heldPrune", "digest").(string); held {
			f.annotate(instanceKind, "parent", templatesv1.AnnotationApprovePrune, digest)
		}
		return !slices.ContainsFunc([]schema.GroupVersionKind{instanceKind, configMapKind, secretKind}, func(kind schema.GroupVersionKind) bool {
			return !slices.Equal(f.owned(kind), tenants)
		})
	}
	checkSecrets := func() {
		for name, uid := range secrets {
			f.equal(f.field(secretKind, name, "metadata", "uid"), uid)
		}
		for _, u := range f.list(secretKind) {
			secrets[u.GetName()] = u.GetUID()
		}
	}
	killPoints := rand.New(rand.NewPCG(uint64(seed), 1))
	for range envInt("KILLS", tier.Pick(3, 100)) {
		change()
		cmd, exited := f.spawn(1 + killPoints.Int64N(20))
		wait.For(f, func() error {
			if converged() {
				change()
			}
			return wait.Equal("the controller exited", async.IsClosed(exited), true)
		})
		f.equal(cmd.ProcessState, "signal: killed")
		checkSecrets()
	}

	f.start()
	wait.For(f, func() error { return wait.Equal("converged", converged(), true) })
	for _, name := range append(tenants, "parent") {
		f.await(name, "Ready")
	}
	f.must(f.delete(instanceKind, "parent"))
	f.awaitGone(instanceKind, "parent")
	tenants = nil
	f.equal(converged(), true)
	f.equal(len(f.list(configMapKind)), 0)
	checkSecrets()
}
