package addon

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/netpol"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// policyVersions are the resource versions of an addon's policies. Each is "" if the policy does not exist.
type policyVersions struct{ vpn, ingress string }

// vpnEnsurer returns a function that applies the addon's VPN policy if the workloads need it. If the platform has no
// VPN, the guardrails refuse such workloads and an existing policy stays as it is.
func (r *reconciler) vpnEnsurer(a *v1alpha1.ZaentrumAddon, config *v1alpha1.ZaentrumVPN) func(context.Context, manifest.Set) error {
	done := config == nil || config.Proxy == ""
	return func(ctx context.Context, workloads manifest.Set) (err error) {
		if done || !netpol.UsesVPN(workloads) {
			return nil
		}
		spec := netpol.VPNSpec(a.Name, config.ClusterCIDRs)
		r.state(a).policies.vpn, err = r.policies.Ensure(ctx, client.ObjectKeyFromObject(a), netpol.VPN, spec)
		if err != nil {
			return err
		}
		done = true
		return nil
	}
}

// ensureIngressPolicy applies the policy of an addon that is isolated or about to be. It runs before anything else,
// because deployed pods trust the identity headers even while the addon is suspended or cannot be planned.
func (r *reconciler) ensureIngressPolicy(ctx context.Context, a *v1alpha1.ZaentrumAddon, inherited *kept.Record) (err error) {
	route := a.DeployedRoute()
	deployed := route.Isolated()
	if !a.Spec.Suspend && a.SpecError == "" && r.apps.Enabled() {
		desired := a.DesiredRoute().Inherit(inherited.IsolatedRoute())
		if desired.Isolated() && guard.ValidPeers(desired.Peers) {
			route = desired
		}
	}
	if !route.Isolated() {
		return nil
	}
	key := client.ObjectKeyFromObject(a)
	spec := netpol.IngressSpec(a.Name, route.Peers)
	if deployed && r.policies.UpToDate(key, netpol.Ingress, spec) { // the first pod must not depend on the cache
		return nil
	}
	r.state(a).policies.ingress, err = r.policies.Ensure(ctx, key, netpol.Ingress, spec)
	return err
}

// checkPolicyDrift ends the steady state if a policy or the result of its probe has changed since the last reconcile.
func (r *reconciler) checkPolicyDrift(a *v1alpha1.ZaentrumAddon) {
	s := r.state(a)
	if versions := r.policyVersions(client.ObjectKeyFromObject(a)); versions != s.policies {
		s.steady = nil
		s.policies = versions
	} else if a.DeployedRoute().Isolated() && r.latestNetwork(a) != reportedNetwork(&a.Status) {
		s.steady = nil
	}
}

func (r *reconciler) policyVersions(key types.NamespacedName) policyVersions {
	return policyVersions{r.policies.Version(key, netpol.VPN), r.policies.Version(key, netpol.Ingress)}
}

func anyPod(*corev1.Pod) bool { return true }

// releasePolicies deletes the policies that are no longer needed. Until the addon is Ready, an old ReplicaSet can still
// create pods that need them. A failure is only a warning, because the addon itself is applied.
func (r *reconciler) releasePolicies(ctx context.Context, a *v1alpha1.ZaentrumAddon, c *engine.Converged, o *outcome) {
	release := func(kind netpol.Kind, rolledOut bool, needs func(*corev1.Pod) bool) {
		o.unchanged = nil
		if o.phase != v1alpha1.PhaseReady || !rolledOut {
			return
		}
		done, err := r.policies.Release(ctx, client.ObjectKeyFromObject(a), kind, needs)
		if err != nil {
			o.addWarning(err.Error())
		}
		if !done {
			o.retryAfter = clusterRetry
		}
	}
	existing := r.state(a).policies
	if c.Applied && existing.vpn != "" && !netpol.UsesVPN(c.Objects) {
		release(netpol.VPN, !netpol.UsesVPN(c.Observed.Owned), anyPod)
	}
	if c.Applied && existing.ingress != "" && !c.PlannedRoute().Isolated() {
		// After the rollout, only terminating pods are still configured for the isolated mode.
		release(netpol.Ingress, !a.DeployedRoute().Isolated(), func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil })
		if o.phase == v1alpha1.PhaseReady && a.DeployedRoute().Isolated() {
			o.retryAfter = staleCacheRetry // the status must change first
		}
	}
}

