package v1alpha1

import (
	"cmp"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	kjson "k8s.io/apimachinery/pkg/util/json"
)

// NumberRevisions numbers the entries of a history that have no revision yet, counting up from the oldest. zae calls it
// on every read, so history stored by an earlier zae version gets the same numbers that the operator later persists.
func NumberRevisions(history []Installation) {
	var previous int64
	for i := range slices.Backward(history) {
		previous = max(history[i].Revision, previous+1)
		history[i].Revision = previous
	}
}

// DeployedVersion returns the version of the deployed chart, or "" if there is none or it is unknown.
func (a *ZaentrumAddon) DeployedVersion() string {
	switch s := &a.Status; {
	case s.LastAppliedChart == nil:
		return ""
	case s.Plan != nil && s.Plan.Chart.Digest == s.LastAppliedChart.Digest:
		return cmp.Or(s.LastAppliedChart.Version, s.Plan.Chart.Version)
	case len(s.History) > 0:
		return cmp.Or(s.LastAppliedChart.Version, s.History[0].ChartVersion)
	default:
		return s.LastAppliedChart.Version
	}
}

// DeployedSpec returns the spec that discards any pending change and resumes the addon. It returns false if the
// deployed revision or its values were not recorded.
func (a *ZaentrumAddon) DeployedSpec() (ZaentrumAddonSpec, bool) {
	if len(a.Status.History) == 0 || a.Status.History[0].ValuesLeftOut {
		return ZaentrumAddonSpec{}, false
	}
	deployed := a.Status.History[0].DeepCopy()
	spec := ZaentrumAddonSpec{Chart: ChartSource(deployed.Chart), Values: deployed.Values, ValuesFrom: deployed.ValuesFrom}
	// Without a digest, the operator applies the content that was last planned for this version.
	r := a.Status.Reviewed
	republished := r != nil && r.Ref == spec.Chart.Ref && r.Version == spec.Chart.Version && r.Digest != spec.Chart.Digest
	if !deployed.DigestPinned && !republished {
		spec.Chart.Digest = ""
	}
	return spec, true
}

// HasPendingChange reports whether an installed addon is suspended with a chart or values other than the deployed ones.
func (a *ZaentrumAddon) HasPendingChange() bool {
	deployed, plan := a.Status.LastAppliedChart, a.Status.Plan
	if !a.Spec.Suspend || deployed == nil {
		return false
	}
	desired := AppliedChart(a.Spec.Chart)
	if plan != nil && a.Status.ObservedGeneration == a.Generation {
		desired.Digest = cmp.Or(desired.Digest, plan.Chart.Digest)
	}
	if desired.Digest = cmp.Or(desired.Digest, deployed.Digest); desired != *deployed {
		return true
	}
	spec, recorded := a.DeployedSpec()
	if !recorded {
		return plan == nil || plan.Blocked() || !plan.Changes.Empty()
	}
	return !slices.Equal(spec.ValuesFrom, a.Spec.ValuesFrom) || !reflect.DeepEqual(valuesTree(spec.Values), valuesTree(a.Spec.Values))
}

// valuesTree decodes values for comparison. Absent and empty values are both nil.
func valuesTree(v *runtime.RawExtension) (tree map[string]any) {
	if v == nil || kjson.Unmarshal(v.Raw, &tree) != nil || len(tree) == 0 {
		return nil
	}
	return tree
}
