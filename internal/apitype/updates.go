package apitype

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// PathUpdates is the endpoint that checks the registries for newer chart versions.
const PathUpdates = "/api/portal/addon-updates"

// Update is a chart version that is newer than the deployed one.
type Update struct {
	// The version that state and message describe. It is the latest one, unless an automatic update selects another.
	Version string `json:"version"`
	// The latest version. Prereleases count only if a prerelease is deployed or the automatic range includes them.
	Latest string      `json:"latest"`
	State  UpdateState `json:"state"`
	// Why the version is not installed automatically, or not yet. Omitted if automatic updates are off.
	Message string `json:"message,omitempty"`
}

// UpdateState is what happens to an update: Available, Scheduled, Installing or NeedsReview.
type UpdateState string

// The states of an update.
const (
	// UpdateAvailable means that only an admin installs the version.
	UpdateAvailable UpdateState = "Available"
	// UpdateScheduled means that the server installs the version if its plan is harmless.
	UpdateScheduled UpdateState = "Scheduled"
	// UpdateInstalling means that the server is installing the version.
	UpdateInstalling UpdateState = "Installing"
	// UpdateNeedsReview means that the server held the version back or rolled it back.
	UpdateNeedsReview UpdateState = "NeedsReview"
)

// Updates is the response to GET /api/portal/addon-updates.
type Updates struct {
	// The addons that have an update or could not be checked, sorted by name.
	Addons []OutdatedAddon `json:"addons"`
	// Set only with images=true, and sorted by name.
	Images []ImageUpdate `json:"images,omitzero"`
}

// OutdatedAddon is an installed addon with either an update or an error.
type OutdatedAddon struct {
	Name            string  `json:"name"`
	DeployedVersion string  `json:"deployedVersion"`
	Update          *Update `json:"update,omitempty"`
	// What changed in the update's version.
	ReleaseNotes []ReleaseNote `json:"releaseNotes,omitempty"`
	// The versions that a bulk upgrade chooses from. Set whenever update is.
	Choice *VersionChoice `json:"choice,omitempty"`
	// Why a bulk upgrade must skip the addon: it is suspended, has a pending change or is managed by another tool.
	Skip string `json:"skip,omitempty"`
	// Why the chart's versions cannot be listed.
	Error string `json:"error,omitempty"`
}

// VersionChoice is the choice of version that automatic updates and bulk upgrades share.
type VersionChoice struct {
	// The versions in the addon's range that are old enough and not held, newest first. The first one with a harmless
	// plan may be installed without review.
	Candidates []string `json:"candidates"`
	// The newest version in the range, if it is held for review.
	Held string `json:"held,omitempty"`
	// The latest version, if it is outside the range.
	OutOfRange string `json:"outOfRange,omitempty"`
}

// AutoUpdatePolicy is the body of PUT /api/portal/addon-charts/{name}/auto-update.
type AutoUpdatePolicy struct {
	// The semver range of the versions to install, such as ^1.2, ~1.2.3 or *.
	Range string `json:"range"`
	// When an update may start, as "[DAYS] HH:MM-HH:MM [ZONE]", such as "Sat,Sun 02:00-05:00 Europe/Zurich". The defaults
	// are every day and UTC. Without a window, an update may start at any time.
	Window string `json:"window,omitempty"`
	// How long a version must have been available, at most 90 days. The time starts when the server first plans the
	// version's archive.
	MinAgeSeconds int64 `json:"minAgeSeconds,omitempty"`
	// How long the addon may take to become healthy before it is rolled back, at most one day. Defaults to 300.
	TimeoutSeconds int64 `json:"timeoutSeconds,omitempty"`
}

// MaxMinAgeSeconds limits AutoUpdatePolicy.MinAgeSeconds.
const MaxMinAgeSeconds = 90 * 24 * 60 * 60

// MinAge formats the minimum age as a duration, such as 72h.
func (p AutoUpdatePolicy) MinAge() string {
	return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace((time.Duration(p.MinAgeSeconds) * time.Second).String())
}

// AutoUpdate is the policy and the status of an addon's automatic updates.
type AutoUpdate struct {
	AutoUpdatePolicy
	// Why the addon is currently skipped.
	Skipped string `json:"skipped,omitempty"`
	// The most recent outcome.
	Last *AutoUpdateResult `json:"last,omitempty"`
	// The newest version that waits for review. An older version may have been installed since.
	Review *AutoUpdateResult `json:"review,omitempty"`
}

// AutoUpdateResult is the outcome of an automatic update to one version.
type AutoUpdateResult struct {
	Version string            `json:"version"`
	Outcome AutoUpdateOutcome `json:"outcome"`
	// Why the version was held: DeletesData, NeedsInput, NewWarning, Untrusted, Differs, Refused, Irreversible or Reverted.
	Reason string `json:"reason,omitempty"`
	// The ID of the plan's most serious difference, if that is why the version was held.
	Difference string      `json:"difference,omitempty"`
	Message    string      `json:"message,omitempty"`
	Time       metav1.Time `json:"time"`
}

// AutoUpdateOutcome is Started, Installed, Held, RolledBack, Failed or Interrupted.
type AutoUpdateOutcome string

// The outcomes of an automatic update.
const (
	AutoUpdateStarted   AutoUpdateOutcome = "Started"
	AutoUpdateInstalled AutoUpdateOutcome = "Installed"
	// AutoUpdateHeld means that the version waits for review. The addon is unchanged.
	AutoUpdateHeld       AutoUpdateOutcome = "Held"
	AutoUpdateRolledBack AutoUpdateOutcome = "RolledBack"
	// AutoUpdateFailed means that the version failed and could not be rolled back.
	AutoUpdateFailed AutoUpdateOutcome = "Failed"
	// AutoUpdateInterrupted means that someone changed the addon during the update, which ends the automatic rollback.
	AutoUpdateInterrupted AutoUpdateOutcome = "Interrupted"
	// AutoUpdateWithdrawn means that the window closed before the version was applied. It is tried in the next one.
	AutoUpdateWithdrawn AutoUpdateOutcome = "Withdrawn"
)

// Reasons for holding a version.
const (
	HeldDeletesData = "DeletesData"
	HeldNeedsInput  = "NeedsInput"
	HeldNewWarning  = "NewWarning"
	HeldUntrusted   = "Untrusted"
	// HeldDiffers means that the plan has another difference that is not known to be harmless.
	HeldDiffers = "Differs"
	// HeldRefused means that the plan is refused or cannot be computed.
	HeldRefused = "Refused"
	// HeldIrreversible means that a failed update could not be rolled back.
	HeldIrreversible = "Irreversible"
	// HeldReverted means that the version was installed before and then replaced by an older one.
	HeldReverted = "Reverted"
)
