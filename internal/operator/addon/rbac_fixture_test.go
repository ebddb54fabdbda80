package addon_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	chartregistry "zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/wait"
)

// beforeDenialExpires is shorter than the TTL of an RBAC denial. An operator that recovers within it has rechecked the
// permission.
const beforeDenialExpires = 90 * time.Second

type granted struct{ verb, resource string }

func (g granted) String() string { return g.verb + " " + g.resource }

// inFile returns the objects of one kind from a file in deploy/.
func inFile[T any](t *testing.T, file, kind string) []T {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "..", "deploy", file))
	if err != nil {
		t.Fatal(err)
	}
	var out []T
	for doc := range bytes.SplitSeq(text, []byte("\n---\n")) {
		var head metav1.TypeMeta
		if err := yaml.Unmarshal(doc, &head); err != nil {
			t.Fatal(err)
		}
		if head.Kind != kind {
			continue
		}
		var object T
		if err := yaml.UnmarshalStrict(doc, &object); err != nil {
			t.Fatal(err)
		}
		out = append(out, object)
	}
	if len(out) == 0 {
		t.Fatalf("%s has no %s", file, kind)
	}
	return out
}

// permissionsOf expands rules into single permissions.
func permissionsOf(rules []rbacv1.PolicyRule) []granted {
	var out []granted
	for _, rule := range rules {
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				for _, verb := range rule.Verbs {
					out = append(out, granted{verb, apply.ResourceName(group, resource)})
				}
			}
		}
	}
	return out
}

// without removes one permission from rules.
func withoutOwner(rules []rbacv1.PolicyRule, less granted) []rbacv1.PolicyRule {
	var out []rbacv1.PolicyRule
	for _, rule := range rules {
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				one := rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{resource}, ResourceNames: rule.ResourceNames}
				for _, verb := range rule.Verbs {
					if (granted{verb, apply.ResourceName(group, resource)}) != less {
						one.Verbs = append(one.Verbs, verb)
					}
				}
				if len(one.Verbs) > 0 {
					out = append(out, one)
				}
			}
		}
	}
	return out
}

// serviceAccount creates a service account and returns its client config.
func (c *rbacSuite) serviceAccount(h *fixture) *rest.Config {
	h.Helper()
	account := &corev1.ServiceAccount{Namespace: h.namespace, Name: "zae-operator"}
	h.must(h.Create(h.Context(), account))
	token := &authenticationv1.TokenRequest{}
	h.must(h.SubResource("token").Create(h.Context(), account, token))
	config := rest.AnonymousClientConfig(c.config)
	config.BearerToken = token.Status.Token
	return config
}

// requests is a transport that records requests and RBAC denials, except for access reviews.
type requests struct {
	next http.RoundTripper
	// lists simulates an API server without streaming lists.
	lists bool

	mu        sync.Mutex
	requested []string // "GET /api/v1/…?…"
	denied    []apply.Permission
}

func (r *requests) RoundTrip(req *http.Request) (*http.Response, error) {
	if r.lists && req.URL.Query().Has("sendInitialEvents") {
		return noStream(req), nil
	}
	resp, err := r.next.RoundTrip(req)
	if err != nil || strings.HasSuffix(req.URL.Path, "/selfsubjectaccessreviews") {
		return resp, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.requested = append(r.requested, req.Method+" "+req.URL.RequestURI())
	if resp.StatusCode != http.StatusForbidden {
		return resp, nil
	}
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return nil, err
	}
	_ = resp.Body.Close()
	resp.Body = io.NopCloser(bytes.NewReader(body))
	if response, _, err := clientgoscheme.Codecs.UniversalDeserializer().Decode(body, nil, nil); err == nil {
		if status, ok := response.(*metav1.Status); ok {
			if permission, ok := apply.MissingPermission(apierrors.FromObject(status)); ok {
				r.denied = append(r.denied, permission)
			}
		}
	}
	return resp, nil
}

// all returns the requests so far, and whether any was denied.
func (r *requests) all() (requested []string, denied bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.requested), len(r.denied) > 0
}

// noStream is the response of an API server without streaming lists.
func noStream(req *http.Request) *http.Response {
	status := apierrors.NewInvalid(metav1.SchemeGroupVersion.WithKind("ListOptions").GroupKind(), "", field.ErrorList{
		field.Forbidden(field.NewPath("sendInitialEvents"), "sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled"),
	}).Status()
	status.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
	body, err := json.Marshal(status)
	if err != nil {
		panic(err)
	}
	return &http.Response{
		StatusCode: http.StatusUnprocessableEntity, Request: req, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: http.Header{"Content-Type": []string{"application/json"}}, Body: io.NopCloser(bytes.NewReader(body)),
	}
}

