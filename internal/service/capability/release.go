package capability

import (
	"cmp"
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/service/serviceplan"
)

// ReleaseResult is the progress of Manager.Release.
type ReleaseResult struct {
	// Done is true when there is nothing left to wait for: each capability was either uninstalled or must stay
	// installed.
	Done bool
	// Blocked names the custom resources that keep an unused capability installed.
	Blocked string
}

// blockedError means that custom resources prevent an uninstall.
type blockedError string

func (e blockedError) Error() string { return string(e) }

// withAdvice is for events. The status omits the command, because zae uninstall prints it when that no longer works.
func (e blockedError) withAdvice(id string) string {
	return string(e) + "; " + serviceplan.HandOverHint(id)
}

// Release uninstalls a capability and then its prerequisites, each only if it is owned and unused. It does not wait:
// call it again on OnChange until the result is Done.
func (m *Manager) Release(ctx context.Context, id string) (ReleaseResult, error) {
	if _, _, err := m.lookup(id); err != nil {
		return ReleaseResult{}, err
	}
	var blocked string
	for _, id := range slices.Backward(m.opts.Catalog.WithPrerequisites(id)) {
		result, err := m.releaseOne(ctx, id)
		if !result.Done {
			return result, err
		}
		blocked = cmp.Or(blocked, result.Blocked)
	}
	return ReleaseResult{Done: true, Blocked: blocked}, nil
}

func (m *Manager) releaseOne(ctx context.Context, id string) (ReleaseResult, error) {
	d, state, err := m.lookup(id)
	if err != nil {
		return ReleaseResult{}, err
	}
	s, err := m.status(ctx, d, state)
	if err != nil {
		return ReleaseResult{}, err
	}
	uninstalling := s.Reason == ReasonUninstalling || s.hasWarning(ReasonUninstallBlocked)
	if !uninstalling && (s.Provenance == Owned || s.Reason == ReasonInstalling || s.Reason == ReasonInstallFailed) {
		if needed, err := m.needed(ctx, id); needed || err != nil {
			return ReleaseResult{Done: err == nil}, err
		}
	}
	return m.remove(ctx, d, state, func(ctx context.Context) error { return m.uninstall(ctx, d, state) })
}

// needed reports whether a service or another capability needs id. The caller must not hold the lock of that
// capability.
func (m *Manager) needed(ctx context.Context, id string) (bool, error) {
	users := []string{id}
	for _, dependent := range m.opts.Catalog.dependents(id) {
		s, err := m.Status(ctx, dependent)
		if err != nil || s.Provenance == Owned || s.Reason == ReasonInstalling {
			return true, err
		}
		if s.Provenance == Absent { // its consumers may be waiting for id
			users = append(users, dependent)
		}
	}
	for _, user := range users {
		if used, err := m.opts.InUse(ctx, user); used || err != nil {
			return true, err
		}
	}
	return false, nil
}

// remove calls run in the background if the release is owned, and reports the progress.
func (m *Manager) remove(ctx context.Context, d *Descriptor, state *releaseState, run func(context.Context) error) (ReleaseResult, error) {
	state.mu.Lock()
	defer state.mu.Unlock()
	if err := m.refresh(ctx, d, state); err != nil {
		return ReleaseResult{}, err
	}
	if !state.running && !state.observed.owned() {
		state.clearFailure()
		return ReleaseResult{Done: true}, nil
	}
	state.reported = Status{} // so that a later reinstall is not reported as a loss of readiness
	m.launch(d, state, operation{verb: uninstall}, run)
	if blocked, ok := errors.AsType[blockedError](state.err); ok {
		return ReleaseResult{Done: true, Blocked: blocked.withAdvice(d.ID)}, nil
	}
	if state.running {
		return ReleaseResult{}, nil
	}
	return ReleaseResult{}, state.err
}

// uninstall checks all preconditions against the API server and then removes a capability.
func (m *Manager) uninstall(ctx context.Context, d *Descriptor, state *releaseState) error {
	state.mu.Lock()
	previous, lastErr := state.observed.record, state.err
	state.mu.Unlock()
	if needed, err := m.needed(ctx, d.ID); needed {
		return cmp.Or(err, errPostponed)
	}

	record, err := m.helm.Get(ctx, d.Release, previous)
	if err != nil || record == nil || !record.Owned() {
		return err
	}

	workloads, err := m.readWorkloads(ctx, slices.Clone(record.Workloads))
	if live := (observation{record: record, workloads: workloads}); err != nil || !live.owned() {
		return err
	}
	if err := m.checkOperatorAccess(ctx, d); err != nil {
		return err
	}

	crds := slices.Compact(slices.Sorted(slices.Values(slices.Concat(d.CRDs, record.CRDs))))
	remaining, err := m.findCustomResources(ctx, d, crds)
	if err != nil {
		return err
	}
	ignored, err := m.ignoresCustomResources(ctx, d.ID)
	switch {
	case err != nil:
		return err
	case remaining.finalizing:
		return errPostponed
	case remaining.count > 0 && !ignored:
		blocked := blockedError(d.ID + " stays installed because it manages " + remaining.String())
		if !errors.Is(lastErr, blocked) {
			m.emit(state, corev1.EventTypeWarning, ReasonUninstallBlocked, "%s", blocked.withAdvice(d.ID))
		}
		return blocked
	case remaining.cleaningUp():
		return errPostponed
	}

	if err := m.helm.Uninstall(ctx, d.Release, d.timeout()); err != nil {
		return err
	}

	m.emit(state, corev1.EventTypeNormal, "CapabilityUninstalled", "Uninstalled %s (Helm release %s)", d.ID, d.Release)
	if d.Cleanup.CRDs == purgeCRDs {
		return m.purge(ctx, d, state, record.CRDs)
	}
	return nil
}

func (m *Manager) ignoresCustomResources(ctx context.Context, id string) (bool, error) {
	if !m.opts.IgnoreCustomResources || m.opts.NeededByKeptData == nil {
		return m.opts.IgnoreCustomResources, nil
	}
	needed, err := m.opts.NeededByKeptData(ctx, id)
	return !needed, err
}

// purge deletes the CRDs of an uninstalled release, unless a custom resource or another installation uses them.
func (m *Manager) purge(ctx context.Context, d *Descriptor, state *releaseState, crds []string) error {
	if o, err := m.observeLive(ctx, d, state); err != nil || detect(d, o).Provenance != Absent {
		return err
	}
	if remaining, err := m.findCustomResources(ctx, d, crds); err != nil || remaining.count > 0 {
		return err
	}
	for _, name := range crds {
		if err := m.kube.Delete(ctx, crdMetadata(name)); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}
