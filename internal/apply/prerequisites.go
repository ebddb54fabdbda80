package apply

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/apply/object"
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

// deferDependents accepts the steps that were refused only because another step has not been applied yet.
func deferDependents(steps []step) {
	provided := map[prerequisite]bool{}
	for _, s := range steps {
		switch s.id.GVK().GroupKind().String() {
		case "Namespace", "Role.rbac.authorization.k8s.io", "ClusterRole.rbac.authorization.k8s.io":
			if s.live == nil {
				provided[prerequisite{name: s.id.Name}] = true
			}
		case "CustomResourceDefinition.apiextensions.k8s.io":
			spec := object.Map(s.want.Tree["spec"])
			group, _ := spec["group"].(string)
			kind, _ := object.Map(spec["names"])["kind"].(string)
			provided[prerequisite{kind: schema.GroupKind{Group: group, Kind: kind}}] = true
		}
	}
	for i := range steps {
		if s := &steps[i]; s.missing != (prerequisite{}) && provided[s.missing] {
			s.refusal, s.unknown = nil, true
		}
	}
}
