package addons

import (
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/informer"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/registration"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// atomicPoll is how often open requests are checked. No watch event reports a registration or a deadline.
	atomicPoll = 250 * time.Millisecond
	// atomicRetry is the delay after a failed step.
	atomicRetry       = 2 * time.Second
	atomicStepTimeout = 15 * time.Second
	// stoppedGrace is about how long an addon that a service has stopped may take to become healthy once it is started.
	stoppedGrace = 5 * time.Minute
)

// atomicController carries out atomic requests. Each step is one conditional write that stores the request's next state
// together with its effect, so any replica can continue after a crash and none needs to be the leader.
type atomicController struct {
	*Service
	audit *audit.Logger
	open  map[types.UID]*openRequest
}

// openRequest is what a replica remembers about a request. Losing it only delays the verdict.
type openRequest struct {
	generation int64
	progress   progress
	since      time.Time
	retryAt    time.Time
	lastError  string
	// lastFailure is the last problem of a component. A crashing container is briefly ready after each restart.
	lastFailure string
}

// RunAtomic carries out atomic requests until ctx is done. It sends no requests while none is open.
func (s *Service) RunAtomic(ctx context.Context, watch *cluster.Watch, auditLog *audit.Logger) {
	opened := make(chan struct{}, 1)
	var handler informer.Handler[*v1alpha1.ZaentrumAddon] = func(_, a *v1alpha1.ZaentrumAddon) {
		if a != nil && a.AtomicOpen() {
			async.Signal(opened)
		}
	}
	if _, err := watch.AddEventHandler(handler); err != nil {
		return // the watch has already stopped
	}
	c := &atomicController{Service: s, audit: auditLog}
	for {
		var poll <-chan time.Time
		if c.stepAll(ctx, watch.List()); len(c.open) > 0 {
			poll = time.After(atomicPoll)
		}
		select {
		case <-ctx.Done():
			return
		case <-opened:
		case <-poll:
		}
	}
}

func (c *atomicController) stepAll(ctx context.Context, all []*v1alpha1.ZaentrumAddon) {
	previous := c.open
	c.open = map[types.UID]*openRequest{}
	for _, a := range all {
		if !a.AtomicOpen() {
			continue
		}
		request, state := a.AtomicRequest(), previous[a.UID]
		if state == nil || state.generation != request.Generation {
			state = &openRequest{generation: request.Generation, since: c.Now()}
		}
		c.open[a.UID] = state
		if c.Now().Before(state.retryAt) {
			continue
		}
		err := c.step(ctx, a, request, state)
		if code := fault.CodeOf(err); err == nil || ctx.Err() != nil || code == fault.Conflict || code == fault.NotFound {
			continue // after a conflict, the watch delivers the change
		}
		state.retryAt = c.Now().Add(atomicRetry)
		if message := err.Error(); message != state.lastError {
			state.lastError = message
			c.Cluster.Log.WarnContext(ctx, "cannot continue an atomic install; retrying", telemetry.KeyAddon, a.Name, "reason", message)
		}
	}
}

// postpone keeps the deadline ahead while a service has stopped the addon, with at most one write a minute.
func (c *atomicController) postpone(ctx context.Context, a *v1alpha1.ZaentrumAddon, request *v1alpha1.AtomicRequest, state *openRequest) error {
	state.progress, state.since = rollingOut, c.Now()
	if request.Deadline.Sub(c.Now()) > stoppedGrace-time.Minute {
		return nil
	}
	next := *request
	next.Deadline.Time = c.Now().Add(stoppedGrace)
	return c.advance(ctx, a, &next, nil)
}

func (c *atomicController) step(ctx context.Context, a *v1alpha1.ZaentrumAddon, request *v1alpha1.AtomicRequest, state *openRequest) error {
	ctx, cancel := context.WithTimeout(ctx, atomicStepTimeout)
	defer cancel()
	switch request.State {
	case v1alpha1.AtomicRemoving:
		return c.remove(ctx, a, request)
	case v1alpha1.AtomicRollingBack:
		return c.unpin(ctx, a, request)
	}
	if a.Stopped() {
		return c.postpone(ctx, a, request, state)
	}
	seen, err := c.observe(ctx, a, state)
	if err != nil {
		return err
	}
	decided, failure := verdict(request, seen, c.Now())
	if !decided {
		return nil
	}
	next := *request
	next.Reason = failure
	switch {
	case failure == "":
		next.State, next.Note = v1alpha1.AtomicSucceeded, ""
	case request.Note != "":
		next.State = v1alpha1.AtomicFailed
	case request.Revision == 0:
		next.State = v1alpha1.AtomicRemoving
	default:
		return c.rollBack(ctx, a, next)
	}
	return c.advance(ctx, a, &next, nil)
}

// observe returns the addon's progress. It reads the database only for a healthy addon, so that an outage there does
// not delay the rollback of a broken one.
func (c *atomicController) observe(ctx context.Context, a *v1alpha1.ZaentrumAddon, state *openRequest) (observation, error) {
	seen := observation{progress: progressOf(a, "")}
	if a.Status.ObservedGeneration >= a.Generation {
		seen.message = state.explain(a)
	}
	if seen.progress == healthy {
		registered, err := c.RegistrationOf(ctx, a.Name)
		if err != nil {
			return seen, err
		}
		seen.progress, seen.manifestError = progressOf(a, registration.StateOf(a, registered.Attempt)), registered.Error
	}
	if seen.progress != state.progress {
		state.progress, state.since = seen.progress, c.Now()
	}
	seen.lasted = c.Now().Sub(state.since)
	return seen, nil
}

