package atomicinstall

import (
	"cmp"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/api/addons"
)

// The controller follows a rollout. Any other change to the spec ends it.
//
//	           ┌─ healthy ──────────────────────────────────────────> Succeeded
//	           ├─ failed: restore the revision by digest ──> RollingBack
//	Pending ───┤                  applied: remove the digest └──────> RolledBack
//	           ├─ failed first install ──> Removing ────────────────> addon deleted
//	           └─ cannot be undone, or the rollback is not applied ─> Failed
//
// An automatic rollback ends as Failed if it is refused for 30 seconds, or is not applied within the install's timeout, but
// at least four minutes.

const (
	// settleTime is how long an addon must stay healthy, or broken, before an atomic install is decided. A container
	// without a readiness probe is ready for a moment before it crashes.
	settleTime = 5 * time.Second
	// registrationGrace is how long a manifest may fail. The first attempts can fail until the Service routes to the
	// new pods.
	registrationGrace = 30 * time.Second
	// startGrace is the least time that an addon gets to become healthy after a stop. A stop restarts every component, even
	// those that the change does not touch and that its timeout therefore does not allow for.
	startGrace = 4 * time.Minute
	// rollbackGrace is how long the cluster may refuse a rollback before the request fails.
	rollbackGrace = 30 * time.Second
)

// action is the effect that is stored together with a request's next state.
type action int

const (
	wait     action = iota // write nothing
	record                 // store only the request
	rollBack               // restore the request's revision, pinned to its archive
	unpin                  // remove that digest
	remove                 // delete the addon
)

// next is the transition function. It returns what to do about an open request, and the request that results.
func next(a *v1alpha1.ZaentrumAddon, request v1alpha1.AtomicRequest, seen observation, now time.Time) (action, v1alpha1.AtomicRequest) {
	switch {
	case request.State == v1alpha1.AtomicRemoving:
		return remove, request
	case request.IsRollback() && specApplied(a):
		if request.RollbackStalled {
			request.RollbackStalled = false
			request.Note = ""
		}
		request.State = v1alpha1.AtomicRolledBack
		return unpin, request
	case seen.progress == stopped || seen.progress == backingUp:
		return postpone(request, seen.progress, now)
	case request.IsRollback():
		return awaitRollback(request, seen, now)
	}

	decided, failure := verdict(&request, seen, now)
	if !decided {
		return wait, request
	}
	request.Reason = failure

	switch revision, err := addons.RollbackTarget(a, request.Revision); {
	case failure == "":
		request.State, request.Note = v1alpha1.AtomicSucceeded, ""
	case request.Irreversible:
		request.State = v1alpha1.AtomicFailed
	case request.Revision == 0:
		request.State = v1alpha1.AtomicRemoving
	case err != nil:
		request.State, request.Note = v1alpha1.AtomicFailed, "the previous revision is no longer in the history"
	case revision.DigestPinned:
		request.State = v1alpha1.AtomicRolledBack
		return rollBack, request
	default:
		request.State = v1alpha1.AtomicRollingBack
		request.Deadline.Time = now.Add(max(time.Duration(request.TimeoutSeconds)*time.Second, startGrace))
		return rollBack, request
	}

	return record, request
}

// awaitRollback fails a request whose rollback is not applied, so that backups and restores no longer wait for it.
func awaitRollback(request v1alpha1.AtomicRequest, seen observation, now time.Time) (action, v1alpha1.AtomicRequest) {
	refused := seen.progress == broken && seen.lasted >= rollbackGrace
	expired := !now.Before(request.Deadline.Time) && seen.lasted >= settleTime
	if !refused && !expired {
		return wait, request
	}
	request.State = v1alpha1.AtomicFailed
	request.RollbackStalled = true
	request.Note = "the rollback cannot be applied: " + cmp.Or(seen.message, "the operator has not reconciled the addon")
	return record, request
}

// needsStep reports whether the addon has an open request, or a stalled rollback that has been applied after all.
func needsStep(a *v1alpha1.ZaentrumAddon) bool {
	request := a.AtomicRequest()
	return request != nil && (a.AtomicOpen() || (request.RollbackStalled && specApplied(a)))
}

func specApplied(a *v1alpha1.ZaentrumAddon) bool {
	applied := a.Status.LastAppliedChart
	return a.Status.ObservedGeneration >= a.Generation && applied != nil && applied.SameArchive(v1alpha1.AppliedChart(a.Spec.Chart))
}

// postpone keeps the whole timeout ahead while the rollout cannot proceed. The deadline moves in steps, to save writes.
func postpone(request v1alpha1.AtomicRequest, p progress, now time.Time) (action, v1alpha1.AtomicRequest) {
	timeout := time.Duration(request.TimeoutSeconds) * time.Second
	if p == stopped || timeout == 0 {
		timeout = max(timeout, startGrace)
	}
	if request.Deadline.Sub(now) > timeout {
		return wait, request
	}
	request.Deadline.Time = now.Add(timeout + min(max(timeout/4, settleTime), time.Minute))
	return record, request
}

// verdict decides an atomic install. failure is empty if it succeeded. A healthy addon is never failed only because the
// deadline has passed, which may happen while no API server is running.
func verdict(request *v1alpha1.AtomicRequest, o observation, now time.Time) (decided bool, failure string) {
	expired, settled := !now.Before(request.Deadline.Time), o.lasted >= settleTime
	switch {
	case o.progress == crashing && request.Revision != 0 && !request.Irreversible:
		// With the Recreate strategy, no old pod is serving, and a rollback ends that outage.
		return expired || settled, "kept crashing: " + o.message
	case o.progress == rollingOut || o.progress == crashing:
		return expired, "did not become healthy in time: " + cmp.Or(o.message, "the operator has not applied the change")
	case o.progress == broken:
		// A first install serves no users, and its removal would delete the Job's log before the client has read it.
		final := o.jobFailed && request.Revision != 0
		return expired || settled || final, "failed: " + o.message
	case o.progress == registering:
		// Nothing shows that the manifest is broken, such as during a database outage.
		return expired && o.lasted >= registrationGrace, ""
	case o.progress == unregistered && request.Registered:
		// An addon that was not registered before the change succeeds without a registration.
		return o.lasted >= registrationGrace || (expired && settled), "is running, but its manifest no longer works: " + o.manifestError
	}
	return settled, ""
}
