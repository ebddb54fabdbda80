package operator

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/telemetry"
)

// How long a values Secret may stay that nothing references (contract §2): a client creates a Secret
// before it points the addon at it, and must not lose that race.
const (
	unreferencedTTL = 10 * time.Minute
	orphanTTL       = time.Hour // its addon does not exist

	// annotateAfter is how long the moment is only remembered. A client creates a Secret just before it points the
	// addon at it: a note on the Secret would be two writes for nothing, at each change of a secret input.
	annotateAfter = 5 * time.Second

	// clockSkew is how far the clocks of two operators may be apart. A moment that is later still is none: it is
	// counted anew from now, so that a clock that was set right deletes nothing early and keeps nothing for years.
	clockSkew = time.Minute
)

// secretCollector deletes the values Secrets of one addon that nothing references any more, and sees that those to keep belong to
// nobody. The moment from which nothing did is kept on the Secret, so that a restart does not forget it.
type secretCollector struct {
	client client.Client
	live   client.Reader
	cache  *Cache
	now    func() time.Time
	log    *slog.Logger

	mu sync.Mutex
	// since is, by addon and values Secret, from when nothing referenced it, until that is noted on the Secret.
	since map[types.NamespacedName]map[types.UID]time.Time
}

// Reconcile looks at the values Secrets of an addon, if the operator may.
func (c *secretCollector) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	if clear, _ := c.cache.Usable(); !clear {
		return ctrl.Result{RequeueAfter: CacheRetry}, nil
	}
	result, err := c.reconcile(ctx, req)
	if _, denied := apply.Denied(err); denied { // which access has told
		return ctrl.Result{RequeueAfter: RBACRetry}, nil
	}
	return result, err
}

// reconcile looks at all values Secrets of the addon that req names, whether the addon exists or not.
func (c *secretCollector) reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	list, err := valuesSecrets(ctx, c.client, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	c.forget(req.NamespacedName, list)
	var a *v1alpha1.ZaentrumAddon
	found := &v1alpha1.ZaentrumAddon{}
	switch err := c.client.Get(ctx, req.NamespacedName, found); {
	case err == nil:
		a = found
	case !apierrors.IsNotFound(err):
		return ctrl.Result{}, err
	}
	var next time.Duration
	for i := range list {
		s := &list[i]
		if s.GetDeletionTimestamp() != nil {
			continue
		}
		if isKept(s) {
			if err := c.orphan(ctx, req, s); err != nil {
				return ctrl.Result{}, fmt.Errorf("values Secret %s: %w", s.GetName(), err)
			}
			continue
		}
		after, err := c.collect(ctx, a, req, s)
		if err != nil {
			return ctrl.Result{}, fmt.Errorf("values Secret %s: %w", s.GetName(), err)
		}
		if after > 0 && (next == 0 || after < next) {
			next = after
		}
	}
	return ctrl.Result{RequeueAfter: next}, nil
}

// orphan takes the addon off the owners of a Secret that somebody labelled as kept after the addon had taken it: else it
// would go with the addon. One that no addon owns is not touched.
func (c *secretCollector) orphan(ctx context.Context, req ctrl.Request, s *unstructured.Unstructured) error {
	others := slices.DeleteFunc(s.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		return ref.APIVersion == v1alpha1.GroupVersion.String() && ref.Kind == v1alpha1.KindZaentrumAddon && ref.Name == req.Name
	})
	if len(others) == len(s.GetOwnerReferences()) {
		return nil
	}
	meta := metadataOf(s)
	before := client.MergeFromWithOptions(meta.DeepCopy(), client.MergeFromWithOptimisticLock{})
	meta.SetOwnerReferences(others)
	if err := c.client.Patch(ctx, meta, before); err != nil && !isStale(err) {
		return err
	}
	return nil
}

