package portal_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"go.uber.org/goleak"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/wait"
)

// server is the shared API server. Each test gets its own namespace and a portal-api bound to the shipped Role.
var server struct {
	sync.Once
	env     *envtest.Environment
	admin   client.WithWatch
	limited *rest.Config
	mapper  meta.RESTMapper
	err     error
}

const limitedUser = "portal-api"

func TestMain(m *testing.M) {
	flag.Parse()
	ctrllog.SetLogger(logr.Discard())
	code := postgrestest.Run(m)
	if server.env != nil {
		if err := server.env.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, "stop the API server:", err)
			code = max(code, 1)
		}
	}
	if err := goleak.Find(
		goleak.IgnoreTopFunction("k8s.io/klog/v2.(*flushDaemon).run.func1"),
	); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = max(code, 1)
	}
	os.Exit(code)
}

func needServer(t testing.TB) {
	t.Helper()
	clustertest.Need(t)
	server.Do(func() { server.err = startServer() })
	if server.err != nil {
		t.Fatal(server.err)
	}
}

func startServer() error {
	scheme, err := portal.Scheme()
	if err != nil {
		return err
	}
	if err := rbacv1.AddToScheme(scheme); err != nil {
		return err
	}
	env, config, err := clustertest.Start(func(env *envtest.Environment) {
		env.CRDDirectoryPaths, env.ErrorIfCRDPathMissing = []string{"../../deploy/crds", "../../deploy/crds/services"}, true
	})
	server.env = env
	if err != nil {
		return err
	}
	config.QPS, config.Burst = 1000, 1000
	httpClient, err := rest.HTTPClientFor(config)
	if err != nil {
		return err
	}
	if server.mapper, err = apiutil.NewDynamicRESTMapper(config, httpClient); err != nil {
		return err
	}
	if server.admin, err = lenient.NewClient(config, client.Options{Scheme: scheme, Mapper: server.mapper}); err != nil {
		return err
	}
	user, err := server.env.AddUser(envtest.User{Name: limitedUser}, config)
	if err != nil {
		return err
	}
	server.limited = user.Config()
	return nil
}

// shippedRole returns the rules of the Role in deploy/api.yaml.
func shippedRole(t testing.TB) []rbacv1.PolicyRule {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join("..", "..", "deploy", "api.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for document := range strings.SplitSeq(string(raw), "\n---\n") {
		var role rbacv1.Role
		if err := yaml.Unmarshal([]byte(document), &role); err == nil && role.Kind == "Role" {
			return role.Rules
		}
	}
	t.Fatal("deploy/api.yaml has no Role")
	return nil
}

// canary is part of every secret value, and must never appear in a response or the log.
const canary = "c4nary"

type syncBuffer struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (b *syncBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.Write(p)
}

func (b *syncBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.String()
}

// fixture is a running portal-api with an admin token and, optionally, a cluster.
type fixture struct {
	t         *testing.T
	namespace string
	cluster   client.Client // has admin permissions
	inMemory  bool          // the cluster is a memoryCluster
	transport *testTransport
	limited   client.WithWatch // portal-api's client
	db        store.Store
	issuer    *testIssuer
	portal    *portal.Server
	pool      *http.Transport // the connections of do
	url       string
	portalURL string // differs from url if a test targets another server
	token     string
	log       *syncBuffer
	skew      *atomic.Int64 // added to the server's clock
}

// expireCaches advances the server's clock past the lifetime of its cached availability.
func (b *fixture) expireCaches() { b.skew.Add(int64(15 * time.Second)) }

// refusingAddr returns a loopback address that refuses connections. The port is bound, so no other test can take it.
func refusingAddr(t *testing.T) string {
	t.Helper()
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = syscall.Close(fd) })
	bindErr := syscall.Bind(fd, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}})
	bound, err := syscall.Getsockname(fd)
	if err := errors.Join(bindErr, err); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("127.0.0.1:%d", bound.(*syscall.SockaddrInet4).Port)
}

