package service

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/display"
)

// maxMessage keeps messages within the limit of an event's note.
const maxMessage = 1000

// pendingError ends a reconcile with a condition. The reconcile is retried only if cause is set; otherwise a watch
// event triggers the next one.
type pendingError struct {
	reason, message string
	blocked         bool // the user must act
	cause           error
	subject         services.ObjectReference // the object that is not ready, if any
}

func (e *pendingError) Error() string { return e.message }

func waiting(reason, format string, args ...any) *pendingError {
	return &pendingError{reason: reason, message: fmt.Sprintf(format, args...)}
}

func blocked(reason, format string, args ...any) *pendingError {
	return &pendingError{reason: reason, message: fmt.Sprintf(format, args...), blocked: true}
}

// rejected reports a spec that cannot work. It returns nil if err is nil.
func rejected(err error) error {
	if err == nil {
		return nil
	}
	return blocked("Rejected", "%v", err)
}

func failed(reason string, cause error) *pendingError {
	return &pendingError{reason: reason, message: cause.Error(), cause: cause}
}

func classify(err error) *pendingError {
	if e, ok := errors.AsType[*pendingError](err); ok {
		return e
	}
	e := failed("RequestFailed", err)
	switch {
	case apierrors.IsForbidden(err):
		e.reason, e.blocked = "Forbidden", true
	// Server-side apply reports a schema mismatch as an internal error.
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err), strings.Contains(e.message, "failed to create typed patch object"):
		e.reason, e.blocked = "Rejected", true
	}
	return e
}

// setCondition sets a condition and reports whether its reason changed.
func setCondition(conditions *[]metav1.Condition, generation int64, name string, value bool, reason, message string) bool {
	c := metav1.Condition{Type: name, Status: metav1.ConditionFalse, Reason: reason, Message: display.Truncate(message, maxMessage), ObservedGeneration: generation}
	if value {
		c.Status = metav1.ConditionTrue
	}
	changed := reasonOf(*conditions, name) != reason
	meta.SetStatusCondition(conditions, c)
	return changed
}

func reasonOf(conditions []metav1.Condition, name string) string {
	if c := meta.FindStatusCondition(conditions, name); c != nil {
		return c.Reason
	}
	return ""
}

func (p *pass) setCondition(name string, value bool, reason, message string) bool {
	return setCondition(&p.svc.Status.Conditions, p.svc.Generation, name, value, reason, message)
}

// setResult sets a condition that is true if err is nil.
func (p *pass) setResult(name string, err error) bool {
	if err == nil {
		return p.setCondition(name, true, "Ready", "")
	}
	e := classify(err)
	return p.setCondition(name, false, e.reason, e.message)
}

// setProgress sets the conditions of kstatus. GitOps tools stop waiting when they see Stalled, so a service that waits
// for something they may apply next, or for a retry, is Reconciling.
func (p *pass) setProgress(result error) {
	for _, name := range []string{services.ConditionReconciling, services.ConditionStalled} {
		if result != nil && name == progressCondition(classify(result)) {
			e := classify(result)
			p.setCondition(name, true, e.reason, e.message)
		} else {
			meta.RemoveStatusCondition(&p.svc.Status.Conditions, name)
		}
	}
}

func progressCondition(e *pendingError) string {
	transient := []string{reasonSecretNotFound, "ReferenceNotFound", "AdoptTargetNotFound", capability.ReasonInstallFailed}
	if e.blocked && !slices.Contains(transient, e.reason) {
		return services.ConditionStalled
	}
	return services.ConditionReconciling
}

// report writes the result of a reconcile to the status. It returns an error if the reconcile must be retried.
func (p *pass) report(ctx context.Context, result error) error {
	if isStale(result) {
		return result
	}
	status := &p.svc.Status
	status.ObservedGeneration = p.svc.Generation
	p.reportConnection()
	changed := p.setResult(services.ConditionReady, result)
	p.setProgress(result)
	if result == nil {
		status.Phase, status.Message = services.PhaseReady, "using "+status.Applied.Ref
		return p.save(ctx)
	}
	e := classify(result)
	status.Message = display.Truncate(e.message, maxMessage)
	switch {
	case p.svc.DeletionTimestamp != nil:
		status.Phase = services.PhaseDeleting
	case e.blocked:
		status.Phase = services.PhaseBlocked
	case p.migrating():
		status.Phase = services.PhaseMigrating
	default:
		status.Phase = services.PhaseProgressing
	}
	if err := p.save(ctx); err != nil {
		return errors.Join(err, e.cause)
	}
	if changed && (e.blocked || e.cause != nil) {
		p.event(corev1.EventTypeWarning, e.reason, "", e.message)
	}
	return e.cause
}

// save writes the status if it changed. It fails if the service was modified since it was read.
func (p *pass) save(ctx context.Context) error {
	if equality.Semantic.DeepEqual(p.saved, p.svc.Status) {
		return nil
	}
	u, err := p.svc.Unstructured()
	if err != nil {
		return err
	}
	if err := p.live.Status().Update(ctx, u); err != nil {
		return err
	}
	p.svc.ResourceVersion, p.saved = u.GetResourceVersion(), *p.svc.Status.DeepCopy()
	return nil
}
