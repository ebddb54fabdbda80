package service

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/capability"
)

// setResult sets a condition that is true if err is nil.
func (p *pass) setResult(name string, err error) bool {
	if err != nil {
		e := pending.Classify(err)
		return p.SetCondition(name, false, e.Reason, e.Message)
	}
	return p.SetCondition(name, true, "Ready", "")
}

// setProgress sets the conditions of kstatus. GitOps tools stop waiting when they see Stalled, so a service that waits
// for something they may apply next, or for a retry, is Reconciling.
func (p *pass) setProgress(result error) {
	for _, name := range []string{servicesv1.ConditionReconciling, servicesv1.ConditionStalled} {
		if result != nil && name == progressCondition(pending.Classify(result)) {
			e := pending.Classify(result)
			p.SetCondition(name, true, e.Reason, e.Message)
		} else {
			meta.RemoveStatusCondition(&p.Service.Status.Conditions, name)
		}
	}
}

func progressCondition(e *pending.Error) string {
	transient := []string{pending.ReasonSecretNotFound, "ReferenceNotFound", "AdoptTargetNotFound", capability.ReasonInstallFailed}
	if e.Blocked && !slices.Contains(transient, e.Reason) {
		return servicesv1.ConditionStalled
	}
	return servicesv1.ConditionReconciling
}

// report writes the result of a reconcile to the status. It returns an error if the reconcile must be retried.
func (p *pass) report(ctx context.Context, result error) error {
	if pending.IsStale(result) {
		return result
	}

	status := &p.Service.Status
	status.ObservedGeneration = p.Service.Generation
	p.reportConnection()
	changed := p.setResult(servicesv1.ConditionReady, result)
	p.setProgress(result)

	if result == nil {
		status.Phase = servicesv1.PhaseReady
		status.Message = "using " + status.Applied.Ref
		status.DataLossID = ""
		status.TakeBackPending = false
		return p.Save(ctx)
	}

	e := pending.Classify(result)
	status.Message = display.Truncate(e.Message, scope.MaxMessage)
	status.DataLossID = e.DataLossID
	switch {
	case p.Service.DeletionTimestamp != nil:
		status.Phase = servicesv1.PhaseDeleting
	case e.Blocked:
		status.Phase = servicesv1.PhaseBlocked
	case p.migrating():
		status.Phase = servicesv1.PhaseMigrating
	default:
		status.Phase = servicesv1.PhaseProgressing
	}

	if err := p.Save(ctx); err != nil {
		return errors.Join(err, e.Cause)
	}
	if changed && (e.Blocked || e.Cause != nil) {
		p.Event(corev1.EventTypeWarning, e.Reason, "", e.Message)
	}
	return e.Cause
}
