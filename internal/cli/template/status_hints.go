package template

import (
	"slices"
	"strings"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// statusHints returns the next steps for an instance and its descendants.
func (f *clusterFlags) statusHints(root summary) []string {
	members := root.members()
	hints := []string{f.rbacHint(members)}
	for _, s := range members {
		if conflicts := adoptable(s); len(conflicts) > 0 {
			hints = append(hints, f.adoptHint(s.key(), conflicts))
			break
		}
	}
	if pending := root.PendingPrune; pending != nil && pending.BlockedBy != "" {
		hints = append(hints, "see: "+f.command("status", pending.BlockedBy))
	} else if pending != nil {
		suspend := f.commandLine("kubectl patch", "templateinstance."+templatesv1.GroupVersion.Group, root.Name, "-n", root.Namespace, "--type=merge", "-p", `{"spec":{"suspend":true}}`)
		hints = append(hints, "to keep it, restore its source, or suspend "+root.Name+": "+suspend)
	}
	if root.HeldPrune != nil {
		hints = append(hints, "to keep them, restore their sources; to delete them, run "+f.command("approve", root.key()))
	}
	return hints
}

// rbacHint returns the command that prints the role for an instance and its descendants, if one lacks a permission.
func (f *clusterFlags) rbacHint(members []summary) string {
	if !slices.ContainsFunc(members, func(s summary) bool { return s.reason() == apply.ReasonMissingPermission }) {
		return ""
	}
	version := templatesv1.GroupVersion.String()
	root := members[0]
	ids := []manifest.ID{{APIVersion: version, Kind: templatesv1.KindTemplateInstance, Namespace: root.Namespace, Name: root.Name}}
	var instances []*templatesv1.TemplateInstance
	for _, s := range members {
		instances = append(instances, s.instance)
		key := s.instance.TemplateKey()
		id := manifest.ID{APIVersion: version, Kind: templatesv1.KindTemplate, Namespace: key.Namespace, Name: key.Name}
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	get := f.getCommand(append(ids, parameterSources(instances)...))
	if get == "" {
		return ""
	}
	return "to print that role: " + get + " | zae template render --rbac -f -"
}

func adoptable(s summary) (ids []manifest.ID) {
	for _, f := range s.Failures {
		if !f.Adoptable {
			continue
		}
		id := failedID(f)
		if at := slices.IndexFunc(s.Kinds, func(k templatesv1.RenderedKind) bool { return k.Kind == id.Kind }); at >= 0 {
			id.APIVersion = s.Kinds[at].APIVersion
		}
		ids = append(ids, id)
	}
	return ids
}

// failedID returns the object of a failure, without its API version.
func failedID(f templatesv1.ObjectFailure) manifest.ID {
	kind, rest, _ := strings.Cut(f.Object, "/")
	if namespace, name, namespaced := strings.Cut(rest, "/"); namespaced {
		return manifest.ID{Kind: kind, Namespace: namespace, Name: name}
	}
	return manifest.ID{Kind: kind, Name: rest}
}

// adoptHint returns the command that lets an instance adopt the conflicting objects of the first namespace.
func (f *clusterFlags) adoptHint(instance string, conflicts []manifest.ID) string {
	namespace := conflicts[0].Namespace
	var args []string
	for _, id := range conflicts {
		if id.Namespace == namespace {
			args = append(args, kubectlName(id))
		}
	}
	args = append(args, templatesv1.AnnotationAdopt+"="+instance, "--overwrite")
	what := "the cluster-scoped objects"
	if namespace != "" {
		what = "the objects in namespace " + namespace
		args = append(args, "-n", namespace)
	}
	return "to adopt and overwrite " + what + ": " + f.commandLine("kubectl annotate", args...)
}
