// Package pending defines the errors that end the reconcile of a service with a condition.
package pending

import (
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Error ends a reconcile with a condition. The reconcile is retried only if Cause is set; otherwise a watch
// event triggers the next one.
type Error struct {
	Reason, Message string
	Blocked         bool // the user must act
	Cause           error
	Subject         servicesv1.ObjectReference // the object that is not ready, if any
	DataLossID      string                     // the value of spec.acceptDataLoss that ends this state, if any
}

func (e *Error) Error() string { return e.Message }

// Waiting reports a state that resolves by itself.
func Waiting(reason, format string, args ...any) *Error {
	return &Error{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Blocked reports a state that the user must resolve.
func Blocked(reason, format string, args ...any) *Error {
	return &Error{Reason: reason, Message: fmt.Sprintf(format, args...), Blocked: true}
}

// Rejected reports a spec that cannot work. It returns nil if err is nil.
func Rejected(err error) error {
	if err != nil {
		return Blocked("Rejected", "%v", err)
	}
	return nil
}

// Failed reports an error that is retried.
func Failed(reason string, cause error) *Error {
	return &Error{Reason: reason, Message: cause.Error(), Cause: cause}
}

// Classify returns the condition for any error.
func Classify(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	e := Failed("RequestFailed", err)
	switch {
	case apierrors.IsForbidden(err):
		e.Reason = "Forbidden"
		e.Blocked = true
	// Server-side apply reports a schema mismatch as an internal error.
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err), strings.Contains(e.Message, "failed to create typed patch object"):
		e.Reason = "Rejected"
		e.Blocked = true
	}
	return e
}

// IsStale reports whether a write lost a race with another writer.
func IsStale(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

// Reasons that several steps report.
const (
	ReasonInvalidSecret      = "InvalidSecret"
	ReasonSecretNotFound     = "SecretNotFound"
	ReasonWaitingForSecret   = "WaitingForSecret"
	ReasonWaitingForDeletion = "WaitingForDeletion"
)

// NameConflict reports an object that has a name which the service needs.
func NameConflict(o servicesv1.ObjectReference) error {
	if o.Kind == serviceplan.KindSecret {
		return Blocked(servicesv1.ReasonNameConflict, "%s exists and does not belong to this service; delete it or use another name", o)
	}
	return Blocked(servicesv1.ReasonNameConflict, "%s exists and does not belong to this service; adopt it or use another name", o)
}
