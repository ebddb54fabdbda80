package addon

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/operator/addon/vpn"
)

// policyEnsurer returns a function that applies the addon's VPN policy if the workloads need it. If the platform has no
// VPN, the guardrails refuse such workloads and an existing policy stays as it is.
func (r *reconciler) policyEnsurer(a *v1alpha1.ZaentrumAddon, config *v1alpha1.ZaentrumVPN) func(context.Context, manifest.Set) error {
	done := config == nil || config.Proxy == ""
	return func(ctx context.Context, workloads manifest.Set) (err error) {
		if !done && vpn.Used(workloads) {
			r.state(a).policyVersion, err = r.policies.Ensure(ctx, client.ObjectKeyFromObject(a), config.ClusterCIDRs)
			done = err == nil
		}
		return err
	}
}

// checkPolicyDrift ends the steady state if the VPN policy has changed since the last reconcile.
func (r *reconciler) checkPolicyDrift(a *v1alpha1.ZaentrumAddon) {
	if s, version := r.state(a), r.policies.Version(client.ObjectKeyFromObject(a)); version != s.policyVersion {
		s.steady, s.policyVersion = nil, version
	}
}

// releasePolicy deletes a policy that is no longer needed. Until the addon is Ready, an old ReplicaSet can still create
// pods that need it. A failure is only a warning, because the addon itself is applied.
func (r *reconciler) releasePolicy(ctx context.Context, a *v1alpha1.ZaentrumAddon, c *engine.Converged, o *outcome) {
	if !c.Applied || r.state(a).policyVersion == "" || vpn.Used(c.Objects) {
		return
	}
	o.unchanged = nil
	if o.phase != v1alpha1.PhaseReady || vpn.Used(c.Observed.Owned) {
		return
	}
	done, err := r.policies.Release(ctx, client.ObjectKeyFromObject(a))
	if err != nil {
		o.addWarning(err.Error())
	}
	if !done {
		o.retryAfter = clusterRetry
	}
}

// releaseOrphanedPolicy deletes the policy of a deleted addon once its workloads and pods are gone.
func (r *reconciler) releaseOrphanedPolicy(ctx context.Context, key types.NamespacedName) (ctrl.Result, error) {
	if usable, _ := r.shard.Cache.Usable(); !usable || r.policies.Version(key) == "" {
		return ctrl.Result{}, nil
	}
	workloads, err := cachedObjects(ctx, r.client, key, "Deployment", "Job")
	if err != nil || vpn.Used(workloads) { // their deletion triggers a reconcile
		return ctrl.Result{}, err
	}
	if done, err := r.policies.Release(ctx, key); !done {
		return requeue(min(clusterRetry, r.maxRetryDelay), err)
	}
	return ctrl.Result{}, nil
}

// policyEffects describes how a plan changes the addon's VPN policy.
func policyEffects(a *v1alpha1.ZaentrumAddon, p *engine.Previewed) []string {
	policy := "NetworkPolicy/" + v1alpha1.VPNPolicyName(a.Name)
	switch desired := vpn.Used(p.Objects); {
	case p.Blocked() || desired == vpn.Used(p.Observed.Owned):
		return nil
	case desired:
		return []string{policy + " allows VPN pods to connect only to destinations inside the cluster"}
	}
	return []string{policy + " is deleted: no pod uses the VPN any more"}
}
