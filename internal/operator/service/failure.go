package service

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lostnode"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const labelInstanceRole = "cnpg.io/instanceRole"

// podState describes the pods of a datastore that is not ready.
type podState struct {
	anyServes bool
	// reason is the fixed name of their worst problem, if they have one.
	reason string
}

// podServes reports whether a pod accepts the published connection. A PostgreSQL replica does not until it is promoted.
func podServes(pod corev1.Pod) bool {
	return object.IsPodReady(&pod) && pod.Labels[labelInstanceRole] != "replica"
}

// survivors returns the ready PostgreSQL instances, if another one is on a lost node. An admin needs them to decide
// whether the lost instance's volume may be deleted.
func survivors(pods []corev1.Pod) (instances []string) {
	if !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return lostnode.Has(&pod) }) {
		return nil
	}
	for _, pod := range pods {
		if role := pod.Labels[labelInstanceRole]; role != "" && object.IsPodReady(&pod) {
			instances = append(instances, pod.Name+" ("+role+")")
		}
	}
	return instances
}

// reportDatastore sets DatastoreReady, and the conditions that distinguish a failure from a rollout. Those stay until the
// server is ready again, so that an attempt to repair it does not hide the failure.
func (p *pass) reportDatastore(result error) {
	if pending.IsStale(result) {
		return // the reconcile is repeated, and must still see whether the datastore was ready
	}
	conditions := &p.Service.Status.Conditions
	hasWorked := p.WasReady() || meta.IsStatusConditionTrue(*conditions, servicesv1.ConditionDegraded)
	p.setResult(servicesv1.ConditionDatastoreReady, result)
	// Extensions are created only on a ready server, and again after each restore.
	serverReady := result == nil || pending.Classify(result).Subject.Kind == serviceplan.KindDatabase
	if serverReady {
		meta.RemoveStatusCondition(conditions, servicesv1.ConditionDegraded)
		meta.RemoveStatusCondition(conditions, servicesv1.ConditionUnavailable)
		return
	}
	if hasWorked || p.updateFailed() {
		p.reportFailure(pending.Classify(result))
	}
}

// updateFailed reports whether a datastore that has been ready cannot pull the image of its new spec.
func (p *pass) updateFailed() bool {
	datastore := p.Service.Status.Datastore
	hasBeenReady := datastore != nil && datastore.Version != ""
	return hasBeenReady && p.pods != nil && p.pods.reason == health.CodePullFailed
}

func (p *pass) reportFailure(failure *pending.Error) {
	reason := failure.Reason
	down := reason == servicesv1.ReasonDatastoreLost
	if p.pods != nil {
		reason = cmp.Or(p.pods.reason, reason)
		down = !p.pods.anyServes
	}
	p.SetCondition(servicesv1.ConditionDegraded, true, reason, failure.Message)
	if down {
		p.SetCondition(servicesv1.ConditionUnavailable, true, reason, "the datastore cannot accept connections")
	} else {
		meta.RemoveStatusCondition(&p.Service.Status.Conditions, servicesv1.ConditionUnavailable)
	}
}
