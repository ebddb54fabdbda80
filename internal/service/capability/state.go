package capability

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/kube/helmrelease"
)

const (
	observeTimeout = time.Minute
	// Limits for the exponential backoff, in multiples of Options.RetryInterval.
	maxPollFactor  = 6
	maxRetryFactor = 60
)

// errPostponed means that an operation changed nothing, because its preconditions no longer hold or do not hold yet.
var errPostponed = errors.New("operation postponed")

// releaseState is the in-memory state of one release. Losing it in a restart is harmless.
type releaseState struct {
	capability string // empty for a workload
	helm       *helmrelease.Client
	slots      chan struct{}
	notify     func()
	fresh      atomic.Bool // observed is current

	mu          sync.Mutex
	observed    observation
	reuseCRDs   bool // no operation has run since observed was read
	poll        backoff
	op          operation // the running or last operation
	running     bool
	err         error  // result of op
	hookProblem string // of the running operation
	retry       backoff
	reported    Status // the status that events were last emitted for
}

func (s *releaseState) invalidate() {
	s.fresh.Store(false)
	s.notify()
}

func (s *releaseState) setHookProblem(problem string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hookProblem = problem
	s.notify()
}

// backoff is a timer with exponentially growing delays.
type backoff struct {
	delay time.Duration
	due   time.Time
	timer *time.Timer
}

func (b *backoff) pending() bool { return time.Now().Before(b.due) }

func (b *backoff) schedule(initial, limit time.Duration, f func()) {
	if !b.pending() {
		b.delay = min(max(initial, 2*b.delay), limit)
		b.due, b.timer = time.Now().Add(b.delay), time.AfterFunc(b.delay, f)
	}
}

func (b *backoff) reset() {
	if b.timer != nil {
		b.timer.Stop()
	}
	*b = backoff{}
}

func (m *Manager) status(ctx context.Context, d *Descriptor, state *releaseState) (Status, error) {
	state.mu.Lock()
	defer state.mu.Unlock()
	if err := m.refresh(ctx, d, state); err != nil {
		return Status{}, err
	}
	return m.withHold(ctx, d, state.withProgress(detect(d, &state.observed)))
}

// withHold gives an absent capability the reason AdoptedMissing while Options.HoldInstall holds its install.
func (m *Manager) withHold(ctx context.Context, d *Descriptor, s Status) (Status, error) {
	if s.Provenance != Absent || d.isWorkload() || m.opts.HoldInstall == nil {
		return s, nil
	}
	message, err := m.opts.HoldInstall(ctx, d.ID)
	if err != nil {
		return Status{}, detectionFailed(d.ID, err)
	}
	if message != "" {
		s = s.notReady(ReasonAdoptedMissing, "%s", message)
	}
	return s, nil
}

// refresh updates an outdated observation, with state.mu held. It does not read during an operation, when workloads
// could be seen without their release record and be mistaken for the user's own installation.
func (m *Manager) refresh(ctx context.Context, d *Descriptor, state *releaseState) error {
	if state.running || state.fresh.Load() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, observeTimeout)
	defer cancel()
	select {
	case <-m.synced:
	case <-ctx.Done():
		return detectionFailed(d.ID, errors.New("the watches on workloads, CRDs and Helm releases have not synced"))
	}
	state.fresh.Store(true) // before reading, so that a concurrent change is not lost
	o, err := m.observe(ctx, d, m.cachedControllers(state.capability), state.observed.record, m.unchangedCRDs(d, state))
	if err != nil {
		state.fresh.Store(false)
		return detectionFailed(d.ID, err)
	}
	state.observed, state.reuseCRDs = *o, true
	if o.needsPolling() {
		state.poll.schedule(m.opts.RetryInterval, maxPollFactor*m.opts.RetryInterval, state.invalidate)
	} else {
		state.poll.reset()
	}
	return nil
}

// observeLive observes without relying on any watch. It precedes every write.
func (m *Manager) observeLive(ctx context.Context, d *Descriptor, state *releaseState) (o *observation, err error) {
	var controllers map[string][]helmrelease.ObjectRef
	if !d.isWorkload() {
		if controllers, err = m.findControllers(ctx, *d); err != nil {
			return nil, detectionFailed(d.ID, err)
		}
	}
	state.mu.Lock()
	previous := state.observed.record
	state.mu.Unlock()
	if o, err = m.observe(ctx, d, controllers[d.ID], previous, nil); err != nil {
		return nil, detectionFailed(d.ID, err)
	}
	return o, nil
}

// launch runs op in the background, unless an operation is running or op is waiting to be retried. The caller holds
// state.mu.
func (m *Manager) launch(d *Descriptor, state *releaseState, op operation, run func(context.Context) error) {
	if state.running {
		return
	}
	if !op.sameGoal(state.op) {
		state.clearFailure()
	}
	if state.retry.pending() {
		return
	}
	job := func(ctx context.Context) {
		state.slots <- struct{}{}
		defer func() { <-state.slots }()
		ctx, cancel := context.WithTimeout(ctx, 3*d.timeout()) // one each for pre-hooks, post-hooks and the rest
		defer cancel()
		m.finish(state, run(ctx))
	}
	select {
	case m.jobs <- job:
		state.op, state.running = op, true
	case <-m.stopped:
	}
}

func (m *Manager) finish(state *releaseState, err error) {
	state.mu.Lock()
	defer state.mu.Unlock()

	_, wasBlocked := errors.AsType[blockedError](state.err)
	if wasBlocked && errors.Is(err, errPostponed) {
		state.retry.reset() // the wait for a finalizer is short
	}

	state.running, state.err, state.hookProblem = false, err, ""
	state.reuseCRDs = false // the watch may not have the operation's changes yet
	if err == nil {
		state.retry.reset()
	} else {
		state.retry.schedule(m.opts.RetryInterval, maxRetryFactor*m.opts.RetryInterval, state.notify)
	}
	if errors.Is(err, errPostponed) {
		state.err = nil
	}
	state.invalidate()
}

// clearFailure forgets the result of an operation that is no longer needed.
func (s *releaseState) clearFailure() {
	s.err = nil
	s.retry.reset()
}

// withProgress adds the running or failed operation to a detected status.
func (s *releaseState) withProgress(status Status) Status {
	switch {
	case !s.running && s.err == nil, status.Provenance == Adopted, status.Provenance == Indeterminate:
		return status
	case s.op.verb == uninstall:
		if _, blocked := errors.AsType[blockedError](s.err); blocked {
			return status.withWarning(ReasonUninstallBlocked, "%v", s.err)
		}
		return status.notReady(ReasonUninstalling, "uninstalling %s", status.Name)
	case s.op.verb == upgrade, s.op.verb == reconfigure && s.capability != "":
		// The deployed revision keeps serving, for example while the registry is unavailable.
		if s.err != nil {
			return status.withWarning(ReasonUpgradeFailed, "%v", s.err)
		}
		return status
	case errors.Is(s.err, errCRDsNewer):
		return status.notReady(ReasonCRDsNewer, "%v", s.err)
	case s.err != nil:
		return status.notReady(ReasonInstallFailed, "%v", s.err)
	case s.hookProblem != "":
		return status.notReady(ReasonInstalling, "installing %s %s: %s", status.Name, s.op.version, s.hookProblem)
	}
	return status.notReady(ReasonInstalling, "installing %s %s", status.Name, s.op.version)
}
