package health

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
	workloads "zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/portal/health/problem"
)

const checkRollout = "rollout"

// ownDeployments are zae's components in the API server's namespace.
var ownDeployments = []string{"zae-api", problem.Operator, problem.TemplatesController, problem.Provider}

// rolloutChecks reports each component whose new pods fail. Its old pods keep working, so nothing else shows that. The
// Role cannot watch Deployments, so they are read only for zae check.
func (m *Monitor) rolloutChecks(ctx context.Context) []apitype.PartCheck {
	ctx, cancel := context.WithTimeout(ctx, m.o.Timeouts.Problems)
	defer cancel()

	checks, err := m.stuckRollouts(ctx)
	if err == nil {
		return checks
	}

	note := explain(err, "list zae's Deployments and pods").Error()
	if apierrors.IsForbidden(err) {
		note = "a stuck upgrade of zae cannot be seen with api.logs=false"
	}
	return []apitype.PartCheck{{Name: checkRollout, State: apitype.CheckUnknown, Note: note}}
}

func (m *Monitor) stuckRollouts(ctx context.Context) (checks []apitype.PartCheck, _ error) {
	c := m.o.Addons.Cluster
	selector, err := labels.Parse(problem.LabelComponent + " in (" + strings.Join(ownDeployments, ",") + ")")
	if err != nil {
		return nil, err
	}
	own := &client.ListOptions{Namespace: c.Namespace, LabelSelector: selector}

	var deployments unstructured.UnstructuredList
	deployments.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("DeploymentList"))
	if err := c.API.List(ctx, &deployments, own); err != nil {
		return nil, err
	}
	rolling := slices.DeleteFunc(deployments.Items, func(d unstructured.Unstructured) bool { return !workloads.HasOldPods(&d) })
	if len(rolling) == 0 {
		return nil, nil
	}

	var found corev1.PodList
	if err := c.API.List(ctx, &found, own); err != nil {
		return nil, err
	}
	var pods []*corev1.Pod
	for i := range found.Items {
		pods = append(pods, &found.Items[i])
	}

	for _, deployment := range rolling {
		if r := workloads.AssessRollout(&deployment, pods, nil, c.Now()); r.Failing {
			checks = append(checks, apitype.PartCheck{
				Name:  checkRollout,
				About: deployment.GetName(),
				State: apitype.CheckWarning,
				Note:  "the upgrade is stuck, and an old pod remains: " + r.Reason,
			})
		}
	}
	return checks, nil
}
