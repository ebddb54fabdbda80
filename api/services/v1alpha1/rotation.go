package v1alpha1

// ConditionPasswordRotated reports the result of the last increase of spec.passwordRevision. A refusal does not affect
// the phase.
const ConditionPasswordRotated = "PasswordRotated"

// ReasonRotating is the reason of ConditionPasswordRotated until the server accepts the new password.
const ReasonRotating = "Rotating"
