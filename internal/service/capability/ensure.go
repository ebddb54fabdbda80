package capability

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/helmrelease"
)

// Ensure starts any install, repair or upgrade that a needed capability requires, once its prerequisites are ready.
// It does not wait: call it again on OnChange. An error means that detection failed; other failures are in the Status.
func (m *Manager) Ensure(ctx context.Context, id string) (Status, error) {
	d, state, err := m.lookup(id)
	if err != nil {
		return Status{}, err
	}
	return m.ensure(ctx, d, state)
}

// ensure locks a capability before its prerequisites. No code may lock them in the opposite order.
func (m *Manager) ensure(ctx context.Context, d *Descriptor, state *releaseState) (Status, error) {
	state.mu.Lock()
	defer state.mu.Unlock()

	if err := m.refresh(ctx, d, state); err != nil {
		return Status{}, err
	}

	s, err := m.withHold(ctx, d, detect(d, &state.observed))
	if err != nil || s.Reason == ReasonAdoptedMissing {
		return s, err
	}
	if state.running && state.op.verb == uninstall {
		return s.notReady(ReasonUninstalling, "waiting for the uninstall of %s to finish", d.ID), nil
	}

	waitingFor, err := m.ensurePrerequisites(ctx, d, s)
	if err != nil {
		return Status{}, err
	}

	op := plan(d, &state.observed, m.opts.Upgrade)
	if op.verb == reconfigure && d.isWorkload() {
		s = s.notReady(ReasonInstalling, "applying new values to %s", d.ID)
	}

	switch {
	case op.verb == nothing:
		state.clearFailure()
	case waitingFor == "":
		m.launch(d, state, op, func(ctx context.Context) error { return m.apply(ctx, d, state, op) })
	case !s.Ready:
		s = s.notReady(ReasonWaitingForPrerequisite, "waiting for %s", waitingFor)
	}

	s = state.withProgress(s)
	m.reportChanges(state, s)
	return s, nil
}

// ensurePrerequisites calls Ensure for each prerequisite and describes the first one that is not ready. It does nothing
// for a capability that the user installed.
func (m *Manager) ensurePrerequisites(ctx context.Context, d *Descriptor, s Status) (string, error) {
	if s.Provenance != Absent && s.Provenance != Owned {
		return "", nil
	}
	for _, id := range d.Prerequisites {
		if prerequisite, err := m.Ensure(ctx, id); !prerequisite.Ready {
			return id + ": " + prerequisite.Message, err
		}
	}
	return "", nil
}

// apply carries out op. It repeats detection after the download, so that the decision is as recent as possible.
func (m *Manager) apply(ctx context.Context, d *Descriptor, state *releaseState, op operation) error {
	if !d.isWorkload() {
		if err := m.checkOperatorAccess(ctx, d); err != nil {
			return err
		}
	}

	archive, err := m.fetch(ctx, d.Chart, op.version, state.deployedDigest(d.Chart))
	if err != nil {
		return err
	}

	o, err := m.observeLive(ctx, d, state)
	if err != nil {
		return err
	}
	if plan(d, o, m.opts.Upgrade) != op {
		return errPostponed
	}

	spec := helmrelease.Spec{
		Release:    d.Release,
		Archive:    archive,
		Values:     d.valuesFor(o.record),
		KeepValues: op.checksum == "",
		Timeout:    d.timeout(),
	}

	if op.verb == install && !d.isWorkload() {
		if err := m.checkOrphanedCRDs(ctx, d, spec, o); err != nil {
			return err
		}
		if err := m.ensureNamespace(ctx, d.Release.Namespace); err != nil {
			return err
		}
		if err := m.reclaimCRDs(ctx, d, state, o); err != nil {
			return err
		}
	}

	spec.OnHookProblem = state.setHookProblem
	err = state.helm.Apply(ctx, spec)
	if err == nil {
		m.reportApplied(d, state, op)
		if warning := archive.TrustWarning(); warning != "" {
			m.emit(state, corev1.EventTypeWarning, v1alpha1.ReasonUnverified, "%s: %s", d.ID, warning)
		}
	}

	return err
}

// deployedDigest returns the digest of the release's archive, or "". If an earlier version of zae recorded none, the
// catalog's pin for the deployed version stands in.
func (s *releaseState) deployedDigest(c Chart) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch record := s.observed.record; {
	case record == nil:
		return ""
	case record.ChartDigest == "" && chart.SameVersion(record.Version, c.Version):
		return c.Digest
	default:
		return record.ChartDigest
	}
}

func (m *Manager) fetch(ctx context.Context, c Chart, version, deployed string) (*chart.Archive, error) {
	if version != c.Version {
		c.Digest = ""
	}
	if ref := c.FormerRefs[version]; ref != "" {
		c.Ref, c.Repo = ref, ""
	}
	archive, err := chart.FetchMaintained(c.Digest, deployed, func(digest string) (*chart.Archive, error) {
		if c.Repo != "" {
			return m.opts.Fetcher.FetchFromRepository(ctx, c.Repo, c.Name, version, digest)
		}
		return m.opts.Fetcher.Fetch(ctx, v1alpha1.ChartSource{Ref: c.Ref, Version: version, Digest: digest})
	})
	if err != nil {
		return nil, err
	}
	loaded, err := chart.Load(archive)
	if err != nil {
		return nil, err
	}
	// Detection would not recognize another chart, and a different version would trigger an upgrade on every reconcile.
	if loaded.Name != c.Name || !chart.SameVersion(loaded.Version, version) {
		return nil, fmt.Errorf("expected chart %s %s but got %s %s; check the capability catalog", c.Name, version, loaded.Name, loaded.Version)
	}
	return archive, nil
}

func (m *Manager) ensureNamespace(ctx context.Context, name string) error {
	namespace := &corev1.Namespace{}
	if err := m.kube.Get(ctx, client.ObjectKey{Name: name}, namespace); !apierrors.IsNotFound(err) {
		return err
	}
	namespace.Name = name
	m.opts.Marks.Stamp(namespace)
	return client.IgnoreAlreadyExists(m.kube.Create(ctx, namespace))
}

// reclaimCRDs assigns orphaned CRDs to the release, because Helm refuses to install over them otherwise.
func (m *Manager) reclaimCRDs(ctx context.Context, d *Descriptor, state *releaseState, o *observation) error {
	orphans := filter(o.crds, func(crd liveCRD) bool { return crd.release != d.Release })
	for _, orphan := range orphans {
		crd := crdMetadata(orphan.name)
		if err := m.kube.Get(ctx, client.ObjectKeyFromObject(crd), crd); err != nil {
			return err
		}
		if helmrelease.ReleaseOf(crd) != orphan.release {
			return errPostponed
		}
		patch := client.MergeFromWithOptions(crd.DeepCopy(), client.MergeFromWithOptimisticLock{})
		helmrelease.Assign(crd, d.Release)
		if err := m.kube.Patch(ctx, crd, patch); err != nil {
			return fmt.Errorf("reclaim CRD %s: %w", orphan.name, err)
		}
	}
	if len(orphans) > 0 {
		m.emit(state, corev1.EventTypeNormal, "CRDsReclaimed", "Assigned %d orphaned CRDs to Helm release %s", len(orphans), d.Release)
	}
	return nil
}
