package template

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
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

// statusReport describes the outcome of a pass in the status that is to be stored.
type statusReport struct {
	*templatesv1.TemplateInstanceStatus

	events    *eventLog
	failures  *failureSet
	access    *accessRevoker
	result    *result
	rendering *rendering
	chart     *fetchedChart

	instance     *templatesv1.TemplateInstance
	template     *templatesv1.Template
	showMessages bool
	now          func() time.Time
}

// report writes the outcome of a pass to the status. It returns the delay before a retry, or 0 if none is needed.
func (p *pass) report(ctx context.Context, err error, heldData *templatesv1.HeldPrune) time.Duration {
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
			p.status.setPhase(templatesv1.PhasePending, "Waiting", waiting.Error())
		}
		if p.instance.DeletionTimestamp == nil { // these retries read only caches
			limit = min(limit, failedPullTTL/2)
		}
	case err != nil && !isConflict(err):
		p.status.setPhase(templatesv1.PhaseFailed, reasonOf(err), err.Error()+hintFor(err)+p.status.serverReason(err))
	}

	if !isTransient(err) {
		p.status.addOutstanding(p.pruner.last, heldData)
		p.reportUnknownOwners()
	}

	writeErr := p.store.writeStatus(ctx)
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

// addOutstanding adds what remains to be removed to the status, whatever its phase. heldData is the data of the
// children that the instance holds, or nil.
func (s *statusReport) addOutstanding(pruned pruning, heldData *templatesv1.HeldPrune) {
	if heldData != nil && s.HeldPrune == nil {
		if s.Phase == templatesv1.PhaseReady {
			s.setHeld(pruned, heldData)
		} else {
			s.extendMessage("; " + s.describeApproval(pruned, heldData))
			s.addHeld(heldData)
		}
	}
	s.Kept = pruned.Kept(maxListed)
	access := s.describeRemainingAccess(pruned)
	s.AccessRemains = access != ""
	s.extendMessage(access + s.describeStaying(pruned))
}

