package variables

import (
	"slices"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// selection is the keys of a source that a workload reads as variables.
type selection struct {
	all  bool
	keys []string
}

func (s *selection) includes(key string) bool { return s.all || slices.Contains(s.keys, key) }

func isSource(id manifest.ID) bool {
	return id.APIVersion == "v1" && (id.Kind == "ConfigMap" || id.Kind == "Secret")
}

// readsOf returns the sources of a workload's variables.
func readsOf(workload manifest.Object) map[manifest.ID]*selection {
	reads := map[manifest.ID]*selection{}
	add := func(kind string, ref map[string]any) {
		if ref == nil {
			return
		}
		id := manifest.ID{APIVersion: "v1", Kind: kind, Name: values.At[string](ref, "name")}
		if reads[id] == nil {
			reads[id] = &selection{}
		}
		if key := values.At[string](ref, "key"); key != "" {
			reads[id].keys = append(reads[id].keys, key)
		} else {
			reads[id].all = true
		}
	}

	pod := values.At[map[string]any](workload.Tree, "spec", "template", "spec")
	for _, container := range slices.Concat(object.Items(pod["initContainers"]), object.Items(pod["containers"])) {
		for _, source := range object.Items(container["envFrom"]) {
			add("ConfigMap", object.Map(source["configMapRef"]))
			add("Secret", object.Map(source["secretRef"]))
		}
		for _, variable := range object.Items(container["env"]) {
			add("ConfigMap", values.At[map[string]any](variable, "valueFrom", "configMapKeyRef"))
			add("Secret", values.At[map[string]any](variable, "valueFrom", "secretKeyRef"))
		}
	}
	return reads
}
