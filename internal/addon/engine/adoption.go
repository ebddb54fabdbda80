package engine

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// parseAdopt parses the adoption annotation. An invalid value adopts nothing.
func parseAdopt(value string) object.Origin {
	if release, ok := strings.CutPrefix(value, v1alpha1.AdoptHelmPrefix); ok && validRelease(release) {
		return object.Origin{HelmRelease: release}
	}
	return object.Origin{Restored: value == v1alpha1.AdoptRestored}
}

func validRelease(name string) bool { return len(content.IsDNS1123Subdomain(name)) == 0 }

// checkOwnership refuses rendered objects that already exist and do not belong to the addon. If an object can be
// adopted, its finding suggests zae addon adopt. If the chart is deployed, the object may once have been the addon's.
func checkOwnership(owner apply.Owner, obs *apply.Observation, chartDeployed bool) []guard.Finding {
	addon := owner.Name
	var all []guard.Finding
	explainedCopy := false
	for _, id := range obs.Foreign {
		for _, f := range guard.CheckOwnership([]manifest.ID{id}, obs.ForeignOwners) {
			switch origin := obs.Adoptable[id]; {
			case obs.KeptBy[id] != "":
				f.Message += fmt.Sprintf(
					"; it is kept data of the removed addon %s: to use it, name this addon %[1]s; to delete it permanently, run kubectl delete -n %s %s",
					obs.KeptBy[id], owner.Namespace, id)
			case origin.Restored:
				f.Message += "; it appears to have been restored from a backup: run zae addon adopt " + addon
			case validRelease(origin.HelmRelease):
				f.Message += fmt.Sprintf("; it belongs to a Helm release: run zae addon adopt %s --helm-release %s",
					addon, origin.HelmRelease)
			case origin.HelmHook && owner.Adopt.HelmRelease != "":
				f.Message += fmt.Sprintf(
					"; it is a Helm hook, but no record of release %s lists it: if it is no longer needed, delete it and repeat the command",
					owner.Adopt.HelmRelease)
			case origin.HelmHook:
				f.Message += fmt.Sprintf("; it is a Helm hook: run zae addon adopt %s --helm-release RELEASE", addon)
			case obs.ForeignOwners[id] != "" && !explainedCopy:
				f.Message += "; to run both, the chart must name its objects after .Release.Name"
				explainedCopy = true
			case chartDeployed && obs.ForeignOwners[id] == "" && !id.IsDataKind():
				f.Message += fmt.Sprintf("; if it replaced the addon's own, delete it so that zae recreates it: kubectl delete -n %s %s",
					owner.Namespace, id)
			}
			all = append(all, f)
		}
	}
	return all
}

func hasForeignHook(obs *apply.Observation) bool {
	return slices.ContainsFunc(obs.Foreign, func(id manifest.ID) bool { return obs.Adoptable[id].HelmHook })
}

// adoptionWarnings returns the warnings for a value of the adoption annotation.
func (p *Previewed) adoptionWarnings(value string, owner apply.Owner) []string {
	if value == "" {
		return nil
	}
	switch origin := parseAdopt(value); {
	case origin == object.Origin{}:
		return []string{fmt.Sprintf("the annotation %s is ignored: its value must be %s or %sRELEASE",
			v1alpha1.AnnotationAdopt, v1alpha1.AdoptRestored, v1alpha1.AdoptHelmPrefix)}
	case len(p.Observed.Owned) == 0:
		return []string{fmt.Sprintf("nothing to adopt: no object that the chart renders matches %s=%s", v1alpha1.AnnotationAdopt, value)}
	case p.marksHelmRelease(owner) || p.helmRecord.uninstalled():
		return []string{fmt.Sprintf("the adoption marks Helm release %s as uninstalled, so that helm uninstall deletes none of its objects; "+
			"afterwards, remove Helm's record with kubectl delete secret -n %s -l owner=helm,name=%[1]s",
			origin.HelmRelease, owner.Namespace)}
	case origin.HelmRelease != "":
		return []string{fmt.Sprintf("do not run helm uninstall %s: it would delete the adopted objects, including PVCs; "+
			"after the adoption, remove only Helm's record with kubectl delete secret -n %s -l owner=helm,name=%[1]s",
			origin.HelmRelease, owner.Namespace)}
	}
	return nil
}

// unusedKeptWarnings reports the kept data that a new addon would not take back, and so start without.
func unusedKeptWarnings(obs *apply.Observation) (warnings []string) {
	if installed := len(obs.Owned) > len(obs.Adopted); installed {
		return nil
	}
	for _, id := range obs.UnusedKept {
		warnings = append(warnings,
			id.String()+" was kept when the addon was removed, but is not taken back because this plan does not render it; "+
				"to use its data, pass the chart and values of the removed addon")
	}
	return warnings
}

// addAdoptionEffects reports the kept data that is taken back, and adopted Secrets whose data changes, since stored
// data may depend on the current values.
func addAdoptionEffects(p *v1alpha1.Plan, owner apply.Owner, obs *apply.Observation, changes []apply.Change) {
	for _, id := range obs.Adopted {
		if o, ok := obs.Owned.Find(id); ok && owner.OriginOf(id, o.Unstructured()).Kept {
			plan.AddEffect(p, v1alpha1.DetailTakenBack, plan.Ref(id), "was kept earlier, and is taken back with its data")
		}
	}
	isData := func(field string) bool { return strings.HasPrefix(field, "data") }
	for _, ch := range changes {
		if ch.ID.Kind == "Secret" && slices.Contains(obs.Adopted, ch.ID) && slices.ContainsFunc(ch.Fields, isData) {
			plan.AddEffect(p, v1alpha1.DetailOverwritten, plan.Ref(ch.ID),
				"is overwritten with different data; to keep its values, set them as secret inputs first")
		}
	}
}
