package template

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	chartregistry "zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/test/workertest"
)

func TestMain(m *testing.M) {
	workertest.Serve()
	ctrl.SetLogger(logr.Discard())
	serveController()
	os.Exit(clustertest.Run(m, func(env *envtest.Environment) { env.CRDDirectoryPaths = []string{"../../../deploy/crds"} }))
}

var (
	configMapKind = corev1.SchemeGroupVersion.WithKind("ConfigMap")
	templateKind  = templatesv1.GroupVersion.WithKind(templatesv1.KindTemplate)
	projectKind   = schema.FromAPIVersionAndKind("argoproj.io/v1alpha1", "AppProject")
	crdKind       = schema.FromAPIVersionAndKind("apiextensions.k8s.io/v1", "CustomResourceDefinition")
)

const (
	readVerbs = "list watch"
	allVerbs  = "get list watch create patch delete"
)

// fixture is one installation of deploy/templates.yaml in its own namespace.
type fixture struct {
	testing.TB
	admin          client.WithWatch
	ns             string
	options        Options
	registries     []string
	trust          *trust.Policy
	cacheDir       string // if empty, each controller starts with an empty chart cache
	spawnWebhook   bool   // spawned controllers serve the webhook
	logs, requests journal
}

type journal struct {
	mu    sync.Mutex
	lines []string
}

func (j *journal) Write(line []byte) (int, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.lines = append(j.lines, string(line))
	return len(line), nil
}

// take returns and clears the lines.
func (j *journal) take() (lines []string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	lines, j.lines = j.lines, nil
	return lines
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func newFixture(tb testing.TB) *fixture {
	if t, ok := tb.(*testing.T); ok {
		t.Parallel()
	}
	f, config, scheme := &fixture{TB: tb}, clustertest.Config(tb), operator.Scheme()
	f.must(templatesv1.AddToScheme(scheme))
	var err error
	f.admin, err = client.NewWithWatch(config, client.Options{Scheme: scheme})
	f.must(err)
	f.ns = clustertest.Namespace(tb, f.admin)
	f.apply(strings.NewReplacer(
		"namespace: zaentrum\n", "namespace: $NS\n",
		"ClusterRoleBinding\nmetadata:\n  name: ", "ClusterRoleBinding\nmetadata:\n  name: $NS-",
	).Replace(f.file("../../../deploy/templates.yaml")))

	config = rest.CopyConfig(config)
	config.Impersonate.UserName = "system:serviceaccount:" + f.ns + ":" + Name
	f.options = Options{
		Namespace: f.ns, MaxRetryDelay: 500 * time.Millisecond,
		Config: config, MetricsAddr: "0", ProbeAddr: "0", SkipNameValidation: true, Log: telemetry.NewLog(&f.logs, true),
	}
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		fmt.Fprintf(&f.requests, "%s %s", r.Method, r.URL.RequestURI())
		return next.RoundTrip(r)
	})
	f.grant("", allVerbs, "configmaps")
	return f
}

// intercept handles the requests of the controllers that are started later.
func (f *fixture) intercept(handle func(r *http.Request, next http.RoundTripper) (*http.Response, error)) {
	f.options.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) { return handle(r, next) })
	})
}

// start runs a controller until stop is called or the test ends.
func (f *fixture) start() (stop func()) {
	fetcher, err := chartregistry.NewFetcher(chartregistry.FetcherOptions{CacheDir: cmp.Or(f.cacheDir, f.TempDir()), AllowLoopback: f.registries, Trust: f.trust})
	f.must(err)
	pool := workertest.Pool(f, worker.Options{Max: 1, Limits: f.options.Renderer.Limits.Worker()})
	f.options.Renderer.Workers, f.options.Renderer.Charts = pool, fetcher
	f.options.Telemetry = telemetry.NewTemplates(fetcher.Stats, pool.Stats)
	ctx, cancel := context.WithCancel(f.Context())
	done := make(chan error, 1)
	go func(o Options) { done <- errors.Join(Run(ctx, o), fetcher.Close()) }(f.options)
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil || f.Failed() {
			lines := f.logs.take()
			f.Errorf("the controller returned %v after logging:\n%s", err, lines[max(0, len(lines)-5):])
		}
	})
	f.Cleanup(stop)
	return stop
}

