package apply_test

import (
	"context"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/clustertest"
)

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	os.Exit(clustertest.Run(m))
}

// requests records requests to the API server.
type requests struct {
	mu   sync.Mutex
	seen []string
	// before, when set, is called with each request before it is sent.
	before func(*http.Request)
}

func (r *requests) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(req *http.Request) (*http.Response, error) {
		line := req.Method + " " + req.URL.Path
		if req.URL.Query().Has("dryRun") {
			line += " (dry run)"
		}
		r.mu.Lock()
		r.seen = append(r.seen, line)
		before := r.before
		r.mu.Unlock()
		if before != nil {
			before(req)
		}
		return next.RoundTrip(req)
	})
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func (r *requests) reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seen = nil
}

// all returns the requests since the last reset, except discovery.
func (r *requests) all() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []string
	for _, line := range r.seen {
		if strings.Contains(line, "/namespaces/") {
			out = append(out, line)
		}
	}
	return out
}

func (r *requests) dryRuns() []string {
	return slices.DeleteFunc(r.all(), func(line string) bool { return !strings.HasSuffix(line, "(dry run)") })
}

func (r *requests) writes() []string {
	var out []string
	for _, line := range r.all() {
		if !strings.HasPrefix(line, "GET ") && !strings.HasSuffix(line, "(dry run)") {
			out = append(out, line)
		}
	}
	return out
}

var kinds = []schema.GroupVersionKind{
	{Version: "v1", Kind: "ServiceAccount"},
	{Version: "v1", Kind: "Secret"},
	{Version: "v1", Kind: "ConfigMap"},
	{Version: "v1", Kind: "PersistentVolumeClaim"},
	{Version: "v1", Kind: "Service"},
	{Group: "apps", Version: "v1", Kind: "Deployment"},
	{Group: "batch", Version: "v1", Kind: "Job"},
}

// fixture is one owner in its own namespace.
type fixture struct {
	t        *testing.T
	ctx      context.Context
	owner    apply.Owner
	cluster  *apply.Cluster
	requests *requests
	// other acts as another user; its requests are not recorded.
	other client.Client
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	config := clustertest.Config(t)
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)

	other, err := client.New(config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	ns := &corev1.Namespace{GenerateName: "apply-"}
	if err := other.Create(ctx, ns); err != nil {
		t.Fatal(err)
	}
	b := &fixture{t: t, ctx: ctx, other: other, requests: &requests{}}
	b.owner = applytest.Owner
	b.owner.Namespace = ns.Name
	b.owner.UID = types.UID("uid-of-" + ns.Name)

	counted := rest.CopyConfig(config)
	counted.QPS, counted.Burst = -1, -1
	counted.Wrap(b.requests.wrap)
	c, err := client.New(counted, client.Options{Mapper: other.RESTMapper()})
	if err != nil {
		t.Fatal(err)
	}
	b.cluster = b.newCluster(c)
	return b
}

// newCluster returns a Cluster without state. Its cache compacts objects but never lags.
func (b *fixture) newCluster(c client.Client) *apply.Cluster {
	return &apply.Cluster{
		Cache: compactingReader{c}, Live: c, Client: c,
		FieldManager:   v1alpha1.FieldManager,
		Kinds:          kinds,
		OwnerLabel:     v1alpha1.LabelAddon,
		PruneLabels:    map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy},
		ReservedPrefix: v1alpha1.ReservedPrefix,
	}
}

// compactingReader applies the cache transform to lists.
type compactingReader struct{ client.Reader }

func (c compactingReader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if err := c.Reader.List(ctx, list, opts...); err != nil {
		return err
	}
	items := list.(*unstructured.UnstructuredList).Items
	for i := range items {
		if _, err := apply.Pack(v1alpha1.ReservedPrefix, v1alpha1.LabelAddon)(&items[i]); err != nil {
			return err
		}
	}
	return nil
}

