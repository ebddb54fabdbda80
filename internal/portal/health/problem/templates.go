package problem

import (
	"cmp"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

func eachTemplate(examine func(*Input, *templatesv1.TemplateInstance) *finding) finder {
	return finder{Templates, "template", func(in *Input, report func(string, *finding)) {
		for _, instance := range in.Templates {
			report(instance.Name, examine(in, instance))
		}
	}}
}

func templateFailed(in *Input, instance *templatesv1.TemplateInstance) *finding {
	status := &instance.Status
	settled := status.Phase == templatesv1.PhaseReady || status.Phase == templatesv1.PhasePlanned
	awaitsPrune := status.HeldPrune != nil || status.PendingPrune != nil
	since := unreadySince(instance, status.Conditions)
	stuck := !settled && !awaitsPrune && in.older(since, maxProgress)
	if stuck || status.Phase == templatesv1.PhaseFailed || status.FailedObjects > 0 {
		reason := condition(status.Conditions, templatesv1.ConditionReady).Reason
		return &finding{since: since, reason: reason, detail: cmp.Or(status.Message, "no controller has reconciled it")}
	}
	return nil
}

func templateHeld(_ *Input, instance *templatesv1.TemplateInstance) *finding {
	if instance.Status.HeldPrune == nil {
		return nil
	}
	held := condition(instance.Status.Conditions, templatesv1.ConditionPruneHeld)
	return &finding{since: held.LastTransitionTime.Time, detail: instance.Status.Message}
}
