package template

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// defaultRoles are Kubernetes' user-facing ClusterRoles. Each includes those before it.
var defaultRoles = []string{"ClusterRole/view", "ClusterRole/edit", "ClusterRole/admin", "ClusterRole/cluster-admin"}

func roleOf(binding manifest.Object) string {
	ref := object.Map(binding.Tree["roleRef"])
	return fmt.Sprint(ref["kind"], "/", ref["name"])
}

// Covers reports whether a desired binding is known to give its subjects all that a live binding gives.
func Covers(want, live manifest.Object) bool {
	namespace := want.QualifiedID().Namespace
	if namespace != "" && namespace != live.QualifiedID().Namespace {
		return false
	}
	rank := slices.Index(defaultRoles, roleOf(live))
	promoted := rank >= 0 && slices.Index(defaultRoles, roleOf(want)) > rank
	return promoted || roleOf(want) == roleOf(live)
}

// Replacements returns the desired bindings that cover a live one and admit some of its subjects, as after a rename.
func Replacements(live manifest.Object, desired manifest.Set) (replacements manifest.Set) {
	if !IsBinding(live.ID()) {
		return nil
	}
	for _, want := range desired {
		if IsBinding(want.ID()) && Covers(want, live) && len(Subjects(Narrow(live, want))) > 0 {
			replacements = append(replacements, want)
		}
	}
	return replacements
}

// Subjects returns the subjects of a binding.
func Subjects(binding manifest.Object) []map[string]any {
	return object.Items(binding.Tree["subjects"])
}

// Narrow returns a copy of a live binding with only the subjects that one of the desired bindings has.
func Narrow(live manifest.Object, desired ...manifest.Object) manifest.Object {
	admitted := sets.New[string]()
	for _, want := range desired {
		for _, subject := range Subjects(want) {
			admitted.Insert(subjectKey(subject))
		}
	}
	kept := []any{}
	for _, subject := range Subjects(live) {
		if admitted.Has(subjectKey(subject)) {
			kept = append(kept, subject)
		}
	}
	narrowed := live.Clone()
	narrowed.Tree["subjects"] = kept
	return narrowed
}

// subjectKey omits apiGroup, which the API server defaults.
func subjectKey(subject map[string]any) string {
	namespace, _ := subject["namespace"].(string)
	return fmt.Sprintf("%q %q %q", subject["kind"], namespace, subject["name"])
}
