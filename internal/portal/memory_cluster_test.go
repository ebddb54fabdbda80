package portal_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"sync"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal"
)

// newMemoryFixture is newFixture for tests that use the cluster only as storage. With the race detector, or if
// ZAE_TEST_API_SERVER is set, they use the real API server, which also checks the Role and the CRDs' schemas.
func newMemoryFixture(t *testing.T, adjust ...func(*portal.Options)) *fixture {
	t.Helper()
	if raceDetector || os.Getenv("ZAE_TEST_API_SERVER") != "" {
		return newFixture(t, adjust...)
	}
	memory := &memoryCluster{t: t, store: newMemoryStore()}
	b := &fixture{t: t, namespace: "portal", transport: &testTransport{}, inMemory: true}
	b.cluster = memory.client(nil)
	b.limited = memory.client(b.transport.wrap)
	b.start(append([]func(*portal.Options){b.withCluster}, adjust...)...)
	b.must(b.do(http.MethodGet, apitype.PathAddonCharts, nil).wantStatus(http.StatusOK)) // fills the same caches as newFixture
	return b
}

var memoryTypes = sync.OnceValues(func() (*runtime.Scheme, meta.RESTMapper) {
	scheme, err := portal.Scheme()
	utilruntime.Must(err)
	dexVersion := dex.NewList("Password").GroupVersionKind().GroupVersion()
	for _, kind := range []string{"AuthCode", "Password", "RefreshToken", "AuthRequest"} {
		scheme.AddKnownTypeWithName(dexVersion.WithKind(kind), &unstructured.Unstructured{})
	}
	return scheme, testrestmapper.TestOnlyStaticRESTMapper(scheme)
})

// memoryCluster serves one namespace of the Kubernetes API as a client's transport. Unlike controller-runtime's fake
// client, it supports the watches of informers, and keeps the lenient decoder and testTransport in use.
type memoryCluster struct {
	t     *testing.T
	store *memoryStore
}

func (c *memoryCluster) client(wrap transport.WrapperFunc) client.WithWatch {
	c.t.Helper()
	scheme, mapper := memoryTypes()
	config := &rest.Config{Host: "memory.invalid", Transport: c, WrapTransport: wrap, QPS: -1}
	config.ContentType = runtime.ContentTypeJSON
	api, err := lenient.NewClient(config, client.Options{Scheme: scheme, Mapper: mapper})
	if err != nil {
		c.t.Fatal(err)
	}
	return api
}

// resourcePath captures the group, version, resource, name and subresource.
var resourcePath = regexp.MustCompile(`^/(?:api|apis/([^/]+))/([^/]+)/(?:namespaces/[^/]+/)?([^/]+)(?:/([^/]+))?(?:/(status))?$`)

// resourceRequest is a parsed request.
type resourceRequest struct {
	kind   schema.GroupVersionKind
	name   string
	status bool
	query  url.Values
	labels labels.Selector
	fields fields.Selector
	body   *unstructured.Unstructured
}

func parseResourceRequest(r *http.Request) (*resourceRequest, error) {
	path := resourcePath.FindStringSubmatch(r.URL.Path)
	if path == nil {
		return nil, errors.ErrUnsupported
	}
	_, mapper := memoryTypes()
	kind, err := mapper.KindFor(schema.GroupVersionResource{Group: path[1], Version: path[2], Resource: path[3]})
	if err != nil {
		return nil, err
	}
	out := &resourceRequest{kind: kind, name: path[4], status: path[5] != "", query: r.URL.Query(), body: &unstructured.Unstructured{}}
	if out.labels, err = labels.Parse(out.query.Get("labelSelector")); err != nil {
		return nil, err
	}
	if out.fields, err = fields.ParseSelector(out.query.Get("fieldSelector")); err != nil {
		return nil, err
	}
	if r.Body == nil {
		return out, nil
	}
	defer r.Body.Close()
	return out, json.NewDecoder(r.Body).Decode(out.body)
}

func (r *resourceRequest) selects(o *unstructured.Unstructured) bool {
	if o.GroupVersionKind() != r.kind {
		return false
	}
	return r.labels.Matches(labels.Set(o.GetLabels())) && r.fields.Matches(fields.Set{"metadata.name": o.GetName()})
}

func (c *memoryCluster) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	response, err := c.respond(r)
	if err != nil {
		c.t.Errorf("the in-memory cluster cannot serve %s %s: %v", r.Method, r.URL, err)
	}
	return response, err
}

func (c *memoryCluster) respond(r *http.Request) (*http.Response, error) {
	request, err := parseResourceRequest(r)
	if err != nil {
		return nil, err
	}
	response := &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {runtime.ContentTypeJSON}}, Request: r}
	if request.query.Has("watch") {
		response.Body = c.store.watch(r.Context(), request)
		return response, nil
	}
	result, err := c.execute(r, request)
	if refusal, ok := errors.AsType[*apierrors.StatusError](err); ok {
		return statusResponse(refusal.Status()), nil
	}
	if err != nil {
		return nil, err
	}
	body, err := json.Marshal(result)
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	return response, nil
}

func (c *memoryCluster) execute(r *http.Request, request *resourceRequest) (any, error) {
	c.store.mu.Lock()
	defer c.store.mu.Unlock()
	switch {
	case request.kind.Group == authorizationv1.GroupName:
		request.body.Object["status"] = map[string]any{"allowed": true}
		return request.body, nil
	case r.Method == http.MethodGet && request.name == "":
		return c.store.list(request), nil
	case r.Method == http.MethodGet:
		return c.store.get(request)
	case r.Method == http.MethodPost:
		return c.store.create(request)
	case r.Method == http.MethodPut:
		return c.store.update(request)
	case r.Header.Get("Content-Type") == string(types.ApplyPatchType):
		return c.store.apply(request)
	case r.Method == http.MethodDelete && request.name == "":
		return c.store.deleteAll(request), nil
	case r.Method == http.MethodDelete:
		return c.store.delete(request)
	}
	return nil, errors.ErrUnsupported
}
