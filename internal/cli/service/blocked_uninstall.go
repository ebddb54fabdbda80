package service

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// warnBlockedUninstall warns if an operator stays although the plan of a finished deletion uninstalls it. It is best
// effort, because the deletion has succeeded.
func warnBlockedUninstall(ctx context.Context, a *cmdutil.App, c *client.Client, plan serviceplan.Plan) {
	for _, step := range plan.Steps {
		if step.Action != serviceplan.Uninstall || step.Kind != serviceplan.KindCapability {
			continue
		}
		blocked, err := awaitUninstall(ctx, a, c, step.Name)
		if err != nil {
			return
		}
		if blocked != nil {
			a.Err.Warnf("%s; %s", blocked.Message, serviceplan.HandOverHint(step.Name))
			return // the remaining steps are its prerequisites, which stay for its sake
		}
	}
}

// awaitUninstall returns the condition that blocks an uninstall, or nil. It waits briefly, because the controller updates
// a capability's status independently of the service.
func awaitUninstall(ctx context.Context, a *cmdutil.App, c *client.Client, id string) (*metav1.Condition, error) {
	type response = client.Response[servicesv1.CapabilityStatus]
	get := func(ctx context.Context) (*response, error) { return c.Capability(ctx, id) }

	var blocked *metav1.Condition
	err := watch.Poll(ctx, a, a.Timing.Versions, get, func(got *response) (bool, error) {
		blocked = meta.FindStatusCondition(got.Doc.Conditions, servicesv1.ConditionUninstallBlocked)
		return blocked != nil || got.Doc.Provenance != servicesv1.ProvenanceOwned, nil
	})
	return blocked, err
}