func (f *fixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) equal(got, want any) {
	f.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		f.Fatalf("got %v, want %v", got, want)
	}
}

// idle waits until the controller stops sending requests, and returns those since the last call.
func (f *fixture) idle() (requests []string) {
	f.Helper()
	wait.For(f, func() error {
		requests = append(requests, f.requests.take()...)
		time.Sleep(time.Second)
		recent := f.requests.take()
		requests = append(requests, recent...)
		return wait.Equal("requests in the last second", recent, "[]")
	})
	return requests
}

func matching(lines []string, parts ...string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(line, part) })
	})
}

// metric sums the counters or gauges of that name whose labels contain the string.
func (f *fixture) metric(name, label string) (sum float64) {
	registry := prometheus.NewPedanticRegistry()
	f.must(registry.Register(f.options.Telemetry))
	families, err := registry.Gather()
	f.must(err)
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() == name && strings.Contains(fmt.Sprint(m.GetLabel()), label) {
				sum += m.GetCounter().GetValue() + m.GetGauge().GetValue()
			}
		}
	}
	return sum
}

func (f *fixture) file(path string) string {
	data, err := os.ReadFile(path)
	f.must(err)
	return string(data)
}

// apply applies YAML documents as an admin with kubectl. $NS is the fixture's namespace, which is also the default.
func (f *fixture) apply(text string) {
	f.Helper()
	objects, err := template.DecodeFile("test", []byte(strings.ReplaceAll(text, "$NS", f.ns)))
	f.must(err)
	for _, o := range objects {
		u := o.Unstructured()
		u.SetNamespace(cmp.Or(u.GetNamespace(), f.ns))
		wait.For(f, func() error { // a new CRD takes a moment to be served
			return f.admin.Apply(f.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("kubectl"), client.ForceOwnership)
		})
	}
}

// grant does what an extension's chart does. An empty namespace means cluster-wide.
func (f *fixture) grant(namespace, verbs string, resources ...string) {
	role := &rbacv1.ClusterRole{GenerateName: f.ns}
	for _, name := range resources {
		resource, group, _ := strings.Cut(name, ".")
		role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{resource}, Verbs: strings.Fields(verbs)})
	}
	f.must(f.admin.Create(f.Context(), role))
	kind := "RoleBinding"
	if namespace == "" {
		kind = "ClusterRoleBinding"
	}
	f.apply(fmt.Sprintf(`{apiVersion: rbac.authorization.k8s.io/v1, kind: %s, metadata: {name: %s, namespace: %q},
  roleRef: {kind: ClusterRole, name: %[2]s}, subjects: [{kind: ServiceAccount, name: zae-templates, namespace: $NS}]}`, kind, role.Name, namespace))
	wait.For(f, func() error {
		review := &authorizationv1.SubjectAccessReview{}
		review.Spec.User, review.Spec.ResourceAttributes = f.options.Config.Impersonate.UserName, &clustertest.Permissions(role.Rules)[0]
		review.Spec.ResourceAttributes.Namespace = namespace
		f.must(f.admin.Create(f.Context(), review))
		return wait.Equal("allowed", review.Status.Allowed, true)
	})
}

var projectCRD sync.Once

func (f *fixture) useProjects() {
	upstreamtest.LogCRDs(f)
	projectCRD.Do(func() { upstreamtest.InstallCRDs(f, clustertest.Config(f), "argo-cd") })
	f.grant("", readVerbs, "appprojects.argoproj.io")
	f.grant(f.ns, "create get update patch delete", "appprojects.argoproj.io")
}

// crd returns a schemaless CRD.
func crd(kind schema.GroupVersionKind, scope string) string {
	return fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %ss.%s},
  spec: {group: %[2]s, scope: %s, names: {kind: %s, plural: %[1]ss}, versions: [{name: %[5]s, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`, strings.ToLower(kind.Kind), kind.Group, scope, kind.Kind, kind.Version)
}

// configMaps renders a ConfigMap for each entry of the parameter "names".
const configMaps = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ . }} }, data: {key: value}}
{{ end }}`

func (f *fixture) template(name, text string, spec ...string) {
	f.Helper()
	f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: %s},
  spec: {parameters: [{name: names}], gotemplate: %q, %s}}`, name, text, strings.Join(spec, ", ")))
}

// instance applies an instance of the Template of the same name. names is the body of its only parameter.
func (f *fixture) instance(name, names string, spec ...string) {
	f.Helper()
	f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s},
  spec: {templateRef: {name: %[1]s}, parameters: [{name: names, %s}], %s}}`, name, names, strings.Join(spec, ", ")))
}

