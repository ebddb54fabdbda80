package addons

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"

	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// maxPatchValuesBytes keeps a rollback patch within the limit of a request body. Larger values are referenced instead.
const maxPatchValuesBytes = 256 << 10

// Rollback serves GET /api/portal/addon-charts/{name}/rollback.
func (s *Service) Rollback(c *httpx.Call, _ httpx.Empty) (apitype.Rollback, error) {
	out := apitype.Rollback{Name: c.Name}
	if err := httpx.CheckQuery(c.Request, "revision", "keepSecrets"); err != nil {
		return out, err
	}

	number, err := httpx.PositiveParam(c.Request.URL.Query(), "revision", 0, math.MaxInt32)
	if err != nil {
		return out, err
	}

	keepSecrets, err := httpx.BoolParam(c.Request.URL.Query(), "keepSecrets")
	if err != nil {
		return out, err
	}

	secrets := carryover.RevisionSecrets
	if ptr.Deref(keepSecrets, false) {
		secrets = carryover.CurrentSecrets
	}

	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}

	a := &r.Addon
	target, err := selectRevision(a, number, secrets)
	if err != nil {
		return out, err
	}
	if err := s.LoadValues(c.Ctx, a, &target); err != nil {
		return out, err
	}
	if out.Target, err = apiInstall(c.Name, target); err != nil {
		return out, err
	}

	spec, notes := carryover.RestoredSpec(a, target, secrets)
	out.Patch = rollbackPatch(a, out.Target, spec)
	out.Notes = nonNil(notes)

	// An unfinished rollback still has to be installed.
	out.Unchanged = specRestores(a, target, secrets) && !isRollingBackTo(a, target)

	keeping, notes := carryover.RestoredSpec(a, target, carryover.CurrentSecrets)
	changesSecrets := !slices.Equal(keeping.ValuesFrom, spec.ValuesFrom)
	changesMore := !specRestores(a, target, carryover.CurrentSecrets) || isRollingBackTo(a, target)
	if changesSecrets && changesMore {
		out.KeepSecrets = &apitype.RollbackChoice{
			Patch:    rollbackPatch(a, out.Target, keeping),
			Notes:    nonNil(notes),
			Outdated: carryover.HasNewerSecrets(a, target),
		}
	}

	return out, nil
}

// rollbackPatch returns the patch that plans spec, which restores target.
func rollbackPatch(a *v1alpha1.ZaentrumAddon, target apitype.Install, spec v1alpha1.ZaentrumAddonSpec) apitype.PatchRequest {
	patch := apitype.PatchRequest{
		Chart:      &spec.Chart.Ref,
		Version:    &spec.Chart.Version,
		Digest:     &spec.Chart.Digest,
		Suspend:    new(true),
		Generation: &a.Generation,
		RollbackTo: target.Revision,
	}
	if !target.ValuesLeftOut {
		encoded, _ := json.Marshal(target.Values) // they were decoded from JSON
		if len(encoded) > maxPatchValuesBytes {
			patch.ValuesRevision = target.Revision
		} else {
			patch.Values = &target.Values
		}
	}
	patchSources(&patch, a, spec.ValuesFrom)
	return patch
}

// checkRollback validates a patch that is marked as a rollback.
func checkRollback(a *v1alpha1.ZaentrumAddon, in apitype.PatchRequest) error {
	if in.RollbackTo == 0 {
		return nil
	}
	revision, err := RollbackTarget(a, in.RollbackTo)
	if err != nil {
		return err
	}
	if !ptr.Deref(in.Suspend, false) || ptr.Deref(in.Digest, "") != revision.Chart.Digest {
		return httpx.Invalid("rollbackTo requires suspend and the digest of revision %d", in.RollbackTo).
			WithHint("send the patch that getRollback returns")
	}
	return nil
}

// continueRollback returns the revision of the addon's planned rollback if the spec next continues it, or 0. A planned
// rollback may be given the inputs that it lacks. When it is installed, the digest is removed from next unless the
// revision had one: the operator stays on the archive that it planned, and a leftover digest would block a version
// change that is made by editing the resource.
func continueRollback(a *v1alpha1.ZaentrumAddon, next *v1alpha1.ZaentrumAddonSpec) int64 {
	number := a.RollbackTo()
	if number == 0 || !a.Spec.Suspend || next.Chart != a.Spec.Chart {
		return 0
	}
	if next.Suspend {
		return number
	}
	if !sameInputs(a.Spec, *next) { // a client is reverting the plan
		return 0
	}
	revision, err := RollbackTarget(a, number)
	if err != nil { // it has left the history
		return number
	}
	if !revision.DigestPinned && checkInstallable(a) == nil {
		next.Chart.Digest = ""
	}
	return number
}

