package capability

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"zaentrum.io/zae/internal/chart"
	chartregistry "zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	waitTimeout = 2 * time.Minute
	auditPolicy = `{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["ResponseComplete"],
		"rules": [{"level": "Metadata", "verbs": ["create", "update", "patch", "delete", "deletecollection"]}]}`
)

var auditLog string

func TestMain(m *testing.M) {
	ctrllog.SetLogger(logr.Discard())
	dir, err := os.MkdirTemp("", "capability")
	if err != nil {
		log.Fatal(err)
	}
	auditLog = filepath.Join(dir, "audit.log")
	policy := filepath.Join(dir, "policy.json")
	if err := os.WriteFile(policy, []byte(auditPolicy), 0o600); err != nil {
		log.Fatal(err)
	}
	code := clustertest.Run(m, func(env *envtest.Environment) {
		env.ControlPlane.GetAPIServer().Configure().Set("audit-policy-file", policy).Set("audit-log-path", auditLog)
	})
	_ = os.RemoveAll(dir)
	os.Exit(code)
}

// fixture is a Manager for a capability with its own name, namespace and API group, so tests can share a server.
type fixture struct {
	testing.TB

	config   *rest.Config
	admin    *cluster
	registry *charttest.Registry
	opts     Options
	d        *Descriptor
	m        *Manager
	stop     func()
	// intercept can fail the requests of the next Manager.
	intercept func(*http.Request) error
	inUse     atomic.Bool
	requests  atomic.Int64
	changed   chan struct{}

	mu     sync.Mutex
	events []string
}

func newFixture(tb testing.TB) *fixture {
	tb.Helper()
	f := connect(tb, clustertest.Config(tb))
	f.opts.Catalog = &Catalog{Capabilities: []Descriptor{f.newDescriptor()}}
	f.d = &f.opts.Catalog.Capabilities[0]
	upstreamtest.FakeRollouts(tb, f.config, f.d.ID)
	return f
}

func connect(tb testing.TB, config *rest.Config) *fixture {
	tb.Helper()
	f := &fixture{TB: tb, config: config, registry: charttest.Serve(tb), changed: make(chan struct{}, 1), stop: func() {}}
	var err error
	f.admin, err = newCluster(config, helmrelease.DefaultMarks())
	f.check(err)
	f.opts = Options{
		RetryInterval:    100 * time.Millisecond,
		InUse:            func(_ context.Context, id string) (bool, error) { return id == f.d.ID && f.inUse.Load(), nil },
		OnChange:         func(string) { f.notify() },
		OnWorkloadChange: func(types.NamespacedName) { f.notify() },
		OnEvent: func(e Event) {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.events = append(f.events, e.Reason)
		},
	}
	f.allowRegistry(f.registry.Host)
	return f
}

func (f *fixture) allowRegistry(host string) {
	fetcher, err := chartregistry.NewFetcher(chartregistry.FetcherOptions{AllowLoopback: []string{host}, Timeout: waitTimeout})
	f.check(err)
	f.Cleanup(func() { _ = fetcher.Close() })
	f.opts.Fetcher = fetcher
}

func (f *fixture) notify() {
	select {
	case f.changed <- struct{}{}:
	default:
	}
}

func (f *fixture) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) namespace() string { return clustertest.Namespace(f, f.admin.kube) }

func (f *fixture) newDescriptor() Descriptor {
	id := f.namespace()
	crds := []string{"widgets." + id + ".example", "gadgets." + id + ".example"}
	ref, version := f.registry.Push(f.chartDir(id, "1.0.0", nil))
	return Descriptor{
		ID: id, Release: types.NamespacedName{Namespace: id, Name: "operator"}, CRDs: crds, CRDsRequired: crds,
		Chart:    Chart{Ref: ref, Name: id, Version: version},
		Identity: Identity{Labels: []labels.Set{{"app.kubernetes.io/name": id}}, Images: []string{"registry.example/acme/" + id}},
	}
}

// chartDir writes a stand-in operator chart, with extra or replaced files.
func (f *fixture) chartDir(name, version string, extra map[string]string) string {
	template, err := os.ReadFile(upstreamtest.ChartDir(f, "operator.yaml"))
	f.check(err)
	dir := f.TempDir()
	for file, content := range labels.Merge(map[string]string{
		"Chart.yaml":              fmt.Sprintf("{apiVersion: v2, name: %s, version: %s}", name, version),
		"values.yaml":             fmt.Sprintf("standIn: {version: v1, crds: {widgets.%s.example: Widget, gadgets.%[1]s.example: Gadget}}", name),
		"templates/operator.yaml": string(template),
	}, extra) {
		f.check(os.MkdirAll(filepath.Dir(filepath.Join(dir, file)), 0o750))
		f.check(os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600))
	}
	return dir
}

