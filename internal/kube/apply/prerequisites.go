package apply

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// prerequisite is a namespace, role or kind without which the dry run of another object fails.
type prerequisite struct {
	name string
	kind schema.GroupKind
}

// missingPrerequisite returns what err reports as missing, if anything.
func (s step) missingPrerequisite(err error) prerequisite {
	if !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		return prerequisite{}
	}
	var status apierrors.APIStatus
	if errors.As(err, &status) && !apierrors.IsUnexpectedServerError(err) {
		if details := status.Status().Details; details != nil && details.Name != "" {
			return prerequisite{name: details.Name}
		}
	}
	return prerequisite{kind: s.id.GVK().GroupKind()}
}

// deferDependents accepts the steps that were refused only because another step has not been applied yet. It reorders
// them to run after that step if necessary.
func deferDependents(steps []step) []step {
	provided := map[prerequisite]int{}
	for i, s := range steps {
		switch s.id.GVK().GroupKind().String() {
		case "Namespace", "Role.rbac.authorization.k8s.io", "ClusterRole.rbac.authorization.k8s.io":
			if s.live == nil {
				provided[prerequisite{name: s.id.Name}] = i
			}
		case "CustomResourceDefinition.apiextensions.k8s.io":
			spec := object.Map(s.want.Tree["spec"])
			group, _ := spec["group"].(string)
			kind, _ := object.Map(spec["names"])["kind"].(string)
			provided[prerequisite{kind: schema.GroupKind{Group: group, Kind: kind}}] = i
		}
	}

	ordered := make([]step, 0, len(steps))
	after := map[int][]step{} // the deferred steps, by the index of their provider
	for i, s := range steps {
		if provider, ok := provided[s.missing]; ok && s.missing != (prerequisite{}) {
			s.refusal = nil
			s.unknown = true
			if provider > i {
				after[provider] = append(after[provider], s)
				after[provider] = append(after[provider], after[i]...)
				continue
			}
		}
		ordered = append(ordered, s)
		ordered = append(ordered, after[i]...)
	}

	return ordered
}
