package apitype

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// PathKept is the endpoint that lists what removed addons left.
const PathKept = "/api/portal/addon-kept-objects"

// KeptObjects is the response to GET /api/portal/addon-kept-objects.
type KeptObjects struct {
	// The PVCs and values Secrets that removed addons left, sorted by addon, PVCs first.
	Objects []v1alpha1.KeptObject `json:"objects"`
}

// RemovalImpact is what deleting an addon does to its data and values.
type RemovalImpact struct {
	// Whether the addon has the annotation zaentrum.io/keep-data, which makes keepData the default. The marks of a tool that prunes
	// do not: they keep the data only if the resource is deleted without this API.
	KeepData bool `json:"keepData"`
	// Whether the addon has, or may have, PVCs. They are deleted unless keepData is set.
	LosesVolumes bool `json:"losesVolumes"`
	// Whether stored data may depend on generated values. They are deleted unless keepValues or keepData is set.
	LosesKeys bool `json:"losesKeys"`
	// The paths of the secret inputs that are deleted unless keepValues or keepData is set.
	SecretInputs []string `json:"secretInputs"`
	// The paths of the generated values that are deleted likewise. If this is empty and losesKeys is set, they are unknown.
	GeneratedValues []string `json:"generatedValues"`
	// The values Secrets that no removal deletes, such as those kept from an earlier addon of the same name, even if they are
	// no longer in use. They include the addon's own while a PVC exists that a restore created as kept data, and the generated
	// values if keysKeptFor is set. A new addon of this name inherits the values while one of them exists.
	KeptSecrets []string `json:"keptSecrets"`
	// The services, as KIND/NAME, for whose data the generated values and random keys stay. Unless keepValues or keepData is
	// set, they are deleted with the last of those datastores.
	KeysKeptFor []string `json:"keysKeptFor,omitempty"`
	// The PVCs that were kept earlier, and that the addon does not use. No removal deletes them.
	KeptPVCs []string `json:"keptPVCs,omitempty"`
	// When a new addon of this name inherits the access: always, withValues (if keepValues or keepData is set) or withData
	// (if keepData is set). Omitted if it does not.
	KeptAccess string `json:"keptAccess,omitempty"`
}

// The values of RemovalImpact.KeptAccess.
const (
	KeptAlways     = "always"
	KeptWithValues = "withValues"
	KeptWithData   = "withData"
)

// RemovalOf computes what deleting an addon would delete. The server calls it with the PVCs and kept Secrets in the
// addon's status. A client calls it only for the platform's API, which does not report the impact.
func RemovalOf(addon *AddonChart, claims, keptSecrets []string) (Removal, RemovalImpact) {
	objects, complete := addon.deployedObjects()
	removal := Removal{
		Name:          addon.Name,
		Generation:    addon.Generation,
		Incomplete:    !complete,
		Objects:       []v1alpha1.ObjectRef{},
		PVCs:          append([]string{}, claims...),
		ValuesSecrets: []string{},
	}
	for _, object := range objects {
		if plan.IsData(object) {
			removal.PVCs = append(removal.PVCs, object.Name)
		} else if !slices.Contains(removal.Objects, object) {
			removal.Objects = append(removal.Objects, object)
		}
	}
	slices.Sort(removal.PVCs)
	removal.PVCs = slices.Compact(removal.PVCs)
	impact := addon.valuesImpact(keptSecrets)
	impact.LosesVolumes = len(removal.PVCs) > 0 || (!complete && addon.LastAppliedChart != nil)
	return removal, impact
}

// CheckKeepData refuses to keep the data of an addon that has DeletedServices.
func CheckKeepData(deletedServices []string) error {
	if len(deletedServices) == 0 {
		return nil
	}
	return fault.New(fault.Deleting, "cannot keep the data: service %s %s", deletedServices[0], serviceplan.PendingLoss).
		WithHint("to keep its datastore, first run: zae service update %s --deletion-policy Retain", deletedServices[0])
}

// mayHaveRun reports whether objects of the addon may have been applied.
func (a *AddonChart) mayHaveRun() bool { return a.LastAppliedChart != nil || !a.Suspended }

// deployedObjects derives the addon's objects from its plan and status. They can include duplicates.
func (a *AddonChart) deployedObjects() (objects []v1alpha1.ObjectRef, complete bool) {
	if !a.mayHaveRun() {
		return nil, true
	}
	p := a.Plan
	if p != nil {
		objects = slices.DeleteFunc(slices.Clone(p.Objects), func(o v1alpha1.ObjectRef) bool { return isForeign(p, o) })
		if a.Suspended || p.Blocked() { // not applied: added objects do not exist yet
			pending := slices.Concat(p.Changes.Added, p.Changes.Adopted)
			objects = slices.DeleteFunc(objects, func(o v1alpha1.ObjectRef) bool { return slices.Contains(pending, o) })
		}
		objects = append(objects, p.Changes.Removed...)
	}
	objects = append(objects, a.PendingPrune...)
	failed := a.Phase == v1alpha1.PhasePlanFailed || (a.Phase == v1alpha1.PhaseFailed && p != nil && len(p.Objects) == 0)
	if p != nil && !p.Blocked() && !failed {
		return objects, true
	}
	for _, component := range a.Components {
		objects = append(objects, v1alpha1.ObjectRef{Kind: component.Kind, Name: component.Name})
	}
	for _, job := range a.Jobs {
		if !job.Deleted {
			objects = append(objects, v1alpha1.ObjectRef{Kind: "Job", Name: job.Name})
		}
	}
	for _, s := range a.Schedules {
		objects = append(objects, v1alpha1.ObjectRef{Kind: "CronJob", Name: schedule.CronJobName(s.Name)})
	}
	return objects, false
}

// isForeign reports whether the addon does not control an object, such as a restored one. Removal leaves it in place.
func isForeign(p *v1alpha1.Plan, o v1alpha1.ObjectRef) bool {
	return slices.ContainsFunc(p.Findings, func(f v1alpha1.Finding) bool { return f.ID == "ownership" && f.Object == o })
}

func (a *AddonChart) valuesImpact(keptSecrets []string) RemovalImpact {
	impact := RemovalImpact{SecretInputs: []string{}, GeneratedValues: []string{}, KeptSecrets: append([]string{}, keptSecrets...)}
	slices.Sort(impact.KeptSecrets)

	for _, path := range a.SecretKeys {
		ref := a.SecretRefs[path]
		_, bound := ref.Binding(a.Name, path) // the service then owns the value
		if !bound && !slices.Contains(keptSecrets, ref.Name) {
			impact.SecretInputs = append(impact.SecretInputs, path)
		}
	}

	if !slices.Contains(keptSecrets, v1alpha1.GeneratedSecretName(a.Name)) {
		impact.GeneratedValues = append(impact.GeneratedValues, a.GeneratedPaths()...)
		unknown := a.Plan == nil || (a.Plan.ValuesSchema == "" && a.Plan.Blocked())
		impact.LosesKeys = a.mayHaveRun() && (unknown || len(impact.GeneratedValues) > 0)
	}
	return impact
}

// GeneratedPaths returns the paths of the inputs that the plan lists as generated.
func (a *AddonChart) GeneratedPaths() (paths []string) {
	if a.Plan == nil {
		return nil
	}
	for _, in := range a.Plan.Inputs {
		if in.State == v1alpha1.InputGenerated {
			paths = append(paths, in.Path)
		}
	}
	return paths
}