func (b *fixture) decorate(text string) manifest.Set {
	b.t.Helper()
	return decorate.Objects(applytest.Parse(b.t, text), applytest.Options(b.owner))
}

func (b *fixture) observe(desired manifest.Set) *apply.Observation {
	b.t.Helper()
	obs, err := b.cluster.Observe(b.ctx, b.owner, desired.IDs())
	if err != nil {
		b.t.Fatal(err)
	}
	return obs
}

// apply observes and applies, and fails the test on an error.
func (b *fixture) apply(text string) apply.Report {
	b.t.Helper()
	desired := b.decorate(text)
	r, err := b.applyObserved(b.ctx, desired, b.observe(desired))
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

// applyObserved dry-runs and applies against an earlier observation.
func (b *fixture) applyObserved(ctx context.Context, desired manifest.Set, obs *apply.Observation) (apply.Report, error) {
	changes, err := b.cluster.DryRun(ctx, b.owner, desired, obs, false)
	if err != nil {
		return apply.Report{}, err
	}
	return b.cluster.Apply(ctx, b.owner, changes)
}

func (b *fixture) dryRun(text string, useCache bool) *apply.Changeset {
	b.t.Helper()
	desired := b.decorate(text)
	r, err := b.cluster.DryRun(b.ctx, b.owner, desired, b.observe(desired), useCache)
	if err != nil {
		b.t.Fatal(err)
	}
	return r
}

// mustApply applies and fails the test unless everything is in the cluster afterwards.
func (b *fixture) mustApply(text string) apply.Report {
	b.t.Helper()
	r := b.apply(text)
	if !r.Complete() {
		b.t.Fatalf("not complete: %+v", r)
	}
	return r
}

func (b *fixture) prune(text string) []string {
	b.t.Helper()
	desired := b.decorate(text)
	ids, err := b.cluster.Prune(b.ctx, b.owner, desired.IDs(), b.observe(desired))
	if err != nil {
		b.t.Fatal(err)
	}
	return names(ids)
}

func (b *fixture) get(apiVersion, kind, name string) *unstructured.Unstructured {
	b.t.Helper()
	u, err := b.find(apiVersion, kind, name)
	if err != nil {
		b.t.Fatal(err)
	}
	return u
}

func (b *fixture) find(apiVersion, kind, name string) (*unstructured.Unstructured, error) {
	u := &unstructured.Unstructured{}
	u.SetAPIVersion(apiVersion)
	u.SetKind(kind)
	return u, b.other.Get(b.ctx, client.ObjectKey{Namespace: b.owner.Namespace, Name: name}, u)
}

// create creates an object as another user.
func (b *fixture) create(text string) *unstructured.Unstructured {
	b.t.Helper()
	u := applytest.Parse(b.t, text)[0].Unstructured()
	u.SetNamespace(b.owner.Namespace)
	if err := b.other.Create(b.ctx, u); err != nil {
		b.t.Fatal(err)
	}
	return u
}

// patch sends a JSON merge patch as another user.
func (b *fixture) patch(u *unstructured.Unstructured, json string) {
	b.t.Helper()
	if err := b.other.Patch(b.ctx, u, client.RawPatch(types.MergePatchType, []byte(json)), client.FieldOwner("editor")); err != nil {
		b.t.Fatal(err)
	}
}

func names(ids []manifest.ID) []string {
	out := []string{}
	for _, id := range ids {
		out = append(out, id.String())
	}
	return out
}

func at(t testing.TB, u *unstructured.Unstructured, fields ...string) any {
	t.Helper()
	v, _, err := unstructured.NestedFieldNoCopy(u.Object, fields...)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func id(apiVersion, kind, name string) manifest.ID {
	return manifest.ID{APIVersion: apiVersion, Kind: kind, Name: name}
}

// failingClient fails every apply.
type failingClient struct {
	client.Client
	err error
}

func (f failingClient) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	return f.err
}
