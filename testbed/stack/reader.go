package stack

import (
	"context"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/util/jsonpath"
)

// Reader does the work of "kubectl get" in this process. Polling with kubectl would use most of a test's CPU time.
type Reader struct {
	Client dynamic.Interface
	mapper meta.RESTMapper
}

// NewReader returns a Reader for a cluster.
func NewReader(config *rest.Config) Reader {
	config.QPS = -1
	cached := memory.NewMemCacheClient(discovery.NewDiscoveryClientForConfigOrDie(config))
	mapper := restmapper.NewShortcutExpander(restmapper.NewDeferredDiscoveryRESTMapper(cached), cached, nil)
	return Reader{dynamic.NewForConfigOrDie(config), mapper}
}

// Read returns KIND/NAME, or the list of KIND that matches the label selector.
func (r Reader) Read(ctx context.Context, namespace, object, selector string) (runtime.Unstructured, error) {
	kind, name, _ := strings.Cut(object, "/")
	mapping, err := r.mapping(kind)
	if meta.IsNoMatchError(err) { // its CRD may be new
		meta.MaybeResetRESTMapper(r.mapper)
		mapping, err = r.mapping(kind)
	}
	if err != nil {
		return nil, err
	}
	if mapping.Scope == meta.RESTScopeRoot {
		namespace = ""
	}
	client := r.Client.Resource(mapping.Resource).Namespace(namespace)
	if name == "" {
		return client.List(ctx, metav1.ListOptions{LabelSelector: selector})
	}
	return client.Get(ctx, name, metav1.GetOptions{})
}

// JSONPath evaluates path on KIND/NAME, or on the list of KIND. A missing object or field yields "".
func (r Reader) JSONPath(ctx context.Context, namespace, object, path string) (string, error) {
	found, err := r.Read(ctx, namespace, object, "")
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

// List returns KIND/NAME for each object of the comma-separated kinds that matches the label selector.
func (r Reader) List(ctx context.Context, namespace, kinds, selector string) ([]string, error) {
	var names []string
	for kind := range strings.SplitSeq(kinds, ",") {
		found, err := r.Read(ctx, namespace, kind, selector)
		if err != nil {
			return nil, err
		}
		for _, item := range found.(*unstructured.UnstructuredList).Items {
			names = append(names, kind+"/"+item.GetName())
		}
	}
	return names, nil
}

func (r Reader) mapping(resource string) (*meta.RESTMapping, error) {
	kind, err := r.mapper.KindFor(schema.ParseGroupResource(resource).WithVersion(""))
	if err != nil {
		return nil, err
	}
	return r.mapper.RESTMapping(kind.GroupKind(), kind.Version)
}
