package v1alpha1

// TemporaryState is how a service relates to the addon in its spec.temporaryAddon. It is empty until that addon exists.
//
// +kubebuilder:validation:Enum=Claimed;Released
type TemporaryState string

// The states of a service that was created for a temporary addon.
const (
	// TemporaryClaimed means that the controller deletes the service once the addon is gone.
	TemporaryClaimed TemporaryState = "Claimed"
	// TemporaryReleased means that the service is an ordinary one from now on, because it may hold data that is worth keeping.
	TemporaryReleased TemporaryState = "Released"
)

// TemporaryAddon returns the name of the temporary addon that owns s, or "". That addon need not exist yet.
func (s *Service) TemporaryAddon() string {
	if s.Status.Temporary == TemporaryReleased || s.Status.TakenBack {
		return ""
	}
	return s.Spec.TemporaryAddon
}
