package informer_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/kube/informer"
)

var (
	errForbidden = apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("denied"))
	errNotServed = apierrors.NewNotFound(corev1.Resource("pods"), "")
	errCacheLags = &apierrors.StatusError{ErrStatus: metav1.Status{
		Status: metav1.StatusFailure, Reason: metav1.StatusReasonTimeout,
		Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: metav1.CauseTypeResourceVersionTooLarge}}},
	}}
)

// fakeServer serves one pod.
type fakeServer struct {
	mu                sync.Mutex
	listErr, watchErr error
	stream            func(*watch.RaceFreeFakeWatcher) // answers a streaming list
	open              *watch.RaceFreeFakeWatcher
	requests          int
	states            []error
}

func pod() *corev1.Pod {
	return &corev1.Pod{Namespace: "n", Name: "p", ResourceVersion: "1"}
}

func streamPod(w *watch.RaceFreeFakeWatcher) {
	w.Add(pod())
	w.Action(watch.Bookmark, &corev1.Pod{
		ResourceVersion: "1", Annotations: map[string]string{metav1.InitialEventsAnnotationKey: "true"},
	})
}

func (s *fakeServer) List(context.Context, metav1.ListOptions) (*corev1.PodList, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests++
	return &corev1.PodList{ResourceVersion: "1", Items: []corev1.Pod{*pod()}}, s.listErr
}

func (s *fakeServer) Watch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.requests++; s.watchErr != nil {
		return nil, s.watchErr
	}
	s.open = watch.NewRaceFreeFake()
	context.AfterFunc(ctx, s.open.Stop)
	if o.SendInitialEvents != nil {
		s.stream(s.open)
	}
	return s.open, nil
}

// after changes the server, and lets more time pass than the longest backoff.
func (s *fakeServer) after(change func()) (states []error, requests int) {
	s.mu.Lock()
	s.states, s.requests = nil, 0
	change()
	s.mu.Unlock()
	time.Sleep(2 * time.Minute)
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.states, s.requests
}

func (s *fakeServer) newInformer(source *cache.ListWatch) *informer.Informer[*corev1.Pod] {
	return informer.New(source, informer.Options[*corev1.Pod]{OnState: func(_ context.Context, err error) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.states = append(s.states, err)
	}})
}

func (s *fakeServer) expectCurrent(t *testing.T, i *informer.Informer[*corev1.Pod], change func()) {
	t.Helper()
	states, _ := s.after(change)
	if !slices.Equal(states, []error{nil}) || !i.Current() || i.Get("n", "p") == nil {
		t.Fatalf("got states %v, current %t and pods %v; want one report of a current cache with the pod", states, i.Current(), i.List())
	}
	if states, requests := s.after(func() {}); len(states) > 0 || requests > 0 {
		t.Errorf("got states %v and %d requests while idle, want none", states, requests)
	}
}

func (s *fakeServer) expectFailure(t *testing.T, i *informer.Informer[*corev1.Pod], want error, change func()) {
	t.Helper()
	states, _ := s.after(change)
	if len(states) == 0 || !errors.Is(states[len(states)-1], want) || slices.Contains(states, nil) || i.Current() {
		t.Fatalf("got states %v and current %t, want only %v", states, i.Current(), want)
	}
}

func TestInformer_FollowsAvailability(t *testing.T) {
	for name, tc := range map[string]struct{ listErr, watchErr error }{
		"forbidden":       {errForbidden, errForbidden},
		"watch forbidden": {nil, errForbidden},
		"not served":      {errNotServed, errNotServed},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &fakeServer{stream: streamPod}
				i := s.newInformer(informer.Select(s, "", ""))
				restore := func() { s.listErr, s.watchErr = nil, nil }
				s.expectFailure(t, i, tc.watchErr, func() {
					s.listErr, s.watchErr = tc.listErr, tc.watchErr
					go i.Run(t.Context())
				})
				s.expectCurrent(t, i, restore)
				s.expectFailure(t, i, tc.watchErr, func() {
					s.listErr, s.watchErr = tc.listErr, tc.watchErr
					s.open.Stop()
				})
				s.expectCurrent(t, i, restore)
			})
		})
	}
}

func TestInformer_Syncs(t *testing.T) {
	for name, s := range map[string]*fakeServer{
		"without permission to list": {stream: streamPod, listErr: errForbidden},
		"if the stream never ends":   {stream: func(*watch.RaceFreeFakeWatcher) {}},
		"if the watch cache lags": {stream: func(w *watch.RaceFreeFakeWatcher) {
			time.AfterFunc(3*time.Second, func() { w.Error(&errCacheLags.ErrStatus) })
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				i := s.newInformer(informer.Select(s, "", ""))
				s.expectCurrent(t, i, func() { go i.Run(t.Context()) })
			})
		})
	}
}

func TestWatchOnly_NeedsNoList(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &fakeServer{watchErr: errForbidden}
		i := s.newInformer(informer.WatchOnly(func(ctx context.Context) (watch.Interface, error) {
			w, err := s.Watch(ctx, metav1.ListOptions{})
			if err == nil {
				w.(*watch.RaceFreeFakeWatcher).Add(pod())
			}
			return w, err
		}))
		s.expectFailure(t, i, errForbidden, func() { go i.Run(t.Context()) })
		s.expectCurrent(t, i, func() { s.watchErr = nil })
	})
}

func TestHandler_UnwrapsTombstones(t *testing.T) {
	var got [][2]*corev1.Pod
	h, p := informer.Handler[*corev1.Pod](func(before, after *corev1.Pod) { got = append(got, [2]*corev1.Pod{before, after}) }), pod()
	h.OnAdd(p, false)
	h.OnDelete(cache.DeletedFinalStateUnknown{Obj: p})
	h.OnDelete(cache.DeletedFinalStateUnknown{})
	if want := [][2]*corev1.Pod{{nil, p}, {p, nil}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
