package remove

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/shared/addonargs"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
)

// printReinstall prints the command that adds the addon again. It omits inherited values and access only if the user asked
// to keep something: other leftovers may be deleted before the command is run.
func printReinstall(a *cmdutil.App, doc *apitype.AddonChart, left *leftovers) {
	args := reinstallChart(doc)
	var missing []string
	if addonargs.HasQuery(doc.Chart.Ref) {
		args[0] = chart.DisplayRef(doc.Chart.Ref)
		missing = append(missing, "the URL's query string")
	}

	specDeployed := doc.Phase == v1alpha1.PhaseReady && doc.PlanCurrent()
	inheritsValues := left.requested && specDeployed && left.valuesRecorded()
	var plain []string
	var file string
	if !inheritsValues {
		plain, file = reinstallValues(doc)
	}
	args = append(args, plain...)

	if inheritsAccess := left.requested && left.keepsAccess; !inheritsAccess {
		args = append(args, reinstallRoute(doc, left.keepsAccess)...)
	}

	anyKept := left.requested || left.hasSecret(v1alpha1.GeneratedSecretName(doc.Name))
	inheritsSecrets := specDeployed && doc.Supports(apitype.FeatureCarryOver)
	for _, path := range slices.Sorted(maps.Keys(doc.SecretRefs)) {
		bound := cmdutil.IsBound(doc, path)
		if !bound && !left.hasSecret(doc.SecretRefs[path].Name) {
			args = append(args, "--set-secret", path)
			continue
		}
		anyKept = anyKept || !bound
		if bound || !inheritsSecrets {
			args = append(args, valueflags.RefArgs(doc.Name, path, doc.SecretRefs[path])...)
		}
	}

	again := "to add it again"
	if anyKept {
		again += " with the kept values"
	}
	a.Err.Printf("%s: %s\n", again, ui.CommandLine("zae addon add", args...))

	switch {
	case file != "":
		a.Err.Printf("with its plain values in values.yaml:\n")
		a.Err.Raw(file)
	case len(doc.Values) > 0 && plain == nil && !inheritsValues:
		missing = append(missing, "the plain values, which contain a secret")
	}

	if len(missing) > 0 {
		a.Err.Printf("not shown, but also needed: %s\n", strings.Join(missing, "; "))
	}
}

// reinstallChart returns the arguments that select an addon's chart and name. A chart without a registry is not pinned,
// because its stored archive expires after the removal.
func reinstallChart(doc *apitype.AddonChart) []string {
	ref := doc.Chart.Ref
	name := []string{"--name", doc.Name}
	if chart.IsLocal(ref) {
		return append([]string{"./DIRECTORY"}, name...)
	}
	if builtin, ok := strings.CutPrefix(ref, chart.BuiltinRepository+"/"); ok {
		if builtin == doc.Name {
			name = nil
		}
		return append([]string{"builtin/" + builtin}, name...) // another catalog source may have the bare name
	}
	pin := addonargs.PinChart(ref, &v1alpha1.AppliedChart{Ref: ref, Version: doc.Chart.Version, Digest: doc.Chart.Digest})
	return slices.Concat([]string{ref}, pin, name)
}

// reinstallRoute returns the flags that set an addon's route, whatever its chart suggests. They override a kept route, so they
// then repeat that one: a pending change may admit more users.
func reinstallRoute(doc *apitype.AddonChart, keepsAccess bool) []string {
	target := doc.Route
	if keepsAccess {
		target = doc.Deployed()
	}
	if doc.Plan == nil {
		return addonargs.Route(nil, target)
	}

	needsRoute := route.Omission{Annotations: doc.Plan.Chart.Annotations}.Problem() != ""
	if target == nil && needsRoute {
		if !runsPlannedChart(doc) {
			return nil
		}
		target = route.OrShared(nil)
	}
	return addonargs.Route(doc.Plan.SuggestedRoute, target)
}

// runsPlannedChart reports whether an addon's plan, which is not nil, is for its deployed chart. The command must not accept
// the shared mode for a chart that was refused without it.
func runsPlannedChart(doc *apitype.AddonChart) bool {
	return doc.LastAppliedChart != nil && doc.LastAppliedChart.Digest == doc.Plan.Chart.Digest
}

// reinstallValues returns flags that restore the plain values and, if --set cannot express them, the content of a
// values file. It returns nothing if the values contain a secret.
func reinstallValues(doc *apitype.AddonChart) (flags []string, file string) {
	if len(doc.Values) == 0 || len(valueflags.PlainSecrets(doc)) > 0 {
		return nil, ""
	}
	flags, ok := valueflags.Diff(nil, doc.Values, nil)
	if ok && len(ui.CommandLine("", flags...)) <= addonargs.MaxCommand && !valueflags.AnyUnknown(doc, flags) {
		return flags, ""
	}
	tree, err := valueflags.Normalize(doc.Values)
	if err != nil {
		return nil, ""
	}
	text, err := ui.YAML(tree)
	if err != nil {
		return nil, ""
	}
	return []string{"--values", "values.yaml"}, text
}
