package service

import (
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

const (
	reasonCopyRefused = "CopyRefused"
	// stopTimeout limits how long the addons may take to stop, not counting their pods' grace periods.
	stopTimeout = 3 * time.Minute
)

// stopRequest returns the value of AnnotationStop for the binding Secrets, or "". It follows the stored status: an addon
// must not start while a restarted controller could still complete the copy.
func (p *pass) stopRequest() string {
	if !p.saved.Copy.StopsAddons() {
		return ""
	}
	return p.svc.Ref().String() + ":" + p.saved.Copy.ID
}

// requestStop sets or removes the stop request on a binding Secret.
func (p *pass) requestStop(s *corev1.Secret) {
	if request := p.stopRequest(); request != "" {
		annotate(s, addons.AnnotationStop, request)
		return
	}
	delete(s.Annotations, addons.AnnotationStop)
	delete(s.Annotations, addons.AnnotationStopped)
}

// checkStoppable holds a copy, before it stops anything, until every consumer can be stopped and can then be started
// with the new connection. Any change to a consumer triggers a reconcile.
func (p *pass) checkStoppable(ctx context.Context) error {
	if err := serviceplan.CheckStoppable(p.consumers.names()); err != nil {
		return blocked(reasonCopyRefused, "%v", err)
	}
	bound, err := p.liveAddons(ctx)
	if err != nil {
		return err
	}
	for _, a := range bound {
		runsJob := slices.ContainsFunc(a.Status.Jobs, func(j addons.JobRun) bool { return !j.Deleted && j.State == addons.JobRunning })
		switch err := serviceplan.CheckReconnects(a); {
		case err != nil:
			return blocked(reasonCopyRefused, "%v", err)
		case a.Status.LastAppliedChart == nil:
		case a.AtomicPending():
			return waiting("WaitingForConsumers", "the copy starts once the atomic upgrade of addon/%s has ended", a.Name)
		case runsJob:
			return waiting("WaitingForConsumers", "the copy starts once the Jobs of addon/%s have finished", a.Name)
		}
	}
	return nil
}

// liveAddons reads the bound addons, whose cached copies are incomplete.
func (p *pass) liveAddons(ctx context.Context) (bound []*addons.ZaentrumAddon, _ error) {
	for i := range p.consumers.addons {
		a := &addons.ZaentrumAddon{}
		if err := p.live.Get(ctx, client.ObjectKeyFromObject(&p.consumers.addons[i]), a); err != nil {
			return nil, err
		}
		bound = append(bound, a)
	}
	return bound, nil
}

// awaitStopped returns nil once the operator has acknowledged every stop request and the addons' pods are gone.
func (p *pass) awaitStopped(ctx context.Context) error {
	var running []string
	since := p.svc.Status.Copy.Since.Time
	for i := range p.consumers.addons {
		a := &p.consumers.addons[i]
		binding, err := p.getSecret(ctx, p.svc.Ref().BindingSecretName(a.Name))
		if err != nil {
			return err
		}
		rollout, err := p.addonRollout(ctx, a)
		if err != nil {
			return err
		}
		if binding == nil || binding.Annotations[addons.AnnotationStopped] != p.stopRequest() || !rollout.stopped {
			running = append(running, addonPrefix+a.Name)
		}
		if rollout.terminatesAt.After(since) {
			since = rollout.terminatesAt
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
func (p *pass) checkStillStopped(ctx context.Context) error {
	if err := serviceplan.CheckStoppable(p.consumers.names()); err != nil {
		return p.failCopy(ctx, "%v", err)
	}
	for _, a := range p.consumers.addons {
		pods, err := p.activePods(ctx, labels.Set{addons.LabelAddon: a.Name})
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
func (p *pass) mayHaveConnection(ctx context.Context, a *addons.ZaentrumAddon) (bool, error) {
	deployed := &addons.ZaentrumAddon{ObjectMeta: a.ObjectMeta, Status: a.Status}
	if a.Undecodable() || serviceplan.IsBound(deployed, p.svc) {
		return true, nil
	}
	binding, err := p.getSecret(ctx, p.svc.Ref().BindingSecretName(a.Name))
	return binding != nil && len(binding.Data) > 0, err
}
