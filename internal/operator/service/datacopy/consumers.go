package datacopy

import (
	"cmp"
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	reasonCopyRefused = "CopyRefused"
	// stopTimeout limits how long the addons may take to stop, not counting their pods' grace periods.
	stopTimeout = 3 * time.Minute
)

// StopRequest returns the value of AnnotationStop for the binding Secrets, or "". It follows the stored status: an addon
// must not start while a restarted controller could still complete the copy.
func (p Copier) StopRequest() string {
	if !p.Saved.Copy.StopsAddons() {
		return ""
	}
	return p.Service.Ref().String() + ":" + p.Saved.Copy.ID
}

// RequestStop sets or removes the stop request on a binding Secret.
func (p Copier) RequestStop(s *corev1.Secret) {
	if request := p.StopRequest(); request != "" {
		upstream.Annotate(s, v1alpha1.AnnotationStop, request)
		return
	}
	delete(s.Annotations, v1alpha1.AnnotationStop)
	delete(s.Annotations, v1alpha1.AnnotationStopped)
}

// checkStoppable holds a copy, before it stops anything, until every consumer can be stopped and can then be started
// with the new connection. Any change to a consumer triggers a reconcile.
func (p Copier) checkStoppable(ctx context.Context) error {
	if err := p.checkOtherConsumers(); err != nil {
		return pending.Blocked(reasonCopyRefused, "%v", err)
	}
	bound, err := p.LiveAddons(ctx, p.Addons)
	if err != nil {
		return err
	}
	for _, a := range bound {
		pods, err := p.ActivePods(ctx, labels.Set{v1alpha1.LabelAddon: a.Name})
		if err != nil {
			return err
		}
		podBlocker := operation.CheckStop(a.Name, pods, metav1.NewTime(p.Now()))
		if podBlocker != nil {
			p.RequeueWithin(scope.RolloutPoll) // pods are not watched
		}
		switch blocker := cmp.Or(operation.Check(a, operation.Copy), podBlocker); {
		case blocker == nil:
			continue
		case blocker.Verdict == operation.Refuse:
			return pending.Blocked(reasonCopyRefused, "the copy cannot start while %v", blocker)
		default:
			return pending.Waiting("WaitingForConsumers", "the copy waits while %v", blocker)
		}
	}
	return nil
}

// awaitStopped returns nil once the operator has acknowledged every stop request and the addons' pods are gone.
func (p Copier) awaitStopped(ctx context.Context) error {
	var running []string
	since := p.Service.Status.Copy.Since.Time
	for i := range p.Addons {
		a := &p.Addons[i]
		binding, err := p.GetSecret(ctx, p.Service.Ref().BindingSecretName(a.Name))
		if err != nil {
			return err
		}
		rollout, err := p.AddonRollout(ctx, a)
		if err != nil {
			return err
		}
		if binding == nil || binding.Annotations[v1alpha1.AnnotationStopped] != p.StopRequest() || !rollout.Stopped {
			running = append(running, serviceplan.AddonPrefix+a.Name)
		}
		if rollout.TerminatesAt.After(since) {
			since = rollout.TerminatesAt
		}
	}
	switch names := strings.Join(running, ", "); {
	case len(running) == 0:
		return nil
	case p.Now().Sub(since) > stopTimeout:
		return p.failCopy(ctx, "%s did not stop within %s; check the pods, and that the addon operator runs", names, stopTimeout)
	default:
		return p.copyInProgress("stopping %s", names)
	}
}

// checkStillStopped fails the copy if a consumer could be writing to the old datastore.
func (p Copier) checkStillStopped(ctx context.Context) error {
	if err := p.checkOtherConsumers(); err != nil {
		return p.failCopy(ctx, "%v", err)
	}
	for _, a := range p.Addons {
		pods, err := p.ActivePods(ctx, labels.Set{v1alpha1.LabelAddon: a.Name})
		if err != nil {
			return err
		}
		if len(pods) == 0 {
			continue
		}
		connected, err := p.mayHaveConnection(ctx, &a)
		if err != nil {
			return err
		}
		if connected {
			return p.failCopy(ctx, "pod %s of addon/%s was started during the copy", pods[0].Name, a.Name)
		}
	}
	return nil
}

// mayHaveConnection returns false for an addon that has never received the service's connection. The deployed revision
// counts too, because the user may have deleted the binding Secret.
func (p Copier) mayHaveConnection(ctx context.Context, a *v1alpha1.ZaentrumAddon) (bool, error) {
	deployed := &v1alpha1.ZaentrumAddon{ObjectMeta: a.ObjectMeta, Status: a.Status}
	if a.Undecodable() || serviceplan.IsBound(deployed, p.Service) {
		return true, nil
	}
	binding, err := p.GetSecret(ctx, p.Service.Ref().BindingSecretName(a.Name))
	if err != nil {
		return false, err
	}
	return binding != nil && len(binding.Data) > 0, nil
}
