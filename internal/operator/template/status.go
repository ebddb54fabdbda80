package template

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
)

// Limits that keep the status far below the size that etcd accepts.
const (
	maxListed  = 100
	maxFields  = 8
	maxMessage = 1000 // an event's note is limited to 1 KiB
)

// loadGrace is how long an unchanged instance keeps its status while a restarted controller loads caches and charts.
const loadGrace = 30 * time.Second

// report writes the outcome of a pass to the status. It returns the delay before a retry, or 0 if none is needed.
func (p *pass) report(ctx context.Context, err error) time.Duration {
	if errors.Is(err, errFinalized) || errors.Is(err, errPostponed) || ctx.Err() != nil {
		return 0
	}
	limit := p.MaxRetryDelay
	waiting, isWaiting := errors.AsType[waitingError](err)
	if _, loading := errors.AsType[loadingError](err); !loading || p.status.ObservedGeneration != p.instance.Generation {
		p.state.loadBy = time.Time{}
	}
	switch {
	case isWaiting:
		if keepsStatus := p.Now().Before(p.state.loadBy); !keepsStatus {
			p.setPhase(templatesv1.PhasePending, "Waiting", waiting.Error())
		}
		if p.instance.DeletionTimestamp == nil { // these retries read only caches
			limit = min(limit, failedPullTTL/2)
		}
	case err != nil && !isConflict(err):
		p.setPhase(templatesv1.PhaseFailed, reasonOf(err), err.Error()+hintFor(err)+p.serverReason(err))
	}

	if !isTransient(err) {
		p.addOutstanding()
	}

	writeErr := p.writeStatus(ctx)
	if writeErr != nil && !isConflict(writeErr) {
		p.Log.Error("cannot write the status", "instance", p.instance.Key(), telemetry.KeyError, writeErr)
	}
	if err != nil || writeErr != nil {
		p.state.failures++
		return exponential(50*time.Millisecond, p.state.failures, limit)
	}

	p.state.failures = 0
	return 0
}

// addOutstanding adds what remains to be removed to the status, whatever its phase.
func (p *pass) addOutstanding() {
	s := p.status
	if p.heldData != nil && s.HeldPrune == nil {
		if s.Phase == templatesv1.PhaseReady {
			p.setHeld(p.heldData)
		} else {
			p.extendMessage("; " + p.describeApproval(p.heldData))
			p.addHeld(p.heldData)
		}
	}
	s.Kept = p.pruned.Kept(maxListed)
	access := p.describeRemainingAccess()
	s.AccessRemains = access != ""
	p.extendMessage(access + p.describeStaying())
}

// extendMessage appends to the message and its copies in the conditions. It shortens the message to make room.
func (p *pass) extendMessage(suffix string) {
	if suffix == "" {
		return
	}
	s := p.status
	extended := display.Truncate(p.redact(s.Message), max(maxMessage-len(suffix), maxMessage/2)) + suffix
	for i := range s.Conditions {
		if s.Conditions[i].Message == s.Message {
			s.Conditions[i].Message = extended
		}
	}
	s.Message = extended
	s.MessageRoutine = false
}

// hintFor returns the next step as a suffix for the message of an error, or "".
func hintFor(err error) string {
	if reasonOf(err) == apply.ReasonMissingPermission {
		return "; ServiceAccount " + Name + " needs the role from zae template render --rbac"
	}
	if f, ok := errors.AsType[*fault.Fault](err); ok && f.Hint != "" {
		return "; " + f.Hint
	}
	return ""
}

// serverReason returns the API server's message for a failed request, unless it could quote a Secret or adds nothing.
func (p *pass) serverReason(err error) string {
	message := apply.ServerMessage(err)
	_, described := apply.MissingPermission(err)
	addsNothing := message == "" || described || strings.Contains(err.Error(), message)
	if addsNothing || !p.cluster.ShowMessages {
		return ""
	}
	return ": " + message
}

// setPhase replaces everything in the status that describes the previous pass.
func (p *pass) setPhase(phase templatesv1.Phase, reason, message string) {
	if p.instance.DeletionTimestamp != nil {
		phase = templatesv1.PhaseDeleting
	}
	if warning := p.state.chart.warning; warning != "" && phase != templatesv1.PhaseDeleting {
		message += "; " + warning
	}
	s := p.status
	s.Phase = phase
	s.Message = message
	s.MessageRoutine = false
	s.ObservedGeneration = p.instance.Generation
	s.ObservedTemplate = versionOf(&p.template)
	s.AccessRemains = false
	s.Plan = nil
	s.HeldPrune = nil
	s.PendingPrune = nil
	s.Kept = nil
	s.Conditions = nil
	p.setFailures()
	p.addCondition(templatesv1.ConditionReady, phase == templatesv1.PhaseReady, reason)
	switch {
	case phase == templatesv1.PhaseFailed, reason == templatesv1.ConditionPruneHeld:
		p.addCondition(templatesv1.ConditionStalled, true, reason)
	case phase == templatesv1.PhasePending:
		p.addCondition(templatesv1.ConditionReconciling, true, reason)
	}
}

// addCondition adds a condition with the status's message, and returns it.
func (p *pass) addCondition(kind string, value bool, reason string) *metav1.Condition {
	c := metav1.Condition{
		Type:               kind,
		Status:             metav1.ConditionFalse,
		Reason:             reason,
		Message:            p.status.Message,
		ObservedGeneration: p.instance.Generation,
		LastTransitionTime: metav1.NewTime(p.Now()).Rfc3339Copy(),
	}
	if value {
		c.Status = metav1.ConditionTrue
	}
	if old := meta.FindStatusCondition(p.instance.Status.Conditions, kind); old != nil && old.Status == c.Status {
		c.LastTransitionTime = old.LastTransitionTime
	}
	p.status.Conditions = append(p.status.Conditions, c)
	return &p.status.Conditions[len(p.status.Conditions)-1]
}

