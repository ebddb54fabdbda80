package cluster

import (
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/fault"
)

// Feature names an optional API group. Addons work without its CRDs and permissions.
type Feature string

// The optional features.
const (
	Services  Feature = "services"
	Templates Feature = "templates"
)

// Fault is like the function Fault, but reports missing CRDs and permissions as fault.Unavailable.
func (f Feature) Fault(err error, action string) error {
	const enable = "run zae install --set %s.enabled=true"
	switch {
	case kindMissing(err):
		return fault.New(fault.Unavailable, "%s are not available: their CRDs are not installed", f).WithHint(enable, f)
	case apierrors.IsForbidden(err):
		return fault.New(fault.Unavailable, "portal-api is not allowed to %s", action).
			WithHint(enable+", or apply deploy/api-%s.yaml", f, f)
	}
	return Fault(err, action)
}

// IsObjectMissing reports whether err means that an object does not exist, although its kind does.
func IsObjectMissing(err error) bool { return apierrors.IsNotFound(err) && !kindMissing(err) }
