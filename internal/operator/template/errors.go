package template

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/template"
)

// errPostponed ends a pass that has scheduled the next one, and leaves the status as it is.
var errPostponed = errors.New("the pass is postponed")

// waitingError ends a pass without failing the instance.
type waitingError string

func (e waitingError) Error() string { return string(e) }

// loadingError is a wait for something that the controller must load again after a restart.
type loadingError struct{ waitingError }

func (e loadingError) Unwrap() error { return e.waitingError }

// reasonError carries the reason for the Ready condition.
type reasonError struct {
	error
	reason string
}

func (e reasonError) Unwrap() error { return e.error }

// because attaches a reason to err, which may be nil.
func because(reason string, err error) error {
	if err != nil {
		return reasonError{err, reason}
	}
	return nil
}

func reasonOf(err error) string {
	if _, missing := apply.MissingPermission(err); missing {
		return apply.ReasonMissingPermission
	}
	if e, ok := errors.AsType[reasonError](err); ok {
		return e.reason
	}
	return template.ReasonApplyFailed
}

func isConflict(err error) bool { return err != nil && fault.CodeOf(err) == fault.Conflict }

// isTransient reports whether the next pass is likely to get further than the one that ended with err.
func isTransient(err error) bool {
	_, loading := errors.AsType[loadingError](err)
	return loading || isConflict(err) || errors.Is(err, errPostponed)
}

// patchError wraps the error, if any, from patching a cached object. NotFound counts as a conflict.
func patchError(err error, what string) error {
	switch {
	case err == nil:
		return nil
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
		return fault.New(fault.Conflict, "failed to update %s: the object was modified concurrently", what)
	default:
		return apply.RequestError(err, "update %s", what)
	}
}
