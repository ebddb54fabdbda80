package capability

import (
	"fmt"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// Provenance records who installed a capability.
type Provenance string

// The results of detection.
const (
	Owned         Provenance = "owned"         // installed and managed by zae
	Adopted       Provenance = "adopted"       // installed by the user or another tool, and never modified by zae
	Absent        Provenance = "absent"        // not installed, although its CRDs may exist
	Indeterminate Provenance = "indeterminate" // partly present, so installing is not safe
)

// Reasons in a Status, Warning or Event.
const (
	ReasonReady                  = "Ready"
	ReasonNotInstalled           = "NotInstalled"
	ReasonWaitingForPrerequisite = "WaitingForPrerequisite"
	ReasonInstalling             = "Installing"
	ReasonInstallFailed          = "InstallFailed"
	ReasonUpgradeFailed          = "UpgradeFailed"
	ReasonUpgradeHeld            = "UpgradeHeld"
	ReasonUninstalling           = "Uninstalling"
	ReasonUninstallBlocked       = "UninstallBlocked"
	ReasonNeedsRepair            = "NeedsRepair"
	ReasonCRDsMissing            = "CRDsMissing"
	ReasonCRDsIncomplete         = "CRDsIncomplete"
	ReasonCRDsNotEstablished     = "CRDsNotEstablished"
	ReasonCRDsTerminating        = "CRDsTerminating"
	ReasonCRDsClaimed            = "CRDsClaimed"
	ReasonCRDsNewer              = servicesv1.ReasonCRDsNewer
	ReasonNoWorkloads            = "NoWorkloads"
	ReasonWorkloadNotReady       = "WorkloadNotReady"
	ReasonWebhookNotServing      = "WebhookNotServing"
	ReasonNameOccupied           = "NameOccupied"
	ReasonAdoptedTooOld          = "AdoptedTooOld"
	ReasonAdoptedScopeMismatch   = "AdoptedScopeMismatch"
	ReasonAdoptedMissing         = servicesv1.ReasonAdoptedMissing
	ReasonManagedElsewhere       = "ManagedElsewhere"
	ReasonOwnershipIncomplete    = "OwnershipIncomplete"
	ReasonRivalController        = "RivalController"
)

// Status is the state of a capability or workload release.
type Status struct {
	Name             string     `json:"name"`
	Provenance       Provenance `json:"provenance"`
	ReleaseName      string     `json:"releaseName,omitempty"`
	ReleaseNamespace string     `json:"releaseNamespace,omitempty"`
	// BundledChartVersion is the version that the catalog pins.
	BundledChartVersion string `json:"bundledChartVersion"`
	// InstalledChartVersion is the release's chart version, or the controller's image tag if there is no release under
	// the expected name.
	InstalledChartVersion string      `json:"installedChartVersion,omitempty"`
	Controller            *Controller `json:"controller,omitempty"`
	Ready                 bool        `json:"ready"`
	Reason                string      `json:"reason"`
	Message               string      `json:"message,omitempty"`
	// Evidence lists the facts that determined Provenance.
	Evidence []string  `json:"evidence,omitempty"`
	Warnings []Warning `json:"warnings,omitempty"`
	// WatchNamespaces is set if an adopted controller does not watch all namespaces.
	WatchNamespaces []string `json:"watchNamespaces,omitempty"`
	// Claimable reports whether Manager.Claim can take over the release.
	Claimable bool `json:"claimable,omitempty"`

	uninstalling bool // according to the release record
	takenOver    bool
	values       map[string]any
}

// DeployedValues returns the values of an owned release, or nil. The caller must not modify them.
func (s Status) DeployedValues() map[string]any { return s.values }

// TakenOver reports whether another tool manages a release that still has zae's ownership marks.
func (s Status) TakenOver() bool { return s.takenOver }

// Uninstalling reports whether an uninstall has begun, even if it was interrupted.
func (s Status) Uninstalling() bool { return s.uninstalling || s.Reason == ReasonUninstalling }

// Controller identifies the workload that runs a capability.
type Controller struct {
	Namespace string `json:"namespace"`
	Kind      string `json:"kind"`
	Name      string `json:"name"`
	Image     string `json:"image"`
}

// Warning is a problem that needs an admin's attention, even if the capability is ready.
type Warning struct {
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// For returns the status for a consumer in a namespace. The status is not ready if an adopted controller does not watch
// that namespace.
func (s Status) For(namespace string) Status {
	if len(s.WatchNamespaces) == 0 || slices.Contains(s.WatchNamespaces, namespace) {
		return s
	}
	return s.notReady(ReasonAdoptedScopeMismatch, "%s watches only %s; add namespace %s to its scope",
		s.Name, strings.Join(s.WatchNamespaces, ", "), namespace)
}

func (s Status) notReady(reason, format string, args ...any) Status {
	s.Ready, s.Reason, s.Message = false, reason, fmt.Sprintf(format, args...)
	return s
}

func (s Status) withWarning(reason, format string, args ...any) Status {
	s.Warnings = append(slices.Clip(s.Warnings), Warning{reason, fmt.Sprintf(format, args...)})
	return s
}

func (s Status) hasWarning(reason string) bool {
	return slices.ContainsFunc(s.Warnings, func(w Warning) bool { return w.Reason == reason })
}

// NeedsUser reports whether a release is unlikely to become ready unless the user intervenes.
func NeedsUser(reason string) bool {
	return slices.Contains([]string{
		ReasonInstallFailed, ReasonUpgradeFailed, ReasonNameOccupied, ReasonCRDsClaimed,
		ReasonCRDsIncomplete, ReasonCRDsNewer, ReasonAdoptedTooOld, ReasonAdoptedScopeMismatch,
	}, reason)
}
