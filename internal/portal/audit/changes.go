package audit

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// SetBefore records the addon's state before the write. An addon without a UID does not exist yet.
func (entry *Entry) SetBefore(a *v1alpha1.ZaentrumAddon) {
	entry.changes.Before = nil
	entry.before = nil
	entry.secretsBefore = nil
	if a != nil && a.UID != "" {
		entry.changes.Before = stateWithoutValues(a)
		entry.before = cluster.Values(a)
		entry.secretsBefore = cluster.SecretRefs(a.Spec.ValuesFrom)
	}
}

// SetAfter records the addon's state after the write, and the write's effect, which may be empty.
func (entry *Entry) SetAfter(a *v1alpha1.ZaentrumAddon, effect string) {
	entry.changes.After = stateWithoutValues(a)
	entry.changes.Effect = effect
	if p := a.Status.Plan; p != nil && effect == apitype.AuditInstalled {
		entry.changes.AppVersion = plan.AppVersion(p.AppImage, p.Chart.AppVersion)
	}

	changed, setAgain := compareSecrets(a.Name, entry.secretsBefore, cluster.SecretRefs(a.Spec.ValuesFrom))
	changed = append(changed, ChangedPaths(entry.before, cluster.Values(a))...)
	slices.Sort(changed)
	entry.changes.Changed = truncatePaths(slices.Compact(changed))
	entry.changes.SecretsSetAgain = truncatePaths(setAgain)
}

// compareSecrets returns the secret inputs whose source differs. Those that only moved between the addon's own values
// Secrets may have the same value, and are returned in setAgain, sorted.
func compareSecrets(addon string, before, after map[string]apitype.SecretRef) (changed, setAgain []string) {
	isStored := func(ref apitype.SecretRef) bool {
		return strings.HasPrefix(ref.Name, v1alpha1.ValuesSecretPrefix(addon))
	}
	for _, path := range slices.Sorted(maps.Keys(after)) {
		if before[path] == after[path] {
			continue
		}
		if isStored(before[path]) && isStored(after[path]) {
			setAgain = append(setAgain, path)
		} else {
			changed = append(changed, path)
		}
	}
	for path := range before {
		if _, kept := after[path]; !kept {
			changed = append(changed, path)
		}
	}
	return changed, setAgain
}

// SetKept records what outlives a deleted addon.
func (entry *Entry) SetKept(values, data bool) {
	if values || data {
		entry.changes.After = &apitype.AuditState{KeptValues: values, KeptData: data}
	}
}

// SetAddress records an addon's address before and after the write. Either may be empty.
func (entry *Entry) SetAddress(before, after string) {
	state := func(address string) *apitype.AuditState {
		if address == "" {
			return nil
		}
		return &apitype.AuditState{Address: address}
	}
	entry.changes.Before, entry.changes.After = state(before), state(after)
}

// SetService records the planned change to a service.
func (entry *Entry) SetService(id string, change apitype.ServiceChange) {
	entry.changes.Resource, entry.changes.DeletesData = "services/"+id, change.Plan.DeletesData
	for _, field := range change.Fields {
		entry.changes.Changed = append(entry.changes.Changed, field.Path)
	}
}

func stateWithoutValues(a *v1alpha1.ZaentrumAddon) *apitype.AuditState {
	chart := apitype.Chart(a.Spec.Chart)
	chart.Ref = cluster.RedactRef(chart.Ref)
	return &apitype.AuditState{
		Chart:        &chart,
		Suspended:    a.Spec.Suspend,
		Route:        a.DesiredRoute(),
		Inputs:       truncatePaths(slices.Sorted(maps.Keys(leaves(cluster.Values(a))))),
		SecretInputs: truncatePaths(cluster.SecretKeys(a.Spec.ValuesFrom)),
	}
}

// leaves returns all scalars, lists and empty objects as JSON, by dotted path.
func leaves(tree map[string]any) map[string]string {
	found := map[string]string{}
	var walk func(prefix string, object map[string]any)
	walk = func(prefix string, object map[string]any) {
		for key, value := range object {
			path := prefix + httpx.Sanitize(key)
			if below, _ := value.(map[string]any); len(below) > 0 {
				walk(path+".", below)
				continue
			}
			raw, _ := json.Marshal(value) // decoded from JSON, so it cannot fail
			found[path] = string(raw)
		}
	}
	walk("", tree)
	return found
}

// ChangedPaths returns the leaves that were added, removed or modified, unordered.
func ChangedPaths(before, after map[string]any) []string {
	old, updated := leaves(before), leaves(after)
	var paths []string
	for path, value := range old {
		if updated[path] != value {
			paths = append(paths, path)
		}
	}
	for path := range updated {
		if _, exists := old[path]; !exists {
			paths = append(paths, path)
		}
	}
	return paths
}

func truncatePaths(paths []string) []string {
	if len(paths) <= maxPaths {
		return paths
	}
	return append(slices.Clone(paths[:maxPaths]), fmt.Sprintf("and %d more", len(paths)-maxPaths))
}
