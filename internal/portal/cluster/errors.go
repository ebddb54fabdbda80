package cluster

import (
	"context"
	"errors"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/portal/httpx"
)

// kindMissing reports whether err means that the CRD is missing, rather than one object.
func kindMissing(err error) bool {
	if meta.IsNoMatchError(err) || runtime.IsNotRegisteredError(err) {
		return true
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) || !apierrors.IsNotFound(err) {
		return false
	}
	details := status.Status().Details
	return details == nil || details.Name == ""
}

// Diagnose is like Fault, but rechecks availability after a Forbidden or missing-CRD error. This distinguishes an
// incomplete Role from an admission denial.
func (c *Client) Diagnose(ctx context.Context, err error, action string) error {
	if apierrors.IsForbidden(err) || kindMissing(err) {
		c.resetAvailability()
		if missing := c.RequireAvailable(ctx); missing != nil {
			return missing
		}
	}
	return Fault(err, action)
}

// Fault translates a Kubernetes API error. The server's message is dropped because it may quote submitted values.
func Fault(err error, action string) error {
	switch quota := apply.ExceededQuota(err); {
	case kindMissing(err):
		return fault.New(fault.Unavailable, noteNoCRD)
	case quota != "":
		return fault.New(fault.Refused, "cannot %s: denied by the cluster (Forbidden); %s", action, apply.QuotaHint(quota)).
			WithHint("raise that quota, or delete objects that count toward it").WithCause(err)
	case errors.Is(err, context.DeadlineExceeded), apierrors.IsTimeout(err), apierrors.IsServerTimeout(err):
		return fault.New(fault.Cluster, "cannot %s: the Kubernetes API server timed out", action).WithCause(err)
	case errors.Is(err, context.Canceled):
		return fault.New(fault.Cluster, "cannot %s: the request was cancelled", action).WithCause(err)
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err):
		return fault.New(fault.Conflict, "cannot %s: the resource was modified concurrently", action).WithCause(err)
	case apierrors.IsRequestEntityTooLargeError(err):
		return fault.New(fault.TooLarge, "cannot %s: the object is too large for the cluster", action).WithCause(err)
	case apierrors.IsForbidden(err):
		return fault.New(fault.Refused, "cannot %s: denied by the cluster (%s)", action, apierrors.ReasonForError(err)).
			WithHint("check for a resource quota, an admission policy or a terminating namespace").WithCause(err)
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return fault.New(fault.Refused, "cannot %s: rejected by the cluster (%s)", action, rejectedFields(err)).WithCause(err)
	}
	reason := apierrors.ReasonForError(err)
	if reason == metav1.StatusReasonUnknown {
		return fault.New(fault.Cluster, "cannot %s: the Kubernetes API server is unreachable", action).WithCause(err)
	}
	return fault.New(fault.Cluster, "cannot %s: Kubernetes API server error (%s)", action, reason).WithCause(err)
}

// rejectedFields returns the reason and the field paths of a validation error, without its messages.
func rejectedFields(err error) string {
	out := string(apierrors.ReasonForError(err))
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Details == nil {
		return out
	}
	var fields []string
	for _, cause := range status.Status().Details.Causes {
		if cause.Field != "" && cause.Field != "<nil>" {
			fields = append(fields, httpx.Sanitize(cause.Field))
		}
	}
	slices.Sort(fields)
	if fields = slices.Compact(fields); len(fields) > 0 {
		out += ": " + strings.Join(fields, ", ")
	}
	return out
}

// IsWriteConflict reports whether a concurrent write caused err, so that a retry may succeed.
func IsWriteConflict(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || IsObjectMissing(err)
}
