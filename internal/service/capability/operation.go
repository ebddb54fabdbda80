package capability

import (
	"github.com/Masterminds/semver/v3"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/values"
)

// UpgradePolicy controls whether owned operators are upgraded to the version that the catalog pins. No policy
// downgrades.
type UpgradePolicy string

// The upgrade policies.
const (
	UpgradeNone   UpgradePolicy = "none"
	UpgradePatch  UpgradePolicy = "patch" // only within the installed minor version
	UpgradePinned UpgradePolicy = "pinned"
)

// ParseUpgradePolicy validates a flag value.
func ParseUpgradePolicy(name string) (UpgradePolicy, error) {
	if p := UpgradePolicy(name); p == UpgradeNone || p == UpgradePatch || p == UpgradePinned {
		return p, nil
	}
	return "", fault.New(fault.Invalid, "invalid upgrade policy %q: use none, patch or pinned", name)
}

// target returns the version that an owned release should have.
func (p UpgradePolicy) target(installed, pin string) string {
	from, fromErr := semver.NewVersion(installed)
	to, toErr := semver.NewVersion(pin)
	switch {
	case fromErr != nil || toErr != nil:
		return installed
	case to.Equal(from):
		return pin
	case to.LessThan(from), p == UpgradeNone, p == UpgradePatch && (from.Major() != to.Major() || from.Minor() != to.Minor()):
		return installed
	}
	return pin
}

type verb int

const (
	nothing verb = iota
	install
	repair
	reconfigure
	upgrade
	uninstall
)

// operation is a change to a release.
type operation struct {
	verb              verb
	version, checksum string // of the chart and values to apply; an empty checksum keeps the deployed values
}

// sameGoal ignores the verb, so that the backoff continues when a failed install turns into a repair.
func (op operation) sameGoal(other operation) bool {
	return op.version == other.version && op.checksum == other.checksum
}

// plan returns the operation for a release that is needed. It is a pure function.
func plan(d *Descriptor, o *observation, policy UpgradePolicy) operation {
	s := detect(d, o)
	op := operation{install, d.Chart.Version, helmrelease.Checksum(d.valuesFor(o.record))}
	if s.Provenance == Absent {
		if d.mustExist {
			return operation{}
		}
		return op
	}

	// If another installation exists, a repair could start a second controller.
	if s.Provenance != Owned || s.hasWarning(ReasonRivalController) || s.hasWarning(ReasonNameOccupied) {
		return operation{}
	}

	// A workload's chart selects the engine, which may be unable to open the data of another version.
	held := d.holds(o.record.Version)
	if held || d.isWorkload() {
		policy = UpgradeNone
	}

	op.version = policy.target(o.record.Version, d.Chart.Version)
	switch {
	case s.Reason == ReasonNeedsRepair:
		op.verb = repair
	case o.record.Checksum != op.checksum && o.record.Checksum != "":
		op.verb = reconfigure
	case !chart.SameVersion(op.version, o.record.Version):
		op.verb = upgrade
	default:
		return operation{}
	}

	// The catalog's values are written for the pinned version and may select its image, so a capability at any other
	// version keeps its deployed values.
	if held || (!d.isWorkload() && op.version != d.Chart.Version) {
		if op.verb == reconfigure {
			return operation{}
		}
		op.checksum = ""
	}

	return op
}

// valuesFor returns the values for a release, which is nil before the install. An existing release gets only those
// initial values that it already has, so that a new default does not restart it.
func (d *Descriptor) valuesFor(record *helmrelease.Record) map[string]any {
	initial := values.CloneTree(d.InitialValues)
	if record != nil {
		keepCommonKeys(initial, record.Values)
	}
	if len(initial) == 0 {
		return d.Values
	}
	return values.Overlay(initial, d.Values)
}

func keepCommonKeys(tree, other map[string]any) {
	for key, value := range tree {
		otherValue, keep := other[key]
		if child, ok := value.(map[string]any); ok {
			otherChild, _ := otherValue.(map[string]any)
			keepCommonKeys(child, otherChild)
			keep = len(child) > 0
		}
		if !keep {
			delete(tree, key)
		}
	}
}
