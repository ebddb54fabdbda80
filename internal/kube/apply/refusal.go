package apply

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Refusal describes an object that the cluster rejects.
type Refusal struct {
	ID manifest.ID
	// Reason is one CamelCase word, such as Invalid or Forbidden; it may be empty.
	Reason string
	// Paths are the rejected fields, if the API server names any.
	Paths []string
	// Immutable is set if Paths cannot be changed on the existing object.
	Immutable bool
	// Quota is the name of the ResourceQuota that the object exceeds, if any.
	Quota string
	// Hint suggests a fix, if one is known.
	Hint string
	// Message is the API server's message, which can quote values. It is empty unless Cluster.ShowMessages is set.
	Message string
	// Needs is set instead of the fields above if the object was skipped because that other object failed.
	Needs manifest.ID
}

// ReasonMissingPermission is the reason of a refusal if a request was not authorized and failures are isolated.
const ReasonMissingPermission = "MissingPermission"

const maxPaths = 5

// String returns, for example, "Deployment/worker: spec.selector cannot be changed on the existing object".
func (r Refusal) String() string {
	switch {
	case r.Needs != manifest.ID{}:
		return fmt.Sprintf("%s: skipped because %s failed", r.ID, r.Needs)
	case r.Reason == ReasonMissingPermission:
		return r.ID.String() + ": " + r.Hint
	}
	paths := display.JoinFirst(r.Paths, maxPaths)
	text := "not accepted by the cluster"
	if r.Immutable {
		text = "cannot be changed on the existing object"
	} else if r.Reason != "" {
		text += " (" + r.Reason + ")"
	}
	if r.Message != "" {
		text += ": " + r.Message
	}
	if r.Hint != "" {
		text += "; " + r.Hint
	}
	return r.ID.String() + ": " + strings.TrimSpace(paths+" "+text)
}

// outcome classifies the API server's response to a write.
type outcome int

const (
	accepted      outcome = iota
	refused               // the object is unacceptable; retrying does not help
	conflict              // the object changed since it was observed
	requestFailed         // the request itself failed, so the object may still be valid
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
	return apierrors.IsInternalError(err) && schemaError().MatchString(err.Error())
}

