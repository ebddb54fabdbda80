package capability

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Event is a Kubernetes event about a capability.
type Event struct {
	Capability string
	Type       string // Normal or Warning
	Reason     string
	Message    string
}

func (m *Manager) emit(state *releaseState, eventType, reason, format string, args ...any) {
	if state.capability != "" {
		m.opts.OnEvent(Event{state.capability, eventType, reason, fmt.Sprintf(format, args...)})
	}
}

func (m *Manager) reportApplied(d *Descriptor, state *releaseState, op operation) {
	done := map[verb]string{install: "Installed", repair: "Repaired", reconfigure: "Upgraded", upgrade: "Upgraded"}[op.verb]
	m.emit(state, corev1.EventTypeNormal, "Capability"+done, "%s %s (chart %s, Helm release %s)", done, d.ID, op.version, d.Release)
}

// reportChanges emits events for what changed since the last call. The caller holds state.mu.
func (m *Manager) reportChanges(state *releaseState, s Status) {
	before := state.reported
	state.reported = s
	if s.Provenance == Adopted && before.Provenance != Adopted {
		if before.Provenance == Owned && state.observed.record != nil && state.observed.managedElsewhere() == nil {
			m.emit(state, corev1.EventTypeWarning, "OwnershipLost", "%s was changed outside zae; to manage it again, run zae capability claim %[1]s", s.Name)
		}
		m.emit(state, corev1.EventTypeNormal, "CapabilityAdopted", "Using the existing %s: %s", s.Name, strings.Join(s.Evidence, "; "))
	}
	for _, w := range s.Warnings {
		if !before.hasWarning(w.Reason) {
			m.emit(state, corev1.EventTypeWarning, w.Reason, "%s", w.Message)
		}
	}
	failed := s.Reason == ReasonInstallFailed || s.Reason == ReasonCRDsNewer
	starting := !before.Ready && !failed && (s.Provenance == Absent || s.Provenance == Owned)
	if !s.Ready && !starting && s.Reason != before.Reason {
		m.emit(state, corev1.EventTypeWarning, "CapabilityNotReady", "%s is not ready: %s", s.Name, s.Message)
	}
}
