package addons

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// holdReasons describes each reason without details, which can quote values and so stay out of the audit log.
var holdReasons = map[string]string{
	apitype.HeldDeletesData:  "it deletes data",
	apitype.HeldNeedsInput:   "it needs input",
	apitype.HeldNewWarning:   "it adds a warning",
	apitype.HeldUntrusted:    "it does not satisfy the trust policy",
	apitype.HeldRefused:      "its plan is refused",
	apitype.HeldIrreversible: "it could not be rolled back",
	apitype.HeldReverted:     "it was installed before and rolled back",
}

func held(version, reason, detail string) *apitype.AutoUpdateResult {
	message := holdReasons[reason]
	if detail != "" {
		message += ": " + httpx.Sanitize(detail)
	}
	return &apitype.AutoUpdateResult{Version: version, Outcome: apitype.AutoUpdateHeld, Reason: reason, Message: message}
}

// judgePlan returns why a previewed update needs review, or an empty reason if it is harmless.
func judgePlan(deployed *v1alpha1.Plan, preview *apitype.AddonChart) (reason, detail string) {
	plan := preview.Plan
	if plan == nil {
		return apitype.HeldRefused, preview.Message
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
	added := slices.DeleteFunc(slices.Clone(plan.Warnings), func(warning string) bool {
		return strings.HasPrefix(warning, v1alpha1.DiffWarningPrefix) || (deployed != nil && slices.Contains(deployed.Warnings, warning))
	})
	switch signature := plan.Chart.Signature; {
	case signature != nil && !signature.Verified:
		return apitype.HeldUntrusted, signature.Message
	case len(data) > 0:
		return apitype.HeldDeletesData, fault.JoinFirst(data)
	case len(missing) > 0:
		return apitype.HeldNeedsInput, fault.JoinFirst(missing)
	case plan.Blocked():
		return apitype.HeldRefused, slices.Concat(plan.Violations, plan.ValuesErrors)[0]
	case preview.Phase != v1alpha1.PhasePlanned || plan.Chart.Digest == "":
		return apitype.HeldRefused, preview.Message
	case len(added) > 0:
		return apitype.HeldNewWarning, added[0]
	}
	return "", ""
}

// wasReverted reports whether the addon has run, or tried to run, a version that is newer than the deployed one.
func wasReverted(a *v1alpha1.ZaentrumAddon, version string) bool {
	same := func(other string) bool { return strings.TrimPrefix(other, "v") == strings.TrimPrefix(version, "v") }
	return slices.ContainsFunc(updateStatusOf(a).Tried, same) || slices.ContainsFunc(a.Status.History, func(revision v1alpha1.Installation) bool {
		return same(versionOf(revision))
	})
}

// startedOutcome returns the outcome of a started update, or nil while its atomic install is undecided.
func startedOutcome(a *v1alpha1.ZaentrumAddon, status updateStatus) *apitype.AutoUpdateResult {
	result := &apitype.AutoUpdateResult{
		Version: status.Last.Version, Outcome: apitype.AutoUpdateInterrupted, Message: "the addon was changed during the update, which ended the automatic rollback",
	}
	request := a.LastAtomicRequest()
	if request == nil || request.Generation != status.Generation {
		return result
	}
	failure := httpx.Sanitize(cmp.Or(failureOf(request), "failed"))
	switch request.State {
	case v1alpha1.AtomicSucceeded:
		result.Outcome, result.Message = apitype.AutoUpdateInstalled, ""
	case v1alpha1.AtomicRollingBack, v1alpha1.AtomicRolledBack:
		result.Outcome, result.Message = apitype.AutoUpdateRolledBack, "it was rolled back because it "+failure
	case v1alpha1.AtomicFailed:
		result.Outcome, result.Message = apitype.AutoUpdateFailed, "it "+failure+"; "+httpx.Sanitize(request.Note)
	default:
		if request.Current == a.Generation {
			return nil
		}
	}
	return result
}