// isInvalidObject excludes a failed UID precondition, which the API server also reports as Invalid.
func isInvalidObject(err error) bool {
	return apierrors.IsInvalid(err) && classify(err) == refused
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

// refusal extracts the parts of err that are safe to show. live is nil for a create.
func (c *Cluster) refusal(want manifest.Object, live *unstructured.Unstructured, err error) Refusal {
	r := Refusal{ID: c.id(want)}
	if permission, missing := MissingPermission(err); missing {
		r.Reason = ReasonMissingPermission
		r.Hint = "missing permission to " + permission.String()
		return r
	}
	if c.ShowMessages && !object.IsSecret(want.Tree) {
		r.Message = ServerMessage(err)
	}
	var status apierrors.APIStatus
	switch {
	case meta.IsNoMatchError(err):
		r.Reason = "NotServed"
	case isSchemaError(err):
		r.Reason = "Malformed"
		r.Paths = c.schemaErrors(want)
		if len(r.Paths) == 0 {
			r.addMalformed(want, err)
		}
	case errors.As(err, &status):
		r.addStatus(status.Status(), want, live)
	}
	if r.Quota = ExceededQuota(err); r.Quota != "" {
		r.Hint = QuotaHint(r.Quota)
	}
	return r
}

// addStatus adds the reason and the rejected fields of an API error, and a hint for the causes that it recognizes.
func (r *Refusal) addStatus(s metav1.Status, want manifest.Object, live *unstructured.Unstructured) {
	if strings.Contains(s.Message, "is attempting to grant RBAC permissions not currently held") {
		r.Hint = "the controller needs the bind or escalate permission on the role"
	}
	if live != nil && strings.Contains(s.Message, "only dynamically provisioned pvc can be resized") {
		size := storageRequest(live.Object)
		r.Hint = fmt.Sprintf("its storage class does not allow expansion: set the size in the values to %s", &size)
	}

	r.Reason = object.SafeReason(string(s.Reason))
	if s.Details == nil {
		return
	}
	if apierrors.IsNotFound(&apierrors.StatusError{ErrStatus: s}) && s.Details.Kind == "namespaces" {
		r.Hint = "its namespace does not exist"
	}

	immutable := 0
	for _, cause := range s.Details.Causes {
		if cause.Type == "NamespaceTerminating" {
			r.Reason = string(cause.Type)
		}
		if p := fieldPath(cause.Field); p != "" && !slices.Contains(r.Paths, p) {
			r.Paths = append(r.Paths, p)
		}
		// A value quoted in the message could cause a false match, but then it cannot be created either.
		if immutableCause().MatchString(cause.Message) {
			immutable++
		}
	}

	onlyImmutable := immutable > 0 && immutable == len(s.Details.Causes)
	if live != nil && onlyImmutable {
		r.explainImmutable(want, live)
	}
}

// explainImmutable marks r as immutable and adds a hint. If the API server reported a different field than the one that
// want sets, it corrects the path.
func (r *Refusal) explainImmutable(want manifest.Object, live *unstructured.Unstructured) {
	r.Immutable = true
	r.Message = ""
	r.Hint = "keep the current value, or delete the object so that it is recreated"
	spec := object.Map(want.Tree["spec"])
	if i := slices.Index(r.Paths, "spec.clusterIPs[0]"); i >= 0 && spec["clusterIPs"] == nil {
		r.Paths[i] = "spec.clusterIP"
	}
	if !object.Is(want, "", "PersistentVolumeClaim") {
		return
	}
	r.Hint += " (this deletes its data)"
	size := storageRequest(live.Object)
	order := size.Cmp(storageRequest(want.Tree))
	// The API server reports a PVC's whole spec as immutable, so find the fields that differ. Sizes are compared as
	// quantities.
	paths := slices.DeleteFunc(mismatches("spec", spec, live.Object["spec"]), func(p string) bool {
		return p == "spec.resources.requests.storage" && order == 0
	})
	if len(paths) > 0 {
		r.Paths = paths
	}
	if order > 0 {
		r.Hint = fmt.Sprintf("the PVC was created with or expanded to %s and cannot shrink: set the size in the values to %[1]s", &size)
	}
}

func storageRequest(pvc map[string]any) resource.Quantity {
	value, _, _ := unstructured.NestedFieldNoCopy(pvc, "spec", "resources", "requests", "storage")
	size, _ := resource.ParseQuantity(fmt.Sprint(value)) // validated by the API server
	return size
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
	schemaError    = lazy.Regexp(`failed to create typed patch object|unable to convert unstructured object`)
	immutableCause = lazy.Regexp(`immutable|may not (be )?change|cannot change|updates to .* are forbidden|can not be less than`)
	index          = lazy.Regexp(`\[[^\[\]]*\]`)
	number         = lazy.Regexp(`^\[\d+\]$`)
	plainPath      = lazy.Regexp(`^[A-Za-z0-9_.\-/\[\]*]{1,256}$`)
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

// RequestError reports a failed request without the API server's message.
func RequestError(err error, format string, args ...any) error {
	what := fmt.Sprintf(format, args...)
	if slices.ContainsFunc(args, isSecretID) {
		err = secretError{err}
	}
	if permission, ok := MissingPermission(err); ok {
		return fault.New(fault.Cluster, "failed to %s: missing permission to %s", what, permission).
			WithHint("grant this permission to the operator's ServiceAccount").WithCause(err)
	}
	var status apierrors.APIStatus
	if reason := RequestReason(err); reason != "" {
		what += ": " + reason
	} else if errors.As(err, &status) && status.Status().Code != 0 {
		what += fmt.Sprintf(": status %d", status.Status().Code)
	}
	return fault.New(fault.Cluster, "failed to %s", what).WithCause(err)
}

func conflictError(id manifest.ID) error {
	return fault.New(fault.Conflict, "%s was modified concurrently", id)
}
