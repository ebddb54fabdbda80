package informer

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
)

// Client is a typed, dynamic or metadata client for one resource, whose lists have type L.
type Client[L runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (L, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// Select lists and watches the objects that match a label and a field selector. Empty selectors match all.
func Select[L runtime.Object](c Client[L], labels, fields string) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			if o.ResourceVersion == "0" { // would allow an arbitrarily stale list
				o.ResourceVersion = ""
			}
			o.LabelSelector, o.FieldSelector = labels, fields
			return c.List(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			o.LabelSelector, o.FieldSelector = labels, fields
			return c.Watch(ctx, o)
		},
	}
}

// WatchOnly needs no permission to list. The cache starts out empty, also after a failure, and the watch then delivers
// the existing objects as creations.
func WatchOnly(open func(context.Context) (watch.Interface, error)) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: func(context.Context, metav1.ListOptions) (runtime.Object, error) { return &metav1.List{}, nil },
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			if o.SendInitialEvents != nil {
				return nil, errNoStream
			}
			return open(ctx)
		},
	}
}
