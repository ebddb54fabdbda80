package e2e

import (
	"context"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/util/jsonpath"
)

// objectReader does the work of "kubectl get" in this process. Polling with kubectl would use most of the suite's CPU
// time.
type objectReader struct {
	client dynamic.Interface
	mapper meta.RESTMapper
}

var reader = sync.OnceValue(func() objectReader {
	config, err := bed.RestConfig()
	if err != nil {
		panic(err)
	}
	config.QPS = -1
	cached := memory.NewMemCacheClient(discovery.NewDiscoveryClientForConfigOrDie(config))
	mapper := restmapper.NewShortcutExpander(restmapper.NewDeferredDiscoveryRESTMapper(cached), cached, nil)
	return objectReader{dynamic.NewForConfigOrDie(config), mapper}
})

// read returns KIND/NAME, or the list of KIND that matches the label selector.
func (r objectReader) read(ctx context.Context, namespace, object, selector string) (runtime.Unstructured, error) {
	kind, name, _ := strings.Cut(object, "/")
	resource, err := r.mapper.ResourceFor(schema.ParseGroupResource(kind).WithVersion(""))
	if err != nil {
		return nil, err
	}
	if resource.Resource == "namespaces" || resource.Resource == "capabilities" {
		namespace = ""
	}
	client := r.client.Resource(resource).Namespace(namespace)
	if name == "" {
		return client.List(ctx, metav1.ListOptions{LabelSelector: selector})
	}
	return client.Get(ctx, name, metav1.GetOptions{})
}

// jsonPath evaluates path on KIND/NAME, or on the list of KIND. A missing object or field yields "".
func (r objectReader) jsonPath(ctx context.Context, namespace, object, path string) (string, error) {
	found, err := r.read(ctx, namespace, object, "")
	if apierrors.IsNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	query := jsonpath.New(object).AllowMissingKeys(true)
	if err := query.Parse("{" + path + "}"); err != nil {
		return "", err
	}
	var out strings.Builder
	err = query.Execute(&out, found.UnstructuredContent())
	return strings.TrimSpace(out.String()), err
}

// get returns a field of an object in the test's namespace, by JSONPath.
func (h *harness) get(object, path string) string {
	h.Helper()
	value, err := reader().jsonPath(h.ctx, h.Namespace, object, path)
	h.must(err)
	return value
}

// list returns KIND/NAME for each object of the comma-separated kinds that matches the label selector.
func (h *harness) list(kinds, selector string) []string {
	h.Helper()
	var names []string
	for kind := range strings.SplitSeq(kinds, ",") {
		found, err := reader().read(h.ctx, h.Namespace, kind, selector)
		h.must(err)
		h.must(found.EachListItem(func(o runtime.Object) error {
			names = append(names, kind+"/"+o.(metav1.Object).GetName())
			return nil
		}))
	}
	return names
}
