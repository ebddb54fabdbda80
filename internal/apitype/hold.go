package apitype

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// HoldReasons describes each reason for holding a version. Unlike the details, these texts never quote a value.
var HoldReasons = map[string]string{
	HeldDeletesData:  "it deletes data",
	HeldNeedsInput:   "it needs input",
	HeldNewWarning:   "it adds a warning",
	HeldUntrusted:    "it does not satisfy the trust policy",
	HeldDiffers:      "it is not known to be harmless",
	HeldRefused:      "its plan is refused",
	HeldIrreversible: "it could not be rolled back",
	HeldReverted:     "it was installed before and rolled back",
}

// reasonsByDifference has the differences whose reason is not HeldDiffers.
var reasonsByDifference = map[string]string{
	v1alpha1.DifferenceUnverified:    HeldUntrusted,
	v1alpha1.DifferenceSignerChanged: HeldUntrusted,
	v1alpha1.DifferenceClaimDeleted:  HeldDeletesData,
	v1alpha1.DifferenceInputRequired: HeldNeedsInput,
	v1alpha1.DifferenceNewWarning:    HeldNewWarning,
	v1alpha1.DifferenceNotCompared:   HeldRefused,
}

// Hold is why a version must not be installed without review.
type Hold struct {
	Reason string
	// Difference is the ID of the difference that caused the hold, if any.
	Difference string
	Detail     string
}

func (h Hold) String() string {
	if h.Detail == "" {
		return h.Summary()
	}
	return h.Summary() + ": " + h.Detail
}

// Summary describes the hold without its detail, and so never quotes a value.
func (h Hold) Summary() string {
	if h.Difference == v1alpha1.DifferenceClaimDeleted { // the plan itself deletes no data, so the PVC is kept
		return "it drops a PVC"
	}
	return HoldReasons[h.Reason]
}

// Hold returns why the planned change needs review. It returns nil only if the plan was compared with the deployed
// revision and every difference is harmless.
func (a *AddonChart) Hold() *Hold {
	plan := a.Plan
	if plan == nil {
		return &Hold{Reason: HeldRefused, Detail: a.Message}
	}

	var missing, data []string
	for _, in := range plan.Inputs {
		if in.State == v1alpha1.InputMissing {
			missing = append(missing, in.Path)
		}
	}

	for _, object := range plan.DeletesData {
		data = append(data, object.String())
	}

	switch signature, held := plan.Chart.Signature, plan.Comparison.Held(); {
	case signature != nil && !signature.Verified:
		return &Hold{Reason: HeldUntrusted, Detail: signature.Message}
	case len(data) > 0:
		return &Hold{Reason: HeldDeletesData, Detail: fault.JoinFirst(data)}
	case len(missing) > 0:
		return &Hold{Reason: HeldNeedsInput, Detail: fault.JoinFirst(missing)}
	case plan.Blocked():
		return &Hold{Reason: HeldRefused, Detail: slices.Concat(plan.Violations, plan.ValuesErrors)[0]}
	case a.Phase != v1alpha1.PhasePlanned || plan.Chart.Digest == "":
		return &Hold{Reason: HeldRefused, Detail: a.Message}
	case len(held) > 0:
		return &Hold{Reason: cmp.Or(reasonsByDifference[held[0].ID], HeldDiffers), Difference: held[0].ID, Detail: held[0].Message}
	case !plan.Harmless():
		return &Hold{Reason: HeldRefused, Detail: "the operator did not compare it with the deployed version; upgrade the operator and its CRDs"}
	}

	return nil
}