// wasDenied reports whether a real request, not just an access review, was denied for lack of g.
func (r *requests) wasDenied(g granted) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.denied, func(permission apply.Permission) bool {
		return permission.Verb == g.verb && (permission.Resource == g.resource ||
			(permission.Resource == apply.OwnerFinalizers && strings.HasSuffix(g.resource, "/finalizers")))
	})
}

// rbacFixture is a fixture whose operator serves probes and has its requests recorded.
type rbacFixture struct {
	*fixture
	requests *requests
	probes   atomic.Pointer[string] // address
}

// rbacSuite holds what the operators of one test share.
type rbacSuite struct {
	config   *rest.Config // admin credentials
	registry *charttest.Registry
	fetcher  *chartregistry.Fetcher
}

func newRBACSuite(t *testing.T, config *rest.Config) *rbacSuite {
	t.Helper()
	c := &rbacSuite{config: config, registry: charttest.Serve(t)}
	for _, dir := range []string{"example/1.2.0", "tiny"} {
		c.registry.Push(filepath.Join("..", "..", "..", "examples", dir))
	}
	c.registry.Push(tinyExample(t))
	var err error
	if c.fetcher, err = chartregistry.NewFetcher(chartregistry.FetcherOptions{CacheDir: t.TempDir(), AllowLoopback: []string{c.registry.Host}}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.fetcher.Close(); err != nil {
			t.Error(err)
		}
	})
	return c
}

// tinyExample returns the chart tiny under the name example. A change to a chart of another name would keep the PVCs.
func tinyExample(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	const metadata = `{apiVersion: v2, name: example, version: 2.0.0, appVersion: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: tiny}}`
	copied := os.CopyFS(dir, os.DirFS("../../../examples/tiny"))
	if err := errors.Join(copied, os.WriteFile(filepath.Join(dir, "Chart.yaml"), []byte(metadata), 0o600)); err != nil {
		t.Fatal(err)
	}
	return dir
}

func (c *rbacSuite) newFixture(t *testing.T) *fixture {
	t.Helper()
	admin, err := client.New(c.config, client.Options{Scheme: operator.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	h := &fixture{T: t, Client: admin, registry: c.registry, log: &lockedBuffer{}, clock: &clock{}}
	ns := &corev1.Namespace{GenerateName: "rights-"}
	h.must(admin.Create(t.Context(), ns))
	h.namespace = ns.Name
	h.must(admin.Create(t.Context(), h.platform("platform")))
	return h
}

// operate runs an operator until the test ends.
func (c *rbacSuite) operate(h *fixture, config *rest.Config, lists bool, options operator.Options) *rbacFixture {
	h.Helper()
	l := &rbacFixture{fixture: h, requests: &requests{lists: lists}}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		l.requests.mu.Lock()
		defer l.requests.mu.Unlock()
		l.requests.next = next
		return l.requests
	})
	probes := l.pickProbeAddr()
	o := addon.Options{Options: options, Fetcher: c.fetcher, Worker: renderPool}
	o.Config = config
	o.MetricsAddr, o.SkipNameValidation, o.Now, o.FetchWait = "0", true, h.clock.now, time.Minute
	o.Log = slog.New(slog.NewJSONHandler(h.log, nil))
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() {
		var err error
		for range 5 { // another process may have taken the port
			o.ProbeAddr = probes
			h.metrics.Store(prometheus.NewRegistry())
			if o.Telemetry, err = telemetry.NewOperator(telemetry.OperatorOptions{Registerer: h.metrics.Load()}); err != nil {
				break
			}
			if err = addon.Run(ctx, o); !errors.Is(err, syscall.EADDRINUSE) {
				break
			}
			probes = l.pickProbeAddr()
		}
		done <- err
	}()
	h.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			h.Error(err)
		}
		h.noCanary()
		if h.Failed() {
			h.logState()
		}
	})
	return l
}

func (l *rbacFixture) pickProbeAddr() string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		l.Error(err)
		return ""
	}
	address := listener.Addr().String()
	_ = listener.Close()
	l.probes.Store(&address)
	return address
}

// grant sets the Role's rules and waits until they take effect.
func (h *fixture) grant(rules []rbacv1.PolicyRule) {
	h.Helper()
	role := &rbacv1.Role{Namespace: h.namespace, Name: "zae-operator", Rules: rules}
	err := h.Create(h.Context(), role)
	if apierrors.IsAlreadyExists(err) {
		err = h.Update(h.Context(), role)
	}
	h.must(err)
	before := h.rules
	h.rules = rules
	h.waitRBAC(before)
}

