package plan

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// addPodEffects reports the Deployments whose pods all stop, and those whose pods keep outdated variables.
func addPodEffects(p *v1alpha1.Plan, changes []Change, desired manifest.Set) {
	for _, o := range desired {
		ref := Ref(o.ID())
		hasNoPods := values.At[any](o.Tree, "spec", "replicas") == int64(0) || slices.Contains(p.Changes.Added, ref)
		if ref.Kind != "Deployment" || hasNoPods {
			continue
		}
		id, _ := effectOf(changeOf(changes, ref), o.UsesRecreate())
		if id == v1alpha1.DetailRollout && o.UsesRecreate() {
			AddEffect(p, v1alpha1.DetailPodsStopped, ref, "stops until its new pods are ready (strategy Recreate)")
		}
		if sources := changedEnvSources(o, changes); id == "" && len(sources) > 0 {
			AddEffect(p, v1alpha1.DetailStaleEnv, ref, "keeps the old variables from "+shortList(sources)+" until its pods restart")
		}
	}
}

// changeOf returns the zero value if an object does not change.
func changeOf(changes []Change, ref v1alpha1.ObjectRef) Change {
	i := slices.IndexFunc(changes, func(ch Change) bool { return ch.Ref == ref })
	if i < 0 {
		return Change{}
	}
	return changes[i]
}

// changedEnvSources returns the ConfigMaps and Secrets in which a variable of a workload changes.
func changedEnvSources(workload manifest.Object, changes []Change) (sources []string) {
	check := func(kind string, selector map[string]any) {
		name, _ := selector["name"].(string)
		key, _ := selector["key"].(string)
		ref := v1alpha1.ObjectRef{Kind: kind, Name: name}
		isRead := func(path string) bool {
			if key == "" {
				return isDataField(path)
			}
			return path == "data."+key || path == "data["+key+"]"
		}
		if slices.ContainsFunc(changeOf(changes, ref).Fields, isRead) {
			sources = append(sources, ref.String())
		}
	}
	pod := values.At[map[string]any](workload.Tree, "spec", "template", "spec")
	for _, c := range slices.Concat(items(pod, "initContainers"), items(pod, "containers")) {
		for _, source := range items(c, "envFrom") {
			check("ConfigMap", values.At[map[string]any](source, "configMapRef"))
			check("Secret", values.At[map[string]any](source, "secretRef"))
		}
		for _, variable := range items(c, "env") {
			check("ConfigMap", values.At[map[string]any](variable, "valueFrom", "configMapKeyRef"))
			check("Secret", values.At[map[string]any](variable, "valueFrom", "secretKeyRef"))
		}
	}
	slices.Sort(sources)
	return slices.Compact(sources)
}

func isDataField(path string) bool {
	return path == "data" || strings.HasPrefix(path, "data.") || strings.HasPrefix(path, "data[")
}
