package apply

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/manifest"
)

// Refusal describes an object that the cluster rejects. It omits the API server's message, which can quote values.
type Refusal struct {
	ID manifest.ID
	// Reason is one CamelCase word, such as Invalid or Forbidden; it may be empty.
	Reason string
	// Paths are the rejected fields, if the API server names any.
	Paths []string
	// Immutable is set if Paths cannot be changed on the existing object.
	Immutable bool
}

const maxPaths = 5

// String returns, for example, "Deployment/worker: spec.selector cannot be changed on the existing object".
func (r Refusal) String() string {
	paths := strings.Join(r.Paths[:min(len(r.Paths), maxPaths)], ", ")
	if more := len(r.Paths) - maxPaths; more > 0 {
		paths += fmt.Sprintf(" and %d more", more)
	}
	switch {
	case r.Immutable && paths != "":
		return fmt.Sprintf("%s: %s cannot be changed on the existing object", r.ID, paths)
	case r.Immutable:
		return fmt.Sprintf("%s: cannot be changed on the existing object", r.ID)
	case paths != "":
		return fmt.Sprintf("%s: %s not accepted by the cluster%s", r.ID, paths, r.reason())
	default:
		return fmt.Sprintf("%s: not accepted by the cluster%s", r.ID, r.reason())
	}
}

func (r Refusal) reason() string {
	if r.Reason == "" {
		return ""
	}
	return " (" + r.Reason + ")"
}

// outcome classifies the API server's response to a write.
type outcome int

const (
	accepted      outcome = iota
	refused               // the object is unacceptable; retrying does not help
	conflict              // the object changed since it was observed
	requestFailed         // nothing is known about the object
)

func classify(err error) outcome {
	var status apierrors.APIStatus
	switch {
	case err == nil:
		return accepted
	case meta.IsNoMatchError(err):
		return refused
	case !errors.As(err, &status), denied(err):
		return requestFailed
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err), hasCause(status.Status(), "metadata.uid"):
		return conflict
	case apierrors.IsInvalid(err), apierrors.IsForbidden(err), apierrors.IsBadRequest(err),
		apierrors.IsNotFound(err), apierrors.IsMethodNotSupported(err), apierrors.IsRequestEntityTooLargeError(err),
		isSchemaError(err):
		return refused
	default:
		return requestFailed
	}
}

// isSchemaError detects an object that does not match its schema, which the API server reports as an internal error.
func isSchemaError(err error) bool {
	return apierrors.IsInternalError(err) && strings.Contains(err.Error(), "failed to create typed patch object")
}

func isDryRunUnsupported(err error) bool {
	return apierrors.IsBadRequest(err) && strings.Contains(err.Error(), "does not support dry run")
}

func isQuotaExceeded(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), "exceeded quota")
}

func hasCause(s metav1.Status, field string) bool {
	return s.Details != nil && slices.ContainsFunc(s.Details.Causes, func(c metav1.StatusCause) bool { return c.Field == field })
}

// refusal extracts the parts of err that are safe to show.
func (c *Cluster) refusal(want manifest.Object, update bool, err error) Refusal {
	r := Refusal{ID: want.ID()}
	var status apierrors.APIStatus
	switch {
	case meta.IsNoMatchError(err):
		r.Reason = "NotServed"
	case isSchemaError(err):
		r.Reason = "Malformed"
		r.Paths = c.schemaErrors(want)
	case errors.As(err, &status):
		s := status.Status()
		r.Reason = object.SafeReason(string(s.Reason))
		if s.Details == nil {
			break
		}
		immutable := 0
		for _, cause := range s.Details.Causes {
			if cause.Type == "NamespaceTerminating" {
				r.Reason = string(cause.Type)
			}
			if p := fieldPath(cause.Field); p != "" && !slices.Contains(r.Paths, p) {
				r.Paths = append(r.Paths, p)
			}
			// A quoted value could match too, but that affects only the wording.
			if strings.Contains(cause.Message, "immutable") {
				immutable++
			}
		}
		r.Immutable = update && immutable > 0 && immutable == len(s.Details.Causes)
	}
	return r
}

// schemaErrors returns the fields that do not match our copy of the schema.
func (c *Cluster) schemaErrors(want manifest.Object) []string {
	_, err := c.types().ObjectToTyped(want.Unstructured())
	var errs typed.ValidationErrors
	if !errors.As(err, &errs) {
		return nil
	}
	var paths []string
	for _, e := range errs {
		if p := fieldPath(e.Path); p != "" && !slices.Contains(paths, p) {
			paths = append(paths, p)
		}
	}
	return paths
}

var (
	index     = lazy.Regexp(`\[[^\[\]]*\]`)
	number    = lazy.Regexp(`^\[\d+\]$`)
	plainPath = lazy.Regexp(`^[A-Za-z0-9_.\-/\[\]*]{1,256}$`)
)

// fieldPath sanitizes a path from the API server: list and map keys, which can be values, become [*]. It returns "" if
// unexpected characters remain.
func fieldPath(raw string) string {
	p := index().ReplaceAllStringFunc(strings.TrimPrefix(raw, "."), func(key string) string {
		if number().MatchString(key) {
			return key
		}
		return "[*]"
	})
	if p == "<nil>" || !plainPath().MatchString(p) {
		return ""
	}
	return p
}

// clusterError reports a failed request without the API server's message.
func clusterError(err error, format string, args ...any) error {
	what := fmt.Sprintf(format, args...)
	if permission, ok := Denied(err); ok {
		return fault.New(fault.Cluster, "failed to %s: missing permission to %s", what, permission).
			WithHint("grant this permission to the operator's ServiceAccount").Because(err)
	}
	var status apierrors.APIStatus
	if reason := object.SafeReason(string(apierrors.ReasonForError(err))); reason != "" {
		what += ": " + reason
	} else if errors.As(err, &status) && status.Status().Code != 0 {
		what += fmt.Sprintf(": status %d", status.Status().Code)
	}
	return fault.New(fault.Cluster, "failed to %s", what).Because(err)
}

func conflictError(id manifest.ID) error {
	return fault.New(fault.Conflict, "%s was modified concurrently", id)
}