// releaseOrphanedPolicies deletes the policies of a deleted addon once its workloads and pods are gone.
func (r *reconciler) releaseOrphanedPolicies(ctx context.Context, key types.NamespacedName) (result ctrl.Result, _ error) {
	if usable, _ := r.shard.Cache.Usable(); !usable || r.policyVersions(key) == (policyVersions{}) {
		return result, nil
	}
	workloads, err := resources.Cached(ctx, r.client, key, "Deployment", "Job")
	if err != nil {
		return result, err
	}
	workloads = append(workloads, r.cronJobs.Of(key)...)
	var unused []netpol.Kind // the deletion of a workload triggers a reconcile
	if !netpol.UsesVPN(workloads) {
		unused = append(unused, netpol.VPN)
	}
	if len(workloads) == 0 {
		unused = append(unused, netpol.Ingress)
	}
	for _, kind := range unused {
		done, err := r.policies.Release(ctx, key, kind, anyPod)
		if err != nil {
			return requeue(0, err)
		}
		if !done {
			result.RequeueAfter = min(clusterRetry, r.maxRetryDelay)
		}
	}
	return result, nil
}

// sharedAccess describes what an addon loses with its isolation.
const sharedAccess = "the access rule no longer applies: anyone can read the addon's pages without sign-in, and any signed-in user can call its API"

// addPolicyEffects describes how a plan changes the addon's policies.
func addPolicyEffects(a *v1alpha1.ZaentrumAddon, p *engine.Previewed) {
	if p.Blocked() {
		return
	}
	addVPNEffect(a, p)
	addIngressEffect(a, p)
}

func addVPNEffect(a *v1alpha1.ZaentrumAddon, p *engine.Previewed) {
	desired := netpol.UsesVPN(p.Objects)
	if desired == netpol.UsesVPN(p.Observed.Owned) {
		return
	}
	vpn := "NetworkPolicy/" + v1alpha1.VPNPolicyName(a.Name)
	if desired {
		plan.Announce(p.Plan, vpn+" allows VPN pods to connect only to destinations inside the cluster")
	} else {
		plan.Announce(p.Plan, vpn+" is deleted: no pod uses the VPN any more")
	}
}

func addIngressEffect(a *v1alpha1.ZaentrumAddon, p *engine.Previewed) {
	desired := p.PlannedRoute()
	deployed := a.DeployedRoute()
	staysShared := !desired.Isolated() && !deployed.Isolated()
	samePolicy := desired.Isolated() && deployed.Isolated() && slices.EqualFunc(desired.Peers, deployed.Peers, samePeer)
	if staysShared || samePolicy {
		return
	}
	ingress := "NetworkPolicy/" + v1alpha1.IngressPolicyName(a.Name)
	switch {
	case !desired.Isolated():
		plan.Announce(p.Plan, ingress+" is deleted: every pod can connect to the addon, and any signed-in user can call its API")
	case len(desired.Peers) == 0:
		detail := v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: v1alpha1.DetailIsolated}
		plan.Add(p.Plan, ingress+" admits only zae's API server and the addon's own pods", detail)
	default:
		plan.Announce(p.Plan,
			ingress+" admits only zae's API server, the addon's own pods and the listed peers, which can claim to be any user; "+
				"to list another addon, select its label "+v1alpha1.LabelAddon)
	}
}

func samePeer(a, b v1alpha1.Peer) bool {
	return a.Namespace == b.Namespace && maps.Equal(a.PodLabels, b.PodLabels)
}