// explain returns unhealthyReason, followed by the last problem of a component unless the reason names it.
func (state *openRequest) explain(a *v1alpha1.ZaentrumAddon) string {
	for _, c := range slices.Backward(a.Status.Components) {
		if c.Failing {
			state.lastFailure = c.Kind + "/" + c.Name + ": " + c.Reason
		}
	}
	reason := unhealthyReason(a)
	if progressOf(a, "") != rollingOut || strings.Contains(reason, state.lastFailure) {
		return reason
	}
	return reason + "; last failure: " + state.lastFailure
}

// unhealthyReason explains why an addon is not healthy. It avoids the status message, which also lists pending deletions
// that the rollback cancels.
func unhealthyReason(a *v1alpha1.ZaentrumAddon) string {
	for _, job := range a.Status.Jobs {
		if a.Status.Phase == v1alpha1.PhaseReady && !v1alpha1.JobsFinished([]v1alpha1.JobRun{job}) {
			return "Job " + job.Name + " has not finished"
		}
	}
	if ready := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionReady); ready != nil {
		return ready.Message
	}
	return a.Status.Message
}

// rollBack restores the request's revision in one write, without suspending the addon.
func (c *atomicController) rollBack(ctx context.Context, a *v1alpha1.ZaentrumAddon, next v1alpha1.AtomicRequest) error {
	revision, err := rollbackTarget(a, next.Revision)
	if err != nil {
		next.State, next.Note = v1alpha1.AtomicFailed, "the previous revision is no longer in the history"
		return c.advance(ctx, a, &next, nil)
	}
	if err := c.loadValues(ctx, a, &revision); err != nil {
		return err
	}
	spec, notes := restoredSpec(a, revision)
	if next.ChangesRoute { // the previous version may not be safe with the new access
		spec.Route, notes = next.Route, append(notes, "restoring the previous route")
	}
	next.State, next.Note = v1alpha1.AtomicRollingBack, strings.Join(notes, "; ")
	if revision.DigestPinned {
		next.State = v1alpha1.AtomicRolledBack
	}
	return c.audit.Background(ctx, "atomicRollback", a.Name, next.User, func(ctx context.Context) error {
		return c.advance(ctx, a, &next, &spec)
	})
}

// unpin removes the digest once the operator has applied the restored revision. The operator stays on that archive, and
// a leftover digest would block a later version change that is made by applying a manifest.
func (c *atomicController) unpin(ctx context.Context, a *v1alpha1.ZaentrumAddon, request *v1alpha1.AtomicRequest) error {
	applied := a.Status.LastAppliedChart
	if a.Status.ObservedGeneration < a.Generation || applied == nil || !applied.SameArchive(v1alpha1.AppliedChart(a.Spec.Chart)) {
		return nil
	}
	next, spec := *request, a.Spec.DeepCopy()
	next.State, spec.Chart.Digest = v1alpha1.AtomicRolledBack, ""
	return c.advance(ctx, a, &next, spec)
}

// remove deletes an addon whose first install failed. Its values are kept, because a Job may already have encrypted
// external data with a generated key.
func (c *atomicController) remove(ctx context.Context, a *v1alpha1.ZaentrumAddon, request *v1alpha1.AtomicRequest) error {
	return c.audit.Background(ctx, "atomicRemove", a.Name, request.User, func(ctx context.Context) error {
		r, err := c.Cluster.Get(ctx, a.Name)
		if err != nil {
			return err
		}
		if r.Addon.UID != a.UID || !r.Addon.AtomicOpen() {
			return errAtomicChanged
		}
		_, err = c.deleteAddon(ctx, a.Name, deletion{keepValues: true, generation: &a.Generation})
		return err
	})
}

var errAtomicChanged = fault.New(fault.Conflict, "the atomic request has changed")

// advance stores the request's next state and, unless it is nil, a new spec. It fails with a conflict if the addon's
// generation or request is no longer that of a.
func (c *atomicController) advance(ctx context.Context, a *v1alpha1.ZaentrumAddon, next *v1alpha1.AtomicRequest, spec *v1alpha1.ZaentrumAddonSpec) error {
	_, err := c.write(&httpx.Call{Ctx: ctx, WriteCtx: ctx}, mutation{
		name: a.Name, generation: &a.Generation, user: next.User,
		validate: func(live *v1alpha1.ZaentrumAddon) error {
			if live.UID != a.UID || live.Annotations[v1alpha1.AnnotationAtomic] != a.Annotations[v1alpha1.AnnotationAtomic] {
				return errAtomicChanged
			}
			return nil
		},
		change: func(live *v1alpha1.ZaentrumAddonSpec) {
			if spec != nil {
				live.Chart, live.ValuesFrom, live.Route = spec.Chart, spec.ValuesFrom, spec.Route
				if v1alpha1.ValuesDigest(live.Values) != v1alpha1.ValuesDigest(spec.Values) {
					live.Values = spec.Values
				}
			}
		},
		stamp: func(r *cluster.Resource, generation int64) {
			next.Current = generation
			setAtomicRequest(r, next)
		},
	})
	return err
}
