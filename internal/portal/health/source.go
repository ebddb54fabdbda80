package health

import (
	"context"
	"fmt"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/portal/cluster"
)

// source reads one kind of object from a watch, or with a request while the watch is not connected.
type source[T any] struct {
	*informer.Informer[T]
	name   string
	lister *cache.ListWatch
	reduce func(any) T
	// An optional source is not installed if its CRD or permission is missing. It then sends no request until it is probed.
	optional     bool
	notInstalled atomic.Bool
	probes       chan struct{}
}

// watcher is a source of any type.
type watcher interface {
	Run(context.Context)
	probe()
}

// newSource returns a source that keeps what reduce returns. The informer may pass that result to reduce again.
func newSource[T any](name string, lister *cache.ListWatch, optional bool, reduce func(any) T) *source[T] {
	s := &source[T]{name: name, lister: lister, reduce: reduce, optional: optional, probes: make(chan struct{})}
	s.Informer = informer.New(lister, informer.Options[T]{
		Name:      name,
		Quiet:     true,
		OnState:   s.setState,
		Transform: func(object any) (any, error) { return reduce(object), nil },
	})
	return s
}

func (s *source[T]) meansNotInstalled(err error) bool {
	denied := apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
	return denied && s.optional && s.LastSyncResourceVersion() == ""
}

func (s *source[T]) setState(ctx context.Context, err error) {
	s.notInstalled.Store(s.meansNotInstalled(err))
	if s.notInstalled.Load() {
		select {
		case <-s.probes:
		case <-ctx.Done():
		}
	}
}

// probe lets a source that was not installed try once more.
func (s *source[T]) probe() {
	select {
	case s.probes <- struct{}{}:
	default:
	}
}

func (s *source[T]) read(ctx context.Context) (objects []T, _ error) {
	if s.Current() || s.notInstalled.Load() {
		return s.List(), nil
	}
	list, err := s.lister.ListWithContext(ctx, metav1.ListOptions{})
	if s.meansNotInstalled(err) {
		return nil, nil
	}
	if err != nil {
		return nil, explain(err, "list "+s.name)
	}
	err = meta.EachListItem(list, func(item runtime.Object) error {
		objects = append(objects, s.reduce(item))
		return nil
	})
	return objects, err
}

func explain(err error, action string) error {
	switch {
	case apierrors.IsForbidden(err):
		return fmt.Errorf("%s%s", cluster.NoteForbidden, action)
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return fmt.Errorf("cannot %s: the CRD is not installed", action)
	}
	return cluster.Fault(err, action)
}
