package capability

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// Workload is the Helm release of a single service. It can access only its own namespace.
type Workload struct {
	// Chart is the ID of a workload chart in the catalog.
	Chart string
	// Release must be unique to the service.
	Release types.NamespacedName
	// Values are merged over the catalog's values.
	Values map[string]any
	// MustExist forbids an installation, so that a release that has just been deleted is only reported as absent.
	MustExist bool
}

// EnsureWorkload is the equivalent of Ensure for a workload. A release that zae does not own is reported with the
// reason NameOccupied.
func (m *Manager) EnsureWorkload(ctx context.Context, w Workload) (Status, error) {
	d, state, err := m.lookupWorkload(w)
	if err != nil {
		return Status{}, err
	}
	s, err := m.ensure(ctx, d, state)
	if s.Provenance == Adopted {
		s = s.notReady(ReasonNameOccupied, "Helm release %s exists and is not owned by zae", w.Release)
	}
	return s, err
}

// WorkloadStatus returns the state of any release of a workload chart without changing anything.
func (m *Manager) WorkloadStatus(ctx context.Context, chartID string, release types.NamespacedName) (Status, error) {
	d, state, err := m.lookupWorkload(Workload{Chart: chartID, Release: release})
	if err != nil {
		return Status{}, err
	}
	return m.status(ctx, d, state)
}

// RemoveWorkload uninstalls a workload release if it is owned. Call it again on OnWorkloadChange until it is done.
func (m *Manager) RemoveWorkload(ctx context.Context, release types.NamespacedName) (done bool, err error) {
	state := m.releaseState(release)
	if state.capability != "" {
		return true, nil
	}
	result, err := m.remove(ctx, &Descriptor{ID: release.Name, Release: release}, state, func(ctx context.Context) error {
		return state.helm.Uninstall(ctx, release, defaultTimeout)
	})
	if result.Done {
		m.mu.Lock()
		delete(m.releases, release)
		m.mu.Unlock()
	}
	return result.Done, err
}

// HandOverWorkload gives up ownership of a workload release and leaves it running.
func (m *Manager) HandOverWorkload(ctx context.Context, release types.NamespacedName) error {
	state := m.releaseState(release)
	if state.capability != "" {
		return nil
	}
	return state.handOver(ctx, release)
}

func (s *releaseState) handOver(ctx context.Context, release types.NamespacedName) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running {
		return fault.New(fault.InFlight, "an operation on Helm release %s is still in progress", release)
	}
	s.fresh.Store(false)
	s.reported.Provenance = Adopted // ownership is not lost, but given up
	return s.helm.HandOver(ctx, release)
}

// lookupWorkload describes a workload as a capability without CRDs or identity, so that both share one lifecycle.
func (m *Manager) lookupWorkload(w Workload) (*Descriptor, *releaseState, error) {
	i := slices.IndexFunc(m.opts.Catalog.Workloads, func(entry WorkloadChart) bool { return entry.ID == w.Chart })
	if i < 0 {
		return nil, nil, fault.New(fault.NotFound, "workload chart %q is not in the catalog", w.Chart)
	}
	state := m.releaseState(w.Release)
	if state.capability != "" {
		return nil, nil, fault.New(fault.NameTaken, "Helm release %s is reserved for capability %s", w.Release, state.capability)
	}
	entry := m.opts.Catalog.Workloads[i]
	merged := values.Overlay(values.CloneTree(entry.Values), w.Values)
	return &Descriptor{ID: entry.ID, Release: w.Release, Chart: entry.Chart, Values: merged, mustExist: w.MustExist}, state, nil
}

func (d *Descriptor) isWorkload() bool { return len(d.CRDs) == 0 }

// releaseState returns the state of a release, and starts tracking it as a workload if it is unknown.
func (m *Manager) releaseState(release types.NamespacedName) *releaseState {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.releases[release] == nil {
		m.releases[release] = &releaseState{helm: m.helm.Confined(), slots: m.workloadSlots, notify: func() { m.opts.OnWorkloadChange(release) }}
	}
	return m.releases[release]
}
