package lenient

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"zaentrum.io/zae/api/v1alpha1"
)

// NewClient is like client.NewWithWatch, but decodes the results of Get, List, Watch and Patch leniently. Never pass such
// a result to Update, which would delete its malformed fields. A cache in o must use [NewInformer].
func NewClient(config *rest.Config, o client.Options) (client.WithWatch, error) {
	strict, err := client.NewWithWatch(config, o)
	if err != nil {
		return nil, err
	}

	cached := o.Cache != nil
	o.Scheme, o.Mapper, o.Cache = scheme(), strict.RESTMapper(), nil
	lenient, err := client.NewWithWatch(config, o)
	if err != nil {
		return nil, err
	}

	return interceptor.NewClient(strict, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			if into, ok := wrap(o).(client.Object); ok && !cached {
				c, o = lenient, into
			}
			return c.Get(ctx, key, o, opts...)
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
			if into, ok := wrap(list).(client.ObjectList); ok && !cached {
				c, list = lenient, into
			}
			return c.List(ctx, list, opts...)
		},
		Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
			into, ok := wrap(list).(client.ObjectList)
			if !ok {
				return c.Watch(ctx, list, opts...)
			}
			w, err := lenient.Watch(ctx, into, opts...)
			if err != nil {
				return nil, err
			}
			return drainingWatch{watch.Filter(w, unwrapEvent)}, nil
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			if into, ok := wrap(o).(client.Object); ok {
				c, o, p = lenient, into, boundPatch{p, o}
			}
			return c.Patch(ctx, o, p, opts...)
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, name string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
			if into, ok := wrap(o).(client.Object); ok {
				c, o, p = lenient, into, boundPatch{p, o}
			}
			return c.SubResource(name).Patch(ctx, o, p, opts...)
		},
	}), nil
}

// boundPatch computes a patch from the original v1alpha1 object instead of its lenient wrapper.
type boundPatch struct {
	client.Patch
	object client.Object
}

func (p boundPatch) Data(client.Object) ([]byte, error) { return p.Patch.Data(p.object) }

// drainingWatch discards unread events on Stop, which would otherwise block watch.Filter's goroutine forever.
type drainingWatch struct{ watch.Interface }

func (w drainingWatch) Stop() {
	w.Interface.Stop()
	for open := true; open; {
		_, open = <-w.ResultChan()
	}
}

// NewInformer returns a value for a manager cache's NewInformer option. Its informers read all addons and platforms in
// namespace through c, ignoring the cache's selectors. Other types are not affected.
func NewInformer(c client.WithWatch, namespace string) func(cache.ListerWatcher, runtime.Object, time.Duration, cache.Indexers) cache.SharedIndexInformer {
	return func(source cache.ListerWatcher, o runtime.Object, resync time.Duration, indexers cache.Indexers) cache.SharedIndexInformer {
		switch o.(type) {
		case *v1alpha1.ZaentrumAddon:
			source = ListWatch(c, namespace, &v1alpha1.ZaentrumAddonList{})
		case *v1alpha1.Zaentrum:
			source = ListWatch(c, namespace, &v1alpha1.ZaentrumList{})
		}
		return cache.NewSharedIndexInformer(source, o, resync, indexers)
	}
}

// ListWatch lists and watches resources in namespace through c. empty is an empty list of the type to read.
func ListWatch(c client.WithWatch, namespace string, empty client.ObjectList, selectors ...client.ListOption) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			list := empty.DeepCopyObject().(client.ObjectList)
			return list, c.List(ctx, list, (&client.ListOptions{Namespace: namespace, Limit: o.Limit, Continue: o.Continue, Raw: &o}).ApplyOptions(selectors))
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			return c.Watch(ctx, empty, (&client.ListOptions{Namespace: namespace, Raw: &o}).ApplyOptions(selectors))
		},
	}
}
