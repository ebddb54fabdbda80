package install

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apply/health"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/manifest"
)

// await polls until pending returns "", and prints each new reason. Errors are retried until the timeout.
func await(ctx context.Context, a *cmdutil.App, timeout time.Duration, hint string, pending func() (string, error)) error {
	var last string
	err := wait.PollUntilContextTimeout(ctx, time.Second, timeout, true, func(context.Context) (bool, error) {
		reason, err := pending()
		if err != nil {
			reason = "the cluster: " + err.Error()
		}
		if reason != "" && reason != last && ctx.Err() == nil {
			a.Err.Printf("waiting for %s\n", reason)
		}
		last = reason
		return reason == "", nil
	})
	if err != nil && ctx.Err() == nil {
		return fault.New(fault.NotReady, "timed out after %s waiting for %s", timeout, last).WithHint("%s", hint)
	}
	return context.Cause(ctx)
}

// awaitRollout waits for the release's Deployments. It fails early if one of them stays stalled.
func (in *installation) awaitRollout(ctx context.Context, a *cmdutil.App, timeout time.Duration) error {
	const hint = "the release was applied; correct the problem and run zae install again. kubectl describe pod shows details"
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	lastProgress := a.Process.Now()
	return await(ctx, a, timeout, hint, func() (string, error) {
		now := a.Process.Now()
		worst, err := in.worstRollout(ctx, now)
		if !worst.Stalled {
			lastProgress = now
		} else if now.Sub(lastProgress) >= a.Timing.Degraded {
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
