package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// The limits of the interval at which a datastore that is not ready is checked. Its pods, volumes and endpoints are not
// watched.
const (
	minReadinessPoll = 2 * time.Second
	maxReadinessPoll = 30 * time.Second
)

// notReady reports that a datastore cannot accept connections, or that its spec is not in effect yet.
func notReady(o servicesv1.ObjectReference, detail string) error {
	e := pending.Waiting("DatastoreNotReady", "%s is not ready", o)
	e.Subject = o
	if detail != "" {
		e.Message += ": " + detail
	}
	return e
}

// checkReadiness adds the checks that are the same for every kind to those of the driver.
func (p *pass) checkReadiness(ctx context.Context, d *datastore, service string) error {
	if d.notReady != nil {
		if cause := p.volumes.explainMissingClass(); cause != nil {
			d.notReady = cause
		}
		return nil //nolint:nilerr // notReady is a result, which the caller reports
	}
	if err := p.awaitEndpoint(ctx, d, service); err != nil {
		return err
	}
	if d.adopted {
		return nil
	}
	if err := p.awaitCapacity(ctx, d); err != nil {
		return err
	}
	return p.awaitNewPassword(ctx, d)
}

// awaitEndpoint keeps a datastore from becoming ready before its Service has a ready endpoint. Kubernetes maintains at
// least one EndpointSlice for every Service with a selector.
func (p *pass) awaitEndpoint(ctx context.Context, d *datastore, service string) error {
	if p.WasReady() {
		return nil
	}
	var list discoveryv1.EndpointSliceList
	err := p.Live.List(ctx, &list, client.InNamespace(p.Service.Namespace), client.MatchingLabels{discoveryv1.LabelServiceName: service})
	if err != nil {
		return err
	}
	ready := slices.ContainsFunc(list.Items, func(slice discoveryv1.EndpointSlice) bool {
		return slices.ContainsFunc(slice.Endpoints, func(e discoveryv1.Endpoint) bool { return ptr.Deref(e.Conditions.Ready, true) })
	})
	if len(list.Items) > 0 && !ready {
		d.waitFor(notReady(d.ObjectReference, "Service "+service+" has no ready endpoint"))
	}
	return nil
}

// podsOf returns the pods of an upstream resource or release, including those of its Jobs.
func (p *pass) podsOf(ctx context.Context, o servicesv1.ObjectReference) ([]corev1.Pod, error) {
	selector := p.driver.pods
	if o.Kind == serviceplan.KindKeeper {
		selector = keeperLabels
	}
	if selector == nil {
		return nil, nil
	}
	return p.ListPods(ctx, selector(o.Name))
}

// awaitOperator calls ensureCapability, and also examines the pods of a published datastore while its operator is down.
// The loss of one node can stop both the operator and the datastore, whose own status is then outdated.
func (p *pass) awaitOperator(ctx context.Context) error {
	err := p.ensureCapability(ctx)
	published := serviceplan.Applied(p.Service).Target == serviceplan.Target(p.Service)
	if e, ok := errors.AsType[*pending.Error](err); ok && published && e.Cause == nil {
		e.Subject = serviceplan.Primary(p.Service)
		return p.diagnose(ctx, e)
	}
	return err
}

// diagnose adds the problem of a datastore's pods to an error from notReady, and schedules the next check.
func (p *pass) diagnose(ctx context.Context, result error) error {
	e, ok := errors.AsType[*pending.Error](result)
	if !ok || e.Subject.Name == "" {
		return result
	}

	delay := minReadinessPoll
	if c := meta.FindStatusCondition(p.Service.Status.Conditions, servicesv1.ConditionDatastoreReady); c != nil && c.Status == metav1.ConditionFalse {
		delay = min(max(p.Now().Sub(c.LastTransitionTime.Time)/8, delay), maxReadinessPoll)
	}
	p.RequeueWithin(delay)

	pods, err := p.podsOf(ctx, e.Subject)
	if err != nil {
		e.Cause = err
		return e
	}

	diagnosis := health.DiagnosePods(pods)
	p.pods = &podState{anyServes: slices.ContainsFunc(pods, podServes), reason: diagnosis.Code}
	problem := cmp.Or(diagnosis.Text+diagnosis.Advice, health.UnreadyPod(pods, p.Now()))
	if p.Service.Mode() == servicesv1.ModeManaged {
		e.Cause = p.replaceStuckPods(ctx, e.Subject, pods)
	}
	if e.Cause == nil && problem == "" {
		problem, e.Cause = p.creationProblem(ctx, e.Subject.Name, pods)
	}
	if problem != "" {
		e.Message += "; " + problem
	}
	if ready := survivors(pods); len(ready) > 0 {
		e.Message += "; ready: " + strings.Join(ready, ", ")
	}

	if e.Cause == nil {
		e.Cause = p.addRemedy(ctx, e, pods)
	}
	return e
}

// addRemedy ends a message with the command that repairs a replica, or lets an instance start.
func (p *pass) addRemedy(ctx context.Context, e *pending.Error, pods []corev1.Pod) error {
	if e.Reason == servicesv1.ReasonReplicaNotStreaming {
		replica := p.Service.Status.Datastore.DisconnectedReplica.Name
		e.Message += "; if it does not catch up, replace it before the primary restarts: " +
			serviceplan.ReplaceReplicaCommand(p.Service.Namespace, replica)
		p.pods.reason = e.Reason
		return nil
	}
	if e.Reason == servicesv1.ReasonStaleReplicaPromoted { // the hint for a pod's problem could be to replace the server
		p.pods.reason = e.Reason
	}
	cordoned, err := p.cordonProblem(ctx, pods)
	if cordoned != "" {
		e.Message += "; " + cordoned
	}
	return err
}

// creationProblem returns the latest reason why a workload of a datastore could not create a pod, or "". Only an event
// reports that, for example if Pod Security admission refuses the pod.
func (p *pass) creationProblem(ctx context.Context, name string, pods []corev1.Pod) (problem string, _ error) {
	var list corev1.EventList
	err := p.Live.List(ctx, &list, client.InNamespace(p.Service.Namespace), client.MatchingFields{"reason": "FailedCreate"})
	if err != nil {
		return "", err
	}
	latest := p.Service.CreationTimestamp.Add(-time.Second)
	for _, pod := range pods {
		if pod.CreationTimestamp.After(latest) {
			latest = pod.CreationTimestamp.Time
		}
	}
	for _, e := range list.Items {
		if o := e.InvolvedObject; strings.HasPrefix(o.Name+"-", name+"-") && e.LastTimestamp.After(latest) {
			latest = e.LastTimestamp.Time
			problem = o.Kind + "/" + o.Name + ": " + e.Message
		}
	}
	return problem, nil
}
