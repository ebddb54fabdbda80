package service

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/serviceplan"
)

const reasonDetectionFailed = "DetectionFailed"

// desiredCapability returns the operator that the spec needs, or "".
func (p *pass) desiredCapability() string {
	if len(serviceplan.Desired(p.svc)) == 0 {
		return ""
	}
	return serviceplan.Capability(p.svc.Kind)
}

// ensureCapability installs or adopts the service's operator and waits until it is ready.
func (p *pass) ensureCapability(ctx context.Context) (err error) {
	defer func() { p.setResult(services.ConditionCapabilitiesReady, err) }()
	id := p.desiredCapability()
	if id == "" {
		return nil
	}
	p.tracker.track(p.key, capabilityKey(id))
	status, err := p.installer.Ensure(ctx, id)
	if err != nil {
		return failed(reasonDetectionFailed, err)
	}
	var states []services.CapabilityState
	for _, prerequisite := range p.prerequisites(status) {
		p.tracker.track(p.key, capabilityKey(prerequisite))
		s, err := p.installer.Status(ctx, prerequisite)
		if err != nil {
			return failed(reasonDetectionFailed, err)
		}
		states = append(states, p.observeCapability(s))
	}
	status = status.For(p.svc.Namespace)
	states = append(states, p.observeCapability(status))
	p.svc.Status.Capabilities = states
	for _, s := range states {
		if !status.Ready && needsUser(s.Reason) {
			return blocked(s.Reason, "%s: %s", s.Name, s.Message)
		}
	}
	if !status.Ready {
		return waiting("WaitingForCapability", "%s: %s", id, status.Message)
	}
	return nil
}

// needsUser reports whether a release is unlikely to become ready unless the user intervenes.
func needsUser(reason string) bool {
	return slices.Contains([]string{
		capability.ReasonInstallFailed, capability.ReasonUpgradeFailed, capability.ReasonNameOccupied, capability.ReasonCRDsClaimed,
		capability.ReasonCRDsIncomplete, capability.ReasonCRDsNewer, capability.ReasonAdoptedTooOld, capability.ReasonAdoptedScopeMismatch,
	}, reason)
}

// observeCapability returns the service's copy of a capability's state, and records an event for a new adoption.
func (p *pass) observeCapability(s capability.Status) services.CapabilityState {
	var previous services.CapabilityState
	for _, c := range p.svc.Status.Capabilities {
		if c.Name == s.Name {
			previous = c
		}
	}
	state := p.capabilityState(s, previous)
	state.Consumers = cmp.Or(p.counts.settled(s.Name), previous.Consumers, 1)
	if s.Provenance == capability.Adopted && previous.Provenance != state.Provenance {
		p.event(corev1.EventTypeNormal, "CapabilityAdopted", s.Name, "Using the existing installation of "+s.Name)
	}
	return state
}

// releaseCapabilities releases the operators that the spec no longer needs. If the service is an operator's last
// consumer, it waits until the operator is uninstalled.
func (p *pass) releaseCapabilities(ctx context.Context) error {
	held := applied(p.svc).Capabilities
	if len(held) == 0 || p.desiredCapability() != "" {
		return nil
	}
	if err := p.save(ctx); err != nil { // the installer counts consumers from the stored status
		return err
	}
	for _, id := range held {
		if err := p.releaseCapability(ctx, id); err != nil {
			return err
		}
		p.event(corev1.EventTypeNormal, "CapabilityReleased", id, "This service no longer needs "+id)
	}
	p.svc.Status.Applied.Capabilities, p.svc.Status.Capabilities = nil, nil
	return nil
}

func (p *pass) releaseCapability(ctx context.Context, id string) error {
	p.tracker.track(p.key, capabilityKey(id))
	users, err := p.directConsumers(ctx, id)
	self := consumerName(p.svc.Kind, p.svc)
	if err != nil || slices.ContainsFunc(users, func(user string) bool { return user != self }) {
		return err // if the other consumers are releasing it too, reconcileCapability uninstalls it
	}
	switch result, err := p.installer.Release(ctx, id); {
	case err != nil:
		return failed("UninstallFailed", err)
	case !result.Done:
		return waiting("ReleasingCapability", "waiting for %s to be uninstalled", id)
	case result.Blocked != "":
		p.event(corev1.EventTypeWarning, capability.ReasonUninstallBlocked, id, result.Blocked)
	}
	return nil
}
