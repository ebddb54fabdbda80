package e2e

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
)

const clusterResource = "clusters.postgresql.cnpg.io"

// ledger records which data may be deleted, and watches all of it. Objects are named RESOURCE/NAME.
type ledger struct {
	run     *dataRun
	mu      sync.Mutex
	entries map[string]*ledgerEntry
}

type ledgerEntry struct {
	object string
	uid    types.UID
	actor  *actor
	// allowedFrom is the earliest time at which the object may be deleted. It is zero until that is requested.
	allowedFrom time.Time
}

func newLedger(r *dataRun) *ledger { return &ledger{run: r, entries: map[string]*ledgerEntry{}} }

// resource returns the client and the name of an object. It does not use discovery, which misses CRDs installed later.
func (r *dataRun) resource(object string) (dynamic.ResourceInterface, string) {
	resource, name, _ := strings.Cut(object, "/")
	gvr, namespace := schema.ParseGroupResource(resource).WithVersion("v1"), r.h.Namespace
	if strings.HasSuffix(gvr.Group, "zaentrum.io") || gvr.Group == "litellm.palena.ai" {
		gvr.Version = "v1alpha1"
	}
	if resource == "namespaces" {
		namespace = ""
	}
	return reader().client.Resource(gvr).Namespace(namespace), name
}

// read returns nil if the object does not exist.
func (r *dataRun) read(object string) (*unstructured.Unstructured, error) {
	client, name := r.resource(object)
	o, err := client.Get(r.ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return o, err
}

func intact(o *unstructured.Unstructured) bool { return o != nil && o.GetDeletionTimestamp() == nil }

// protect waits until the objects exist. From then on, each must keep its UID and must not be Terminating.
func (a *actor) protect(objects ...string) {
	for _, object := range objects {
		var uid types.UID
		a.await(object, "exists", func(o *unstructured.Unstructured) bool {
			a.ledger.check(a.ledger.entry(object), o)
			if intact(o) {
				uid = o.GetUID()
			}
			return uid != ""
		})
		l := a.ledger
		l.mu.Lock()
		if e := l.entries[object]; e != nil && e.uid == uid {
			e.allowedFrom = time.Time{}
		} else {
			l.entries[object] = &ledgerEntry{object: object, uid: uid, actor: a}
			go l.watch(l.entries[object])
		}
		l.mu.Unlock()
	}
}

// allow records that the user asks for the deletion of the objects.
func (a *actor) allow(objects ...string) { a.allowAfter(0, objects...) }

// allowAfter is allow for a deletion that must not happen before a delay.
func (a *actor) allowAfter(delay time.Duration, objects ...string) {
	for _, object := range objects {
		e := a.ledger.entry(object)
		if e == nil {
			a.fail("the model allows the deletion of %s, which it never protected", object)
			return
		}
		// A loss that the watch has yet to deliver must not pass as allowed.
		a.ledger.check(e, a.get(object))
		a.ledger.mu.Lock()
		if from := time.Now().Add(delay); e.allowedFrom.IsZero() || from.Before(e.allowedFrom) {
			e.allowedFrom = from
		}
		a.ledger.mu.Unlock()
	}
}

// awaitDeleted waits until the objects are gone. A Namespace need only be Terminating, because Kubernetes takes long to
// finalize it.
func (a *actor) awaitDeleted(objects ...string) {
	for _, object := range objects {
		a.await(object, "is deleted, as the user asked", func(o *unstructured.Unstructured) bool {
			return o == nil || (o.GetKind() == kindNamespace && !intact(o))
		})
	}
}

func (l *ledger) entry(object string) *ledgerEntry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.entries[object]
}

func (l *ledger) size() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.entries)
}

// check reports whether live shows that the entry's object is lost, and stops the run if that was not allowed.
func (l *ledger) check(e *ledgerEntry, live *unstructured.Unstructured) (lost bool) {
	if e == nil || (intact(live) && live.GetUID() == e.uid) {
		return false
	}
	l.mu.Lock()
	from := e.allowedFrom
	l.mu.Unlock()
	if from.IsZero() {
		e.actor.report("data loss: %s was deleted, although that was not requested", e.object)
	} else if early := time.Until(from); early > 0 {
		e.actor.report("data loss: %s was deleted %s before the end of the grace period", e.object, early.Round(time.Millisecond))
	}
	return true
}

// checkAll reads every object, in case a watch lags.
func (l *ledger) checkAll() {
	l.mu.Lock()
	entries := slices.Collect(maps.Values(l.entries))
	l.mu.Unlock()
	for _, e := range entries {
		live, err := l.run.read(e.object)
		if err != nil {
			l.run.stop(err)
			return
		}
		l.check(e, live)
	}
}

// watch follows an object until it is lost or the run ends.
func (l *ledger) watch(e *ledgerEntry) {
	for l.run.ctx.Err() == nil {
		lost, err := l.watchOnce(e)
		if err != nil {
			l.run.stop(err)
		}
		if lost {
			return
		}
	}
}

func (l *ledger) watchOnce(e *ledgerEntry) (lost bool, _ error) {
	ctx, cancel := context.WithCancel(l.run.ctx)
	defer cancel()
	client, name := l.run.resource(e.object)
	w, err := client.Watch(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + name, ResourceVersion: "0"})
	if apierrors.IsNotFound(err) { // the CRD is gone
		return l.check(e, nil), nil
	}
	if err != nil {
		return false, err
	}
	defer w.Stop()
	if live, err := l.run.read(e.object); err != nil || l.check(e, live) {
		return err == nil, err
	}
	for event := range w.ResultChan() {
		live, ok := event.Object.(*unstructured.Unstructured)
		if !ok || live.GetUID() != e.uid {
			continue // an error, which ends the watch, or an earlier object of the same name
		}
		if event.Type == watch.Deleted {
			live = nil
		}
		if l.check(e, live) {
			return true, nil
		}
	}
	return false, nil
}