// pin stops the Manager, and publishes and pins another version of the chart.
func (f *fixture) pin(version string, extra map[string]string) {
	f.stop()
	_, f.d.Chart.Version = f.registry.Push(f.chartDir(f.d.ID, version, extra))
}

type roundTripperFunc func(*http.Request) (*http.Response, error)

func (f roundTripperFunc) RoundTrip(req *http.Request) (*http.Response, error) { return f(req) }

// start starts a new Manager, replacing the previous one.
func (f *fixture) start() {
	f.stop()
	intercept := f.intercept
	f.opts.Config = rest.CopyConfig(f.config)
	f.opts.Config.UserAgent = f.d.ID
	f.opts.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripperFunc(func(req *http.Request) (*http.Response, error) {
			f.requests.Add(1)
			if intercept != nil {
				if err := intercept(req); err != nil {
					return nil, err
				}
			}
			return next.RoundTrip(req)
		})
	})
	m, err := NewManager(f.opts)
	f.check(err)
	ctx, cancel := context.WithCancel(f.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = m.Start(ctx) })
	f.m, f.stop = m, func() { cancel(); running.Wait() }
	f.Cleanup(f.stop)
}

// until retries only on a change notification, so a missing notification fails the test.
func (f *fixture) until(condition func() (done bool, state any)) {
	f.Helper()
	timeout := time.After(waitTimeout)
	for {
		done, state := condition()
		if done {
			return
		}
		select {
		case <-f.changed:
		case <-timeout:
			f.Fatalf("timed out at %+v", state)
		}
	}
}

func (f *fixture) ensureUntil(condition func(Status) bool) (s Status) {
	f.Helper()
	f.until(func() (bool, any) {
		var err error
		s, err = f.m.Ensure(f.Context(), f.d.ID)
		f.check(err)
		return condition(s), s
	})
	return s
}

func (f *fixture) ensure(reason string) Status {
	f.Helper()
	return f.ensureUntil(func(s Status) bool { return s.Reason == reason })
}

func (f *fixture) atPin(s Status) bool {
	return s.Ready && s.InstalledChartVersion == f.d.Chart.Version
}

func (f *fixture) install() {
	f.Helper()
	f.start()
	f.ensureUntil(f.atPin)
}

func (f *fixture) release() (result ReleaseResult) {
	f.Helper()
	f.until(func() (bool, any) {
		var err error
		result, err = f.m.Release(f.Context(), f.d.ID)
		f.check(err)
		return result.Done, result
	})
	return result
}

// accessReviewPath receives POST requests that change nothing.
const accessReviewPath = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"

// crash runs step on a Manager that loses the API server after a number of writes. It reports whether that happened
// before step was done.
func (f *fixture) crash(writes int64, step func() (done bool)) bool {
	f.Helper()
	var attempted atomic.Int64
	f.intercept = func(req *http.Request) error {
		if req.Method != http.MethodGet && req.URL.Path != accessReviewPath && attempted.Add(1) > writes {
			f.notify()
			return errors.New("crashed")
		}
		return nil
	}
	f.start()
	f.until(func() (bool, any) { return attempted.Load() > writes || step(), attempted.Load() })
	f.stop()
	f.intercept = nil
	return attempted.Load() > writes
}

func (f *fixture) ensureStep() bool {
	s, _ := f.m.Ensure(f.Context(), f.d.ID)
	return f.atPin(s)
}

func (f *fixture) releaseStep() bool {
	result, _ := f.m.Release(f.Context(), f.d.ID)
	return result.Done
}

// expect checks the provenance that Scan reports.
func (f *fixture) expect(d *Descriptor, want Provenance) Status {
	f.Helper()
	config := rest.CopyConfig(f.config)
	config.UserAgent = f.d.ID
	statuses, err := Scan(f.Context(), config, &Catalog{Capabilities: []Descriptor{*d}}, helmrelease.DefaultMarks())
	f.check(err)
	if statuses[0].Provenance != want {
		f.Fatalf("got %+v, want %s", statuses[0], want)
	}
	return statuses[0]
}

