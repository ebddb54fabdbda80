package addon

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/netpol"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// The condition NetworkIsolated has these states:
//
//   - True (Enforced): The connection was blocked, although the Service has a ready pod and the operator can
//     reach zae's API server. Rechecked hourly.
//   - False (NotEnforced): Three connections in 30 seconds succeeded, so other pods can claim to be any
//     user. Records the event NetworkPolicyNotEnforced.
//   - Unknown (NotChecked, Inconclusive): The message says why, for example that a peer admits the operator,
//     or that the operator runs outside the cluster.
//
// False and Unknown are rechecked at every resync.

// probeRunner runs network probes in the background, and enqueues an addon when its probe has a result.
type probeRunner struct {
	prober  *netpol.Prober // nil outside the pod network
	ctx     context.Context
	queue   workqueue.TypedRateLimitingInterface[reconcile.Request]
	running sync.WaitGroup
}

// Start implements source.Source. It is called before the first reconcile.
func (p *probeRunner) Start(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	p.ctx = ctx
	p.queue = queue
	return nil
}

// probeRun is an addon's latest probe.
type probeRun struct {
	policyVersion string
	started       time.Time
	cancel        func()
	result        atomic.Pointer[netpol.Result] // nil while it runs
}

// enforcedProbeInterval is longer than a resync, because clusters may log each denied connection.
const enforcedProbeInterval = time.Hour

// probeNetwork starts a probe if one is due. It reads only from the cache.
func (r *reconciler) probeNetwork(ctx context.Context, a *v1alpha1.ZaentrumAddon) {
	s := r.state(a)
	ready := r.probes.prober != nil && a.DeployedRoute().Isolated() && a.Status.Phase == v1alpha1.PhaseReady && a.Status.Plan != nil
	if last := s.probe; last != nil {
		interval := r.resync
		result := last.result.Load()
		if result != nil && result.Status == metav1.ConditionTrue {
			interval = enforcedProbeInterval
		}

		expired := result != nil && r.now().Sub(last.started) >= interval
		if ready && !expired && last.policyVersion == s.policies.ingress {
			return
		}

		last.cancel() // during a rollout, a failed connection proves nothing
		s.probe = nil
	}

	if !ready {
		return
	}

	target, err := r.probeTarget(ctx, a)
	if err != nil {
		return // the next reconcile tries again
	}

	background, cancel := context.WithCancel(r.probes.ctx)
	run := &probeRun{policyVersion: s.policies.ingress, started: r.now(), cancel: cancel}
	key := client.ObjectKeyFromObject(a)
	s.probe = run
	r.probes.running.Go(func() {
		defer cancel()
		if result := r.probes.prober.Probe(background, target); background.Err() == nil {
			run.result.Store(&result)
			r.probes.queue.Add(reconcile.Request{NamespacedName: key})
		}
	})
}

func (r *reconciler) probeTarget(ctx context.Context, a *v1alpha1.ZaentrumAddon) (target netpol.Target, _ error) {
	api, err := url.Parse(r.apps.Issuer)
	if err != nil {
		return target, err
	}
	target.Peers = a.DeployedRoute().DeepCopy().Peers
	target.Control = net.JoinHostPort(api.Hostname(), cmp.Or(api.Port(), api.Scheme))
	objects, err := resources.Cached(ctx, r.client, client.ObjectKeyFromObject(a), "Service", "Deployment")
	if err != nil {
		return target, err
	}
	for _, o := range objects {
		var into any = &target.Service
		if id := o.ID(); id.Kind == "Deployment" {
			target.Deployments = append(target.Deployments, appsv1.Deployment{})
			into = &target.Deployments[len(target.Deployments)-1]
		} else if id.Name != primaryService(a) {
			continue
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, into); err != nil {
			return target, err
		}
	}
	return target, nil
}

// reportedNetwork returns the condition NetworkIsolated of a status.
func reportedNetwork(s *v1alpha1.ZaentrumAddonStatus) netpol.Result {
	if c := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionNetworkIsolated); c != nil {
		return netpol.Result{Status: c.Status, Reason: c.Reason, Message: c.Message}
	}
	return netpol.Pending
}

// latestNetwork returns the result of the latest probe. Until there is one, the status keeps its result.
func (r *reconciler) latestNetwork(a *v1alpha1.ZaentrumAddon) netpol.Result {
	if r.probes.prober == nil {
		return netpol.OutsideCluster
	}
	if run := r.state(a).probe; run != nil && run.result.Load() != nil {
		return *run.result.Load()
	}
	return reportedNetwork(&a.Status)
}

// setNetworkCondition sets NetworkIsolated in the next status of an isolated addon, and removes it from any other.
func (r *reconciler) setNetworkCondition(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon) {
	if s.Route == nil || !s.Route.Isolated() {
		meta.RemoveStatusCondition(&s.Conditions, v1alpha1.ConditionNetworkIsolated)
		return
	}
	result := r.latestNetwork(a)
	setCondition(s, a, v1alpha1.ConditionNetworkIsolated, condition{result.Status, result.Reason, result.Message}, metav1.NewTime(r.now()))
}

// recordExposure records an event when an addon stops being isolated, or NetworkIsolated becomes false.
func (r *reconciler) recordExposure(a *v1alpha1.ZaentrumAddon, before *v1alpha1.ZaentrumAddonStatus) {
	if before.Route != nil && before.Route.Isolated() && !a.DeployedRoute().Isolated() {
		r.recordEvent(a, nil, corev1.EventTypeWarning, reasonShared, "the addon is now shared, so "+sharedAccess)
	}
	if now := reportedNetwork(&a.Status); now.Status == metav1.ConditionFalse && reportedNetwork(before).Status != now.Status {
		r.recordEvent(a, nil, corev1.EventTypeWarning, reasonNetworkOpen, now.Message)
	}
}
