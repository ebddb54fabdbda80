package service

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/connection"
	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/serviceplan"
)

// A copy holds a migration just before it publishes the new connection. status.copy is its only state, and each phase is
// stored before it has any effect. The bound addons are stopped for exactly as long as the stored phase says so, and the
// write of the connection Secret is the point at which the copy succeeds.

const (
	// copyPoll is how often a copy checks its Job and the addons' pods, which are not watched.
	copyPoll = time.Second
	// switchTimeout limits how long the addons stay stopped for a new datastore that has the data but cannot be published.
	switchTimeout = 3 * time.Minute
)

// copies reports whether the data has to be copied before the connection is switched.
func (p *pass) copies() bool {
	return p.svc.DeletionTimestamp == nil && serviceplan.Copies(p.svc, p.svc.Status.Applied.Target)
}

// settleCopy ends a copy whose connection has been published, or that the spec no longer asks for.
func (p *pass) settleCopy(ctx context.Context) error {
	status := &p.svc.Status
	state := status.Copy
	if state == nil {
		return nil
	}
	if state.Phase == services.CopySwitching {
		published, err := p.getSecret(ctx, p.svc.Ref().ConnectionSecretName())
		if err != nil {
			return err
		}
		if published != nil && published.Annotations[annotationRevision] != state.SourceRevision {
			status.Applied.Target = state.Target // the controller may have exited before it stored this
		}
	}
	retry := state.Phase == services.CopyFailed && state.Attempt != p.svc.Spec.CopyAttempt
	if p.copies() && state.Target == serviceplan.Target(p.svc) && p.checkProtection(ctx) == nil && !retry {
		return nil
	}
	if err := p.removeCopyObjects(ctx, false); err != nil {
		return err
	}
	status.Copy = nil
	if err := p.save(ctx); err != nil {
		return err
	}
	if status.Applied.Target == state.Target {
		p.event(corev1.EventTypeNormal, "CopyCompleted", state.ID, "Copied the data to "+state.Target.Ref)
	} else if state.Phase != services.CopyFailed {
		p.event(corev1.EventTypeNormal, "CopyCancelled", state.ID, "Cancelled the copy to "+state.Target.Ref)
	}
	return nil
}

// cancelCopy starts the addons of a service that is being deleted, which they may hold for a long time or outlive.
func (p *pass) cancelCopy(ctx context.Context) error {
	if p.svc.Status.Applied == nil || (p.svc.Status.Copy == nil && !p.svc.Spec.CopyData) {
		return nil
	}
	if err := runSteps(ctx, p.settleCopy, p.findConsumers, p.syncBindings); err != nil && classify(err).cause != nil {
		return err // only a failed request holds the deletion
	}
	return nil
}

// requireCopy returns nil once the data is in the datastore that next leads to. It starts the copy.
func (p *pass) requireCopy(ctx context.Context, next connection.Connection) error {
	if p.svc.Status.Copy == nil {
		if err := p.startCopy(ctx); err != nil {
			return err
		}
	}
	environment, err := copyEnvironment("TARGET", next)
	if err != nil {
		return p.failCopy(ctx, "cannot use the new connection: %v", err)
	}
	if p.svc.Status.Copy.Phase == services.CopySwitching {
		return p.checkCopiedTo(ctx, environment)
	}
	if err := p.writeCopySecret(ctx, environment); err != nil {
		return err
	}
	if err := p.runCopyJob(ctx, jobCheck, "testing the copy while the addons keep running"); err != nil {
		return err
	}
	if err := p.checkStoppable(ctx); err != nil {
		return err
	}
	if err := p.setCopyPhase(ctx, services.CopyStopping); err != nil {
		return err
	}
	return p.advanceCopy(ctx)
}

func (p *pass) startCopy(ctx context.Context) error {
	from, to := p.svc.Status.Applied.Target, serviceplan.Target(p.svc)
	cluster, err := serviceplan.CopyCluster(p.svc, from)
	if err != nil {
		return blocked(reasonCopyRefused, "%v", err)
	}
	source, err := p.getSecret(ctx, p.svc.Ref().ConnectionSecretName())
	if err != nil {
		return err
	}
	if source == nil || !p.owns(source) {
		return blocked(reasonCopyRefused, "the connection to %s is unknown, because its Secret was deleted; revert the spec to publish it again", from.Ref)
	}
	p.svc.Status.Copy = &services.CopyStatus{
		ID: strings.ToLower(rand.Text()[:6]), Target: to, Attempt: p.svc.Spec.CopyAttempt,
		SourceRevision: source.Annotations[annotationRevision], Cluster: cluster,
	}
	if err := p.setCopyPhase(ctx, services.CopyChecking); err != nil {
		return err
	}
	p.event(corev1.EventTypeNormal, "CopyStarted", p.svc.Status.Copy.ID, fmt.Sprintf("Copying the data from %s to %s", from.Ref, to.Ref))
	return nil
}

