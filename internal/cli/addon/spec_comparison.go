package addon

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
)

// sentWrite is a write and the state it was based on.
type sentWrite struct {
	base  *apitype.AddonChart // nil for a new addon
	patch apitype.PatchRequest
}

// couldHaveProduced reports whether the current state, now, could be the state just before or after this write. An
// identical write by another client is indistinguishable.
func (s sentWrite) couldHaveProduced(now *apitype.AddonChart) bool {
	previous := s.base
	if previous == nil || !now.Suspended {
		return false
	}
	if now.Generation == previous.Generation {
		return true
	}
	if now.Generation != previous.Generation+1 {
		return false
	}
	chartMatches := s.resolvedByServer() || s.chart() == now.Chart
	return chartMatches && s.matchesExceptChart(now)
}

// matchesExceptChart reports whether now has the values, secret references and route that the write would produce.
func (s sentWrite) matchesExceptChart(now *apitype.AddonChart) bool {
	return s.valuesMatch(now) && s.secretsMatch(now) && s.routeMatches(now)
}

// routeMatches reports whether now has the route that the write would produce.
func (s sentWrite) routeMatches(now *apitype.AddonChart) bool {
	return cmp.Or(s.patch.Route, s.base.Route).Equal(now.Route)
}

// resolvedByServer reports whether the write left the exact version to the server.
func (s sentWrite) resolvedByServer() bool {
	c := s.chart()
	selectsLatest := c.Version == "" && strings.HasPrefix(c.Ref, "oci://")
	return s.patch.Repo != "" || chart.IsRange(c.Version) || selectsLatest
}

// chart returns the chart after the write. A new reference or version clears the digest unless the write sets one.
func (s sentWrite) chart() apitype.Chart {
	c := s.base.Chart
	c.Ref = ptr.Deref(s.patch.Chart, c.Ref)
	c.Version = ptr.Deref(s.patch.Version, c.Version)
	if c.Ref != s.base.Chart.Ref || c.Version != s.base.Chart.Version {
		c.Digest = ""
	}
	c.Digest = ptr.Deref(s.patch.Digest, c.Digest)
	return c
}

// valuesMatch reports whether now has the plain values that the write would produce.
func (s sentWrite) valuesMatch(now *apitype.AddonChart) bool {
	if s.patch.ValuesRevision != 0 {
		return true // only the server has those values
	}
	return sameTree(ptr.Deref(s.patch.Values, s.base.Values), now.Values)
}

// sameTree compares values as JSON, so that the Go types of numbers do not matter.
func sameTree(a, b map[string]any) bool {
	if len(a)+len(b) == 0 {
		return true
	}
	one, err := json.Marshal(a)
	if err != nil {
		return false
	}
	other, err := json.Marshal(b)
	return err == nil && bytes.Equal(one, other)
}

// secretsMatch reports whether now has the secret references that the write would produce.
func (s sentWrite) secretsMatch(now *apitype.AddonChart) bool {
	if s.patch.ValuesFrom != nil {
		return slices.Equal(*s.patch.ValuesFrom, now.ValuesFrom)
	}
	want := withDefaultKeys(s.base.SecretRefs)
	got := withDefaultKeys(now.SecretRefs)
	maps.Copy(want, withDefaultKeys(s.patch.SecretRefs))
	for _, path := range s.patch.ClearSecrets {
		delete(want, path)
	}
	for path := range s.patch.SecretValues {
		ref, found := got[path]
		previous, had := want[path]
		unchanged := had && previous == ref
		if !found || unchanged {
			return false
		}
		want[path] = ref // a new Secret, named by the server
	}
	return maps.Equal(want, got)
}

// withDefaultKeys returns a copy of refs with each empty key set to its path.
func withDefaultKeys(refs map[string]apitype.SecretRef) map[string]apitype.SecretRef {
	all := make(map[string]apitype.SecretRef, len(refs))
	for path, ref := range refs {
		ref.Key = cmp.Or(ref.Key, path)
		all[path] = ref
	}
	return all
}

// sameSpec reports whether an addon still has an earlier chart, values, sources and route. Its digest may be gone, because
// installing a rollback removes it.
func sameSpec(now, earlier *apitype.AddonChart) bool {
	source := now.Chart
	source.Digest = cmp.Or(source.Digest, earlier.Chart.Digest)

	sameInputs := sameTree(now.Values, earlier.Values) && slices.Equal(now.ValuesFrom, earlier.ValuesFrom)
	return source == earlier.Chart && sameInputs && now.Route.Equal(earlier.Route)
}

// baseline compares a change with the addon before it, to find a change that changes nothing.
type baseline struct {
	name     string
	before   *apitype.AddonChart // nil for a new addon
	secrets  map[string]string   // the secret inputs that the change sets
	planOnly bool                // the change suspends the addon, so it always has an effect
	// skipsBackup is set by --skip-backup, which releases the same change if that already waits for a backup.
	skipsBackup bool
}

func (ch *change) baseline() baseline {
	return baseline{name: ch.name, before: ch.before, secrets: ch.values.Secrets, planOnly: ch.flags.planOnly, skipsBackup: ch.flags.skipBackup}
}

// isNoopPlan reports whether neither the spec nor any object of a deployed addon changes. It is false with --plan-only.
func (b baseline) isNoopPlan(doc *apitype.AddonChart) bool {
	if !b.sameExceptSources(doc) || !doc.Plan.ChangesNothing() {
		return false
	}
	return slices.Equal(doc.ValuesFrom, b.before.ValuesFrom) &&
		maps.Equal(withDefaultKeys(doc.SecretRefs), withDefaultKeys(b.before.SecretRefs))
}

// sameExceptSources reports whether a plan keeps the chart, plain values and route of a deployed addon.
func (b baseline) sameExceptSources(doc *apitype.AddonChart) bool {
	previous := b.before
	wasActive := isDeployed(b.before) && !previous.Suspended
	if !wasActive || b.planOnly || doc.Plan == nil {
		return false
	}
	sameChart := doc.Chart == previous.Chart && !chartChanged(doc, previous.LastAppliedChart)
	return sameChart && sameTree(doc.Values, previous.Values) && route.SameChoice(doc.Route, previous.Route)
}

// isNoopPatch reports whether a values-only patch would leave a deployed addon unchanged.
func (b baseline) isNoopPatch(patch apitype.PatchRequest) bool {
	endsBackupWait := b.skipsBackup && b.before.BackupWait != ""
	if b.before.Suspended || b.planOnly || endsBackupWait {
		return false
	}
	setsRoute := patch.Route != nil && !route.SameChoice(patch.Route, b.before.Route)
	if setsChart(patch) || setsRoute || len(patch.SecretValues) > 0 {
		return false
	}
	after := sentWrite{base: b.before, patch: patch}
	return after.matchesExceptChart(b.before)
}

func setsChart(patch apitype.PatchRequest) bool {
	return patch.Chart != nil || patch.Version != nil || patch.Digest != nil
}
