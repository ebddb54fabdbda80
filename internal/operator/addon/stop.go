package addon

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// stopManager is the field manager that scales a stopped addon.
const stopManager = "zaentrum-addon-stop"

// resumeState is the value of AnnotationResume. One write stores it and scales the Deployment to zero.
type resumeState struct {
	Replicas int32 `json:"replicas"`
	// Bindings identifies the connections that the pods had.
	Bindings string `json:"bindings"`
	// ForJobs is set if the Deployment is stopped for a pre-upgrade Job, rather than for a copy of its data.
	ForJobs bool `json:"forJobs,omitempty"`
	// Paused is set if zae has paused the Deployment's rollout until it starts.
	Paused bool `json:"paused,omitempty"`

	deployment string // set by resumeStateOf
	recreates  bool   // set by resume, if the strategy is Recreate
}

// stopKind is what a stopped Deployment means for a change.
type stopKind int

const (
	stoppedForCopy   stopKind = iota // its data has moved, so the deployed version must not start again
	stoppedForBackup                 // the deployed version could start again
)

// resumeStateOf returns the zero value for a missing or edited annotation, which counts as a changed connection.
func resumeStateOf(deployment metav1.Object) (state resumeState) {
	_ = json.Unmarshal([]byte(deployment.GetAnnotations()[v1alpha1.AnnotationResume]), &state)
	state.deployment = deployment.GetName()
	return state
}

func (s resumeState) store(d *appsv1.Deployment) {
	text, _ := json.Marshal(s) // plain data
	metav1.SetMetaDataAnnotation(&d.ObjectMeta, v1alpha1.AnnotationResume, string(text))
}

// planAndApplyUnlessStopped is planAndApply, except while a copy or a backup has stopped the addon. Afterwards it starts the
// Deployments again. If a connection has changed or a restore has run meanwhile, it does so only once the spec is applied:
// an old pod would write to a datastore that has already been copied, or to the data of another version.
func (r *reconciler) planAndApplyUnlessStopped(ctx context.Context, a *v1alpha1.ZaentrumAddon, known *redaction.Secrets) (*outcome, error) {
	key := client.ObjectKeyFromObject(a)
	secrets, err := resources.ValuesSecrets(ctx, r.client, key, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, err
	}

	bindings := bindingRevisions(secrets)
	requests := stopRequests(secrets)
	if len(requests) > 0 {
		return r.stop(ctx, a, requests, bindings)
	}

	inherited, err := r.inheritedRecord(ctx, a)
	if err != nil {
		return nil, err
	}

	deployments, err := resources.Cached(ctx, r.client, key, "Deployment")
	if err != nil {
		return nil, err
	}
	if !anyStoppedForCopy(a, deployments) {
		return r.planAndApply(ctx, a, inherited, known, stoppedForCopy)
	}

	if err := r.ensureIngressPolicy(ctx, a, inherited); err != nil {
		return nil, err
	}

	if r.startsDirectly(a, deployments, bindings) {
		return r.applyAndResume(ctx, a, inherited, known, bindings)
	}

	remaining, err := r.resume(ctx, a, func(s resumeState) bool { return s.Bindings == bindings })
	if err != nil {
		return nil, err
	}
	if !remaining {
		return startingOutcome(), nil
	}

	// Addons and Secrets are cached separately, so a may lack a change that was made before the stop ended.
	if err := r.checkCurrent(ctx, a); err != nil {
		return nil, err
	}

	o, err := r.planAndApply(ctx, a, inherited, known, stoppedForCopy)
	if err != nil {
		return nil, err
	}
	if o.applied == nil {
		o.appendMessage("the addon stays stopped until its spec is applied")
		return o, nil
	}

	if o.order.Waits() { // the primary stays stopped until the restored data is migrated
		_, err = r.resume(ctx, a, func(s resumeState) bool { return slices.Contains(o.order.Immediate, s.deployment) })
		return o, err
	}

	_, err = r.resume(ctx, a, func(resumeState) bool { return true })
	return startingOutcome(), err
}

func startingOutcome() *outcome {
	return &outcome{waiting: "starting the stopped Deployments", retryAfter: staleCacheRetry}
}

// stopRequests returns the values Secrets that ask to stop the addon. It modifies secrets.
func stopRequests(secrets []unstructured.Unstructured) []unstructured.Unstructured {
	return slices.DeleteFunc(secrets, func(s unstructured.Unstructured) bool {
		return s.GetAnnotations()[v1alpha1.AnnotationStop] == ""
	})
}

// bindingRevisions returns a string that changes with the data of any binding Secret.
func bindingRevisions(secrets []unstructured.Unstructured) string {
	var revisions []string
	for i := range secrets {
		if revision := secrets[i].GetAnnotations()[v1alpha1.AnnotationRevision]; revision != "" {
			revisions = append(revisions, revision)
		}
	}
	slices.Sort(revisions)
	return strings.Join(revisions, ",")
}

func isStopped(a *v1alpha1.ZaentrumAddon, deployment metav1.Object) bool {
	return metav1.IsControlledBy(deployment, a) && deployment.GetAnnotations()[v1alpha1.AnnotationResume] != ""
}