// setReady reports that the objects are applied. pending may be nil.
func (p *pass) setReady(pending *templatesv1.PendingPrune) {
	message := "applied " + countObjects(p.status.Objects)
	if p.template.Spec.Sync == templatesv1.SyncOnce {
		message += " once; later changes and deletions are not reverted"
	}

	p.setPhase(templatesv1.PhaseReady, "Applied", message+p.describePending(pending))
	p.status.MessageRoutine = pending == nil && p.state.chart.warning == ""
	p.reportDifferingKeys()
	p.setPending(pending)
}

// setAppliedObjects lists objects in the status, for readers who have no permission to find them by label.
func (p *pass) setAppliedObjects(live manifest.Set) {
	var names []string
	for _, o := range live {
		if id := o.QualifiedID(); !template.IsInstance(id) {
			names = append(names, id.String())
		}
	}
	slices.Sort(names)
	p.status.AppliedObjects = first(names, maxListed)
	p.status.AppliedObjectsOmitted = len(names) - len(p.status.AppliedObjects)
}

// setWaiting reports a wait that a watch event ends. pending may be nil.
func (p *pass) setWaiting(message string, pending *templatesv1.PendingPrune) {
	p.setPhase(templatesv1.PhasePending, "Waiting", message+p.describePending(pending))
	p.setPending(pending)
}

func (p *pass) setPending(pending *templatesv1.PendingPrune) {
	p.status.PendingPrune = pending
	if pending != nil {
		p.addCondition(templatesv1.ConditionPrunePending, true, "GracePeriod")
	}
}

func (p *pass) describePending(pending *templatesv1.PendingPrune) string {
	if pending == nil {
		return ""
	}
	data := describeData(&pending.Data)
	switch {
	case p.pruned.Blocker() != "":
		return "; keeping " + data + untilRendered(p.pruned.Blocker())
	case pending.BlockedBy != "":
		return fmt.Sprintf("; deleting %s needs the approval of instance %s", data, pending.BlockedBy)
	default:
		return fmt.Sprintf("; %s will be deleted after %s, unless an instance renders it by then", data, pending.DeleteAfter.UTC().Format(time.RFC3339))
	}
}

func untilRendered(key string) string {
	return " until instance " + key + " renders again, in case of a handover"
}

func (p *pass) setHeld(held *templatesv1.HeldPrune) {
	p.setPhase(templatesv1.PhasePending, templatesv1.ConditionPruneHeld, p.describeApproval(held))
	p.addHeld(held)
}

func (p *pass) addHeld(held *templatesv1.HeldPrune) {
	p.addCondition(templatesv1.ConditionPruneHeld, true, "MassDeletion")
	p.status.HeldPrune = held
}

func (p *pass) describeApproval(held *templatesv1.HeldPrune) string {
	message := fmt.Sprintf("deleting %s needs approval: run zae template approve %s -n %s", countObjects(held.Count+held.Nested), p.instance.Name, p.instance.Namespace)
	if held.Data != nil {
		message += "; this deletes " + describeData(held.Data)
	}
	if p.others.Unrendered != "" {
		message += "; first correct instance " + p.others.Unrendered + ", because objects may have moved to it"
	}
	return message
}

func describeData(data *templatesv1.DataList) string {
	names := first(data.Objects, 3)
	text := "the data in " + strings.Join(names, ", ")
	if more := data.Count - len(names); more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}

// writeStatus stores the status if it has changed, and records an event for a new problem or a recovery.
func (p *pass) writeStatus(ctx context.Context) error {
	p.redactStatus()
	shrinkStatus(p.status, statusRoom(p.instance))
	before := p.instance.Status
	after := p.status
	if equality.Semantic.DeepEqual(&before, after) {
		return nil
	}
	updated := p.instance.DeepCopy()
	after.DeepCopyInto(&updated.Status)
	if err := p.client.Status().Patch(ctx, updated, operator.OptimisticPatch(p.instance)); err != nil {
		return patchError(err, "the status")
	}
	p.instance = updated
	p.state.lastWrite = lastwrite.Of(updated)
	switch {
	case needsAttention(after) && after.Message != before.Message:
		p.event(corev1.EventTypeWarning, after.Conditions[0].Reason, after.Message)
	case after.PendingPrune != nil && after.Message != before.Message:
		p.event(corev1.EventTypeWarning, templatesv1.ConditionPrunePending, after.Message)
	case needsAttention(&before) && after.Phase == templatesv1.PhaseReady:
		p.event(corev1.EventTypeNormal, "Recovered", after.Message)
	}
	return nil
}

func needsAttention(s *templatesv1.TemplateInstanceStatus) bool {
	return s.Phase == templatesv1.PhaseFailed || s.HeldPrune != nil
}

// event records and logs an event.
func (p *pass) event(kind, reason, message string) {
	message = p.redact(message)
	p.instance.SetGroupVersionKind(instanceKind)
	p.shard.Events().Eventf(p.instance, nil, kind, reason, "Reconcile", "%s", message)
	p.Log.Info(message, "instance", p.instance.Key(), "reason", reason)
}

func first[S ~[]E, E any](items S, n int) S { return items[:min(len(items), n)] }

func summarize[T fmt.Stringer](items []T) string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = item.String()
	}
	return fault.JoinFirst(names)
}

func countObjects(n int) string { return display.Count(n, "object") }
