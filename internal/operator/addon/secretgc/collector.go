// Package secretgc garbage-collects the values Secrets and stored charts of addons.
package secretgc

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/telemetry"
)

// Unreferenced values Secrets get a grace period, because clients create a Secret before they reference it.
const (
	unreferencedTTL = 10 * time.Minute
	orphanTTL       = time.Hour // if the addon does not exist

	// annotateAfter delays the unreferenced-since annotation. This saves two writes in the usual case, where a Secret
	// is referenced right after it is created.
	annotateAfter = 5 * time.Second

	// clockSkew is the tolerated difference between replicas' clocks. A timestamp further in the future is reset, so
	// that a wrong clock cannot keep a Secret for years.
	clockSkew = time.Minute
)

const reasonSecretDeleted = "ValuesSecretDeleted"

// Collector deletes unreferenced values Secrets and orphans those labeled to be kept. The grace period starts at
// a time stored in an annotation, so it survives restarts.
type Collector struct {
	Client client.Client
	Live   client.Reader
	Cache  *operator.Cache
	Now    func() time.Time
	Log    *slog.Logger
	Events events.EventRecorder
	// References reports whether an addon needs the named Secret.
	References func(a *v1alpha1.ZaentrumAddon, secret string) bool

	firstSeen map[types.NamespacedName]unreferenced // needs no lock: the collector has one worker
}

// unreferenced records when Secrets that are not annotated yet were first seen without a reference.
type unreferenced map[types.UID]time.Time

// Reconcile implements reconcile.Reconciler.
func (c *Collector) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if usable, _ := c.Cache.Usable(); !usable {
		return ctrl.Result{RequeueAfter: operator.CacheRetry}, nil
	}
	result, err := c.reconcile(ctx, req)
	if _, denied := apply.MissingPermission(err); denied { // the runtime reports the denial
		return ctrl.Result{RequeueAfter: operator.RBACRetry}, nil
	}
	return result, err
}

// reconcile checks all values Secrets of an addon, which may no longer exist.
func (c *Collector) reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	list, err := resources.ValuesSecrets(ctx, c.Client, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}

	archives, err := charts.ListStored(ctx, c.Client, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	list = append(list, archives...)

	a := &v1alpha1.ZaentrumAddon{}
	if err := c.Client.Get(ctx, req.NamespacedName, a); apierrors.IsNotFound(err) {
		a = nil
	} else if err != nil {
		return ctrl.Result{}, err
	}

	c.trackUnreferenced(req.NamespacedName, a, list)
	var next time.Duration
	for i := range list {
		s := &list[i]
		if s.GetDeletionTimestamp() != nil || s.GetAnnotations()[v1alpha1.AnnotationStop] != "" { // deleting it would start the addon
			continue
		}
		after, err := c.collect(ctx, a, req, s)
		if err != nil {
			return ctrl.Result{}, fmt.Errorf("%s %s: %w", s.GetKind(), s.GetName(), err)
		}
		if after > 0 && (next == 0 || after < next) {
			next = after
		}
	}

	return ctrl.Result{RequeueAfter: next}, nil
}

func (c *Collector) needs(a *v1alpha1.ZaentrumAddon, object *unstructured.Unstructured) bool {
	if object.GroupVersionKind() == charts.StoredKind {
		return charts.Needs(a, object.GetName())
	}
	return c.References(a, object.GetName())
}

// orphan removes the owner references to the addon and its record from a Secret that was labeled to be kept later.
func (c *Collector) orphan(ctx context.Context, req ctrl.Request, s *unstructured.Unstructured) error {
	others := slices.DeleteFunc(s.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		isAddon := ref.APIVersion == v1alpha1.GroupVersion.String() && ref.Kind == v1alpha1.KindZaentrumAddon && ref.Name == req.Name
		return isAddon || resources.IsRecordOf(req.Name)(ref)
	})
	if len(others) == len(s.GetOwnerReferences()) {
		return nil
	}
	meta := resources.MetadataOf(s)
	before := operator.OptimisticPatch(meta)
	meta.SetOwnerReferences(others)
	return resources.IgnoreStale(c.Client.Patch(ctx, meta, before))
}