// stop scales the addon to zero, its workers first, and then acknowledges the requests. An addon's reconciles never overlap,
// so no apply can follow the acknowledgment.
func (r *reconciler) stop(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	requests []unstructured.Unstructured,
	bindings string,
) (*outcome, error) {
	if err := r.stopSchedules(ctx, a); err != nil {
		return nil, err
	}

	objects, err := resources.Cached(ctx, r.client, client.ObjectKeyFromObject(a), "Service", "Deployment")
	if err != nil {
		return nil, err
	}
	order := newStopOrder(objects, r.engine.Cluster.Pods(owner(a)))
	if !order.awaitsWorkers() {
		r.announceStop(ctx, a, order.stops)
	}

	err = r.editDeployments(ctx, a, func(d *appsv1.Deployment) bool {
		if !order.stops(d.Name) {
			return false
		}
		changed := preserveModes(d, r.backups.HidesFiles(a))
		if state := resumeStateOf(d); state.ForJobs { // from now on, the end of the copy starts it
			resumeState{Replicas: state.Replicas, Bindings: bindings}.store(d)
			changed = true
		}
		if *d.Spec.Replicas == 0 {
			return changed
		}

		if !isStopped(a, d) {
			resumeState{Replicas: *d.Spec.Replicas, Bindings: bindings}.store(d)
		}
		d.Spec.Replicas = new(int32(0))
		return true
	})
	if err != nil {
		return nil, err
	}

	requesters := describeRequesters(requests)
	if order.awaitsWorkers() {
		return r.heldOutcome(ctx, a, v1alpha1.ReasonStopped,
			"stopping for "+requesters+"; it serves requests until its workers have exited: "+display.JoinFirst(order.pods, 5))
	}

	for i := range requests {
		secret := resources.MetadataOf(&requests[i])
		request := secret.Annotations[v1alpha1.AnnotationStop]
		if secret.Annotations[v1alpha1.AnnotationStopped] == request {
			continue
		}

		before := operator.OptimisticPatch(secret)
		secret.Annotations[v1alpha1.AnnotationStopped] = request
		if err := r.client.Patch(ctx, secret, before); resources.IgnoreStale(err) != nil {
			return nil, fmt.Errorf("acknowledge the stop on Secret %s: %w", secret.Name, err)
		}
	}

	return r.heldOutcome(ctx, a, v1alpha1.ReasonStopped, "stopped while "+requesters+" copies its data; changes are applied afterwards")
}

func describeRequesters(requests []unstructured.Unstructured) string {
	var requesters []string
	for i := range requests {
		requester, _, _ := strings.Cut(requests[i].GetAnnotations()[v1alpha1.AnnotationStop], ":")
		requesters = append(requesters, requester)
	}
	slices.Sort(requesters)
	return strings.Join(requesters, " and ")
}

// resume starts the stopped Deployments that may start, and reports whether others remain.
func (r *reconciler) resume(ctx context.Context, a *v1alpha1.ZaentrumAddon, mayStart func(resumeState) bool) (remaining bool, _ error) {
	err := r.editDeployments(ctx, a, func(d *appsv1.Deployment) bool {
		if !isStopped(a, d) {
			return false
		}
		state := resumeStateOf(d)
		state.recreates = d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType
		if !mayStart(state) {
			remaining = true
			return false
		}
		delete(d.Annotations, v1alpha1.AnnotationResume)
		if state.Paused {
			d.Spec.Paused = false
		}
		if *d.Spec.Replicas == 0 { // otherwise the apply has set the chart's count
			d.Spec.Replicas = new(max(state.Replicas, 1))
		}
		return true
	})
	return remaining, err
}

// editDeployments patches the addon's Deployments for which edit returns true. It bypasses the cache, which may not
// have the last apply yet.
func (r *reconciler) editDeployments(ctx context.Context, a *v1alpha1.ZaentrumAddon, edit func(*appsv1.Deployment) bool) error {
	var list appsv1.DeploymentList
	if err := r.live.List(ctx, &list, client.InNamespace(a.Namespace), client.MatchingLabels{v1alpha1.LabelAddon: a.Name}); err != nil {
		return err
	}
	for i := range list.Items {
		d := &list.Items[i]
		before := operator.OptimisticPatch(d)
		if !metav1.IsControlledBy(d, a) || !edit(d) {
			continue
		}
		if err := r.client.Patch(ctx, d, before, client.FieldOwner(stopManager)); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("scale Deployment %s: %w", d.Name, err)
		}
	}
	return nil
}

// setHeld reports a heldOutcome in the status. It keeps observedGeneration and the plan, because the spec is not applied.
func setHeld(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon, o *outcome, now metav1.Time) {
	if !a.Spec.Suspend {
		s.Phase = v1alpha1.PhaseInstalling
	}
	s.Components = slices.Clone(o.health.Components)
	s.Jobs = slices.Clone(o.health.Jobs)
	restartAfterJobWait(s, a, o.ready, now)
	setCondition(s, a, v1alpha1.ConditionReady, o.ready, now)
	setAbnormalConditions(s, a, o.ready, now)
}

// withoutStop removes the replica counts that a stop has changed from the drift that an apply found.
func withoutStop(drifts []apply.Drift) (rest []apply.Drift) {
	for _, d := range drifts {
		d.Fields = slices.DeleteFunc(slices.Clone(d.Fields), func(f apply.DriftedField) bool { return f.Manager == stopManager })
		if len(d.Fields) > 0 {
			rest = append(rest, d)
		}
	}
	return rest
}
