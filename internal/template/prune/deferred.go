package prune

import (
	"zaentrum.io/zae/internal/template"
)

// Some deletions pass the object brake, and can then wait for days. If they counted all that time, the brake would hold
// an ordinary revocation later. It therefore records them when they are due, as if they were done, and stores their
// number in Brake.Deferred so that they do not count twice.

// isDeferred reports whether a decision is such a wait.
func (d *decider) isDeferred(decision Decision) bool {
	if decision.Reason == AwaitsNamespace {
		return !d.Relatives.Unsettled // otherwise it may yet be handed over
	}

	// Data would not be deleted before its grace period ends, so a mistake that is reverted by then does not count.
	return d.isHeldByKind(decision) && !d.timers.blocked && !d.Now.Before(d.graceDeadline(decision.Object))
}

func (d *decider) isHeldByKind(decision Decision) bool {
	switch decision.Reason {
	case DataHeld:
		return d.data.byKind
	case HeldByParent:
		return (d.Parent != nil && d.Parent.ByKind) || (decision.Child && d.Own.ByKind)
	default:
		return false
	}
}

// weighDeferrable sums up the matching objects whose deletion may have been deferred, whichever rule applies to them now.
func (d *decider) weighDeferrable(matches func(*Object) bool) (weight int) {
	for i := range d.Objects {
		o := &d.Objects[i]
		deferrable := o.hasData() || (d.lostNamespaces[o.Restricts] != nil && !o.Grant)
		if deferrable && matches(o) {
			weight += o.Weight
		}
	}
	return weight
}

// stillDeferred returns the stored number, without the objects that are gone or rendered again.
func (d *decider) stillDeferred() int {
	if d.Incomplete {
		return d.Brakes.Objects.Deferred
	}
	return min(d.Brakes.Objects.Deferred, d.weighDeferrable((*Object).isLost))
}

// alreadyCounted returns the part of an impact that was deferred. It releases no data from an engaged brake.
func (d *decider) alreadyCounted(impact template.Impact) int {
	brake := d.objects.brake
	if brake.Engaged && len(impact.Data) > 0 {
		return 0
	}
	return min(brake.Deferred, d.weighDeferrable(d.isCounted))
}

// deferredAfter returns the next value of Brake.Deferred.
func (p Plan) deferredAfter(removed func(*Object) bool) int {
	d := p.decider
	waiting := 0
	for _, decision := range p.Decisions {
		if d.isDeferred(decision) {
			waiting += decision.Weight
		}
	}
	return max(waiting, d.objects.brake.Deferred-d.weighDeferrable(removed))
}
