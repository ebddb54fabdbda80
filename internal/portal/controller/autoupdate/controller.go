// Package autoupdate is the controller that installs harmless chart versions. Its state is the addon's
// addons.UpdateStatus, and its transition function is next. Package atomicinstall follows the rollouts that it starts.
package autoupdate

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/api/previews"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// pollInterval is how often windows, ages and the time of the last check are compared with the clock.
	pollInterval = 20 * time.Second
	// A pass reads all addons. The pause before the next grows with their number, so that the work for a burst of watch
	// events does not grow with its square.
	minPause      = 100 * time.Millisecond
	pausePerAddon = 10 * time.Millisecond
	stepTimeout   = time.Minute
)

// Controller carries out automatic updates. Every replica runs it, and only the one whose write succeeds reports the
// outcome.
type Controller struct {
	Addons   *addons.Service
	Previews *previews.Handlers
	Audit    *audit.Logger
	Metrics  *telemetry.Portal

	// failures delays the next plan of an addon after an error, unless the addon changes.
	failures map[types.UID]failure
}

type failure struct {
	resourceVersion string
	retryAt         time.Time
}

// Run checks for newer chart versions and carries out automatic updates until ctx is done. It sends no Kubernetes
// requests unless an addon that has opted in has a new version.
func (c *Controller) Run(ctx context.Context, watch *cluster.Watch) {
	check, step := make(chan struct{}, 1), make(chan struct{}, 1)
	var handler informer.Handler[*v1alpha1.ZaentrumAddon] = func(_, _ *v1alpha1.ZaentrumAddon) {
		async.Signal(check)
		async.Signal(step)
	}
	if _, err := watch.AddEventHandler(handler); err != nil || !watch.WaitForSync(ctx) {
		return // the watch has stopped
	}
	interval := c.Addons.UpdateInterval
	poll := min(cmp.Or(interval, pollInterval), pollInterval)
	var group sync.WaitGroup
	defer group.Wait()
	if interval > 0 {
		group.Go(func() { // separately, so that a slow registry delays no outcome
			repeat(ctx, poll, check, watch, func(all []*v1alpha1.ZaentrumAddon) {
				c.Addons.CheckVersions(ctx, all, interval)
				async.Signal(step)
			})
		})
	}
	c.failures = map[types.UID]failure{}
	repeat(ctx, poll, step, watch, func(all []*v1alpha1.ZaentrumAddon) { c.reconcileAll(ctx, all) })
}

// repeat calls pass with all addons after each signal, and at least once per interval, until ctx is done.
func repeat(ctx context.Context, interval time.Duration, signal <-chan struct{}, watch *cluster.Watch, pass func([]*v1alpha1.ZaentrumAddon)) {
	for ctx.Err() == nil {
		all := watch.List()
		pass(all)
		select {
		case <-ctx.Done():
		case <-signal:
			async.Sleep(ctx, max(minPause, time.Duration(len(all))*pausePerAddon))
		case <-time.After(interval):
		}
	}
}

// reconcileAll updates one addon at a time, in the same order on every replica. Many rollouts at once could exhaust the
// cluster and roll back versions that work.
func (c *Controller) reconcileAll(ctx context.Context, all []*v1alpha1.ZaentrumAddon) {
	slices.SortFunc(all, func(a, b *v1alpha1.ZaentrumAddon) int { return cmp.Compare(a.Name, b.Name) })
	reviews := map[string]string{}
	var started, idle []*v1alpha1.ZaentrumAddon
	for _, a := range all {
		auto := addons.AutoUpdateOf(a)
		if auto != nil && auto.Review != nil {
			reviews[a.Name] = cmp.Or(auto.Review.Reason, string(auto.Review.Outcome))
		}
		switch {
		case a.DeletionTimestamp != nil || a.Undecodable():
		case addons.UpdateStatusOf(a).Started():
			started = append(started, a)
		case auto != nil:
			idle = append(idle, a)
		}
	}

	c.Metrics.UpdatesInReview(reviews)
	for _, a := range started {
		_, err := c.reconcile(ctx, a)
		c.logFailure(ctx, a, err)
	}

	// A failed backup can delay an update for its whole window, which must not keep the other addons from being updated.
	if slices.ContainsFunc(started, func(a *v1alpha1.ZaentrumAddon) bool { return a.BackupWait() != v1alpha1.ReasonBackupFailed }) {
		return
	}

	maps.DeleteFunc(c.failures, func(_ types.UID, f failure) bool { return !c.Addons.Now().Before(f.retryAt) })
	for _, a := range idle {
		if f, failed := c.failures[a.UID]; failed && f.resourceVersion == a.ResourceVersion {
			continue
		}
		starts, err := c.reconcile(ctx, a)
		if err != nil {
			c.failures[a.UID] = failure{a.ResourceVersion, c.Addons.Now().Add(c.Addons.UpdateInterval)}
		}
		if c.logFailure(ctx, a, err); starts || fault.CodeOf(err) == fault.Conflict {
			return // the watch delivers the change
		}
	}
}

func (c *Controller) logFailure(ctx context.Context, a *v1alpha1.ZaentrumAddon, err error) {
	if code := fault.CodeOf(err); err != nil && ctx.Err() == nil && code != fault.Conflict && code != fault.NotFound {
		c.Addons.Cluster.Log.WarnContext(ctx, "cannot continue an automatic update; retrying later", telemetry.KeyAddon, a.Name, "reason", err.Error())
	}
}

func (c *Controller) observe(a *v1alpha1.ZaentrumAddon) observation {
	return observation{addon: a, published: c.Addons.Published(a), now: c.Addons.Now(), interval: c.Addons.UpdateInterval}
}

// reconcile performs the addon's next action, and reports whether that started an update.
func (c *Controller) reconcile(ctx context.Context, a *v1alpha1.ZaentrumAddon) (started bool, _ error) {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	do := next(c.observe(a))
	if do.kind != wait && do.kind != finish && do.kind != withdraw {
		// The version may have been withdrawn, or another replica may have acted on a newer one.
		if err := c.Addons.Recheck(ctx, a); err != nil {
			return false, err
		}
		do = next(c.observe(a))
	}
	switch do.kind {
	case plan:
		return c.plan(ctx, a, do.status, do.candidate)
	case hold:
		return false, c.record(ctx, a, do.status, do.candidate)
	case forget:
		return false, c.store(ctx, a, do.status, addons.Step{})
	case withdraw:
		return false, c.withdraw(ctx, a, do.status)
	case finish:
		return false, c.finish(ctx, a, do.status, do.candidate)
	}
	return false, nil
}