// newFixture starts a portal-api in a new namespace.
func newFixture(t *testing.T, adjust ...func(*portal.Options)) *fixture {
	t.Helper()
	needServer(t)
	b := &fixture{t: t, cluster: server.admin, transport: &testTransport{}}
	namespace := &corev1.Namespace{GenerateName: "portal-"}
	b.must(b.cluster.Create(t.Context(), namespace))
	b.namespace = namespace.Name
	b.setRole(shippedRole(t))
	binding := &rbacv1.RoleBinding{
		Namespace: b.namespace, Name: "portal-api",
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "portal-api"},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: limitedUser}},
	}
	b.must(b.cluster.Create(t.Context(), binding))
	limited := b.clientOver(b.transport)
	b.limited = limited
	// Wait here, or the server would cache a denial for several seconds.
	b.eventually("the RoleBinding takes effect", func() error {
		return limited.List(t.Context(), &v1alpha1.ZaentrumAddonList{}, client.InNamespace(b.namespace))
	})
	b.start(append([]func(*portal.Options){b.withCluster}, adjust...)...)
	b.eventually("the Role takes effect", func() error {
		r := b.do(http.MethodGet, apitype.PathAddonCharts, nil)
		var out apitype.Availability
		if err := json.Unmarshal(r.body, &out); err != nil || r.status != http.StatusOK || !out.Available {
			return errors.New(r.String())
		}
		return nil
	})
	b.transport.takeWrites()
	return b
}

func (b *fixture) withCluster(o *portal.Options) {
	o.Client = b.limited
	o.Namespace = b.namespace
}

func newClusterlessFixture(t *testing.T, adjust ...func(*portal.Options)) *fixture {
	t.Helper()
	b := &fixture{t: t, transport: &testTransport{}}
	b.start(adjust...)
	return b
}

// replica starts another portal-api with the same cluster, database and issuer.
func (b *fixture) replica(adjust ...func(*portal.Options)) *fixture {
	b.t.Helper()
	other := *b
	other.serve(append([]func(*portal.Options){b.withCluster}, adjust...)...)
	return &other
}

func (b *fixture) start(adjust ...func(*portal.Options)) {
	t := b.t
	t.Helper()
	b.log, b.skew = &syncBuffer{}, &atomic.Int64{}
	var err error
	b.db, err = store.Open(t.Context(), b.emptyDatabase())
	b.must(err)
	t.Cleanup(func() {
		if err := b.db.Close(); err != nil {
			t.Error(err)
		}
	})
	b.pool = &http.Transport{}
	t.Cleanup(b.pool.CloseIdleConnections)
	b.issuer = newTestIssuer(t)
	b.token = b.issuer.token(nil)
	b.serve(adjust...)
	t.Cleanup(func() {
		if strings.Contains(b.log.String(), canary) {
			t.Error("a secret value is in the log")
		}
		if strings.Contains(b.log.String(), b.token) {
			t.Error("the token is in the log")
		}
		if t.Failed() {
			t.Logf("the server's log:\n%s", b.log)
		}
	})
}

var migrated struct {
	sync.Once
	file []byte
}

// emptyDatabase returns a new SQLite file. It is a copy, so that the migrations run only once.
func (b *fixture) emptyDatabase() string {
	b.t.Helper()
	path := filepath.Join(b.memoryDir(), "registry.db")
	migrated.Do(func() {
		db, err := store.Open(b.t.Context(), path)
		b.must(err)
		b.must(db.Close())
		migrated.file, err = os.ReadFile(path)
		b.must(err)
	})
	b.must(os.WriteFile(path, migrated.file, 0o600))
	return path
}

// memoryDir returns a temporary directory, in memory if possible, because each audited request syncs the database twice.
func (b *fixture) memoryDir() string {
	b.t.Helper()
	dir, err := os.MkdirTemp("/dev/shm", "zae-portal-test-")
	if err != nil {
		return b.t.TempDir()
	}
	b.t.Cleanup(func() { b.must(os.RemoveAll(dir)) })
	return dir
}