// collect handles one Secret and returns when to check it again. a is nil if the addon does not exist.
func (c *Collector) collect(ctx context.Context, a *v1alpha1.ZaentrumAddon, req ctrl.Request, s *unstructured.Unstructured) (time.Duration, error) {
	if resources.IsKept(s) {
		return 0, c.orphan(ctx, req, s)
	}
	if resources.IsHeldByRecord(s) {
		return 0, nil
	}

	stamp := s.GetAnnotations()[v1alpha1.AnnotationUnreferencedSince]
	if a != nil && c.needs(a, s) {
		if stamp == "" {
			return 0, nil
		}
		return 0, c.annotate(ctx, s, time.Time{})
	}

	limit := unreferencedTTL
	if a == nil {
		limit = orphanTTL
		if restored, err := resources.HasRestoredData(ctx, c.Client, req.NamespacedName); err != nil || restored {
			return limit, err
		}
	}

	since, err := time.Parse(time.RFC3339, stamp)
	if err != nil { // missing or malformed
		since := c.firstSeen[req.NamespacedName][s.GetUID()]
		if left := since.Add(annotateAfter).Sub(c.Now()); left > 0 {
			return left, nil
		}
		return limit, c.annotate(ctx, s, since)
	}

	if now := c.Now(); since.After(now.Add(clockSkew)) {
		return limit, c.annotate(ctx, s, now)
	}
	if left := since.Add(limit).Sub(c.Now()); left > 0 {
		return left, nil
	}
	return c.deleteExpired(ctx, a, req, s)
}

// deleteExpired deletes an object whose grace period has ended, or returns when to check it again.
func (c *Collector) deleteExpired(ctx context.Context, a *v1alpha1.ZaentrumAddon, req ctrl.Request, s *unstructured.Unstructured) (time.Duration, error) {
	// Deletion is irreversible, so do not rely on the cache.
	live := &v1alpha1.ZaentrumAddon{}
	err := c.Live.Get(ctx, req.NamespacedName, live)
	if client.IgnoreNotFound(err) != nil {
		return 0, err
	}

	exists := err == nil
	if exists && c.needs(live, s) {
		return time.Minute, nil
	}
	if exists && a == nil {
		return unreferencedTTL, nil // the addon exists again
	}

	err = c.Client.Delete(ctx, resources.MetadataOf(s), client.Preconditions{UID: new(s.GetUID()), ResourceVersion: new(s.GetResourceVersion())})
	if err != nil {
		return 0, resources.IgnoreStale(err)
	}

	stamp := s.GetAnnotations()[v1alpha1.AnnotationUnreferencedSince]
	log := c.Log.With(telemetry.KeyNamespace, req.Namespace, telemetry.KeyAddon, req.Name, "since", stamp)
	if charts.IsStored(s) {
		log.Info("stored chart deleted", "configMap", s.GetName())
		return 0, nil
	}

	log.Info("values Secret deleted", "secret", s.GetName())
	if exists { // a spec that is applied later may reference it, and then fails
		c.Events.Eventf(live, resources.MetadataOf(s), corev1.EventTypeNormal, reasonSecretDeleted, "Collect",
			"Secret %s was deleted, because the addon has not referenced it for ten minutes; the label %s=true prevents that",
			s.GetName(), v1alpha1.LabelKeep)
	}
	return 0, nil
}

// trackUnreferenced rebuilds an addon's entry in firstSeen.
func (c *Collector) trackUnreferenced(key types.NamespacedName, a *v1alpha1.ZaentrumAddon, secrets []unstructured.Unstructured) {
	now := c.Now()
	current := unreferenced{}
	for _, s := range secrets {
		_, err := time.Parse(time.RFC3339, s.GetAnnotations()[v1alpha1.AnnotationUnreferencedSince])
		annotated := err == nil
		needed := a != nil && c.needs(a, &s)
		if annotated || needed || resources.IsKept(&s) || resources.IsHeldByRecord(&s) {
			continue
		}
		since, ok := c.firstSeen[key][s.GetUID()]
		if !ok || since.After(now) {
			since = now
		}
		current[s.GetUID()] = since
	}
	if c.firstSeen == nil {
		c.firstSeen = map[types.NamespacedName]unreferenced{}
	}
	c.firstSeen[key] = current
	if len(current) == 0 {
		delete(c.firstSeen, key)
	}
}

// annotate sets the unreferenced-since annotation, or removes it if since is zero.
func (c *Collector) annotate(ctx context.Context, s *unstructured.Unstructured, since time.Time) error {
	m := resources.MetadataOf(s)
	patch := operator.OptimisticPatch(m)
	if since.IsZero() {
		delete(m.Annotations, v1alpha1.AnnotationUnreferencedSince)
	} else {
		metav1.SetMetaDataAnnotation(&m.ObjectMeta, v1alpha1.AnnotationUnreferencedSince, since.UTC().Format(time.RFC3339))
	}
	return resources.IgnoreStale(c.Client.Patch(ctx, m, patch))
}
