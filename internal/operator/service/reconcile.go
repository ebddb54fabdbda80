package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/connection"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/serviceplan"
)

// Reconcile handles a service or a Capability.
func (r *reconciler) Reconcile(ctx context.Context, k key) (ctrl.Result, error) {
	if usable, _ := r.shard.Cache.Usable(); !usable {
		return ctrl.Result{RequeueAfter: operator.CacheRetry}, nil
	}
	reconcile := r.reconcileService
	if k.Kind == serviceplan.KindCapability {
		reconcile = r.reconcileCapability
	}
	switch after, err := reconcile(ctx, k); {
	case isStale(err) || errors.Is(err, context.Canceled):
		return ctrl.Result{RequeueAfter: operator.CacheRetry}, nil
	case err != nil:
		return ctrl.Result{}, fmt.Errorf("%s: %w", k, err)
	default:
		return ctrl.Result{RequeueAfter: after}, nil
	}
}

// isStale reports whether a write lost a race with another writer.
func isStale(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

// pass is one reconcile of one service.
type pass struct {
	*reconciler
	key    key
	driver driver
	svc    *services.Service
	saved  services.ServiceStatus // as stored in the API server

	// objects holds the upstream resources that were read or written, with nil for a missing one. It is nil during the
	// steps that delete data, which must not rely on an earlier read.
	objects map[key]*unstructured.Unstructured
	volumes dataVolumes // as checkStorage found them

	consumers    consumers
	references   map[services.Ref]*corev1.Secret // connection Secrets of the referenced services
	connection   *corev1.Secret                  // nil until it has been published
	published    connection.Connection           // what this reconcile wrote to that Secret
	requeueAfter time.Duration
}

func (r *reconciler) reconcileService(ctx context.Context, k key) (requeueAfter time.Duration, _ error) {
	r.tracker.forget(k)
	u := newObject(services.Kind(k.Kind))
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: k.Namespace, Name: k.Name}, u); err != nil {
		if apierrors.IsNotFound(err) {
			r.monitor.forget(k)
		}
		return 0, client.IgnoreNotFound(err)
	}
	s, err := services.FromUnstructured(u)
	if err != nil {
		return 0, err
	}
	p := &pass{reconciler: r, key: k, driver: drivers[s.Kind], svc: s, saved: *s.Status.DeepCopy()}
	if s.DeletionTimestamp == nil {
		p.objects = map[key]*unstructured.Unstructured{}
	}
	// This can fail while an operator's webhook is down, which must not keep the other steps from running.
	referenced := p.removeOwnerReferences(ctx)
	if referenced != nil {
		p.requeueWithin(rolloutPoll)
	}
	if s.DeletionTimestamp == nil {
		err = runSteps(ctx, p.addFinalizer, p.findConsumers, p.admit, p.serve, p.completeMigration)
		err = cmp.Or(err, referenced)
	} else if err = p.cancelCopy(ctx); err == nil {
		if err = p.finalize(ctx, referenced); err == nil {
			return 0, nil
		}
	}
	err = p.report(ctx, err)
	return p.requeueAfter, err
}

// serve provisions the datastore and copies its connection to the bound addons. They receive the last published
// connection even while provisioning is waiting or blocked.
func (p *pass) serve(ctx context.Context) error {
	defer func() { p.objects = nil }()
	if err := p.settleCopy(ctx); err != nil {
		return err
	}
	p.startMigration()
	err := runSteps(ctx, p.advanceCopy, p.findTakenOver, p.holdProtectedMigration, p.ensureCapability, p.resolveReferences, p.recordObjects,
		p.applyObjects, p.connect, p.recordReferences)
	err = p.finishCopy(ctx, err)
	err = p.reconcileBackups(ctx, err)
	p.setResult(services.ConditionDatastoreReady, err)
	return cmp.Or(p.syncBindings(ctx), err)
}

func runSteps(ctx context.Context, steps ...func(context.Context) error) error {
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// keyOf returns the key of an object in the service's namespace.
func (p *pass) keyOf(kind, name string) key { return key{kind, p.svc.Namespace, name} }

// track reconciles the service again when an object in its namespace changes.
func (p *pass) track(kind, name string) client.ObjectKey {
	p.tracker.track(p.key, p.keyOf(kind, name))
	return client.ObjectKey{Namespace: p.svc.Namespace, Name: name}
}

func (p *pass) requeueWithin(d time.Duration) { p.requeueAfter = min(cmp.Or(p.requeueAfter, d), d) }