// waitRBAC waits until the API server's authorizer has seen the change from before.
func (h *fixture) waitRBAC(before []rbacv1.PolicyRule) {
	h.Helper()
	if h.account == "" || h.rules == nil {
		return // needs both the Role and its binding
	}
	was, is := attributesOf(before, h.namespace), attributesOf(h.rules, h.namespace)
	h.waitAllowed(true, slices.DeleteFunc(slices.Clone(is), func(a authorizationv1.ResourceAttributes) bool { return slices.Contains(was, a) }))
	h.waitAllowed(false, slices.DeleteFunc(was, func(a authorizationv1.ResourceAttributes) bool { return slices.Contains(is, a) }))
}

// waitAllowed waits until the last permission is allowed or denied. The rest of the role changes with it.
func (h *fixture) waitAllowed(want bool, all []authorizationv1.ResourceAttributes) {
	h.Helper()
	if len(all) == 0 {
		return
	}
	wait.For(h, func() error {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               "system:serviceaccount:" + h.account + ":zae-operator",
			Groups:             []string{"system:serviceaccounts", "system:serviceaccounts:" + h.account, "system:authenticated"},
			ResourceAttributes: &all[len(all)-1],
		}}
		h.must(h.Create(h.Context(), review))
		if review.Status.Allowed != want {
			return fmt.Errorf("%+v is allowed: %t", all[len(all)-1], !want)
		}
		return nil
	})
}

// attributesOf expands rules for access reviews. An empty namespace means cluster-wide.
func attributesOf(rules []rbacv1.PolicyRule, namespace string) []authorizationv1.ResourceAttributes {
	out := clustertest.Permissions(rules)
	for i := range out {
		out[i].Namespace = namespace
	}
	return out
}

// ready returns the body of /readyz and whether it succeeded.
func (l *rbacFixture) ready() (string, bool) {
	resp, err := http.Get("http://" + *l.probes.Load() + "/readyz") //nolint:noctx // a test's own server
	if err != nil {
		return err.Error(), false
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	l.must(err)
	return string(body), resp.StatusCode == http.StatusOK
}

// logged reports whether the log names a missing permission.
func (h *fixture) logged(permission string) bool {
	for line := range strings.Lines(h.log.String()) {
		var entry struct{ Msg, Right string }
		if json.Unmarshal([]byte(line), &entry) == nil && entry.Msg == "missing RBAC permission" && entry.Right == permission {
			return true
		}
	}
	return false
}

// rbacCondition returns the message of the Planned condition if it reports a missing permission.
func (h *fixture) rbacCondition(name string) string {
	h.Helper()
	a := &v1alpha1.ZaentrumAddon{}
	if err := h.Get(h.Context(), h.key(name), a); apierrors.IsNotFound(err) {
		return ""
	} else if err != nil {
		h.Fatal(err)
	}
	c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionPlanned)
	if c == nil || c.Reason != "RightsLacking" || c.Status != metav1.ConditionFalse || a.Status.Message != c.Message {
		return ""
	}
	return c.Message
}

// rbacEvent returns the note of an event that reports a missing permission.
func (h *fixture) rbacEvent() string {
	h.Helper()
	list := &unstructured.UnstructuredList{}
	list.SetAPIVersion("events.k8s.io/v1")
	list.SetKind("EventList")
	h.must(h.List(h.Context(), list, client.InNamespace(h.namespace)))
	for _, e := range list.Items {
		if reason, _, _ := unstructured.NestedString(e.Object, "reason"); reason == "RightsLacking" {
			note, _, _ := unstructured.NestedString(e.Object, "note")
			return note
		}
	}
	return ""
}

// leads reports whether the namespace's Lease has a holder.
func (h *fixture) leads() bool {
	h.Helper()
	lease := &coordinationv1.Lease{}
	err := h.Get(h.Context(), h.key(addon.LeaderElectionID), lease)
	if apierrors.IsNotFound(err) {
		return false
	}
	h.must(err)
	return ptr.Deref(lease.Spec.HolderIdentity, "") != ""
}

// waitDoneOrReported waits until a step is done or a denial is reported, and returns true for the latter.
func (h *fixture) waitDoneOrReported(what string, reported func() bool, done func() bool) bool {
	h.Helper()
	var wasReported bool
	wait.For(h, func() error {
		wasReported = reported()
		if wasReported || done() {
			return nil
		}
		return fmt.Errorf("%s: neither done nor reported", what)
	})
	return wasReported || reported()
}