// writeCopySecret stores both connections for the Jobs. The source is what the consumers use.
func (p *pass) writeCopySecret(ctx context.Context, target secretData) error {
	published, err := p.requireSecret(ctx, p.svc.Ref().ConnectionSecretName(), services.KeyURI)
	if err != nil {
		return err
	}
	var environment secretData
	source, err := p.driver.protocol.FromSecret(published)
	if err == nil {
		environment, err = copyEnvironment("SOURCE", source)
	}
	if err != nil {
		return p.failCopy(ctx, "cannot use the old connection: %v", err)
	}
	maps.Copy(environment, target)
	_, err = p.writeSecret(ctx, p.copySecretName(), func(s *corev1.Secret) error {
		p.ownByService(s)
		s.Data = environment
		return nil
	})
	return err
}

// checkCopiedTo fails the copy if the spec's connection now leads somewhere else than the Job's did.
func (p *pass) checkCopiedTo(ctx context.Context, target secretData) error {
	used, err := p.getSecret(ctx, p.copySecretName())
	if err != nil {
		return err
	}
	if used == nil || !bytes.Equal(used.Data["TARGET"], target["TARGET"]) {
		return p.failCopy(ctx, "the new connection changed during the copy")
	}
	return nil
}

// advanceCopy runs the phases in which the addons are stopped. It comes before the other steps of a reconcile, so that
// none of their failures can keep the addons stopped.
func (p *pass) advanceCopy(ctx context.Context) error {
	state := p.svc.Status.Copy
	if state == nil {
		return nil
	}
	if state.Phase == services.CopyStopping {
		if err := p.awaitStopped(ctx); err != nil {
			return err
		}
		if err := p.setCopyPhase(ctx, services.CopyCopying); err != nil {
			return err
		}
	}
	switch state.Phase {
	case services.CopyCopying:
		if err := p.checkStillStopped(ctx); err != nil {
			return err
		}
		if err := p.runCopyJob(ctx, jobCopy, "copying the data to "+state.Target.Ref); err != nil {
			return err
		}
		return p.setCopyPhase(ctx, services.CopySwitching)
	case services.CopySwitching:
		p.requeueWithin(rolloutPoll)
		return p.checkStillStopped(ctx)
	case services.CopyFailed:
		return p.reportFailedCopy(ctx)
	}
	return nil
}

// finishCopy follows the attempt to publish the connection, which ended with result. It settles the copy, or gives up on
// a switch that has been held for too long.
func (p *pass) finishCopy(ctx context.Context, result error) error {
	if isStale(result) || p.svc.Status.Copy == nil || p.svc.Status.Copy.Phase != services.CopySwitching {
		return result
	}
	if err := p.settleCopy(ctx); err != nil {
		return err
	}
	state := p.svc.Status.Copy
	// After a failed request, the Secret may have been written.
	if state == nil || result == nil || classify(result).cause != nil || p.Now().Sub(state.Since.Time) < switchTimeout {
		return result
	}
	return p.failCopy(ctx, "the data was copied, but the new datastore cannot be used: %v", result)
}

func (p *pass) setCopyPhase(ctx context.Context, phase services.CopyPhase) error {
	state := p.svc.Status.Copy
	before := *state
	state.Phase, state.Since = phase, metav1.NewTime(p.Now())
	err := p.save(ctx)
	if err != nil && before.Phase != "" {
		*state = before
	}
	return err
}

func (p *pass) copyInProgress(format string, args ...any) error {
	p.requeueWithin(copyPoll)
	return waiting("CopyingData", format, args...)
}

// failCopy gives up a copy, which starts the addons with the old connection. It always returns an error.
func (p *pass) failCopy(ctx context.Context, format string, args ...any) error {
	p.svc.Status.Copy.Message = display.Truncate(fmt.Sprintf(format, args...), maxMessage)
	if err := p.setCopyPhase(ctx, services.CopyFailed); err != nil {
		return err
	}
	return p.reportFailedCopy(ctx)
}

func (p *pass) reportFailedCopy(ctx context.Context) error {
	if err := p.removeCopyObjects(ctx, true); err != nil {
		return err
	}
	return blocked(services.ReasonCopyFailed, "the copy failed: %s; the service still uses %s; to retry: zae service update %s --copy-data",
		p.svc.Status.Copy.Message, p.svc.Status.Applied.Ref, p.svc.Ref())
}
