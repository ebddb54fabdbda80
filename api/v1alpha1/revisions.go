package v1alpha1

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	kjson "k8s.io/apimachinery/pkg/util/json"
)

const (
	// AnnotationChangedBy on a ZaentrumAddon names the user who wrote a generation through the API, as
	// <generation>:<user>.
	AnnotationChangedBy = "zaentrum.io/changed-by"
	// AnnotationRollback on a ZaentrumAddon marks a generation as a rollback, as <generation>:<revision>. Only the API
	// server writes it.
	AnnotationRollback = "zaentrum.io/rollback"
	// LabelRevisionValues set to "true" marks a ConfigMap that holds the values of a revision, under RevisionValuesKey.
	LabelRevisionValues = "zaentrum.io/revision-values"
	// RevisionValuesKey is the binaryData key with one part of the gzipped JSON of a revision's values.
	RevisionValuesKey = "values.json.gz"
)

// ChangedBy returns the user who wrote the current generation through the API, or "".
func (a *ZaentrumAddon) ChangedBy() string { return a.generationAnnotation(AnnotationChangedBy) }

// RollbackTo returns the revision that the current generation restores, or 0 if it is not a rollback.
func (a *ZaentrumAddon) RollbackTo() int64 {
	revision, _ := strconv.ParseInt(a.generationAnnotation(AnnotationRollback), 10, 32)
	return max(revision, 0)
}

// generationAnnotation returns the value of a <generation>:<value> annotation, or "" if it is for another generation.
func (a *ZaentrumAddon) generationAnnotation(key string) string {
	generation, value, _ := strings.Cut(a.Annotations[key], ":")
	if generation != strconv.FormatInt(a.Generation, 10) {
		return ""
	}
	return value
}

// SameArchive reports whether two charts have the same reference and digest, and the same version unless the reference
// is the URL of an archive.
func (c AppliedChart) SameArchive(other AppliedChart) bool {
	return SameRef(c.Ref, other.Ref) && c.Digest == other.Digest && (c.Version == other.Version || strings.HasPrefix(c.Ref, "https://"))
}

// SameVersion reports whether c is not nil and has the reference and the version of src. It ignores the digest.
func (c *AppliedChart) SameVersion(src ChartSource) bool {
	return c != nil && SameRef(c.Ref, src.Ref) && c.Version == src.Version
}

// ValuesDigest identifies plain values, regardless of their formatting.
func ValuesDigest(v *runtime.RawExtension) string {
	canonical, _ := json.Marshal(valuesTree(v)) // decoded from JSON, so it cannot fail
	return fmt.Sprintf("sha256:%x", sha256.Sum256(canonical))
}

// ValuesKnown reports whether the revision's values can be compared with others.
func (i *Installation) ValuesKnown() bool { return !i.ValuesLeftOut || i.ValuesDigest != "" }

// HasValues reports whether the revision is known to have these plain values.
func (i *Installation) HasValues(v *runtime.RawExtension) bool {
	if i.ValuesLeftOut {
		return i.ValuesDigest != "" && i.ValuesDigest == ValuesDigest(v)
	}
	return reflect.DeepEqual(valuesTree(i.Values), valuesTree(v))
}

// SameValues reports whether two revisions are known to have the same plain values.
func (i *Installation) SameValues(other *Installation) bool {
	switch {
	case !other.ValuesLeftOut:
		return i.HasValues(other.Values)
	case !i.ValuesLeftOut:
		return other.HasValues(i.Values)
	}
	return i.ValuesDigest != "" && i.ValuesDigest == other.ValuesDigest
}

// Follows reports whether the revision directly replaced other. A trimmed history can have gaps.
func (i *Installation) Follows(other *Installation) bool { return i.Revision == other.Revision+1 }

// NumberRevisions numbers the entries of a history that have no revision yet, counting up from the oldest. zae calls it
// on every read, so history stored by an earlier zae version gets the same numbers that the operator later persists.
func NumberRevisions(history []Installation) {
	var previous int64
	for i := range slices.Backward(history) {
		previous = max(history[i].Revision, previous+1)
		history[i].Revision = previous
	}
}

