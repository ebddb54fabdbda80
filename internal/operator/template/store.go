package template

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
)

// instanceStore writes the status and the checkpoint of an instance.
type instanceStore struct {
	client client.Client
	live   client.Reader
	events *eventLog

	instance   *templatesv1.TemplateInstance       // as stored; each write updates it in place
	status     *templatesv1.TemplateInstanceStatus // to be stored
	checkpoint template.Checkpoint                 // to be stored
	lastWrite  *lastwrite.Write

	savedIn    *sharedSets
	dataLeftIn *sharedSets
}

func (s *instanceStore) noteWritten(updated *templatesv1.TemplateInstance) {
	*s.instance = *updated
	*s.lastWrite = lastwrite.Of(updated)
}

// writeStatus stores the status if it has changed, and records an event for a new problem or a recovery.
func (s *instanceStore) writeStatus(ctx context.Context) error {
	s.redactStatus()
	shrinkStatus(s.status, statusRoom(s.instance))
	before := s.instance.Status
	after := s.status
	if equality.Semantic.DeepEqual(&before, after) {
		return nil
	}
	updated := s.instance.DeepCopy()
	after.DeepCopyInto(&updated.Status)
	if err := s.client.Status().Patch(ctx, updated, operator.OptimisticPatch(s.instance)); err != nil {
		return patchError(err, "the status")
	}
	s.noteWritten(updated)
	switch {
	case needsAttention(after) && after.Message != before.Message:
		s.events.record(corev1.EventTypeWarning, after.Conditions[0].Reason, after.Message)
	case after.PendingPrune != nil && after.Message != before.Message:
		s.events.record(corev1.EventTypeWarning, templatesv1.ConditionPrunePending, after.Message)
	case needsAttention(&before) && after.Phase == templatesv1.PhaseReady:
		s.events.record(corev1.EventTypeNormal, "Recovered", after.Message)
	}
	return nil
}

func needsAttention(s *templatesv1.TemplateInstanceStatus) bool {
	return s.Phase == templatesv1.PhaseFailed || s.HeldPrune != nil
}