// collect decides on one Secret, and answers when to look again.
func (c *secretCollector) collect(ctx context.Context, a *v1alpha1.ZaentrumAddon, req ctrl.Request, s *unstructured.Unstructured) (time.Duration, error) {
	stamp := s.GetAnnotations()[v1alpha1.AnnotationUnreferencedSince]
	if a != nil && references(a, s.GetName()) {
		c.settled(req.NamespacedName, s.GetUID())
		if stamp == "" {
			return 0, nil
		}
		return 0, c.stamp(ctx, s, nil)
	}
	limit := unreferencedTTL
	if a == nil {
		limit = orphanTTL
	}
	since, err := time.Parse(time.RFC3339, stamp)
	if err != nil { // none, or not ours to understand
		since := c.noticed(req.NamespacedName, s.GetUID())
		if left := since.Add(annotateAfter).Sub(c.now()); left > 0 {
			return left, nil
		}
		return limit, c.stamp(ctx, s, ptr.To(since.UTC().Format(time.RFC3339)))
	}
	if now := c.now(); since.After(now.Add(clockSkew)) { // a clock was wrong then, or is now
		return limit, c.stamp(ctx, s, ptr.To(now.UTC().Format(time.RFC3339)))
	}
	if left := since.Add(limit).Sub(c.now()); left > 0 {
		return left, nil
	}
	// Before anything is lost, ask the cluster itself.
	live := &v1alpha1.ZaentrumAddon{}
	switch err := c.live.Get(ctx, req.NamespacedName, live); {
	case err == nil && references(live, s.GetName()):
		return time.Minute, nil
	case err == nil && a == nil:
		return unreferencedTTL, nil // the addon exists again
	case err != nil && !apierrors.IsNotFound(err):
		return 0, err
	}
	err = c.client.Delete(ctx, metadataOf(s), client.Preconditions{UID: ptr.To(s.GetUID()), ResourceVersion: ptr.To(s.GetResourceVersion())})
	if err != nil && !isStale(err) {
		return 0, err
	}
	c.log.Info("values Secret deleted", telemetry.KeyNamespace, req.Namespace, telemetry.KeyAddon, req.Name, "secret", s.GetName(), "since", stamp)
	return 0, nil
}

// noticed is when the Secret was first seen without a reference.
func (c *secretCollector) noticed(addon types.NamespacedName, secret types.UID) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.now()
	if since, ok := c.since[addon][secret]; ok && !since.After(now) {
		return since
	}
	if c.since == nil {
		c.since = map[types.NamespacedName]map[types.UID]time.Time{}
	}
	if c.since[addon] == nil {
		c.since[addon] = map[types.UID]time.Time{}
	}
	c.since[addon][secret] = now
	return now
}

// settled forgets that a Secret was seen without a reference.
func (c *secretCollector) settled(addon types.NamespacedName, secret types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.since[addon], secret)
}

// forget drops what is remembered of Secrets that are no more, or on which it is noted.
func (c *secretCollector) forget(addon types.NamespacedName, secrets []unstructured.Unstructured) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.since[addon], func(uid types.UID, _ time.Time) bool {
		return !slices.ContainsFunc(secrets, func(s unstructured.Unstructured) bool {
			return s.GetUID() == uid && s.GetAnnotations()[v1alpha1.AnnotationUnreferencedSince] == ""
		})
	})
	if len(c.since[addon]) == 0 {
		delete(c.since, addon)
	}
}

// stamp sets or, with nil, removes the moment from which nothing referenced the Secret.
func (c *secretCollector) stamp(ctx context.Context, s *unstructured.Unstructured, moment *string) error {
	meta := metadataOf(s)
	before := client.MergeFromWithOptions(meta.DeepCopy(), client.MergeFromWithOptimisticLock{})
	annotations := meta.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	if moment == nil {
		delete(annotations, v1alpha1.AnnotationUnreferencedSince)
	} else {
		annotations[v1alpha1.AnnotationUnreferencedSince] = *moment
	}
	meta.SetAnnotations(annotations)
	if err := c.client.Patch(ctx, meta, before); err != nil && !isStale(err) {
		return err
	}
	return nil
}

// references tells whether an addon reads a values Secret, its generated one included: for what it asks for, or for what
// runs. A change may wait for days until it is installed or put back, and one that failed is gone back on.
func references(a *v1alpha1.ZaentrumAddon, name string) bool {
	if name == v1alpha1.GeneratedSecretName(a.Name) {
		return true
	}
	reads := func(src v1alpha1.ValuesSource) bool { return src.Kind == v1alpha1.ValuesFromSecret && src.Name == name }
	if slices.ContainsFunc(a.Spec.ValuesFrom, reads) {
		return true
	}
	if a.Status.LastAppliedChart == nil {
		return false // nothing runs
	}
	if len(a.Status.History) == 0 {
		return a.Spec.Suspend // what runs was installed before that was remembered, from any of them
	}
	return slices.ContainsFunc(a.Status.History[0].ValuesFrom, reads)
}
