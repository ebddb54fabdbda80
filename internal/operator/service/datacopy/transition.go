// Package datacopy copies a PostgreSQL database during a migration.
//
// A copy holds a migration just before it publishes the new connection. status.copy is its only state, and each phase is
// stored before it has any effect. The bound addons are stopped for exactly as long as the stored phase says so, and the
// write of the connection Secret is the point at which the copy succeeds.
package datacopy

import (
	"context"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// A copy's only state is status.copy, and each phase is stored before it has any effect.
//
//	                             ┌─────── addons stopped ───────┐
//	new datastore ─> Checking ─> Stopping ─> Copying ─> Switching ─> connection Secret written
//	is verified         │           │           │           │
//	                    └───────────┴─────┬─────┴───────────┘
//	                                      └─> Failed ─> a higher spec.copyAttempt starts again
//
// The write of the connection Secret is the commit point. Until then, a failure or a change of the target starts the addons
// with the old database.

// Copier runs the copy of one service.
type Copier struct {
	*scope.Scope
	Addons []v1alpha1.ZaentrumAddon // bound to the service
	// APIServerRuns is true while zae's API server may write to the database. Only the user stops it.
	APIServerRuns bool
}

// Progress is what the reconcile has found out about the new datastore so far.
type Progress struct {
	// Target is set when the new datastore is verified, and its connection is about to be published.
	Target *connection.Connection
	// Held is the reason why that connection was certainly not published.
	Held error
}

type state struct {
	phase       servicesv1.CopyPhase // empty if there is no copy
	requested   bool                 // the spec asks for this copy, and its connection is not published
	targetReady bool
	heldTooLong bool
}

type action int

const (
	actionNone action = iota
	actionStart
	actionCheck
	actionStop
	actionCopy
	actionKeepStopped
	actionConfirmTarget
	actionGiveUp
	actionReportFailure
	actionEnd
)

// next is the transition function of a copy.
func next(s state) action {
	switch {
	case s.phase == "" && s.requested && s.targetReady:
		return actionStart
	case s.phase == "":
		return actionNone
	case !s.requested:
		return actionEnd
	case s.phase == servicesv1.CopyChecking && s.targetReady:
		return actionCheck
	case s.phase == servicesv1.CopyStopping:
		return actionStop
	case s.phase == servicesv1.CopyCopying:
		return actionCopy
	case s.phase == servicesv1.CopySwitching && s.heldTooLong:
		return actionGiveUp
	case s.phase == servicesv1.CopySwitching && s.targetReady:
		return actionConfirmTarget
	case s.phase == servicesv1.CopySwitching:
		return actionKeepStopped
	case s.phase == servicesv1.CopyFailed:
		return actionReportFailure
	}
	return actionNone
}

// Advance runs a copy as far as it can. It returns nil if the reconcile may continue, which with a Target means that the
// connection may be published.
func (p Copier) Advance(ctx context.Context, progress Progress) error {
	for {
		s, err := p.observe(ctx, progress)
		if err != nil {
			return err
		}

		switch next(s) {
		case actionNone:
			return nil
		case actionStart:
			err = p.startCopy(ctx)
		case actionCheck:
			err = p.check(ctx, *progress.Target)
		case actionStop:
			err = p.stop(ctx)
		case actionCopy:
			err = p.copyData(ctx)
		case actionKeepStopped:
			p.RequeueWithin(scope.RolloutPoll)
			return p.checkStillStopped(ctx)
		case actionConfirmTarget:
			return p.checkCopiedTo(ctx, *progress.Target)
		case actionGiveUp:
			return p.failCopy(ctx, "the data was copied, but the new datastore cannot be used: %v", progress.Held)
		case actionReportFailure:
			return p.reportFailedCopy(ctx)
		case actionEnd:
			err = p.end(ctx)
		}

		if err != nil {
			return err
		}
	}
}

func (p Copier) observe(ctx context.Context, progress Progress) (state, error) {
	status := &p.Service.Status
	current := p.Service.Status.Copy
	if current != nil && current.Phase == servicesv1.CopySwitching {
		published, err := p.GetSecret(ctx, p.Service.Ref().ConnectionSecretName())
		if err != nil {
			return state{}, err
		}
		if published != nil && published.Annotations[scope.AnnotationRevision] != current.SourceRevision {
			serviceplan.Publish(status.Applied, current.Target) // the controller may have exited before it stored this
		}
	}
	s := state{targetReady: progress.Target != nil}
	protected := p.Service.Spec.DeletionProtection && len(serviceplan.DataToDelete(p.Service)) > 0
	s.requested = p.Service.DeletionTimestamp == nil && serviceplan.Copies(p.Service, status.Applied.Target) && !protected
	if current == nil {
		return s, nil
	}
	retry := current.Phase == servicesv1.CopyFailed && current.Attempt != p.Service.Spec.CopyAttempt
	s.phase = current.Phase
	s.requested = s.requested && current.Target == serviceplan.Target(p.Service) && !retry
	s.heldTooLong = progress.Held != nil && p.Now().Sub(current.Since.Time) >= switchTimeout
	return s, nil
}
