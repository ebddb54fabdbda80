package apply

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// quotaDenial matches the error of the ResourceQuota admission plugin. It is anchored so that a webhook or a policy
// quoting its input cannot match.
var quotaDenial = lazy.Regexp(`^[a-z0-9.-]+(?: "[^"]*")? is forbidden: exceeded quota: ([a-z0-9.-]+),`)

// ExceededQuota returns the name of the ResourceQuota that refused a request, or "".
func ExceededQuota(err error) string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || !apierrors.IsForbidden(err) {
		return ""
	}

	match := quotaDenial().FindStringSubmatch(status.Status().Message)
	if match == nil {
		return ""
	}
	return match[1]
}

// RequestReason returns the reason of an API error, with the quota that caused it, or "" if it has none. It omits the error's
// message, which could quote a secret.
func RequestReason(err error) string {
	if quota := ExceededQuota(err); quota != "" {
		return "Forbidden; " + QuotaHint(quota)
	}
	return object.SafeReason(string(apierrors.ReasonForError(err)))
}

// QuotaHint explains a refusal by the ResourceQuota of that name. It omits the amounts, which can come from values.
func QuotaHint(quota string) string { return "it exceeds ResourceQuota " + quota }
