package v1alpha1

import "k8s.io/apimachinery/pkg/api/meta"

// The conditions of a service that has worked and no longer does. Each is either true or absent.
const (
	// ConditionDegraded means that the datastore stopped being ready without a change of the spec, or that it cannot pull
	// the image of a change. Its reason names the problem of a pod, if there is one.
	ConditionDegraded = "Degraded"
	// ConditionUnavailable means that a degraded datastore has no ready pod, or no longer exists.
	ConditionUnavailable = "Unavailable"
)

// IsDown reports whether the service has worked, and now cannot accept connections.
func (s *Service) IsDown() bool {
	return meta.IsStatusConditionTrue(s.Status.Conditions, ConditionUnavailable)
}
