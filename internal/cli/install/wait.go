package install

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

// await polls until pending returns "", and prints each new reason. Errors are retried until the timeout.
func await(ctx context.Context, a *cmdutil.App, timeout time.Duration, hint string, pending func() (string, error)) error {
	last, err := watch.Until(ctx, a, timeout, func(reason string) { a.Err.Printf("waiting for %s\n", reason) }, func() (string, error) {
		reason, err := pending()
		if err != nil {
			reason = "the cluster: " + err.Error()
		}
		return reason, nil
	})
	if errors.Is(err, watch.ErrTimeout) {
		return fault.New(fault.NotReady, "timed out after %s waiting for %s", timeout, last).WithHint("%s", hint)
	}
	return err
}

// awaitRollout waits for the release's Deployments. It fails early if one of them stays stalled.
func (in *installation) awaitRollout(ctx context.Context, a *cmdutil.App, timeout time.Duration) error {
	const hint = "the release was applied; correct the problem and run zae install again. kubectl describe pod shows details"
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var stalled watch.Timer[bool]
	return await(ctx, a, timeout, hint, func() (string, error) {
		now := a.Process.Now()
		worst, err := in.worstRollout(ctx, now)
		if stalled.Lasted(worst.Stalled, now, a.Timing.Degraded) {
			stop(fault.New(fault.NotReady, "%s", worst.Reason).WithHint(hint))
		}
		return worst.Reason, err
	})
}

// worstRollout returns the first Deployment that is stalled, or else failing, or else not ready.
func (in *installation) worstRollout(ctx context.Context, now time.Time) (health.Rollout, error) {
	var worst health.Rollout
	for _, o := range in.desired.Objects {
		id := o.QualifiedID()
		if id.Kind != kindDeployment {
			continue
		}
		r, err := in.rollout(ctx, id, now)
		if err != nil {
			return health.Rollout{}, err
		}
		if r.Reason == "" {
			continue
		}
		r.Reason = id.String() + ": " + r.Reason
		if r.Stalled {
			return r, nil
		}
		if worst.Reason == "" || (r.Failing && !worst.Failing) {
			worst = r
		}
	}
	return worst, nil
}

func (in *installation) rollout(ctx context.Context, id manifest.ID, now time.Time) (health.Rollout, error) {
	live, err := get(ctx, in.Kube, id)
	if live == nil {
		return health.Rollout{Reason: "not found"}, err
	}
	var found corev1.PodList
	err = in.Kube.List(ctx, &found, client.InNamespace(id.Namespace), client.MatchingLabels{nameLabel: id.Name})
	var pods []*corev1.Pod
	for i := range found.Items {
		pods = append(pods, &found.Items[i])
	}
	return health.AssessRollout(live, pods, in.desired.Objects, now), ignoreForbidden(err)
}