// sameInputs reports whether two specs have the same values, valuesFrom and route.
func sameInputs(a, b v1alpha1.ZaentrumAddonSpec) bool {
	return slices.Equal(a.ValuesFrom, b.ValuesFrom) && a.Route.Equal(b.Route) && v1alpha1.ValuesDigest(a.Values) == v1alpha1.ValuesDigest(b.Values)
}

// recordRollback marks a new generation as a rollback for the history and the audit log, unless revision is 0.
func recordRollback(ctx context.Context, r *cluster.Resource, generation, revision int64) {
	value := ""
	if revision != 0 {
		value = fmt.Sprintf("%d:%d", generation, revision)
	}
	r.SetAnnotation(v1alpha1.AnnotationRollback, value)
	audit.From(ctx).SetRollback(revision)
}

// specRestores reports whether the spec already has all that can be restored of a revision.
func specRestores(a *v1alpha1.ZaentrumAddon, revision v1alpha1.Installation, secrets carryover.Secrets) bool {
	spec, _ := carryover.RestoredSpec(a, revision, secrets)
	return len(differences(a, v1alpha1.Installation{Chart: revision.Chart, Values: spec.Values, ValuesFrom: spec.ValuesFrom})) == 0
}

// isRollingBackTo reports whether the spec is a rollback to this revision of the history, and is not deployed yet.
func isRollingBackTo(a *v1alpha1.ZaentrumAddon, revision v1alpha1.Installation) bool {
	if a.RollbackTo() == 0 || a.RollbackTo() != revision.Revision {
		return false
	}
	unfinished := a.Spec.Suspend || len(differences(a, a.Status.History[0])) > 0
	return unfinished && (specRestores(a, revision, carryover.RevisionSecrets) || specRestores(a, revision, carryover.CurrentSecrets))
}

// RollbackTarget returns the revision with this number. For 0, it returns the target of an unfinished rollback, or else
// the latest healthy revision that differs from the spec.
func RollbackTarget(a *v1alpha1.ZaentrumAddon, number int64) (v1alpha1.Installation, error) {
	return selectRevision(a, number, carryover.RevisionSecrets)
}

// selectRevision is RollbackTarget for a rollback that may keep the secrets. Its default target must then differ in more.
func selectRevision(a *v1alpha1.ZaentrumAddon, number int64, secrets carryover.Secrets) (v1alpha1.Installation, error) {
	for _, revision := range a.Status.History {
		if number == 0 && isRollingBackTo(a, revision) {
			return revision, nil
		}
	}
	var available []string
	for _, revision := range a.Status.History {
		compared := revision
		if secrets == carryover.CurrentSecrets {
			restored, _ := carryover.RestoredSpec(a, revision, secrets)
			compared.ValuesFrom = restored.ValuesFrom
		}
		isDefault := number == 0 && revision.Ready && len(differences(a, compared)) > 0
		isRequested := number != 0 && revision.Revision == number
		if isDefault || isRequested {
			return revision, nil
		}
		available = append(available, strconv.FormatInt(revision.Revision, 10))
	}
	f := httpx.Invalid("addon %s has no previous healthy revision", a.Name)
	if number != 0 {
		f = httpx.Invalid("addon %s has no revision %d", a.Name, number)
	}
	if len(available) > 0 {
		f = f.WithHint("available revisions: %s", fault.JoinFirst(available))
	}
	return v1alpha1.Installation{}, f
}

// patchSources adds the fields that change the addon's valuesFrom to from. It prefers secretRefs and clearSecrets, which
// clients can show as inputs.
func patchSources(patch *apitype.PatchRequest, a *v1alpha1.ZaentrumAddon, from []v1alpha1.ValuesSource) {
	current := cluster.SecretRefs(a.Spec.ValuesFrom)
	refs := cluster.SecretRefs(from)
	var cleared []string
	for _, path := range slices.Sorted(maps.Keys(current)) {
		if ref, kept := refs[path]; !kept {
			cleared = append(cleared, path)
		} else if ref == current[path] {
			delete(refs, path)
		}
	}
	result, err := changedSources(a, refs, cleared)
	if err != nil || !slices.Equal(result, from) {
		patch.ValuesFrom = new(nonNil(from))
		return
	}
	patch.SecretRefs = refs
	patch.ClearSecrets = cleared
}

// changedSources returns the addon's valuesFrom after a patch with these secretRefs and clearSecrets.
func changedSources(a *v1alpha1.ZaentrumAddon, refs map[string]apitype.SecretRef, cleared []string) ([]v1alpha1.ValuesSource, error) {
	changes, err := newSecretChanges(a.Name, nil, refs, cleared)
	if err != nil {
		return nil, err
	}
	return changes.apply(a.Spec.ValuesFrom, "")
}