func (b *fixture) serve(adjust ...func(*portal.Options)) {
	t := b.t
	t.Helper()
	var err error
	o := portal.Options{
		Store: b.db, Auth: auth.Config{Issuer: b.issuer.url}, PublicOrigin: "https://media.example.org",
		Timing:           testTiming(),
		RequestTimeout:   longTimeout,
		GenerateKey:      preparedKey,
		PlatformServices: []string{"kafka", "portal-api"},
		Now:              func() time.Time { return time.Now().Add(time.Duration(b.skew.Load())) },
		Log:              slog.New(slog.NewTextHandler(b.log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	}
	for _, f := range adjust {
		f(&o)
	}
	b.portal, err = portal.New(o)
	b.must(err)
	front := httptest.NewUnstartedServer(nil)
	front.Config = b.portal.HTTPServer("")
	front.Start()
	b.url, b.portalURL = front.URL, front.URL
	t.Cleanup(func() {
		front.Close()
		b.portal.Close()
	})
}

// clientOver returns a client with the shipped Role's permissions that uses w.
func (b *fixture) clientOver(w *testTransport) client.WithWatch {
	b.t.Helper()
	scheme, err := portal.Scheme()
	b.must(err)
	c, err := lenient.NewClient(configOver(w), client.Options{Scheme: scheme, Mapper: server.mapper})
	b.must(err)
	return c
}

func configOver(w *testTransport) *rest.Config {
	config := rest.CopyConfig(server.limited)
	config.QPS, config.Burst = 1000, 1000
	config.Wrap(w.wrap)
	return config
}

// run calls Server.Run until the test ends or stop is called.
func (b *fixture) run() (stop func()) { return b.runServer(b.portal) }

func (b *fixture) runServer(p *portal.Server) (stop func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(b.t.Context()))
	done := make(chan error, 1)
	go func() { done <- p.Run(ctx) }()
	var once sync.Once
	stop = func() {
		once.Do(func() {
			cancel()
			select {
			case err := <-done:
				b.must(err)
			case <-time.After(time.Minute):
				b.t.Error("Run did not return")
			}
		})
	}
	b.t.Cleanup(stop)
	return stop
}

func (b *fixture) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// setRole replaces portal-api's permissions.
func (b *fixture) setRole(rules []rbacv1.PolicyRule) {
	b.t.Helper()
	role := &rbacv1.Role{Namespace: b.namespace, Name: "portal-api", Rules: rules}
	err := b.cluster.Update(b.t.Context(), role)
	if err != nil {
		err = b.cluster.Create(b.t.Context(), role)
	}
	b.must(err)
}

type reply struct {
	status int
	header http.Header
	body   []byte
}

func (r reply) String() string { return fmt.Sprintf("%d %s", r.status, r.body) }

// do sends a request as an admin. body is a JSON string, a value to encode, or nil.
func (b *fixture) do(method, path string, body any, edit ...func(*http.Request)) reply {
	b.t.Helper()
	var reader io.Reader
	var sent []byte
	switch body := body.(type) {
	case nil:
	case string:
		sent = []byte(body)
	default:
		raw, err := json.Marshal(body)
		b.must(err)
		sent = raw
	}
	if body != nil {
		reader = bytes.NewReader(sent)
	}
	r, err := http.NewRequestWithContext(b.t.Context(), method, b.url+path, reader)
	b.must(err)
	r.Header.Set("Authorization", "Bearer "+b.token)
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	for _, f := range edit {
		f(r)
	}
	c := &http.Client{Transport: b.pool, Timeout: 2 * longTimeout}
	c.CheckRedirect = func(next *http.Request, _ []*http.Request) error {
		if next.URL.Host != r.URL.Host {
			return http.ErrUseLastResponse
		}
		return nil
	}
	response, err := c.Do(r)
	b.must(err)
	defer func() { _ = response.Body.Close() }()
	raw, err := io.ReadAll(response.Body)
	b.must(err)
	if bytes.Contains(raw, []byte(canary)) {
		b.t.Errorf("a secret value is in the response to %s %s:\n%s", method, path, raw)
	}
	out := reply{response.StatusCode, response.Header, raw}
	b.checkAgainstOpenAPI(r, sent, out)
	return out
}

// expect sends a request, requires the status and decodes the response strictly.
func (b *fixture) expect(method, path string, body any, status int, into any) {
	b.t.Helper()
	r := b.do(method, path, body)
	if r.status != status {
		b.t.Fatalf("%s %s: got %s", method, path, r)
	}
	if got := r.header.Get("Content-Type"); got != "application/json" {
		b.t.Errorf("%s %s: content type %s", method, path, got)
	}
	decoder := json.NewDecoder(bytes.NewReader(r.body))
	decoder.DisallowUnknownFields()
	b.must(decoder.Decode(into))
}

func (b *fixture) expectProblem(r reply, status int, code string) apitype.Problem {
	b.t.Helper()
	var p apitype.Problem
	if err := json.Unmarshal(r.body, &p); err != nil || r.status != status || p.Status != status || p.Code != code ||
		r.header.Get("Content-Type") != apitype.ProblemType || p.Title == "" || p.Detail == "" {
		b.t.Fatalf("want %d %s, got %s", status, code, r)
	}
	return p
}

// expectRejected sends a request that must fail without changing anything.
func (b *fixture) expectRejected(method, path string, body any, status int, code string, edit ...func(*http.Request)) apitype.Problem {
	b.t.Helper()
	before := b.state()
	b.transport.takeWrites()
	p := b.expectProblem(b.do(method, path, body, edit...), status, code)
	if writes := b.transport.takeWrites(); len(writes) > 0 {
		b.t.Errorf("%s %s was refused and wrote %v", method, path, writes)
	}
	if after := b.state(); after != before {
		b.t.Errorf("%s %s was refused and changed something:\n%s\n%s", method, path, before, after)
	}
	return p
}

// state returns a snapshot of the database rows and the versions of all Secrets and addons.
func (b *fixture) state() string {
	b.t.Helper()
	var out strings.Builder
	out.WriteString(b.rows())
	if b.cluster == nil {
		return out.String()
	}
	for _, s := range b.secrets() {
		fmt.Fprintf(&out, "Secret %s %s\n", s.Name, s.ResourceVersion)
	}
	var list v1alpha1.ZaentrumAddonList
	b.must(b.cluster.List(b.t.Context(), &list, client.InNamespace(b.namespace)))
	for _, a := range list.Items {
		fmt.Fprintf(&out, "ZaentrumAddon %s %s\n", a.Name, a.ResourceVersion)
	}
	return out.String()
}

func (b *fixture) rows() string {
	b.t.Helper()
	ctx := b.t.Context()
	addons, err1 := b.db.Addons(ctx)
	apps, err2 := b.db.Apps(ctx)
	tiles, err3 := b.db.Tiles(ctx)
	slots, err4 := b.db.Slots(ctx)
	b.must(errors.Join(err1, err2, err3, err4))
	return fmt.Sprintf("%+v\n%+v\n%+v\n%+v\n", addons, apps, tiles, slots)
}

func (b *fixture) secrets() []corev1.Secret {
	b.t.Helper()
	var list corev1.SecretList
	b.must(b.cluster.List(b.t.Context(), &list, client.InNamespace(b.namespace)))
	return list.Items
}

func (b *fixture) addon(name string) *v1alpha1.ZaentrumAddon {
	b.t.Helper()
	a := &v1alpha1.ZaentrumAddon{}
	b.must(b.cluster.Get(b.t.Context(), client.ObjectKey{Namespace: b.namespace, Name: name}, a))
	return a
}

// createAddon creates an addon directly in the cluster, as a GitOps tool would.
func (b *fixture) createAddon(name string, spec v1alpha1.ZaentrumAddonSpec) *v1alpha1.ZaentrumAddon {
	b.t.Helper()
	a := &v1alpha1.ZaentrumAddon{Namespace: b.namespace, Name: name, Spec: spec}
	b.must(b.cluster.Create(b.t.Context(), a))
	return a
}

// setStatus writes a status as the operator would.
func (b *fixture) setStatus(name string, change func(*v1alpha1.ZaentrumAddon)) *v1alpha1.ZaentrumAddon {
	b.t.Helper()
	for range 10 {
		a := b.addon(name)
		change(a)
		if err := b.cluster.Status().Update(b.t.Context(), a); err == nil {
			return a
		}
	}
	b.t.Fatalf("the status of %s cannot be written", name)
	return nil
}

// planned sets the status of an addon with a current, unblocked plan.
func planned(a *v1alpha1.ZaentrumAddon) {
	a.Status.ObservedGeneration = a.Generation
	a.Status.Phase = v1alpha1.PhasePlanned
	a.Status.Plan = &v1alpha1.Plan{Chart: v1alpha1.PlanChart{
		Name: a.Name, Version: "1.2.0", Digest: "sha256:" + strings.Repeat("a", 64),
		Annotations: map[string]string{v1alpha1.ChartAnnotationPrimary: a.Name, v1alpha1.ChartAnnotationTitle: "Example"},
	}}
}

// running sets the status of a Ready addon.
func running(a *v1alpha1.ZaentrumAddon) {
	planned(a)
	a.Status.Phase = v1alpha1.PhaseReady
	a.Status.LastAppliedChart = &v1alpha1.AppliedChart{Ref: a.Spec.Chart.Ref, Version: a.Spec.Chart.Version, Digest: a.Status.Plan.Chart.Digest}
	a.Status.Components = []v1alpha1.Component{{Name: a.Name, Kind: "Deployment", Ready: 1, Desired: 1}}
}

// eventually is wait.For with a description in front of the error.
func (b *fixture) eventually(what string, check func() error) {
	b.t.Helper()
	wait.For(b.t, func() error {
		if err := check(); err != nil {
			return fmt.Errorf("%s: %w", what, err)
		}
		return nil
	})
}

const (
	exampleRef = "oci://charts.example.org/charts/example"
	digestA    = "sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
	digestB    = "sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
)

var valuesSecretName = regexp.MustCompile(`^zaentrum-addon-example-values-[a-z0-9]{10}$`)

func exampleChart() v1alpha1.ChartSource {
	return v1alpha1.ChartSource{Ref: exampleRef, Version: "1.2.0"}
}

func chartPath(name string) string { return apitype.PathAddonCharts + "/" + name }

func secretEntry(secret, key, path string) v1alpha1.ValuesSource {
	return v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: secret, ValuesKey: key, TargetPath: path}
}