func (f *fixture) expectOnce(reasons ...string) {
	f.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, reason := range reasons {
		if len(filter(f.events, func(r string) bool { return r == reason })) != 1 {
			f.Errorf("got events %v, want one %s", f.events, reason)
		}
	}
}

func (f *fixture) expectContains(got, want string) {
	f.Helper()
	if !strings.Contains(got, want) {
		f.Errorf("%q does not contain %q", got, want)
	}
}

// writes returns the writes by this fixture's Managers and scans, from the API server's audit log.
func (f *fixture) writes() (writes []string) {
	data, err := os.ReadFile(auditLog)
	f.check(err)
	for line := range bytes.Lines(data) {
		var event struct{ Verb, RequestURI string }
		fromManager := bytes.Contains(line, []byte(`"userAgent":"`+f.d.ID))
		if fromManager && json.Unmarshal(line, &event) == nil && event.RequestURI != accessReviewPath {
			writes = append(writes, event.Verb+" "+event.RequestURI)
		}
	}
	return writes
}

func (f *fixture) records() []corev1.Secret {
	var list corev1.SecretList
	f.check(f.admin.kube.List(f.Context(), &list, client.InNamespace(f.d.Release.Namespace), client.MatchingLabels{"owner": "helm"}))
	return list.Items
}

func (f *fixture) create(o client.Object) { f.Helper(); f.check(f.admin.kube.Create(f.Context(), o)) }
func (f *fixture) delete(o client.Object) { f.Helper(); f.check(f.admin.kube.Delete(f.Context(), o)) }

func (f *fixture) patch(o client.Object, patch string) {
	f.Helper()
	f.check(f.admin.kube.Patch(f.Context(), o, client.RawPatch(types.MergePatchType, []byte(patch))))
}

// exists reads o and reports whether it exists and is not being deleted.
func (f *fixture) exists(o client.Object) bool {
	err := f.admin.kube.Get(f.Context(), client.ObjectKeyFromObject(o), o)
	f.check(client.IgnoreNotFound(err))
	return err == nil && o.GetDeletionTimestamp() == nil
}

func (f *fixture) kind(kind string) schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: f.d.ID + ".example", Version: "v1", Kind: kind}
}

func (f *fixture) createCRDs(kinds ...string) {
	for _, kind := range kinds {
		crd := upstreamtest.Schemaless(f.kind(kind))
		crd.Labels = map[string]string{"zaentrum.io/stand-in": "true"}
		f.create(crd)
	}
}

func (f *fixture) createWidget(change func(metav1.Object)) *unstructured.Unstructured {
	widget := &unstructured.Unstructured{}
	widget.SetGroupVersionKind(f.kind("Widget"))
	widget.SetNamespace(f.d.ID)
	widget.SetName("data")
	change(widget)
	// Discovery can lag behind the Established condition.
	wait.For(f, func() error { return f.admin.kube.Create(f.Context(), widget) })
	return widget
}

func deployment(namespace, name, app, image string) *appsv1.Deployment {
	set := map[string]string{"app.kubernetes.io/name": app, "control-plane": "controller-manager"}
	return &appsv1.Deployment{
		Namespace: namespace, Name: name,
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: set},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: set},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: image}}},
			},
		},
	}
}

// controller returns a Deployment with the capability's labels. The release's own is named operator.
func (f *fixture) controller(name string) *appsv1.Deployment {
	return deployment(f.d.ID, name, f.d.ID, "custom")
}

func (f *fixture) helm(args ...string) string {
	f.Helper()
	return upstreamtest.Helm(f, f.config, slices.Concat([]string{"--namespace", f.d.Release.Namespace}, args)...)
}

// installForeign installs a chart as the user: with the helm command in the slow tier, otherwise with Helm's library.
func (f *fixture) installForeign(chartName, namespace, name string) {
	dir := f.chartDir(chartName, "0.9.0", nil)
	if tier.All() && os.Getenv("ZAE_HELM") != "" {
		upstreamtest.Helm(f, f.config, "install", name, dir, "--namespace", namespace, "--disable-openapi-validation")
		return
	}
	archive, err := chart.ReadLocal(dir)
	f.check(err)
	other := helmrelease.New(f.config, f.admin.kube, helmrelease.Marks{Manager: "other", Prefix: "other.example"})
	f.check(other.Apply(f.Context(), helmrelease.Spec{Release: types.NamespacedName{Namespace: namespace, Name: name}, Archive: archive}))
}