// extendMessage appends to the message and its copies in the conditions. It shortens the message to make room.
func (s *statusReport) extendMessage(suffix string) {
	if suffix == "" {
		return
	}
	extended := display.Truncate(s.events.redact(s.Message), max(maxMessage-len(suffix), maxMessage/2)) + suffix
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
func (s *statusReport) serverReason(err error) string {
	message := apply.ServerMessage(err)
	_, described := apply.MissingPermission(err)
	addsNothing := message == "" || described || strings.Contains(err.Error(), message)
	if addsNothing || !s.showMessages {
		return ""
	}
	return ": " + message
}

// setPhase replaces everything in the status that describes the previous pass.
func (s *statusReport) setPhase(phase templatesv1.Phase, reason, message string) {
	if s.instance.DeletionTimestamp != nil {
		phase = templatesv1.PhaseDeleting
	}
	if warning := s.chart.warning; warning != "" && phase != templatesv1.PhaseDeleting {
		message += "; " + warning
	}
	s.Phase = phase
	s.Message = message
	s.MessageRoutine = false
	s.ObservedGeneration = s.instance.Generation
	s.ObservedTemplate = versionOf(s.template)
	s.AccessRemains = false
	s.Plan = nil
	s.HeldPrune = nil
	s.PendingPrune = nil
	s.Kept = nil
	s.Conditions = nil
	s.setFailures()
	s.addCondition(templatesv1.ConditionReady, phase == templatesv1.PhaseReady, reason)
	switch {
	case phase == templatesv1.PhaseFailed, reason == templatesv1.ConditionPruneHeld:
		s.addCondition(templatesv1.ConditionStalled, true, reason)
	case phase == templatesv1.PhasePending:
		s.addCondition(templatesv1.ConditionReconciling, true, reason)
	}
}

// addCondition adds a condition with the status's message, and returns it.
func (s *statusReport) addCondition(kind string, value bool, reason string) *metav1.Condition {
	c := metav1.Condition{
		Type:               kind,
		Status:             metav1.ConditionFalse,
		Reason:             reason,
		Message:            s.Message,
		ObservedGeneration: s.instance.Generation,
		LastTransitionTime: metav1.NewTime(s.now()).Rfc3339Copy(),
	}
	if value {
		c.Status = metav1.ConditionTrue
	}
	if old := meta.FindStatusCondition(s.instance.Status.Conditions, kind); old != nil && old.Status == c.Status {
		c.LastTransitionTime = old.LastTransitionTime
	}
	s.Conditions = append(s.Conditions, c)
	return &s.Conditions[len(s.Conditions)-1]
}

// setReady reports that the objects are applied. pending may be nil.
func (s *statusReport) setReady(pruned pruning, pending *templatesv1.PendingPrune) {
	message := "applied " + countObjects(s.Objects)
	if s.template.Spec.Sync == templatesv1.SyncOnce {
		message += " once; later changes and deletions are not reverted"
	}

	s.setPhase(templatesv1.PhaseReady, "Applied", message+s.describePending(pruned, pending))
	s.MessageRoutine = pending == nil && s.chart.warning == ""
	s.reportDifferingKeys()
	s.reportStayingKeys()
	s.setPending(pending)
}

// setAppliedObjects lists objects in the status, for readers who have no permission to find them by label.
func (s *statusReport) setAppliedObjects(live manifest.Set) {
	var names []string
	for _, o := range live {
		if id := o.QualifiedID(); !template.IsInstance(id) {
			names = append(names, id.String())
		}
	}
	slices.Sort(names)
	s.AppliedObjects = first(names, maxListed)
	s.AppliedObjectsOmitted = len(names) - len(s.AppliedObjects)
}

// setWaiting reports a wait that a watch event ends. pending may be nil.
func (s *statusReport) setWaiting(pruned pruning, message string, pending *templatesv1.PendingPrune) {
	s.setPhase(templatesv1.PhasePending, "Waiting", message+s.describePending(pruned, pending))
	s.setPending(pending)
}

func (s *statusReport) setPending(pending *templatesv1.PendingPrune) {
	s.PendingPrune = pending
	if pending != nil {
		s.addCondition(templatesv1.ConditionPrunePending, true, "GracePeriod")
	}
}

func (s *statusReport) describePending(pruned pruning, pending *templatesv1.PendingPrune) string {
	if pending == nil {
		return ""
	}
	data := describeData(&pending.Data)
	switch {
	case pruned.Blocker() != "":
		return "; keeping " + data + untilRendered(pruned.Blocker())
	case pending.BlockedBy != "":
		return fmt.Sprintf("; deleting %s needs the approval of instance %s", data, pending.BlockedBy)
	default:
		return fmt.Sprintf("; %s will be deleted after %s, unless an instance renders it by then", data, pending.DeleteAfter.UTC().Format(time.RFC3339))
	}
}

func untilRendered(key string) string {
	return " until instance " + key + " renders again, in case of a handover"
}

func (s *statusReport) setHeld(pruned pruning, held *templatesv1.HeldPrune) {
	s.setPhase(templatesv1.PhasePending, templatesv1.ConditionPruneHeld, s.describeApproval(pruned, held))
	s.addHeld(held)
}

func (s *statusReport) addHeld(held *templatesv1.HeldPrune) {
	s.addCondition(templatesv1.ConditionPruneHeld, true, "MassDeletion")
	s.HeldPrune = held
}

func (s *statusReport) describeApproval(pruned pruning, held *templatesv1.HeldPrune) string {
	message := fmt.Sprintf("deleting %s needs approval: run zae template approve %s -n %s", countObjects(held.Count+held.Nested), s.instance.Name, s.instance.Namespace)
	if held.Data != nil {
		message += "; this deletes " + describeData(held.Data)
	}
	if pruned.others.Unrendered != "" {
		message += "; first correct instance " + pruned.others.Unrendered + ", because objects may have moved to it"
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

func first[S ~[]E, E any](items S, n int) S { return items[:min(len(items), n)] }

func summarize[T fmt.Stringer](items []T) string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = item.String()
	}
	return fault.JoinFirst(names)
}

func countObjects(n int) string { return display.Count(n, "object") }
