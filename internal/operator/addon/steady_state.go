package addon

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// maxSteadyResyncs is how many resyncs may skip rendering. The periodic full reconcile catches anything missed.
const maxSteadyResyncs = 12

// steadyState records the inputs of a reconcile that had nothing to do. While they stay the same, later reconciles
// skip rendering and only refresh health.
type steadyState struct {
	addonVersion string
	versions     inputVersions
	chart        resolvedChart
	objects      apply.Fingerprint
	since        time.Time

	health        *health.Status // as last written to the status; nil if that write was postponed
	messageSuffix string         // the part of the message that is not about health
	// A postponed write may have had newer values of these than the status.
	planned      condition
	claims       []string
	keptData     []string
	pendingPrune []v1alpha1.ObjectRef
}

// unchanged holds the chart and live objects for which a reconcile had nothing to do.
type unchanged struct {
	chart resolvedChart
	owned manifest.Set
}

// inputVersions maps the platform, the record, each kept PVC and each values object to its version, and the addon to the
// state of its backups and its certificate.
type inputVersions map[types.UID]string

// readVersions returns the versions of the addon's inputs, or nil if one of them is not cached.
func (r *reconciler) readVersions(ctx context.Context, a *v1alpha1.ZaentrumAddon) (inputVersions, error) {
	versions := inputVersions{}

	var platforms v1alpha1.ZaentrumList
	if err := r.client.List(ctx, &platforms, client.InNamespace(a.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}
	for i := range platforms.Items {
		versions[platforms.Items[i].UID] = strconv.FormatInt(platforms.Items[i].Generation, 10)
	}

	if summary := r.backups.Summary(a); summary != nil {
		text, _ := json.Marshal(summary) // plain data
		versions[a.UID] = string(text)
	}
	if r.hosts != nil {
		certificate, _ := r.hosts.Status(a)
		versions[a.UID] += certificate.Message
	}

	record, err := r.recordStore(client.ObjectKeyFromObject(a)).Cached(ctx)
	if err != nil {
		return nil, err
	}
	if record != nil {
		versions[record.GetUID()] = record.GetResourceVersion()
	}

	data, err := resources.CachedData(ctx, r.client, client.ObjectKeyFromObject(a))
	if err != nil {
		return nil, err
	}
	for _, claim := range data {
		if u := claim.Unstructured(); owner(a).OriginOf(claim.ID(), u).Kept {
			versions[u.GetUID()] = u.GetResourceVersion()
		}
	}

	objects, err := r.valuesObjects(ctx, a) // including those of earlier revisions, whose state the history reports
	if err != nil {
		return nil, err
	}
	for _, u := range objects {
		versions[u.GetUID()] = u.GetResourceVersion()
	}

	for _, src := range a.Spec.ValuesFrom {
		if objects[valuesObjectID{src.Kind, src.Name}] == nil {
			return nil, nil
		}
	}

	return versions, nil
}

// refreshIfSteady updates the health of an addon whose inputs are unchanged, and returns the requeue delay. It returns
// 0 if a full reconcile is needed.
func (r *reconciler) refreshIfSteady(ctx context.Context, a *v1alpha1.ZaentrumAddon, versions inputVersions) (time.Duration, error) {
	last := r.state(a).steady
	if last == nil {
		return 0, nil
	}

	sameInputs := last.addonVersion == a.ResourceVersion && maps.Equal(last.versions, versions)
	expired := r.now().Sub(last.since) > maxSteadyResyncs*r.resync
	if !sameInputs || expired {
		return 0, nil
	}

	// A suspended addon's plan lists individual fields, so its objects must match exactly.
	owned, ok, err := r.engine.Cluster.Cached(ctx, owner(a))
	if err != nil {
		return 0, err
	}
	if !ok || !last.objects.Matches(r.engine.Cluster, owned, a.Spec.Suspend) {
		return 0, nil
	}

	current, err := r.resolveChart(ctx, a)
	wait, slow := errors.AsType[*engine.Waiting](err)
	if !slow && current != last.chart {
		return 0, nil // the full reconcile fetches again and reports any error
	}

	assessed := r.assess(a, owned)
	if assessed.WaitFailed && !a.Spec.Suspend {
		return 0, nil // the full reconcile replaces the Job
	}

	r.telemetry.RenderSkipped(len(last.objects))

	o := last.outcome(a, assessed)
	if slow {
		o.retryAfter = wait.After
	}
	if last.health != nil && sameHealth(*last.health, *o.health) && !r.hasSchedules(a) { // patchStatus syncs those
		return r.nextReconcile(o, patchResult{}), nil
	}

	known, err := r.knownSecrets(ctx, a)
	if err != nil {
		return 0, err
	}

	patch, err := r.patchStatus(ctx, a, o, known)
	if err != nil {
		return 0, err
	}
	if patch.deferredFor == 0 {
		last.addonVersion = a.ResourceVersion
		last.health = o.health
	}

	return r.nextReconcile(o, patch), nil
}

// outcome repeats the addon's current status with new health.
func (s *steadyState) outcome(a *v1alpha1.ZaentrumAddon, h health.Status) *outcome {
	o := &outcome{
		phase:        a.Status.Phase,
		message:      a.Status.Message,
		plan:         a.Status.Plan,
		planned:      s.planned,
		claims:       s.claims,
		keptData:     s.keptData,
		pendingPrune: s.pendingPrune,
	}
	o.setHealth(a, h)
	if !a.Spec.Suspend {
		o.message += s.messageSuffix
	}
	return o
}

// saveSteadyState records a full reconcile if it had nothing to do and the status reflects it, apart from progress.
func (r *reconciler) saveSteadyState(a *v1alpha1.ZaentrumAddon, o *outcome, versions inputVersions, patch patchResult) {
	s := r.state(a)
	shortened := !a.Spec.Suspend && len(o.message) < len(o.ready.message)+len(o.notes)
	unwritten := patch.deferredFor > 0 && !patch.onlyProgress
	statusIncomplete := patch.truncated || unwritten || shortened
	if o.unchanged == nil || versions == nil || statusIncomplete {
		s.steady = nil
		return
	}
	s.steady = &steadyState{
		addonVersion:  a.ResourceVersion,
		versions:      versions,
		chart:         o.unchanged.chart,
		objects:       r.engine.Cluster.Fingerprint(o.unchanged.owned),
		since:         r.now(),
		messageSuffix: o.notes,
		planned:       o.planned,
		claims:        o.claims,
		keptData:      o.keptData,
		pendingPrune:  o.pendingPrune,
	}
	if patch.deferredFor == 0 {
		s.steady.health = o.health
	}
}

// sameHealth compares the fields that the status shows. Semantic.DeepEqual would panic on RecheckAt, a time.Time.
func sameHealth(a, b health.Status) bool {
	return a.State == b.State && a.Reason == b.Reason && a.Advice == b.Advice &&
		equality.Semantic.DeepEqual(a.Components, b.Components) && equality.Semantic.DeepEqual(a.Jobs, b.Jobs)
}