func numbered(prefix string, n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf("%s%04d", prefix, i))
	}
	return names
}

func literal(names ...string) string { return "value: [" + strings.Join(names, ", ") + "]" }

// await waits until "phase: message" of the instance's current generation contains all the parts.
func (f *fixture) await(name string, parts ...string) (status templatesv1.TemplateInstanceStatus) {
	f.Helper()
	wait.For(f, func() error {
		var i templatesv1.TemplateInstance
		f.must(client.IgnoreNotFound(f.admin.Get(f.Context(), client.ObjectKey{Namespace: f.ns, Name: name}, &i)))
		status = i.Status
		got := []string{fmt.Sprintf("%s: %s", status.Phase, status.Message)}
		if status.ObservedGeneration == i.Generation && len(matching(got, parts...)) > 0 {
			return nil
		}
		return fmt.Errorf("%s is %q at generation %d of %d, want %q", name, got, status.ObservedGeneration, i.Generation, parts)
	})
	return status
}

// ref names an object as namespace/name, or by name in the fixture's namespace.
func (f *fixture) ref(kind schema.GroupVersionKind, name string) *unstructured.Unstructured {
	namespace, name, _ := toolscache.SplitMetaNamespaceKey(name)
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	u.SetNamespace(cmp.Or(namespace, f.ns))
	u.SetName(name)
	return u
}

// field returns nil if the object or the field does not exist.
func (f *fixture) field(kind schema.GroupVersionKind, name string, path ...string) any {
	f.Helper()
	u := f.ref(kind, name)
	f.must(client.IgnoreNotFound(f.admin.Get(f.Context(), client.ObjectKeyFromObject(u), u)))
	value, _, _ := unstructured.NestedFieldNoCopy(u.Object, path...)
	return value
}

func (f *fixture) awaitField(want any, kind schema.GroupVersionKind, name string, path ...string) {
	f.Helper()
	wait.For(f, func() error { return wait.Equal(name+" "+strings.Join(path, "."), f.field(kind, name, path...), want) })
}

func (f *fixture) awaitGone(kind schema.GroupVersionKind, name string) {
	f.Helper()
	f.awaitField(nil, kind, name, "metadata", "uid")
}

// patch sends a merge patch written in YAML.
func (f *fixture) patch(kind schema.GroupVersionKind, name, patch string) error {
	data, err := yaml.YAMLToJSON([]byte(patch))
	f.must(err)
	return f.admin.Patch(f.Context(), f.ref(kind, name), client.RawPatch(types.MergePatchType, data))
}

func (f *fixture) annotate(kind schema.GroupVersionKind, name, key, value string) {
	f.Helper()
	f.must(f.patch(kind, name, fmt.Sprintf("metadata: {annotations: {%s: %q}}", key, value)))
}

func (f *fixture) delete(kind schema.GroupVersionKind, name string) error {
	return f.admin.Delete(f.Context(), f.ref(kind, name))
}

func (f *fixture) list(kind schema.GroupVersionKind, opts ...client.ListOption) []unstructured.Unstructured {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind)
	f.must(f.admin.List(f.Context(), list, append(opts, client.InNamespace(f.ns))...))
	return list.Items
}

// owned returns the names of the objects that have an owner label.
func (f *fixture) owned(kind schema.GroupVersionKind) (names []string) {
	for _, u := range f.list(kind, client.HasLabels{templatesv1.LabelOwner}) {
		names = append(names, u.GetName())
	}
	return names
}

func (f *fixture) awaitEvent(reason string) (all string) {
	f.Helper()
	wait.For(f, func() error {
		all = fmt.Sprint(f.list(corev1.SchemeGroupVersion.WithKind("Event")))
		if !strings.Contains(all, "reason:"+reason) {
			return fmt.Errorf("no event has the reason %s: %s", reason, all)
		}
		return nil
	})
	return all
}
