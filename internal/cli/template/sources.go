package template

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// maxSourceCommands limits the kubectl commands in a hint.
const maxSourceCommands = 5

// parameterSources returns the objects that instances read. An ID without a name stands for all objects of its kind.
func parameterSources(instances []*templatesv1.TemplateInstance) []manifest.ID {
	ids := sets.New[manifest.ID]()
	for _, i := range instances {
		for _, p := range i.Spec.Parameters {
			if p.ValueFrom != nil {
				ids.Insert(sourcesOf(p.ValueFrom, i.Namespace)...)
			}
		}
	}
	sources := slices.DeleteFunc(ids.UnsortedList(), func(id manifest.ID) bool {
		return id.Name != "" && ids.Has(manifest.ID{APIVersion: id.APIVersion, Kind: id.Kind})
	})
	slices.SortFunc(sources, manifest.CompareIDs)
	return sources
}

func sourcesOf(from *templatesv1.ValueSource, namespace string) []manifest.ID {
	if ref := from.SecretKeyRef; ref != nil {
		return []manifest.ID{{APIVersion: "v1", Kind: "Secret", Namespace: cmp.Or(ref.Namespace, namespace), Name: ref.Name}}
	}
	if ref := from.ConfigMapKeyRef; ref != nil {
		return []manifest.ID{{APIVersion: "v1", Kind: "ConfigMap", Namespace: cmp.Or(ref.Namespace, namespace), Name: ref.Name}}
	}
	ref := from.ObjectFieldRef
	if ref == nil {
		return nil
	}
	id := manifest.ID{APIVersion: ref.APIVersion, Kind: ref.Kind, Name: ref.Name}
	if ref.Name != "" {
		id.Namespace = cmp.Or(ref.Namespace, namespace) // kubectl ignores it for a cluster-scoped kind
	}
	if ref.NamespaceSelector != nil {
		return []manifest.ID{id, {APIVersion: "v1", Kind: "Namespace"}}
	}
	return []manifest.ID{id}
}

// isSource reports whether an object matches one of parameterSources.
func isSource(id, source manifest.ID) bool {
	sameObject := id.Name == source.Name && (id.Namespace == "" || id.Namespace == source.Namespace)
	return id.GVK().GroupKind() == source.GVK().GroupKind() && (source.Name == "" || sameObject)
}

// getCommand returns a shell command that prints objects, or "" if it would be too long. See parameterSources for the IDs.
func (f *clusterFlags) getCommand(ids []manifest.ID) string {
	var commands []string
	for _, group := range groupBy(ids, func(id manifest.ID) string { return id.Namespace }) {
		var args []string
		for _, id := range group {
			args = append(args, kubectlName(id))
		}
		if namespace := group[0].Namespace; namespace != "" {
			args = append(args, "-n", namespace, "--ignore-not-found")
		} else {
			args = []string{strings.Join(args, ","), "-A"}
		}
		commands = append(commands, f.commandLine("kubectl get", append(args, "-o", "json")...))
	}
	switch {
	case len(commands) == 0, len(commands) > maxSourceCommands, len(ids) > shownInstances:
		return ""
	case len(commands) == 1:
		return commands[0]
	}
	return "(" + strings.Join(commands, "; ") + ")"
}

// kubectlName returns an object or kind as an argument of kubectl.
func kubectlName(id manifest.ID) string {
	kind := strings.ToLower(id.GVK().GroupKind().String())
	if id.Name == "" {
		return kind
	}
	return kind + "/" + id.Name
}
