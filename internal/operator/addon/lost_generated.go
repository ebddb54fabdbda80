package addon

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/values"
)

// findLostGenerated is called if the Secret with the generated values does not exist. It returns nil unless the deployed
// revision needs that Secret. Rendering the revision shows that, whichever release deployed it.
func (r *planner) findLostGenerated(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	request engine.Request,
	known *redaction.Secrets,
) *engine.LostValuesError {
	if a.Status.LastAppliedChart == nil {
		return nil
	}

	deployed := r.checkDeployed(ctx, a, request, known)
	if deployed == nil || deployed.Retryable || deployedValuesUnknown(a) {
		if !controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerData) { // it is set before a generated value is deployed
			return nil
		}
		const problem = "does not exist, and the deployed revision cannot be rendered to check whether it uses generated values"
		return &engine.LostValuesError{Message: describeLostSecret(a, problem, "PATH"), Retryable: true}
	}

	paths := deployedGenerated(a, deployed)
	if len(paths) == 0 {
		return nil
	}
	problem := "does not exist, but the deployed revision uses its generated values (" + fault.JoinFirst(paths) + ")"
	return &engine.LostValuesError{Message: describeLostSecret(a, problem, paths[0])}
}

// deployedValuesUnknown reports whether the deployed plain values were not recorded, and differ from those of the spec.
func deployedValuesUnknown(a *v1alpha1.ZaentrumAddon) bool {
	if len(a.Status.History) == 0 {
		return false
	}
	deployed := &a.Status.History[0]
	return deployed.ValuesLeftOut && len(deployed.ValuesConfigMaps) == 0 && !deployed.HasValues(a.Spec.Values)
}

// deployedGenerated returns the paths of the generated values that the deployed revision uses.
func deployedGenerated(a *v1alpha1.ZaentrumAddon, deployed *engine.Checked) (paths []string) {
	var sources []v1alpha1.ValuesSource
	if len(a.Status.History) > 0 {
		sources = a.Status.History[0].ValuesFrom
	}

	for _, input := range deployed.Inputs {
		// An input also seems to be generated if the Secret that set it has been deleted.
		setsInput := func(source v1alpha1.ValuesSource) bool { return source.TargetPath == input.Path && !source.Optional }
		if input.State == v1alpha1.InputGenerated && !slices.ContainsFunc(sources, setsInput) {
			paths = append(paths, input.Path)
		}
	}
	if a.DeployedRoute().HasOIDC() {
		paths = append(paths, values.ClientSecretPath)
	}
	return paths
}

// describeLostSecret explains a problem and both fixes. path is an example of a field.
func describeLostSecret(a *v1alpha1.ZaentrumAddon, problem, path string) string {
	name := v1alpha1.GeneratedSecretName(a.Name)
	create := fmt.Sprintf("kubectl -n %s create secret generic %s --from-literal=%s=VALUE", a.Namespace, name, path)
	label := fmt.Sprintf("kubectl -n %s label secret %s %s=%s", a.Namespace, name, v1alpha1.LabelAddon, a.Name)
	return strings.Join([]string{
		"Secret " + name + " " + problem,
		"to restore them, copy each value from the chart's Secrets: " + create + " && " + label,
		"to accept new values, which cannot decrypt existing data, run both commands with no literal",
	}, "; ")
}