// Healthy reports whether the deployed revision is rolled out, and its Jobs have finished.
func (s *ZaentrumAddonStatus) Healthy() bool { return IsHealthy(s.Phase, s.Jobs) }

// IsHealthy is ZaentrumAddonStatus.Healthy for a caller that has no status.
func IsHealthy(phase Phase, jobs []JobRun) bool { return phase == PhaseReady && JobsFinished(jobs) }

// AwaitsJobs reports whether the deployed revision is rolled out, but not yet healthy.
func (s *ZaentrumAddonStatus) AwaitsJobs() bool { return s.Phase == PhaseReady && !s.Healthy() }

// EverHealthy reports whether any revision has been healthy. The history always keeps the latest one that was.
func (a *ZaentrumAddon) EverHealthy() bool {
	return a.Status.Healthy() || slices.ContainsFunc(a.Status.History, func(revision Installation) bool { return revision.Ready })
}

// DeployedVersion returns the version of the deployed chart, or "" if there is none or it is unknown.
func (a *ZaentrumAddon) DeployedVersion() string {
	switch s := &a.Status; {
	case s.LastAppliedChart == nil:
		return ""
	case s.Plan != nil && s.Plan.Chart.Digest == s.LastAppliedChart.Digest:
		return cmp.Or(s.Plan.Chart.Version, s.LastAppliedChart.Version)
	case len(s.History) > 0:
		return cmp.Or(s.History[0].ChartVersion, s.LastAppliedChart.Version)
	default:
		return s.LastAppliedChart.Version
	}
}

// DeployedSpec returns the spec that discards any pending change and resumes the addon. It returns false if the
// deployed revision was not recorded, or if its values are neither in the status nor in the spec.
func (a *ZaentrumAddon) DeployedSpec() (ZaentrumAddonSpec, bool) {
	if len(a.Status.History) == 0 {
		return ZaentrumAddonSpec{}, false
	}
	deployed := a.Status.History[0].DeepCopy()
	if deployed.ValuesLeftOut {
		if !deployed.HasValues(a.Spec.Values) {
			return ZaentrumAddonSpec{}, false
		}
		deployed.Values = a.Spec.Values.DeepCopy()
	}
	spec := ZaentrumAddonSpec{
		Chart:                ChartSource(deployed.Chart),
		Values:               deployed.Values,
		ValuesFrom:           deployed.ValuesFrom,
		Route:                a.DeployedRoute().DeepCopy(),
		RevisionHistoryLimit: a.Spec.RevisionHistoryLimit,
		Temporary:            a.Spec.Temporary,
	}
	// Without a digest, the operator applies the content that was last planned for this version.
	reviewed := a.Status.Reviewed
	republished := reviewed.SameVersion(spec.Chart) && reviewed.Digest != spec.Chart.Digest
	if !deployed.DigestPinned && !republished {
		spec.Chart.Digest = ""
	}
	return spec, true
}

// HasPendingChange reports whether an installed addon is suspended with a chart, values or route other than the deployed ones.
func (a *ZaentrumAddon) HasPendingChange() bool {
	deployed, plan := a.Status.LastAppliedChart, a.Status.Plan
	if !a.Spec.Suspend || deployed == nil {
		return false
	}
	if !a.DesiredRoute().Equal(a.DeployedRoute()) {
		return true
	}
	desired := AppliedChart(a.Spec.Chart)
	if plan != nil && a.Status.ObservedGeneration == a.Generation {
		desired.Digest = cmp.Or(desired.Digest, plan.Chart.Digest)
	}
	if desired.Digest = cmp.Or(desired.Digest, deployed.Digest); !desired.SameArchive(*deployed) {
		return true
	}
	if len(a.Status.History) == 0 || !a.Status.History[0].ValuesKnown() {
		return plan == nil || plan.Blocked() || !plan.Changes.Empty()
	}
	revision := &a.Status.History[0]
	return !slices.Equal(revision.ValuesFrom, a.Spec.ValuesFrom) || !revision.HasValues(a.Spec.Values)
}

// valuesTree decodes values for comparison. Absent and empty values are both nil.
func valuesTree(v *runtime.RawExtension) (tree map[string]any) {
	if v == nil || kjson.Unmarshal(v.Raw, &tree) != nil || len(tree) == 0 {
		return nil
	}
	return tree
}
