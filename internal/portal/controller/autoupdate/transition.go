package autoupdate

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/httpx"
)

// The controller goes through the candidate versions from the newest. It shares that list (addons.Candidates) and the
// verdict on a plan (AddonChart.Hold) with outdated and upgrade --all.
//
//	                       ┌─ not harmless ──> Held: try the next candidate
//	candidate ──> preview ─┼─ too young: try the next candidate        ┌─ Succeeded ───> Installed
//	                       ├─ window closed: wait                      ├─ RollingBack ─> RolledBack
//	                       └─ Started, with an atomic install ─────────┼─ Failed ──────> Failed
//	                                                                   ├─ not applied ─> Withdrawn
//	                                                                   └─ spec changed > Interrupted

// recheckPeriod is how long a refused or unverified version is planned again. A signature is pushed after its chart, and
// the operator may have been unable to reach the registry.
const recheckPeriod = time.Hour

// withdrawalDelay lets the operator, which applies no update after its window, report one that it applied just before.
const withdrawalDelay = time.Minute

// observation is everything that decides the next action for an addon.
type observation struct {
	addon *v1alpha1.ZaentrumAddon
	// published is nil if the chart's versions are unknown.
	published *registry.Catalog
	now       time.Time
	// interval is how often registries are checked. Zero turns off automatic updates.
	interval time.Duration
}

type actionKind int

const (
	wait     actionKind = iota
	plan                // plan a candidate, then start it or record the result
	hold                // report that a candidate was rolled back by an admin
	forget              // drop the versions that are no longer candidates
	finish              // record the outcome of the started update
	withdraw            // revert a started update that was not applied in its window
)

// action is one write to an addon.
type action struct {
	kind      actionKind
	candidate addons.Candidate
	// status is the status that the write starts from.
	status addons.UpdateStatus
}

// next is the transition function. It goes through the candidates from the newest, and stops at the first that may be
// installed. Versions are planned even outside the window and before their minimum age, so that an admin learns early
// that one needs review.
func next(o observation) action {
	a := o.addon
	status, auto := addons.UpdateStatusOf(a), addons.AutoUpdateOf(a)
	if status.Started() {
		if a.BackupWait() != "" && a.AtomicRequest().MissedWindow(metav1.NewTime(o.now.Add(-withdrawalDelay))) {
			return action{kind: withdraw, status: status}
		}
		result := startedOutcome(a, status)
		if result == nil {
			return action{}
		}
		return action{finish, addons.Candidate{Version: result.Version, Review: result}, status}
	}

	if auto == nil || auto.Skipped != "" || o.published == nil || o.interval == 0 {
		return action{}
	}

	candidates, recorded := addons.Candidates(a, o.published, auto.Range), len(status.Planned)
	status.Planned = slices.DeleteFunc(status.Planned, func(planned addons.Candidate) bool {
		return !slices.ContainsFunc(candidates, func(c addons.Candidate) bool { return c.Version == planned.Version })
	})
	if len(status.Planned) < recorded {
		return action{kind: forget, status: status}
	}

	for _, c := range candidates {
		switch {
		case c.Reverted():
			if !status.Find(c.Version).Reverted() {
				return action{hold, c, status}
			}
		case c.Generation != a.Generation, o.recheckDue(c), mayStart(c, auto.AutoUpdatePolicy, o.now):
			return action{plan, c, status}
		case c.Eligible(auto.AutoUpdatePolicy, o.now):
			return action{} // until the window opens
		}
	}

	return action{}
}

func mayStart(c addons.Candidate, policy apitype.AutoUpdatePolicy, now time.Time) bool {
	return c.Eligible(policy, now) && addons.WindowOpen(policy, now)
}

func (o observation) recheckDue(c addons.Candidate) bool {
	if c.Review == nil || (c.Review.Reason != apitype.HeldRefused && c.Review.Reason != apitype.HeldUntrusted) {
		return false
	}
	return o.now.Sub(c.PlannedAt) >= o.interval && o.now.Sub(c.Review.Time.Time) < max(recheckPeriod, 2*o.interval)
}

// startedOutcome returns the outcome of a started update, or nil while its atomic install is undecided.
func startedOutcome(a *v1alpha1.ZaentrumAddon, status addons.UpdateStatus) *apitype.AutoUpdateResult {
	result := &apitype.AutoUpdateResult{
		Version: status.Last.Version,
		Outcome: apitype.AutoUpdateInterrupted,
		Message: "the addon was changed during the update, which ended the automatic rollback",
	}
	request := a.LastAtomicRequest()
	if request == nil || request.Generation != status.Generation {
		return result
	}
	failure := httpx.Sanitize(cmp.Or(request.Reason, "failed"))
	switch request.State {
	case v1alpha1.AtomicSucceeded:
		result.Outcome, result.Message = apitype.AutoUpdateInstalled, ""
	case v1alpha1.AtomicRollingBack, v1alpha1.AtomicRolledBack:
		result.Outcome = apitype.AutoUpdateRolledBack
		result.Message = "it was rolled back because it " + failure + "; see: zae addon logs " + a.Name + " --previous"
	case v1alpha1.AtomicFailed:
		result.Outcome, result.Message = apitype.AutoUpdateFailed, "it "+failure+"; "+httpx.Sanitize(request.Note)
	default:
		if request.Current == a.Generation {
			return nil
		}
	}
	return result
}
