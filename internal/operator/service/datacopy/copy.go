package datacopy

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

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	// copyPoll is how often a copy checks its Job and the addons' pods, which are not watched.
	copyPoll = time.Second
	// switchTimeout limits how long the addons stay stopped for a new datastore that has the data but cannot be published.
	switchTimeout = 3 * time.Minute
)

// Finish advances a copy after an attempt to publish the new connection. result is the error of that attempt, and is
// returned unless advancing the copy fails.
func (p Copier) Finish(ctx context.Context, result error) error {
	if pending.IsStale(result) || p.Service.Status.Copy == nil || p.Service.Status.Copy.Phase != servicesv1.CopySwitching {
		return result
	}
	var progress Progress
	if result != nil && pending.Classify(result).Cause == nil { // after a failed request, the Secret may have been written
		progress.Held = result
	}
	if err := p.Advance(ctx, progress); err != nil {
		return err
	}
	return result
}

// check tests the copy while the addons keep running.
func (p Copier) check(ctx context.Context, target connection.Connection) error {
	environment, err := copyEnvironment("TARGET", target)
	if err != nil {
		return p.failCopy(ctx, "cannot use the new connection: %v", err)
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
	return p.setCopyPhase(ctx, servicesv1.CopyStopping)
}

func (p Copier) stop(ctx context.Context) error {
	if err := p.awaitStopped(ctx); err != nil {
		return err
	}
	return p.setCopyPhase(ctx, servicesv1.CopyCopying)
}

func (p Copier) copyData(ctx context.Context) error {
	if err := p.checkStillStopped(ctx); err != nil {
		return err
	}
	if err := p.runCopyJob(ctx, jobCopy, "copying the data to "+p.Service.Status.Copy.Target.Ref); err != nil {
		return err
	}
	return p.setCopyPhase(ctx, servicesv1.CopySwitching)
}

// end removes a copy whose connection has been published, or that the spec no longer asks for.
func (p Copier) end(ctx context.Context) error {
	status := &p.Service.Status
	ended := p.Service.Status.Copy
	if err := p.removeCopyObjects(ctx, false); err != nil {
		return err
	}
	status.Copy = nil
	if err := p.Save(ctx); err != nil {
		return err
	}
	if status.Applied.Target == ended.Target {
		p.Event(corev1.EventTypeNormal, "CopyCompleted", ended.ID, "Copied the data to "+ended.Target.Ref)
	} else if ended.Phase != servicesv1.CopyFailed {
		p.Event(corev1.EventTypeNormal, "CopyCancelled", ended.ID, "Cancelled the copy to "+ended.Target.Ref)
	}
	return nil
}

func (p Copier) startCopy(ctx context.Context) error {
	from := p.Service.Status.Applied.Target
	to := serviceplan.Target(p.Service)
	cluster, err := serviceplan.CopyCluster(p.Service, from)
	if err != nil {
		return pending.Blocked(reasonCopyRefused, "%v", err)
	}
	source, err := p.GetSecret(ctx, p.Service.Ref().ConnectionSecretName())
	if err != nil {
		return err
	}
	if source == nil || !p.Owns(source) {
		return pending.Blocked(reasonCopyRefused, "the connection to %s is unknown, because its Secret was deleted; revert the spec to publish it again", from.Ref)
	}
	p.Service.Status.Copy = &servicesv1.CopyStatus{
		ID:             strings.ToLower(rand.Text()[:6]),
		Target:         to,
		Attempt:        p.Service.Spec.CopyAttempt,
		SourceRevision: source.Annotations[scope.AnnotationRevision],
		Cluster:        cluster,
	}
	if err := p.setCopyPhase(ctx, servicesv1.CopyChecking); err != nil {
		return err
	}
	p.Event(corev1.EventTypeNormal, "CopyStarted", p.Service.Status.Copy.ID, fmt.Sprintf("Copying the data from %s to %s", from.Ref, to.Ref))
	return nil
}

func sourceEnvironment(published scope.SecretData) (scope.SecretData, error) {
	source, err := connection.Postgres.FromSecret(published)
	if err != nil {
		return nil, err
	}
	return copyEnvironment("SOURCE", source)
}

// writeCopySecret stores both connections for the Jobs. The source is what the consumers use.
func (p Copier) writeCopySecret(ctx context.Context, target scope.SecretData) error {
	published, err := p.RequireSecret(ctx, p.Service.Ref().ConnectionSecretName(), servicesv1.KeyURI)
	if err != nil {
		return err
	}
	environment, err := sourceEnvironment(published)
	if err != nil {
		return p.failCopy(ctx, "cannot use the old connection: %v", err)
	}
	maps.Copy(environment, target)
	_, err = p.WriteSecret(ctx, p.copySecretName(), func(s *corev1.Secret) error {
		p.ownByService(s)
		s.Data = environment
		return nil
	})
	return err
}

// checkCopiedTo fails the copy if the spec's connection now leads somewhere else than the Job's did.
func (p Copier) checkCopiedTo(ctx context.Context, to connection.Connection) error {
	target, err := copyEnvironment("TARGET", to)
	if err != nil {
		return p.failCopy(ctx, "cannot use the new connection: %v", err)
	}
	used, err := p.GetSecret(ctx, p.copySecretName())
	if err != nil {
		return err
	}
	if used == nil || !bytes.Equal(used.Data["TARGET"], target["TARGET"]) {
		return p.failCopy(ctx, "the new connection changed during the copy")
	}
	return nil
}

func (p Copier) setCopyPhase(ctx context.Context, phase servicesv1.CopyPhase) error {
	current := p.Service.Status.Copy
	before := *current
	current.Phase = phase
	current.Since = metav1.NewTime(p.Now())
	err := p.Save(ctx)
	if err != nil && before.Phase != "" {
		*current = before
	}
	return err
}

func (p Copier) copyInProgress(format string, args ...any) error {
	p.RequeueWithin(copyPoll)
	return pending.Waiting("CopyingData", format, args...)
}

// failCopy gives up a copy, which starts the addons with the old connection. It always returns an error.
func (p Copier) failCopy(ctx context.Context, format string, args ...any) error {
	p.Service.Status.Copy.Message = display.Truncate(fmt.Sprintf(format, args...), scope.MaxMessage)
	if err := p.setCopyPhase(ctx, servicesv1.CopyFailed); err != nil {
		return err
	}
	return p.reportFailedCopy(ctx)
}

func (p Copier) reportFailedCopy(ctx context.Context) error {
	if err := p.removeCopyObjects(ctx, true); err != nil {
		return err
	}
	return pending.Blocked(servicesv1.ReasonCopyFailed, "the copy failed: %s; the service still uses %s; to retry: zae service update %s --copy-data",
		p.Service.Status.Copy.Message, p.Service.Status.Applied.Ref, p.Service.Ref())
}
